//! Range requests for blobs (RFC 9110, section 14).

/// The part of a blob to send.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RangeSelection {
    /// The whole blob.
    Whole,
    /// `length` bytes from offset `from`; not empty, and within the blob.
    Part { from: u64, length: u64 },
    /// The range is not satisfiable.
    Nothing,
}

/// Parses a `Range` header for a blob of `size` bytes.
///
/// Malformed headers, other units and multiple ranges are ignored, as the RFC allows, and select the whole blob.
pub fn select(header: &str, size: u64) -> RangeSelection {
    let Some((unit, set)) = header.split_once('=') else { return RangeSelection::Whole };
    if !unit.trim().eq_ignore_ascii_case("bytes") || set.contains(',') {
        return RangeSelection::Whole;
    }
    let Some((first, last)) = set.trim().split_once('-') else { return RangeSelection::Whole };
    let (from, to) = match (number(first), number(last)) {
        (Number::None, Number::Some(count)) if count == 0 || size == 0 => return RangeSelection::Nothing,
        (Number::None, Number::Some(count)) => (size.saturating_sub(count), size - 1),
        (Number::Some(from), Number::None) => (from, u64::MAX),
        (Number::Some(from), Number::Some(to)) if from <= to => (from, to),
        _ => return RangeSelection::Whole,
    };
    if from >= size {
        return RangeSelection::Nothing;
    }
    RangeSelection::Part { from, length: to.min(size - 1) - from + 1 }
}

enum Number {
    None,
    Some(u64),
    Wrong,
}

/// Parses digits only, saturating on overflow.
fn number(text: &str) -> Number {
    match text {
        "" => Number::None,
        text if text.bytes().all(|byte| byte.is_ascii_digit()) => Number::Some(text.parse().unwrap_or(u64::MAX)),
        _ => Number::Wrong,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn part(from: u64, length: u64) -> RangeSelection {
        RangeSelection::Part { from, length }
    }

    #[test]
    fn ranges_are_read() {
        for (header, expected) in [
            ("bytes=0-0", part(0, 1)),
            ("bytes=0-9", part(0, 10)),
            ("bytes=3-", part(3, 7)),
            ("bytes=-4", part(6, 4)),
            ("bytes=-40", part(0, 10)),
            ("Bytes=9-99999999999999999999999", part(9, 1)),
            ("bytes=10-", RangeSelection::Nothing),
            ("bytes=-0", RangeSelection::Nothing),
            ("bytes=5-4", RangeSelection::Whole),
            ("bytes=-", RangeSelection::Whole),
            ("bytes=+1-2", RangeSelection::Whole),
            ("bytes=0-1,3-4", RangeSelection::Whole),
            ("lines=0-1", RangeSelection::Whole),
            ("", RangeSelection::Whole),
        ] {
            assert_eq!(select(header, 10), expected, "{header}");
        }
        assert_eq!(select("bytes=0-", 0), RangeSelection::Nothing);
        assert_eq!(select("bytes=-1", 0), RangeSelection::Nothing);
    }

    proptest::proptest! {
        #[test]
        fn no_byte_outside_is_ever_selected(header in "(bytes=)?[0-9,= -]{0,30}", size: u64) {
            if let RangeSelection::Part { from, length } = select(&header, size) {
                assert!(length > 0 && from.checked_add(length).is_some_and(|end| end <= size));
            }
        }
    }
}
