//! Checks that an inventory is consistent. It may come from a malicious bundle.

use std::cmp::Ordering;
use std::collections::HashSet;

use super::header;
use super::inventory::{Chart, Component, FORMAT, Inventory};
use super::inventory_fault::{InventoryError, InventoryFault, MAX_ENTRIES};
use super::layout::{CHECKSUMS, INVENTORY, SIGNATURE};
use super::names;
use crate::digest::{Blake3, Digest};
use crate::oci::Reference;

/// Maximum entry size in bytes (1 TiB).
const MAX_SIZE: u64 = 1 << 40;

/// Names reserved by the bundle layout.
const RESERVED: [&str; 5] = [INVENTORY, CHECKSUMS, SIGNATURE, "oci-layout", "index.json"];

impl Inventory {
    /// Sorts all lists in the order that [`Inventory::check`] requires.
    pub fn sort(&mut self) {
        self.arches.sort();
        self.components.sort_by(component_order);
        self.images.sort_by(|one, other| one.reference.cmp(&other.reference));
        self.images.iter_mut().for_each(super::inventory::Image::sort);
        self.blobs.sort_by_key(|blob| blob.digest);
        self.charts.sort_by(chart_order);
        self.packages.sort_by(|one, other| one.entry.path.cmp(&other.entry.path));
        self.kubernetes.sort_by(|one, other| one.version.cmp(&other.version));
        self.kubernetes.iter_mut().for_each(|release| release.images.sort());
        self.files.sort_by(|one, other| one.entry.path.cmp(&other.entry.path));
    }

    /// Checks that all lists are sorted without duplicates, all paths are valid and unique, and all blobs of every image are listed.
    pub fn check(&self) -> Result<(), InventoryError> {
        if self.format != FORMAT {
            return Err(InventoryError { faults: vec![InventoryFault::Format { found: self.format }] });
        }
        let count = self.entries().count() + self.blobs.len() + self.images.len();
        if count > MAX_ENTRIES {
            return Err(InventoryError { faults: vec![InventoryFault::TooMany { count }] });
        }
        let mut faults = Vec::new();
        names::check(self, &mut faults);
        self.check_order(&mut faults);
        self.check_entries(&mut faults);
        self.check_images(&mut faults);
        if faults.is_empty() { Ok(()) } else { Err(InventoryError { faults }) }
    }

    fn check_order(&self, faults: &mut Vec<InventoryFault>) {
        rising("arches", &self.arches, |one, other| one.cmp(other), |one| one.clone(), faults);
        rising("components", &self.components, component_order, |one| one.name.clone(), faults);
        let by_reference =
            |one: &super::inventory::Image, other: &super::inventory::Image| one.reference.cmp(&other.reference);
        rising("images", &self.images, by_reference, |one| one.reference.clone(), faults);
        rising("blobs", &self.blobs, |one, other| one.digest.cmp(&other.digest), |one| one.digest.to_string(), faults);
        rising("charts", &self.charts, chart_order, |one| one.name.clone(), faults);
        rising(
            "packages",
            &self.packages,
            |one, other| one.entry.path.cmp(&other.entry.path),
            |one| one.entry.path.clone(),
            faults,
        );
        rising(
            "files",
            &self.files,
            |one, other| one.entry.path.cmp(&other.entry.path),
            |one| one.entry.path.clone(),
            faults,
        );
        let by_version = |one: &super::inventory::KubernetesNeeds, other: &super::inventory::KubernetesNeeds| {
            one.version.cmp(&other.version)
        };
        rising("releases of Kubernetes", &self.kubernetes, by_version, |one| one.version.clone(), faults);
        for release in &self.kubernetes {
            rising("images of a release", &release.images, |one, other| one.cmp(other), |one| one.clone(), faults);
        }
        for image in &self.images {
            let by_name = |one: &super::inventory::ImagePlatform, other: &super::inventory::ImagePlatform| {
                one.platform.cmp(&other.platform)
            };
            rising("platforms of an image", &image.platforms, by_name, |_| image.reference.clone(), faults);
            let by_manifest = |one: &super::inventory::Artifact, other: &super::inventory::Artifact| {
                one.manifest.cmp(&other.manifest)
            };
            rising("artifacts of an image", &image.artifacts, by_manifest, |_| image.reference.clone(), faults);
        }
    }

