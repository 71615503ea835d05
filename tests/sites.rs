//! The records of a vendor, as its people and those of its sites use them.

use std::fs;
use std::path::Path;

use kk::bundle::Bundle;
use kk::site::Site;
use kk::trust::receipt::DeliveryState;
use tempfile::TempDir;

use crate::common::command::{fails, succeeds};

/// Runs a command as a page shows it.
fn run(folder: &TempDir, command: &str) -> String {
    let words: Vec<&str> = command.split(' ').skip(1).map(|word| word.trim_matches('\'')).collect();
    succeeds(folder, &words)
}

fn write(folder: &TempDir, name: &str, text: &str) {
    fs::write(folder.path().join(name), text).unwrap();
}

/// A site with this bundle, in a directory of its own inside; its receipt and its key lie outside afterwards.
fn delivered(folder: &TempDir, bundle: &str) {
    write(
        folder,
        "cluster.yaml",
        "apiVersion: kubekey.kubesphere.io/v1alpha2\nkind: Cluster\nmetadata: {name: east-1}\nspec:\n  \
         hosts: [{name: node1, address: 198.51.100.11, user: root}]\n  \
         roleGroups: {etcd: [node1], control-plane: [node1], worker: [node1], registry: [node1]}\n  \
         kubernetes: {version: v1.35.4}\n  network: {plugin: flannel}\n",
    );
    let site = Site::open(&kk::cluster::load(&folder.path().join("cluster.yaml")).unwrap()).unwrap();
    let bundle = Bundle::open(&folder.path().join(bundle)).unwrap();
    site.delivered(bundle.inventory(), None, DeliveryState::Installed, &[]).unwrap();
    kk::run::Journal::begin(site.folder(), kk::run::Command::CreateCluster, None).unwrap();
    write(folder, "receipt.txt", &run(folder, "kk receipt -f cluster.yaml"));
    fs::copy(folder.path().join(".kk/east-1/receipt-key.pub"), folder.path().join("east-1.pub")).unwrap();
}

const OSV: &str = r#"{"id": "KK-1", "summary": "A vulnerability in notes", "affected": [{"package": {"ecosystem": "generic", "name": "files/notes.txt"}}]}"#;

const LOG4J: &str = r#"{"id": "GHSA-jfh8-c2jp-5v3q", "aliases": ["CVE-2021-44228"],
    "affected": [{"package": {"ecosystem": "Maven", "name": "org.apache.logging.log4j:log4j-core"}}]}"#;

