//! Commands with a guard.
//!
//! A command's text reaches its shell through a pipe, never as an argument, so it appears in no process list. `timeout` holds the host lock
//! while the command runs, even if the enclosing script is killed. The command itself does not inherit the lock, so a daemon that it starts
//! cannot hold it forever.

use std::fmt::Write as _;
use std::sync::LazyLock;

use super::GuardedCommand;
use super::check::CHECK_SECONDS;
use super::file::{encoded, encoded_size};
use crate::host::QuotedWord;

const SHELL: &str = include_str!("command.sh");

/// The shell functions, with the check timeout substituted.
pub(super) static FUNCTIONS: LazyLock<String> =
    LazyLock::new(|| SHELL.replace("kk_check_seconds", &CHECK_SECONDS.to_string()));

impl GuardedCommand {
    /// Defines the function that prints the command's input document. Each part runs in its own subshell, so the next part does not see it.
    fn document(&self, out: &mut String) {
        if let Some(input) = &self.input {
            let text = encoded(input.expose());
            let _ = write!(out, "kk_document='kk_input() {{ printf %s {text} | base64 -d; }}\n'; ");
        }
    }

    /// Estimates the script bytes for the input document.
    pub(super) fn document_size(&self) -> usize {
        self.input.as_ref().map_or(0, |input| encoded_size(input.expose()) + 64)
    }

    pub(super) fn check(&self, out: &mut String) {
        self.document(out);
        let _ = write!(out, "kk_check_command {}", QuotedWord(&self.check));
    }

    pub(super) fn apply(&self, out: &mut String) {
        self.document(out);
        let (timeout, settle) = (self.timeout.as_secs().max(1), self.settle.as_secs());
        let _ =
            write!(out, "kk_apply_command {} {} {timeout} {settle}", QuotedWord(&self.check), QuotedWord(&self.apply));
        if let Some(reason) = self.waits.as_ref().map(|waits| &waits.reason).filter(|reason| !reason.is_empty()) {
            let _ = write!(out, " {}", QuotedWord(reason));
        }
    }
}
