//! Partial downloads, hashed as they arrive.

use std::fs::{self, File};
use std::io::{self, Read, Seek, SeekFrom, Write};
use std::os::unix::fs::FileExt;
use std::path::{Path, PathBuf};
use std::sync::{Mutex, PoisonError};

use super::FetchError;
use super::bundles::BundlePlace;
use super::listing::entries;
use super::validators::{StoredFormat, WholeFileNote};
use crate::bundle::ArchiveFormat;
use crate::bundle::compressed_blob::{BlobCompressor, CompressedBlob};
use crate::digest::Hasher;
use crate::disk::{self, DocumentKind, FileAccess};

/// Bytes between syncs of a partial file with no expected digest. A power loss could corrupt unsynced data without being detected.
///
/// On a journaling file system, syncing one file also writes other files' data, so syncs are rare.
const SYNC_EVERY: u64 = if cfg!(test) { 2 << 20 } else { 64 << 20 };

/// Bytes between updates of the progress note, for a download into a bundle.
const NOTE_EVERY: u64 = 1 << 20;

/// Held while writing to a bundle. The kernel allows one writer per file at a time, and other threads would spin.
static WRITING: Mutex<()> = Mutex::new(());

/// The progress of a download into a bundle in the cache.
pub(super) struct PartNote {
    pub place: BundlePlace,
    pub arrived: u64,
}

impl PartNote {
    /// The first number has a fixed width, so that it can be overwritten in place.
    fn text(&self) -> String {
        format!("{:020} {} {}\n", self.arrived, self.place.offset, self.place.bundle)
    }

    /// Parses the file, if it is such a note.
    pub fn read(path: &Path) -> Option<Self> {
        let text =
            disk::read_text(path, DocumentKind::Note).ok().filter(|_| path.extension() == Some("place".as_ref()))?;
        let mut words = text.split_whitespace();
        let (arrived, offset, bundle) = (words.next()?.parse().ok()?, words.next()?, words.next()?);
        Some(Self { place: BundlePlace::read(bundle, offset)?, arrived })
    }

    /// Returns all progress notes in the cache at `root`.
    pub fn all(root: &Path) -> Result<Vec<Self>, FetchError> {
        Ok(entries(&root.join("parts"))?.into_iter().filter_map(|(path, _)| Self::read(&path)).collect())
    }
}

/// A download that is written into a bundle.
struct PartInBundle {
    place: BundlePlace,
    /// The progress note file, and the count that it records.
    note: File,
    noted: u64,
}

impl PartInBundle {
    fn note(&mut self, arrived: u64) -> io::Result<()> {
        self.noted = arrived;
        self.note.write_all_at(format!("{arrived:020}").as_bytes(), 0)
    }
}

/// A file that is being downloaded. Its operations block.
pub struct PartialFile {
    path: PathBuf,
    file: File,
    /// Has seen all bytes of the file.
    hasher: Hasher,
    /// The complete file will be checked against a known digest, which detects corruption from a power loss.
    checked_later: bool,
    unsynced: u64,
    /// Set if the file stores compressed frames.
    compressor: Option<(ArchiveFormat, BlobCompressor)>,
    /// Set if the file is a bundle. Then `path` is the path of the progress note.
    in_bundle: Option<PartInBundle>,
}

impl PartialFile {
    pub(super) fn open(path: PathBuf, checked_later: bool, form: StoredFormat) -> Result<Self, FetchError> {
        let file = disk::resume(&path, FileAccess::Readable).map_err(FetchError::disk(&path, "cannot be opened"))?;
        let (hasher, unsynced, compressor, in_bundle) = (Hasher::new(), 0, None, None);
        let mut part = Self { path, file, hasher, checked_later, unsynced, compressor, in_bundle };
        let length = part.file.metadata().map_err(FetchError::disk(&part.path, "cannot be read"))?.len();
        let whole = checked_later || is_of_this_boot(&part.path);
        let kept = if whole { length } else { length.saturating_sub(2 * SYNC_EVERY) };
        part.file.set_len(kept).map_err(FetchError::disk(&part.path, "cannot be shortened"))?;
        if !checked_later {
            note_this_boot(&part.path);
        }
        match form {
            StoredFormat::Plain => part.hash_what_is_there(kept)?,
            StoredFormat::Compressed(format) => {
                let unpacked = part.unpack_what_is_there(format);
                unpacked.map_err(FetchError::disk(&part.path, "cannot be read"))?;
            }
        }
        Ok(part)
    }

