//! Scans the layers and files of a bundle in parallel, each once, and caches the results.

use std::collections::BTreeMap;
use std::io::{self, Read};
use std::path::{Path, PathBuf};
use std::sync::Mutex;
use std::sync::atomic::{AtomicUsize, Ordering};

use super::coverage;
use super::layer::{self, LayerScan};
use crate::bundle::Inventory;
use crate::digest::Digest;
use crate::disk::{self, DocumentKind, FileAccess};
use crate::event::{Event, Events};

/// One disk cannot keep more threads busy.
const MOST_THREADS: usize = 16;

/// Scans of layers and files, by digest.
pub type Scans = BTreeMap<Digest, LayerScan>;

/// Opens a layer.
pub type OpenLayer<'a> = dyn Fn(&Digest) -> io::Result<Box<dyn Read + Send>> + Sync + 'a;

/// Scans layers.
pub struct Scanner<'a> {
    pub open: &'a OpenLayer<'a>,
    /// The cache directory for scan results, if any.
    pub kept: Option<PathBuf>,
    pub missing: MissingContent,
    pub events: &'a Events,
}

/// What a scan does if content is missing, such as that of a delta bundle's base.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MissingContent {
    /// A layer is an error. A file is skipped, because an export did not need the files of its base in earlier releases.
    FailForLayers,
    /// The SBOM reports it as unread.
    Skip,
}

impl MissingContent {
    fn skips(self, job: &Job<'_>) -> bool {
        self == Self::Skip || job.media_type.is_none()
    }
}

/// Whether this cache directory has a scan result for the layer.
pub fn is_kept(folder: &Path, layer: &Digest) -> bool {
    note(folder, layer).is_file()
}

fn note(folder: &Path, layer: &Digest) -> PathBuf {
    folder.join(layer::REVISION.to_string()).join(format!("{}.json", layer.hex()))
}

/// A layer to read.
struct Job<'a> {
    digest: Digest,
    /// `None` for a file of the bundle.
    media_type: Option<&'a str>,
    size: u64,
}

impl Scanner<'_> {
    /// Scans every layer of every image. Fails if a layer cannot be opened. An invalid layer is only recorded in its scan.
    pub fn scan(&self, inventory: &Inventory) -> io::Result<Scans> {
        let mut scans = Scans::new();
        let mut jobs = Vec::new();
        for job in jobs_of(inventory) {
            match self.recall(&job.digest) {
                Some(scan) => drop(scans.insert(job.digest, scan)),
                None => jobs.push(job),
            }
        }
        // Largest first, so that no long job is left for the end.
        jobs.sort_by_key(|job| std::cmp::Reverse(job.size));
        self.events.emit(Event::BytesTotal { total: jobs.iter().fold(0, |sum, job| sum.saturating_add(job.size)) });
        let threads = std::thread::available_parallelism().map_or(1, |count| count.get()).min(MOST_THREADS);
        let (next, done) = (AtomicUsize::new(0), Mutex::new(scans));
        let failed = Mutex::new(None);
        std::thread::scope(|scope| {
            for _ in 0..threads.min(jobs.len()) {
                scope.spawn(|| {
                    while let Some(job) = jobs.get(next.fetch_add(1, Ordering::Relaxed)) {
                        match self.one(job) {
                            Ok(scan) => drop(locked(&done).insert(job.digest, scan)),
                            Err(error) if error.kind() == io::ErrorKind::NotFound && self.missing.skips(job) => {}
                            Err(error) => {
                                locked(&failed).get_or_insert(error);
                                return;
                            }
                        }
                    }
                });
            }
        });
        let failed = locked(&failed).take();
        failed.map_or_else(|| Ok(done.into_inner().unwrap_or_else(|poisoned| poisoned.into_inner())), Err)
    }

    fn one(&self, job: &Job<'_>) -> io::Result<LayerScan> {
        let mut layer = Counted { source: (self.open)(&job.digest)?, events: self.events, failed: None };
        let scan = match job.media_type {
            Some(media_type) => layer::scan(&mut layer, media_type),
            None => layer::scan_file(&mut layer),
        };
        // Completes the progress. An error is kept in `failed`.
        let _ = io::copy(&mut layer, &mut io::sink());
        if let Some(error) = layer.failed {
            return Err(error);
        }
        self.keep(&job.digest, &scan);
        Ok(scan)
    }

    fn note(&self, digest: &Digest) -> Option<PathBuf> {
        Some(note(self.kept.as_ref()?, digest))
    }

    fn recall(&self, digest: &Digest) -> Option<LayerScan> {
        serde_json::from_slice(&disk::read(&self.note(digest)?, DocumentKind::Scan).ok()?).ok()
    }

    /// Caches a scan result. Best effort: without it, the layer is scanned again.
    fn keep(&self, digest: &Digest, scan: &LayerScan) {
        let write = |path: &Path| {
            disk::own_folder(path.parent()?, FileAccess::Readable).ok()?;
            disk::replace(path, &serde_json::to_vec(scan).ok()?, FileAccess::Readable).ok()
        };
        let _ = self.note(digest).map(|path| write(&path));
    }
}

/// Lists each layer and each file once. A platform's first blob is its config.
fn jobs_of(inventory: &Inventory) -> Vec<Job<'_>> {
    let layers: std::collections::BTreeSet<Digest> = inventory
        .images
        .iter()
        .flat_map(|image| &image.platforms)
        .flat_map(|platform| platform.blobs.iter().skip(1))
        .copied()
        .collect();
    let blobs = inventory.blobs.iter().filter(|blob| layers.contains(&blob.digest));
    let blobs = blobs.map(|blob| Job { digest: blob.digest, media_type: Some(&blob.media_type), size: blob.size });
    let is_chart = |path: &str| inventory.charts.iter().any(|chart| chart.entry.path == path);
    let files = inventory.entries().filter(|entry| coverage::may_have_packages(&entry.path) && !is_chart(&entry.path));
    let files = files.map(|entry| Job { digest: entry.sha256, media_type: None, size: entry.size });
    let jobs: BTreeMap<Digest, Job<'_>> = files.chain(blobs).map(|job| (job.digest, job)).collect();
    jobs.into_values().collect()
}

fn locked<T>(mutex: &Mutex<T>) -> std::sync::MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(|poisoned| poisoned.into_inner())
}

/// Reports progress, and keeps read errors of the source separate from errors in its content.
struct Counted<'a> {
    source: Box<dyn Read + Send>,
    events: &'a Events,
    failed: Option<io::Error>,
}

impl Read for Counted<'_> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        match self.source.read(buffer) {
            Ok(count) => {
                self.events.emit(Event::BytesMoved { bytes: count as u64 });
                Ok(count)
            }
            Err(error) if error.kind() == io::ErrorKind::Interrupted => Err(error),
            Err(error) => {
                let copy = io::Error::new(error.kind(), error.to_string());
                self.failed.get_or_insert(error);
                Err(copy)
            }
        }
    }
}
