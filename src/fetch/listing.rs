//! Lists the content of a cache and selects what to prune.

use std::fs;
use std::io;
use std::path::{Path, PathBuf};
use std::time::{Duration, SystemTime};

use serde::Serialize;

use super::part::PartNote;
use super::validators::{WholeFileNote, note_path};
use super::{Cache, FetchError, exports};
use crate::digest::{Digest, Measured};

/// A listing of a cache directory. It is read without a lock, so it may be out of date.
#[derive(Clone, Debug, Default)]
pub struct CacheListing {
    /// Complete files, most recently used first.
    pub files: Vec<CacheEntry>,
    /// Incomplete downloads.
    pub parts: Vec<PartialDownload>,
    /// Digests of the inventories that were exported.
    pub exports: Vec<Digest>,
}

/// A complete file in the cache.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CacheEntry {
    pub digest: Digest,
    /// Bytes.
    pub size: u64,
    /// When an export last used it.
    pub used: SystemTime,
    /// The content is in a bundle that is hard-linked to an output, so evicting it frees no space.
    pub in_output: bool,
}

/// A download that is not complete.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PartialDownload {
    pub path: PathBuf,
    /// Bytes received.
    pub size: u64,
    /// When the last bytes were received.
    pub used: SystemTime,
}

/// Limits for pruning a cache.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub struct CacheLimits {
    /// Remove files that have been unused for longer than this.
    pub older_than: Option<Duration>,
    /// Remove the least recently used files until at most this many bytes remain.
    pub max_size: Option<u64>,
}

impl CacheListing {
    /// Lists a cache directory. A missing directory counts as empty.
    pub fn read(root: &Path) -> Result<Self, FetchError> {
        let mut stock = Self::default();
        for (path, metadata) in entries(&root.join("blobs/sha256"))? {
            let name = path.file_name().and_then(|name| name.to_str()).unwrap_or_default();
            let Ok(digest) = Digest::from_hex(name) else { continue };
            let noted = fs::metadata(note_path(&path)).and_then(|note| note.modified());
            let used = noted.or_else(|_| metadata.modified()).unwrap_or(SystemTime::UNIX_EPOCH);
            stock.files.push(CacheEntry { digest, size: metadata.len(), used, in_output: false });
        }
        let in_bundles = WholeFileNote::in_bundles(root)?.into_iter();
        stock.files.extend(in_bundles.map(|(note, used)| {
            let Measured { sha256: digest, size, .. } = note.measured;
            CacheEntry { digest, size, used, in_output: note.place.is_some_and(|place| place.is_in_output(root)) }
        }));
        for (path, metadata) in entries(&root.join("parts"))? {
            let used = metadata.modified().unwrap_or(SystemTime::UNIX_EPOCH);
            let size = PartNote::read(&path).map_or(metadata.len(), |note| note.arrived);
            stock.parts.push(PartialDownload { path, size, used });
        }
        for (path, _) in entries(&root.join(exports::FOLDER))? {
            let name = path.file_stem().and_then(|name| name.to_str()).unwrap_or_default();
            stock.exports.extend(Digest::from_hex(name));
        }
        stock.files.sort_by(|one, other| (other.used, &one.digest).cmp(&(one.used, &other.digest)));
        stock.parts.sort_by(|one, other| one.path.cmp(&other.path));
        stock.exports.sort();
        Ok(stock)
    }

    /// Bytes of all files and parts.
    pub fn size(&self) -> u64 {
        let sizes = self.files.iter().map(|file| file.size).chain(self.parts.iter().map(|part| part.size));
        sizes.fold(0, u64::saturating_add)
    }

    /// Returns the size of the files that are also in outputs. That space is freed once the user deletes the outputs.
    pub fn in_outputs(&self) -> u64 {
        self.files.iter().filter(|file| file.in_output).map(|file| file.size).fold(0, u64::saturating_add)
    }

