//! `kk artifact export --dry-run`: what an export would pack and fetch, and the disk space it needs.

use std::collections::BTreeSet;
use std::fs;
use std::os::unix::fs::MetadataExt;
use std::path::{Path, PathBuf};

use serde::Serialize;

use super::fetch::{FetchItem, Fetcher, items};
use super::in_place::Placement;
use super::network;
use super::prepare::BundleOutput;
use super::prepare::PreparedExport;
use super::resolve::Resolution;
use crate::bundle::layout;
use crate::digest::Digest;
use crate::error::{JobError, Kind};
use crate::event::silent;
use crate::fetch::Cache;
use crate::manifest::lock::LockedImage;
use crate::oci::Image;
use crate::quantity::bytes;

/// What an export would do. All sizes are bytes.
#[derive(Clone, Debug, Default, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Forecast {
    /// Components, files, charts and packages.
    pub entries: Vec<FileForecast>,
    pub images: Vec<ImageForecast>,
    /// The number of distinct blobs across all images.
    pub blobs: usize,
    /// The uncompressed size of all bundle content whose size is known.
    pub size: u64,
    pub cached: u64,
    /// To be downloaded.
    pub to_fetch: u64,
    /// Local files to be copied.
    pub to_copy: u64,
    /// Content of the base, which is neither fetched nor packed; not included in the other sums.
    pub left_out: u64,
    /// The number of items whose size is unknown before download; not included in any sum.
    pub unknown: usize,
    /// The expected bundle size: exact for uncompressed content, estimated for compressed content.
    pub bundle_estimate: u64,
    /// The required and free disk space per location.
    pub disk: Vec<NeededRoom>,
}

/// A component, or another file.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct FileForecast {
    pub path: String,
    /// `None` if the size is unknown before download.
    pub size: Option<u64>,
    pub state: FetchNeed,
}

/// Whether something has to be fetched.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum FetchNeed {
    Cached,
    ToFetch,
    /// A local file.
    ToCopy,
    /// The base has it.
    LeftOut,
}

/// An image.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct ImageForecast {
    pub reference: String,
    pub digest: Digest,
    /// `linux/amd64`, or the media type for an artifact without a platform.
    pub platforms: Vec<String>,
    /// The total size of its blobs. Shared blobs count for each image.
    pub size: u64,
    pub to_fetch: u64,
}

/// The disk space needed in a directory.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct NeededRoom {
    /// `cache`, `output`, or `together` if both are on one disk.
    pub what: String,
    pub path: PathBuf,
    pub needed: u64,
    /// The minimum that is certainly needed.
    pub least: u64,
    /// `None` if the system does not report it.
    pub free: Option<u64>,
}

/// The lower bound of the bundle's size, in bytes.
#[derive(Clone, Copy, Default)]
struct LeastSize {
    bundle: u64,
    /// The part that is not cached yet.
    new: u64,
}

/// Computes the forecast from the cache, without fetching. Without a cache, downloads are stored next to the output until they are packed.
/// Content written in place needs disk space only once.
pub(super) fn forecast(
    prepared: &PreparedExport,
    resolution: &Resolution,
    output: &BundleOutput,
    placement: Option<&Placement>,
) -> Result<Forecast, JobError> {
    let silent = silent();
    let fetcher = prepared.fetcher(&silent);
    let mut forecast = Forecast { blobs: resolution.blobs.len(), ..Forecast::default() };
    let least = forecast.count_items(resolution, output, &fetcher)?;
    for LockedImage { image, .. } in &resolution.images {
        forecast.images.push(image_forecast(image, resolution, &fetcher)?);
    }
    forecast.disk = needed_rooms(&forecast, least, &prepared.cache, output, placement);
    Ok(forecast)
}

impl Forecast {
    /// Counts all bundle content, and returns the lower bound of its size.
    fn count_items(
        &mut self,
        resolution: &Resolution,
        output: &BundleOutput,
        fetcher: &Fetcher<'_>,
    ) -> Result<LeastSize, JobError> {
        let mut counted = BTreeSet::new();
        let mut least = LeastSize::default();
        for item in items(resolution) {
            let digest = item.expected().sha256;
            if let Some(known) = fetcher.in_base(&item) {
                let size = known.measured.size;
                if counted.insert(known.measured.sha256) {
                    self.left_out = self.left_out.saturating_add(size);
                }
                if !matches!(item, FetchItem::Blob(_)) {
                    self.entries.push(FileForecast { path: item.path(), size: Some(size), state: FetchNeed::LeftOut });
                }
                continue;
            }
            // A local file is read again in every export.
            let known = digest.as_ref().filter(|_| !item.is_local());
            let held = known.map(|digest| cached_size(fetcher.cache, digest)).transpose()?.flatten();
            let size = held.or(item.size());
            let path = item.path();
            self.bundle_estimate += layout::estimate(output.format, &path, item.media_type(), size.unwrap_or(0));
            let certain = layout::least(output.format, &path, item.media_type(), size.unwrap_or(0));
            least.bundle = least.bundle.saturating_add(certain);
            if held.is_none() {
                least.new = least.new.saturating_add(certain);
            }
            self.unknown += usize::from(size.is_none());
            let state = match held {
                Some(_) => FetchNeed::Cached,
                None if item.is_local() => FetchNeed::ToCopy,
                None => FetchNeed::ToFetch,
            };
            if digest.is_none_or(|digest| counted.insert(digest)) {
                self.add_size(state, size.unwrap_or(0));
            }
            if !matches!(item, FetchItem::Blob(_)) {
                self.entries.push(FileForecast { path, size, state });
            }
        }
        Ok(least)
    }

