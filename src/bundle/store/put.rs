//! Adds content to a store atomically.

use std::fs::{self, File};
use std::io::{self, Read};
use std::os::unix::fs::FileExt;
use std::path::{Path, PathBuf};

use super::{Store, StoreError};
use crate::bundle::content::{ContentHolder, ExpectedContent};
use crate::digest::Hasher;
use crate::disk::{self, FileAccess};

/// The result of [`Store::put`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PutOutcome {
    /// The store already had the content, intact.
    Found,
    Written,
}

impl Store {
    /// Adds content, checking both digests while writing. The store names files by SHA-256, so a bundle with a false digest would corrupt
    /// content that later bundles rely on. Existing content is verified and kept. If a killed run left a partial file, its correct bytes
    /// are not written again.
    ///
    /// Does not flush; see [`Store::flush`]. Only one caller at a time may add the same content.
    pub fn put(&self, content: &ExpectedContent, entry: &str, reader: &mut dyn Read) -> Result<PutOutcome, StoreError> {
        if self.holds(content) {
            return Ok(PutOutcome::Found);
        }
        let place = self.blob(&content.sha256);
        let new = beside(&place);
        self.put_new(content, entry, reader, &new)?;
        fs::rename(&new, &place).map_err(StoreError::io(&place))?;
        Ok(PutOutcome::Written)
    }

    fn put_new(
        &self,
        content: &ExpectedContent,
        entry: &str,
        reader: &mut dyn Read,
        new: &Path,
    ) -> Result<(), StoreError> {
        let unread = |source| StoreError::Content { entry: entry.to_owned(), source };
        let wrong = |what: String| unread(io::Error::new(io::ErrorKind::InvalidData, what));
        let file = disk::resume(new, FileAccess::Readable);
        let mut file = PartialEntry::new(file.map_err(StoreError::io(new))?).map_err(StoreError::io(new))?;
        let mut hasher = Hasher::new();
        let mut buffer = vec![0u8; content.size.clamp(1, 1 << 20) as usize];
        loop {
            let count = match reader.read(&mut buffer) {
                Ok(0) => break,
                Ok(count) => count,
                Err(error) if error.kind() == io::ErrorKind::Interrupted => continue,
                Err(error) => return Err(unread(error)),
            };
            hasher.update(&buffer[..count]);
            if hasher.size() > content.size {
                return Err(wrong("it is longer than that".into()));
            }
            file.write(&buffer[..count]).map_err(StoreError::io(new))?;
        }
        let measured = hasher.finish();
        if (measured.size, measured.sha256, &measured.blake3) != (content.size, content.sha256, &content.blake3) {
            return Err(wrong(format!("it has {} and {} bytes", measured.sha256, measured.size)));
        }
        file.end().map_err(StoreError::io(new))
    }

    /// Flushes the added content to disk: files first, then their directories.
    pub fn flush(&self, contents: &[ExpectedContent]) -> Result<(), StoreError> {
        for content in contents {
            let path = self.blob(&content.sha256);
            disk::sync(&path).map_err(StoreError::io(&path))?;
        }
        for folder in [self.blobs(), self.bundles(), self.root().to_owned()] {
            disk::sync(&folder).map_err(StoreError::io(&folder))?;
        }
        Ok(())
    }
}

/// A file that may be half written already.
struct PartialEntry {
    file: File,
    /// The size of the file when it was opened.
    there: u64,
    at: u64,
}

impl PartialEntry {
    fn new(file: File) -> io::Result<Self> {
        let there = file.metadata()?.len();
        Ok(Self { file, there, at: 0 })
    }

    /// Writes the next bytes, unless the file already has them.
    fn write(&mut self, bytes: &[u8]) -> io::Result<()> {
        let end = self.at + bytes.len() as u64;
        if end > self.there || !self.is_there(bytes)? {
            self.file.write_all_at(bytes, self.at)?;
        }
        self.at = end;
        Ok(())
    }

    fn is_there(&self, bytes: &[u8]) -> io::Result<bool> {
        let mut found = vec![0u8; bytes.len()];
        self.file.read_exact_at(&mut found, self.at)?;
        Ok(found == bytes)
    }

    /// Truncates the file after the last byte.
    fn end(self) -> io::Result<()> {
        if self.there > self.at { self.file.set_len(self.at) } else { Ok(()) }
    }
}

/// Returns the temporary name for a file that is being written.
fn beside(place: &Path) -> PathBuf {
    let mut new = place.as_os_str().to_owned();
    new.push(".new");
    PathBuf::from(new)
}
