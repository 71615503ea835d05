//! Reads a run of tar bytes from its frames and checks every framing byte.

use std::sync::Arc;

use flate2::Crc;

use super::{packed, stored};
use crate::bundle::archive_format::ArchiveFormat;
use crate::bundle::fault::EntryFault;
use crate::bundle::medium::{Medium, Window};

/// Reads a run sequentially: [`FrameStream::fill`] returns bytes and [`FrameStream::consume`] advances past them.
pub(in crate::bundle) struct FrameStream {
    window: Window,
    format: ArchiveFormat,
    length: u64,
    remaining: u64,
    form: StreamFormat,
}

enum StreamFormat {
    Stored { in_block: u64, crc: Crc, ended: bool },
    Packed { unpacker: packed::Unpacker, chunk: Vec<u8>, from: usize },
}

impl FrameStream {
    /// Opens the run of `length` bytes whose frames span `start` to `end` in the medium.
    pub(in crate::bundle) fn new(
        medium: Arc<dyn Medium>,
        format: ArchiveFormat,
        stored: bool,
        length: u64,
        start: u64,
        end: u64,
    ) -> Result<Self, EntryFault> {
        let form = if stored {
            StreamFormat::Stored { in_block: 0, crc: Crc::new(), ended: false }
        } else {
            let unpacker =
                packed::Unpacker::new(format).map_err(|source| EntryFault::Unreadable { offset: start, source })?;
            StreamFormat::Packed { unpacker, chunk: Vec::new(), from: 0 }
        };
        Ok(Self { window: Window::new(medium, start, end), format, length, remaining: length, form })
    }

    /// Returns the next bytes of the run, or an empty slice at the end. Returns the same bytes until they are consumed.
    pub(in crate::bundle) fn fill(&mut self) -> Result<&[u8], EntryFault> {
        let Self { window, format, length, remaining, form } = self;
        match form {
            StreamFormat::Stored { in_block, crc, ended } => {
                if *in_block == 0 && *remaining == *length {
                    window.expect(&stored::head(*format, *length), "frame header")?;
                }
                if *remaining == 0 {
                    if !*ended {
                        window.expect(&stored::tail(*format, crc, *length), "gzip trailer")?;
                        *ended = true;
                    }
                    return Ok(&[]);
                }
                if *in_block == 0 {
                    *in_block = (*remaining).min(stored::block(*format));
                    let head = stored::block_head(*format, *in_block, *in_block == *remaining);
                    window.expect(&head, "block header")?;
                }
                window.some(usize::try_from(*in_block).unwrap_or(usize::MAX))
            }
            StreamFormat::Packed { unpacker, chunk, from } => {
                if *from == chunk.len() {
                    let count = (*remaining).min(packed::CHUNK as u64) as usize;
                    chunk.resize(count, 0);
                    *from = 0;
                    if count > 0 {
                        next_chunk(window, *format, unpacker, chunk)?;
                    }
                }
                Ok(&chunk[*from..])
            }
        }
    }

    /// Advances past bytes that [`FrameStream::fill`] returned.
    pub(in crate::bundle) fn consume(&mut self, count: usize) {
        self.remaining -= (count as u64).min(self.remaining);
        match &mut self.form {
            StreamFormat::Stored { in_block, crc, .. } => {
                if self.format == ArchiveFormat::TarGz
                    && let Ok(bytes) = self.window.some(count)
                {
                    crc.update(bytes);
                }
                *in_block -= (count as u64).min(*in_block);
                self.window.consume(count);
            }
            StreamFormat::Packed { from, chunk, .. } => *from = (*from + count).min(chunk.len()),
        }
    }

    /// Skips bytes without reading whole blocks and frames. Skipped bytes are not checked, so the end of the run can no longer be verified.
    pub(in crate::bundle) fn skip(&mut self, count: u64) -> Result<(), EntryFault> {
        let mut left = count.min(self.remaining);
        while left > 0 {
            let mut passed = self.hop(left)?;
            if passed == 0 {
                passed = left.min(self.fill()?.len() as u64);
                self.consume(passed as usize);
            } else {
                self.remaining -= passed;
            }
            left -= passed;
        }
        Ok(())
    }

    /// Skips at most `most` bytes without reading them. Returns 0 if a read is needed first.
    fn hop(&mut self, most: u64) -> Result<u64, EntryFault> {
        let Self { window, format, length, remaining, form } = self;
        match form {
            StreamFormat::Stored { in_block, .. } if *in_block > 0 => {
                let count = most.min(*in_block);
                window.skip(count);
                *in_block -= count;
                Ok(count)
            }
            // The frame header must be checked first.
            StreamFormat::Stored { .. } if *remaining == *length => Ok(0),
            StreamFormat::Stored { .. } => {
                let block = stored::block(*format);
                let head = stored::block_head(*format, block, false).len() as u64;
                let blocks = most / block;
                window.skip(blocks * (head + block));
                Ok(blocks * block)
            }
            StreamFormat::Packed { chunk, from, .. } => {
                let next = (*remaining).min(packed::CHUNK as u64);
                if *from < chunk.len() || most < next {
                    return Ok(0);
                }
                let offset = window.offset();
                let head = window.take(packed::head_length(*format) as usize)?;
                let known = head.len() as u64;
                let frame = packed::frame_length(*format, head);
                let frame = frame.ok_or(EntryFault::Frame { offset, what: "frame header" })?;
                window.skip(frame - known);
                Ok(next)
            }
        }
    }

    /// Fills `out` with the run's next bytes.
    pub(in crate::bundle) fn read_exact(&mut self, out: &mut [u8]) -> Result<(), EntryFault> {
        let mut filled = 0;
        while filled < out.len() {
            let bytes = self.fill()?;
            let count = bytes.len().min(out.len() - filled);
            if count == 0 {
                return Err(EntryFault::Truncated { offset: self.window.offset() });
            }
            out[filled..filled + count].copy_from_slice(&bytes[..count]);
            filled += count;
            self.consume(count);
        }
        Ok(())
    }

    /// Checks that the run ends here and that its last frame ends where the next frame in the file starts.
    pub(in crate::bundle) fn finish(&mut self) -> Result<(), EntryFault> {
        let more = !self.fill()?.is_empty();
        let offset = self.window.offset();
        if more || offset != self.window.end() {
            Err(EntryFault::Frame { offset, what: "end of the frame" })
        } else {
            Ok(())
        }
    }
}

/// Reads the next frame and decompresses it into `chunk`.
fn next_chunk(
    window: &mut Window,
    format: ArchiveFormat,
    unpacker: &mut packed::Unpacker,
    chunk: &mut [u8],
) -> Result<(), EntryFault> {
    let offset = window.offset();
    let damaged = |what| EntryFault::Frame { offset, what };
    let head = window.take(packed::head_length(format) as usize)?.to_vec();
    let length = packed::frame_length(format, &head).ok_or(damaged("frame header"))?;
    let body = window.take((length - head.len() as u64) as usize)?;
    if packed::head(format, body) != head {
        return Err(damaged("compressed frame"));
    }
    if !unpacker.unpack(body, chunk) {
        return Err(damaged("compressed frame (it does not decompress to what its place asks for)"));
    }
    Ok(())
}
