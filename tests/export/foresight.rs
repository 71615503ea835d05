//! What is told before anything is fetched, and what is kept afterwards: `--dry-run`, `kk manifest lock`, `kk cache`.

use std::fs;

use super::world::{DOCKER, HELM, HELM_BYTES, World, failure, packages, success};

fn json(text: &str) -> serde_json::Value {
    serde_json::from_str(text.lines().last().unwrap()).unwrap()
}

#[tokio::test(flavor = "multi_thread")]
async fn a_dry_run_tells_what_would_be_fetched_and_fetches_nothing() {
    let world = World::new().await;
    let told = success(world.export(&["-o", "one.tar", "--dry-run"]));
    assert!(told.contains("files/helm/v3.22.0/amd64/helm-v3.22.0-linux-amd64.tar.gz"), "{told}");
    assert!(told.contains("registry.test/team/app:v1") && told.contains("the bundle will be about"), "{told}");
    assert!(!world.path("one.tar").exists() && !world.path("manifest.lock").exists());
    let log = world.files.take_log();
    assert!(!log.iter().any(|line| line == &format!("GET {HELM}") || line == &format!("GET {DOCKER}")), "{log:?}");

    let forecast = |world: &World| {
        let mut command = world.kk(&["artifact", "export", "-m", "manifest.yaml", "-o", "one.tar", "--dry-run"]);
        json(&success(command.env("KK_OUTPUT", "json").output().unwrap()))
    };
    let before = forecast(&world);
    let to_fetch = before["toFetch"].as_u64().unwrap();
    assert!(to_fetch > HELM_BYTES as u64, "{before}");
    success(world.export(&["-o", "one.tar"]));
    let after = forecast(&world);
    assert_eq!((after["toFetch"].as_u64(), after["unknown"].as_u64()), (Some(0), Some(0)), "{after}");
    assert_eq!(after["size"], before["size"]);
    let estimate = after["bundleEstimate"].as_u64().unwrap();
    let size = fs::metadata(world.path("one.tar")).unwrap().len();
    // The inventory, the lock and the manifest are not counted.
    assert!(estimate <= size && estimate + (64 << 10) > size, "{estimate} {size}");
}

const CARRIED: &str = "apiVersion: kubekey.kubesphere.io/v1alpha2
kind: Manifest
metadata: {name: carried}
spec:
  arches: [amd64]
  operatingSystems:
    - {arch: amd64, type: linux, id: debian, version: '12', repository: {iso: {url: 'https://files.test/debian.iso'}}}
    - {arch: amd64, type: linux, id: ubuntu, version: '22.04', repository: {iso: {localPath: local.iso}}}
  charts: [{name: web, version: 1.0.0, path: web}]
  files: [{name: data.gz, localPath: data.gz}]
";

/// Files of this machine and further files of the network are no less a part of a bundle than components are.
#[tokio::test(flavor = "multi_thread")]
async fn a_dry_run_counts_files_charts_and_packages() {
    let world = World::new().await;
    world.write("manifest.yaml", CARRIED);
    let (debian, ubuntu) = (packages(1, 700_000), packages(2, 900_000));
    world.files.put("/files.test/debian.iso", debian.clone());
    fs::write(world.path("local.iso"), &ubuntu).unwrap();
    let (debian, ubuntu) = (debian.len() as u64, ubuntu.len() as u64);
    fs::write(world.path("data.gz"), crate::common::images::noise(3, 400_000)).unwrap();
    fs::create_dir(world.path("web")).unwrap();
    world.write("web/Chart.yaml", "name: web\nversion: 1.0.0\n");
    fs::write(world.path("web/large"), crate::common::images::noise(4, 300_000)).unwrap();

    let dry_run = || world.kk(&["artifact", "export", "-m", "manifest.yaml", "-o", "one.tar", "--dry-run"]);
    let told = json(&success(dry_run().env("KK_OUTPUT", "json").output().unwrap()));
    assert_eq!((told["toFetch"].as_u64(), told["unknown"].as_u64()), (Some(debian), Some(0)), "{told}");
    success(world.export(&["-o", "one.tar", "--sbom", "none"]));
    let shown = success(world.run(&["artifact", "inspect", "--output", "json", "-a", "one.tar"]));
    let shown: serde_json::Value = serde_json::from_str(&shown).unwrap();
    let chart = shown["charts"][0]["size"].as_u64().unwrap();
    assert!(chart > 300_000);
    assert_eq!(told["toCopy"].as_u64(), Some(ubuntu + 400_000 + chart), "{told}");
    assert_eq!(told["size"].as_u64(), Some(debian + ubuntu + 400_000 + chart), "{told}");
    let (estimate, size) = (told["bundleEstimate"].as_u64().unwrap(), world.read("one.tar").len() as u64);
    assert!(estimate <= size && estimate + (64 << 10) > size, "{estimate} {size}");

    // What is not there is named, all at once.
    fs::remove_file(world.path("data.gz")).unwrap();
    world.write("manifest.yaml", &CARRIED.replace("debian.iso", "gone.iso").replace("data.gz", "web/large"));
    let (code, stderr) = failure(dry_run().output().unwrap());
    assert_eq!(code, 6, "{stderr}");
    for missing in ["packages of debian 12 for amd64: ", "gone.iso answered 404"] {
        assert!(stderr.contains(missing), "{missing}: {stderr}");
    }
}

