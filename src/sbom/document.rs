//! An SBOM in CycloneDX 1.6 (ECMA-424) JSON.
//!
//! Every item is listed once, and `dependencies` records containment: the bundle contains components, images, charts and files; an image
//! contains its platforms; a platform contains its operating system and packages. There are no timestamps or random values, so the same
//! inventory and layers give the same bytes.

use std::collections::{BTreeMap, BTreeSet};

use percent_encoding::{AsciiSet, CONTROLS, utf8_percent_encode};
use serde_json::{Value, json};

use super::image::{ImagePackages, stack};
use super::package::Family;
use super::scan::Scans;
use super::{coverage, modules, purl};
use crate::bundle::Inventory;
use crate::bundle::inventory::Entry;
use crate::catalog::Catalog;
use crate::digest::Digest;
use crate::oci::{Image, ImagePlatform, reference};
use crate::printable;

/// The reference of the bundle itself.
const BUNDLE: &str = "bundle";

/// For each package type, only this many unread files of an image are named.
const MOST_UNREAD: usize = 20;

/// Lists the contents of a bundle and, if its layers were scanned, of its images.
///
/// Ignores the entry at [`super::PATH`], so the SBOM is the same whether or not the inventory already lists one. Also ignores absence
/// marks, so a delta bundle has the SBOM of the full bundle.
pub fn document(inventory: &Inventory, scans: Option<&Scans>) -> Result<Vec<u8>, serde_json::Error> {
    let mut inventory = inventory.whole();
    inventory.files.retain(|file| file.entry.path != super::PATH);
    let serial = serial_number(&Digest::of(&inventory.to_json()?));
    let mut bill = BillLists { scans, components: BTreeMap::new(), holds: BTreeMap::new() };
    bill.add_all(&inventory);
    let dependencies: Vec<Value> =
        bill.holds.iter().map(|(one, held)| json!({"ref": one, "dependsOn": held})).collect();
    let mut properties = vec![property("kk:packages", if scans.is_some() { "read" } else { "not asked for" })];
    if scans.is_some() {
        let records = |component: &Value| 1 + component["properties"].as_array().map_or(0, Vec::len);
        properties.push(property(coverage::TYPES, &Family::ALL.map(Family::purl_type).join(" ")));
        properties.push(property(coverage::RECORDS, &bill.components.values().map(records).sum::<usize>().to_string()));
    }
    let document = json!({
        "$schema": "http://cyclonedx.org/schema/bom-1.6.schema.json",
        "bomFormat": "CycloneDX",
        "specVersion": "1.6",
        "serialNumber": serial,
        "version": 1,
        "metadata": {
            "tools": {"components": [{"type": "application", "name": "kk", "version": env!("CARGO_PKG_VERSION")}]},
            "component": {"type": "platform", "bom-ref": BUNDLE, "name": inventory.name},
            "properties": properties,
        },
        "components": bill.components.into_values().collect::<Vec<Value>>(),
        "dependencies": dependencies,
    });
    let mut bytes = printable::json(&serde_json::to_string_pretty(&document)?).into_bytes();
    bytes.push(b'\n');
    Ok(bytes)
}

/// Builds a version 8 (custom) UUID from the inventory's digest (RFC 9562, section 5.8).
fn serial_number(digest: &Digest) -> String {
    let hex = digest.hex();
    let part = |from: usize, to: usize| hex.get(from..to).unwrap_or_default();
    format!("urn:uuid:{}-{}-8{}-8{}-{}", part(0, 8), part(8, 12), part(13, 16), part(17, 20), part(20, 32))
}

fn property(name: &str, value: &str) -> Value {
    json!({"name": name, "value": value})
}

/// The lists of a document under construction, by reference.
struct BillLists<'a> {
    scans: Option<&'a Scans>,
    components: BTreeMap<String, Value>,
    holds: BTreeMap<String, BTreeSet<String>>,
}

