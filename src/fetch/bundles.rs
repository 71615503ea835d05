//! Bundles in the cache. An export that has to download most of its content writes it where it will be in the bundle, once. The
//! output is then another name of that file (a hard link), and later exports read the same bytes from the cache.
//!
//! ```text
//! bundles/<name>        a bundle, whole or as far as it has arrived
//! bundles/unfinished    which of them is not whole yet, and of which layout it is
//! ```
//!
//! Only the unfinished bundle is ever written to: every other one may be a file of the user's too.

use std::collections::BTreeMap;
use std::fs::{self, File};
use std::io;
use std::os::unix::fs::MetadataExt;
use std::path::{Path, PathBuf};
use std::time::SystemTime;

use rustix::fs::{FallocateFlags, fallocate};

use super::cache::write_whole;
use super::part::PartNote;
use super::validators::WholeFileNote;
use super::{Cache, FetchError};
use crate::digest::Digest;
use crate::disk::{self, DocumentKind, FileAccess};

/// The cache subdirectory for bundles.
const FOLDER: &str = "bundles";

/// The note file that names the unfinished bundle.
const UNFINISHED: &str = "unfinished";

/// Disk space is freed in holes of this size.
const HOLE: u64 = 1 << 20;

/// The location of content inside a bundle in the cache.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BundlePlace {
    /// The name of the bundle's file.
    pub bundle: String,
    /// Offset of the first content byte.
    pub offset: u64,
}

impl BundlePlace {
    /// Parses the fields of a note. A name must be hex digits, which prevents path traversal.
    pub(super) fn read(bundle: &str, offset: &str) -> Option<Self> {
        let is_name = !bundle.is_empty() && bundle.bytes().all(|byte| byte.is_ascii_hexdigit());
        is_name.then(|| Some(Self { bundle: bundle.to_owned(), offset: offset.parse().ok()? })).flatten()
    }

    /// Whether the bundle in the cache at `root` has another hard link, so that the cache shares its disk space.
    pub(super) fn is_in_output(&self, root: &Path) -> bool {
        root.join(FOLDER).join(&self.bundle).metadata().is_ok_and(|found| found.nlink() > 1)
    }
}

/// A bundle that is being written in the cache.
#[derive(Clone, Debug)]
pub struct UnfinishedBundle {
    name: String,
    path: PathBuf,
}

impl UnfinishedBundle {
    /// Returns the location at this offset in the bundle.
    pub fn at(&self, offset: u64) -> BundlePlace {
        BundlePlace { bundle: self.name.clone(), offset }
    }

    pub fn path(&self) -> &Path {
        &self.path
    }
}

impl Cache {
    /// Whether a cache file can be hard-linked to `output`: both must be on one file system that supports hard links. Removes the leftover
    /// of an interrupted run at the output.
    pub fn can_share_with(&self, output: &Path) -> bool {
        let folder = self.root().join(FOLDER);
        let (one, other) = (folder.join("try"), folder.join("try.link"));
        let mut part = output.as_os_str().to_owned();
        part.push(".part");
        let part = PathBuf::from(part);
        // Linking also fails across bind mounts of one file system, so the only reliable test is to try.
        let tried = disk::own_folder(&folder, FileAccess::Readable)
            .and_then(|()| remove(&one).and_then(|()| remove(&other)))
            .and_then(|()| disk::clear(&part))
            .and_then(|()| disk::create_new(&one, FileAccess::Readable))
            .and_then(|_| fs::hard_link(&one, &other))
            .and_then(|()| fs::remove_file(&one))
            .and_then(|()| fs::rename(&other, &part))
            .and_then(|()| fs::remove_file(&part));
        if tried.is_err() {
            let _ = remove(&one).and_then(|()| remove(&other));
        }
        tried.is_ok()
    }

    /// Whether an interrupted export left a bundle of any layout.
    pub fn has_unfinished(&self) -> bool {
        self.unfinished_path().exists()
    }

    /// Returns the bundle of this layout that an interrupted export left, if any.
    pub fn unfinished(&self, layout: &Digest) -> Option<UnfinishedBundle> {
        let noted = disk::read_text(&self.unfinished_path(), DocumentKind::Note).ok()?;
        let (name, of) = noted.trim_end().split_once(' ')?;
        let place = BundlePlace::read(name, "0").filter(|_| of == layout.to_string())?;
        let path = self.bundle_path(&place);
        let is_ours = path.metadata().is_ok_and(|found| found.is_file() && found.nlink() == 1);
        is_ours.then_some(UnfinishedBundle { name: place.bundle, path })
    }