    fn check_entries(&self, faults: &mut Vec<InventoryFault>) {
        let mut paths = HashSet::new();
        for entry in self.entries() {
            check_measure(&entry.path, entry.size, &entry.blake3, faults);
            if let Some(reason) = path_trouble(&entry.path) {
                faults.push(InventoryFault::Path { path: entry.path.chars().take(200).collect(), reason });
            } else if !paths.insert(entry.path.as_str()) {
                faults.push(InventoryFault::Twice { path: entry.path.clone() });
            }
        }
        let components = self.components.iter().map(|one| (&one.entry, "files/", "a component must be under files/"));
        let charts = self.charts.iter().map(|one| (&one.entry, "charts/", "a chart must be under charts/"));
        let packages = self.packages.iter().map(|one| (&one.entry, "packages/", "packages must be under packages/"));
        for (entry, folder, reason) in components.chain(charts).chain(packages) {
            if !entry.path.starts_with(folder) {
                faults.push(InventoryFault::Path { path: entry.path.chars().take(200).collect(), reason });
            }
        }
        let absent = self.entries().any(|entry| entry.absent) || self.blobs.iter().any(|blob| blob.absent);
        if absent && self.base.is_none() {
            faults.push(InventoryFault::NoBase);
        }
        for path in &paths {
            for (at, _) in path.match_indices('/') {
                if paths.contains(&path[..at]) {
                    faults.push(InventoryFault::FileAndDirectory { path: path[..at].to_owned() });
                }
            }
        }
        for blob in &self.blobs {
            check_measure(&blob.path(), blob.size, &blob.blake3, faults);
        }
    }

    fn check_images(&self, faults: &mut Vec<InventoryFault>) {
        let plain = |text: &str| {
            let read = text.parse::<Reference>();
            read.is_ok_and(|image| image.tag().is_some() && image.digest().is_none() && image.to_string() == text)
        };
        for release in &self.kubernetes {
            let wrong = release.images.iter().filter(|image| !plain(image));
            faults.extend(wrong.map(|image| InventoryFault::ReleaseImage {
                version: release.version.chars().take(80).collect(),
                image: image.chars().take(200).collect(),
            }));
        }
        let listed: HashSet<Digest> = self.blobs.iter().map(|blob| blob.digest).collect();
        for image in &self.images {
            let named = image.reference.parse::<Reference>().ok().and_then(|reference| reference.digest().copied());
            if let Some(named) = named.filter(|named| *named != image.digest) {
                let (image, digest) = (image.reference.clone(), image.digest);
                faults.push(InventoryFault::OtherDigest { image, named, digest });
            }
            for digest in image.digests() {
                if !listed.contains(digest) {
                    faults.push(InventoryFault::MissingBlob { image: image.reference.clone(), digest: *digest });
                }
            }
        }
    }
}

/// Orders by name, then version (as semver if both parse), then arch, then path.
fn component_order(one: &Component, other: &Component) -> Ordering {
    let version = |text: &str| semver::Version::parse(text.strip_prefix('v').unwrap_or(text)).ok();
    one.name
        .cmp(&other.name)
        .then_with(|| version(&one.version).cmp(&version(&other.version)))
        .then_with(|| one.version.cmp(&other.version))
        .then_with(|| one.arch.cmp(&other.arch))
        .then_with(|| one.entry.path.cmp(&other.entry.path))
}

/// By name, then version as text, then path.
fn chart_order(one: &Chart, other: &Chart) -> Ordering {
    let key = |chart: &Chart| (chart.name.clone(), chart.version.clone(), chart.entry.path.clone());
    key(one).cmp(&key(other))
}

/// Reports the first item that does not come strictly after the one before it.
fn rising<T>(
    list: &'static str,
    items: &[T],
    order: impl Fn(&T, &T) -> Ordering,
    name: impl Fn(&T) -> String,
    faults: &mut Vec<InventoryFault>,
) {
    if let Some(pair) = items.windows(2).find(|pair| order(&pair[0], &pair[1]) != Ordering::Less) {
        faults.push(InventoryFault::Order { list, item: name(&pair[1]).chars().take(200).collect() });
    }
}

fn check_measure(path: &str, size: u64, blake3: &Blake3, faults: &mut Vec<InventoryFault>) {
    let path = || path.chars().take(200).collect();
    if size > MAX_SIZE {
        faults.push(InventoryFault::Size { path: path(), size });
    }
    if blake3.0.len() != 64 || !blake3.0.bytes().all(|byte| matches!(byte, b'0'..=b'9' | b'a'..=b'f')) {
        faults.push(InventoryFault::Blake3 { path: path() });
    }
}

