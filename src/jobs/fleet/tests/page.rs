//! `kk sites -o sites.html`: the page with all sites.

use super::*;
use crate::jobs::artifact::sbom::tests::check_markup;
use crate::jobs::fleet::page;

/// Text in the records that could break the page. It must never appear unescaped.
const HOSTILE: &str = "</td></li><script>alert('x')</script>\"&\u{202e}";

#[test]
fn nothing_in_the_records_becomes_markup() {
    let world = log4j();
    let mut known = world.known();
    for site in &mut known.sites {
        site.name = format!("{HOSTILE}{}", site.name);
        (site.file.contact, site.file.support_until) = (HOSTILE.into(), HOSTILE.into());
    }
    for release in &mut known.releases {
        release.label = HOSTILE.into();
        release.note.application = Some(HOSTILE.into());
    }
    let mut database = question::read("libc6", &[], &event::silent()).unwrap();
    (database.advisories[0].id, database.advisories[0].summary) = (HOSTILE.into(), HOSTILE.into());
    database.skipped.push(HOSTILE.into());
    let model = page::model(&known, Some(&Survey::of(&known, &database, &event::silent())), Language::English);
    assert_eq!(model.advisories.len(), 1);
    for language in Language::ALL {
        let page = page::render(&model, *language).unwrap();
        check_markup(&page);
        assert_eq!(page.matches("<script").count(), 1);
        assert!(!page.contains('\u{202e}') && !page.contains("alert('x')"), "{page}");
        assert!(!page.contains("http://") && !page.contains("src=") && !page.contains("url("), "it loads nothing");
    }
    let empty = page::model(&World::new().known(), None, Language::English);
    check_markup(&page::render(&empty, Language::English).unwrap());
}

#[test]
fn sites_to_write_to_come_first_and_what_is_not_known_is_said() {
    let world = log4j();
    let known = world.known();
    let database = question::read("apache-log4j2@<2.15", &[], &event::silent()).unwrap();
    let model = page::model(&known, Some(&Survey::of(&known, &database, &event::silent())), Language::Chinese);
    let sites: Vec<_> =
        model.sites.iter().map(|site| (site.name.as_str(), site.overdue, !site.reasons.is_empty())).collect();
    let first = sites.iter().take_while(|(_, overdue, _)| *overdue).count();
    assert!(first > 0 && sites[first..].iter().all(|(_, overdue, _)| !overdue), "{sites:?}");
    // The release of west-2 is not in the records, and south-1 has sent nothing.
    let unclear: BTreeSet<&str> = sites.iter().filter(|(_, _, unclear)| *unclear).map(|(name, ..)| *name).collect();
    assert!(unclear.contains("west-2") && unclear.contains("south-1") && !unclear.contains("east-1"), "{sites:?}");
    let text = page::render(&model, Language::Chinese).unwrap();
    assert!(text.contains("无法确定<small>没有有效的回执</small></td>") && text.contains("不受影响</td>"), "{text}");
    assert!(!text.contains("<small>platform</small>"), "{text}");
}
