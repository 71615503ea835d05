//! Matches the needs against a bundle, by the digests that nodes will use.

use std::collections::{BTreeMap, BTreeSet};

use serde::Serialize;

use super::needs::{AskedImage, ClusterNeeds, NeededImage};
use crate::bundle::Inventory;
use crate::chart::archive::same_version;
use crate::digest::Digest;
use crate::install::sources::image_in;
use crate::oci::platform::choose;
use crate::oci::{Image, Platform};

/// Components for the operator, not for hosts.
const TOOLS: [&str; 2] = ["kk", "helm"];

/// Whether a bundle suffices, item by item. All lists are sorted.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct SufficiencyReport {
    /// Needed but absent.
    pub missing: Vec<Missing>,
    /// Present but not needed. Not an error, only wasted space.
    pub unused: Vec<Unused>,
    /// Images that may be needed.
    pub maybe: Vec<Possible>,
    /// Needed and present.
    pub found: Vec<NeedMet>,
}

/// A needed item that the bundle lacks.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct Missing {
    /// `component kubelet v1.35.4 for amd64`, `image registry.k8s.io/pause`.
    pub what: String,
    /// What needs it.
    pub because: String,
}

/// An item in the bundle that is not needed.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct Unused {
    pub what: String,
    /// Bytes in the bundle that only this item uses.
    pub bytes: u64,
}

/// An image that may be needed.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct Possible {
    pub what: String,
    /// Why it may be needed.
    pub because: String,
    /// Whether the bundle has it for all architectures.
    pub there: bool,
}

/// A needed item that the bundle has.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct NeedMet {
    pub what: String,
    pub arch: String,
    /// A file's digest or, for an image, the digest of the manifest that nodes of this architecture run.
    pub digest: Digest,
    pub because: String,
}

/// Checks needs against an inventory.
pub fn report(needs: &ClusterNeeds, inventory: &Inventory) -> SufficiencyReport {
    let (found, missing, used) = (BTreeSet::new(), BTreeSet::new(), UsedEntries::default());
    let mut ledger = SufficiencyLedger { inventory, found, missing, used, maybe: Vec::new() };
    for (what, because) in &needs.faults {
        ledger.lacks(what.clone(), because);
    }
    ledger.components(needs);
    ledger.packages(needs);
    ledger.charts(needs);
    for needed in &needs.images {
        ledger.image(needed, &needs.arches);
    }
    let mut maybe = std::mem::take(&mut ledger.maybe);
    for one in needs.possible.iter().filter(|one| !certainly(needs, one)) {
        let image = find(inventory, one);
        let there = image.is_some_and(|image| needs.arches.iter().all(|arch| manifest(image, arch).is_some()));
        ledger.used.images.extend(image.map(|image| image.reference.as_str()));
        maybe.push(Possible { what: format!("image {}", one.describe()), because: one.because.clone(), there });
    }
    maybe.sort();
    let unused = ledger.unused(needs);
    SufficiencyReport {
        missing: ledger.missing.into_iter().collect(),
        unused,
        maybe,
        found: ledger.found.into_iter().collect(),
    }
}

/// Whether the same image is definitely needed for another reason.
fn certainly(needs: &ClusterNeeds, possible: &NeededImage) -> bool {
    needs.images.iter().any(|one| one.repository == possible.repository && one.asked == possible.asked)
}

/// Accumulates the found, missing and used items.
struct SufficiencyLedger<'a> {
    inventory: &'a Inventory,
    found: BTreeSet<NeedMet>,
    missing: BTreeSet<Missing>,
    used: UsedEntries<'a>,
    /// Images that are needed only on some nodes.
    maybe: Vec<Possible>,
}

#[derive(Default)]
struct UsedEntries<'a> {
    /// By path.
    entries: BTreeSet<&'a str>,
    /// By reference.
    images: BTreeSet<&'a str>,
}

impl<'a> SufficiencyLedger<'a> {
    fn lacks(&mut self, what: String, because: &str) {
        self.missing.insert(Missing { what, because: because.to_owned() });
    }

    fn has(&mut self, what: String, arch: &str, digest: Digest, because: &str) {
        self.found.insert(NeedMet { what, arch: arch.to_owned(), digest, because: because.to_owned() });
    }

    fn components(&mut self, needs: &ClusterNeeds) {
        for needed in &needs.components {
            let (name, arch) = (needed.name.as_str(), needed.arch.as_str());
            let there = match &needed.version {
                Some(version) => self.inventory.component_at(name, version, arch),
                None => self.inventory.component(name, arch),
            };
            match there {
                Some(one) => {
                    self.used.entries.insert(&one.entry.path);
                    self.has(format!("component {name} {}", one.version), arch, one.entry.sha256, &needed.because);
                }
                None => {
                    let version = needed.version.as_ref().map(|version| format!(" {version}")).unwrap_or_default();
                    self.lacks(format!("component {name}{version} for {arch}"), &needed.because);
                }
            }
        }
    }

    fn packages(&mut self, needs: &ClusterNeeds) {
        for needed in &needs.packages {
            let mut any = false;
            for one in self.inventory.packages.iter().filter(|one| one.arch == needed.arch) {
                any = true;
                let what = format!("packages of {} {}", one.id, one.version);
                self.used.entries.insert(&one.entry.path);
                self.has(what, &needed.arch, one.entry.sha256, &needed.because);
            }
            if !any {
                self.lacks(format!("packages of the operating system for {}", needed.arch), &needed.because);
            }
        }
    }