    /// Starts or resumes a bundle of this layout and size.
    pub fn begin_bundle(&self, layout: &Digest, size: u64) -> Result<UnfinishedBundle, FetchError> {
        if let Some(bundle) = self.unfinished(layout) {
            return Ok(bundle);
        }
        let begun = SystemTime::now().duration_since(SystemTime::UNIX_EPOCH).unwrap_or_default().as_nanos();
        let name = format!("{begun:x}");
        let folder = self.root().join(FOLDER);
        let path = folder.join(&name);
        let made = disk::own_folder(&folder, FileAccess::Readable)
            .and_then(|()| disk::create_new(&path, FileAccess::Readable))
            .and_then(|file| file.set_len(size));
        made.map_err(FetchError::disk(&path, "cannot be created"))?;
        write_whole(&self.unfinished_path(), format!("{name} {layout}\n").as_bytes())?;
        Ok(UnfinishedBundle { name, path })
    }

    /// Hard-links a finished bundle to `output`. The bundle is never written again.
    pub fn share(&self, bundle: &UnfinishedBundle, output: &Path) -> io::Result<()> {
        remove(&self.unfinished_path())?;
        let link = bundle.path.with_extension("link");
        remove(&link)?;
        fs::hard_link(&bundle.path, &link)?;
        // The rename replaces an existing output atomically.
        fs::rename(&link, output)
    }

    pub(super) fn bundle_path(&self, place: &BundlePlace) -> PathBuf {
        self.root().join(FOLDER).join(&place.bundle)
    }

    fn unfinished_path(&self) -> PathBuf {
        self.root().join(FOLDER).join(UNFINISHED)
    }

    /// Frees the disk space of content that no cache note refers to. A bundle with another hard link is the user's file: the cache forgets
    /// it without modifying it.
    pub(super) fn free_bundles(&self) -> Result<(), FetchError> {
        let folder = self.root().join(FOLDER);
        let mut used: BTreeMap<String, Vec<(u64, u64)>> = BTreeMap::new();
        let whole = WholeFileNote::in_bundles(self.root())?.into_iter();
        let whole = whole.filter_map(|(note, _)| Some((note.place?, note.measured.size)));
        let parts = PartNote::all(self.root())?.into_iter().map(|note| (note.place, note.arrived));
        for (place, size) in whole.chain(parts) {
            used.entry(place.bundle).or_default().push((place.offset, place.offset.saturating_add(size)));
        }
        let listing = match fs::read_dir(&folder) {
            Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(()),
            listing => listing.map_err(FetchError::disk(&folder, "cannot be read"))?,
        };
        let is_in_use = !used.is_empty();
        for path in listing.flatten().map(|entry| entry.path()) {
            let name = path.file_name().and_then(|name| name.to_str()).unwrap_or_default();
            match used.get_mut(name) {
                Some(ranges) => keep_only(&path, ranges),
                None if name == UNFINISHED && is_in_use => {}
                None => remove(&path).map_err(FetchError::disk(&path, "cannot be removed"))?,
            }
        }
        Ok(())
    }
}

/// Frees the disk space outside these ranges, in a file that has no other hard link.
fn keep_only(path: &Path, ranges: &mut [(u64, u64)]) {
    // If this fails, the space is freed when the last range is removed.
    let Ok(file) = disk::open_own(path) else { return };
    let Ok(length) = file.metadata().map(|found| found.len()) else { return };
    ranges.sort_unstable();
    let mut from = 0;
    for (start, end) in ranges.iter().copied().chain([(length, length)]) {
        punch(&file, from, start);
        from = from.max(end);
    }
}

/// Punches out the whole [`HOLE`]-sized blocks between two offsets.
fn punch(file: &File, from: u64, to: u64) {
    let (from, to) = (from.div_ceil(HOLE) * HOLE, to / HOLE * HOLE);
    if from < to {
        let _ = fallocate(file, FallocateFlags::PUNCH_HOLE | FallocateFlags::KEEP_SIZE, from, to - from);
    }
}

