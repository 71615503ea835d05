//! `kk sites find`: what is found, and where.

use proptest::prelude::*;
use serde_json::Value;

use super::*;

#[test]
fn a_vulnerability_in_a_shared_layer_is_found_at_the_right_sites_and_no_others() {
    let world = log4j();
    let expected: Vec<String> = ["east-1", "east-2"]
        .iter()
        .flat_map(|site| ["api", "cart", "jobs"].map(|image| format!("{site} shop/{image}:1 liblog4j2-java 2.14.1-1")))
        .collect();
    for text in
        ["liblog4j2-java@2.14", "apache-log4j2@<2.15", "pkg:deb/debian/apache-log4j2@<2.17.1-1?distro=debian-12"]
    {
        let found = world.find(text);
        assert_eq!(told(&found), expected, "{text}");
        assert_eq!((found.tally.affected, found.tally.not_affected, found.tally.unknown), (2, 1, 3));
        let unclear: Vec<(&str, Reason)> =
            found.unclear.iter().map(|one| (one.site.as_str(), one.doubt.reason)).collect();
        let doubts =
            [("south-1", Reason::NoReceipt), ("west-1", Reason::OldReceipt), ("west-2", Reason::UnknownRelease)];
        assert_eq!(unclear, doubts);
        let fix = found.hits[0].fixed.clone().unwrap();
        assert_eq!((fix.release.as_str(), fix.delta), ("shop-2026.12.0", Some((1 << 20) + 5000)));
    }
    assert_eq!(world.find("log4j-core").tally.unknown, 6, "no release has this name");
    assert_eq!(world.find("libc6").tally.affected, 4);
    assert_eq!(world.find("shop/db").tally.affected, 4);
}

#[test]
fn a_layer_is_found_by_its_digest() {
    let mut world = log4j();
    let vulnerable = world.layer(&[VULNERABLE]);
    let images: Vec<Option<String>> =
        world.find(&vulnerable.to_string()).hits[0].found.iter().map(|one| one.image.clone()).collect();
    assert_eq!(images, ["shop/api:1", "shop/cart:1", "shop/jobs:1"].map(|image| Some(image.to_owned())));
}

/// Returns site, image, name and version, found by a naive scan of each site's bills of materials.
fn plainly(world: &World, has: &BTreeMap<String, Digest>, name: &str, below: Option<u32>) -> BTreeSet<String> {
    let mut found = BTreeSet::new();
    for (site, digest) in has {
        let known = world.known();
        let release = known.releases.iter().find(|release| release.note.digest == *digest).unwrap();
        let bill: Value = serde_json::from_slice(&fs::read(release.folder.join(BILL)).unwrap()).unwrap();
        let held = |holder: &str| {
            let all = bill["dependencies"].as_array().unwrap();
            all.iter()
                .filter(|one| one["ref"] == holder)
                .flat_map(|one| one["dependsOn"].as_array().unwrap().clone())
                .collect::<Vec<_>>()
        };
        for image in bill["components"]
            .as_array()
            .unwrap()
            .iter()
            .filter(|one| one["purl"].as_str().is_some_and(|purl| purl.contains("tag=")))
        {
            let reference = image["bom-ref"].as_str().unwrap();
            for package in held(reference).iter().flat_map(|platform| held(platform.as_str().unwrap())) {
                let package =
                    bill["components"].as_array().unwrap().iter().find(|one| one["bom-ref"] == package).unwrap();
                let version: u32 =
                    package["version"].as_str().unwrap_or("0").split(['.', '-']).next().unwrap().parse().unwrap_or(0);
                if package["type"] == "library" && package["name"] == name && below.is_none_or(|below| version < below)
                {
                    found.insert(format!(
                        "{site} {} {name} {}",
                        &reference["image:".len()..],
                        package["version"].as_str().unwrap()
                    ));
                }
            }
        }
    }
    found
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 24, rng_seed: proptest::test_runner::RngSeed::Fixed(1), ..ProptestConfig::default() })]

    /// For random releases, images and layers, the results match those of a naive search.
    #[test]
    fn answers_are_those_of_a_plain_search(
        layers in prop::collection::vec(prop::collection::vec((0usize..5, 1u32..6), 0..4), 1..6),
        releases in prop::collection::vec(prop::collection::vec(prop::collection::btree_set(0usize..6, 1..4), 1..4), 1..5),
        sites in prop::collection::vec(prop::collection::vec(0usize..5, 1..4), 1..5),
        wanted in 0usize..5,
        below in prop::option::of(2u32..6),
    ) {
        const NAMES: [&str; 5] = ["libssl3", "openssl", "ssl", "zlib1g", "lib"];
        let mut world = World::new();
        let digests: Vec<Digest> = layers.iter().map(|packages| {
            let packages: Vec<(&str, String)> = packages.iter().map(|(name, version)| (NAMES[*name], format!("{version}.1-1"))).collect();
            let packages = packages.iter().map(|(name, version)| (*name, *name, version.as_str()));
            let packages: Vec<(&str, &str, &str)> = packages.chain([("base-files", "base-files", "12")]).collect();
            world.layer(&packages)
        }).collect();
        let exported: Vec<Digest> = releases.iter().enumerate().map(|(number, images)| {
            let names: Vec<String> = (0..images.len()).map(|image| format!("example.com/{image}:{number}")).collect();
            let images: Vec<(&str, Vec<Digest>)> = images.iter().zip(&names)
                .map(|(layers, name)| (name.as_str(), layers.iter().map(|layer| digests[layer % digests.len()]).collect())).collect();
            world.release("shop", &format!("{number}.0"), NOW - 1000 + number as i64, &images)
        }).collect();
        let mut has = BTreeMap::new();
        for (number, history) in sites.iter().enumerate() {
            let name = format!("site-{number}");
            world.site(&name, Language::English);
            for (step, release) in history.iter().enumerate() {
                let digest = exported[release % exported.len()];
                world.has(&name, digest, NOW - 100 + step as i64);
                has.insert(name.clone(), digest);
            }
        }
        let name = NAMES[wanted];
        let range = below.map(|below| format!("@<{below}")).unwrap_or_default();
        let found = world.find(&format!("{name}{range}"));
        prop_assert_eq!(told(&found).into_iter().collect::<BTreeSet<_>>(), plainly(&world, &has, name, below));
        prop_assert!(found.unclear.iter().all(|one| one.doubt.reason == Reason::UnknownName), "{:?}", found.unclear);
    }
}
