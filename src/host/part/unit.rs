//! systemd units. The version stamp is written last, after the unit has been running for a moment, so the next run repairs any interrupted
//! start.

use std::fmt::Write as _;

use super::Unit;
use crate::host::QuotedWord;

pub(super) const SHELL: &str = include_str!("unit.sh");

impl Unit {
    /// Appends a call of `function` with the common arguments.
    fn call(&self, function: &str, out: &mut String) {
        let word = |yes: bool| if yes { "yes" } else { "no" };
        let (enabled, running) = (word(self.enabled), word(self.running));
        let _ = write!(out, "{function} {} {enabled} {running} {}", QuotedWord(&self.name), QuotedWord(&self.version));
    }

    pub(super) fn check(&self, out: &mut String) {
        self.call("kk_check_unit", out);
    }

    pub(super) fn apply(&self, out: &mut String) {
        self.call("kk_apply_unit", out);
        let _ = write!(out, " {}", self.timeout.as_secs().max(1));
    }

    /// Clears the record of the last start. Must come before a change to anything that the unit may have read.
    pub(super) fn forget(&self, out: &mut String) {
        let _ = writeln!(out, "rm -f -- \"$kk_state\"/units/{}", QuotedWord(&self.name));
    }
}
