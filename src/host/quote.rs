//! Quoting functions for each format in which a value reaches a host: shell, systemd, TOML, YAML and HAProxy. The consumer reads back
//! exactly the original value, whatever it contains.
//!
//! No format can represent a NUL byte, so the readers of cluster files, inventories and host output reject it.

use std::fmt::{self, Write as _};

/// Quotes text as one POSIX shell word.
pub fn quote(text: &str) -> String {
    QuotedWord(text).to_string()
}

/// Like [`quote`], but for writing directly into a formatter.
pub struct QuotedWord<'a>(pub &'a str);

impl fmt::Display for QuotedWord<'_> {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_char('\'')?;
        for (index, piece) in self.0.split('\'').enumerate() {
            if index > 0 {
                out.write_str(r"'\''")?;
            }
            out.write_str(piece)?;
        }
        out.write_char('\'')
    }
}

/// Quotes several texts as POSIX shell words, separated by spaces.
pub fn quote_all<T: AsRef<str>>(texts: impl IntoIterator<Item = T>) -> String {
    let words: Vec<String> = texts.into_iter().map(|text| quote(text.as_ref())).collect();
    words.join(" ")
}

/// Quotes text as one word of a systemd command line (systemd.service, "Command lines"), without specifier or variable expansion.
pub fn unit_word(text: &str) -> String {
    format!("\"{}\"", unit_escaped(text).replace('$', "$$"))
}

/// Escapes text for use between the quotes of a systemd word (systemd.syntax, "Quoting"), in settings that do not expand variables.
pub fn unit_escaped(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    for letter in text.chars() {
        match letter {
            '\\' | '"' | '\'' => out.extend(['\\', letter]),
            '%' => out.push_str("%%"),
            '\n' => out.push_str(r"\n"),
            letter if letter.is_control() => escape_bytes(letter, &mut out),
            letter => out.push(letter),
        }
    }
    out
}

/// Quotes text as a TOML string, which is also valid YAML and JSON.
pub fn string_literal(text: &str) -> String {
    // Serializing a string cannot fail.
    printable(&serde_json::to_string(text).unwrap_or_default())
}

/// Escapes the characters that JSON allows but other formats do not: YAML treats some as line breaks, and TOML rejects some. In JSON they
/// occur only in strings.
pub fn printable(json: &str) -> String {
    let mut out = String::with_capacity(json.len());
    for letter in json.chars() {
        match letter {
            '\u{7f}'..='\u{9f}' | '\u{2028}' | '\u{2029}' | '\u{feff}' | '\u{fffe}' | '\u{ffff}' => {
                let _ = write!(out, "\\u{:04x}", u32::from(letter));
            }
            letter => out.push(letter),
        }
    }
    out
}

/// Formats text as a YAML string: plain if it is simple, and quoted otherwise.
pub fn yaml_scalar(text: &str) -> String {
    let begins = text.starts_with(|letter: char| letter.is_ascii_alphanumeric() || letter == '/');
    match begins && is_simple(text) && !is_of_another_type(text) {
        true => text.to_owned(),
        false => string_literal(text),
    }
}

/// Whether text has no character that is special in any of the formats, at any position in a word.
pub fn is_simple(text: &str) -> bool {
    let simple = |byte: u8| byte.is_ascii_alphanumeric() || b"-_./:@+=,".contains(&byte);
    !text.is_empty() && text.bytes().all(simple) && !text.ends_with(':')
}

/// Whether a YAML 1.1 or 1.2 parser may read this as a number, boolean, timestamp or null.
fn is_of_another_type(text: &str) -> bool {
    let lower = text.to_ascii_lowercase();
    let words = ["true", "false", "yes", "no", "on", "off", "y", "n", "null"];
    words.contains(&lower.as_str())
        || text.replace('_', "").parse::<f64>().is_ok()
        || ["0x", "0o", "0b"].iter().any(|prefix| lower.starts_with(prefix))
        // Base-60 numbers, dates and times.
        || text.bytes().all(|byte| byte.is_ascii_digit() || b"-_.:+,TZtz".contains(&byte))
}

/// Quotes text as one word of an HAProxy configuration (HAProxy manual, 2.2. "Quoting and escaping").
pub fn haproxy_word(text: &str) -> String {
    if is_simple(text) { text.to_owned() } else { format!("\"{}\"", haproxy_escaped(text)) }
}

/// Escapes text for use between the double quotes of an HAProxy word.
pub fn haproxy_escaped(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    for letter in text.chars() {
        match letter {
            '\\' | '"' | '$' => out.extend(['\\', letter]),
            letter if letter.is_control() => escape_bytes(letter, &mut out),
            letter => out.push(letter),
        }
    }
    out
}

/// Appends an escape such as `\x0a` for each byte of the character.
fn escape_bytes(letter: char, out: &mut String) {
    for byte in letter.encode_utf8(&mut [0; 4]).bytes() {
        let _ = write!(out, "\\x{byte:02x}");
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn nothing_in_a_word_is_read_by_the_shell() {
        assert_eq!(quote("/usr/bin/x-1.2"), "'/usr/bin/x-1.2'");
        assert_eq!(quote("it's"), r"'it'\''s'");
        assert_eq!(quote(""), "''");
        assert_eq!(quote("$(id)"), "'$(id)'");
        assert_eq!(quote_all(["a b", "c"]), "'a b' 'c'");
    }

    #[test]
    fn a_path_is_one_word_to_systemd() {
        assert_eq!(unit_word("/usr/local/bin/x.sh"), "\"/usr/local/bin/x.sh\"");
        assert_eq!(unit_word(r#"/a b/100%/$x"\"#), r#""/a b/100%%/$$x\"\\""#);
        assert_eq!(unit_word("a\nb\u{1}"), r#""a\nb\x01""#);
    }

    #[test]
    fn scalars_of_yaml_stay_texts() {
        for plain in ["/var/lib/etcd", "node1", "registry.k8s.io/pause:3.10.1", "node1=https://192.0.2.11:2380,x=y"] {
            assert_eq!(yaml_scalar(plain), plain);
        }
        for (text, written) in [
            ("yes", r#""yes""#),
            ("1e3", r#""1e3""#),
            ("1_000", r#""1_000""#),
            ("12:30:45", r#""12:30:45""#),
            ("", r#""""#),
            ("a: b", r#""a: b""#),
            ("a #b", r#""a #b""#),
            ("-x", r#""-x""#),
            ("a\u{85}b", r#""a\u0085b""#),
        ] {
            assert_eq!(yaml_scalar(text), written);
        }
    }

    #[test]
    fn words_of_haproxy() {
        assert_eq!(haproxy_word("192.0.2.11"), "192.0.2.11");
        assert_eq!(haproxy_word("a #$b\n"), r#""a #\$b\x0a""#);
    }
}
