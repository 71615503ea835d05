//! Exports that download most of their bundle write it once: the output and the cache are then one file.

use std::fs;
use std::os::unix::fs::MetadataExt;
use std::path::Path;
use std::process::Command;
use std::time::{Duration, Instant};

use super::fileserver::Fault;
use super::world::{HELM, HELM_BYTES, World, failure, success};
use crate::common::images::noise;
use crate::common::small_disk::SmallDisk;

fn names(world: &World, file: &str) -> u64 {
    fs::metadata(world.path(file)).unwrap().nlink()
}

/// An export whose output `one.tar` and whose cache are in this directory.
fn export_into(world: &World, folder: &Path) -> Command {
    let mut export = world.kk(&["artifact", "export", "-m", "manifest.yaml", "-o"]);
    export.arg(folder.join("one.tar")).env("KK_CACHE", folder.join("cache"));
    export
}

fn kill_amid_a_download(world: &World, folder: &Path) {
    world.files.fail(HELM, &[Fault::StallAfter(2_000_000)]);
    let mut killed = export_into(world, folder).spawn().unwrap();
    let end = Instant::now() + Duration::from_secs(60);
    let arrived = || {
        let parts = fs::read_dir(folder.join("cache/export/parts")).into_iter().flatten().flatten();
        let notes = parts.filter_map(|part| fs::read_to_string(part.path()).ok());
        notes.filter_map(|note| note.get(..20)?.parse::<u64>().ok()).max().unwrap_or(0)
    };
    while arrived() < 1 << 20 {
        assert!(Instant::now() < end, "nothing arrived");
        std::thread::sleep(Duration::from_millis(20));
    }
    killed.kill().unwrap();
    killed.wait().unwrap();
}

#[tokio::test(flavor = "multi_thread")]
async fn a_first_export_shares_its_bundle_with_the_cache() {
    let world = World::new().await;
    success(world.export(&["-o", "one.tar"]));
    assert_eq!(names(&world, "one.tar"), 2);
    success(world.run(&["artifact", "verify", "--sha256", "-a", "one.tar"]));

    // Later ones read it, and write a file of their own.
    world.files.take_log();
    success(world.export(&["-o", "two.tar"]));
    assert_eq!(world.files.take_log(), Vec::<String>::new());
    assert_eq!(names(&world, "two.tar"), 1);
    assert!(world.read("one.tar") == world.read("two.tar"));

    // The same bytes one at a time, without a cache, and where the cache is on another disk.
    let other = tempfile::tempdir_in("/dev/shm").unwrap();
    for (name, cache, more) in [
        ("one-by-one.tar", world.path("other"), ["--concurrency", "1"]),
        ("sixteen.tar", world.path("third"), ["--concurrency", "16"]),
        ("alone.tar", world.path("none"), ["--no-cache", "--yes"]),
        ("elsewhere.tar", other.path().to_owned(), ["--concurrency", "8"]),
    ] {
        let export = ["artifact", "export", "-m", "manifest.yaml", "-o", name];
        success(world.kk(&[&export[..], &more].concat()).env("KK_CACHE", cache).output().unwrap());
        assert!(world.read("one.tar") == world.read(name), "{name}");
        assert_eq!(names(&world, name), if name.starts_with(['a', 'e']) { 1 } else { 2 }, "{name}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_killed_export_goes_on_in_the_same_bundle() {
    let world = World::new().await;
    kill_amid_a_download(&world, &world.path(""));
    assert!(!world.path("one.tar").exists());

    world.files.take_log();
    success(world.export(&["-o", "one.tar"]));
    let log = world.files.take_log();
    assert!(log.iter().any(|line| line.starts_with(&format!("GET {HELM} bytes="))), "{log:?}");
    success(world.run(&["artifact", "verify", "--sha256", "-a", "one.tar"]));
    assert_eq!(names(&world, "one.tar"), 2);
    assert_eq!(fs::read_dir(world.path("cache/export/bundles")).unwrap().count(), 1);
}

#[tokio::test(flavor = "multi_thread")]
async fn what_the_user_does_to_a_bundle_spoils_no_later_one() {
    let world = World::new().await;
    success(world.export(&["-o", "one.tar"]));
    let whole = world.read("one.tar");
    let helm = noise(1, HELM_BYTES);
    let at = whole.windows(64).position(|window| window == &helm[..64]).unwrap();
    let mut changed = whole.clone();
    changed[at + 1_000] ^= 1;
    fs::write(world.path("one.tar"), &changed).unwrap();
    world.files.take_log();
    let output = world.export(&["-o", "two.tar"]);
    let stderr = String::from_utf8_lossy(&output.stderr).into_owned();
    success(output);
    assert!(stderr.contains("downloaded again"), "{stderr}");
    assert_eq!(world.files.take_log(), [format!("GET {HELM}")]);
    assert!(world.read("two.tar") == whole);

    // Cut off, it holds nothing any more.
    fs::remove_dir_all(world.path("cache")).unwrap();
    success(world.export(&["-o", "three.tar"]));
    fs::write(world.path("three.tar"), &whole[..at]).unwrap();
    success(world.export(&["-o", "four.tar"]));
    assert!(world.read("four.tar") == whole);

    // Forgotten by the cache, it is the user's alone.
    success(world.run(&["cache", "prune", "--yes"]));
    assert!(world.read("four.tar") == whole);
    assert_eq!(names(&world, "four.tar"), 1);
}

#[tokio::test(flavor = "multi_thread")]
async fn a_disk_that_ran_full_is_named_and_the_export_goes_on_with_room() {
    let Some(disk) = SmallDisk::mount(256) else { return };
    let world = World::new().await;
    success(world.export(&["-o", "whole.tar"]));
    kill_amid_a_download(&world, disk.path());
    let (others, output) = (disk.path().join("others"), disk.path().join("one.tar"));
    let (mut filler, block) = (fs::File::create(&others).unwrap(), vec![1; 1 << 20]);
    while std::io::Write::write_all(&mut filler, &block).is_ok() {}
    drop(filler);

    let (_, error) = failure(export_into(&world, disk.path()).output().unwrap());
    assert!(error.contains(disk.path().to_str().unwrap()) && error.contains("Free some space"), "{error}");
    assert!(!output.exists());
    fs::remove_file(others).unwrap();
    success(export_into(&world, disk.path()).output().unwrap());
    assert!(fs::read(output).unwrap() == world.read("whole.tar"));
}
