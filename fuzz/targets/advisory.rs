//! An advisory, an SBOM of another tool, or a question. The input is used as each of them, and searched with.

use kk::bundle::Inventory;
use kk::fleet::ReleaseNote;
use kk::fleet::advisory::{self, Advisory};
use kk::fleet::claim::Claim;
use kk::fleet::search::Search;

const SBOM: &[u8] = br#"{"bomFormat": "CycloneDX", "components": [
    {"name": "a", "purl": "pkg:golang/example.com/a@v1.2.3"}, {"name": "a", "purl": "pkg:maven/org.example/a@1.2"},
    {"name": "a", "purl": "pkg:deb/debian/a@1:1.2-3?distro=debian-12"}, {"name": "a", "purl": "pkg:apk/alpine/a@1.2-r3"},
    {"name": "a", "purl": "pkg:rpm/rhel/b@1-2.el9?upstream=a-3-4.src.rpm"}, {"name": "a", "purl": "pkg:pypi/a@1.2"},
    {"name": "a", "properties": [{"name": "kk:reference", "value": "example.com/a:1.2-alpine"}]}]}"#;

pub fn run(bytes: &[u8]) {
    let question = std::str::from_utf8(bytes).ok().filter(|text| !text.starts_with('{')).unwrap_or("a@>=1,<2");
    let asked = Advisory { claims: Claim::parse(question).unwrap_or_default(), ..Advisory::default() };
    let advisories = advisory::read(bytes).unwrap_or_else(|_| vec![asked]);
    let inventory = Inventory::empty("shop", Vec::new());
    let note = ReleaseNote::of(&inventory, Some("1.0"), 0).expect("an inventory has a digest");
    let search = Search::new(&advisories, &[&note]);
    let answers = search.in_bundles(&[(&note, &inventory, SBOM)]).expect("the SBOM is valid");
    assert_eq!(answers[0].verdicts.len(), advisories.len());
    let _ = search.in_bundles(&[(&note, &inventory, bytes)]);
}
