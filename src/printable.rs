//! Sanitizes untrusted text (from bundles, registries, hosts, users' files) for a terminal, a log or a page.
//!
//! A character that is invisible, or that changes how others are displayed, is shown as its code point: `\u{202e}`. Unicode's own data
//! determines which ones those are. Letters of every script, combining marks and emoji are unchanged.
//!
//! [`value`] is for one name, version or cell; [`message`] for sentences and command output; [`page`] for text that kk has assembled from
//! them. Machine-readable output stays exact: [`json`] writes the same characters as JSON escapes.

use std::borrow::Cow;
use std::fmt::Write;
use std::sync::LazyLock;

use regex::{Captures, Regex};

/// Maximum number of characters shown of a value, or of a word in a message.
pub const LONGEST_VALUE: usize = 512;
/// Maximum number of characters shown of a message.
pub const LONGEST_MESSAGE: usize = 64 << 10;

/// Matches characters that may need escaping. The group `fine` matches legitimate invisible characters: inside an emoji sequence, or a
/// variation selector after a Chinese character.
///
/// `C` is control, format, private use and unassigned; `Zl` and `Zp` are line and paragraph separators. The Braille blank is the one other
/// character that renders as nothing.
const PATTERN: &str = r"(?x)
    (?P<fine>
        [\p{Extended_Pictographic}--\p{C}] [\x{fe0e}\x{fe0f}\p{Emoji_Modifier}]?
        (?: \x{200d} [\p{Extended_Pictographic}--\p{C}] [\x{fe0e}\x{fe0f}\p{Emoji_Modifier}]? )*
      | \p{Han} [\x{e0100}-\x{e01ef}]
    )
    | [[\p{C}\p{Zl}\p{Zp}\p{Default_Ignorable_Code_Point}\x{2800}]--[\n\t]]";

static HIDDEN: LazyLock<Option<Regex>> = LazyLock::new(|| Regex::new(PATTERN).ok());

/// An error with all its causes, in one line.
pub fn chain(error: &dyn std::error::Error) -> String {
    let mut text = error.to_string();
    let mut cause = error.source();
    while let Some(error) = cause {
        text = format!("{text}: {error}");
        cause = error.source();
    }
    text
}

/// Sanitizes a value for one line: line breaks and tabs become spaces, and a long value is truncated: `aaa… (4096 characters)`.
pub fn value(text: &str) -> String {
    let line = match text.contains(['\n', '\t']) {
        true => Cow::Owned(text.replace("\r\n", " ").replace(['\n', '\t'], " ")),
        false => Cow::Borrowed(text),
    };
    page(&cut(&line, LONGEST_VALUE))
}

/// Sanitizes a message, which may have several lines. Truncates overlong words like values, and also the whole message.
pub fn message(text: &str) -> String {
    let text = cut(text, LONGEST_MESSAGE);
    if text.len() <= LONGEST_VALUE {
        return page(&text);
    }
    let words = text.split_inclusive(char::is_whitespace).map(|word| match word.len() > LONGEST_VALUE {
        true => {
            let bare = word.trim_end();
            Cow::Owned(format!("{}{}", cut(bare, LONGEST_VALUE), &word[bare.len()..]))
        }
        false => Cow::Borrowed(word),
    });
    page(&words.collect::<String>())
}

/// Sanitizes kk's own text that contains such values, without truncating it.
pub fn page(text: &str) -> String {
    let text = if text.contains('\r') { Cow::Owned(text.replace("\r\n", "\n")) } else { Cow::Borrowed(text) };
    escape(&text, |hidden, out| {
        let _ = write!(out, "\\u{{{:x}}}", u32::from(hidden));
    })
}

/// Returns equivalent JSON with these characters escaped. They can occur only inside its strings.
pub fn json(text: &str) -> String {
    escape(text, |hidden, out| {
        for unit in hidden.encode_utf16(&mut [0; 2]) {
            let _ = write!(out, "\\u{unit:04x}");
        }
    })
}