    fn charts(&mut self, needs: &ClusterNeeds) {
        for needed in &needs.charts {
            let fits = |version: &str| needed.version.as_ref().is_none_or(|asked| same_version(asked, version));
            let there = self.inventory.charts.iter().rev().find(|one| one.name == needed.name && fits(&one.version));
            match there {
                Some(one) => {
                    self.used.entries.insert(&one.entry.path);
                    self.has(format!("chart {} {}", one.name, one.version), "", one.entry.sha256, &needed.because);
                }
                None => {
                    let version = needed.version.as_ref().map(|version| format!(" {version}")).unwrap_or_default();
                    self.lacks(format!("chart {}{version}", needed.name), &needed.because);
                }
            }
        }
    }

    fn image(&mut self, needed: &NeededImage, arches: &BTreeSet<String>) {
        let Some(image) = find(self.inventory, needed) else {
            self.lacks(format!("image {}", needed.describe()), &needed.because);
            return;
        };
        self.used.images.insert(&image.reference);
        for arch in arches {
            let manifest = match needed.asked {
                // An image pinned to a platform's digest is that platform on every node.
                AskedImage::Digest(digest) if digest != image.digest => {
                    manifest(image, arch).filter(|manifest| *manifest == digest)
                }
                _ => manifest(image, arch),
            };
            match manifest {
                Some(digest) => self.has(format!("image {}", image.reference), arch, digest, &needed.because),
                // The manifest's author knows that the image runs on no other nodes.
                None if needed.by_object && !image.arches.is_empty() => self.maybe.push(Possible {
                    what: format!("image {} for {arch}", image.reference),
                    because: needed.because.clone(),
                    there: false,
                }),
                None => self.lacks(format!("image {} for {arch}", image.reference), &needed.because),
            }
        }
    }

    fn unused(&self, needs: &ClusterNeeds) -> Vec<Unused> {
        let inventory = self.inventory;
        let idle = |path: &str| !self.used.entries.contains(path);
        let mut unused = BTreeSet::new();
        for one in inventory.components.iter().filter(|one| idle(&one.entry.path)) {
            if !TOOLS.contains(&one.name.as_str()) {
                let what = format!("component {} {} for {}", one.name, one.version, one.arch);
                unused.insert(Unused { what, bytes: one.entry.size });
            }
        }
        for one in inventory.packages.iter().filter(|one| idle(&one.entry.path)) {
            let what = format!("packages of {} {} for {}", one.id, one.version, one.arch);
            unused.insert(Unused { what, bytes: one.entry.size });
        }
        // Charts that no addon references are for the user to install.
        let shared = SharedBlobs::of(inventory);
        for image in &inventory.images {
            let in_use = self.used.images.contains(image.reference.as_str());
            if !in_use {
                unused.insert(Unused { what: format!("image {}", image.reference), bytes: shared.own_bytes(image) });
                continue;
            }
            for platform in &image.platforms {
                if !needs.arches.iter().any(|arch| manifest(image, arch) == Some(platform.manifest)) {
                    let what = format!("image {} for {}", image.reference, platform.platform);
                    unused.insert(Unused { what, bytes: shared.bytes_of(&platform.blobs) });
                }
            }
        }
        unused.into_iter().collect()
    }
}

/// Each blob's size, and the number of images that use it.
struct SharedBlobs {
    blobs: BTreeMap<Digest, (usize, u64)>,
}

impl SharedBlobs {
    fn of(inventory: &Inventory) -> Self {
        let mut blobs: BTreeMap<Digest, (usize, u64)> =
            inventory.blobs.iter().map(|blob| (blob.digest, (0, blob.size))).collect();
        for image in &inventory.images {
            let all: BTreeSet<&Digest> = image.blobs().collect();
            for digest in all {
                blobs.entry(*digest).or_default().0 += 1;
            }
        }
        Self { blobs }
    }

    fn own_bytes(&self, image: &Image) -> u64 {
        let all: BTreeSet<&Digest> = image.blobs().collect();
        self.bytes_of(all)
    }

    /// Returns the total size of the blobs that only one image uses.
    fn bytes_of<'d>(&self, digests: impl IntoIterator<Item = &'d Digest>) -> u64 {
        let own = digests.into_iter().filter_map(|digest| self.blobs.get(digest)).filter(|(images, _)| *images <= 1);
        own.fold(0, |sum, (_, size)| sum.saturating_add(*size))
    }
}

/// The bundle's image for a need.
fn find<'a>(inventory: &'a Inventory, needed: &NeededImage) -> Option<&'a Image> {
    match &needed.asked {
        AskedImage::Any => inventory.image(image_in(inventory, &needed.repository)?),
        AskedImage::Tag(tag) => {
            let asked = format!("{}:{tag}", needed.repository);
            // An image exported with both tag and digest matches its tag.
            inventory.images.iter().find(|image| image.reference.split('@').next() == Some(asked.as_str()))
        }
        AskedImage::Digest(digest) => inventory.images.iter().find(|image| {
            let rest = image.reference.strip_prefix(needed.repository.as_str());
            rest.is_some_and(|rest| rest.is_empty() || rest.starts_with([':', '@']))
                && (image.digest == *digest || image.platforms.iter().any(|one| one.manifest == *digest))
        }),
    }
}

/// Returns the image's manifest for an architecture, selected as container runtimes do.
fn manifest(image: &Image, arch: &str) -> Option<Digest> {
    let offers: Vec<Option<Platform>> = image.platforms.iter().map(|one| one.platform.parse().ok()).collect();
    let chosen = choose(&[arch.parse().ok()?], &offers).ok()?;
    image.platforms.get(*chosen.first()?).map(|one| one.manifest)
}
