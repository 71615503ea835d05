//! Symbolic links, replaced by a rename so that the path is never missing.

use std::fmt::Write as _;

use super::Symlink;
use crate::host::QuotedWord;

pub(super) const SHELL: &str = r#"
kk_check_symlink() { [ -L "$1" ] && [ "$(readlink -- "$1")" = "$2" ]; }
kk_apply_symlink() {
  kk_parents "$1"
  kk_temp=$(kk_temporary "$1")
  rm -rf --one-file-system -- "$kk_temp"
  ln -s -- "$2" "$kk_temp"
  mv -fT -- "$kk_temp" "$1"
}
"#;

impl Symlink {
    pub(super) fn check(&self, out: &mut String) {
        let _ = write!(out, "kk_check_symlink {} {}", QuotedWord(&self.path), QuotedWord(&self.target));
    }

    pub(super) fn apply(&self, out: &mut String) {
        let _ = write!(out, "kk_apply_symlink {} {}", QuotedWord(&self.path), QuotedWord(&self.target));
    }
}
