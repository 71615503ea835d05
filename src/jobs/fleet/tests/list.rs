//! `kk sites`: what each site has.

use super::*;
use crate::jobs::fleet::list;

#[test]
fn sites_are_listed_with_what_they_have() {
    let world = log4j();
    // An imported release is not an installed one, and both are listed.
    let newest = world.known().releases.last().unwrap().note.digest;
    world.file("east-1", &world.receipt("east-1", newest, NOW, DeliveryState::Imported, Some(NOW)), NOW);
    // A receipt signed by another site is ignored.
    let forged = world.receipt("west-1", newest, NOW, DeliveryState::Installed, Some(NOW));
    world.file("south-1", &forged, NOW);
    let rows = list::rows(&world.known());
    insta::assert_snapshot!(crate::ui::sites(&rows), @"
    SITE     PRODUCT  RELEASE                    SINCE       AGE IN DAYS  NEWER RELEASES  DAYS SINCE RECEIPT
    east-1   shop     shop-2026.10.0             2026-10-31  60           1               30
    east-1   shop     shop-2026.12.0 (imported)  2026-11-30  1            0               0
    east-2   shop     shop-2026.10.0             2026-10-21  60           1               40
    north-1  shop     shop-2026.12.0             2026-11-29  1            0               1
    south-1  -        -                          -           -            -               none
    west-1   shop     shop-2026.8.0              2026-07-03  200          2               150 (overdue)
    west-2   shop     sha256:ae448ac86c4e        2026-11-29  -            -               1
    ");
}

#[test]
fn receipts_of_the_first_version_are_as_old_as_their_files() {
    let mut world = log4j();
    world.site("old-1", Language::English);
    let known = world.known();
    let digest = known.releases[1].note.digest;
    let signed = world.receipt("old-1", digest, NOW - 300 * DAY, DeliveryState::Installed, None);
    world.file("old-1", &signed, NOW - 10 * DAY);
    let rows = list::rows(&world.known());
    let row = rows.iter().find(|row| row.site == "old-1").unwrap();
    assert_eq!((row.product.as_deref(), row.receipt, row.overdue), (Some("shop"), Some(10), false));
    assert_eq!(row.release.as_deref(), Some("shop-2026.10.0"));
}
