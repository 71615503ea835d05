//! The header of a part: 512 bytes before its share of the bundle, from which a part says all about itself.
//!
//! All numbers are little-endian. docs/reference/bundle-format.md, "Parts", has the same table for people.
//!
//! | offset | bytes | what |
//! |---|---|---|
//! | 0 | 8 | magic number |
//! | 8 | 4 | format, 1 |
//! | 12 | 4 | number of the part, from 1 |
//! | 16 | 4 | how many parts there are |
//! | 20 | 4 | format: 0 tar, 1 tar.gz, 2 tar.zst |
//! | 24 | 8 | offset of its share in the bundle |
//! | 32 | 8 | bytes of its share |
//! | 40 | 8 | bytes of the bundle |
//! | 48 | 8 | bytes of every share but the last |
//! | 56 | 32 | set: the same in all parts that belong together, and in no other; see [`set_of`] |
//! | 88 | 32 | SHA-256 of `bundle.json` |
//! | 120 | 32 | SHA-256 of its share |
//! | 152 | 32 | BLAKE3 of its share |
//! | 184 | 1 | length of the name |
//! | 185 | 255 | name of the bundle's file in UTF-8, then zeros |
//! | 440 | 40 | zeros |
//! | 480 | 32 | BLAKE3 of the 480 bytes before |

use super::super::archive_format::ArchiveFormat;
use super::cut::{Cut, LENGTH, MAX_PARTS, is_file_name};
use crate::digest::Digest;

/// The magic number of a part. As in PNG, it detects a text-mode transfer, which would change the high bit of 0x89 or the line feed.
pub const MAGIC: [u8; 8] = *b"\x89KKPART\n";

/// The part format version that this `kk` writes.
pub const FORMAT: u32 = 1;

/// Offset of the header checksum.
const CHECKED: usize = 480;

/// The header of a part.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PartHeader {
    /// The 1-based part number.
    pub index: u32,
    /// SHA-256 of the part's share.
    pub sha256: [u8; 32],
    /// BLAKE3 of the part's share.
    pub blake3: [u8; 32],
    /// What all parts of the set have in common.
    pub set: PartsHeader,
}

/// The header fields shared by all parts of a bundle. Parts belong to the same set if all these fields match.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct PartsHeader {
    /// See [`set_of`].
    pub id: [u8; 32],
    /// SHA-256 of the bundle's `bundle.json`.
    pub bundle: [u8; 32],
    pub format: ArchiveFormat,
    /// How the bundle is cut.
    pub cut: Cut,
    /// Name of the bundle's file, without a directory.
    pub name: String,
}

/// An invalid part header.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum HeaderError {
    #[error("it is not a part of a bundle")]
    NotAPart,
    #[error("its header is damaged")]
    Damaged,
    #[error("it has format {found} of parts, and this kk reads format {FORMAT}: use the kk that came with the bundle")]
    Format { found: u32 },
    #[error("its header contradicts itself: {what}")]
    Contradiction { what: &'static str },
}

/// Returns the ID of a set: a SHA-256 over everything that determines the bytes of its parts. Signing a bundle again or changing the part
/// size gives a different set.
pub fn set_of(bundle: &[u8; 32], signature: Option<&[u8]>, format: ArchiveFormat, cut: Cut) -> [u8; 32] {
    let mut text = Vec::from(*b"kk parts 1\n");
    text.extend(bundle);
    text.extend(Digest::of(signature.unwrap_or_default()).bytes());
    text.extend(format_number(format).to_le_bytes());
    text.extend(cut.total.to_le_bytes());
    text.extend(cut.share.to_le_bytes());
    Digest::of(&text).bytes()
}

fn format_number(format: ArchiveFormat) -> u32 {
    match format {
        ArchiveFormat::Tar => 0,
        ArchiveFormat::TarGz => 1,
        ArchiveFormat::TarZst => 2,
    }
}

fn format_of(number: u32) -> Option<ArchiveFormat> {
    ArchiveFormat::ALL.into_iter().find(|format| format_number(*format) == number)
}

impl PartHeader {
    /// Offset of the part's share in the bundle.
    pub fn offset(&self) -> u64 {
        self.set.cut.offset(self.index)
    }