impl BillLists<'_> {
    fn add_all(&mut self, inventory: &Inventory) {
        self.holds.insert(BUNDLE.into(), BTreeSet::new());
        let catalog = Catalog::built_in().ok();
        for one in &inventory.components {
            let purl = purl::of_download(&one.name, &one.version, &one.source, &one.entry.sha256);
            let mut value = downloaded(&one.entry, "application", &one.name, &one.version, &one.source);
            value["purl"] = purl.into();
            value["properties"] = json!([property("kk:arch", &one.arch), property("kk:path", &one.entry.path)]);
            let license = match one.name.as_str() {
                "kk" => Some(env!("CARGO_PKG_LICENSE")),
                name => catalog.as_ref().and_then(|catalog| catalog.license(name)),
            };
            if let Some(license) = license {
                value["licenses"] = json!([{"license": {"id": license}}]);
            }
            self.add_entry(&one.entry, &one.name, &one.version, value);
        }
        for one in &inventory.charts {
            let mut value = downloaded(&one.entry, "application", &one.name, &one.version, &one.source);
            value["purl"] = purl::of_download(&one.name, &one.version, &one.source, &one.entry.sha256).into();
            value["properties"] = json!([property("kk:kind", "chart"), property("kk:path", &one.entry.path)]);
            self.add(BUNDLE, &format!("entry:{}", one.entry.path), value);
        }
        for one in &inventory.packages {
            let mut value = downloaded(&one.entry, "file", &one.entry.path, &one.version, &one.source);
            value["properties"] = json!([
                property("kk:arch", &one.arch),
                property("kk:kind", "packages of an operating system"),
                property("kk:system", &one.id),
            ]);
            self.add_entry(&one.entry, "", "", value);
        }
        for one in &inventory.files {
            let value = downloaded(&one.entry, "file", &one.entry.path, "", "");
            self.add_entry(&one.entry, "", "", value);
        }
        inventory.images.iter().for_each(|image| self.add_image(image));
    }

    /// Adds a file of the bundle with its packages. `name` and `version` are those of a component.
    fn add_entry(&mut self, entry: &Entry, name: &str, version: &str, value: Value) {
        let reference = format!("entry:{}", entry.path);
        self.add(BUNDLE, &reference, value);
        if let Some(mut installed) =
            self.installed(&[entry.sha256]).filter(|_| coverage::may_have_packages(&entry.path))
        {
            if name == "k3s" {
                installed.add_unread(Some(Family::Golang), name, "this archive is not unpacked");
            }
            modules::fill_versions(&mut installed.packages, name, version);
            self.add_installed(&reference, &installed);
        }
    }

    fn add_image(&mut self, image: &Image) {
        let (repository, tag, _) = reference::split(&image.reference);
        let tag = tag.unwrap_or_default();
        let reference = format!("image:{}", image.reference);
        let mut properties = vec![property("kk:reference", &image.reference)];
        let types: BTreeSet<&str> = image.artifacts.iter().map(|one| one.artifact_type.as_str()).collect();
        properties.extend(types.into_iter().map(|artifact_type| property("kk:artifactType", artifact_type)));
        let value = json!({
            // An artifact without a platform is not a container: a chart, a database, a signature.
            "type": if image.platforms.is_empty() { "data" } else { "container" },
            "name": repository,
            "version": if tag.is_empty() { image.digest.to_string() } else { tag.to_owned() },
            "hashes": [{"alg": "SHA-256", "content": image.digest.hex()}],
            "purl": purl::of_image(repository, &image.digest, tag, ""),
            "properties": properties,
        });
        self.add(BUNDLE, &reference, value);
        for platform in &image.platforms {
            self.add_platform(&reference, repository, tag, platform);
        }
    }

    fn add_platform(&mut self, image: &str, repository: &str, tag: &str, platform: &ImagePlatform) {
        let reference = format!("manifest:{}", platform.manifest);
        let properties = vec![property("kk:platform", &platform.platform)];
        // The first blob is the config. An image that has two names is described once.
        let layers = platform.blobs.get(1..).unwrap_or_default();
        let installed = if self.components.contains_key(&reference) { None } else { self.installed(layers) };
        let arch = platform.platform.split('/').nth(1).unwrap_or_default();
        let value = json!({
            "type": "container",
            "name": repository,
            "version": platform.manifest,
            "hashes": [{"alg": "SHA-256", "content": platform.manifest.hex()}],
            "purl": purl::of_image(repository, &platform.manifest, "", arch),
            "properties": properties,
        });
        self.add(image, &reference, value);
        if let Some(mut installed) = installed {
            modules::fill_versions(&mut installed.packages, repository, tag);
            self.add_installed(&reference, &installed);
        }
    }

    /// Stacks the scans of these layers. Returns `None` if packages were not asked for.
    fn installed(&self, layers: &[Digest]) -> Option<ImagePackages> {
        let scans = self.scans?;
        let mut installed = stack(layers.iter().filter_map(|digest| Some((digest.to_string(), scans.get(digest)?))));
        for digest in layers.iter().filter(|digest| !scans.contains_key(digest)) {
            installed.add_unread(None, &digest.to_string(), "it is not in this bundle");
        }
        Some(installed)
    }

    fn add_installed(&mut self, platform: &str, installed: &ImagePackages) {
        if let Some(holder) = self.components.get_mut(platform) {
            let own = holder["properties"].as_array().cloned().unwrap_or_default();
            holder["properties"] = own.into_iter().chain(coverage_of(installed)).collect();
        }
        // Image content is untrusted, and other tools print what an SBOM contains.
        let shown = |text: &str| printable::value(text);
        if let Some(release) = &installed.release {
            let mut value = json!({"type": "operating-system", "name": shown(&release.id)});
            if !release.version.is_empty() {
                value["version"] = shown(&release.version).into();
            }
            if !release.title.is_empty() {
                value["description"] = shown(&release.title).into();
            }
            self.add(platform, &shown(&format!("system:{}:{}", release.distro(), release.title)), value);
        }
        for package in &installed.packages {
            let purl = purl::of_package(package, installed.release.as_ref());
            if purl.is_empty() {
                continue;
            }
            let mut value = json!({
                "type": "library",
                "name": shown(&package.name),
                "version": shown(&package.version),
                "purl": purl,
            });
            if let (true, Value::Object(fields)) = (package.version.is_empty(), &mut value) {
                fields.shift_remove("version");
            }
            if !package.group.is_empty() {
                value["group"] = shown(&package.group).into();
            }
            if !package.license.is_empty() {
                value["licenses"] = json!([{"license": {"name": shown(&package.license)}}]);
            }
            self.add(platform, &purl, value);
        }
    }

    /// Adds an item to its container. If a reference is added twice, the first is kept, because both are the same.
    fn add(&mut self, holder: &str, reference: &str, mut value: Value) {
        if let Value::Object(fields) = &mut value {
            fields.insert("bom-ref".into(), reference.into());
        }
        self.components.entry(reference.to_owned()).or_insert(value);
        self.holds.entry(holder.to_owned()).or_default().insert(reference.to_owned());
    }
}