    /// Opens a download at this location in a bundle. `path` is the path of its progress note.
    pub(super) fn open_in_bundle(
        path: PathBuf,
        bundle: &Path,
        place: BundlePlace,
        checked_later: bool,
    ) -> Result<Self, FetchError> {
        // Rejects a bundle with another hard link, because that is the user's file.
        let mut file = disk::open_own(bundle).map_err(FetchError::disk(bundle, "cannot be opened"))?;
        // Nothing is synced here, because that would flush the whole bundle.
        let whole = checked_later || is_of_this_boot(&path);
        let arrived = PartNote::read(&path).filter(|note| whole && note.place == place).map_or(0, |note| note.arrived);
        let noted = |error| FetchError::disk(&path, "cannot be written")(error);
        let text = PartNote { place: place.clone(), arrived }.text();
        disk::replace(&path, text.as_bytes(), FileAccess::Readable).map_err(noted)?;
        let note = disk::open_own(&path).map_err(noted)?;
        if !checked_later {
            note_this_boot(&path);
        }
        file.seek(SeekFrom::Start(place.offset)).map_err(FetchError::disk(bundle, "cannot be read"))?;
        let in_bundle = Some(PartInBundle { place, note, noted: arrived });
        let (hasher, unsynced, compressor) = (Hasher::new(), 0, None);
        let mut part = Self { path, file, hasher, checked_later, unsynced, compressor, in_bundle };
        part.hash_what_is_there(arrived)?;
        Ok(part)
    }

    /// Returns the number of bytes received.
    pub fn len(&self) -> u64 {
        self.hasher.size()
    }

    /// Whether nothing has arrived yet.
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    pub fn append(&mut self, bytes: &[u8]) -> Result<(), FetchError> {
        let mut file = &self.file;
        let written = match (&mut self.compressor, &self.in_bundle) {
            (Some((_, compressor)), _) => compressor.push(bytes, |frame| file.write_all(frame)),
            (None, Some(_)) => {
                let _turn = WRITING.lock().unwrap_or_else(PoisonError::into_inner);
                file.write_all(bytes)
            }
            (None, None) => file.write_all(bytes),
        };
        written.map_err(FetchError::disk(&self.path, "cannot be written"))?;
        self.hasher.update(bytes);
        if let Some(part) = &mut self.in_bundle {
            let arrived = self.hasher.size();
            if arrived - part.noted >= NOTE_EVERY {
                part.note(arrived).map_err(FetchError::disk(&self.path, "cannot be written"))?;
            }
            return Ok(());
        }
        self.unsynced += bytes.len() as u64;
        if !self.checked_later && self.unsynced >= SYNC_EVERY {
            self.file.sync_data().map_err(FetchError::disk(&self.path, "cannot be synced to disk"))?;
            self.unsynced = 0;
        }
        Ok(())
    }

    /// Discards the received bytes.
    pub fn restart(&mut self) -> Result<(), FetchError> {
        let begun = match &mut self.in_bundle {
            None => self.file.set_len(0).and_then(|()| self.file.seek(SeekFrom::Start(0))),
            Some(part) => part.note(0).and_then(|()| self.file.seek(SeekFrom::Start(part.place.offset))),
        };
        begun.map_err(FetchError::disk(&self.path, "cannot be emptied"))?;
        self.hasher = Hasher::new();
        self.unsynced = 0;
        if let Some((format, compressor)) = &mut self.compressor {
            *compressor = BlobCompressor::new(*format).map_err(FetchError::disk(&self.path, "cannot be compressed"))?;
        }
        Ok(())
    }

    pub(super) fn finish(mut self) -> Result<(PathBuf, WholeFileNote), FetchError> {
        let written = |error| FetchError::disk(&self.path, "cannot be written")(error);
        let mut form = StoredFormat::Plain;
        if let Some((format, compressor)) = self.compressor.take() {
            let last = compressor.finish().map_err(written)?;
            self.file.write_all(&last).map_err(written)?;
            form = StoredFormat::Compressed(format);
        }
        let length = match &self.in_bundle {
            None => self.file.metadata().map_err(written)?.len(),
            Some(_) => self.hasher.size(),
        };
        // Best effort: the next download with this name would overwrite it.
        let _ = fs::remove_file(boot_path(&self.path));
        let place = self.in_bundle.map(|part| part.place);
        Ok((self.path, WholeFileNote { measured: self.hasher.finish(), form, length, place }))
    }