    /// Bytes of the part's share.
    pub fn length(&self) -> u64 {
        self.set.cut.length(self.index)
    }

    /// Bytes of the part's file.
    pub fn file_size(&self) -> u64 {
        self.length().saturating_add(LENGTH as u64)
    }

    /// Serializes the header.
    pub fn to_bytes(&self) -> [u8; LENGTH] {
        let mut bytes = [0u8; LENGTH];
        let mut at = 0;
        let mut put = |part: &[u8]| {
            bytes[at..at + part.len()].copy_from_slice(part);
            at += part.len();
        };
        let set = &self.set;
        put(&MAGIC);
        for number in [FORMAT, self.index, set.cut.count(), format_number(set.format)] {
            put(&number.to_le_bytes());
        }
        for number in [self.offset(), self.length(), set.cut.total, set.cut.share] {
            put(&number.to_le_bytes());
        }
        for digest in [&set.id, &set.bundle, &self.sha256, &self.blake3] {
            put(digest);
        }
        // Names are limited to 255 bytes when a set is created.
        let name = &set.name.as_bytes()[..set.name.len().min(255)];
        put(&[name.len() as u8]);
        put(name);
        let checksum = blake3::hash(&bytes[..CHECKED]);
        bytes[CHECKED..].copy_from_slice(checksum.as_bytes());
        bytes
    }

    /// Parses the header from the first bytes of an untrusted file. Accepts exactly what [`PartHeader::to_bytes`] writes.
    pub fn parse(bytes: &[u8]) -> Result<Self, HeaderError> {
        let Some(bytes) = bytes.first_chunk::<LENGTH>() else {
            return Err(if bytes.starts_with(&MAGIC) { HeaderError::Damaged } else { HeaderError::NotAPart });
        };
        if !bytes.starts_with(&MAGIC) {
            // A flipped bit in the magic number means a damaged part, not a different file type.
            return Err(if checksum_fits_with_magic(bytes) { HeaderError::Damaged } else { HeaderError::NotAPart });
        }
        if blake3::hash(&bytes[..CHECKED]) != *bytes[CHECKED..].first_chunk::<32>().unwrap_or(&[0; 32]) {
            return Err(HeaderError::Damaged);
        }
        let number = u32_at(bytes, 8);
        if number != FORMAT {
            return Err(HeaderError::Format { found: number });
        }
        let header = Self::read(bytes)?;
        if header.to_bytes() != *bytes {
            return Err(HeaderError::Contradiction { what: "its numbers contradict each other" });
        }
        Ok(header)
    }

    fn read(bytes: &[u8; LENGTH]) -> Result<Self, HeaderError> {
        let wrong = |what| Err(HeaderError::Contradiction { what });
        let (index, count) = (u32_at(bytes, 12), u32_at(bytes, 16));
        let Some(format) = format_of(u32_at(bytes, 20)) else { return wrong("no such spelling") };
        let Some(cut) = Cut::of_shares(u64_at(bytes, 40), u64_at(bytes, 48)) else { return wrong("no such cut") };
        if count != cut.count() || count > MAX_PARTS || index == 0 || index > count {
            return wrong("no such number of a part");
        }
        let name = bytes[185..440].get(..usize::from(bytes[184])).and_then(|name| std::str::from_utf8(name).ok());
        let Some(name) = name.filter(|name| is_file_name(name)) else { return wrong("no such name") };
        let set =
            PartsHeader { id: bytes_at(bytes, 56), bundle: bytes_at(bytes, 88), format, cut, name: name.to_owned() };
        Ok(Self { index, sha256: bytes_at(bytes, 120), blake3: bytes_at(bytes, 152), set })
    }
}

/// Whether the checksum matches after restoring the magic number.
fn checksum_fits_with_magic(bytes: &[u8; LENGTH]) -> bool {
    let mut mended = *bytes;
    mended[..MAGIC.len()].copy_from_slice(&MAGIC);
    blake3::hash(&mended[..CHECKED]).as_bytes() == &mended[CHECKED..]
}

fn bytes_at(bytes: &[u8; LENGTH], at: usize) -> [u8; 32] {
    bytes.get(at..).and_then(|rest| rest.first_chunk()).copied().unwrap_or([0; 32])
}

