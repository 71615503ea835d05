//! Downloads everything into the cache, in parallel and without duplicates.

use std::collections::BTreeSet;
use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use futures::StreamExt;

use super::delta_base::DeltaBase;
use super::files::{CarriedFile, CarriedKind, FileLocation, FileOrigin};
use super::in_place::PlacedBundle;
use super::registries::Registries;
use super::resolve::{Resolution, ResolvedBlob, ResolvedComponent, ResolvedFile};
use super::{charts, one_line};
use crate::bundle::inventory::blob_path;
use crate::bundle::{ArchiveFormat, layout};
use crate::chart::folder;
use crate::digest::Digest;
use crate::error::{JobError, Kind};
use crate::event::{Event, Events};
use crate::fetch::{BlobError, Cache, Cached, DownloadClient, Expected, FetchError, StoredFormat};
use crate::image::cosign;
use crate::manifest::Lock;
use crate::manifest::lock::{LockedChart, LockedComponent, LockedFile, LockedPackages};
use crate::quantity::bytes;

const NO_ROOM: &str = "Free some space there, or set KK_CACHE to a directory on another disk.";

/// Fetches the items of a resolution.
pub(super) struct Fetcher<'a> {
    pub client: &'a DownloadClient,
    pub registries: &'a Registries,
    pub cache: &'a Arc<Cache>,
    pub lock_path: &'a Path,
    /// Paths in the manifest are relative to this.
    pub folder: &'a Path,
    /// The contents of the base are not fetched, except image indexes and manifests.
    pub base: Option<&'a DeltaBase>,
    pub concurrency: usize,
    /// Store downloads in the form that they have in a bundle of this format.
    pub staged: Option<ArchiveFormat>,
    /// Write large contents directly to their offsets in this bundle.
    pub placed: Option<&'a PlacedBundle>,
    pub events: &'a Events,
}

/// The result of a completed fetch.
pub(super) struct Fetched {
    pub lock: Lock,
    /// The number of bytes that were not cached before.
    pub bytes: u64,
}

/// One thing to fetch.
#[derive(Clone, Copy)]
pub(super) enum FetchItem<'a> {
    Component(&'a ResolvedComponent),
    File(&'a ResolvedFile),
    Blob(&'a ResolvedBlob),
}

impl FetchItem<'_> {
    pub fn expected(&self) -> Expected {
        match self {
            Self::Component(one) => one.expected.clone(),
            Self::File(one) => one.expected.clone(),
            Self::Blob(one) => Expected { sha256: Some(one.blob.digest), size: Some(one.blob.size) },
        }
    }

    /// Returns the path in the bundle.
    pub fn path(&self) -> String {
        match self {
            Self::Component(one) => one.wanted.path(),
            Self::File(one) => one.carried.what.path(),
            Self::Blob(one) => blob_path(&one.blob.digest),
        }
    }

    /// Returns the media type of a blob.
    pub fn media_type(&self) -> Option<&str> {
        match self {
            Self::Blob(one) => Some(&one.blob.media_type),
            _ => None,
        }
    }

    /// Returns the size in bytes, if known.
    pub fn size(&self) -> Option<u64> {
        match self {
            Self::Component(one) => one.expected.size.or(one.estimate),
            Self::File(one) => one.expected.size.or(one.estimate),
            Self::Blob(one) => Some(one.blob.size),
        }
    }

    /// Whether this is a local file, which is copied instead of downloaded.
    pub fn is_local(&self) -> bool {
        match self {
            Self::Component(one) => one.wanted.local.is_some(),
            Self::File(one) => matches!(one.place, FileLocation::Path(_) | FileLocation::Own(_)),
            Self::Blob(_) => false,
        }
    }

    /// Returns the digest and size if they are known without reading the content. For an extra file, the size reported by a server is not
    /// trusted.
    fn told(&self) -> Option<(Digest, u64)> {
        let size = if let Self::File(one) = self { one.expected.size } else { self.size() };
        Some((self.expected().sha256?, size?))
    }

    fn locked(&self) -> bool {
        match self {
            Self::Component(one) => one.locked,
            Self::File(one) => one.locked,
            Self::Blob(_) => false,
        }
    }

    fn title(&self) -> String {
        match self {
            Self::Component(one) => format!("{} {} for {}", one.wanted.name, one.wanted.version, one.wanted.arch),
            Self::File(one) => one.carried.what.title(),
            Self::Blob(one) => {
                format!("{} of {}", one.blob.digest.hex().get(..12).unwrap_or_default(), one.reference)
            }
        }
    }
}

/// Why one thing could not be fetched.
struct FetchFailure {
    message: String,
    /// A disk error rather than a network error.
    disk: bool,
    /// The upstream content differs from the lock.
    changed: bool,
    /// The failure is transient.
    passing: bool,
}

/// Returns all items of a resolution: components, then files, then blobs.
pub(super) fn items(resolution: &Resolution) -> Vec<FetchItem<'_>> {
    let mut items: Vec<FetchItem<'_>> = resolution.components.iter().map(FetchItem::Component).collect();
    items.extend(resolution.files.iter().map(FetchItem::File));
    items.extend(resolution.blobs.iter().map(FetchItem::Blob));
    items
}

