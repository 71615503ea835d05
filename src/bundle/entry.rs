//! Reads the content of one entry and verifies it while reading.

use std::io::{self, BufRead, Read};
use std::sync::Arc;

use super::archive_format::ArchiveFormat;
use super::fault::{BadObject, EntryFault};
use super::frame::{CHUNK, FrameStream};
use super::header::{self, TarHeader};
use super::layout::Member;
use super::medium::{Medium, PIECE};
use super::verify::VerifyDepth;
use crate::digest::Digest;

/// The uncompressed content of one entry.
///
/// The header, framing, padding and digest are checked while reading. If the file changed after it was verified, reading fails with
/// [`io::ErrorKind::InvalidData`], at the latest at the end of the content.
pub struct EntryReader {
    stream: FrameStream,
    path: String,
    header: TarHeader,
    size: u64,
    padding: u64,
    blake3: String,
    sha256: Option<Digest>,
    blake3_taken: blake3::Hasher,
    sha256_taken: ring::digest::Context,
    stage: EntryStage,
    /// Content bytes not yet consumed.
    left: u64,
    /// Bytes that were returned and hashed, but not yet consumed.
    shown: usize,
}

#[derive(PartialEq)]
enum EntryStage {
    Header,
    Content,
    Done,
}

/// The position of an entry's frames in the file.
#[derive(Clone, Copy, Debug)]
pub(super) struct EntryLocation {
    pub(super) start: u64,
    pub(super) end: u64,
}

impl EntryReader {
    pub(super) fn new(
        medium: Arc<dyn Medium>,
        format: ArchiveFormat,
        member: &Member,
        place: EntryLocation,
        depth: VerifyDepth,
    ) -> Result<Self, EntryFault> {
        let stored = member.is_stored(format);
        Ok(Self {
            stream: FrameStream::new(medium, format, stored, member.length(), place.start, place.end)?,
            path: member.path.clone(),
            header: member.header()?,
            size: member.size,
            padding: member.padding(),
            blake3: member.blake3.0.clone(),
            sha256: (depth == VerifyDepth::Sha256).then_some(member.sha256),
            blake3_taken: blake3::Hasher::new(),
            sha256_taken: ring::digest::Context::new(&ring::digest::SHA256),
            stage: EntryStage::Header,
            left: member.size,
            shown: 0,
        })
    }

    /// Estimates the memory of a reader for this entry in bytes: a read buffer, plus a chunk and its frame if the entry is compressed.
    pub(super) fn memory(member: &Member, format: ArchiveFormat) -> u64 {
        let window = PIECE.min(member.length());
        if member.is_stored(format) { window } else { window + 2 * (CHUNK as u64).min(member.length()) }
    }

    /// Returns the content size in bytes.
    pub fn size(&self) -> u64 {
        self.size
    }

    /// Returns a reader that starts at offset `from`, skipping most of the earlier bytes without reading them.
    pub(super) fn part(mut self, from: u64) -> Result<PartReader, EntryFault> {
        self.check_header()?;
        let from = from.min(self.size);
        self.stream.skip(from)?;
        Ok(PartReader { stream: self.stream, path: self.path, left: self.size - from })
    }

    /// Returns the next content bytes, or an empty slice at the end. Returns the same bytes until they are consumed.
    pub(super) fn show(&mut self) -> Result<&[u8], EntryFault> {
        if self.stage == EntryStage::Header {
            self.check_header()?;
        }
        if self.left == 0 {
            if self.stage != EntryStage::Done {
                self.check_end()?;
            }
            return Ok(&[]);
        }
        let bytes = self.stream.fill()?;
        if bytes.is_empty() {
            return Err(EntryFault::Padding);
        }
        if self.shown == 0 {
            self.shown = usize::try_from(self.left).unwrap_or(usize::MAX).min(bytes.len());
            self.blake3_taken.update(&bytes[..self.shown]);
            if self.sha256.is_some() {
                self.sha256_taken.update(&bytes[..self.shown]);
            }
        }
        Ok(&bytes[..self.shown])
    }

    pub(super) fn pass(&mut self, count: usize) {
        let count = count.min(self.shown);
        self.shown -= count;
        self.left -= count as u64;
        self.stream.consume(count);
    }

    fn check_header(&mut self) -> Result<(), EntryFault> {
        let mut found = [0u8; header::BLOCK as usize];
        self.stream.read_exact(&mut found)?;
        if found != self.header {
            return Err(EntryFault::of_header(&found, &self.path, self.size));
        }
        self.stage = EntryStage::Content;
        Ok(())
    }

    fn check_end(&mut self) -> Result<(), EntryFault> {
        let found = self.blake3_taken.finalize().to_hex().to_string();
        if found != self.blake3 {
            return Err(EntryFault::Blake3 { expected: self.blake3.clone(), found });
        }
        if let Some(expected) = &self.sha256 {
            let found = hex(self.sha256_taken.clone().finish().as_ref());
            if found != expected.hex() {
                return Err(EntryFault::Sha256 { expected: expected.hex(), found });
            }
        }
        let mut padding = [0u8; header::BLOCK as usize];
        let padding = &mut padding[..self.padding as usize];
        self.stream.read_exact(padding)?;
        if padding.iter().any(|byte| *byte != 0) {
            return Err(EntryFault::Padding);
        }
        self.stream.finish()?;
        self.stage = EntryStage::Done;
        Ok(())
    }

    fn failed(&self, fault: EntryFault) -> io::Error {
        bad(&self.path, fault)
    }
}

/// Reads an entry's content from an offset to its end.
///
/// The content digest cannot verify a part, so only the frames that are read are checked. The caller that joins the parts must detect a
/// changed bundle.
pub struct PartReader {
    stream: FrameStream,
    path: String,
    /// Remaining bytes.
    left: u64,
}

impl Read for PartReader {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        if self.left == 0 || buffer.is_empty() {
            return Ok(0);
        }
        let bytes = self.stream.fill().map_err(|fault| bad(&self.path, fault))?;
        let count = bytes.len().min(buffer.len()).min(usize::try_from(self.left).unwrap_or(usize::MAX));
        if count == 0 {
            return Err(bad(&self.path, EntryFault::Padding));
        }
        buffer[..count].copy_from_slice(&bytes[..count]);
        self.stream.consume(count);
        self.left -= count as u64;
        Ok(count)
    }
}

fn bad(path: &str, fault: EntryFault) -> io::Error {
    io::Error::new(io::ErrorKind::InvalidData, BadObject { path: path.to_owned(), belongs_to: Vec::new(), fault })
}

fn hex(bytes: &[u8]) -> String {
    bytes.iter().map(|byte| format!("{byte:02x}")).collect()
}

impl BufRead for EntryReader {
    fn fill_buf(&mut self) -> io::Result<&[u8]> {
        if let Err(fault) = self.show() {
            return Err(self.failed(fault));
        }
        self.show().map_err(io::Error::other)
    }

    fn consume(&mut self, count: usize) {
        self.pass(count);
    }
}

impl Read for EntryReader {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let bytes = self.fill_buf()?;
        let count = bytes.len().min(buffer.len());
        buffer[..count].copy_from_slice(&bytes[..count]);
        self.pass(count);
        Ok(count)
    }
}