/// Escapes invisible characters in a double-quoted YAML string. YAML escapes high code points differently from JSON.
pub fn yaml_quoted(text: &str) -> String {
    escape(text, |hidden, out| {
        let _ = match u32::from(hidden) {
            low @ ..=0xffff => write!(out, "\\u{low:04x}"),
            high => write!(out, "\\U{high:08x}"),
        };
    })
}

/// Removes possible secrets from a URL: the user name and password, and the query string.
pub fn address(text: &str) -> String {
    let (scheme, rest) = match text.find("://") {
        Some(at) => text.split_at(at + 3),
        None => ("", text),
    };
    let (authority, path) = rest.split_at(rest.find(['/', '?', '#']).unwrap_or(rest.len()));
    let host = authority.rsplit_once('@').map_or(authority, |(_, host)| host);
    // A slash in a password ends what looks like the host, and the password continues after it.
    let is_port = |port: &str| port.is_empty() || port.parse::<u16>().is_ok() || port.ends_with(']');
    if path.contains('@') && host.rsplit_once(':').is_some_and(|(_, port)| !is_port(port)) {
        return format!("{scheme}…");
    }
    match path.split_once(['?', '#']) {
        Some((path, _)) => value(&format!("{scheme}{host}{path}?…")),
        None => value(&format!("{scheme}{host}{path}")),
    }
}

/// Whether a text can be displayed unchanged.
pub fn is_plain(text: &str) -> bool {
    !text.contains(['\n', '\t']) && page(text) == text
}

fn escape(text: &str, write: impl Fn(char, &mut String)) -> String {
    if text.bytes().all(|byte| matches!(byte, b' '..=b'~' | b'\n' | b'\t')) {
        return text.to_owned();
    }
    let escaped = |found: &str| {
        let mut out = String::new();
        found.chars().for_each(|hidden| write(hidden, &mut out));
        out
    };
    match &*HIDDEN {
        Some(hidden) => {
            let shown = hidden.replace_all(text, |found: &Captures<'_>| match found.name("fine") {
                Some(fine) => fine.as_str().to_owned(),
                None => escaped(&found[0]),
            });
            shown.into_owned()
        }
        // The pattern is constant and tested. Without it, only ASCII is known to be harmless.
        None => {
            text.split_inclusive(|_| true).map(|one| if one.is_ascii() { one.into() } else { escaped(one) }).collect()
        }
    }
}

