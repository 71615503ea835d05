//! Each format, from the document to the verdict for one package.

use serde_json::{Value, json};

use super::*;
use crate::bundle::Inventory;
use crate::fleet::ReleaseNote;
use crate::fleet::search::Search;
use crate::fleet::verdict::Verdict::{self, Affected, NotAffected, Unknown};

/// The verdict for the release shop 2.0, which has only this package.
fn verdict(document: &Value, purl: &str) -> Verdict {
    let advisories = read(document.to_string().as_bytes()).unwrap();
    let inventory = Inventory::empty("shop", Vec::new());
    let note = ReleaseNote::of(&inventory, Some("2.0"), 0).unwrap();
    let sbom = json!({"bomFormat": "CycloneDX", "components": [{"name": "package", "purl": purl}]}).to_string();
    Search::new(&advisories, &[&note]).in_bundles(&[(&note, &inventory, sbom.as_bytes())]).unwrap()[0].verdict()
}

fn check(document: &Value, cases: &[(&str, Verdict)]) {
    for (purl, expected) in cases {
        assert_eq!(verdict(document, purl), *expected, "{purl} in {document}");
    }
}

fn osv(ecosystem: &str, name: &str, events: Value) -> Value {
    let affected =
        json!({"package": {"ecosystem": ecosystem, "name": name}, "ranges": [{"type": "ECOSYSTEM", "events": events}]});
    json!({"id": "EXAMPLE-1", "affected": [affected]})
}

#[test]
fn osv_events_apply_in_any_order() {
    let events = json!([{"introduced": "2.0"}, {"last_affected": "2.5"}, {"fixed": "2.0"}, {"introduced": "1.0"}, {"introduced": "3"}, {"fixed": "3"}]);
    let versions = [
        ("0.9", NotAffected),
        ("1.0", Affected),
        ("2.0", Affected),
        ("2.5", Affected),
        ("2.6", NotAffected),
        ("4", NotAffected),
    ];
    for (version, expected) in versions {
        check(
            &osv("Maven", "org.example:lib", events.clone()),
            &[(&format!("pkg:maven/org.example/lib@{version}"), expected)],
        );
    }
}

#[test]
fn an_osv_record_says_nothing_about_other_distributions() {
    check(
        &osv("Debian:12", "openssl", json!([{"introduced": "0"}, {"fixed": "3.0.13-1"}])),
        &[
            ("pkg:deb/debian/libssl3@3.0.11-1?distro=debian-12&upstream=openssl", Affected),
            ("pkg:deb/debian/libssl3@3.0.13-1?distro=debian-12&upstream=openssl", NotAffected),
            ("pkg:deb/debian/libssl3@1:1.0-1?distro=debian-12&upstream=openssl", NotAffected),
            ("pkg:deb/debian/libssl1.1@1.1.1-1?distro=debian-11&upstream=openssl", Unknown),
            ("pkg:deb/debian/libssl3@3.2.0-1?distro=debian&upstream=openssl", Unknown),
            ("pkg:apk/alpine/libssl3@3.1.4-r0?distro=alpine-3.19.1&upstream=openssl", Unknown),
            ("pkg:apk/alpine/musl@1.2.4-r0?distro=alpine-3.19.1", NotAffected),
        ],
    );
}

#[test]
fn what_an_osv_record_leaves_open_is_unknown() {
    let fixed = json!([{"introduced": "0"}, {"fixed": "0.23.0"}]);
    check(
        &osv("Go", "golang.org/x/net/http2", fixed.clone()),
        &[("pkg:golang/golang.org/x/net@v0.17.0", Unknown), ("pkg:golang/golang.org/x/net@v0.23.0", NotAffected)],
    );
    check(&osv("Go", "golang.org/x/net", fixed.clone()), &[("pkg:golang/golang.org/x/net", Unknown)]);
    check(&osv("Android", "libfoo", fixed), &[("pkg:npm/other@1.0.0", Unknown)]);
    check(&osv("npm", "lib", json!([{"introduced": "0"}, {"fixed": "abcdef"}])), &[("pkg:npm/lib@1.0.0", Unknown)]);
    let mut commits = osv("npm", "lib", json!([{"introduced": "0"}, {"fixed": "1234567"}]));
    commits["affected"][0]["ranges"][0]["type"] = "GIT".into();
    check(&commits, &[("pkg:npm/lib@1.0.0", Unknown), ("pkg:npm/other@1.0.0", NotAffected)]);
}

