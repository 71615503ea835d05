//! What earlier releases wrote opens, whole. `tests/released/make` has written an archive for each: bundles in every form, the folder of
//! a site and its cluster file, and the templates of then.

use std::fs;
use std::path::Path;
use std::process::Command;

use tempfile::TempDir;

use crate::common::command::succeeds;

const RELEASES: [&str; 2] = ["db9a17f", "f0e80b9"];

/// The archive of a release, unpacked.
fn opened(release: &str) -> TempDir {
    let folder = tempfile::tempdir().unwrap();
    let archive = Path::new(env!("CARGO_MANIFEST_DIR")).join(format!("tests/released/{release}.tar.gz"));
    let tar = Command::new("tar").arg("-xzf").arg(archive).arg("-C").arg(folder.path()).status().unwrap();
    assert!(tar.success(), "{release}");
    folder
}

#[test]
fn bundles_of_earlier_releases_open() {
    for release in RELEASES {
        let folder = opened(release);
        for bundle in ["bundle.tar", "bundle.tar.gz", "bundle.tar.zst", "parts"] {
            let bundle = format!("bundles/{bundle}");
            succeeds(&folder, &["artifact", "verify", "-a", &bundle, "--key", "bundles/release-key.pub"]);
            let said = succeeds(&folder, &["artifact", "inspect", "-a", &bundle]);
            assert!(said.contains("numbers.txt"), "{release} {bundle}: {said}");
        }
        // The same lock and the same file, of which the old bundle has all.
        let export =
            ["artifact", "export", "-m", "bundles/manifest.yaml", "-o", "now.tar", "--base", "bundles/bundle.tar"];
        succeeds(&folder, &export);
        let size = |path: &str| fs::metadata(folder.path().join(path)).unwrap().len();
        assert!(size("now.tar") + size("bundles/numbers.txt") < size("bundles/bundle.tar") + 1024, "{release}");
    }
}

#[test]
fn folders_of_sites_of_earlier_releases_open() {
    for release in RELEASES {
        let folder = opened(release);
        let on_site = |command: &[&str]| succeeds(&folder, &[command, &["-f", "site/cluster.yaml"]].concat());
        assert!(on_site(&["config", "view"]).contains("hosts:"), "{release}");
        assert!(on_site(&["history"]).contains("create cluster"), "{release}");
        on_site(&["history", "show", "1"]);
        on_site(&["key", "list"]);
        let receipt = on_site(&["receipt"]);
        assert!(receipt.contains("sha256"), "{release}: {receipt}");
        // A delivery to such a site.
        on_site(&["artifact", "import", "-a", "bundles/bundle.tar.gz"]);
        assert!(on_site(&["artifact", "store", "list"]).contains("small"), "{release}");
    }
}

/// The sample has one site with two releases, as `tests/released/make-records` writes it.
#[test]
fn records_of_an_earlier_release_open_and_clear_no_site() {
    let folder = opened("4f0cbc98-records");
    let run = |command: &str| succeeds(&folder, &command.split(' ').collect::<Vec<_>>());
    let json = |command: &str| serde_json::from_str::<serde_json::Value>(run(command).lines().next().unwrap()).unwrap();
    assert_eq!(json("sites --output json")[0]["release"], "shop-1");

    // The earlier release gave this answer. Every key is still there, with the same value.
    let then: serde_json::Value = serde_json::from_slice(&fs::read(folder.path().join("found.json")).unwrap()).unwrap();
    let now = json("sites find openssl@<3.0.13 --output json");
    assert_eq!((&now["sites"], &now["affected"]), (&then["sites"], &then["affected"]));
    for (key, value) in then["hits"][0].as_object().unwrap().iter().filter(|(key, _)| *key != "fixed") {
        assert_eq!(&now["hits"][0][key], value, "{key}");
    }
    assert!(then["hits"][0]["fixed"].is_object() && now["hits"][0]["fixed"].is_null(), "its coverage is not recorded");

    let reasons = || {
        let found = json("sites find pkg:golang/stdlib --output json");
        assert_eq!(found["results"]["east-1"], "unknown");
        found["unclear"]
            .as_array()
            .unwrap()
            .iter()
            .map(|one| one["reason"].as_str().unwrap().to_owned())
            .collect::<Vec<_>>()
    };
    assert_eq!(reasons(), ["unlistedProducts", "unknownPackages"]);
    run("sites take shop-1.tar");
    assert_eq!(reasons(), ["unlistedProducts"]);
}

/// Bundles, bills of materials and journals of then are of use to a vendor who keeps records now.
#[test]
fn records_of_sites_know_earlier_releases() {
    for release in RELEASES {
        let folder = opened(release);
        let run = |command: &str| succeeds(&folder, &command.split(' ').collect::<Vec<_>>());
        fs::write(folder.path().join("receipt.txt"), run("receipt -f site/cluster.yaml")).unwrap();
        let key = fs::read_dir(folder.path().join("site/.kk")).unwrap().next().unwrap().unwrap().path();
        run(&format!("sites add old-1 --key {}", key.join("receipt-key.pub").display()));
        run("sites take receipt.txt bundles/bundle.tar.gz");
        assert!(run("sites").contains("old-1"), "{release}");
        // A site that has this bundle, and the bill of materials that it carries, as it was written then.
        run("artifact import -f site/cluster.yaml -a bundles/bundle.tar.gz");
        fs::write(folder.path().join("imported.txt"), run("receipt -f site/cluster.yaml")).unwrap();
        run("sites take imported.txt");
        let kept = fs::read_dir(folder.path().join("releases")).unwrap().next().unwrap().unwrap().path();
        run(&format!("artifact sbom -a bundles/bundle.tar.gz -o {}", kept.join("sbom.cdx.json").display()));
        assert!(run("sites find files/numbers.txt").contains("1 of 1 sites affected"), "{release}");
        // Nothing was written down that could prove them, and nothing is wrong with them.
        let told = run("history -f site/cluster.yaml --verify");
        assert!(told.contains("an earlier kk wrote no digests"), "{release}: {told}");
    }
}
