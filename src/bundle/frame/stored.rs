//! Stored (uncompressed) runs. The run length determines every framing byte, so offsets are known without reading and a comparison detects
//! corrupt framing.

use flate2::Crc;

use super::{STORED, gzip_head, note, zstd_note};
use crate::bundle::archive_format::ArchiveFormat;

/// Maximum size of a stored deflate block (RFC 1951 section 3.2.4).
const DEFLATE_BLOCK: u64 = 65535;

/// Maximum size of a zstd block, and the declared window size (RFC 8878 section 3.1.1.2.4).
const ZSTD_BLOCK: u64 = 128 << 10;

/// Magic number; descriptor: content size in eight bytes, no checksum; window of 128 KiB.
const ZSTD_FRAME: [u8; 6] = [0x28, 0xb5, 0x2f, 0xfd, 0xc0, 0x38];

/// Returns the number of run bytes per block.
pub(super) fn block(format: ArchiveFormat) -> u64 {
    match format {
        ArchiveFormat::Tar => u64::MAX,
        ArchiveFormat::TarGz => DEFLATE_BLOCK,
        ArchiveFormat::TarZst => ZSTD_BLOCK,
    }
}

/// Returns the header of a block of `length` bytes. `last` marks the last block of a frame.
pub(super) fn block_head(format: ArchiveFormat, length: u64, last: bool) -> Vec<u8> {
    match format {
        ArchiveFormat::Tar => Vec::new(),
        ArchiveFormat::TarGz => {
            let length = length as u16;
            let mut out = vec![u8::from(last)];
            out.extend(length.to_le_bytes());
            out.extend((!length).to_le_bytes());
            out
        }
        ArchiveFormat::TarZst => ((length as u32) << 3 | u32::from(last)).to_le_bytes()[..3].to_vec(),
    }
}

/// Returns the frame header for a run of `length` bytes.
pub(super) fn head(format: ArchiveFormat, length: u64) -> Vec<u8> {
    let note = || note(STORED, stored_length(format, length), &[]);
    match format {
        ArchiveFormat::Tar => Vec::new(),
        ArchiveFormat::TarGz => gzip_head(&note()),
        ArchiveFormat::TarZst => {
            let mut out = zstd_note(&note());
            out.extend(ZSTD_FRAME);
            out.extend(length.to_le_bytes());
            out
        }
    }
}

/// Returns the trailer after the last block.
pub(super) fn tail(format: ArchiveFormat, crc: &Crc, length: u64) -> Vec<u8> {
    match format {
        ArchiveFormat::Tar | ArchiveFormat::TarZst => Vec::new(),
        ArchiveFormat::TarGz => {
            let mut out = crc.sum().to_le_bytes().to_vec();
            out.extend((length as u32).to_le_bytes());
            out
        }
    }
}

/// Returns the size in the file of a stored run of `length` bytes.
pub(in crate::bundle) fn stored_length(format: ArchiveFormat, length: u64) -> u64 {
    let (head, block_head, tail) = match format {
        ArchiveFormat::Tar => return length,
        ArchiveFormat::TarGz => (10 + 2 + 4 + 9, 5, 8),
        ArchiveFormat::TarZst => (8 + 2 + 9 + 14, 3, 0),
    };
    head + length.div_ceil(block(format)) * block_head + length + tail
}

/// Returns the offset of the run's first byte in a stored frame.
pub(in crate::bundle) fn tar_at(format: ArchiveFormat) -> u64 {
    (head(format, 1).len() + block_head(format, 1, true).len()) as u64
}

/// Converts an offset in the run to an offset in the stored frame.
pub(in crate::bundle) fn stored_place(format: ArchiveFormat, run: u64) -> u64 {
    let (head, block_head) = match format {
        ArchiveFormat::Tar => return run,
        ArchiveFormat::TarGz => (10 + 2 + 4 + 9, 5),
        ArchiveFormat::TarZst => (8 + 2 + 9 + 14, 3),
    };
    head + (run / block(format) + 1) * block_head + run
}

/// Returns the number of contiguous run bytes from this offset to the next block.
pub(in crate::bundle) fn stored_rest(format: ArchiveFormat, run: u64) -> u64 {
    block(format) - run % block(format)
}

/// Writes a run incrementally as a stored frame.
pub(in crate::bundle) struct StoredWriter {
    format: ArchiveFormat,
    length: u64,
    remaining: u64,
    in_block: u64,
    crc: Crc,
}

impl StoredWriter {
    /// Starts a frame for a run of `length` bytes. `length` must be at least 1.
    pub(in crate::bundle) fn new(format: ArchiveFormat, length: u64) -> Self {
        Self { format, length, remaining: length, in_block: 0, crc: Crc::new() }
    }

    /// Appends the next bytes of the run to `out`, with their framing.
    pub(in crate::bundle) fn push(&mut self, bytes: &[u8], out: &mut Vec<u8>) {
        // Excess bytes are a bug in the caller. They are dropped here, and the caller's byte count detects them.
        let mut rest = &bytes[..bytes.len().min(usize::try_from(self.remaining).unwrap_or(usize::MAX))];
        if self.remaining == self.length {
            out.extend(head(self.format, self.length));
        }
        if self.format == ArchiveFormat::TarGz {
            self.crc.update(rest);
        }
        while !rest.is_empty() {
            if self.in_block == 0 {
                self.in_block = self.remaining.min(block(self.format));
                out.extend(block_head(self.format, self.in_block, self.in_block == self.remaining));
            }
            let count = rest.len().min(usize::try_from(self.in_block).unwrap_or(usize::MAX));
            out.extend_from_slice(&rest[..count]);
            rest = &rest[count..];
            self.in_block -= count as u64;
            self.remaining -= count as u64;
        }
        if self.remaining == 0 {
            out.extend(tail(self.format, &self.crc, self.length));
        }
    }
}
