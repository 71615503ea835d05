//! The cache of what was fetched, by content: an export that was interrupted, or the next release's, fetches only what
//! it does not have yet.
//!
//! ```text
//! blobs/sha256/<hex>       complete, and checked before it got this name
//! blobs/sha256/<hex>.b3    its BLAKE3 digest and its size, so that SHA-256 is never taken a second time
//! parts/<key>              what has arrived of a download
//! records/<key>            what is known about the address: validators, and the digest of the last whole download
//! exports/<hex>.json       inventories of the bundles that were made; see super::exports
//! bundles/                 bundles that exports wrote here, and what is in them alone; see super::bundles
//! lock                     held by the process that writes here
//! ```
//!
//! Nothing here is synced to disk: that would cost as much as the bundle itself. What a loss of power tears is seen by its
//! size, or by its BLAKE3 digest when it is packed, and fetched again by that same export.

use std::collections::{HashMap, HashSet};
use std::env;
use std::fs::{self, File, TryLockError};
use std::io::{self, Read, Seek, SeekFrom};
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, SystemTime};

use tokio::sync::OwnedMutexGuard;

use super::FetchError;
use super::bundles::BundlePlace;
use super::part::{PartNote, PartialFile};
use super::validators::{StoredFormat, WholeFileNote, note_path};
use crate::bundle::compressed_blob::CompressedBlob;
use crate::digest::{Digest, Measured};
use crate::disk::{self, DocumentKind, FileAccess};
use crate::event::{Event, Events};

/// A cache that only this process writes to. Clones share the same cache.
#[derive(Clone, Debug)]
pub struct Cache {
    root: PathBuf,
    /// The format in which new content is stored.
    form: StoredFormat,
    /// Where new content is stored; `None` for a separate file.
    place: Option<BundlePlace>,
    /// The digests that this process computed itself.
    measured: Arc<Mutex<HashSet<Digest>>>,
    /// Held while an entry and its note are read or changed, because two URLs may have the same content.
    entries: Arc<Mutex<()>>,
    /// Downloads in progress, by key.
    flights: Arc<Mutex<HashMap<String, Arc<tokio::sync::Mutex<()>>>>>,
    /// Held for as long as the cache is open.
    _lock: Arc<File>,
}

/// A cached file with its digests and size.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cached {
    pub path: PathBuf,
    pub measured: Measured,
    pub form: StoredFormat,
    /// The location of the content, if the file is a bundle.
    pub place: Option<BundlePlace>,
}

impl Cached {
    /// Returns an entry for known content that is stored elsewhere and cannot be opened.
    pub fn elsewhere(measured: Measured) -> Self {
        Self { path: PathBuf::new(), measured, form: StoredFormat::Plain, place: None }
    }

    /// Whether the content has a local file.
    pub fn is_here(&self) -> bool {
        !self.path.as_os_str().is_empty()
    }

    /// Whether the file contains exactly this content, uncompressed.
    pub fn is_plain(&self) -> bool {
        self.is_here() && self.form == StoredFormat::Plain && self.place.is_none()
    }

    /// Opens the content, in whichever format it is stored.
    pub fn open(&self) -> io::Result<Box<dyn Read + Send>> {
        match (&self.place, self.form) {
            (Some(place), _) => {
                let mut file = disk::open(&self.path)?;
                file.seek(SeekFrom::Start(place.offset))?;
                Ok(Box::new(file.take(self.measured.size)))
            }
            (None, StoredFormat::Plain) => Ok(Box::new(disk::open(&self.path)?)),
            (None, StoredFormat::Compressed(format)) => {
                Ok(Box::new(CompressedBlob::open(&self.path, format)?.content(self.measured.size)))
            }
        }
    }
}

impl Cache {
    /// Returns the default cache directory: `export` under `$KK_CACHE`, or else under `kk` in the user's cache directory. `None` if neither
    /// is known.
    pub fn default_root() -> Option<PathBuf> {
        let set = |name| env::var_os(name).filter(|value| !value.is_empty()).map(PathBuf::from);
        let own = set("KK_CACHE");
        let user = || set("XDG_CACHE_HOME").or_else(|| set("HOME").map(|home| home.join(".cache")));
        own.or_else(|| user().map(|folder| folder.join("kk"))).map(|folder| folder.join("export"))
    }

