//! Files and directories that must not be there.

use std::fmt::Write as _;

use super::Absent;
use crate::host::QuotedWord;

/// Functions that remove what is `kk`'s and leave what others have mounted inside. Commands that remove begin with them.
///
/// A mount point cannot be removed from inside; it is as good as absent when it is empty. Mounts further down are left
/// alone: their data is not ours.
pub const REMOVE: &str = include_str!("remove.sh");

impl Absent {
    pub(super) fn check(&self, out: &mut String) {
        let _ = write!(out, "kk_gone {}", QuotedWord(self.path.trim_end_matches('/')));
    }

    pub(super) fn apply(&self, out: &mut String) {
        let _ = write!(out, "kk_remove {}", QuotedWord(self.path.trim_end_matches('/')));
    }
}
