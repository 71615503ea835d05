//! `kk sites take`: files returned by sites.

use std::os::unix::fs::symlink;
use std::path::PathBuf;

use super::*;
use crate::jobs::fleet::take;

/// A file's kind, its site, and whether it is new.
type Told = (take::Kept, Option<String>, bool);

fn run(world: &World, files: &[PathBuf]) -> (Vec<Told>, Vec<String>) {
    let runtime = tokio::runtime::Runtime::new().unwrap();
    let outcome = runtime.block_on(take::run(&world.records, files, &event::silent())).unwrap();
    let taken = outcome.taken.iter().map(|one| (one.kind, one.site.clone(), one.new)).collect();
    (taken, outcome.refused.iter().map(|error| crate::printable::chain(error)).collect())
}

#[test]
fn receipts_are_filed_under_the_site_whose_key_signed_them() {
    let mut world = log4j();
    let path = |name: &str| world.folder.path().join(name);
    let digest = world.known().releases[0].note.digest;
    let signed = |site: &str| world.receipt(site, digest, NOW, DeliveryState::Upgraded, Some(NOW));
    // The name in a receipt is ignored, because several customers may have clusters with the same name.
    fs::write(path("typed.txt"), format!("they said:\n{}", signed("south-1").lines())).unwrap();
    fs::write(path("many.txt"), [signed("south-1"), signed("west-1")].map(|one| one.compact()).join("\n")).unwrap();
    let key = SigningKey::generate("stranger").unwrap();
    let strange =
        Receipt { site: "east-1".into(), digest, seconds: 1, result: DeliveryState::Installed, context: None };
    fs::write(path("strange.txt"), strange.sign(&key).unwrap().lines()).unwrap();
    fs::write(path("mistyped.txt"), signed("south-1").lines().replacen(" 3  ", " 3  0", 1)).unwrap();
    fs::write(path("empty.txt"), "").unwrap();
    let files = ["typed.txt", "many.txt", "strange.txt", "mistyped.txt", "empty.txt", "none.txt"].map(path);
    let (taken, refused) = run(&world, &files);
    let of = |site: &str, new| (take::Kept::Receipt, Some(site.to_owned()), new);
    assert_eq!(taken, [of("south-1", true), of("south-1", false), of("west-1", true)]);
    assert!(refused[0].contains("no site on record has the key that signed this receipt"), "{refused:?}");
    assert!(refused[1].contains("mistyped.txt: the receipt cannot be read"), "{refused:?}");
    assert_eq!(refused.len(), 4);
    assert!(world.find("libc6").hits.iter().any(|hit| hit.site == "south-1"));

    // A directory that is a symlink to another place is not written to.
    world.site("trap-1", Language::English);
    let elsewhere = tempfile::tempdir().unwrap();
    symlink(elsewhere.path(), world.records.site_folder("trap-1").join(site::RECEIPTS)).unwrap();
    let path = world.folder.path().join("trap.txt");
    fs::write(&path, world.receipt("trap-1", digest, NOW, DeliveryState::Installed, Some(NOW)).lines()).unwrap();
    let (taken, refused) = run(&world, &[path]);
    assert!(taken.is_empty() && refused[0].contains("is a link, and is not followed"), "{refused:?}");
    assert_eq!(fs::read_dir(elsewhere.path()).unwrap().count(), 0);
}