    /// Opens the cache, and waits while another process uses it.
    pub async fn open(root: PathBuf, events: &Events) -> Result<Self, FetchError> {
        for folder in ["blobs/sha256", "parts", "records"] {
            let folder = root.join(folder);
            disk::own_folder(&folder, FileAccess::Readable).map_err(FetchError::disk(&folder, "cannot be created"))?;
        }
        let path = root.join("lock");
        let lock = disk::resume(&path, FileAccess::Readable).map_err(FetchError::disk(&path, "cannot be opened"))?;
        let mut told = false;
        loop {
            match lock.try_lock() {
                Ok(()) => {
                    let (entries, flights, measured) = (Arc::default(), Arc::default(), Arc::default());
                    let (form, place, lock) = (StoredFormat::Plain, None, Arc::new(lock));
                    return Ok(Self { root, form, place, measured, entries, flights, _lock: lock });
                }
                Err(TryLockError::Error(error)) => return Err(FetchError::disk(&path, "cannot be locked")(error)),
                Err(TryLockError::WouldBlock) => {}
            }
            if !told {
                let message = format!("Another export uses the cache {}; waiting for it to finish.", root.display());
                events.emit(Event::Note { message });
                told = true;
            }
            tokio::time::sleep(Duration::from_millis(200)).await;
        }
    }

    /// Returns a view of the cache that stores new content in this format.
    pub fn in_form(&self, form: StoredFormat) -> Arc<Self> {
        Arc::new(Self { form, ..self.clone() })
    }

    /// Returns a view of the cache that stores new content at this location in a bundle.
    pub fn at(&self, place: BundlePlace) -> Arc<Self> {
        Arc::new(Self { place: Some(place), ..self.clone() })
    }

    /// Whether this process hashed the content itself, so that only a faulty disk can have changed it.
    pub fn has_measured(&self, digest: &Digest) -> bool {
        self.measured.lock().unwrap_or_else(PoisonError::into_inner).contains(digest)
    }

    pub fn root(&self) -> &Path {
        &self.root
    }

    /// Returns the file with this digest, if it is complete.
    pub fn find(&self, digest: &Digest) -> Result<Option<Cached>, FetchError> {
        let _held = self.hold();
        self.entry(digest)
    }

    fn entry(&self, digest: &Digest) -> Result<Option<Cached>, FetchError> {
        let path = self.blob(digest);
        let length = match fs::metadata(&path) {
            Ok(metadata) => metadata.len(),
            Err(error) if error.kind() == io::ErrorKind::NotFound => return self.entry_in_bundle(digest),
            Err(error) => return Err(FetchError::disk(&path, "cannot be read")(error)),
        };
        match self.note(digest).filter(|noted| noted.length == length && noted.place.is_none()) {
            Some(note) => Ok(Some(self.cached(note))),
            // Truncated by a full disk or by hand, so fetch it again.
            None => self.drop_entry(digest).map(|()| None),
        }
    }

    fn entry_in_bundle(&self, digest: &Digest) -> Result<Option<Cached>, FetchError> {
        let Some(note) = self.note(digest) else { return Ok(None) };
        let Some(place) = &note.place else { return Ok(None) };
        let end = place.offset.saturating_add(note.length);
        match fs::metadata(self.bundle_path(place)) {
            Ok(bundle) if bundle.len() >= end => Ok(Some(self.cached(note))),
            // The user removed or truncated the bundle.
            _ => self.drop_entry(digest).map(|()| None),
        }
    }

    fn cached(&self, note: WholeFileNote) -> Cached {
        let WholeFileNote { measured, form, place, .. } = note;
        let path = place.as_ref().map_or_else(|| self.blob(&measured.sha256), |place| self.bundle_path(place));
        Cached { path, measured, form, place }
    }

    /// Marks the file with this digest as just used, so that it is not pruned by age.
    pub fn touch(&self, digest: &Digest) {
        let note = disk::open_own(&note_path(&self.blob(digest)));
        // If this fails, the file is at worst pruned and fetched again.
        let _ = note.and_then(|note| note.set_modified(SystemTime::now()));
    }

