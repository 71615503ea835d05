use std::cmp::Ordering;

use proptest::prelude::*;

use super::VersionOrder;

const ALL: [VersionOrder; 7] = [
    VersionOrder::Deb,
    VersionOrder::Rpm,
    VersionOrder::Apk,
    VersionOrder::Maven,
    VersionOrder::Python,
    VersionOrder::Semantic,
    VersionOrder::Plain,
];

fn check(order: VersionOrder, rows: &[&str]) {
    for row in rows {
        let words: Vec<&str> = row.split(' ').collect();
        let expected = match words[1] {
            "<" => Ordering::Less,
            ">" => Ordering::Greater,
            _ => Ordering::Equal,
        };
        assert_eq!(order.compare(words[0], words[2]), expected, "{order:?}: {row}");
        assert_eq!(order.compare(words[2], words[0]), expected.reverse(), "{order:?}: {row}, the other way round");
    }
}

#[test]
fn debian_orders_as_dpkg_does() {
    check(
        VersionOrder::Deb,
        &[
            "3.0.9-1 < 3.0.11-1~deb12u2",
            "3.0.11-1~deb12u2 < 3.0.11-1",
            "1:1.0 > 2.0-1~",
            "1:1.0 > 0:2.0",
            "2.36-9+deb12u10 > 2.36-9+deb12u9",
        ],
    );
}

#[test]
fn rpm_orders_as_rpm_does() {
    check(
        VersionOrder::Rpm,
        &[
            "3.0.7-27.el9 < 3.0.7-28.el9",
            "1.0~rc1 < 1.0",
            "1.0 < 1.0^git1",
            "1:1.0-1 > 0:2.0-1",
            "1:3.0.7-27.el9 > 3.0.8",
        ],
    );
}

#[test]
fn alpine_orders_as_apk_does() {
    check(
        VersionOrder::Apk,
        &[
            "1.2_rc1 < 1.2",
            "1.2 < 1.2_p1",
            "1.2 < 1.2-r0",
            "3.1.4-r5 < 3.1.4-r10",
            "1.0_alpha2 < 1.0_beta1",
            "0.9.28-r2 < 0.9.28.1",
            "1.05 < 1.1",
            "1.0 < 1.05",
            "2.5.1-r8 < 2.5.1a-r1",
            "4.5_p1-r1 > 4.5_p1",
            "1.0.0_pre20191002222144-r0 < 1.0.0_pre20210530193627-r0",
        ],
    );
}

#[test]
fn maven_orders_as_its_reference_says() {
    check(
        VersionOrder::Maven,
        &[
            "2.14.1 < 2.15.0",
            "2.0-beta9 < 2.0",
            "1.0-alpha-1 < 1.0-beta-1",
            "1.0-SNAPSHOT < 1.0",
            "1-rc = 1cr",
            "1a1 = 1-alpha-1",
            "1 = 1.0.0-0.0",
            "1.ga = 1",
            "1 = 1-ga",
            "1-1 = 1-ga-1",
            "1-foo = 1.0.0-foo.0.0",
            "1-sp > 1-ga",
            "1 < 1-1",
            "1-1 < 1.1",
            "2.0.1-xyz < 2.0.1-123",
            "6.1.0rc3 < 6.1H.5-beta",
            "0.0.0-2021-05-17 < 20.0.0",
        ],
    );
}

#[test]
fn others_order_by_their_numbers() {
    check(VersionOrder::Python, &["1.0rc1 < 1.0", "1.0 < 1.0.post1", "1.0 = 1.0.0"]);
    check(VersionOrder::Semantic, &["v1.35.4 < v1.36.0", "1.0.0-rc.1 < 1.0.0", "3.9 < 3.10.1", "v1.2.3 = 1.2.3+build"]);
    check(
        VersionOrder::Plain,
        &["1.9 < 1.10", "2.0-rc1 < 2.0", "2.0 < 2.0.1", "1.27 < 1.27-alpine", "2026.9.0 < 2026.12.0"],
    );
}

proptest! {
    #[test]
    fn every_order_is_one(one in "[0-9a-c.:~_+v-]{0,12}", other in "[0-9a-c.:~_+v-]{0,12}", odd in any::<String>()) {
        for order in ALL {
            prop_assert_eq!(order.compare(&one, &one), Ordering::Equal);
            prop_assert_eq!(order.compare(&one, &other), order.compare(&other, &one).reverse());
            prop_assert_eq!(order.compare(&one, &odd), order.compare(&odd, &one).reverse());
        }
    }
}
