//! When a site is not affected, and when that is unknown.

use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use serde_json::{Value, json};

use super::*;
use crate::fleet::verdict::Verdict::{self, Affected, NotAffected, Unknown};
use crate::sbom::tests::{archive, binary};

const NET: &str = "pkg:golang/golang.org/x/net@<0.23.0";
const LOG4J: &str = "pkg:maven/org.apache.logging.log4j/log4j-core@<2.15";

/// One site, east-1, with a release of one image that has these files.
fn site_with(files: &[(&str, &[u8])]) -> World {
    let mut tar = tar::Builder::new(Vec::new());
    for (path, content) in files {
        let mut header = tar::Header::new_gnu();
        header.set_size(content.len() as u64);
        tar.append_data(&mut header, path, *content).unwrap();
    }
    let (tar, mut world) = (tar.into_inner().unwrap(), World::new());
    let layer = Digest::of(&tar);
    world.scans.insert(layer, sbom::layer::scan(tar.as_slice(), "application/vnd.oci.image.layer.v1.tar"));
    world.site("east-1", Language::English);
    let release = world.release("shop", "1.0", NOW - DAY, &[("registry.example.com/shop/api:1", vec![layer])]);
    world.has("east-1", release, NOW - DAY);
    world
}

fn result(world: &World, question: &str) -> (Verdict, Vec<Reason>) {
    let found = world.find(question);
    (found.results["east-1"], found.unclear.iter().map(|one| one.doubt.reason).collect())
}

fn write(world: &World, path: &str, content: impl AsRef<[u8]>) {
    let path = world.folder.path().join(path);
    fs::create_dir_all(path.parent().unwrap()).unwrap();
    fs::write(path, content).unwrap();
}

#[test]
fn a_gap_makes_only_its_own_package_type_unknown() {
    let api = binary("go1.22.1", "mod\texample.com/api\tv1.0.0\ndep\tgolang.org/x/net\tv0.17.0\n", 0);
    let world = site_with(&[("usr/bin/api", &api), ("app/broken.jar", b"no archive")]);
    assert_eq!(result(&world, NET), (Affected, vec![]));
    assert_eq!(result(&world, "pkg:golang/stdlib@<1.22"), (NotAffected, vec![]));
    assert_eq!(result(&world, LOG4J), (Unknown, vec![Reason::UnknownPackages]));
    assert_eq!(
        result(&world, "stdlib@<1.22"),
        (Unknown, vec![Reason::UnknownPackages]),
        "a plain name may be of any type"
    );

    let merged = archive(&[("org/apache/logging/log4j/Logger.class", b"")]);
    let world = site_with(&[("app/no-extension", &merged), ("etc/os-release", b"ID=debian\n")]);
    assert_eq!(result(&world, LOG4J), (Unknown, vec![Reason::UnidentifiedClasses]));
    assert_eq!(result(&world, "pkg:maven/org.yaml/snakeyaml"), (NotAffected, vec![]));
    assert_eq!(result(&world, "pkg:deb/debian/openssl"), (Unknown, vec![Reason::UnknownPackages]));
}

#[test]
fn other_package_types_need_an_sbom_of_syft_or_trivy_for_that_image() {
    let world = site_with(&[("gems/specifications/rack-3.0.0.gemspec", b"x")]);
    let question = "pkg:gem/rack@<2.2.6";
    assert_eq!(result(&world, question), (Unknown, vec![Reason::TypeNotCataloged]));
    for (tool, image, expected) in
        [("syft", "shop/api", NotAffected), ("syft", "shop/web", Unknown), ("other", "shop/api", Unknown)]
    {
        let image = json!({"type": "container", "name": format!("registry.example.com/{image}"), "version": "1"});
        let metadata = json!({"tools": {"components": [{"name": tool}]}, "component": image});
        let components = [json!({"name": "rack", "purl": "pkg:gem/rack@3.0.0"})];
        let sbom = json!({"bomFormat": "CycloneDX", "metadata": metadata, "components": components});
        write(&world, "releases/shop-1.0/api.cdx.json", sbom.to_string());
        assert_eq!(result(&world, question).0, expected, "{sbom}");
        assert_eq!(result(&world, "pkg:gem/rack@3.0.0").0, Affected);
    }
}