    /// Returns the note for this digest, even if the file is missing.
    pub(super) fn note(&self, digest: &Digest) -> Option<WholeFileNote> {
        WholeFileNote::read(&disk::read_text(&note_path(&self.blob(digest)), DocumentKind::Note).ok()?, digest)
    }

    /// Removes the file with this digest from the cache.
    pub fn evict(&self, digest: &Digest) -> Result<(), FetchError> {
        let _held = self.hold();
        self.drop_entry(digest)
    }

    fn drop_entry(&self, digest: &Digest) -> Result<(), FetchError> {
        let path = self.blob(digest);
        for path in [note_path(&path), path] {
            match fs::remove_file(&path) {
                Err(error) if error.kind() != io::ErrorKind::NotFound => {
                    return Err(FetchError::disk(&path, "cannot be removed")(error));
                }
                _ => {}
            }
        }
        Ok(())
    }

    /// Stores bytes from memory.
    pub fn insert(&self, bytes: &[u8]) -> Result<Cached, FetchError> {
        let measured = Measured::of(bytes);
        let _held = self.hold();
        if let Some(cached) = self.entry(&measured.sha256)? {
            return Ok(cached);
        }
        let path = self.part_path(&measured.sha256.hex());
        write_whole(&path, bytes)?;
        let length = measured.size;
        self.adopt(&path, WholeFileNote { measured, form: StoredFormat::Plain, length, place: None })
    }

    /// Locks this download key, waiting for any other download of it. After waiting, the caller must look for the file again.
    pub(super) async fn flight(&self, key: &str) -> OwnedMutexGuard<()> {
        let flight = {
            let mut flights = self.flights.lock().unwrap_or_else(PoisonError::into_inner);
            flights.entry(key.to_owned()).or_default().clone()
        };
        flight.lock_owned().await
    }

    /// Opens the partial download with this key (hex digits).
    ///
    /// `checked_later` means that the complete file will be checked against a known digest. Otherwise, bytes that a power loss may have
    /// kept from reaching the disk are discarded.
    pub fn part(&self, key: &str, checked_later: bool) -> Result<PartialFile, FetchError> {
        if self.form != StoredFormat::Plain {
            return PartialFile::open(self.part_path(&format!("{key}.frames")), checked_later, self.form);
        }
        // Resume a started download in its existing location.
        let (own, placed) = (self.part_path(key), self.part_path(&format!("{key}.place")));
        let begun = PartNote::read(&placed).map(|note| note.place);
        let place = begun.filter(|place| self.bundle_path(place).exists());
        if let Some(place) = place.or_else(|| self.place.clone().filter(|_| !own.exists())) {
            match PartialFile::open_in_bundle(placed.clone(), &self.bundle_path(&place), place, checked_later) {
                Ok(part) => return Ok(part),
                // Fall back to a separate file, which is packed later.
                Err(error) => log::debug!("{}: {error}", placed.display()),
            }
        }
        PartialFile::open(own, checked_later, self.form)
    }

    /// Stores the output of `write`. The same name (any text) must mean the same content. The leftover of an interrupted run is rewritten.
    pub fn keep<E>(
        &self,
        name: &str,
        write: impl FnOnce(&mut PartialFile) -> Result<(), E>,
    ) -> Result<Result<Cached, E>, FetchError> {
        let mut part = self.part(&Digest::of(name.as_bytes()).hex(), false)?;
        part.restart()?;
        match write(&mut part) {
            Ok(()) => self.complete(part).map(Ok),
            Err(error) => Ok(Err(error)),
        }
    }

    /// Moves a completed download into the cache. If another URL has delivered the same bytes in the meantime, keeps that file, because it
    /// may be in use.
    pub fn complete(&self, part: PartialFile) -> Result<Cached, FetchError> {
        let (path, note) = part.finish()?;
        let _held = self.hold();
        match self.entry(&note.measured.sha256)? {
            None => self.adopt(&path, note),
            Some(cached) => {
                fs::remove_file(&path).map_err(FetchError::disk(&path, "cannot be removed"))?;
                Ok(cached)
            }
        }
    }

    fn hold(&self) -> MutexGuard<'_, ()> {
        self.entries.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Returns the path of the download record for this key.
    pub(super) fn record_path(&self, key: &str) -> PathBuf {
        self.root.join("records").join(key)
    }

