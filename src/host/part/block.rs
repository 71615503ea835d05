//! A block of lines between two marker comments, in a file that others also edit.
//!
//! The file is written in place, which is not atomic, so a full copy of the new content is saved first. A run that is killed while writing
//! leaves a prefix of that copy, and the next run completes it. Any other content means that the file was edited since, and the copy is
//! discarded.

use std::borrow::Cow;
use std::fmt::Write as _;

use super::FileBlock;
use super::file::encoded;
use crate::digest::Digest;
use crate::host::QuotedWord;

pub(super) const SHELL: &str = include_str!("block.sh");

/// The prefixes of the lines that start and end any kk block.
const MARKERS: [&str; 2] = ["# BEGIN kk ", "# END kk "];

/// Prefixes a space to content lines that look like markers, for example in a hosts file copied from a host. They stay comments. Otherwise
/// the block would end there, and the lines after it would remain and be added again.
fn without_markers(content: &str) -> Cow<'_, str> {
    if !MARKERS.iter().any(|marker| content.contains(marker)) {
        return Cow::Borrowed(content);
    }
    let lines = content.split_inclusive('\n').flat_map(|line| {
        let marks = MARKERS.iter().any(|marker| line.starts_with(marker));
        [if marks { " " } else { "" }, line]
    });
    Cow::Owned(lines.collect())
}

impl FileBlock {
    /// Appends a call of `function` with the common arguments.
    fn call(&self, function: &str, out: &mut String) {
        let mut content = without_markers(&self.content);
        if !content.is_empty() && !content.ends_with('\n') {
            content.to_mut().push('\n');
        }
        let aside = Digest::of(self.path.as_bytes()).hex();
        let (path, marker, content) = (QuotedWord(&self.path), QuotedWord(&self.marker), encoded(&content));
        let _ = write!(out, "{function} {path} {marker} '{content}' {aside}");
    }

    pub(super) fn check(&self, out: &mut String) {
        self.call("kk_check_block", out);
    }

    /// Appends a call that prints the whole file as it would be after the change.
    pub(super) fn render(&self, out: &mut String) {
        self.call("kk_render_block", out);
    }

    pub(super) fn apply(&self, out: &mut String) {
        self.call("kk_apply_block", out);
    }
}
