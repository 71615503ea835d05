//! All output is printed here: data to stdout, everything else to stderr.
//!
//! So untrusted text is sanitized here too, by [`crate::printable`]: each value and message when it is put into a line or a table, and
//! again everything that goes to stdout, in case a value was missed.

mod addon;
mod application;
mod artifact;
mod cache;
mod changes;
mod draw_target;
mod etcd;
mod expiry;
mod explain;
mod flow;
mod found_images;
mod history;
mod json;
mod manual;
mod narrator;
mod notice;
pub mod outcome;
mod plain;
mod precheck;
mod qr;
mod question;
mod registry;
mod screen;
mod sites;
mod status;
mod style;
mod table;
mod terminal;
mod timeline;
mod vulnerabilities;

use std::error::Error;
use std::io::{IsTerminal, Write};
use std::sync::Arc;

pub use addon::{addon_differences, addons, catalogue};
pub use application::{application_backups, application_status, applications, versions};
pub use artifact::{contents, converted, forecast, images, pushed, serving, sufficiency};
pub use cache::cache;
pub use changes::changes;
pub use etcd::{etcd_backup, etcd_members};
pub use expiry::expiry;
pub use explain::explained;
pub use found_images::found_images;
pub use history::{history, history_check, run_shown};
pub use manual::manual_index;
pub use notice::notices_of;
pub use precheck::precheck;
pub use qr::qr;
pub use question::{answers, ask, can_ask, confirm, confirmation, host_keys, passphrase};
pub use registry::{registry_list, registry_repaired, registry_report, registry_status};
pub use sites::{site_groups, sites, taken};
pub use status::{status_in_full, status_in_short};
pub use table::{labelled, table};
pub use terminal::close;
pub use timeline::timeline;
pub use vulnerabilities::{audit_of_bundles, audit_of_sites, found_at_sites, notices};

use crate::error::{JobError, Kind};
use crate::event::Events;
use crate::language::message;
use crate::run::Command;
use crate::{printable, say};
use style::Style;

/// Returns the sink for a command's events: JSON lines on stdout, or else progress on stderr, as bars on a terminal and as plain lines
/// otherwise.
pub fn events(json: bool) -> Events {
    if json {
        Arc::new(json::JsonLines::new(std::io::stdout()))
    } else if style::is_capable_terminal() {
        terminal::start(Style::of_stderr())
    } else {
        Arc::new(plain::Plain::new(std::io::stderr()))
    }
}

/// Writes one line of data to stdout. A closed pipe (`| head`) ends the output quietly.
pub fn print_line(line: &str) -> Result<(), JobError> {
    let _aside = terminal::aside();
    match writeln!(std::io::stdout(), "{}", printable::page(line)) {
        Err(error) if error.kind() != std::io::ErrorKind::BrokenPipe => {
            Err(JobError::new(Kind::Internal, "cannot write to standard output").because(error))
        }
        _ => Ok(()),
    }
}

/// Writes a line of a stream that may never end. When the pipe is closed (`| head`), the process ends quietly.
pub fn print_log_line(line: &str) {
    if writeln!(std::io::stdout(), "{}", printable::page(line))
        .is_err_and(|error| error.kind() == std::io::ErrorKind::BrokenPipe)
    {
        std::process::exit(0);
    }
}

/// Writes a document to stdout: unchanged to a file or a pipe, and with invisible characters escaped to a terminal.
pub fn print_bytes(bytes: &[u8]) -> Result<(), JobError> {
    let _aside = terminal::aside();
    let mut out = std::io::stdout();
    let shown = out.is_terminal().then(|| printable::page(&String::from_utf8_lossy(bytes)));
    let bytes = shown.as_deref().map_or(bytes, str::as_bytes);
    match out.write_all(bytes).and_then(|()| out.flush()) {
        Err(error) if error.kind() != std::io::ErrorKind::BrokenPipe => {
            Err(JobError::new(Kind::Internal, "cannot write to standard output").because(error))
        }
        _ => Ok(()),
    }
}

/// Writes a result to stdout as one line of JSON. The data is exact; invisible characters use JSON escapes.
pub fn print_json(value: &impl serde::Serialize) -> Result<(), JobError> {
    let line = serde_json::to_string(value)
        .map_err(|error| JobError::new(Kind::Internal, "the result cannot be written as JSON").because(error))?;
    print_line(&printable::json(&line))
}

/// The last line of a job: `create cluster: 5 hosts, 0 changed, 12.3 s`.
pub fn summary(command: Command, hosts: usize, changed: usize, seconds: f64) -> String {
    let time = crate::quantity::seconds(seconds);
    match hosts {
        1 => {
            say!("{command}: 1 host, {changed} changed, {time}", command, changed, time)
        }
        _ => say!("{command}: {hosts} hosts, {changed} changed, {time}", command, hosts, changed, time),
    }
}

/// Writes a note to stderr, before the event sink exists.
pub fn note(text: String) {
    let _aside = terminal::aside();
    let line = format!("{} {}\n", Style::of_stderr().hint(&say!("note:")), printable::message(&message(&text)));
    let _ = std::io::stderr().write_all(line.as_bytes());
}

/// Writes an error with its findings, its causes and its hints to stderr.
pub fn report(error: &JobError) {
    let _aside = terminal::aside();
    // If stderr is closed, the error cannot be reported anywhere.
    let _ = std::io::stderr().write_all(describe(error, Style::of_stderr()).as_bytes());
}

fn describe(error: &JobError, style: Style) -> String {
    let mut text = format!("{} {}\n", style.bad(&say!("error:")), printable::message(&message(&error.to_string())));
    for detail in &error.details {
        text.push_str(&format!("  {}\n", printable::message(&message(detail)).replace('\n', "\n  ")));
    }
    let mut cause = error.source();
    while let Some(source) = cause {
        text.push_str(&format!("  {} {}\n", say!("because:"), printable::message(&message(&source.to_string()))));
        cause = source.source();
    }
    for hint in &error.hints {
        // Never truncate a command that is meant to be copied, however many hosts it names.
        text.push_str(&format!("{} {}\n", style.hint(&say!("hint:")), printable::page(&message(hint))));
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_error_says_what_why_and_what_next() {
        let cause = std::io::Error::other("no route \u{1b}[31mto host");
        let error = JobError::new(Kind::Host, "1 of 5 hosts cannot be reached")
            .details(["node1: cannot connect to 10.0.0.1:22\nafter 10 s".to_owned()])
            .because(cause)
            .hint("check that it is up");
        insta::assert_snapshot!(describe(&error, Style::plain()), @r"
        error: 1 of 5 hosts cannot be reached
          node1: cannot connect to 10.0.0.1:22
          after 10 s
          because: no route \u{1b}[31mto host
        hint: check that it is up
        ");
        assert_eq!(summary(Command::CreateCluster, 5, 0, 12.34), "create cluster: 5 hosts, 0 changed, 12.3 s");
    }
}
