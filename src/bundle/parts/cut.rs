//! Splits a bundle into parts and names their files.

use crate::quantity::bytes;

/// Size of a part header in bytes.
pub const LENGTH: usize = 512;

/// Maximum number of parts: part numbers have three digits.
pub const MAX_PARTS: u32 = 999;

/// Maximum bundle size in bytes.
const MOST: u64 = 1 << 50;

/// The share size is a multiple of this.
const SECTOR: u64 = 512;

/// How a bundle is split. Each part has one share of the bundle. All shares have the same length, but the last may be shorter.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Cut {
    /// Bytes of the bundle.
    pub total: u64,
    /// Bytes of every share but the last.
    pub share: u64,
}

/// An invalid part size.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum CutError {
    #[error("parts of {} are too small: their headers alone have {}", bytes(*.size), bytes(LENGTH as u64))]
    TooSmall { size: u64 },
    #[error("parts of {} would be {count}; at most {MAX_PARTS} are allowed", bytes(*.size))]
    TooMany { size: u64, count: u64 },
}

impl Cut {
    /// Splits `total` bytes so that each part file, including its header, is smaller than `size`. A size of 4 GiB fits FAT32.
    pub fn new(total: u64, size: u64) -> Result<Self, CutError> {
        let share = size.saturating_sub(1 + LENGTH as u64) / SECTOR * SECTOR;
        if share == 0 {
            return Err(CutError::TooSmall { size });
        }
        let count = total.div_ceil(share);
        Self::of_shares(total, share).ok_or(CutError::TooMany { size, count })
    }

    /// Returns the cut with this share length, or `None` if it is invalid.
    pub(super) fn of_shares(total: u64, share: u64) -> Option<Self> {
        let sectors = share > 0 && share.is_multiple_of(SECTOR);
        ((1..=MOST).contains(&total) && sectors && total.div_ceil(share) <= u64::from(MAX_PARTS))
            .then_some(Self { total, share })
    }

    /// Returns the `size` for which [`Cut::new`] gives this cut.
    pub fn size(self) -> u64 {
        self.share.saturating_add(2 * LENGTH as u64)
    }

    /// Returns the number of parts.
    pub fn count(self) -> u32 {
        // At most MAX_PARTS by construction.
        self.total.div_ceil(self.share) as u32
    }

    /// Returns the offset of the share with this 1-based index.
    pub fn offset(self, index: u32) -> u64 {
        self.share.saturating_mul(u64::from(index.saturating_sub(1))).min(self.total)
    }

    /// Returns the length of the share with this 1-based index.
    pub fn length(self, index: u32) -> u64 {
        self.share.min(self.total - self.offset(index))
    }

    /// Returns the index of the part that contains `offset`, which must be within the bundle.
    pub fn index_at(self, offset: u64) -> u32 {
        (offset / self.share) as u32 + 1
    }
}

/// Whether `name` is a valid bundle file name: printable, and not a path.
pub(super) fn is_file_name(name: &str) -> bool {
    let fits = !name.is_empty() && name.len() <= 255 && name != "." && name != "..";
    fits && !name.contains(['/', '\\']) && !name.chars().any(char::is_control)
}

/// Returns the file name of a part, such as `site.tar.gz.003`. The fixed-width number makes parts sort in order.
///
/// Replaces the characters that FAT forbids (Microsoft, "FAT: General Overview of On-Disk Format", long directory entries): `"*/:<>?\|` and
/// control characters.
pub fn file_name(name: &str, index: u32) -> String {
    let allowed = |char: char| if char.is_control() || "\"*/:<>?\\|".contains(char) { '-' } else { char };
    // FAT allows 255 UTF-16 code units, and the number takes four.
    let mut short = String::new();
    let mut units = 0;
    for char in name.chars().map(allowed) {
        units += char.len_utf16();
        if units > 251 || short.len() + char.len_utf8() > 251 {
            break;
        }
        short.push(char);
    }
    format!("{short}.{index:03}")
}

/// Formats a list of numbers: `2`, `2 and 5`, `1, 2 and 5 to 7`.
pub fn numbers(numbers: &[u32]) -> String {
    let mut runs: Vec<(u32, u32)> = Vec::new();
    for number in numbers {
        match runs.last_mut() {
            Some((_, last)) if *last + 1 == *number => *last = *number,
            _ => runs.push((*number, *number)),
        }
    }
    let texts: Vec<String> = runs
        .into_iter()
        .flat_map(|(first, last)| match last - first {
            0 => vec![first.to_string()],
            1 => vec![first.to_string(), last.to_string()],
            _ => vec![format!("{first} to {last}")],
        })
        .collect();
    match texts.as_slice() {
        [] => String::new(),
        [one] => one.clone(),
        [most @ .., last] => format!("{} and {last}", most.join(", ")),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parts_of_four_gibibytes_fit_on_fat32() {
        let cut = Cut::new(10 << 30, 4 << 30).unwrap();
        assert_eq!(cut.count(), 3);
        assert!(cut.length(1) + LENGTH as u64 <= u64::from(u32::MAX));
        assert_eq!((1..=3).map(|index| cut.length(index)).sum::<u64>(), 10 << 30);
        assert_eq!(Cut::new(10 << 30, cut.size()), Ok(cut));
    }

    #[test]
    fn every_byte_is_in_one_part() {
        for (total, size) in [(1, 1025), (512, 1025), (513, 1025), (10_000, 2000), (10_240, 2049)] {
            let cut = Cut::new(total, size).unwrap();
            let mut at = 0;
            for index in 1..=cut.count() {
                assert_eq!(cut.offset(index), at);
                assert!(cut.length(index) > 0 && cut.length(index) + 512 < size);
                assert_eq!((cut.index_at(at), cut.index_at(at + cut.length(index) - 1)), (index, index));
                at += cut.length(index);
            }
            assert_eq!(at, total);
        }
        assert_eq!(Cut::new(1, 1024), Err(CutError::TooSmall { size: 1024 }));
        assert_eq!(Cut::new(1 << 20, 1025), Err(CutError::TooMany { size: 1025, count: 2048 }));
    }

    #[test]
    fn names_are_ones_that_fat_can_hold_and_sort_by_number() {
        assert_eq!(file_name("site.tar.gz", 3), "site.tar.gz.003");
        assert_eq!(file_name("site:a|b?.tar", 12), "site-a-b-.tar.012");
        let long = file_name(&"大".repeat(200), 1);
        assert!(long.len() <= 255 && long.ends_with(".001"), "{long}");
        for name in ["", ".", "..", "a/b", "a\\b", "a\nb"] {
            assert!(!is_file_name(name), "{name}");
        }
    }

    #[test]
    fn numbers_are_listed_as_people_do() {
        let list = [&[2][..], &[2, 5], &[1, 2, 5, 6, 7], &[1, 2], &[]].map(numbers);
        assert_eq!(list, ["2", "2 and 5", "1, 2 and 5 to 7", "1 and 2", ""]);
    }
}
