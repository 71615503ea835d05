//! Look-alike characters: spaces and quotes from a word processor, full-width characters from a Chinese keyboard, and invisible characters.
//! They come with text copied from a web page or a chat.

use std::ops::RangeInclusive;

use super::node::Position;
use super::parse::YamlFault;
use crate::printable;

/// Typographic quotes. YAML knows only `"` and `'`.
const QUOTES: &str = "“”„‟‘’‚‛«»＂＇「」";

/// A look-alike character where YAML expects another one.
pub struct ForeignSign {
    at: Position,
    sign: char,
    /// The character is in or before a key, where it changes the line's meaning.
    pub in_key: bool,
}

impl ForeignSign {
    /// Returns the error, with a hint.
    pub fn fault(&self) -> YamlFault {
        let (at, sign) = (self.at, self.sign);
        let (message, hint) = match sign {
            '`' => (
                "``` belongs to the page or chat that the text was copied from".to_owned(),
                "remove this line".to_owned(),
            ),
            _ if sign.is_whitespace() => (
                format!("{} (U+{:04X}): YAML needs ordinary spaces here", name_of_space(sign), u32::from(sign)),
                "replace it with spaces".to_owned(),
            ),
            _ if is_space(sign) => {
                (format!("unexpected invisible character (U+{:04X})", u32::from(sign)), "remove it".to_owned())
            }
            _ if QUOTES.contains(sign) => (format!("{sign} is not a quote of YAML"), "write \" instead".to_owned()),
            '：' => (format!("{sign} is a full-width colon"), "write : and a space".to_owned()),
            _ => (format!("{sign} is a full-width sign"), format!("write {} instead", narrow(sign).unwrap_or(sign))),
        };
        YamlFault { at, message, hint: Some(hint) }
    }
}

/// Finds the first look-alike character of each line, outside comments and quoted text.
pub fn foreign(text: &str) -> Vec<ForeignSign> {
    let lines = text.lines().enumerate();
    let found = lines.filter_map(|(index, line)| {
        let (column, sign) = in_line(line)?;
        let before: String = line.chars().take(column).collect();
        let at = Position { line: index + 1, column: column + 1 };
        Some(ForeignSign { at, sign, in_key: !before.contains(": ") })
    });
    found.collect()
}

/// Returns the first of these characters that is on one of these lines.
pub fn explaining(all: &[ForeignSign], lines: RangeInclusive<usize>) -> Option<&ForeignSign> {
    all.iter().find(|one| lines.contains(&one.at.line))
}

fn in_line(line: &str) -> Option<(usize, char)> {
    if line.trim_start().starts_with("```") {
        return Some((0, '`'));
    }
    let (mut quote, mut before) = (None, ' ');
    for (column, sign) in line.chars().enumerate() {
        match quote {
            Some(open) if sign == open => quote = None,
            Some(_) => {}
            None if sign == '#' && before.is_whitespace() => return None,
            None if (sign == '"' || sign == '\'') && !before.is_alphanumeric() => quote = Some(sign),
            None if is_space(sign) || narrow(sign).is_some() || QUOTES.contains(sign) => return Some((column, sign)),
            None => {}
        }
        before = sign;
    }
    None
}

/// Returns the ASCII equivalent of a full-width character (Unicode, "Halfwidth and Fullwidth Forms") or of Chinese punctuation.
fn narrow(sign: char) -> Option<char> {
    match sign {
        '\u{ff01}'..='\u{ff5e}' => char::from_u32(u32::from(sign) - 0xfee0),
        '【' => Some('['),
        '】' => Some(']'),
        '、' => Some(','),
        _ => None,
    }
}

/// Whether this is a non-ASCII space, or an invisible character.
fn is_space(sign: char) -> bool {
    !sign.is_ascii() && (sign.is_whitespace() || !printable::is_plain(sign.encode_utf8(&mut [0; 4])))
}

fn name_of_space(sign: char) -> &'static str {
    match sign {
        '\u{a0}' | '\u{202f}' => "a no-break space",
        '\u{3000}' => "a full-width space",
        _ => "an unusual space",
    }
}

/// What is suspicious about a single-line text that will be used literally.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OddText {
    /// The text is enclosed in quotes that are part of the value.
    Quotes(char),
    /// The text has an invisible character.
    Unseen(char),
    /// The text has a full-width character, as typed with a Chinese keyboard layout.
    FullWidth(char),
}

/// Checks a text for suspicious characters. `plain` is false if it was quoted.
pub fn odd(text: &str, plain: bool) -> Option<OddText> {
    if text.is_ascii() || text.contains('\n') {
        return None;
    }
    let (first, last) = (text.chars().next()?, text.chars().next_back()?);
    if plain && text.chars().nth(1).is_some() && QUOTES.contains(first) && QUOTES.contains(last) {
        return Some(OddText::Quotes(first));
    }
    // Invisible characters inside an emoji sequence are legitimate.
    let unseen =
        |sign: &char| !sign.is_ascii() && sign.is_whitespace() || !printable::is_plain(text) && is_space(*sign);
    match text.chars().find(unseen) {
        Some(sign) => Some(OddText::Unseen(sign)),
        None => text.chars().find(|sign| narrow(*sign).is_some()).map(OddText::FullWidth),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn signs_of_other_keyboards_are_named() {
        let said = |line: &str| {
            let found = foreign(line);
            let fault = found.first()?.fault();
            Some(format!("{}:{} {} ({})", fault.at.line, fault.at.column, fault.message, fault.hint?))
        };
        let all = [
            "a: 1\n\u{a0} \u{a0}b: 2",
            "kubernetes:\n  version：v1.35.4",
            "```yaml\na: 1",
            "hosts: [a，b]",
            "name: “a”",
            "\u{3000}b: 1",
            "a\u{200b}: 1",
        ];
        insta::assert_snapshot!(all.map(|text| said(text).unwrap_or_default()).join("\n"), @r#"
        2:1 a no-break space (U+00A0): YAML needs ordinary spaces here (replace it with spaces)
        2:10 ： is a full-width colon (write : and a space)
        1:1 ``` belongs to the page or chat that the text was copied from (remove this line)
        1:10 ， is a full-width sign (write , instead)
        1:7 “ is not a quote of YAML (write " instead)
        1:1 a full-width space (U+3000): YAML needs ordinary spaces here (replace it with spaces)
        1:2 unexpected invisible character (U+200B) (remove it)
        "#);
        for fine in ["a: '：' # ，", "a: \"“b”\"", "# “a”", "a: 中文", "a: don't"] {
            assert_eq!(said(fine), None, "{fine}");
        }
    }

    #[test]
    fn a_text_to_the_letter_has_what_its_author_sees() {
        for (text, found) in [
            ("“root”", Some(OddText::Quotes('“'))),
            ("root\u{200b}", Some(OddText::Unseen('\u{200b}'))),
            ("Pass\u{a0}word", Some(OddText::Unseen('\u{a0}'))),
            ("Secret！", Some(OddText::FullWidth('！'))),
            ("运维", None),
            ("pässword", None),
            ("👩‍💻", None),
        ] {
            assert_eq!(odd(text, true), found, "{text:?}");
        }
        assert_eq!(odd("“root”", false), None);
    }
}
