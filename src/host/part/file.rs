//! Files whose content the plan holds, and what all primitives that write files share.

use std::fmt::{self, Write as _};

use base64::display::Base64Display;
use base64::engine::GeneralPurpose;
use base64::engine::general_purpose::STANDARD;
use secrecy::ExposeSecret;

use super::{Content, File};
use crate::digest::Digest;
use crate::host::QuotedWord;

/// Functions that every script carries.
///
/// A temporary file has a fixed name that begins with a dot: programs that read whole directories pass it over, and what a
/// killed run left there the next one overwrites.
pub(super) const COMMON: &str = include_str!("common.sh");

/// What a step with a [`File`] adds.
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
    /// The bytes themselves. Callers keep them out of logs and messages.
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

/// Base64: no byte of it means anything to a shell.
pub(super) fn encoded(text: &str) -> Base64Display<'_, 'static, GeneralPurpose> {
    Base64Display::new(text.as_bytes(), &STANDARD)
}

/// How many bytes that takes.
pub(super) fn encoded_size(text: &str) -> usize {
    text.len().div_ceil(3) * 4
}

/// `user:group` as the two words that `kk_attributes` compares; the group's is empty where any will do.
pub(super) struct UserAndGroup<'a>(pub &'a str);

impl fmt::Display for UserAndGroup<'_> {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (user, group) = self.0.split_once(':').unwrap_or((self.0, ""));
        write!(out, "{} {}", QuotedWord(user), QuotedWord(group))
    }
}
