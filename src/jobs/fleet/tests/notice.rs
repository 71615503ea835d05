//! Notices to sites, and advisories on the page.

use super::*;
use crate::jobs::fleet::page;

#[test]
fn an_advisory_is_told_in_the_language_of_each_site() {
    let world = log4j();
    let advisory = r#"{"id": "CVE-2021-44228", "summary": "Remote code execution in Log4j", "affected": [{"package": {"ecosystem": "Debian:12",
        "name": "apache-log4j2"}, "ranges": [{"type": "ECOSYSTEM", "events": [{"introduced": "0"}, {"fixed": "2.15.0-1"}]}]}]}"#;
    let path = world.folder.path().join("advisories/log4j.json");
    fs::create_dir(path.parent().unwrap()).unwrap();
    fs::write(&path, advisory).unwrap();
    let found = world.find(path.to_str().unwrap());
    let notices = crate::ui::notices_of(&found, &world.known());
    let texts: Vec<&str> = notices.iter().take(3).map(|notice| notice.text.as_str()).collect();
    insta::assert_snapshot!(texts.join("\n----\n"), @"
    Security advisory for the site east-1

    CVE-2021-44228: Remote code execution in Log4j

    As of 2026-10-31, this site runs shop-2026.10.0. It contains:
      - liblog4j2-java 2.14.1-1 in shop/api:1, shop/cart:1, shop/jobs:1
    It is fixed in shop-2026.12.0. Please upgrade. The delta has about 1.0 MiB.

    ----
    致现场 east-2 的安全公告

    CVE-2021-44228：Remote code execution in Log4j

    截至 2026-10-21，贵现场正在使用 shop-2026.10.0，其中包含：
      - liblog4j2-java 2.14.1-1，位于 shop/api:1, shop/cart:1, shop/jobs:1
    shop-2026.12.0 已修复该问题，请升级。增量包约 1.0 MiB。

    ----
    Security advisory for the site south-1

    CVE-2021-44228: Remote code execution in Log4j

    We cannot tell yet whether this site is affected:
      - there is no valid receipt
    Please send us the output of kk receipt --all.
    ");
    assert_eq!(notices[0].contact, "ops@east-1.example");

    let (known, database) = (world.known(), question::load(&[path], &event::silent()).unwrap());
    let model = page::model(&known, Some(&Survey::of(&known, &database, &event::silent())), Language::English);
    assert_eq!(Vec::from_iter(model.advisories.iter().map(|one| one.tally)), [found.tally]);
    let concerned: Vec<&str> =
        model.sites.iter().filter(|site| !site.advisories.is_empty()).map(|site| site.name.as_str()).collect();
    assert_eq!(concerned, ["east-1", "east-2"]);
}
