//! Bundle files that are placed unchanged, and the staging that archives also use.
//!
//! Hashing every binary on a host in every run would take seconds, so a stamp records the size and modification time of each placed file.
//! The file is hashed only if the stamp is missing or does not match.

use std::fmt::Write as _;
use std::sync::LazyLock;

use super::PlacedFile;
use super::check::NO_UPLOAD;
use super::file::UserAndGroup;
use crate::digest::Digest;
use crate::host::QuotedWord;

/// Shared by all uploads: `kk_staged` succeeds if the upload is complete and verified.
///
/// For speed, uploads are not synced to disk. A power loss may truncate them, so they are verified again after a reboot.
pub(super) const STAGING: &str = include_str!("staged.sh");

const SHELL: &str = include_str!("bundle_file.sh");

impl PlacedFile {
    /// Appends a call of `function` with the common arguments.
    fn call(&self, function: &str, out: &mut String) {
        let stamp = Digest::of(self.path.as_bytes()).hex();
        let (path, sha256, size, mode) =
            (QuotedWord(&self.path), self.source.sha256.hex(), self.source.size, self.mode);
        let _ = write!(out, "{function} {path} {sha256} {size} {stamp} {mode:o} ");
    }

    pub(super) fn check(&self, out: &mut String) {
        self.call("kk_check_artifact", out);
        let _ = write!(out, "{}", UserAndGroup(&self.owner));
    }

    /// `keep`: a later part of the same script needs the staged bytes too.
    pub(super) fn apply(&self, keep: bool, out: &mut String) {
        self.call("kk_apply_artifact", out);
        let _ = write!(out, "{} {}", QuotedWord(&self.owner), if keep { "keep" } else { "move" });
    }
}

/// Substitutes the exit status that means "differs, but no upload is needed" into shell functions.
pub(super) fn with_status(text: &str) -> String {
    text.replace("kk_no_upload", &NO_UPLOAD.to_string())
}

/// The shell functions for artifacts.
pub(super) static FUNCTIONS: LazyLock<String> = LazyLock::new(|| with_status(SHELL));
