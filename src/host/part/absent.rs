//! Files and directories that must not exist.

use std::fmt::Write as _;

use super::Absent;
use crate::host::QuotedWord;

/// Shell functions that remove `kk`'s files and leave foreign mounts alone. Commands that remove files start with them.
///
/// A mount point cannot be removed, so it counts as absent once it is empty. Nested mounts are left alone, because their data is not ours.
pub const REMOVE: &str = include_str!("remove.sh");

impl Absent {
    pub(super) fn check(&self, out: &mut String) {
        let _ = write!(out, "kk_gone {}", QuotedWord(self.path.trim_end_matches('/')));
    }

    pub(super) fn apply(&self, out: &mut String) {
        let _ = write!(out, "kk_remove {}", QuotedWord(self.path.trim_end_matches('/')));
    }
}
