//! Content that is compressed as it arrives, into the same frames that it will have in the bundle.
//!
//! If the disk has space only for the bundle, compressed entries cannot be stored uncompressed first. Instead, a file keeps the frames of
//! the entry's run without the tar header, which is not known yet. Only the first chunk, which will include the header, is compressed again
//! when the bundle is written.

use std::fs::File;
use std::io::{self, BufReader, Read};
use std::os::unix::fs::FileExt;
use std::path::Path;

use super::archive_format::ArchiveFormat;
use super::frame::{self, CHUNK, Packer, Unpacker};
use super::header::BLOCK;
use crate::disk;

/// Uncompressed bytes per frame.
pub const RUN: u64 = CHUNK as u64;

/// Content bytes in the first frame, whose chunk starts with the tar header.
const FIRST: usize = CHUNK - BLOCK as usize;

/// Compresses content as it arrives.
pub struct BlobCompressor {
    packer: Packer,
    /// The input for the next frame.
    chunk: Vec<u8>,
    room: usize,
    size: u64,
}

impl BlobCompressor {
    /// Starts at the beginning of the content.
    pub fn new(format: ArchiveFormat) -> io::Result<Self> {
        Self::after(format, 0)
    }

    /// Resumes after the first `size` bytes, which are already in complete frames.
    pub fn after(format: ArchiveFormat, size: u64) -> io::Result<Self> {
        let room = if size == 0 { FIRST } else { CHUNK };
        Ok(Self { packer: Packer::new(format)?, chunk: Vec::new(), room, size })
    }

    /// Adds bytes, and calls `frame` for each completed frame.
    pub fn push(&mut self, mut bytes: &[u8], mut frame: impl FnMut(&[u8]) -> io::Result<()>) -> io::Result<()> {
        self.size += bytes.len() as u64;
        while !bytes.is_empty() {
            let count = bytes.len().min(self.room - self.chunk.len());
            let (now, rest) = bytes.split_at(count);
            self.chunk.extend_from_slice(now);
            bytes = rest;
            if self.chunk.len() == self.room {
                frame(&self.packer.pack(&self.chunk)?)?;
                self.chunk.clear();
                self.room = CHUNK;
            }
        }
        Ok(())
    }

    /// Returns the last frame, including the entry's padding. Empty if all bytes are already in frames.
    pub fn finish(mut self) -> io::Result<Vec<u8>> {
        let padding = (BLOCK - self.size % BLOCK) % BLOCK;
        self.chunk.resize(self.chunk.len() + padding as usize, 0);
        if self.chunk.is_empty() { Ok(Vec::new()) } else { self.packer.pack(&self.chunk) }
    }
}

/// Reads frames back, and checks the digest of each.
pub struct CompressedBlob {
    file: BufReader<File>,
    format: ArchiveFormat,
    unpacker: Unpacker,
    first: bool,
    /// File bytes taken by the complete, valid frames read so far.
    passed: u64,
}

impl CompressedBlob {
    pub fn open(path: &Path, format: ArchiveFormat) -> io::Result<Self> {
        Self::of(disk::open(path)?, format)
    }

    /// Reads from the current file position.
    pub fn of(file: File, format: ArchiveFormat) -> io::Result<Self> {
        let file = BufReader::with_capacity(256 << 10, file);
        Ok(Self { file, format, unpacker: Unpacker::new(format)?, first: true, passed: 0 })
    }

    /// Returns the end offset of the frame that starts at `at`.
    pub fn end_of(file: &File, format: ArchiveFormat, at: u64) -> io::Result<u64> {
        let mut head = vec![0; frame::head_length(format) as usize];
        file.read_exact_at(&mut head, at)?;
        frame::frame_length(format, &head).map(|length| at + length).ok_or_else(damaged)
    }

    /// Returns the number of file bytes taken by the frames read so far.
    pub fn passed(&self) -> u64 {
        self.passed
    }

