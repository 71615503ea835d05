//! Finds secrets by the name before them: `password: x`, `"token": "x"`, `--token x`, `DB_PASS=x`, and `value: x` below `name: DB_PASS`.

use std::borrow::Cow;
use std::cell::Cell;
use std::ops::Range;
use std::sync::LazyLock;

use aho_corasick::AhoCorasick;

use super::name::names_secret;

/// Every name that [`names_secret`] accepts contains one of these.
const HINTS: [&str; 15] = [
    "passw",
    "passp",
    "pass",
    "pw",
    "secret",
    "token",
    "key",
    "credential",
    "cookie",
    "auth",
    "psk",
    "creds",
    "dockerc",
    "session",
    "sessid",
];

/// Longer words are not treated as names.
const LONGEST_NAME: usize = 128;

static WORDS: LazyLock<Option<AhoCorasick>> =
    LazyLock::new(|| AhoCorasick::builder().ascii_case_insensitive(true).build(HINTS).ok());

/// Adds the values that follow such names.
pub(super) fn find(text: &str, found: &mut Vec<Range<usize>>) {
    let Some(words) = &*WORDS else { return };
    let mut seen = 0;
    let line = Cell::default();
    for hit in words.find_iter(text) {
        if hit.start() < seen {
            continue;
        }
        seen = hit.end();
        if let Some(name) = name_around(text.as_bytes(), hit.range()) {
            seen = name.end;
            if names_secret(&text[name.clone()]) {
                let named = SecretName { text: text.as_bytes(), name, line: &line, looked_at: Cell::default() };
                found.extend(named.value());
                // Text already scanned as a value is not searched for names, so many names on one line cost no more than one.
                seen = seen.max(named.looked_at.get());
            }
        }
    }
}

fn name_around(text: &[u8], word: Range<usize>) -> Option<Range<usize>> {
    let part = |byte: &&u8| byte.is_ascii_alphanumeric() || matches!(byte, b'-' | b'_' | b'.');
    let before = text[..word.start].iter().rev().take(LONGEST_NAME).take_while(part).count();
    let behind = text[word.end..].iter().take(LONGEST_NAME).take_while(part).count();
    (before + behind < LONGEST_NAME).then(|| word.start - before..word.end + behind)
}

/// A name that indicates a secret, and its position.
struct SecretName<'a> {
    text: &'a [u8],
    name: Range<usize>,
    /// A position and the end of its line, cached so that each line end is searched for only once.
    line: &'a Cell<(usize, usize)>,
    /// The position up to which values were scanned.
    looked_at: Cell<usize>,
}

/// The separator between a name and its value.
#[derive(Clone, Copy, PartialEq)]
enum Separator {
    Colon,
    Equals,
    /// `--token x`, `"--token", "x"`
    Blank,
}