#[test]
fn receipts_must_cover_every_product() {
    let world = site_with(&[]);
    assert_eq!(result(&world, NET), (NotAffected, vec![]));
    let (shop, base) = (world.known().releases[0].note.digest, world.release("base", "1.0", NOW - DAY, &[]));
    let send = |signed: i64, application: Option<&str>, digest, others| {
        let context = ReceiptContext {
            signed: signed as u32,
            journal: None,
            application: application.map(str::to_owned),
            others,
        };
        let receipt = Receipt {
            site: "east-1".into(),
            digest,
            seconds: signed as u32,
            result: DeliveryState::Installed,
            context: Some(context),
        };
        world.file("east-1", &receipt.sign(&world.keys["east-1"]).unwrap(), signed);
        result(&world, NET)
    };
    assert_eq!(send(NOW - 30, Some("shop"), shop, None), (Unknown, vec![Reason::UnlistedProducts]));
    let platform = Some(vec![ProductId::of(None, &base)]);
    assert_eq!(send(NOW - 20, Some("shop"), shop, platform), (Unknown, vec![Reason::MissingReceipt]));
    assert_eq!(send(NOW - 10, None, base, Some(vec![ProductId::of(Some("shop"), &shop)])), (NotAffected, vec![]));
    let upgraded = Some(vec![ProductId::of(Some("shop"), &Digest::of(b"a newer release"))]);
    assert_eq!(send(NOW - 5, None, base, upgraded), (Unknown, vec![Reason::MissingReceipt]));
}

#[test]
fn a_site_with_an_invalid_file_still_counts() {
    for (path, content) in [
        ("sites/east-1/site.yaml", "contcat: x\n"),
        ("sites/east-1/receipts/2026-12-01.txt", "x"),
        ("releases/shop-1.0/a.cdx.json", "{}"),
    ] {
        let world = site_with(&[]);
        write(&world, path, content);
        assert_eq!(result(&world, NET), (Unknown, vec![Reason::InvalidRecord]), "{path}");
    }
}

fn record(id: &str, aliases: &[&str], module: &str, severity: &str) -> String {
    let ranges = [json!({"type": "SEMVER", "events": [{"introduced": "0"}, {"fixed": "2.0.0"}]})];
    let affected = [json!({"package": {"ecosystem": "Go", "name": module}, "ranges": ranges})];
    json!({"id": id, "aliases": aliases, "affected": affected, "database_specific": {"severity": severity}}).to_string()
}

#[test]
fn ids_are_looked_up_in_directories_and_archives() {
    let world = site_with(&[("api", &binary("go1.22.1", "mod\texample.com/api\tv1.0.0\n", 0))]);
    write(&world, "advisories/2026/a.json", record("GHSA-aaaa-bbbb-cccc", &["CVE-2026-1"], "example.com/other", "LOW"));
    let zipped = [
        record("GO-2026-1", &["CVE-2026-1"], "example.com/api", ""),
        record("GO-2026-2", &[], "stdlib", "HIGH"),
        record("GO-2026-3", &[], "example.com/other", ""),
    ];
    let files: Vec<(&str, &[u8])> =
        ["1.json", "2.json", "3.json"].into_iter().zip(zipped.iter().map(String::as_bytes)).collect();
    write(&world, "advisories/all.zip", archive(&files));
    for (id, expected) in [("cve-2026-1", Affected), ("GHSA-aaaa-bbbb-cccc", Affected), ("GO-2026-3", NotAffected)] {
        assert_eq!(result(&world, id).0, expected, "{id}");
    }
    let sources = Vec::from_iter(world.records.advisories());
    let error = question::read("CVE-2026-10", &sources, &event::silent()).unwrap_err();
    assert_eq!(error.message, "no advisory has the ID or the alias CVE-2026-10");

    let (known, database) = (world.known(), question::load(&sources, &event::silent()).unwrap());
    let audit = crate::jobs::fleet::audit::audit(&Survey::of(&known, &database, &event::silent()));
    let findings: Vec<_> = audit.results[0]
        .findings
        .iter()
        .map(|one| (one.advisory.id.as_str(), one.advisory.severity.as_str()))
        .collect();
    assert_eq!(findings, [("GO-2026-2", "high"), ("CVE-2026-1 (GO-2026-1)", "low")]);

    write(&world, "advisories/truncated.json", "{\"id\": \"GO-20");
    assert_eq!(result(&world, "GO-2026-3"), (Unknown, vec![Reason::UnusableAdvisory]));
}