fn remove(path: &Path) -> io::Result<()> {
    match fs::remove_file(path) {
        Err(error) if error.kind() != io::ErrorKind::NotFound => Err(error),
        _ => Ok(()),
    }
}

#[cfg(test)]
mod tests {
    use std::io::Read;

    use super::*;
    use crate::event::silent;
    use crate::fetch::CacheListing;

    const SIZE: usize = 3 << 20;

    async fn cache(folder: &Path) -> Cache {
        Cache::open(folder.join("cache"), &silent()).await.unwrap()
    }

    /// Writes bytes into a bundle in two pieces, with a killed run between them.
    fn bring(cache: &Cache, place: BundlePlace, bytes: &[u8]) {
        let view = cache.at(place);
        let key = Digest::of(bytes).hex();
        let (one, other) = bytes.split_at(bytes.len() / 2);
        view.part(&key, true).unwrap().append(one).unwrap();
        // The run that resumes does not need to know the location.
        let mut part = cache.part(&key, true).unwrap();
        assert_eq!(part.len(), one.len() as u64);
        part.append(other).unwrap();
        cache.complete(part).unwrap();
    }

    #[tokio::test]
    async fn what_lies_in_a_bundle_is_a_file_of_the_cache() {
        let folder = tempfile::tempdir().unwrap();
        let cache = cache(folder.path()).await;
        let layout = Digest::of(b"layout");
        let output = folder.path().join("out.tar");
        assert!(cache.can_share_with(&output) && !output.exists());
        let bundle = cache.begin_bundle(&layout, 10 + 2 * SIZE as u64).unwrap();
        let (one, other) = (vec![1; SIZE], vec![2; SIZE]);
        bring(&cache, bundle.at(10 + SIZE as u64), &other);
        bring(&cache, bundle.at(10), &one);
        // Another process resumes the same file, and only for the same layout.
        assert_eq!(cache.unfinished(&layout).unwrap().path(), bundle.path());
        assert!(cache.unfinished(&Digest::of(b"other")).is_none());

        let found = cache.find(&Digest::of(&one)).unwrap().unwrap();
        let mut read = Vec::new();
        found.open().unwrap().read_to_end(&mut read).unwrap();
        assert!(read == one && found.place == Some(bundle.at(10)) && !found.is_plain());

        cache.share(&bundle, &output).unwrap();
        let written = fs::read(&output).unwrap();
        assert!(written[10..10 + SIZE] == one && written[10 + SIZE..] == other);
        // The finished bundle is never written again, even for the same layout.
        assert!(cache.unfinished(&layout).is_none());
        assert_ne!(cache.begin_bundle(&layout, 1).unwrap().path(), bundle.path());
    }

    #[tokio::test]
    async fn the_cache_lets_go_of_a_bundle_and_never_changes_the_users_file() {
        let folder = tempfile::tempdir().unwrap();
        let cache = cache(folder.path()).await;
        let output = folder.path().join("out.tar");
        let bundle = cache.begin_bundle(&Digest::of(b"layout"), 2 * SIZE as u64).unwrap();
        let (one, other) = (vec![1; SIZE], vec![2; SIZE]);
        bring(&cache, bundle.at(0), &one);
        bring(&cache, bundle.at(SIZE as u64), &other);
        cache.share(&bundle, &output).unwrap();
        let whole = fs::read(&output).unwrap();

        let in_outputs = || CacheListing::read(cache.root()).unwrap().in_outputs();
        assert_eq!(in_outputs(), 2 * SIZE as u64);
        cache.evict(&Digest::of(&one)).unwrap();
        cache.free_bundles().unwrap();
        assert!(fs::read(&output).unwrap() == whole);
        // After the user removes the output, forgotten content is freed and the rest remains.
        fs::remove_file(&output).unwrap();
        assert_eq!(in_outputs(), 0);
        cache.free_bundles().unwrap();
        assert!(bundle.path().metadata().unwrap().blocks() * 512 < 2 * SIZE as u64);
        let mut read = Vec::new();
        cache.find(&Digest::of(&other)).unwrap().unwrap().open().unwrap().read_to_end(&mut read).unwrap();
        assert!(read == other);
        cache.evict(&Digest::of(&other)).unwrap();
        cache.free_bundles().unwrap();
        assert!(!bundle.path().exists());
    }
}
