//! Validates the names in an inventory like user input, because they become part of paths, URLs, commands and HTTP headers.

use super::inventory::Inventory;
use super::inventory_fault::InventoryFault;
use crate::cluster::names::{self, is_label_value, is_object_name};
use crate::oci::{Platform, Reference};

/// Maximum length of a name, version or reference in bytes.
const LONGEST: usize = 1024;

/// Maximum length of a name in a message.
const SHOWN: usize = 80;

/// Adds an error for every name that a valid manifest could not have produced.
pub(super) fn check(inventory: &Inventory, faults: &mut Vec<InventoryFault>) {
    let mut check = |what: &'static str, name: &str, rule: fn(&str) -> Result<(), String>| {
        let long = || format!("it is longer than {LONGEST} bytes");
        let checked = if name.len() > LONGEST { Err(long()) } else { rule(name) };
        if let Err(reason) = checked {
            faults.push(InventoryFault::Name { what, name: name.chars().take(SHOWN).collect(), reason });
        }
    };
    check("bundle", &inventory.name, object);
    if let Some(base) = &inventory.base {
        check("base", &base.name, object);
    }
    inventory.arches.iter().for_each(|arch| check("architecture", arch, arch_name));
    for component in &inventory.components {
        check("component", &component.name, word);
        check("version of a component", &component.version, version);
        check("architecture", &component.arch, arch_name);
    }
    for chart in &inventory.charts {
        check("chart", &chart.name, word);
        check("version of a chart", &chart.version, chart_version);
    }
    for packages in &inventory.packages {
        check("operating system", &packages.id, word);
        check("version of an operating system", &packages.version, word);
        check("architecture", &packages.arch, arch_name);
    }
    for release in &inventory.kubernetes {
        check("release of Kubernetes", &release.version, version);
        release.images.iter().for_each(|image| check("image", image, reference));
    }
    for image in &inventory.images {
        check("image", &image.reference, reference);
        check("media type", &image.media_type, media_type);
        image.arches.iter().for_each(|arch| check("architecture", arch, platform));
        image.platforms.iter().for_each(|one| check("platform", &one.platform, platform));
        image.artifacts.iter().for_each(|one| check("media type", &one.artifact_type, media_type));
    }
    inventory.blobs.iter().for_each(|blob| check("media type", &blob.media_type, media_type));
}

fn rule(fits: bool, rule: &str) -> Result<(), String> {
    if fits { Ok(()) } else { Err(rule.to_owned()) }
}

const WORD: &str =
    "it must consist of letters, digits, \"-\", \"_\" and \".\", at most 63 of them, a letter or digit first and last";

fn object(name: &str) -> Result<(), String> {
    rule(is_object_name(name), WORD)
}

fn word(name: &str) -> Result<(), String> {
    rule(!name.is_empty() && is_label_value(name), WORD)
}

fn version(name: &str) -> Result<(), String> {
    word(&name.replace('+', "-"))
}

fn chart_version(name: &str) -> Result<(), String> {
    rule(names::chart_version(name).is_some(), "charts have versions such as 1.2.3")
}

fn arch_name(name: &str) -> Result<(), String> {
    rule(name.split('/').count() <= 2, "it must look like amd64 or arm/v7").and_then(|()| platform(name))
}

fn platform(name: &str) -> Result<(), String> {
    let words = name.split('/').all(|part| word(part).is_ok());
    rule(words && name.parse::<Platform>().is_ok(), "it must look like linux/amd64")
}

fn reference(name: &str) -> Result<(), String> {
    name.parse::<Reference>().map(drop).map_err(|error| error.reason)
}

/// Media types are sent in HTTP headers (RFC 9110, "Field Values").
fn media_type(name: &str) -> Result<(), String> {
    let fits = !name.is_empty() && name.bytes().all(|byte| byte.is_ascii_graphic() || byte == b' ');
    rule(fits, "it must consist of printable ASCII characters")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::bundle::sample;

    /// Returns the errors of the sample after a change.
    fn said(change: impl FnOnce(&mut Inventory)) -> String {
        let mut inventory = sample::sample().inventory;
        change(&mut inventory);
        inventory.sort();
        inventory.check().map_or_else(|error| error.to_string(), |()| String::new())
    }

    #[test]
    fn references_are_held_to_the_grammar_of_images() {
        for bad in [
            "../../../x:v1",
            "registry.k8s.io/../x:v1",
            "registry.k8s.io/a?x=y:v1",
            "registry.k8s.io/a b:v1",
            "registry.k8s.io/a@sha256:00",
            "registry.k8s.io/$(id):v1",
            "-x/y:v1",
            "registry.k8s.io/a:v1;id",
            "",
        ] {
            let told = said(|inventory| inventory.images[0].reference = bad.into());
            assert!(told.contains(&format!("the image {bad:?} is not allowed: ")), "{bad}: {told}");
        }
        let other =
            said(|inventory| inventory.images[0].reference = format!("registry.k8s.io/a@sha256:{}", "0".repeat(64)));
        assert!(other.contains("as its name says"), "{other}");
        assert_eq!(said(|inventory| inventory.images[0].reference = "localhost:5000/a__b/c:v1_2".into()), "");
    }

    #[test]
    fn every_other_name_is_a_word() {
        type Change = fn(&mut Inventory, String);
        let changes: [(&str, Change); 6] = [
            ("bundle", |inventory, name| inventory.name = name),
            ("architecture", |inventory, name| inventory.arches[0] = name),
            ("component", |inventory, name| inventory.components[0].name = name),
            ("version of a component", |inventory, name| inventory.components[0].version = name),
            ("architecture", |inventory, name| inventory.components[0].arch = name),
            ("platform", |inventory, name| inventory.images[0].platforms[0].platform = name),
        ];
        for (what, change) in changes {
            for bad in ["a b", "../x", "$(id)", "a;b", "-", "", "a\nb", "a\u{202e}b", "a'b", "*"] {
                let told = said(|inventory| change(inventory, bad.to_owned()));
                // Control characters in the name must be escaped for the terminal.
                assert!(told.contains(&format!("the {what} {bad:?} is not allowed: ")), "{what} {bad:?}: {told}");
                assert!(!told.contains('\u{202e}'), "{told:?}");
            }
        }
    }
}