    fn part_path(&self, key: &str) -> PathBuf {
        self.root.join("parts").join(key)
    }

    pub(super) fn blob(&self, digest: &Digest) -> PathBuf {
        self.root.join("blobs/sha256").join(digest.hex())
    }

    /// Writes the note first: a cached file without a note would have to be fetched again.
    fn adopt(&self, whole: &Path, note: WholeFileNote) -> Result<Cached, FetchError> {
        let path = self.blob(&note.measured.sha256);
        write_whole(&note_path(&path), note.text().as_bytes())?;
        // Content in a bundle is already in place, and `whole` is only its progress note.
        let placed = if note.place.is_some() { fs::remove_file(whole) } else { fs::rename(whole, &path) };
        placed.map_err(FetchError::disk(&path, "cannot be put in place"))?;
        self.measured.lock().unwrap_or_else(PoisonError::into_inner).insert(note.measured.sha256);
        Ok(self.cached(note))
    }
}

/// Writes a small file atomically.
pub(super) fn write_whole(path: &Path, bytes: &[u8]) -> Result<(), FetchError> {
    disk::replace(path, bytes, FileAccess::Readable).map_err(FetchError::disk(path, "cannot be written"))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::event::silent;

    #[tokio::test]
    async fn what_was_inserted_is_found_again_and_what_was_cut_is_not() {
        let folder = tempfile::tempdir().unwrap();
        let cache = Cache::open(folder.path().join("cache"), &silent()).await.unwrap();
        let digest = Digest::of(b"hello");
        assert_eq!(cache.find(&digest).unwrap(), None);
        let cached = cache.insert(b"hello").unwrap();
        assert_eq!(cache.find(&digest).unwrap(), Some(cached.clone()));
        assert_eq!(fs::read(&cached.path).unwrap(), b"hello");

        fs::write(&cached.path, b"hell").unwrap();
        assert_eq!(cache.find(&digest).unwrap(), None);
        assert!(!cached.path.exists());
    }

    #[tokio::test]
    async fn a_part_is_continued_and_becomes_a_file() {
        let folder = tempfile::tempdir().unwrap();
        let cache = Cache::open(folder.path().to_owned(), &silent()).await.unwrap();
        let mut part = cache.part("ab", true).unwrap();
        part.append(b"hel").unwrap();
        drop(part);
        let mut part = cache.part("ab", true).unwrap();
        assert_eq!(part.len(), 3);
        part.append(b"lo").unwrap();
        let cached = cache.complete(part).unwrap();
        assert_eq!(cached.measured.sha256, Digest::of(b"hello"));
        assert_eq!(cache.find(&Digest::of(b"hello")).unwrap(), Some(cached));
        assert_eq!(cache.part("ab", true).unwrap().len(), 0);
    }

    #[tokio::test]
    async fn two_addresses_may_bring_the_same_bytes_at_once() {
        let folder = tempfile::tempdir().unwrap();
        let cache = Cache::open(folder.path().to_owned(), &silent()).await.unwrap();
        for round in 0..40 {
            let bytes = format!("round {round}");
            let bring = |key: String| {
                let mut part = cache.part(&key, true).unwrap();
                part.append(bytes.as_bytes()).unwrap();
                cache.complete(part).unwrap()
            };
            let bring = &bring;
            std::thread::scope(|scope| {
                let flights: Vec<_> = (0..4).map(|n| scope.spawn(move || bring(format!("{round:x}a{n}")))).collect();
                for flight in flights {
                    let cached = flight.join().unwrap();
                    assert_eq!(fs::read(&cached.path).unwrap(), bytes.as_bytes());
                }
            });
        }
        assert_eq!(fs::read_dir(folder.path().join("parts")).unwrap().count(), 0);
    }

    #[tokio::test]
    async fn only_one_process_writes() {
        let folder = tempfile::tempdir().unwrap();
        let first = Cache::open(folder.path().to_owned(), &silent()).await.unwrap();
        let events = silent();
        let second = Cache::open(folder.path().to_owned(), &events);
        assert!(tokio::time::timeout(Duration::from_millis(300), second).await.is_err());
        drop(first);
        Cache::open(folder.path().to_owned(), &silent()).await.unwrap();
    }
}