impl SecretName<'_> {
    fn value(&self) -> Option<Range<usize>> {
        let Range { start, end } = self.name.clone();
        let before = start.checked_sub(1).map(|at| self.text[at]);
        if before == Some(b'<') && self.byte(end) == Some(b'>') {
            // `<password>x</password>`
            return self.kept(end + 1..self.until(end + 1, |byte| byte == b'<'));
        }
        let quoted = self.quote(end);
        let behind = quoted.map_or(end, |(_, _, behind)| behind);
        let after = self.skip(behind, b" \t])");
        let (between, at) = match self.byte(after) {
            Some(b':') => (Separator::Colon, self.skip(after, b":=")),
            Some(b'=') => (Separator::Equals, self.skip(after, b"=>")),
            _ if (self.text[start] == b'-' || self.lead().trim_end().ends_with("ENV"))
                && after < self.line_end(end)
                && self.byte(after) != Some(b'-') =>
            {
                (Separator::Blank, self.skip(after, b", \t"))
            }
            // `- --token` and then `- x`
            _ if self.text[start] == b'-' && after == self.line_end(end) => {
                let item = self.skip(after, b"\r\n \t");
                let at = self.skip(item, b"- \t");
                return (at == item + 2).then(|| self.value_at(at, Separator::Colon, false))?;
            }
            _ => return self.value_of_pair(behind),
        };
        // `open /run/token: no such file`, `*v1.Secret: failed to list`
        if between == Separator::Colon && quoted.is_none() && (before == Some(b'*') || self.ends_path()) {
            return None;
        }
        let at = self.skip(at, b" \t");
        if at >= self.line_end(end) || between == Separator::Colon && self.begins_block(at) {
            return self.below(self.line_end(end), at < self.line_end(end));
        }
        self.value_at(at, between, quoted.is_some())
    }

    /// Matches `name: DB_PASS` followed by `value: x`, on the next line or after a comma.
    fn value_of_pair(&self, behind: usize) -> Option<Range<usize>> {
        let at = self.skip(behind, b" \t\r\n,");
        let word = self.quote(at).map_or(at, |(_, _, behind)| behind);
        let rest = self.text.get(word..)?.strip_prefix(b"value")?;
        let colon = self.text.len() - rest.len();
        let colon = self.quote(colon).map_or(colon, |(_, _, behind)| behind);
        (self.byte(colon) == Some(b':')).then(|| self.value_at(self.skip(colon + 1, b" \t"), Separator::Colon, true))?
    }

    fn value_at(&self, at: usize, between: Separator, quoted_name: bool) -> Option<Range<usize>> {
        let line_end = self.line_end(at);
        if let Some((quote, depth, start)) = self.quote(at) {
            return self.kept(start..self.closing(start, quote, depth));
        }
        match self.byte(at) {
            // A nested object has its own names.
            Some(b'{') => return None,
            Some(b'[') => return self.kept(at + 1..self.until(at, |byte| byte == b']')),
            _ => {}
        }
        // `"DB_PASS=a b"`, `-H 'Authorization: Bearer x'`
        if !quoted_name && let Some((quote, depth)) = self.opened_before() {
            return self.kept(at..self.closing(at, quote, depth));
        }
        let lead = self.lead();
        let first = matches!(lead.trim(), "" | "-" | "#" | ">" | "<" | "export" | "set" | "ENV");
        let word = self.until(at, |byte| byte.is_ascii_whitespace());
        let end = match between {
            _ if quoted_name && between == Separator::Colon => self.until(at, |byte| matches!(byte, b',' | b'}')),
            Separator::Blank => word,
            Separator::Equals if !first => word,
            Separator::Equals => self.before_next_name(at),
            Separator::Colon if lead.trim_end().ends_with(['{', ',']) => {
                self.until(at, |byte| matches!(byte, b',' | b'}'))
            }
            // `may require authorization: server message: insufficient_scope`
            Separator::Colon if !first && self.is_common_word() && word < line_end && !self.is_scheme(at..word) => {
                return None;
            }
            _ => line_end,
        };
        self.kept(at..end)
    }

    /// Returns the lines below a name that belong to it: a YAML block, or a value on its own line.
    fn below(&self, line_end: usize, block: bool) -> Option<Range<usize>> {
        let line_start = self.text[..self.name.start].iter().rposition(|byte| *byte == b'\n').map_or(0, |at| at + 1);
        let column = self.text[line_start..].iter().take_while(|byte| matches!(byte, b' ' | b'-')).count();
        let start = line_end + 1;
        let mut end = line_end;
        while end + 1 < self.text.len() {
            let line = end + 1..self.line_end(end + 1);
            let bytes = &self.text[line.clone()];
            let indent = bytes.iter().take_while(|byte| **byte == b' ').count();
            let empty = indent == bytes.len();
            let has_name = !block && bytes.windows(2).any(|two| two == b": " || two == b":\n") | bytes.ends_with(b":");
            // List items may have the same indentation as their key.
            let belongs = indent > column || !block && indent == column && bytes[indent..].starts_with(b"- ");
            if !empty && !belongs || empty && !block || has_name {
                break;
            }
            end = line.end;
        }
        self.looked_at.set(end);
        (end > start).then_some(start..end)
    }

    /// Returns the relevant text before the name on its line.
    fn lead(&self) -> Cow<'_, str> {
        let near = &self.text[self.name.start.saturating_sub(LONGEST_NAME)..self.name.start];
        let line = near.iter().rposition(|byte| *byte == b'\n').map_or(0, |at| at + 1);
        String::from_utf8_lossy(&near[line..])
    }

    /// The end of the line, or of the word before the next `name=` or flag there.
    fn before_next_name(&self, from: usize) -> usize {
        let line = &self.text[from..self.line_end(from)];
        let mut at = 0;
        for word in line.split(|byte| *byte == b' ') {
            let is_name = |byte: &u8| byte.is_ascii_alphanumeric() || *byte == b'_';
            let name = word.iter().take_while(|byte| is_name(byte)).count();
            if at > 0 && (word.starts_with(b"-") || name > 0 && word.get(name) == Some(&b'=')) {
                return from + at - 1;
            }
            at += word.len() + 1;
        }
        from + line.len()
    }

    /// Whether the name is the last part of an absolute path.
    fn ends_path(&self) -> bool {
        let lead = self.lead();
        lead.ends_with('/') && lead.rsplit([' ', '"', '\'', '=', '(']).next().is_some_and(|word| word.starts_with('/'))
    }

    /// `|`, `>-`, `!!binary |`
    fn begins_block(&self, at: usize) -> bool {
        let line = &self.text[at..self.line_end(at)];
        let is_mark = |byte: &u8| matches!(byte, b'|' | b'>');
        line.first().is_some_and(is_mark) || line.starts_with(b"!") && line.trim_ascii_end().last().is_some_and(is_mark)
    }

    /// Whether the name is also a common word in prose.
    fn is_common_word(&self) -> bool {
        let name = self.text[self.name.clone()].to_ascii_lowercase();
        matches!(
            name.as_slice(),
            b"authorization" | b"auth" | b"pass" | b"token" | b"secret" | b"credentials" | b"cookie"
        )
    }

    fn is_scheme(&self, word: Range<usize>) -> bool {
        let word = self.text[word].to_ascii_lowercase();
        [&b"basic"[..], b"bearer", b"digest", b"token", b"negotiate", b"aws4-hmac-sha256"].contains(&word.as_slice())
    }

    /// Returns the range if its value can be a secret.
    fn kept(&self, value: Range<usize>) -> Option<Range<usize>> {
        self.looked_at.set(value.end);
        let text = String::from_utf8_lossy(self.text.get(value.clone())?);
        let text = text.trim().trim_end_matches([',', ';']);
        const HARMLESS: [&str; 12] =
            ["", "true", "false", "null", "nil", "none", "yes", "no", "on", "off", "~", "string"];
        const PLACES: [&str; 10] =
            ["/etc/", "/var/", "/run/", "/usr/", "/opt/", "/root/", "/home/", "/tmp/", "/proc/", "/sys/"];
        let place = PLACES.iter().any(|place| format!("{text}/").starts_with(place)) && !text.contains(' ');
        let placeholder = [("<", ">"), ("${", "}"), ("$(", ")"), ("{{", "}}")];
        let placeholder = placeholder.iter().any(|(open, close)| text.starts_with(open) && text.ends_with(close));
        let count = text.len() < 3 && text.bytes().all(|byte| byte.is_ascii_digit());
        let harmless = HARMLESS.contains(&text.to_ascii_lowercase().as_str()) || place || placeholder || count;
        (!harmless).then_some(value)
    }

    /// Returns the quote that encloses the name and its value, and its escape depth.
    fn opened_before(&self) -> Option<(u8, usize)> {
        let at = self.name.start.checked_sub(1)?;
        let quote = self.text[at];
        let depth = self.text[..at].iter().rev().take_while(|byte| **byte == b'\\').count();
        matches!(quote, b'"' | b'\'' | b'`').then_some((quote, depth))
    }

    /// Parses a quote at this position: its character, its escape depth, and the position after it.
    fn quote(&self, at: usize) -> Option<(u8, usize, usize)> {
        let rest = self.text.get(at..)?;
        let depth = rest.iter().take_while(|byte| **byte == b'\\').count();
        let quote = *rest.get(depth)?;
        matches!(quote, b'"' | b'\'' | b'`').then_some((quote, depth, at + depth + 1))
    }

    /// Returns the position of the closing quote with this escape depth, or the end of the line if there is none.
    fn closing(&self, from: usize, quote: u8, depth: usize) -> usize {
        let mut backslashes = 0;
        for at in from..self.line_end(from) {
            match self.text[at] {
                b'\\' => backslashes += 1,
                byte if byte == quote && backslashes <= depth => return at - backslashes,
                _ => backslashes = 0,
            }
        }
        self.line_end(from)
    }

    fn byte(&self, at: usize) -> Option<u8> {
        self.text.get(at).copied()
    }

    fn skip(&self, from: usize, these: &[u8]) -> usize {
        from + self.text.get(from..).unwrap_or_default().iter().take_while(|byte| these.contains(byte)).count()
    }

    fn until(&self, from: usize, end: impl Fn(u8) -> bool) -> usize {
        let line = &self.text[from..self.line_end(from)];
        from + line.iter().position(|byte| end(*byte)).unwrap_or(line.len())
    }

    fn line_end(&self, from: usize) -> usize {
        let (start, end) = self.line.get();
        if (start..=end).contains(&from) && end > 0 {
            return end;
        }
        let rest = self.text.get(from..).unwrap_or_default();
        let end = from + rest.iter().position(|byte| *byte == b'\n').unwrap_or(rest.len());
        self.line.set((from, end));
        end
    }
}
