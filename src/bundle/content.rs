//! Content addressed by digest, wherever it is stored: the content that a delta bundle omits because the site has it.

use std::collections::HashSet;
use std::io::{self, Read};
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, Mutex};

use super::inventory::{Blob, Entry, Image, Inventory};
use super::layout::{Member, MemberKind};
use crate::digest::{Blake3, Digest};
use crate::event::{Event, Events};

/// The expected digests and size of some content.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ExpectedContent {
    pub sha256: Digest,
    pub blake3: Blake3,
    /// Bytes.
    pub size: u64,
}

impl From<&Entry> for ExpectedContent {
    fn from(entry: &Entry) -> Self {
        Self { sha256: entry.sha256, blake3: entry.blake3.clone(), size: entry.size }
    }
}

impl From<&Blob> for ExpectedContent {
    fn from(blob: &Blob) -> Self {
        Self { sha256: blob.digest, blake3: blob.blake3.clone(), size: blob.size }
    }
}

impl Member {
    /// Returns the expected content, or `None` for a member that is generated from the inventory.
    pub fn content(&self) -> Option<ExpectedContent> {
        let content = || ExpectedContent { sha256: self.sha256, blake3: self.blake3.clone(), size: self.size };
        (!matches!(self.kind, MemberKind::Derived(_))).then(content)
    }
}

impl Inventory {
    /// Returns the digest of the full inventory. It identifies the state of a site after a delivery, with or without a delta.
    pub fn whole_digest(&self) -> Option<Digest> {
        self.whole().to_json().ok().map(|json| Digest::of(&json))
    }

    /// Returns all content of the bundle and its base, once per digest, in inventory order.
    pub fn contents(&self) -> Vec<ExpectedContent> {
        self.contents_where(|_| true)
    }

    /// Returns the content in the bundle itself, once per digest.
    pub fn present(&self) -> Vec<ExpectedContent> {
        self.contents_where(|absent| !absent)
    }

    /// Returns the content that a delta bundle omits, once per digest. Excludes content that is present under another path.
    pub fn absent(&self) -> Vec<ExpectedContent> {
        let present: HashSet<Digest> = self.present().into_iter().map(|content| content.sha256).collect();
        let mut absent = self.contents_where(|absent| absent);
        absent.retain(|content| !present.contains(&content.sha256));
        absent
    }

    /// Returns the digests of image indexes and manifests. A delta always includes them, so that it describes its images without the base.
    pub fn documents(&self) -> HashSet<Digest> {
        self.images.iter().flat_map(Image::documents).copied().collect()
    }

    /// Returns the expected content of the entry at this path, whether it is in this bundle or in the base.
    pub fn content(&self, path: &str) -> Option<ExpectedContent> {
        let entry = self.entries().find(|entry| entry.path == path).map(ExpectedContent::from);
        entry.or_else(|| {
            let digest = Digest::from_hex(path.strip_prefix("blobs/sha256/")?).ok()?;
            self.blobs.iter().find(|blob| blob.digest == digest).map(ExpectedContent::from)
        })
    }

    fn contents_where(&self, wanted: impl Fn(bool) -> bool) -> Vec<ExpectedContent> {
        let blobs = self.blobs.iter().filter(|blob| wanted(blob.absent)).map(ExpectedContent::from);
        let entries = self.entries().filter(|entry| wanted(entry.absent)).map(ExpectedContent::from);
        let mut seen = HashSet::new();
        blobs.chain(entries).filter(|content| seen.insert(content.sha256)).collect()
    }
}

/// A source of content by digest: a site's store, or another bundle.
pub trait ContentHolder: Send + Sync {
    /// Opens the content at offset `from`, without verifying it. Returns `None` if this source does not have it.
    fn open(&self, content: &ExpectedContent, from: u64) -> io::Result<Option<Box<dyn Read + Send>>>;

    /// Whether this source has the complete content.
    fn holds(&self, content: &ExpectedContent) -> bool {
        match self.open(content, 0) {
            Ok(Some(reader)) => CheckedReader::new(reader, content.clone()).prove().is_ok(),
            _ => false,
        }
    }

    /// Returns the name for messages.
    fn name(&self) -> String;
}