    /// Returns what to remove to meet the limits. Without limits, that is everything except the export records, which are small and tell
    /// later exports what a site has.
    pub fn beyond(&self, limits: &CacheLimits, now: SystemTime) -> Self {
        if limits.older_than.is_none() && limits.max_size.is_none() {
            return Self { exports: Vec::new(), ..self.clone() };
        }
        let old = |used: SystemTime| {
            limits.older_than.is_some_and(|limit| now.duration_since(used).is_ok_and(|age| age > limit))
        };
        let mut left = limits.max_size.unwrap_or(u64::MAX);
        let mut gone = Self::default();
        // Files are sorted newest first, so the least recently used ones exceed the limit.
        for file in &self.files {
            match left.checked_sub(file.size).filter(|_| !old(file.used)) {
                Some(rest) => left = rest,
                None => {
                    gone.files.push(file.clone());
                    left = if old(file.used) { left } else { 0 };
                }
            }
        }
        for part in &self.parts {
            match left.checked_sub(part.size).filter(|_| !old(part.used)) {
                Some(rest) => left = rest,
                None => gone.parts.push(part.clone()),
            }
        }
        gone
    }
}

impl Cache {
    /// Removes these files and partial downloads. The open cache is locked, so no export can be using them.
    pub fn remove(&self, gone: &CacheListing) -> Result<(), FetchError> {
        gone.files.iter().try_for_each(|file| self.evict(&file.digest))?;
        for part in &gone.parts {
            match fs::remove_file(&part.path) {
                Err(error) if error.kind() != io::ErrorKind::NotFound => {
                    return Err(FetchError::disk(&part.path, "cannot be removed")(error));
                }
                _ => {}
            }
        }
        self.free_bundles()
    }
}

/// Lists the files in a directory. Empty if the directory does not exist.
pub(super) fn entries(folder: &Path) -> Result<Vec<(PathBuf, fs::Metadata)>, FetchError> {
    let listing = match fs::read_dir(folder) {
        Ok(listing) => listing,
        Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(Vec::new()),
        Err(error) => return Err(FetchError::disk(folder, "cannot be read")(error)),
    };
    // Skip entries that a running export removes in the meantime.
    let files = listing.flatten().filter_map(|entry| Some((entry.path(), entry.metadata().ok()?)));
    Ok(files.filter(|(_, metadata)| metadata.is_file()).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    const DAY: Duration = Duration::from_secs(86_400);

    fn held(days: &[u32], now: SystemTime) -> CacheListing {
        let files = days.iter().map(|days| CacheEntry {
            digest: Digest::of(&days.to_le_bytes()),
            size: 100,
            used: now.checked_sub(*days * DAY).unwrap(),
            in_output: false,
        });
        CacheListing { files: files.collect(), ..CacheListing::default() }
    }

    fn gone(stock: &CacheListing, limits: CacheLimits, now: SystemTime) -> Vec<u64> {
        let gone = stock.beyond(&limits, now);
        gone.files.iter().map(|file| now.duration_since(file.used).unwrap().as_secs() / 86_400).collect()
    }

    #[test]
    fn what_was_used_longest_ago_goes_first() {
        let now = SystemTime::now();
        let stock = held(&[0, 3, 9, 40], now);
        let limits = |days: Option<u32>, max_size| CacheLimits { older_than: days.map(|days| days * DAY), max_size };
        assert_eq!(gone(&stock, limits(None, None), now), [0, 3, 9, 40]);
        assert_eq!(gone(&stock, limits(Some(8), None), now), [9, 40]);
        assert_eq!(gone(&stock, limits(None, Some(250)), now), [9, 40]);
        assert_eq!(gone(&stock, limits(Some(30), Some(100)), now), [3, 9, 40]);
        assert_eq!(gone(&stock, limits(Some(90), Some(400)), now), [0u64; 0]);
    }

    #[tokio::test]
    async fn a_cache_tells_what_it_holds_and_lets_it_go() {
        let folder = tempfile::tempdir().unwrap();
        assert_eq!(CacheListing::read(&folder.path().join("none")).unwrap().size(), 0);
        let cache = Cache::open(folder.path().to_owned(), &crate::event::silent()).await.unwrap();
        cache.insert(b"hello").unwrap();
        cache.part("ab", true).unwrap().append(b"beg").unwrap();
        let stock = CacheListing::read(folder.path()).unwrap();
        assert_eq!((stock.files.len(), stock.parts.len(), stock.size()), (1, 1, 8));
        assert_eq!(stock.files[0].digest, Digest::of(b"hello"));
        cache.remove(&stock).unwrap();
        assert_eq!(CacheListing::read(folder.path()).unwrap().size(), 0);
    }
}