    /// Returns the next raw frame, or `None` at the end. Fails if the frame is truncated or corrupt.
    pub fn frame(&mut self) -> io::Result<Option<Vec<u8>>> {
        let mut frame = vec![0; frame::head_length(self.format) as usize];
        let mut filled = 0;
        while filled < frame.len() {
            match self.file.read(&mut frame[filled..])? {
                0 if filled == 0 => return Ok(None),
                0 => return Err(damaged()),
                count => filled += count,
            }
        }
        let length = frame::frame_length(self.format, &frame).ok_or_else(damaged)? as usize;
        frame.resize(length, 0);
        self.file.read_exact(&mut frame[filled..]).map_err(|_| damaged())?;
        if !frame::is_true(self.format, &frame) {
            return Err(damaged());
        }
        self.passed += length as u64;
        Ok(Some(frame))
    }

    /// Decompresses a frame. Only the last frame may be short. `most` is the number of content and padding bytes left, if known.
    pub fn unpack(&mut self, frame: &[u8], most: Option<u64>) -> io::Result<Vec<u8>> {
        let room = if self.first { FIRST } else { CHUNK };
        let count = most.map_or(room, |most| usize::try_from(most).unwrap_or(usize::MAX).min(room));
        self.first = false;
        let body = frame.get(frame::head_length(self.format) as usize..).unwrap_or_default();
        let mut chunk = vec![0; count];
        if self.unpacker.unpack(body, &mut chunk) { Ok(chunk) } else { Err(damaged()) }
    }

    /// Returns a reader for the `size` bytes of content.
    pub fn content(self, size: u64) -> impl Read + Send {
        CompressedContent { frames: self, left: size, chunk: Vec::new(), from: 0 }
    }
}

struct CompressedContent {
    frames: CompressedBlob,
    /// Unread bytes, excluding those in `chunk`.
    left: u64,
    chunk: Vec<u8>,
    from: usize,
}

impl Read for CompressedContent {
    fn read(&mut self, out: &mut [u8]) -> io::Result<usize> {
        if self.from == self.chunk.len() && self.left > 0 {
            let Some(frame) = self.frames.frame()? else { return Err(damaged()) };
            let padded = self.left.div_ceil(BLOCK).saturating_mul(BLOCK);
            self.chunk = self.frames.unpack(&frame, Some(padded))?;
            self.chunk.truncate(usize::try_from(self.left).unwrap_or(usize::MAX));
            self.left -= self.chunk.len() as u64;
            self.from = 0;
        }
        let rest = self.chunk.get(self.from..).unwrap_or_default();
        let count = rest.len().min(out.len());
        out[..count].copy_from_slice(&rest[..count]);
        self.from += count;
        Ok(count)
    }
}

fn damaged() -> io::Error {
    io::Error::new(io::ErrorKind::InvalidData, "a compressed frame is not what it was")
}

#[cfg(test)]
mod tests {
    use std::io::Write;

    use super::*;

    #[test]
    fn what_was_squeezed_reads_back() {
        for format in [ArchiveFormat::TarGz, ArchiveFormat::TarZst] {
            for size in [0, 1, 511, FIRST - 1, FIRST, FIRST + 1, CHUNK, FIRST + CHUNK, 3 * CHUNK + 77] {
                let content: Vec<u8> = (0..size).map(|at| (at / 7 % 251) as u8).collect();
                let mut file = tempfile::NamedTempFile::new().unwrap();
                let mut compressor = BlobCompressor::new(format).unwrap();
                for piece in content.chunks(300_001) {
                    compressor.push(piece, |frame| file.write_all(frame)).unwrap();
                }
                file.write_all(&compressor.finish().unwrap()).unwrap();
                let mut read = Vec::new();
                let compressed = CompressedBlob::open(file.path(), format).unwrap();
                compressed.content(size as u64).read_to_end(&mut read).unwrap();
                assert!(read == content, "{format} {size}");
            }
        }
    }

    #[test]
    fn a_changed_frame_is_refused() {
        let mut bytes = Vec::new();
        let mut compressor = BlobCompressor::new(ArchiveFormat::TarGz).unwrap();
        compressor.push(&[7; 5000], |_| Ok(())).unwrap();
        bytes.extend(compressor.finish().unwrap());
        for at in [0, bytes.len() / 2, bytes.len() - 1] {
            let mut changed = bytes.clone();
            changed[at] ^= 1;
            let file = tempfile::NamedTempFile::new().unwrap();
            std::fs::write(file.path(), &changed).unwrap();
            let mut compressed = CompressedBlob::open(file.path(), ArchiveFormat::TarGz).unwrap();
            assert!(compressed.frame().is_err(), "{at}");
        }
    }
}