fn coverage_of(installed: &ImagePackages) -> Vec<Value> {
    let cataloged: Vec<&str> = installed.cataloged().map(Family::purl_type).collect();
    let mut properties = vec![property(coverage::CATALOGED, &cataloged.join(" "))];
    for family in [None].into_iter().chain(Family::ALL.map(Some)) {
        let prefix = family.map(|family| format!("[{}] ", family.purl_type())).unwrap_or_default();
        let unread = installed.unread.iter().filter(|one| one.family == family).take(MOST_UNREAD);
        properties.extend(
            unread.map(|one| property(coverage::UNREAD, &printable::message(&format!("{prefix}{}", one.reason)))),
        );
    }
    for (path, namespaces) in &installed.unidentified {
        let namespaces: Vec<String> = namespaces.iter().map(|one| printable::value(one)).collect();
        properties
            .push(property(coverage::UNIDENTIFIED, &format!("{}: {}", namespaces.join(" "), printable::value(path))));
    }
    properties.extend(installed.other_types.iter().map(|kind| property(coverage::OTHER, &printable::value(kind))));
    properties
}

/// Characters that a URL cannot contain, besides non-ASCII ones.
const NOT_IN_URLS: &AsciiSet = &CONTROLS.add(b' ').add(b'"').add(b'<').add(b'>');

/// Builds the component for a bundle entry.
fn downloaded(entry: &Entry, kind: &str, name: &str, version: &str, source: &str) -> Value {
    let mut value = json!({
        "type": kind,
        "name": name,
        "hashes": [
            {"alg": "SHA-256", "content": entry.sha256.hex()},
            {"alg": "BLAKE3", "content": entry.blake3.0},
        ],
    });
    if !version.is_empty() {
        value["version"] = version.into();
    }
    if source.starts_with("http://") || source.starts_with("https://") {
        value["externalReferences"] =
            json!([{"type": "distribution", "url": utf8_percent_encode(source, NOT_IN_URLS).to_string()}]);
    }
    value
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sbom::layer::{LayerFile, LayerScan};
    use crate::sbom::package::Package;

    #[test]
    fn what_images_say_of_themselves_can_be_printed() {
        let mut inventory = crate::plan::tests::inventory();
        let layer = Digest::of(b"layer");
        for platform in inventory.images.iter_mut().flat_map(|image| &mut image.platforms) {
            platform.blobs = vec![layer, layer];
        }
        let package = Package {
            name: "a\u{202e}b".into(),
            version: "1\u{200b}".into(),
            license: "\u{2066}x".into(),
            group: String::new(),
            arch: "amd64".into(),
            source: String::new(),
            epoch: None,
            family: Family::Deb,
        };
        let found = [("var/lib/dpkg/status".to_owned(), LayerFile::Packages(vec![package]))].into();
        let scan = LayerScan { found, unread: Some("\u{1b}[2J".into()), ..LayerScan::default() };
        let bytes = document(&inventory, Some(&[(layer, scan)].into())).unwrap();
        let document: Value = serde_json::from_slice(&bytes).unwrap();
        let text = document.to_string();
        assert!(text.contains("a\\\\u{202e}b"), "{text}");
        assert_eq!(printable::json(&text), text);
        assert!(!text.contains("\\u001b"), "{text}");
    }
}
