//! In-place export: if most of a bundle must be downloaded, each large content is written once, directly to its offset in the bundle.
//!
//! In a `.tar`, the offsets follow from the sizes, which registries and servers report in advance. So the bundle is assembled once before
//! the download, with zeros for unknown digests. If that layout turns out wrong, the bundle is written from the cache as usual.

use std::collections::{BTreeSet, HashMap};
use std::fs;
use std::os::unix::fs::MetadataExt;
use std::path::Path;

use super::additions;
use super::assemble::Assembled;
use super::bill_of_materials;
use super::fetch::{FetchItem, items, lock};
use super::files::CarriedKind;
use super::files::FileLocation;
use super::prepare::BundleOutput;
use super::prepare::PreparedExport;
use super::resolve::Resolution;
use super::{ExportOptions, add_own_content};
use crate::bundle::ArchiveFormat;
use crate::bundle::complete::tar_places;
use crate::digest::{Blake3, Digest, Measured};
use crate::event::silent;
use crate::fetch::{BundlePlace, Cache, Cached, UnfinishedBundle};
use crate::jobs::artifact::sign::Signer;
use crate::sbom::Depth;

/// Smaller contents are copied into the bundle at the end.
const LEAST: u64 = 1 << 20;

/// The size limit for files with an unknown digest, which are fetched again if a power loss may have corrupted them. Larger ones are
/// downloaded to their own file and synced to disk as they arrive.
const MOST_UNTOLD: u64 = 256 << 20;

/// The layout of a bundle that is not written yet.
pub(super) struct Placement {
    /// The digest of all paths and offsets. An interrupted export with the same layout is resumed.
    layout: Digest,
    /// The bundle size in bytes.
    size: u64,
    /// Offsets by path in the bundle.
    offsets: HashMap<String, u64>,
    /// The number of bytes to download in place.
    pub to_come: u64,
}

/// A bundle that is written in place.
pub(super) struct PlacedBundle {
    pub placement: Placement,
    pub bundle: UnfinishedBundle,
}

impl Placement {
    /// Plans the layout for a resolution. `None` if it cannot be known in advance, or would save little.
    pub async fn plan(
        options: &ExportOptions,
        output: &BundleOutput,
        prepared: &PreparedExport,
        resolution: &Resolution,
        signer: Option<&Signer>,
    ) -> Option<Self> {
        // The packages in images are known only after download, and package sets only once they are built.
        let has_packages =
            |file: &super::resolve::ResolvedFile| matches!(file.carried.what, CarriedKind::Packages { .. });
        if output.format != ArchiveFormat::Tar
            || output.staged
            || prepared.base.is_some()
            || options.sbom == Some(Depth::Packages)
            || resolution.files.iter().any(has_packages)
            || !on_one_disk(prepared.cache.root(), &output.path)
        {
            return None;
        }
        let (mut found, mut expected, mut large) = (Vec::new(), HashMap::new(), Vec::new());
        let mut seen = BTreeSet::new();
        let items = items(resolution);
        for item in &items {
            let told = item.expected().sha256;
            // Any unique placeholder will do for an unknown digest.
            let sha256 = told.unwrap_or_else(|| Digest::of(item.path().as_bytes()));
            let cached = prepared.cache.find(&sha256).ok()?;
            let size = cached.as_ref().map(|cached| cached.measured.size).or(item.size())?;
            if cached.is_none() && is_placed(item, size) && seen.insert(sha256) {
                large.push((item.path(), size));
            }
            found.push((sha256, size));
            let measured = Measured { sha256, blake3: Blake3("0".repeat(64)), size };
            expected.insert(sha256, Cached::elsewhere(measured));
        }
        if large.is_empty() && !prepared.cache.has_unfinished() {
            return None;
        }
        let lock = lock(resolution, &found);
        let (manifest, cache) = (&prepared.source.manifest, prepared.cache.clone());
        let mut assembled = Assembled::expected(manifest, &prepared.wanted, &lock, cache, expected).ok()?;
        add_own_content(&mut assembled, prepared, &lock).ok()?;
        let events = silent();
        let adding = bill_of_materials::add(assembled, options.sbom, &prepared.interrupt, &events);
        let assembled = adding.await.ok()?;
        let signature = signer.map(|signer| additions::signature(&assembled, signer)).transpose().ok()?;

        let (places, size) = tar_places(&assembled.inventory, signature.as_deref()).ok()?;
        let lines: Vec<String> = places.iter().map(|place| format!("{} {}\n", place.path, place.offset)).collect();
        let layout = Digest::of(lines.concat().as_bytes());
        let mut offsets: HashMap<String, u64> = places.into_iter().map(|place| (place.path, place.offset)).collect();
        let to_come = large.iter().fold(0u64, |sum, (_, size)| sum.saturating_add(*size));
        let large: BTreeSet<String> = large.into_iter().map(|(path, _)| path).collect();
        offsets.retain(|path, _| large.contains(path));
        let is_worth_it = to_come >= size / 2 || prepared.cache.unfinished(&layout).is_some();
        is_worth_it.then_some(Self { layout, size, offsets, to_come })
    }

    /// Returns the disk space used by an interrupted export with this layout.
    pub fn room_taken(&self, cache: &Cache) -> u64 {
        let begun = cache.unfinished(&self.layout).and_then(|bundle| fs::metadata(bundle.path()).ok());
        begun.map_or(0, |found| found.blocks().saturating_mul(512))
    }

    /// Creates the file, or resumes that of an interrupted export. `None` if the output cannot be a hard link to it.
    pub fn begin(self, cache: &Cache, output: &Path) -> Option<PlacedBundle> {
        let bundle = cache.can_share_with(output).then(|| cache.begin_bundle(&self.layout, self.size))?;
        Some(PlacedBundle { bundle: bundle.ok()?, placement: self })
    }
}

impl PlacedBundle {
    /// Returns the place in the bundle that an entry is downloaded to.
    pub fn place(&self, path: &str) -> Option<BundlePlace> {
        self.placement.offsets.get(path).map(|offset| self.bundle.at(*offset))
    }
}

/// Whether an item is downloaded in place.
fn is_placed(item: &FetchItem<'_>, size: u64) -> bool {
    let is_fetched_as_it_is = match item {
        FetchItem::Blob(blob) => !blob.document,
        FetchItem::Component(component) => component.wanted.local.is_none(),
        // Charts are read from their own cache files.
        FetchItem::File(file) => {
            matches!(file.carried.what, CarriedKind::File { .. }) && matches!(file.place, FileLocation::Url(_))
        }
    };
    is_fetched_as_it_is && size >= LEAST && (item.expected().sha256.is_some() || size <= MOST_UNTOLD)
}

fn on_one_disk(cache: &Path, output: &Path) -> bool {
    let folder = output.parent().filter(|folder| !folder.as_os_str().is_empty()).unwrap_or(Path::new("."));
    let device = |path: &Path| fs::metadata(path).map(|found| found.dev()).ok();
    device(cache).is_some() && device(cache) == device(folder)
}
