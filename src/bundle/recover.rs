//! Recovers the content of a half-written bundle after its writer was killed.
//!
//! If the disk has space only for the bundle, content is deleted at its source once it is written. After a kill, `<bundle>.part` has the
//! only copy. This module moves the content back, from the end to the start, and truncates the file as it goes. Another kill at any moment
//! loses nothing, and no byte is stored twice.

use std::fs::File;
use std::io;
use std::os::unix::fs::FileExt;

use super::archive_format::ArchiveFormat;
use super::frame::{self, CHUNK, Packer, Unpacker};
use super::header::BLOCK;
use super::inventory::Inventory;
use super::layout::{self, Member};

/// Approximate number of bytes to move per step.
const PIECE: u64 = 4 << 20;

/// Receives bytes of an entry. The offset is in the content for a stored entry, and otherwise in the entry's file of
/// [frames](super::compressed_blob).
pub type PutBytes<'a> = dyn FnMut(&Member, bool, u64, &[u8]) -> io::Result<()> + 'a;

/// Moves all content out of `part`, a partial bundle with this inventory and signature, and leaves it empty.
pub fn salvage(
    part: &File,
    format: ArchiveFormat,
    inventory: &[u8],
    signature: Option<&[u8]>,
    put: &mut PutBytes<'_>,
) -> io::Result<()> {
    let wrong = |error: serde_json::Error| io::Error::new(io::ErrorKind::InvalidData, error);
    let listed: Inventory = serde_json::from_slice(inventory).map_err(wrong)?;
    let mut members = layout::front(inventory, signature);
    members.extend(layout::body(&listed));
    let length = part.metadata()?.len();
    let mut found = Vec::new();
    let mut at = frame::start(format).len() as u64;
    for member in &members {
        if at >= length {
            break;
        }
        let frames = match member.is_stored(format) {
            true => None,
            false => Some(frames(part, format, at, length, member)?),
        };
        let end = match &frames {
            None => at.saturating_add(frame::stored_length(format, member.length())),
            Some(frames) => at + frames.iter().sum::<u64>(),
        };
        let whole = frames.as_ref().is_none_or(|frames| frames.len() as u64 == chunks(member));
        found.push((member, at, frames));
        if !whole {
            break;
        }
        at = end;
    }
    for (member, start, frames) in found.into_iter().rev() {
        match frames {
            None => stored(part, format, member, start, put)?,
            Some(frames) => packed(part, format, member, start, &frames, put)?,
        }
        part.set_len(start)?;
    }
    part.set_len(0)
}

fn chunks(member: &Member) -> u64 {
    member.length().div_ceil(CHUNK as u64)
}

/// Returns the lengths of an entry's complete frames in the file.
fn frames(part: &File, format: ArchiveFormat, start: u64, length: u64, member: &Member) -> io::Result<Vec<u64>> {
    let mut at = start;
    let mut lengths = Vec::new();
    let mut head = vec![0; frame::head_length(format) as usize];
    while (lengths.len() as u64) < chunks(member) && at + head.len() as u64 <= length {
        part.read_exact_at(&mut head, at)?;
        match frame::frame_length(format, &head) {
            Some(found) if at + found <= length => {
                lengths.push(found);
                at += found;
            }
            _ => break,
        }
    }
    Ok(lengths)
}

fn stored(part: &File, format: ArchiveFormat, member: &Member, start: u64, put: &mut PutBytes<'_>) -> io::Result<()> {
    let place = |run: u64| start + frame::stored_place(format, run);
    let length = part.metadata()?.len();
    // Find how much of the run was written: its last byte must be before the end of the file.
    let mut have = (member.size + BLOCK).min(length.saturating_sub(start));
    while have > 0 && place(have - 1) >= length {
        have -= (place(have - 1) - length + 1).min(have);
    }
    while have > BLOCK {
        let from = have.saturating_sub(PIECE).max(BLOCK);
        let (first, last) = (place(from), place(have - 1));
        let mut framed = vec![0; (last - first + 1) as usize];
        part.read_exact_at(&mut framed, first)?;
        let mut bytes = Vec::with_capacity(framed.len());
        let mut run = from;
        while run < have {
            let count = frame::stored_rest(format, run).min(have - run);
            let at = (place(run) - first) as usize;
            bytes.extend_from_slice(framed.get(at..at + count as usize).unwrap_or_default());
            run += count;
        }
        put(member, true, from - BLOCK, &bytes)?;
        part.set_len(first)?;
        have = from;
    }
    Ok(())
}