fn u32_at(bytes: &[u8; LENGTH], at: usize) -> u32 {
    bytes.get(at..).and_then(|rest| rest.first_chunk()).map_or(0, |four| u32::from_le_bytes(*four))
}

fn u64_at(bytes: &[u8; LENGTH], at: usize) -> u64 {
    bytes.get(at..).and_then(|rest| rest.first_chunk()).map_or(0, |eight| u64::from_le_bytes(*eight))
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn header() -> PartHeader {
        let cut = Cut::of_shares(10_000, 4096).unwrap();
        let id = set_of(&[7; 32], None, ArchiveFormat::TarGz, cut);
        let set = PartsHeader { id, bundle: [7; 32], format: ArchiveFormat::TarGz, cut, name: "site.tar.gz".into() };
        PartHeader { index: 3, sha256: [1; 32], blake3: [2; 32], set }
    }

    /// Recomputes the checksum, as an attacker would.
    fn sealed(mut bytes: [u8; LENGTH]) -> [u8; LENGTH] {
        let checksum = blake3::hash(&bytes[..CHECKED]);
        bytes[CHECKED..].copy_from_slice(checksum.as_bytes());
        bytes
    }

    #[test]
    fn a_header_reads_as_it_was_written() {
        let header = header();
        assert_eq!(PartHeader::parse(&header.to_bytes()), Ok(header.clone()));
        assert_eq!((header.offset(), header.length(), header.file_size()), (8192, 1808, 2320));
    }

    #[test]
    fn every_flipped_bit_is_found_and_told_from_other_files() {
        let bytes = header().to_bytes();
        for bit in 0..LENGTH * 8 {
            let mut bytes = bytes;
            bytes[bit / 8] ^= 1 << (bit % 8);
            assert_eq!(PartHeader::parse(&bytes), Err(HeaderError::Damaged), "bit {bit}");
        }
        assert_eq!(PartHeader::parse(b"\x1f\x8b\x08"), Err(HeaderError::NotAPart));
        assert_eq!(PartHeader::parse(&[0; 4096]), Err(HeaderError::NotAPart));
        assert_eq!(PartHeader::parse(&bytes[..200]), Err(HeaderError::Damaged));
    }

    #[test]
    fn what_contradicts_itself_is_refused_however_well_it_is_sealed() {
        let bytes = header().to_bytes();
        for (at, value) in
            [(12, 0), (12, 9), (16, 200), (20, 3), (24, 1), (32, 1), (40, 1), (49, 0), (184, 0), (185, b'/'), (450, 1)]
        {
            let mut changed = bytes;
            changed[at] = value;
            let refused = PartHeader::parse(&sealed(changed)).unwrap_err();
            assert!(matches!(refused, HeaderError::Contradiction { .. }), "{at}: {refused}");
        }
        let mut newer = bytes;
        newer[8] = 2;
        assert_eq!(PartHeader::parse(&sealed(newer)), Err(HeaderError::Format { found: 2 }));
    }

    #[test]
    fn other_signatures_and_sizes_are_other_sets() {
        let cut = Cut::of_shares(10_000, 4096).unwrap();
        let base = set_of(&[7; 32], None, ArchiveFormat::TarGz, cut);
        assert_ne!(base, set_of(&[7; 32], Some(b"signed"), ArchiveFormat::TarGz, cut));
        assert_ne!(base, set_of(&[7; 32], None, ArchiveFormat::Tar, cut));
        assert_ne!(base, set_of(&[7; 32], None, ArchiveFormat::TarGz, Cut::of_shares(10_000, 512).unwrap()));
    }

    proptest! {
        #[test]
        fn any_bytes_are_read_or_refused(bytes in proptest::collection::vec(any::<u8>(), 0..600), seal in any::<bool>()) {
            let mut start = MAGIC.to_vec();
            start.extend(&1u32.to_le_bytes());
            start.extend(bytes);
            if seal && let Some(block) = start.first_chunk::<LENGTH>() {
                start = sealed(*block).to_vec();
            }
            if let Ok(header) = PartHeader::parse(&start) {
                prop_assert_eq!(&header.to_bytes()[..], &start[..LENGTH]);
            }
        }
    }
}