/// Returns the content that no holder has. Uses several threads, because holders may have to read it.
pub(super) fn not_held(
    wanted: Vec<ExpectedContent>,
    holders: &[Arc<dyn ContentHolder>],
    events: &Events,
) -> Vec<ExpectedContent> {
    events.emit(Event::BytesTotal { total: wanted.iter().fold(0, |sum, content| sum.saturating_add(content.size)) });
    let next = AtomicUsize::new(0);
    let lacking = Mutex::new(Vec::new());
    let work = || {
        while let Some(content) = wanted.get(next.fetch_add(1, Ordering::Relaxed)) {
            let held = holders.iter().any(|holder| holder.holds(content));
            if !held && let Ok(mut lacking) = lacking.lock() {
                lacking.push(content.clone());
            }
            events.emit(Event::BytesMoved { bytes: content.size });
        }
    };
    let cores = std::thread::available_parallelism().map_or(1, |count| count.get());
    std::thread::scope(|scope| {
        for _ in 1..cores.min(wanted.len()).min(16) {
            scope.spawn(work);
        }
        work();
    });
    let mut lacking = lacking.into_inner().unwrap_or_else(std::sync::PoisonError::into_inner);
    lacking.sort_by_key(|content| content.sha256);
    lacking
}

/// Verifies content while it is read. A wrong byte causes an [`io::ErrorKind::InvalidData`] error, at the latest at the end.
pub struct CheckedReader<R> {
    reader: R,
    hasher: blake3::Hasher,
    expected: ExpectedContent,
    /// Remaining bytes.
    left: u64,
    done: bool,
}

impl<R: Read> CheckedReader<R> {
    pub fn new(reader: R, expected: ExpectedContent) -> Self {
        let left = expected.size;
        Self { reader, hasher: blake3::Hasher::new(), expected, left, done: false }
    }

    /// Reads to the end to verify the content.
    pub fn prove(mut self) -> io::Result<()> {
        let mut buffer = vec![0u8; self.left.clamp(1, 1 << 20) as usize];
        while self.read(&mut buffer)? > 0 {}
        Ok(())
    }

    fn finish(&mut self) -> io::Result<()> {
        let wrong = |what: String| {
            let message = format!("{} is not what it was: {what}", self.expected.sha256);
            Err(io::Error::new(io::ErrorKind::InvalidData, message))
        };
        if self.left > 0 {
            return wrong(format!("it ends {} bytes early", self.left));
        }
        if self.reader.read(&mut [0u8; 1])? != 0 {
            return wrong(format!("it has more than {} bytes", self.expected.size));
        }
        let found = self.hasher.finalize().to_hex();
        if found.as_str() != self.expected.blake3.0 {
            return wrong(format!(
                "its content has blake3 {found} where the inventory says {}",
                self.expected.blake3.0
            ));
        }
        self.done = true;
        Ok(())
    }
}

impl<R: Read> Read for CheckedReader<R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        if self.done || buffer.is_empty() {
            return Ok(0);
        }
        let most = usize::try_from(self.left).unwrap_or(usize::MAX).min(buffer.len());
        let count = if most == 0 { 0 } else { self.reader.read(&mut buffer[..most])? };
        if count == 0 {
            return self.finish().map(|()| 0);
        }
        self.hasher.update(&buffer[..count]);
        self.left -= count as u64;
        if self.left == 0 {
            // Verify with the last byte, because a caller that knows the size may never read to EOF.
            self.finish()?;
        }
        Ok(count)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::digest::Hasher;

    fn content(bytes: &[u8]) -> ExpectedContent {
        let mut hasher = Hasher::new();
        hasher.update(bytes);
        let measured = hasher.finish();
        ExpectedContent { sha256: measured.sha256, blake3: measured.blake3, size: measured.size }
    }

    #[test]
    fn what_is_read_is_what_was_promised_or_an_error() {
        let read =
            |bytes: &[u8]| CheckedReader::new(bytes, content(b"layer")).prove().map_err(|error| error.to_string());
        assert_eq!(read(b"layer"), Ok(()));
        assert!(CheckedReader::new(&b""[..], content(b"")).prove().is_ok());
        for bytes in [&b"later"[..], b"lay", b"layers", b""] {
            assert!(read(bytes).unwrap_err().contains("is not what it was"), "{bytes:?}");
        }
    }
}
