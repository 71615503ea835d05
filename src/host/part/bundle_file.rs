//! Files of the bundle that are placed as they are, and the staging that archives share.
//!
//! Hashing every binary of a host at every run would take seconds, so what was placed is remembered by its size and
//! modification time. Where there is no such stamp, or it does not fit, the file itself is hashed.

use std::fmt::Write as _;
use std::sync::LazyLock;

use super::PlacedFile;
use super::check::NO_UPLOAD;
use super::file::UserAndGroup;
use crate::digest::Digest;
use crate::host::QuotedWord;

/// What is common to everything that is uploaded: `kk_staged` succeeds when the bytes are there, whole and checked.
///
/// Uploads are not written through, for speed. So what was checked before the host started again may have lost its end with
/// the power, and is checked once more.
pub(super) const STAGING: &str = include_str!("staged.sh");

const SHELL: &str = include_str!("bundle_file.sh");

impl PlacedFile {
    /// A call of this function with the words that all of them take.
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

/// The functions with the number of the status filled in that means "differs, but nothing need be uploaded".
pub(super) fn with_status(text: &str) -> String {
    text.replace("kk_no_upload", &NO_UPLOAD.to_string())
}

/// The functions of artifacts.
pub(super) static FUNCTIONS: LazyLock<String> = LazyLock::new(|| with_status(SHELL));
