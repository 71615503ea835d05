//! `--debug` and `--log-level`: a timestamped log file of what `kk` does on each host and requests from each server.
//!
//! Only `log` records from `kk`'s own modules are written, because library logs of a connection may contain passwords. Lines name steps,
//! parts, paths and addresses, never the content of a file or script. They are redacted anyway.

use std::fs::File;
use std::io::{self, Write};
use std::path::{Path, PathBuf};
use std::sync::{Mutex, OnceLock, PoisonError};

use log::{LevelFilter, Log, Metadata, Record};
use time::OffsetDateTime;
use time::macros::format_description;

use crate::disk::{self, FileAccess};
use crate::event::{Event, Events, Sink};
use crate::{printable, redact};

static FILE: OnceLock<DebugLog> = OnceLock::new();

struct DebugLog(Mutex<LogFile>);

struct LogFile {
    path: PathBuf,
    file: File,
    /// Whether the file has been moved next to the journal of a run.
    settled: bool,
}

/// Creates the log file in this directory and starts logging up to `level`. Fails if the directory is not writable.
pub fn begin(folder: &Path, level: LevelFilter) -> io::Result<()> {
    let format = format_description!("[year][month][day]-[hour][minute][second]");
    let time = OffsetDateTime::now_utc().format(format).unwrap_or_default();
    let path = folder.join(format!("kk-debug-{time}-{}.log", std::process::id()));
    let file = disk::create_new(&path, FileAccess::Private)?;
    let log = FILE.get_or_init(|| DebugLog(Mutex::new(LogFile { path, file, settled: false })));
    if log::set_logger(log).is_ok() {
        log::set_max_level(level);
    }
    Ok(())
}

/// Moves the log next to the journal of the first run, as `0007.log` for `0007.jsonl`. Leaves it in place if the journal is on another
/// disk.
pub fn settle(journal: &Path) {
    let Some(log) = FILE.get() else { return };
    let mut place = log.place();
    let beside = journal.with_extension("log");
    if !place.settled && std::fs::rename(&place.path, &beside).is_ok() {
        (place.path, place.settled) = (beside, true);
    }
}

/// Returns the path of the log, or `None` if logging is off.
pub fn path() -> Option<PathBuf> {
    FILE.get().map(|log| log.place().path.clone())
}

impl DebugLog {
    fn place(&self) -> std::sync::MutexGuard<'_, LogFile> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Log for DebugLog {
    fn enabled(&self, metadata: &Metadata) -> bool {
        metadata.target().starts_with(concat!(env!("CARGO_CRATE_NAME"), "::"))
    }

    fn log(&self, record: &Record) {
        if self.enabled(record.metadata()) {
            let line = line(OffsetDateTime::now_utc(), &record.args().to_string());
            // A full disk must not fail a run that does not need the log.
            let _ = self.place().file.write_all(line.as_bytes());
        }
    }

    fn flush(&self) {}
}

/// Formats one line with a UTC timestamp.
fn line(time: OffsetDateTime, text: &str) -> String {
    let format = format_description!("[year]-[month]-[day]T[hour]:[minute]:[second].[subsecond digits:3]Z");
    let text = redact::clean(text).replace('\n', " | ");
    format!("{} {}\n", time.format(format).unwrap_or_default(), printable::page(&text))
}

/// Wraps a sink to log all events except byte progress.
pub fn told(events: Events) -> Events {
    struct Told(Events);
    impl Sink for Told {
        fn emit(&self, event: Event) {
            if !matches!(event, Event::BytesMoved { .. } | Event::BytesTotal { .. } | Event::BytesLater { .. }) {
                log::info!("{}", serde_json::to_string(&event).unwrap_or_default());
            }
            self.0.emit(event);
        }
    }
    match FILE.get() {
        Some(_) => std::sync::Arc::new(Told(events)),
        None => events,
    }
}

#[cfg(test)]
mod tests {
    use time::macros::datetime;

    use super::*;

    #[test]
    fn a_line_has_a_time_and_no_secret() {
        let text = "node1: script failed: login\npassword=hunter2hunter2 \u{1b}[31mred";
        let line = line(datetime!(2026-01-02 03:04:05.678 UTC), text);
        assert!(line.starts_with("2026-01-02T03:04:05.678Z node1: script failed: login | "), "{line}");
        assert!(!line.contains("hunter2") && !line.contains('\u{1b}') && line.ends_with('\n'), "{line}");
    }

    #[test]
    fn other_crates_are_not_listened_to() {
        let file = tempfile::tempfile().unwrap();
        let log = DebugLog(Mutex::new(LogFile { path: PathBuf::new(), file, settled: false }));
        let is_heard = |target: &str| log.enabled(&Metadata::builder().target(target).build());
        assert!(is_heard("kk::host::ssh::session"));
        assert!(!is_heard("russh::client") && !is_heard("kk_other::x"));
    }
}
