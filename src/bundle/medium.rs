//! The storage that a bundle is read from, with random access and concurrent readers.

use std::fmt;
use std::fs::File;
use std::io;
use std::ops::Range;
use std::os::unix::fs::FileExt;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use super::fault::EntryFault;
use crate::disk;

/// Bytes that can be read at any offset, from any thread.
pub trait Medium: Send + Sync {
    /// Reads into `buffer` at `offset`. Returns 0 at the end.
    fn read_at(&self, buffer: &mut [u8], offset: u64) -> io::Result<usize>;

    /// Returns the size of the medium when it was opened.
    fn size(&self) -> u64;

    /// Finds damaged parts in these ranges, if the medium has its own checksums. Switches to a good copy of a damaged part if there is one.
    fn recheck(&self, _suspected: &[Range<u64>]) -> Recheck {
        Recheck::default()
    }
}

/// The result of [`Medium::recheck`].
#[derive(Debug, Default)]
pub struct Recheck {
    /// A good copy replaced a damaged one, so a retry may succeed.
    pub replaced: bool,
    /// Parts without a good copy.
    pub damaged: Vec<DamagedPart>,
}

/// A part that exists but is damaged.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DamagedPart {
    pub index: u32,
    pub count: u32,
    pub path: PathBuf,
    /// The symptom, such as `has 4 of 9 bytes`. Empty if only the checksum is wrong.
    pub how: String,
}

impl fmt::Display for DamagedPart {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "part {} of {} ({}) is damaged", self.index, self.count, self.path.display())?;
        if !self.how.is_empty() {
            write!(formatter, ": {}", self.how)?;
        }
        formatter.write_str("; copy it again")
    }
}

/// A bundle in one file.
pub(super) struct FileMedium {
    file: File,
    size: u64,
}

impl FileMedium {
    pub(super) fn open(path: &Path) -> io::Result<Self> {
        let file = disk::open(path)?;
        let size = file.metadata()?.len();
        Ok(Self { file, size })
    }
}

impl Medium for FileMedium {
    fn read_at(&self, buffer: &mut [u8], offset: u64) -> io::Result<usize> {
        loop {
            match self.file.read_at(buffer, offset) {
                Err(error) if error.kind() == io::ErrorKind::Interrupted => {}
                done => return done,
            }
        }
    }

    fn size(&self) -> u64 {
        self.size
    }
}

/// The read size: large enough for a disk, and small enough to hash from the CPU cache.
pub(super) const PIECE: u64 = 256 << 10;

/// A buffered sequential reader for a range of a medium.
pub(super) struct Window {
    medium: Arc<dyn Medium>,
    /// Offset of the first byte that is not in the buffer yet.
    next: u64,
    /// Offset after the last byte of the range.
    end: u64,
    buffer: Vec<u8>,
    /// Bytes of the buffer that are consumed.
    from: usize,
    /// Bytes of the buffer that are filled.
    to: usize,
}

impl Window {
    /// Reads from `start` to `end`. `end` may be past the end of the medium; reading the missing bytes then fails.
    pub(super) fn new(medium: Arc<dyn Medium>, start: u64, end: u64) -> Self {
        Self { medium, next: start, end, buffer: Vec::new(), from: 0, to: 0 }
    }

    /// Offset in the medium of the next byte to be consumed.
    pub(super) fn offset(&self) -> u64 {
        self.next - (self.to - self.from) as u64
    }

    /// Offset after the last byte of the range.
    pub(super) fn end(&self) -> u64 {
        self.end
    }

    /// Returns between 1 and `most` bytes without consuming them.
    pub(super) fn some(&mut self, most: usize) -> Result<&[u8], EntryFault> {
        if self.from == self.to {
            self.refill(1)?;
        }
        let to = self.to.min(self.from.saturating_add(most));
        Ok(&self.buffer[self.from..to])
    }

    /// Consumes and returns exactly `count` bytes. The caller must bound `count`.
    pub(super) fn take(&mut self, count: usize) -> Result<&[u8], EntryFault> {
        if self.to - self.from < count {
            self.refill(count)?;
        }
        let from = self.from;
        self.from += count;
        Ok(&self.buffer[from..from + count])
    }

    pub(super) fn consume(&mut self, count: usize) {
        self.from = (self.from + count).min(self.to);
    }

    /// Skips `count` bytes without reading those that are not yet buffered.
    pub(super) fn skip(&mut self, count: u64) {
        let buffered = count.min((self.to - self.from) as u64);
        self.from += buffered as usize;
        self.next = self.next.saturating_add(count - buffered).min(self.end);
    }

    /// Consumes `expected.len()` bytes and reports where they differ from `expected`.
    pub(super) fn expect(&mut self, expected: &[u8], what: &'static str) -> Result<(), EntryFault> {
        let offset = self.offset();
        if self.take(expected.len())? == expected { Ok(()) } else { Err(EntryFault::Frame { offset, what }) }
    }

    /// Fills the buffer until it has at least `count` unconsumed bytes.
    fn refill(&mut self, count: usize) -> Result<(), EntryFault> {
        self.buffer.copy_within(self.from..self.to, 0);
        self.to -= self.from;
        self.from = 0;
        let left = self.end.saturating_sub(self.next);
        let room = usize::try_from(left.min(PIECE)).unwrap_or(usize::MAX).saturating_add(self.to).max(count);
        if self.buffer.len() < room {
            self.buffer.resize(room, 0);
        }
        while self.to < count {
            let left = usize::try_from(self.end.saturating_sub(self.next)).unwrap_or(usize::MAX);
            let limit = self.buffer.len().min(self.to.saturating_add(left));
            if limit <= self.to {
                return Err(EntryFault::Truncated { offset: self.next });
            }
            match self.medium.read_at(&mut self.buffer[self.to..limit], self.next) {
                Ok(0) => return Err(EntryFault::Truncated { offset: self.next }),
                Ok(count) => {
                    self.to += count;
                    self.next += count as u64;
                }
                Err(source) => return Err(EntryFault::Unreadable { offset: self.next, source }),
            }
        }
        Ok(())
    }
}
