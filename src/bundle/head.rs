//! Reads the first entries of a bundle, before anything is known about it: the inventory, its checksum and its signature.

use std::io::{self, Read};
use std::sync::Arc;

use super::archive_format::ArchiveFormat;
use super::fault::EntryFault;
use super::frame::{self, FrameStream};
use super::header::{self, BLOCK, TarHeader};
use super::layout::{self, CHECKSUMS, INVENTORY, SIGNATURE};
use super::medium::{Medium, Window};

/// Maximum inventory size in bytes.
pub const MAX_INVENTORY: u64 = 64 << 20;

/// Reads a standalone inventory file. Fails if it is unreadable or larger than [`MAX_INVENTORY`].
pub fn read_bounded(reader: impl Read) -> io::Result<Vec<u8>> {
    let mut bytes = Vec::new();
    reader.take(MAX_INVENTORY + 1).read_to_end(&mut bytes)?;
    if bytes.len() as u64 > MAX_INVENTORY {
        return Err(io::ErrorKind::FileTooLarge.into());
    }
    Ok(bytes)
}

/// Maximum signature size in bytes.
pub const MAX_SIGNATURE: u64 = 64 << 10;

/// The entries that follow the inventory, and the offset of the remaining entries.
pub(super) struct AfterInventory {
    pub(super) signature: Option<Vec<u8>>,
    /// The inventory or signature that does not match its checksum in `bundle.sha256`, if any.
    pub(super) damaged: Option<&'static str>,
    /// Offset after these entries.
    pub(super) end: u64,
}

/// Why the first entries cannot be read.
pub(super) enum FrontError {
    /// The file does not start like a bundle.
    NotABundle {
        found: String,
    },
    /// An entry exceeds its size limit.
    TooLarge {
        path: &'static str,
        size: u64,
        most: u64,
    },
    Damaged {
        path: &'static str,
        fault: EntryFault,
    },
}

/// The read position.
struct Cursor {
    medium: Arc<dyn Medium>,
    format: ArchiveFormat,
    at: u64,
}

/// Returns the bytes of the inventory and the offset after them.
pub(super) fn inventory(medium: &Arc<dyn Medium>, format: ArchiveFormat) -> Result<(Vec<u8>, u64), FrontError> {
    let start = frame::start(format);
    let mut cursor = Cursor { medium: medium.clone(), format, at: start.len() as u64 };
    let mut window = Window::new(medium.clone(), 0, start.len() as u64);
    let begins = window.expect(start, "start of the file").is_ok();
    match cursor.header() {
        Ok(header) if begins && header::found_path(&header) == INVENTORY => {}
        Ok(header) => return Err(FrontError::NotABundle { found: header::describe(&header) }),
        Err(_) => return Err(FrontError::NotABundle { found: "nothing".into() }),
    }
    let bytes = cursor.read(INVENTORY, MAX_INVENTORY)?;
    Ok((bytes, cursor.at))
}

/// Reads the checksum and signature that follow the inventory at offset `at`.
pub(super) fn rest(
    medium: &Arc<dyn Medium>,
    format: ArchiveFormat,
    inventory: &[u8],
    at: u64,
) -> Result<AfterInventory, FrontError> {
    let mut cursor = Cursor { medium: medium.clone(), format, at };
    let unsigned = layout::checksums(inventory, None);
    let checksums = cursor.read(CHECKSUMS, 4 * unsigned.len() as u64)?;
    let signature = if checksums.len() > unsigned.len() { Some(cursor.read(SIGNATURE, MAX_SIGNATURE)?) } else { None };
    let damaged = if !checksums.starts_with(&unsigned) {
        Some(INVENTORY)
    } else if checksums != layout::checksums(inventory, signature.as_deref()) {
        Some(SIGNATURE)
    } else {
        None
    };
    Ok(AfterInventory { signature, damaged, end: cursor.at })
}

impl Cursor {
    /// Reads the tar header of the stored entry at the cursor, without checking it.
    fn header(&self) -> Result<TarHeader, EntryFault> {
        let start = self.at + frame::tar_at(self.format);
        let mut window = Window::new(self.medium.clone(), start, start + BLOCK);
        let mut header = [0u8; BLOCK as usize];
        header.copy_from_slice(window.take(BLOCK as usize)?);
        Ok(header)
    }

    /// Reads the stored entry at the cursor, which must have this path and at most `most` bytes.
    fn read(&mut self, path: &'static str, most: u64) -> Result<Vec<u8>, FrontError> {
        let damaged = |fault| FrontError::Damaged { path, fault };
        let found = self.header().map_err(damaged)?;
        let size = header::declared_size(&found).unwrap_or(u64::MAX);
        let unexpected = || damaged(EntryFault::of_header(&found, path, size));
        if header::header(path, size, 0o644).map_err(|error| damaged(error.into()))? != found {
            return Err(unexpected());
        }
        if size > most {
            return Err(FrontError::TooLarge { path, size, most });
        }
        let padding = (BLOCK - size % BLOCK) % BLOCK;
        let length = BLOCK + size + padding;
        let end = self.at + frame::stored_length(self.format, length);
        if end > self.medium.size() {
            return Err(damaged(EntryFault::Truncated { offset: self.medium.size() }));
        }
        let mut run = vec![0u8; length as usize];
        FrameStream::new(self.medium.clone(), self.format, true, length, self.at, end)
            .and_then(|mut stream| stream.read_exact(&mut run).and_then(|()| stream.finish()))
            .map_err(damaged)?;
        let content_end = (BLOCK + size) as usize;
        if run[..BLOCK as usize] != found {
            return Err(unexpected());
        }
        if run[content_end..].iter().any(|byte| *byte != 0) {
            return Err(damaged(EntryFault::Padding));
        }
        run.truncate(content_end);
        run.drain(..BLOCK as usize);
        self.at = end;
        Ok(run)
    }
}
