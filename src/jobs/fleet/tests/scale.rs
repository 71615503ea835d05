//! Records of many sites for benchmarks, written when `scripts/bench sites` requests them.

use super::*;

/// The environment variable with the output directory.
const FOLDER: &str = "KK_BENCH_RECORDS";

/// The numbers of sites, products, releases per product, images per release, layers in total, and packages per layer.
const SITES: usize = 1000;
const PRODUCTS: [&str; 3] = ["base", "shop", "reports"];
const RELEASES: usize = 20;
const IMAGES: usize = 30;
const LAYERS: usize = 60;
const PACKAGES: usize = 80;

/// Writes a receipt's file as `kk sites take` does.
fn file(folder: &std::path::Path, signed: &SignedReceipt) {
    let folder = folder.join(site::RECEIPTS);
    fs::create_dir_all(&folder).unwrap();
    fs::write(folder.join(site::Filed::name(signed, NOW)), signed.lines()).unwrap();
}

/// Writes OSV records for the packages of the layers. One in a thousand is not fixed in them.
fn advisories(directory: &std::path::Path, count: usize) {
    fs::create_dir_all(directory).unwrap();
    for number in 0..count {
        let name = format!("lib{}-{}", number % LAYERS, number / LAYERS % PACKAGES);
        let events =
            serde_json::json!([{"introduced": "0"}, {"fixed": if number % 1000 == 0 { "2.0-1" } else { "1.0-1" }}]);
        let affected = serde_json::json!({"package": {"ecosystem": "Debian:12", "name": name}, "ranges": [{"type": "ECOSYSTEM", "events": events}]});
        let record = serde_json::json!({"id": format!("EXAMPLE-{number}"), "affected": [affected]});
        fs::write(directory.join(format!("{number}.json")), record.to_string()).unwrap();
    }
}

/// Each site has three releases. One layer in sixty has the package `vulnerable 1.0-1`.
#[test]
#[ignore = "writes 70 MB"]
fn records_of_a_thousand_sites() {
    let root = std::env::var(FOLDER).expect("a directory");
    let mut world = World::new();
    world.records = Records::at(&root);
    world.records.begin().unwrap();
    for count in [1000, 10_000] {
        advisories(&world.records.root().join(format!("osv-{count}")), count);
    }
    let layers: Vec<Digest> = (0..LAYERS)
        .map(|layer| {
            let names: Vec<String> = (0..PACKAGES).map(|package| format!("lib{layer}-{package}")).collect();
            let mut packages: Vec<(&str, &str, &str)> =
                names.iter().map(|name| (name.as_str(), name.as_str(), "1.2.3-4")).collect();
            if layer == 7 {
                packages.push(("vulnerable", "vulnerable", "1.0-1"));
            }
            world.layer(&packages)
        })
        .collect();
    let now = super::super::now();
    let releases: Vec<Vec<Digest>> = PRODUCTS
        .iter()
        .enumerate()
        .map(|(product, name)| {
            let one = |release: usize| {
                let names: Vec<String> =
                    (0..IMAGES).map(|image| format!("registry.example.com/{name}/{image}:{release}")).collect();
                let chosen = |image: usize| {
                    (0..4).map(|at| layers[(product * 31 + release * 7 + image * 3 + at * 13) % LAYERS]).collect()
                };
                let images: Vec<(&str, Vec<Digest>)> =
                    names.iter().enumerate().map(|(image, name)| (name.as_str(), chosen(image))).collect();
                world.release(name, &format!("{release}.0"), now - (RELEASES - release) as i64 * 30 * DAY, &images)
            };
            (0..RELEASES).map(one).collect()
        })
        .collect();
    for number in 0..SITES {
        let name = format!("site-{number:04}");
        let key = SigningKey::generate(&name).unwrap();
        let folder = world.records.site_folder(&name);
        fs::create_dir_all(&folder).unwrap();
        fs::write(folder.join(site::KEY), key.public().line() + "\n").unwrap();
        fs::write(folder.join(site::FILE), "contact: ops@example.com\nlanguage: en\nreceiptDays: 90\n").unwrap();
        for (product, name) in PRODUCTS.iter().enumerate() {
            let digest = releases[product][(number * 7 + product) % RELEASES];
            let signed = u32::try_from(now - (number % 120) as i64 * DAY).unwrap();
            let id =
                |other: usize| ProductId::of(Some(PRODUCTS[other]), &releases[other][(number * 7 + other) % RELEASES]);
            let others = Some((0..PRODUCTS.len()).filter(|other| *other != product).map(id).collect());
            let context = Some(ReceiptContext { signed, journal: None, application: Some((*name).to_owned()), others });
            let receipt =
                Receipt { site: "cluster".into(), digest, seconds: signed, result: DeliveryState::Installed, context };
            file(&folder, &receipt.sign(&key).unwrap());
        }
    }
}