/// Truncates a text to `longest` characters, and appends its full length if it was longer.
fn cut(text: &str, longest: usize) -> Cow<'_, str> {
    match text.char_indices().nth(longest) {
        Some((end, _)) => Cow::Owned(format!("{}… ({} characters)", &text[..end], text.chars().count())),
        None => Cow::Borrowed(text),
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    /// Lists the code points by hand, so that the test does not share a mistake with the pattern.
    fn is_dangerous(letter: char) -> bool {
        matches!(u32::from(letter),
            0..=8 | 0xb..=0x1f | 0x7f..=0x9f | 0xad | 0x61c | 0x115f | 0x1160 | 0x180e | 0x200b..=0x200c | 0x200e..=0x200f
            | 0x2028..=0x202e | 0x2060..=0x206f | 0x2800 | 0x3164 | 0xe000..=0xf8ff | 0xfeff | 0xffa0 | 0xfff9..=0xfffb
            | 0xfffe..=0xffff | 0xe0000..=0xe00ff | 0xf0000..=0x10ffff)
    }

    /// Generates texts with many dangerous characters.
    fn any_text() -> impl Strategy<Value = String> {
        let odd =
            "[\u{1b}\u{7f}-\u{9f}\u{200b}-\u{200f}\u{2028}-\u{202e}\u{2066}-\u{2069}\u{feff}\u{e0020}-\u{e007f}]{1,4}";
        prop_oneof![
            any::<String>(),
            proptest::collection::vec(prop_oneof![any::<String>(), odd, "[a-z \n\t中文👩👍🏽\u{200d}]{1,9}"], 0..12)
                .prop_map(|parts| parts.concat()),
            ("\\PC|\u{202e}", 0..3000usize).prop_map(|(letter, count)| letter.repeat(count)),
        ]
    }

    proptest! {
        #[test]
        fn what_is_shown_has_nothing_hidden_and_is_bounded(text in any_text()) {
            for shown in [value(&text), message(&text), page(&text)] {
                prop_assert!(!shown.contains(is_dangerous), "{shown:?}");
            }
            let one = value(&text);
            prop_assert!(!one.contains(['\n', '\t']));
            // Each character expands to at most ten: `\u{10ffff}`.
            prop_assert!(one.chars().count() <= 10 * LONGEST_VALUE + 30);
            prop_assert!(message(&text).chars().count() <= 10 * LONGEST_MESSAGE);
            prop_assert_eq!(page(&page(&text)), page(&text));
        }

        #[test]
        fn json_stays_the_same_data(text in any_text()) {
            let value = serde_json::Value::from(text);
            let written = json(&value.to_string());
            prop_assert!(!written.contains(is_dangerous));
            prop_assert_eq!(serde_json::from_str::<serde_json::Value>(&written).unwrap(), value);
        }
    }

    #[test]
    fn what_misleads_is_shown_by_its_number() {
        for (text, shown) in [
            ("nginx\u{202e}gpj.sh", r"nginx\u{202e}gpj.sh"),
            ("\u{1b}[2Jgone", r"\u{1b}[2Jgone"),
            ("a\u{200b}b\u{feff}", r"a\u{200b}b\u{feff}"),
            ("a\u{2028}b\u{85}c\rd", r"a\u{2028}b\u{85}c\u{d}d"),
            ("a\u{e0041}\u{e000}\u{378}", r"a\u{e0041}\u{e000}\u{378}"),
            ("etcd\u{fe0f}", r"etcd\u{fe0f}"),
            ("a\u{200d}b", r"a\u{200d}b"),
        ] {
            assert_eq!(value(text), shown);
            assert!(!is_plain(text));
        }
    }

    #[test]
    fn what_people_write_stays() {
        for text in [
            "C:\\data $(x) `y`",
            "北京　机房-01:葛\u{e0100}城",
            "e\u{301}tcd ñ Ω",
            "שלום مرحبا नमस्ते ไทย",
            "👩\u{200d}💻 👍🏽 ⚠\u{fe0f} ✓ █▀",
        ] {
            assert_eq!((value(text), is_plain(text)), (text.to_owned(), true));
        }
    }

    #[test]
    fn addresses_are_shown_without_secrets() {
        for (text, shown) in [
            ("https://example.com/a/@b/c.tgz", "https://example.com/a/@b/c.tgz"),
            ("https://me:hush@example.com:8443/a?token=hush#hush", "https://example.com:8443/a?…"),
            ("https://me:hu/sh@example.com/a", "https://…"),
            ("me:hush@example.com/mirror", "example.com/mirror"),
            ("http://[::1]:5000/a@b", "http://[::1]:5000/a@b"),
            ("example.com:5000/a", "example.com:5000/a"),
        ] {
            assert_eq!(address(text), shown);
        }
    }

    #[test]
    fn long_values_say_how_long_they_are() {
        let long = "a".repeat(4096);
        let shown = format!("{}… (4096 characters)", "a".repeat(LONGEST_VALUE));
        assert_eq!(value(&long), shown);
        assert_eq!(message(&format!("no key {long}\nthere")), format!("no key {shown}\nthere"));
        assert_eq!(value("one\r\ntwo\tthree"), "one two three");
        assert_eq!(message("one\r\ntwo\tthree"), "one\ntwo\tthree");
        let sentence = "ab ".repeat(LONGEST_MESSAGE);
        assert!(message(&sentence).ends_with(&format!(" a… ({} characters)", 3 * LONGEST_MESSAGE)));
    }
}
