//! Archives of the bundle, unpacked beside their place and moved file by file, so that a running binary can be
//! replaced. A record of what is there afterwards makes the check a single `stat`.

use std::fmt::Write as _;
use std::sync::LazyLock;

use super::Archive;
use super::bundle_file::with_status;
use crate::digest::Digest;
use crate::host::QuotedWord;

/// The record is two files: the names, each ended by a zero byte, and what `stat` said of them. The first line of the
/// second says what was asked for.
const SHELL: &str = include_str!("archive.sh");

/// The functions of archives.
pub(super) static FUNCTIONS: LazyLock<String> = LazyLock::new(|| with_status(SHELL));

impl Archive {
    /// What is asked for, as one word: another digest, directory or list of members makes the record void.
    fn asked(&self) -> String {
        let text = format!("{}\n{}\n{}\n{}", self.source.sha256, self.directory, self.strip, self.members.join("\n"));
        Digest::of(text.as_bytes()).hex()
    }

    /// A call of this function with the words that all of them take.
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
