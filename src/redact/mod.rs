//! Redacts secrets from unreviewed text: logs, configuration, error output. Pure.
//!
//! Several detectors are combined: secrets that the site knows, wherever they appear; values after a name such as "password" ([`named`]);
//! private keys and Kubernetes Secrets ([`blocks`]); and anything shaped like a token or a hash ([`rules`]; the patterns are in
//! `manifests/secrets`, mostly maintained upstream).
//!
//! False positives are redacted too. Line numbers are preserved, so a reference to line 40 stays valid.

mod blocks;
mod name;
mod named;
mod rules;
#[cfg(test)]
mod tests;

use std::ops::Range;

use aho_corasick::AhoCorasick;
use base64::Engine;
use base64::engine::general_purpose::STANDARD_NO_PAD;
use secrecy::{ExposeSecret, SecretString};

pub use name::names_secret;

/// The placeholder for a secret in any displayed text.
pub const HIDDEN: &str = "********";

/// Minimum length of a known secret. Shorter ones would match too much text.
const SHORTEST: usize = 6;

/// Redacts everything that looks like a secret.
pub fn clean(text: &str) -> String {
    Redactor::default().clean(text)
}

/// Redacts a site's known secrets, and everything that looks like a secret.
#[derive(Default)]
pub struct Redactor {
    known: Option<AhoCorasick>,
}

impl Redactor {
    /// Creates a redactor for these known secrets.
    pub fn new(known: impl IntoIterator<Item = SecretString>) -> Self {
        let spellings: Vec<String> = known.into_iter().flat_map(|secret| spellings(secret.expose_secret())).collect();
        let known = AhoCorasick::builder().match_kind(aho_corasick::MatchKind::LeftmostLongest).build(&spellings);
        Self { known: known.ok().filter(|_| !spellings.is_empty()) }
    }

    /// The text without secrets.
    pub fn clean(&self, text: &str) -> String {
        let mut found = Vec::new();
        if let Some(known) = &self.known {
            found.extend(known.find_iter(text).map(|one| one.range()));
        }
        blocks::find(text, &mut found);
        named::find(text, &mut found);
        rules::find(text, &mut found);
        without(text, found)
    }
}

/// Returns the encodings of a secret to search for: verbatim, line by line, and as JSON, URLs and Kubernetes encode it.
fn spellings(secret: &str) -> Vec<String> {
    let mut all: Vec<String> = secret.lines().map(|line| line.trim().to_owned()).collect();
    let json = serde_json::Value::from(secret).to_string();
    all.push(json.trim_matches('"').to_owned());
    all.push(secret.bytes().fold(String::new(), |url, byte| match byte {
        b'a'..=b'z' | b'A'..=b'Z' | b'0'..=b'9' | b'-' | b'_' | b'.' | b'~' => url + &char::from(byte).to_string(),
        _ => format!("{url}%{byte:02X}"),
    }));
    all.push(STANDARD_NO_PAD.encode(secret));
    all.retain(|one| one.len() >= SHORTEST && !one.starts_with("-----"));
    all
}

/// Replaces these ranges with [`HIDDEN`], preserving the number of lines.
fn without(text: &str, mut found: Vec<Range<usize>>) -> String {
    found.sort_unstable_by_key(|piece| piece.start);
    let mut clean = String::with_capacity(text.len());
    let mut at = 0;
    for piece in found {
        let start = text.floor_char_boundary(piece.start).max(at);
        let end = text.ceil_char_boundary(piece.end);
        if end <= start {
            continue;
        }
        clean.push_str(&text[at..start]);
        // Merge adjacent ranges.
        if start > at || at == 0 || !clean.ends_with(HIDDEN) {
            clean.push_str(HIDDEN);
        }
        for line in text[start..end].split('\n').skip(1) {
            clean.push('\n');
            if !line.is_empty() {
                clean.push_str(HIDDEN);
            }
        }
        at = end;
    }
    clean.push_str(&text[at..]);
    clean
}
