//! Packed runs: each chunk is compressed into a separate frame, so that all cores can work on one entry with bounded memory.

use std::io::{self, Error};

use flate2::{Crc, Decompress, FlushDecompress, Status};
use libdeflater::{CompressionLvl, Compressor};

use super::{PACKED, gzip_head, note, zstd_note};
use crate::bundle::archive_format::ArchiveFormat;

/// Uncompressed bytes per frame. The last frame of a run has the remainder.
pub(in crate::bundle) const CHUNK: usize = 1 << 20;

/// Compresses binaries several times faster than gzip's default level, with 5 % larger output.
const GZIP_LEVEL: i32 = 1;

/// The Zstandard default.
const ZSTD_LEVEL: i32 = 3;

/// Maximum overhead for an incompressible chunk.
const GROWTH: u64 = 64 << 10;

/// Buffer size for any frame of one chunk, stored or packed, including its header.
pub(in crate::bundle) const ROOM: usize = CHUNK + 2 * GROWTH as usize;

/// Compresses chunks. Each thread has its own.
///
/// libdeflate gives the same output on every CPU, which matters because the same lock must give the same bundle everywhere. It needs the
/// whole chunk in memory, which is enough for one frame.
pub(in crate::bundle) enum Packer {
    Gzip(Compressor),
    Zstd(zstd::bulk::Compressor<'static>),
}

impl Packer {
    pub(in crate::bundle) fn new(format: ArchiveFormat) -> io::Result<Self> {
        Ok(match format {
            ArchiveFormat::Tar | ArchiveFormat::TarGz => {
                let level = CompressionLvl::new(GZIP_LEVEL).map_err(|_| Error::other("there is no such level"))?;
                Self::Gzip(Compressor::new(level))
            }
            ArchiveFormat::TarZst => Self::Zstd(zstd::bulk::Compressor::new(ZSTD_LEVEL)?),
        })
    }

    /// Compresses a chunk of at most [`CHUNK`] bytes into a frame.
    pub(in crate::bundle) fn pack(&mut self, chunk: &[u8]) -> io::Result<Vec<u8>> {
        let mut frame = Vec::with_capacity(ROOM);
        self.pack_into(chunk, &mut frame)?;
        Ok(frame)
    }

    /// Compresses a chunk into `frame`, replacing its content. A capacity of [`ROOM`] is enough.
    pub(in crate::bundle) fn pack_into(&mut self, chunk: &[u8], frame: &mut Vec<u8>) -> io::Result<()> {
        let format = match self {
            Self::Gzip(_) => ArchiveFormat::TarGz,
            Self::Zstd(_) => ArchiveFormat::TarZst,
        };
        let from = head_length(format) as usize;
        frame.resize(from + chunk.len() + GROWTH as usize, 0);
        let body = &mut frame[from..];
        let length = match self {
            Self::Gzip(compressor) => compressor
                .deflate_compress(chunk, body)
                .map_err(|_| Error::other("a chunk did not fit its compressed frame"))?,
            Self::Zstd(compressor) => compressor.compress_to_buffer(chunk, body)?,
        };
        frame.truncate(from + length);
        if format == ArchiveFormat::TarGz {
            let mut crc = Crc::new();
            crc.update(chunk);
            frame.extend(crc.sum().to_le_bytes());
            frame.extend((chunk.len() as u32).to_le_bytes());
        }
        let head = head(format, &frame[from..]);
        frame[..from].copy_from_slice(&head);
        Ok(())
    }
}

/// Returns the length of a packed frame's header.
pub(in crate::bundle) fn head_length(format: ArchiveFormat) -> u64 {
    match format {
        ArchiveFormat::Tar => 0,
        ArchiveFormat::TarGz => 10 + 2 + 4 + 41,
        ArchiveFormat::TarZst => 8 + 2 + 41,
    }
}

/// Returns the frame header for these compressed bytes.
pub(super) fn head(format: ArchiveFormat, body: &[u8]) -> Vec<u8> {
    let length = head_length(format) + body.len() as u64;
    let note = note(PACKED, length, blake3::hash(body).as_bytes());
    match format {
        ArchiveFormat::Tar => Vec::new(),
        ArchiveFormat::TarGz => gzip_head(&note),
        ArchiveFormat::TarZst => zstd_note(&note),
    }
}

/// Returns the length of the packed frame that starts with `head`, if the header is valid and the length is plausible.
pub(in crate::bundle) fn frame_length(format: ArchiveFormat, head: &[u8]) -> Option<u64> {
    let at = head_length(format) as usize - 40;
    let bytes: [u8; 8] = head.get(at..at + 8)?.try_into().ok()?;
    let length = u64::from_le_bytes(bytes);
    let least = head_length(format);
    (length > least && length <= least + CHUNK as u64 + GROWTH).then_some(length)
}

/// Whether a complete packed frame matches the length and digest in its note.
pub(in crate::bundle) fn is_true(format: ArchiveFormat, frame: &[u8]) -> bool {
    let Some((found, body)) = frame.split_at_checked(head_length(format) as usize) else { return false };
    head(format, body) == found
}

/// Decompresses the frames of one run.
pub(in crate::bundle) enum Unpacker {
    Gzip(Box<Decompress>),
    Zstd(zstd::bulk::Decompressor<'static>),
}

impl Unpacker {
    pub(in crate::bundle) fn new(format: ArchiveFormat) -> io::Result<Self> {
        Ok(match format {
            ArchiveFormat::Tar | ArchiveFormat::TarGz => Self::Gzip(Box::new(Decompress::new(false))),
            ArchiveFormat::TarZst => Self::Zstd(zstd::bulk::Decompressor::new()?),
        })
    }

    /// Decompresses `body` into `out`. Returns false unless the output fills `out` exactly.
    pub(in crate::bundle) fn unpack(&mut self, body: &[u8], out: &mut [u8]) -> bool {
        match self {
            Self::Gzip(decompress) => {
                let Some((deflated, trailer)) = body.split_last_chunk::<8>() else { return false };
                decompress.reset(false);
                let ended =
                    matches!(decompress.decompress(deflated, out, FlushDecompress::Finish), Ok(Status::StreamEnd));
                let complete = decompress.total_in() == deflated.len() as u64;
                if !ended || !complete || decompress.total_out() != out.len() as u64 {
                    return false;
                }
                let mut crc = Crc::new();
                crc.update(out);
                trailer[..4] == crc.sum().to_le_bytes() && trailer[4..] == (out.len() as u32).to_le_bytes()
            }
            Self::Zstd(decompressor) => {
                matches!(decompressor.decompress_to_buffer(body, out), Ok(count) if count == out.len())
            }
        }
    }
}