/// Returns why a path is not allowed in an inventory, or `None` if it is allowed.
pub fn path_trouble(path: &str) -> Option<&'static str> {
    if path.is_empty() {
        Some("it is empty")
    } else if path.starts_with('/') {
        Some("it is absolute")
    } else if path.split('/').any(|part| part == "..") {
        Some("it has ..")
    } else if path.split('/').any(|part| part.is_empty() || part == ".") {
        Some("it has an empty part")
    } else if path.chars().any(|char| char.is_control() || char == '\\') {
        Some("it has control characters or backslashes")
    } else if path == "blobs"
        || path.starts_with("blobs/")
        || RESERVED.contains(&path.split('/').next().unwrap_or(path))
    {
        Some("the layout itself uses this name")
    } else if header::header(path, 0, 0o644).is_err() {
        Some("it is too long for a tar header")
    } else {
        None
    }
}

#[cfg(test)]
mod tests {
    use super::super::sample;
    use super::*;

    #[test]
    fn the_sample_agrees_with_itself() {
        sample::sample().inventory.check().unwrap();
    }

    #[test]
    fn paths_that_leave_the_root_or_clash_are_refused() {
        let long = "n".repeat(101);
        for path in [
            "",
            "/etc/passwd",
            "../x",
            "a/../b",
            "a//b",
            "./a",
            "a/",
            "a\\b",
            "a\nb",
            "bundle.json",
            "index.json",
            "blobs",
            "blobs/sha256/00",
            "bundle.json/x",
            long.as_str(),
        ] {
            let mut inventory = sample::sample().inventory;
            inventory.files[0].entry.path = path.into();
            inventory.sort();
            assert!(inventory.check().is_err(), "{path:?}");
        }
    }

    #[test]
    fn all_faults_come_at_once() {
        let mut inventory = sample::sample().inventory;
        inventory.files[0].entry.path = "../x".into();
        inventory.files[0].entry.size = u64::MAX;
        inventory.files[0].entry.blake3 = Blake3("AB".into());
        inventory.images[0].digest = Digest::of(b"elsewhere");
        inventory.components.reverse();
        insta::assert_snapshot!(inventory.check().unwrap_err(), @r#"
        the inventory contradicts itself
          the list of components is not sorted, or repeats an item, at "etcd"
          "../x": 18446744073709551615 bytes are more than any entry may have
          "../x": its blake3 digest is not 64 lower-case hex digits
          the path "../x" is not allowed: it has ..
          image "registry.k8s.io/pause:3.10.1" needs sha256:7b1b763ee8f62eb88e4742a760f912d0b19bcd58b2b948999784bacc15a7f4d7, which is not among the blobs
        "#);
    }

    #[test]
    fn versions_sort_as_versions() {
        let mut inventory = sample::sample().inventory;
        let mut newer = inventory.components[0].clone();
        inventory.components[0].version = "v1.9.0".into();
        newer.version = "v1.10.0".into();
        newer.entry.path += "-new";
        inventory.components.insert(0, newer.clone());
        inventory.sort();
        inventory.check().unwrap();
        assert_eq!(inventory.component(&newer.name, &newer.arch), Some(&newer));
    }

    #[test]
    fn what_a_release_asks_for_are_images_by_name_and_tag() {
        let with = |version: &str, images: &[&str]| {
            let mut inventory = sample::sample().inventory;
            let images = images.iter().map(|image| (*image).to_owned()).collect();
            inventory.kubernetes.push(super::super::inventory::KubernetesNeeds { version: version.into(), images });
            inventory.check()
        };
        with("v1.35.4", &["registry.k8s.io/etcd:3.6.6-0", "registry.k8s.io/pause:3.10.1"]).unwrap();
        for image in [
            "",
            "../../../x:v1",
            "a?x=y:v1",
            "a b:v1",
            "registry.k8s.io/pause",
            "pause:3.10.1",
            "registry.k8s.io/pause:3.10.1\n",
            "registry.k8s.io/pause:$(touch x)",
            "https://registry.k8s.io/pause:3.10.1",
        ] {
            let error = with("v1.35.4", &[image]).unwrap_err();
            assert!(error.faults.iter().any(|one| matches!(one, InventoryFault::ReleaseImage { .. })), "{image:?}");
        }
        assert!(with("v1.35.4\n", &[]).is_err());
        assert!(with("v1.35.4", &["registry.k8s.io/pause:3.10.1", "registry.k8s.io/etcd:3.6.6-0"]).is_err());
    }

    #[test]
    fn a_file_that_is_also_a_directory_is_refused() {
        let mut inventory = sample::sample().inventory;
        let mut below = inventory.files[0].clone();
        below.entry.path += "/below";
        inventory.files.push(below);
        inventory.sort();
        let path = "charts/empty".to_owned();
        assert_eq!(inventory.check().unwrap_err().faults, [InventoryFault::FileAndDirectory { path }]);
    }
}