    /// Keeps the complete frames. The rest is fetched again.
    fn unpack_what_is_there(&mut self, format: ArchiveFormat) -> io::Result<()> {
        let mut compressed = CompressedBlob::of(self.file.try_clone()?, format)?;
        let mut kept = 0;
        while let Ok(Some(frame)) = compressed.frame() {
            let Ok(content) = compressed.unpack(&frame, None) else { break };
            self.hasher.update(&content);
            kept = compressed.passed();
        }
        self.file.set_len(kept)?;
        self.file.seek(SeekFrom::Start(kept))?;
        self.compressor = Some((format, BlobCompressor::after(format, self.hasher.size())?));
        Ok(())
    }

    /// Hashes the `length` bytes already received, from the current position.
    fn hash_what_is_there(&mut self, length: u64) -> Result<(), FetchError> {
        let mut buffer = vec![0; (1 << 20).min(length) as usize];
        let mut there = (&self.file).take(length);
        loop {
            let count = there.read(&mut buffer).map_err(FetchError::disk(&self.path, "cannot be read"))?;
            if count == 0 {
                return Ok(());
            }
            self.hasher.update(&buffer[..count]);
        }
    }
}

/// Returns the path of the file with the kernel's boot ID, kept next to a download that has no expected digest. Data survives a killed
/// process, but not always a power loss.
fn boot_path(part: &Path) -> PathBuf {
    part.with_added_extension("boot")
}

fn this_boot() -> Option<String> {
    disk::read_text(Path::new("/proc/sys/kernel/random/boot_id"), DocumentKind::Note)
        .ok()
        .filter(|name| !name.trim().is_empty())
}

fn is_of_this_boot(part: &Path) -> bool {
    let noted = disk::read_text(&boot_path(part), DocumentKind::Note).ok();
    noted.is_some() && noted == this_boot()
}

/// If this fails, a later run only discards more than necessary.
fn note_this_boot(part: &Path) {
    if let Some(boot) = this_boot().filter(|_| !is_of_this_boot(part)) {
        let _ = disk::replace(&boot_path(part), boot.as_bytes(), FileAccess::Readable);
    }
}

impl io::Write for PartialFile {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.append(bytes).map_err(io::Error::other)?;
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const ARRIVED: u64 = 3 * SYNC_EVERY;

    /// Creates the partial download that a killed `kk` would leave.
    fn broken_off(folder: &Path, checked_later: bool) -> PathBuf {
        let path = folder.join("part");
        let mut part = PartialFile::open(path.clone(), checked_later, StoredFormat::Plain).unwrap();
        part.append(&vec![7; ARRIVED as usize]).unwrap();
        path
    }

    #[test]
    fn all_that_a_killed_run_wrote_is_kept() {
        let folder = tempfile::tempdir().unwrap();
        let path = broken_off(folder.path(), false);
        assert_eq!(PartialFile::open(path, false, StoredFormat::Plain).unwrap().len(), ARRIVED);
    }

    #[test]
    fn after_a_loss_of_power_what_may_be_torn_is_given_up() {
        let folder = tempfile::tempdir().unwrap();
        let path = broken_off(folder.path(), false);
        fs::write(boot_path(&path), "00000000-0000-0000-0000-000000000000\n").unwrap();
        let kept = ARRIVED - 2 * SYNC_EVERY;
        assert_eq!(PartialFile::open(path.clone(), false, StoredFormat::Plain).unwrap().len(), kept);
        // The remaining bytes now count as written in this boot, so another kill loses nothing.
        assert_eq!(PartialFile::open(path.clone(), false, StoredFormat::Plain).unwrap().len(), kept);
        fs::remove_file(boot_path(&path)).unwrap();
        assert_eq!(PartialFile::open(path, false, StoredFormat::Plain).unwrap().len(), kept - kept.min(2 * SYNC_EVERY));
    }

    #[test]
    fn a_digest_known_beforehand_shows_what_is_torn_so_all_is_kept() {
        let folder = tempfile::tempdir().unwrap();
        let path = broken_off(folder.path(), true);
        assert!(!boot_path(&path).exists());
        assert_eq!(PartialFile::open(path, true, StoredFormat::Plain).unwrap().len(), ARRIVED);
    }

    #[test]
    fn a_part_that_is_whole_leaves_no_note_behind() {
        let folder = tempfile::tempdir().unwrap();
        let path = broken_off(folder.path(), false);
        let (path, note) = PartialFile::open(path, false, StoredFormat::Plain).unwrap().finish().unwrap();
        assert_eq!(note.length, ARRIVED);
        assert!(!boot_path(&path).exists());
    }
}
