//! Files whose content is in the plan, and code shared by all primitives that write files.

use std::fmt::{self, Write as _};

use base64::display::Base64Display;
use base64::engine::GeneralPurpose;
use base64::engine::general_purpose::STANDARD;
use secrecy::ExposeSecret;

use super::{Content, File};
use crate::digest::Digest;
use crate::host::QuotedWord;

/// The shell functions in every script.
///
/// A temporary file has a fixed name that starts with a dot. So software that reads whole directories ignores it, and the next run
/// overwrites the leftover of a killed run.
pub(super) const COMMON: &str = include_str!("common.sh");

/// The shell functions for a step with a [`File`].
pub(super) const SHELL: &str = r#"
kk_check_file() {
  [ -f "$1" ] && [ ! -L "$1" ] && kk_attributes "$1" "$3" "$4" "$5" && [ "$(kk_sum <"$1")" = "$2" ]
}
kk_apply_file() {
  kk_parents "$1"
  kk_temp=$(kk_temporary "$1")
  rm -rf --one-file-system -- "$kk_temp"
  (umask 077; printf '%s' "$2" | base64 -d >"$kk_temp")
  kk_place "$kk_temp" "$1" "$3" "$4"
}
"#;

impl Content {
    /// Returns the content. Callers must keep it out of logs and messages.
    pub(crate) fn expose(&self) -> &str {
        match self {
            Content::Plain(text) => text,
            Content::Secret(text) => text.expose_secret(),
        }
    }
}

impl File {
    pub(super) fn check(&self, out: &mut String) {
        let digest = Digest::of(self.content.expose().as_bytes()).hex();
        let _ = write!(
            out,
            "kk_check_file {} {digest} {:o} {}",
            QuotedWord(&self.path),
            self.mode,
            UserAndGroup(&self.owner)
        );
    }

    pub(super) fn apply(&self, out: &mut String) {
        let content = encoded(self.content.expose());
        let _ = write!(
            out,
            "kk_apply_file {} '{content}' {:o} {}",
            QuotedWord(&self.path),
            self.mode,
            QuotedWord(&self.owner)
        );
    }
}

/// Encodes as base64, which has no shell metacharacters.
pub(super) fn encoded(text: &str) -> Base64Display<'_, 'static, GeneralPurpose> {
    Base64Display::new(text.as_bytes(), &STANDARD)
}

/// Returns the length of the base64 encoding.
pub(super) fn encoded_size(text: &str) -> usize {
    text.len().div_ceil(3) * 4
}

/// Formats `user:group` as the two words that `kk_attributes` compares. An empty group matches any group.
pub(super) struct UserAndGroup<'a>(pub &'a str);

impl fmt::Display for UserAndGroup<'_> {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (user, group) = self.0.split_once(':').unwrap_or((self.0, ""));
        write!(out, "{} {}", QuotedWord(user), QuotedWord(group))
    }
}
