//! `kk sites add`: names and keys of sites.

use super::*;
use crate::jobs::fleet::add;

#[test]
fn names_of_sites_stay_in_their_folder_and_keys_are_of_one_site() {
    let mut world = World::new();
    world.site("east-1", Language::English);
    let records = world.folder.path().to_owned();
    let key = records.join("key.pub");
    let options = |name: &str| add::AddSiteOptions {
        records: records.clone(),
        name: name.into(),
        key: key.clone(),
        contact: "\"a: b\"\n# x".into(),
        language: Language::English,
    };
    for name in ["../x", "a/b", ".git", "", "-f", "a b"] {
        assert!(add::run(&options(name)).is_err(), "{name:?}");
    }
    assert!(add::run(&options("east-2")).unwrap_err().to_string().contains("east-1 has this key already"));
    assert!(add::run(&options("east-1")).unwrap_err().to_string().contains("exists already"));
    let other = SigningKey::generate("x").unwrap();
    fs::write(&key, other.public().line()).unwrap();
    add::run(&options("east-2")).unwrap();
    let known = world.known();
    assert_eq!(known.sites[1].file.contact, "\"a: b\"\n# x");
}
