//! Decodes files as text. Windows and older editors save files in encodings other than UTF-8. An encoding that the file declares is
//! decoded; any other is reported by name instead of being guessed.

/// Why bytes cannot be decoded as text.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum TextError {
    #[error("it is saved as {charset}, not as UTF-8: save it as UTF-8, or convert it with iconv -f {charset} -t UTF-8")]
    Charset { charset: &'static str },
    #[error("it is not UTF-8 text: save it as UTF-8")]
    Other,
}

/// Decodes UTF-8, or UTF-16 with a byte order mark, and strips the mark. Fails for any other encoding.
pub fn decode(bytes: Vec<u8>) -> Result<String, TextError> {
    let wide = |read: fn([u8; 2]) -> u16| {
        let units = bytes.get(2..).unwrap_or_default().chunks(2).map(|pair| <[u8; 2]>::try_from(pair).map(read));
        let units = units.collect::<Result<Vec<u16>, _>>().map_err(|_| TextError::Other)?;
        String::from_utf16(&units).map_err(|_| TextError::Other)
    };
    match bytes.as_slice() {
        [0xff, 0xfe, ..] => return wide(u16::from_le_bytes),
        [0xfe, 0xff, ..] => return wide(u16::from_be_bytes),
        _ => {}
    }
    match String::from_utf8(bytes) {
        Ok(text) => Ok(text.strip_prefix('\u{feff}').map(str::to_owned).unwrap_or(text)),
        Err(error) => Err(chinese(error.as_bytes()).map_or(TextError::Other, |charset| TextError::Charset { charset })),
    }
}

/// Returns the name of a Chinese encoding that these bytes may be in (GB 18030-2022: two bytes, or four of which the second is a digit).
fn chinese(bytes: &[u8]) -> Option<&'static str> {
    let (mut rest, mut common, mut rare, mut long) = (bytes, 0usize, 0usize, false);
    while let [first, after @ ..] = rest {
        rest = match (first, after) {
            (0..=0x7f, _) => after,
            (0x81..=0xfe, [0x30..=0x39, 0x81..=0xfe, 0x30..=0x39, after @ ..]) => {
                long = true;
                after
            }
            (0x81..=0xfe, [second @ (0x40..=0x7e | 0x80..=0xfe), after @ ..]) => {
                // Accented letters in Western encodings look like rare Chinese characters.
                if *first >= 0xa1 && *second >= 0xa1 {
                    common += 1
                } else {
                    rare += 1
                }
                after
            }
            _ => return None,
        };
    }
    (common > rare).then_some(if long { "GB18030" } else { "GBK" })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn text_is_read_as_windows_saves_it() {
        let text = "title: 商城 é\r\n";
        let wide = |mark: [u8; 2], write: fn(u16) -> [u8; 2]| {
            mark.into_iter().chain(text.encode_utf16().flat_map(write)).collect::<Vec<u8>>()
        };
        for bytes in [
            text.as_bytes().to_vec(),
            [b"\xef\xbb\xbf", text.as_bytes()].concat(),
            wide([0xff, 0xfe], u16::to_le_bytes),
            wide([0xfe, 0xff], u16::to_be_bytes),
        ] {
            assert_eq!(decode(bytes).as_deref(), Ok(text));
        }
        assert_eq!(decode(Vec::new()).as_deref(), Ok(""));
    }

    #[test]
    fn other_encodings_are_named_where_they_can_be_known() {
        let named = |charset| Err(TextError::Charset { charset });
        // The bytes encode 商城.
        assert_eq!(decode(b"title: \xc9\xcc\xb3\xc7\n".to_vec()), named("GBK"));
        assert_eq!(decode(b"title: \xc9\xcc\xb3\xc7 \x82\x35\x87\x36\n".to_vec()), named("GB18030"));
        for other in [&b"caf\xe9 au lait"[..], b"\xe9tat g\xe9n\xe9ral", b"\xff\xfea", b"\x1f\x8b\x08\x00", b"\x80"] {
            assert_eq!(decode(other.to_vec()), Err(TextError::Other), "{other:x?}");
        }
    }
}