impl Fetcher<'_> {
    pub async fn fetch(&self, resolution: Resolution) -> Result<Fetched, JobError> {
        let items = items(&resolution);
        let (cached, bytes) = self.fetch_all(&items).await?;
        let found: Vec<(Digest, u64)> = cached.iter().map(|one| (one.measured.sha256, one.measured.size)).collect();
        let lock = lock(&resolution, &found);
        Ok(Fetched { lock, bytes })
    }

    /// Returns the lock for a resolution. Fetches only items whose digest and size are unknown.
    pub async fn lock(&self, resolution: Resolution) -> Result<Lock, JobError> {
        let items = items(&resolution);
        let untold: Vec<FetchItem<'_>> = items.iter().filter(|item| item.told().is_none()).copied().collect();
        for item in &untold {
            let message = format!("{}: its digest and size are not published, so it is downloaded.", item.title());
            self.events.emit(Event::Note { message });
        }
        let (cached, _) = self.fetch_all(&untold).await?;
        let mut cached = cached.into_iter();
        let found = items
            .iter()
            .map(|item| item.told().or_else(|| cached.next().map(|one| (one.measured.sha256, one.measured.size))));
        let found: Vec<(Digest, u64)> = found.flatten().collect();
        Ok(lock(&resolution, &found))
    }

    /// Fetches in parallel. Returns the cached contents in item order, and the number of bytes that were not cached before.
    async fn fetch_all(&self, items: &[FetchItem<'_>]) -> Result<(Vec<Cached>, u64), JobError> {
        let missing = self.missing(items)?;
        let total = missing.iter().fold(0u64, |sum, size| sum.saturating_add(*size));
        self.events.emit(Event::BytesTotal { total });
        let copied =
            items.iter().filter(|item| item.is_local()).filter_map(FetchItem::size).fold(0, u64::saturating_add);
        self.room_for(total, copied)?;

        // Largest first, so that no long download runs alone at the end.
        let mut order: Vec<usize> = (0..items.len()).collect();
        order.sort_by_key(|at| std::cmp::Reverse(items[*at].size().unwrap_or(u64::MAX)));
        let failed = AtomicBool::new(false);
        let work = order.into_iter().map(|at| {
            let (item, failed) = (items[at], &failed);
            async move {
                if failed.load(Ordering::Relaxed) {
                    return (at, None);
                }
                let outcome = self.item(item).await;
                failed.fetch_or(outcome.is_err(), Ordering::Relaxed);
                (at, Some(outcome))
            }
        });
        let mut done: Vec<_> = futures::stream::iter(work).buffer_unordered(self.concurrency.max(1)).collect().await;
        done.sort_by_key(|(at, _)| *at);

        let mut failures = Vec::new();
        let mut cached = Vec::new();
        for (_, outcome) in done {
            match outcome {
                Some(Ok(one)) => cached.push(one),
                Some(Err(failure)) => failures.push(failure),
                None => {}
            }
        }
        if !failures.is_empty() {
            return Err(self.error(failures));
        }
        Ok((cached, total))
    }

    /// Returns the sizes of the items that are not cached, once per digest.
    pub fn missing(&self, items: &[FetchItem<'_>]) -> Result<Vec<u64>, JobError> {
        let mut sizes = Vec::new();
        let mut seen: BTreeSet<Digest> = BTreeSet::new();
        for item in items {
            let here = match &item.expected().sha256 {
                Some(digest) => {
                    !seen.insert(*digest)
                        || self.in_base(item).is_some()
                        || self.cache.find(digest).map_err(super::network)?.is_some()
                }
                None => false,
            };
            sizes.extend(item.size().filter(|_| !here && !item.is_local()));
        }
        Ok(sizes)
    }

    /// Checks the free disk space before the download, rather than failing midway.
    fn room_for(&self, total: u64, copied: u64) -> Result<(), JobError> {
        // If the free space is unknown, a full disk shows up later as a write error.
        let Ok(free) = fs4::available_space(self.cache.root()) else { return Ok(()) };
        if free >= total.saturating_add(copied) {
            return Ok(());
        }
        let folder = self.cache.root().display();
        let copied = if copied > 0 { format!(" and {} to be copied", bytes(copied)) } else { String::new() };
        let message =
            format!("{} must be downloaded{copied}, but {folder} has only {} free", bytes(total), bytes(free));
        Err(JobError::new(Kind::Internal, message).hint(NO_ROOM))
    }

    /// Returns the base's entry for an item that need not be fetched.
    pub fn in_base(&self, item: &FetchItem<'_>) -> Option<Cached> {
        // The export itself reads manifests and signatures.
        if matches!(item, FetchItem::Blob(blob) if blob.document || cosign::is_signature(&blob.blob.media_type)) {
            return None;
        }
        self.base?.find(&item.expected().sha256?)
    }

    /// Returns the cache, configured for the form in which this item is stored.
    fn cache_for(&self, item: FetchItem<'_>) -> Arc<Cache> {
        if let Some(place) = self.placed.and_then(|placed| placed.place(&item.path())) {
            return self.cache.at(place);
        }
        match self.staged {
            Some(format) if !layout::is_stored(format, &item.path(), item.media_type()) => {
                self.cache.in_form(StoredFormat::Compressed(format))
            }
            _ => self.cache.clone(),
        }
    }

    async fn item(&self, item: FetchItem<'_>) -> Result<Cached, FetchFailure> {
        if let Some(cached) = self.in_base(&item) {
            return Ok(cached);
        }
        let cache = &self.cache_for(item);
        let outcome = match item {
            FetchItem::Component(one) => match &one.wanted.local {
                Some(path) => self.local(cache, path, &one.expected).await,
                None => self.download(cache, &one.wanted.location.url, &one.expected).await,
            },
            FetchItem::File(one) => self.file(cache, one).await,
            FetchItem::Blob(one) => self.blob(cache, one).await,
        };
        match outcome {
            Ok(cached) => {
                if let FetchItem::File(ResolvedFile {
                    carried: CarriedFile { what: CarriedKind::Chart { name, version }, .. },
                    ..
                }) = item
                    && let Err(error) = charts::check(&cached, name, version)
                {
                    let message = format!("{}: the download is not this chart: {}", item.title(), one_line(&error));
                    return Err(FetchFailure { message, disk: false, changed: false, passing: false });
                }
                if !matches!(item, FetchItem::Blob(_)) {
                    let detail = bytes(cached.measured.size);
                    self.events.emit(Event::ItemDone { title: item.title(), detail });
                }
                Ok(cached)
            }
            Err(error) => {
                let cause = match &error {
                    BlobError::Cache(cause) => Some(cause),
                    _ => None,
                };
                let other_bytes = matches!(
                    cause,
                    Some(FetchError::Digest { .. } | FetchError::Size { .. } | FetchError::TooLong { .. })
                );
                let gone = matches!((&error, item), (BlobError::Registry(error), FetchItem::Blob(one)) if one.locked && error.is_not_found());
                let disk = matches!(cause, Some(FetchError::Disk { .. } | FetchError::Task(_)));
                let passing = match &error {
                    BlobError::Registry(error) => error.is_transient(),
                    BlobError::Cache(error) => error.is_transient(),
                    BlobError::Digest { .. } => false,
                };
                let message = format!("{}: {}", item.title(), one_line(&error));
                Err(FetchFailure { message, disk, changed: gone || item.locked() && other_bytes, passing })
            }
        }
    }

    async fn download(&self, cache: &Arc<Cache>, url: &str, expected: &Expected) -> Result<Cached, BlobError> {
        Ok(self.client.download(cache, url, expected, self.events).await?)
    }

    async fn file(&self, cache: &Arc<Cache>, resolved: &ResolvedFile) -> Result<Cached, BlobError> {
        match &resolved.place {
            FileLocation::Url(url) => self.download(cache, url, &resolved.expected).await,
            FileLocation::Path(path) => self.local(cache, &self.folder.join(path), &resolved.expected).await,
            FileLocation::Own(bytes) => Ok(cache.insert(bytes)?),
            FileLocation::Blob { reference, digest, size } => {
                let (client, repository) = self.registries.client(reference)?;
                cache.blob_from(&client, &repository, digest, *size, self.events).await
            }
        }
    }

    /// Copies a local file or chart directory into the cache.
    async fn local(&self, cache: &Arc<Cache>, path: &Path, expected: &Expected) -> Result<Cached, BlobError> {
        let cached = match path.is_dir() {
            true => self.cache.insert(&pack_folder(path).await?)?,
            false => cache.copy_in(path).await?,
        };
        match expected.sha256 {
            Some(expected) if expected != cached.measured.sha256 => {
                let (url, actual) = (path.display().to_string(), cached.measured.sha256);
                Err(FetchError::Digest { url, expected, actual, html: false }.into())
            }
            _ => Ok(cached),
        }
    }

    async fn blob(&self, cache: &Arc<Cache>, resolved: &ResolvedBlob) -> Result<Cached, BlobError> {
        let (client, repository) = self.registries.client(&resolved.reference)?;
        let digest = &resolved.blob.digest;
        if resolved.document {
            return self.cache.document(&client, &repository, digest).await;
        }
        cache.blob_from(&client, &repository, digest, resolved.blob.size, self.events).await
    }

    fn error(&self, mut failures: Vec<FetchFailure>) -> JobError {
        if let Some(at) = failures.iter().position(|failure| failure.disk) {
            // A disk error fails all running downloads in the same way.
            return JobError::new(Kind::Internal, "some downloads failed")
                .details([failures.swap_remove(at).message])
                .hint(NO_ROOM);
        }
        let changed = failures.iter().any(|failure| failure.changed);
        let passing = failures.iter().any(|failure| failure.passing);
        let mut error = JobError::new(Kind::Network, "some downloads failed")
            .details(failures.into_iter().map(|failure| failure.message));
        if passing {
            error = error.hint("Run the same command again: it continues with what has been downloaded.");
        }
        if !changed {
            return error;
        }
        error.hint(format!(
            "Upstream has other content than {} recorded. Find out why before you accept it with --update-lock.",
            self.lock_path.display()
        ))
    }
}

/// Builds the lock for a resolution; `found` has the digests and sizes in item order.
pub(super) fn lock(resolution: &Resolution, found: &[(Digest, u64)]) -> Lock {
    let (components, rest) = found.split_at(resolution.components.len().min(found.len()));
    let components = resolution.components.iter().zip(components).map(|(resolved, (sha256, size))| LockedComponent {
        name: resolved.wanted.name.clone(),
        version: resolved.wanted.version.clone(),
        arch: resolved.wanted.arch.clone(),
        url: resolved.wanted.location.url.clone(),
        sha256: *sha256,
        size: *size,
        checksum_source: resolved.source,
    });
    let (mut files, mut charts, mut packages) = (Vec::new(), Vec::new(), Vec::new());
    for (resolved, (sha256, size)) in resolution.files.iter().zip(rest) {
        let (source, checksum_source) = (resolved.carried.origin.text().to_owned(), resolved.source);
        let (sha256, size) = (*sha256, *size);
        match resolved.carried.what.clone() {
            CarriedKind::File { name } => files.push(LockedFile { name, source, sha256, size, checksum_source }),
            CarriedKind::Packages { id, version, arch } => {
                packages.push(LockedPackages { id, version, arch, source, sha256, size, checksum_source });
            }
            CarriedKind::Chart { name, version } => {
                let url = match (&resolved.carried.origin, &resolved.place) {
                    (FileOrigin::Repository(_), FileLocation::Url(url)) => url.clone(),
                    _ => String::new(),
                };
                charts.push(LockedChart { name, version, source, url, sha256, size, checksum_source });
            }
        }
    }
    let blobs = resolution.blobs.iter().map(|resolved| resolved.blob.clone());
    Lock::new(components.collect(), files, resolution.images.clone(), blobs.collect()).with(charts, packages)
}

async fn pack_folder(path: &Path) -> Result<Vec<u8>, BlobError> {
    let folder = path.to_owned();
    let packing = tokio::task::spawn_blocking(move || folder::pack(&folder)).await.map_err(FetchError::Task)?;
    Ok(packing.map_err(FetchError::local(path))?)
}