/// What this machine alone can tell is told before anybody else is asked.
#[tokio::test(flavor = "multi_thread")]
async fn files_that_cannot_be_carried_are_named_before_anything_is_fetched() {
    let world = World::new().await;
    world.write("manifest.yaml", &CARRIED.replace("version: 1.0.0", "version: 2.0.0"));
    fs::create_dir(world.path("data.gz")).unwrap();
    fs::create_dir(world.path("web")).unwrap();
    world.write("web/Chart.yaml", "name: web\nversion: 1.0.0\n");
    assert!(std::process::Command::new("mkfifo").arg(world.path("local.iso")).status().unwrap().success());
    let (code, stderr) = failure(world.export(&["-o", "one.tar"]));
    assert_eq!(code, 3, "{stderr}");
    insta::assert_snapshot!(stderr, @"
    ==> Export one.tar
    error: the manifest has entries that cannot be exported
      data.gz: data.gz cannot be packed: it is a directory and not a plain file
      packages of ubuntu 22.04 for amd64: local.iso cannot be packed: it is a FIFO and not a plain file
      chart web 2.0.0: web is not this chart: it is web 1.0.0
    ");
    assert!(world.files.take_log().is_empty());

    world.write(
        "manifest.yaml",
        "apiVersion: kubekey.kubesphere.io/v1alpha2
kind: Manifest
metadata: {name: x}
spec:
  files:
    - {name: a, url: 'https://me:hush@example.com/a'}
    - {name: b, url: 'https://'}
  charts: [{name: web, version: '1.0', repo: 'https://me:hush@example.com'}]
",
    );
    let (code, stderr) = failure(world.export(&["-o", "one.tar"]));
    assert_eq!(code, 3, "{stderr}");
    assert!(stderr.contains("has 3 errors") && !stderr.contains("hush"), "{stderr}");
    assert!(stderr.contains("spec.charts[0].repo contains a user name or password"), "{stderr}");
    assert!(stderr.contains("spec.files[1].url is not a valid address"), "{stderr}");
}

#[tokio::test(flavor = "multi_thread")]
async fn an_output_is_written_to_where_its_link_leads() {
    let world = World::new().await;
    fs::create_dir(world.path("large")).unwrap();
    std::os::unix::fs::symlink("large/site.tar", world.path("one.tar")).unwrap();
    success(world.export(&["-o", "one.tar"]));
    assert!(world.path("one.tar").symlink_metadata().unwrap().is_symlink());
    assert!(world.path("large/site.tar").metadata().unwrap().is_file());
    success(world.run(&["artifact", "verify", "-a", "one.tar"]));

    // Each reader of a file that was cut off says so, and nothing else.
    let whole = world.read("one.tar");
    fs::write(world.path("large/site.tar"), &whole[..whole.len() / 2]).unwrap();
    let told: Vec<_> = [&["inspect"][..], &["images", "list"], &["verify"]]
        .into_iter()
        .map(|command| failure(world.run(&[&["artifact"], command, &["-a", "one.tar"]].concat())))
        .collect();
    assert!(told.iter().all(|one| *one == told[0]) && told[0].0 == 4, "{told:?}");
    assert!(
        told[0].1.starts_with("error: the bundle one.tar is truncated: ") && told[0].1.lines().count() == 2,
        "{told:?}"
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn a_lock_is_written_alone_and_checked() {
    let world = World::new().await;
    let command: Vec<&str> = "kk manifest lock -m manifest.yaml".split(' ').skip(1).collect();
    let lock = |more: &[&str]| world.run(&[&command, more].concat());
    let (code, stderr) = failure(lock(&["--check"]));
    assert_eq!(code, 3);
    assert!(stderr.contains("there is no lock manifest.lock"), "{stderr}");

    let told = success(lock(&[]));
    assert!(told.contains("+ image registry.test/team/app:v1: sha256:"), "{told}");
    let log = world.files.take_log();
    // Helm's checksum is published; Docker's is not.
    assert!(!log.contains(&format!("GET {HELM}")) && log.contains(&format!("GET {DOCKER}")), "{log:?}");
    let alone = world.read("manifest.lock");
    success(lock(&["--check"]));

    success(world.export(&["-o", "one.tar"]));
    assert!(alone == world.read("manifest.lock"), "an export keeps the lock");
    world.push("team/app", "v1", 99, &["amd64", "arm64"]).await;
    assert!(success(lock(&[])).contains("is unchanged"));
    let (code, stderr) = failure(lock(&["--check"]));
    assert_eq!(code, 3);
    assert!(
        stderr.contains("~ image registry.test/team/app:v1: sha256:") && stderr.contains(" -> sha256:"),
        "{stderr}"
    );
    assert!(!stderr.contains("team/other"), "{stderr}");
    assert!(alone == world.read("manifest.lock"), "a check writes nothing");
    assert!(success(lock(&["--update-lock"])).contains("is written"));
    success(lock(&["--check"]));
}

#[tokio::test(flavor = "multi_thread")]
async fn the_cache_is_shown_and_pruned() {
    let world = World::new().await;
    let place = success(world.run(&["cache", "path"]));
    assert_eq!(place.trim(), world.path("cache/export").display().to_string());
    assert!(success(world.run(&["cache", "list"])).contains("0 files"));
    success(world.export(&["-o", "one.tar"]));

    let listing = json(&success(world.run(&["cache", "list", "--output", "json"])));
    let files = listing["files"].as_array().unwrap();
    let used_as = |name: &str| files.iter().any(|file| file["usedAs"].to_string().contains(name));
    assert!(used_as("registry.test/team/app:v1") && used_as("files/helm/v3.22.0") && used_as("manifest.lock"));
    assert_eq!(listing["exports"].as_array().unwrap().len(), 1);
    assert!(success(world.run(&["cache", "show"])).contains("registry.test/team/app:v1"));

    let (code, _) = failure(world.run(&["cache", "prune"]));
    assert_eq!(code, 8, "nobody is there to ask");
    let kept = success(world.run(&["cache", "prune", "--older-than", "1d", "--yes"]));
    assert!(kept.contains("removed 0 files"), "{kept}");
    let would = success(world.run(&["cache", "prune", "--max-size", "1M", "--dry-run"]));
    assert!(would.contains("would remove"), "{would}");
    let pruned = json(&success(world.run(&["cache", "prune", "--max-size", "1M", "--yes", "--output", "json"])));
    assert!(pruned["kept"].as_u64().unwrap() <= 1 << 20, "{pruned}");
    // The export wrote large files into the bundle itself, which is still there.
    assert!(pruned["inOutputs"].as_u64().unwrap() >= HELM_BYTES as u64, "{pruned}");
    success(world.run(&["cache", "prune", "--yes"]));
    let listing = json(&success(world.run(&["cache", "list", "--output", "json"])));
    assert_eq!((listing["size"].as_u64(), listing["exports"].as_array().unwrap().len()), (Some(0), 1));
    success(world.export(&["-o", "two.tar"]));
    assert!(world.read("one.tar") == world.read("two.tar"));
}

#[tokio::test(flavor = "multi_thread")]
async fn nothing_is_pruned_while_an_export_runs() {
    let world = World::new().await;
    world.files.fail(HELM, &[super::fileserver::Fault::StallAfter(1_000_000)]);
    let mut running = world.kk(&["artifact", "export", "-m", "manifest.yaml", "-o", "one.tar"]).spawn().unwrap();
    while !world.files.take_log().contains(&format!("GET {HELM}")) {
        std::thread::sleep(std::time::Duration::from_millis(20));
    }
    let mut prune = world.kk(&["cache", "prune", "--yes"]);
    let mut prune = prune.stderr(std::process::Stdio::piped()).stdout(std::process::Stdio::null()).spawn().unwrap();
    std::thread::sleep(std::time::Duration::from_millis(500));
    assert!(prune.try_wait().unwrap().is_none(), "it waits");
    running.kill().unwrap();
    running.wait().unwrap();
    assert!(prune.wait().unwrap().success());
}
