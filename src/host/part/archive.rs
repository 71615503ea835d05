//! Archives from the bundle. They are unpacked next to their destination and moved file by file, so that a running binary can be replaced.
//! A record of the result reduces the check to one `stat`.

use std::fmt::Write as _;
use std::sync::LazyLock;

use super::Archive;
use super::bundle_file::with_status;
use crate::digest::Digest;
use crate::host::QuotedWord;

/// The record is two files: the NUL-terminated names, and their `stat` output. The first line of the second file identifies the request.
const SHELL: &str = include_str!("archive.sh");

/// The shell functions for archives.
pub(super) static FUNCTIONS: LazyLock<String> = LazyLock::new(|| with_status(SHELL));

impl Archive {
    /// Identifies the request in one word. A different digest, directory or member list invalidates the record.
    fn asked(&self) -> String {
        let text = format!("{}\n{}\n{}\n{}", self.source.sha256, self.directory, self.strip, self.members.join("\n"));
        Digest::of(text.as_bytes()).hex()
    }

    /// Appends a call of `function` with the common arguments.
    fn call(&self, function: &str, out: &mut String) {
        let (name, sha256, directory) = (QuotedWord(&self.name), self.source.sha256.hex(), QuotedWord(&self.directory));
        let _ = write!(out, "{function} {name} {sha256} {directory} {}", self.asked());
    }

    pub(super) fn check(&self, out: &mut String) {
        self.call("kk_check_archive", out);
    }

    pub(super) fn apply(&self, out: &mut String) {
        self.call("kk_apply_archive", out);
        let _ = write!(out, " {}", self.strip);
        for member in &self.members {
            let _ = write!(out, " {}", QuotedWord(member));
        }
    }
}