/// The guide, from the first site to the second release.
#[test]
fn the_guide_for_vendors() {
    let folder = TempDir::new().unwrap();
    let manifest = "apiVersion: kubekey.kubesphere.io/v1alpha2\nkind: Manifest\nmetadata: {name: base}\n\
                    spec: {files: [{name: notes.txt, localPath: notes.txt}, {name: large.gz, localPath: large.gz}]}\n";
    write(&folder, "manifest.yaml", manifest);
    write(&folder, "notes.txt", "first\n");
    let noise: Vec<u8> = (0u32..100_000).flat_map(|one| one.wrapping_mul(2_654_435_761).to_le_bytes()).collect();
    fs::write(folder.path().join("large.gz"), noise).unwrap();

    // A release that was exported before there were records.
    run(&folder, "kk artifact export -m manifest.yaml -o kubekey-artifact.tar.gz");
    assert!(!folder.path().join("releases").exists());
    assert!(fails(&folder, &["sites"]).contains("there are no records of sites in this directory"));
    delivered(&folder, "kubekey-artifact.tar.gz");
    run(&folder, "kk sites add east-1 --key east-1.pub");
    assert!(run(&folder, "kk sites take receipt.txt").contains("a receipt of east-1"));
    let told = run(&folder, "kk sites");
    assert!(told.contains("east-1  platform  sha256:"), "{told}");
    let told = run(&folder, "kk sites take kubekey-artifact.tar.gz");
    assert!(told.contains("a release, now"), "{told}");
    let told = run(&folder, "kk sites");
    assert!(told.contains("east-1  platform  base-20"), "{told}");

    let told = run(&folder, "kk sites find 'log4j-core@>=2.0,<2.15'");
    assert!(told.contains("0 of 1 sites affected, 0 not affected, 1 unknown"), "{told}");
    write(&folder, "receipts.txt", &run(&folder, "kk receipt -f cluster.yaml --all"));
    assert!(run(&folder, "kk sites take receipts.txt").contains("a receipt of east-1"));
    assert!(fails(&folder, &["sites", "find", "CVE-2021-44228"]).contains("no advisory has the ID or the alias"));
    fs::create_dir(folder.path().join("advisories")).unwrap();
    write(&folder, "advisories/log4j.json", LOG4J);
    assert!(run(&folder, "kk sites find CVE-2021-44228").contains("Not affected: east-1"));
    assert!(
        run(&folder, "kk artifact audit -a kubekey-artifact.tar.gz --advisories advisories")
            .contains("Not affected by any of 1")
    );
    write(&folder, "advisories/notes.json", OSV);
    assert!(run(&folder, "kk sites audit").contains("east-1  unrated   KK-1"));
    let code = |question: &str| {
        let mut command = std::process::Command::new(env!("CARGO_BIN_EXE_kk"));
        command
            .args(["sites", "find", question, "--exit-code"])
            .current_dir(folder.path())
            .output()
            .unwrap()
            .status
            .code()
    };
    assert_eq!(["CVE-2021-44228", "KK-1", "misspelled"].map(code), [0, 13, 14].map(Some));
    // The site has no bundle file and no store: only the inventory is left.
    let told = run(&folder, "kk artifact audit -f cluster.yaml --advisories advisories");
    assert!(told.contains("Affected by 1 of 2 advisories; unknown for 1"), "{told}");
    write(&folder, "advisory.json", OSV);
    let told = run(&folder, "kk sites find advisory.json --advisory");
    assert!(told.contains("==== east-1 ====") && told.contains("KK-1: A vulnerability in notes"), "{told}");

    // Releases and deliveries of one second have no order.
    std::thread::sleep(std::time::Duration::from_secs(1));
    // Without what the machine of the first export kept, and without the bundle.
    fs::remove_dir_all(folder.path().join("cache")).unwrap();
    fs::remove_file(folder.path().join("kubekey-artifact.tar.gz")).unwrap();
    write(&folder, "notes.txt", "second\n");
    let told = run(&folder, "kk sites export -m manifest.yaml -o deltas");
    assert!(told.contains("This delta omits") && told.contains("east-1"), "{told}");
    let mut deltas = fs::read_dir(folder.path().join("deltas")).unwrap();
    let delta = deltas.next().unwrap().unwrap().path();
    assert!(deltas.next().is_none() && fs::metadata(&delta).unwrap().len() < 50_000);
    let json: serde_json::Value =
        serde_json::from_str(run(&folder, "kk sites --output json").lines().next().unwrap()).unwrap();
    assert_eq!((&json[0]["behind"], &json[0]["site"]), (&1.into(), &"east-1".into()));
    // Who has the newest release needs nothing.
    let site = Site::open(&kk::cluster::load(&folder.path().join("cluster.yaml")).unwrap()).unwrap();
    site.delivered(Bundle::open(&delta).unwrap().inventory(), None, DeliveryState::Upgraded, &[]).unwrap();
    write(&folder, "newer.txt", &run(&folder, "kk receipt -f cluster.yaml"));
    run(&folder, "kk sites take newer.txt");
    assert!(run(&folder, "kk sites export -m manifest.yaml -o again").contains("nothing new"));

    // The hosts of a site may be of another architecture than the vendor's machine.
    let kk = concat!("{arches: [amd64, arm64], components: {kk: {version: v", env!("CARGO_PKG_VERSION"), "}}}");
    let head = "apiVersion: kubekey.kubesphere.io/v1alpha2\nkind: Manifest\nmetadata: {name: tools}";
    write(&folder, "tools.yaml", &format!("{head}\nspec: {kk}\n"));
    run(&folder, "kk sites export -m tools.yaml -o tools --site east-1 --kk amd64=notes.txt --kk arm64=notes.txt");
    let tools = fs::read_dir(folder.path().join("tools")).unwrap().next().unwrap().unwrap().path();
    assert!(Bundle::open(&tools).unwrap().inventory().component("kk", "arm64").is_some());

    run(&folder, "kk sites -o sites.html");
    assert!(fs::read_to_string(folder.path().join("sites.html")).unwrap().contains("east-1"));

    let told = run(&folder, "kk history -f cluster.yaml --verify --receipt receipt.txt");
    assert!(told.contains("verified as unmodified") && told.contains("have all that it saw"), "{told}");
    let journal = folder.path().join(".kk/east-1/journal/0001.jsonl");
    fs::write(&journal, fs::read_to_string(&journal).unwrap().replace("create cluster", "delete cluster")).unwrap();
    let told = fails(&folder, &["history", "-f", "cluster.yaml", "--verify", "--receipt", "receipt.txt"]);
    assert!(told.contains("have been modified"), "{told}");
}

/// Records may be somewhere else, and the variable that names them does not get in the way of subcommands.
#[test]
fn records_are_named_by_a_flag_or_a_variable() {
    let (folder, records) = (TempDir::new().unwrap(), TempDir::new().unwrap());
    let root = records.path().to_str().unwrap();
    write(&folder, "notes.txt", "x\n");
    let manifest = "apiVersion: kubekey.kubesphere.io/v1alpha2\nkind: Manifest\nmetadata: {name: base}\n\
                    spec: {release: 7, files: [{name: notes.txt, localPath: notes.txt}]}\n";
    write(&folder, "manifest.yaml", manifest);
    let told = succeeds(&folder, &["artifact", "export", "-m", "manifest.yaml", "-o", "a.tar", "--sites", root]);
    assert!(told.contains("kk sites knows this release as base-7"), "{told}");
    let release = records.path().join("releases/base-7");
    let of_stock = std::process::Command::new("sha256sum").arg("bundle.json").current_dir(&release).output().unwrap();
    let digest = String::from_utf8(of_stock.stdout).unwrap();
    assert!(fs::read_to_string(release.join("release.json")).unwrap().contains(digest.split(' ').next().unwrap()));
    let with_variable = |arguments: &[&str]| {
        let mut command = std::process::Command::new(env!("CARGO_BIN_EXE_kk"));
        let output = command.args(arguments).current_dir(folder.path()).env("KK_SITES", root).output().unwrap();
        assert!(output.status.success(), "{arguments:?}: {}", String::from_utf8_lossy(&output.stderr));
        String::from_utf8(output.stdout).unwrap()
    };
    assert!(with_variable(&["sites"]).contains("There are no sites on record yet"));
    assert!(with_variable(&["sites", "find", "notes"]).contains("0 of 0"));
    assert!(!Path::new(&folder.path().join("releases")).exists());
}
