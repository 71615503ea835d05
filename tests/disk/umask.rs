//! What is made has the same modes whatever the umask: a strict one may only take it from others.

use std::collections::BTreeSet;
use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};

use super::world::World;

/// Commands that between them write every kind of file.
const COMMANDS: [&str; 12] = [
    "kk artifact export -m small.yaml -o site.tar",
    "kk artifact export -m small.yaml -o again.tar --no-cache",
    "kk artifact split -a site.tar --size 200K",
    "kk artifact join -a site.tar.001 -o joined.tar",
    "kk key generate -o old --no-passphrase",
    "kk key generate -o new --no-passphrase",
    "kk key endorse --key old new.pub",
    "kk artifact sign -a site.tar --key old -o signed.tar",
    "kk artifact sbom -a site.tar -o sbom.json",
    "kk artifact import -a site.tar -f cluster.yaml && kk artifact import -a site.tar --store shared/store",
    "kk create config -f config.yaml && kk create config -f config.yaml --overwrite",
    "kk support-bundle -f cluster.yaml -o support.tar.gz",
];

/// Made here, and nobody else's to read. A site's directory is, with all that is in it.
const SECRET: [&str; 4] = ["old", "new", "config.yaml", "support.tar.gz"];

fn all(folder: &Path, found: &mut BTreeSet<PathBuf>) {
    for entry in fs::read_dir(folder).unwrap() {
        let path = entry.unwrap().path();
        if path.is_dir() {
            all(&path, found);
        }
        found.insert(path);
    }
}

#[test]
fn modes_are_right_under_every_umask() {
    for umask in [0o000, 0o002, 0o022, 0o077, 0o777] {
        let world = World::new();
        let (mut before, mut after) = (BTreeSet::new(), BTreeSet::new());
        all(&world.path(""), &mut before);
        for command in COMMANDS {
            world.done(&format!("umask {umask:03o}; {command}"));
        }
        all(&world.path(""), &mut after);
        let mut seen = 0;
        for path in after.difference(&before) {
            let metadata = path.symlink_metadata().unwrap();
            let name = path.strip_prefix(world.path("")).unwrap();
            // The directory around a site's store guards what is in it; a lock names who holds it.
            let site = name.starts_with(".kk") && !name.starts_with(".kk/east-1/store");
            let private = site || name.ends_with("store/lock") || SECRET.iter().any(|secret| name == Path::new(secret));
            let mode = metadata.permissions().mode() & 0o7777;
            let open = if metadata.is_dir() { 0o755 } else { 0o644 };
            let owners = open & 0o700;
            let wanted = if private { owners } else { open & !umask | owners };
            assert_eq!(format!("{mode:04o}"), format!("{wanted:04o}"), "{} under umask {umask:03o}", name.display());
            seen += 1;
        }
        assert!(seen > 40, "only {seen} files and directories were made");
    }
}