    /// Adds a packed item to the sums.
    fn add_size(&mut self, state: FetchNeed, size: u64) {
        self.size = self.size.saturating_add(size);
        let sum = match state {
            FetchNeed::Cached => &mut self.cached,
            FetchNeed::ToCopy => &mut self.to_copy,
            FetchNeed::ToFetch | FetchNeed::LeftOut => &mut self.to_fetch,
        };
        *sum = sum.saturating_add(size);
    }
}

/// The size of a content that is in the cache.
fn cached_size(cache: &Cache, digest: &Digest) -> Result<Option<u64>, JobError> {
    Ok(cache.find(digest).map_err(network)?.map(|cached| cached.measured.size))
}

fn image_forecast(image: &Image, resolution: &Resolution, fetcher: &Fetcher<'_>) -> Result<ImageForecast, JobError> {
    let own: BTreeSet<&Digest> = image.digests().collect();
    let (mut size, mut to_fetch) = (0u64, 0u64);
    for resolved in resolution.blobs.iter().filter(|resolved| own.contains(&resolved.blob.digest)) {
        size = size.saturating_add(resolved.blob.size);
        let in_base = fetcher.in_base(&FetchItem::Blob(resolved)).is_some();
        if !in_base && cached_size(fetcher.cache, &resolved.blob.digest)?.is_none() {
            to_fetch = to_fetch.saturating_add(resolved.blob.size);
        }
    }
    let mut platforms: Vec<String> = image.platforms.iter().map(|one| one.platform.clone()).collect();
    if platforms.is_empty() {
        platforms = image.artifacts.iter().map(|one| one.artifact_type.clone()).collect();
        platforms.sort();
        platforms.dedup();
    }
    Ok(ImageForecast { reference: image.reference.clone(), digest: image.digest, platforms, size, to_fetch })
}

/// Returns the disk space needed for the cache and for the output.
fn needed_rooms(
    forecast: &Forecast,
    least: LeastSize,
    cache: &Cache,
    output: &BundleOutput,
    placement: Option<&Placement>,
) -> Vec<NeededRoom> {
    let folder = output.path.parent().filter(|folder| !folder.as_os_str().is_empty()).unwrap_or(Path::new("."));
    let (what, path, needed) = ("output".into(), folder.to_owned(), forecast.bundle_estimate);
    if output.staged {
        return vec![NeededRoom { what, path, needed, least: least.new, free: free(folder) }];
    }
    // The partial file of an interrupted run is replaced.
    let left = fs::metadata(output.path.with_added_extension("part")).map_or(0, |part| part.len());
    // Content that it already wrote in place needs no further disk space.
    let left = left + placement.map_or(0, |placement| placement.room_taken(cache));
    let free_there = free(folder).map(|free| free.saturating_add(left));
    let bundle = NeededRoom { what, path, needed, least: least.bundle, free: free_there };
    let in_place = placement.map_or(0, |placement| placement.to_come);
    let (root, needed) = (cache.root(), forecast.to_fetch.saturating_add(forecast.to_copy).saturating_sub(in_place));
    let cache = NeededRoom { what: "cache".into(), path: root.to_owned(), needed, least: needed, free: free(root) };
    let device = |path: &Path| fs::metadata(path).map(|found| found.dev()).ok();
    rooms(cache, bundle, device(root).is_some() && device(root) == device(folder))
}

fn free(folder: &Path) -> Option<u64> {
    fs4::available_space(folder).ok()
}

/// Adds up the requirements if both are on one disk.
fn rooms(cache: NeededRoom, bundle: NeededRoom, on_one_disk: bool) -> Vec<NeededRoom> {
    let both = on_one_disk.then(|| NeededRoom {
        what: "together".into(),
        needed: cache.needed.saturating_add(bundle.needed),
        least: cache.least.saturating_add(bundle.least),
        ..bundle.clone()
    });
    [cache, bundle].into_iter().chain(both).collect()
}

/// Fails before any download if the disk space is certainly insufficient.
pub(super) fn refuse_full(forecast: &Forecast) -> Result<(), JobError> {
    let Some(full) = full(&forecast.disk) else { return Ok(()) };
    let (least, free) = (bytes(full.least), bytes(full.free.unwrap_or_default()));
    let (what, hint) = match full.what.as_str() {
        "cache" => ("what is downloaded", "Free some space there, or set KK_CACHE to a directory on another disk."),
        "output" => ("the bundle", "Free some space there, or choose another path with -o."),
        _ => (
            "what is downloaded and for the bundle",
            "Free some space there, or set KK_CACHE to a directory on another disk. --no-cache needs no more space than \
             the bundle.",
        ),
    };
    let message = format!("{} has {free} left, and at least {least} are needed there for {what}", full.path.display());
    Err(JobError::new(Kind::Internal, message).hint(hint))
}

fn full(rooms: &[NeededRoom]) -> Option<&NeededRoom> {
    rooms.iter().find(|room| room.free.is_some_and(|free| free < room.least))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_is_on_one_disk_is_counted_together() {
        let room = |what: &str, least, free| NeededRoom {
            what: what.into(),
            path: "x".into(),
            needed: least + 1,
            least,
            free: Some(free),
        };
        let full = |cache, bundle, free, one| {
            let rooms = rooms(room("cache", cache, free), room("output", bundle, free), one);
            super::full(&rooms).map(|room| room.what.clone())
        };
        assert_eq!(full(15, 15, 22, true).as_deref(), Some("together"));
        assert_eq!(full(15, 15, 22, false), None);
        assert_eq!(full(15, 15, 30, true), None);
        assert_eq!(full(25, 1, 22, true).as_deref(), Some("cache"));
        assert_eq!(full(1, 25, 22, false).as_deref(), Some("output"));
    }
}