#[test]
fn cyclonedx_references_are_resolved_or_reported() {
    let vex = |affects: Value| {
        let library = json!({"bom-ref": "lib", "name": "lib", "purl": "pkg:npm/lib@1.1.0"});
        json!({
            "metadata": {"component": {"bom-ref": "product", "name": "shop", "version": "2.0"}},
            "components": [{"name": "api", "components": [library]}],
            "vulnerabilities": [{"id": "EXAMPLE-1", "affects": [affects]}],
        })
    };
    let (listed, other) = ("pkg:npm/lib@1.1.0", "pkg:npm/other@1.0.0");
    check(&vex(json!({"ref": "product"})), &[(other, Affected)]);
    check(&vex(json!({"ref": "lib"})), &[(listed, Affected), ("pkg:npm/lib@1.0.0", Unknown), (other, NotAffected)]);
    check(&vex(json!({"ref": "urn:cdx:0/1#pkg%3Anpm%2Flib%401.1.0"})), &[(listed, Affected)]);
    check(&vex(json!({"ref": "urn:cdx:0/1#7f1c2a90"})), &[(other, Unknown)]);
    let versions = json!([{"range": "vers:npm/>=1.0.0|<2.0.0"}, {"version": "1.5.0", "status": "unaffected"}]);
    check(
        &vex(json!({"ref": "lib", "versions": versions})),
        &[("pkg:npm/lib@1.9.0", Affected), ("pkg:npm/lib@1.5.0", NotAffected), ("pkg:npm/lib@2.0.0", NotAffected)],
    );
}

#[test]
fn the_latest_openvex_statement_counts() {
    let statement = |day: u8, product: &str, status: &str| {
        let timestamp = format!("2026-01-0{day}T00:00:00Z");
        json!({"vulnerability": {"name": "CVE-2026-1"}, "timestamp": timestamp, "products": [{"@id": product}], "status": status})
    };
    let [first, second, third] = ["pkg:npm/lib@1.0.0", "pkg:npm/lib@2.0.0", "pkg:npm/lib@3.0.0"];
    let statements = [
        statement(2, first, "affected"),
        statement(1, first, "not_affected"),
        statement(1, second, "affected"),
        statement(2, second, "fixed"),
        statement(1, third, "under_investigation"),
    ];
    check(&json!({"statements": statements}), &[(first, Affected), (second, NotAffected), (third, Unknown)]);
    check(&json!({"statements": [statement(1, "https://example.com/product", "affected")]}), &[(first, Unknown)]);
}

#[test]
fn csaf_products_come_from_branches_and_relationships() {
    let fixed = json!({"name": "curl", "product_id": "curl", "product_identification_helper": {"purl": "pkg:rpm/redhat/curl@7.76.1-31.el9"}});
    let range = json!({"category": "product_version_range", "name": "vers:generic/<2.1", "product": {"name": "shop before 2.1", "product_id": "shop"}});
    let csaf = |status: Value| {
        json!({
            "document": {"tracking": {"id": "EXAMPLE-1"}},
            "product_tree": {
                "branches": [{"category": "product_name", "name": "shop", "branches": [range]}],
                "full_product_names": [fixed],
                "relationships": [{"full_product_name": {"name": "", "product_id": "os:curl"}, "product_reference": "curl", "relates_to_product_reference": "os"}],
            },
            "vulnerabilities": [{"cve": "CVE-2026-1", "product_status": status}],
        })
    };
    check(
        &csaf(json!({"fixed": ["os:curl"]})),
        &[
            ("pkg:rpm/rhel/curl@7.76.1-29.el9?distro=rhel-9.4", Affected),
            ("pkg:rpm/rhel/curl@7.76.1-31.el9?distro=rhel-9.4", NotAffected),
            ("pkg:rpm/rhel/curl@7.61.1-34.el8?distro=rhel-8.10", Unknown),
        ],
    );
    check(&csaf(json!({"known_affected": ["shop"]})), &[("pkg:npm/lib@1.0.0", Affected)]);
    check(&csaf(json!({"known_affected": ["undefined"]})), &[("pkg:npm/lib@1.0.0", Unknown)]);
}

#[test]
fn severity_comes_from_a_rating_or_a_vector() {
    for (fields, expected) in [
        (json!({"id": "A", "database_specific": {"severity": "MODERATE"}}), Severity::Medium),
        (
            json!({"id": "A", "severity": [{"score": "CVSS:3.1/AV:N/AC:L/PR:N/UI:N/S:C/C:H/I:H/A:H"}]}),
            Severity::Critical,
        ),
        (
            json!({"id": "A", "severity": [{"score": "CVSS:4.0/AV:N/AC:L/AT:N/PR:N/UI:N/VC:N/VI:N/VA:H/SC:N/SI:N/SA:N"}]}),
            Severity::High,
        ),
        (json!({"id": "A", "severity": [{"score": "CVSS:3.1/nonsense"}]}), Severity::Unrated),
    ] {
        assert_eq!(read(fields.to_string().as_bytes()).unwrap()[0].severity, expected, "{fields}");
    }
}

#[test]
fn foreign_and_huge_documents_are_refused() {
    assert!(matches!(read(b"{"), Err(AdvisoryError::Json(_))));
    assert!(matches!(read(br#"{"bomFormat": "CycloneDX"}"#), Err(AdvisoryError::Foreign)));
    let huge = format!(r#"{{"id": "A", "affected": [{}{{}}]}}"#, "{},".repeat(MOST_VALUES / 2));
    assert!(matches!(read(huge.as_bytes()), Err(AdvisoryError::TooLarge)));
    let deep = format!(
        r#"{{"vulnerabilities": [], "components": {}{}}}"#,
        r#"[{"components": "#.repeat(1000),
        format_args!("[]{}", "}]".repeat(1000))
    );
    assert!(matches!(read(deep.as_bytes()), Err(AdvisoryError::Json(_))));
}