/// Removes the n-th key or element of a document, counted depth first. Returns whether there was one.
fn remove_nth(value: &mut Value, n: &mut usize) -> bool {
    let count = value.as_array().map(Vec::len).or(value.as_object().map(serde_json::Map::len)).unwrap_or(0);
    if *n < count {
        match value {
            Value::Array(all) => drop(all.remove(*n)),
            Value::Object(all) => drop(all.shift_remove(&all.keys().nth(*n).cloned().unwrap())),
            _ => {}
        }
        return true;
    }
    *n -= count;
    match value {
        Value::Array(all) => all.iter_mut().any(|child| remove_nth(child, n)),
        Value::Object(all) => all.values_mut().any(|child| remove_nth(child, n)),
        _ => false,
    }
}

/// Removes the file, its end, a line, or one value of its JSON.
fn remove_from(path: &std::path::Path, how: u8, at: prop::sample::Index) {
    let Some(text) = fs::read_to_string(path).ok().filter(|text| !text.is_empty()) else { return };
    let rest = match (how, serde_json::from_str::<Value>(&text)) {
        (0, _) => return fs::remove_file(path).unwrap(),
        (1, _) => text[..at.index(text.len())].to_owned(),
        (_, Ok(mut value)) => {
            let mut left = usize::MAX;
            remove_nth(&mut value, &mut left);
            remove_nth(&mut value, &mut at.index((usize::MAX - left).max(1)));
            value.to_string()
        }
        _ => {
            let mut lines: Vec<&str> = text.lines().collect();
            lines.remove(at.index(lines.len()));
            lines.join("\n")
        }
    };
    fs::write(path, rest).unwrap();
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 100, rng_seed: RngSeed::Fixed(1), failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn removing_information_never_clears_a_site(removals in prop::collection::vec((0usize..16, 0u8..8, any::<prop::sample::Index>()), 1..5)) {
        let api = binary("go1.22.1", "mod\texample.com/api\t(devel)\ndep\tgolang.org/x/net\tv0.17.0\n", 0);
        let status = b"Package: libssl3\nSource: openssl\nVersion: 3.0.11-1\n";
        let merged = archive(&[("org/apache/logging/log4j/Logger.class", b"")]);
        let world = site_with(&[("api", &api), ("var/lib/dpkg/status", status), ("app.jar", &merged), ("a.egg", b"x"), ("a.gemspec", b"x")]);
        write(&world, "advisories/a.json", record("GO-2026-1", &[], "golang.org/x/net", ""));
        let root = world.folder.path();
        let advisory = root.join("advisories/a.json");
        let questions = [NET, LOG4J, "openssl@<3.0.13", "pkg:pypi/a", "pkg:gem/a", "pkg:golang/example.com/api@<2", "shop/api:1", "pkg:oci/api", advisory.to_str().unwrap()];
        let receipt = fs::read_dir(root.join("sites/east-1/receipts")).unwrap().next().unwrap().unwrap().path();
        let others = ["releases/shop-1.0/bundle.json", "releases/shop-1.0/release.json", "sites/east-1/site.yaml", "sites/east-1/receipt-key.pub"];
        let files: Vec<_> = others.map(|path| root.join(path)).into_iter().chain([receipt, advisory.clone(), advisory.clone()]).collect();
        for (file, how, at) in removals {
            remove_from(files.get(file).unwrap_or(&root.join("releases/shop-1.0").join(BILL)), how, at);
        }
        let known = world.known();
        // A rejected query does not declare any site unaffected.
        for database in questions.iter().filter_map(|text| question::read(text, &[], &event::silent()).ok()) {
            let found = super::super::find::found(&Survey::of(&known, &database, &event::silent()));
            prop_assert_ne!(found.results["east-1"], NotAffected, "{:?}", database);
        }
    }
}