fn packed(
    part: &File,
    format: ArchiveFormat,
    member: &Member,
    start: u64,
    frames: &[u64],
    put: &mut PutBytes<'_>,
) -> io::Result<()> {
    let read = |at: u64, length: u64| -> io::Result<Vec<u8>> {
        let mut bytes = vec![0; length as usize];
        part.read_exact_at(&mut bytes, at)?;
        Ok(bytes)
    };
    let Some(first_length) = frames.first().copied() else { return Ok(()) };
    // Compress the first chunk again without the header.
    let first = read(start, first_length)?;
    let mut chunk = vec![0; member.length().min(CHUNK as u64) as usize];
    let body = first.get(frame::head_length(format) as usize..).unwrap_or_default();
    if !Unpacker::new(format)?.unpack(body, &mut chunk) {
        return Err(io::Error::new(io::ErrorKind::InvalidData, "a compressed frame is not what it was"));
    }
    let content = chunk.get(BLOCK as usize..).unwrap_or_default();
    let first = if content.is_empty() { Vec::new() } else { Packer::new(format)?.pack(content)? };
    let mut at = start + frames.iter().sum::<u64>();
    let mut offset = first.len() as u64 + frames.iter().skip(1).sum::<u64>();
    for length in frames.iter().skip(1).rev() {
        at -= length;
        offset -= length;
        let bytes = read(at, *length)?;
        put(member, false, offset, &bytes)?;
        part.set_len(at)?;
    }
    put(member, false, 0, &first)
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use super::super::compressed_blob::BlobCompressor;
    use super::super::sample::sample;
    use super::*;
    use crate::event::silent;

    fn bytes(length: usize) -> Vec<u8> {
        (0..length as u32).map(|at| (at.wrapping_mul(2_654_435_761) >> 13) as u8).collect()
    }

    #[test]
    fn however_much_was_written_is_given_back() {
        for format in ArchiveFormat::ALL {
            let mut sample = sample();
            sample.file("big.tgz", bytes(9_500_123));
            sample.file("big", bytes(3_500_321));
            sample.inventory.sort();
            let json = sample.inventory.to_json().unwrap();
            let folder = tempfile::tempdir().unwrap();
            let path = folder.path().join("bundle.tar");
            super::super::write(&path, format, &sample.inventory, &|member| sample.open(member), &silent()).unwrap();
            let whole = std::fs::read(&path).unwrap();
            let mut cuts: Vec<usize> = (0..whole.len()).step_by(whole.len() / 9).collect();
            cuts.extend([1, whole.len() - 1, whole.len()]);
            for cut in cuts {
                std::fs::write(&path, &whole[..cut]).unwrap();
                let part = File::options().read(true).write(true).open(&path).unwrap();
                let mut given: BTreeMap<String, Vec<u8>> = BTreeMap::new();
                let mut total = 0;
                salvage(&part, format, &json, None, &mut |member, stored, offset, bytes| {
                    total += bytes.len();
                    let (at, end) = (offset as usize, offset as usize + bytes.len());
                    let whole = given.entry(format!("{} {stored}", member.path)).or_default();
                    whole.extend_from_slice(&vec![0; end.saturating_sub(whole.len())]);
                    whole[at..end].copy_from_slice(bytes);
                    Ok(())
                })
                .unwrap();
                assert_eq!(part.metadata().unwrap().len(), 0);
                if cut == whole.len() {
                    assert!(given.contains_key(&format!("big {}", format == ArchiveFormat::Tar)), "{given:?}");
                }
                for (name, found) in &given {
                    let (path, stored) = name.split_once(' ').unwrap();
                    let Some(entry) = sample.inventory.entries().find(|entry| entry.path == path) else { continue };
                    let mut expected = sample.content[&entry.sha256].clone();
                    if stored == "false" {
                        let content = std::mem::take(&mut expected);
                        let mut compressor = BlobCompressor::new(format).unwrap();
                        compressor
                            .push(&content, |frame| {
                                expected.extend_from_slice(frame);
                                Ok(())
                            })
                            .unwrap();
                        expected.extend(compressor.finish().unwrap());
                    }
                    // Complete entries are recovered in full, and the truncated one as far as it was written.
                    let least = if cut == whole.len() { expected.len() } else { 0 };
                    assert!(found.len() >= least && expected.starts_with(found), "{format} {cut} {name}");
                }
                // At most one frame and the framing are lost.
                assert!(cut < 20_000 || total + (2 << 20) + 20_000 > cut, "{format}: {total} of {cut}");
            }
        }
    }
}
