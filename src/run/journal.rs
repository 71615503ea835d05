//! A run's append-only log: `.kk/<cluster>/journal/<number>.jsonl`, one JSON object per line.
//!
//! Each record is on disk before the run continues; concurrent records of many hosts are written together. The journal contains no secrets
//! and no file content. Each line has the digest of the previous one: see [`chain`].

use std::fs::File;
use std::io::{self, Write};
use std::path::{Path, PathBuf};
use std::sync::mpsc;

use serde::{Deserialize, Serialize};
use time::OffsetDateTime;
use time::format_description::well_known::Rfc3339;
use tokio::sync::oneshot;

use super::{Invocation, RunError, chain};
use crate::digest::Digest;
use crate::disk::{self, FileAccess};
use crate::printable;

/// One line of the journal.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(tag = "record", rename_all = "kebab-case")]
pub enum JournalRecord {
    /// The first line.
    RunStarted {
        /// "create cluster".
        command: String,
        /// Version of kk.
        kk: String,
        /// Digest of the bundle's inventory.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        bundle: Option<String>,
    },
    StepDone {
        host: String,
        step: String,
        changed: usize,
        /// Parts that were already satisfied.
        #[serde(default)]
        held: usize,
        seconds: f64,
        /// The changed parts, if there are few.
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        parts: Vec<String>,
    },
    StepFailed {
        host: String,
        step: String,
        reason: String,
    },
    /// The last line. If it is missing, kk was killed.
    RunEnded {
        outcome: StepOutcome,
        changed: usize,
        #[serde(default)]
        held: usize,
        seconds: f64,
    },
}

/// How a run ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum StepOutcome {
    Done,
    Failed,
    Interrupted,
}

#[derive(Serialize)]
struct JournalLine<'a> {
    time: String,
    #[serde(flatten)]
    record: &'a JournalRecord,
}

/// The journal of one run.
#[derive(Clone, Debug)]
pub struct Journal {
    path: PathBuf,
    writer: mpsc::Sender<WaitingLine>,
}

/// A journal file, and the digest of the last line written to it or to the previous journal.
struct Chained {
    file: File,
    last: Digest,
}

/// A queued line, and the channel that notifies its sender.
struct WaitingLine {
    line: String,
    written: oneshot::Sender<io::Result<()>>,
}

impl Journal {
    /// Starts the journal of a new run in this site directory, with the next free number.
    pub fn begin(site: &Path, command: impl Into<Invocation>, bundle: Option<String>) -> Result<Self, RunError> {
        let folder = site.join("journal");
        let failed = |source| RunError::Journal { path: folder.clone(), source };
        let last = chain::head(&folder).map_err(failed)?.unwrap_or_else(chain::beginning);
        let (path, file) = create(&folder).map_err(failed)?;
        let mut file = Chained { file, last };
        let (writer, waiting) = mpsc::channel();
        let journal = Self { path, writer };
        let command = command.into().to_string();
        let record = JournalRecord::RunStarted { command, kk: env!("CARGO_PKG_VERSION").into(), bundle };
        let begun = line(&record).and_then(|line| file.append(&[&line]));
        // The thread ends when the last clone of the journal is dropped.
        let begun = begun.and_then(|()| {
            std::thread::Builder::new()
                .name("journal".into())
                .spawn(move || write_waiting(&mut file, &waiting))
                .map(drop)
        });
        begun.map_err(|source| journal.refuse(source))?;
        Ok(journal)
    }

    pub fn path(&self) -> &Path {
        &self.path
    }

    /// Appends a record and waits until it is on disk.
    pub async fn record(&self, record: JournalRecord) -> Result<(), RunError> {
        let line = line(&record).map_err(|source| self.refuse(source))?;
        let (written, answer) = oneshot::channel();
        let gone = || io::Error::other("the journal's writer has ended");
        let outcome = match self.writer.send(WaitingLine { line, written }) {
            Ok(()) => answer.await.unwrap_or_else(|_| Err(gone())),
            Err(_) => Err(gone()),
        };
        outcome.map_err(|source| self.refuse(source))
    }

    fn refuse(&self, source: io::Error) -> RunError {
        RunError::Journal { path: self.path.clone(), source }
    }
}

fn line(record: &JournalRecord) -> io::Result<String> {
    Ok(printable::json(&serde_json::to_string(&JournalLine { time: now(), record })?))
}

impl Chained {
    /// Writes and syncs lines, each with the digest of the previous one.
    fn append(&mut self, lines: &[&str]) -> io::Result<()> {
        let mut text = String::new();
        for line in lines {
            let line = chain::linked(line, &self.last);
            self.last = Digest::of(line.as_bytes());
            text += &line;
            text.push('\n');
        }
        self.file.write_all(text.as_bytes())?;
        self.file.sync_data()
    }
}

/// Writes queued lines in batches: one sync covers all lines that arrived during the previous one.
fn write_waiting(file: &mut Chained, waiting: &mpsc::Receiver<WaitingLine>) {
    while let Ok(first) = waiting.recv() {
        let batch: Vec<WaitingLine> = std::iter::once(first).chain(waiting.try_iter()).collect();
        let outcome = file.append(&batch.iter().map(|one| one.line.as_str()).collect::<Vec<_>>());
        for one in batch {
            let outcome = match &outcome {
                Ok(()) => Ok(()),
                Err(error) => Err(io::Error::new(error.kind(), error.to_string())),
            };
            // The receiver is gone if the run was interrupted.
            let _ = one.written.send(outcome);
        }
    }
}

fn create(folder: &Path) -> io::Result<(PathBuf, File)> {
    disk::own_folder(folder, FileAccess::Private)?;
    let mut number = chain::journals(folder)?.last().map_or(1, |(taken, _)| taken.saturating_add(1));
    loop {
        let path = folder.join(format!("{number:04}.jsonl"));
        match disk::create_new(&path, FileAccess::Private) {
            Err(error) if error.kind() == io::ErrorKind::AlreadyExists && number < u32::MAX => number += 1,
            outcome => return outcome.map(|file| (path, file)),
        }
    }
}

/// The time, as RFC 3339 in UTC with seconds.
pub(super) fn now() -> String {
    let now = OffsetDateTime::now_utc();
    now.replace_nanosecond(0).unwrap_or(now).format(&Rfc3339).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::run::Command;

    #[tokio::test]
    async fn runs_are_numbered_and_lines_are_json() {
        let site = tempfile::tempdir().unwrap();
        Journal::begin(site.path(), Command::CreateCluster, None).unwrap();
        let second = Journal::begin(site.path(), Command::CreateCluster, Some("sha256:aa".into())).unwrap();
        assert!(second.path().ends_with("journal/0002.jsonl"));
        let done = JournalRecord::StepDone {
            host: "node1".into(),
            step: "os/hosts".into(),
            changed: 2,
            held: 1,
            seconds: 0.5,
            parts: vec!["file /etc/hosts".into()],
        };
        second.record(done).await.unwrap();
        let text = std::fs::read_to_string(second.path()).unwrap();
        let lines: Vec<serde_json::Value> = text.lines().map(|line| serde_json::from_str(line).unwrap()).collect();
        assert_eq!(lines[0]["record"], "run-started");
        assert_eq!(lines[0]["bundle"], "sha256:aa");
        assert_eq!(lines[1]["record"], "step-done");
        assert_eq!(lines[1]["changed"], 2);
        assert_eq!(lines[1]["parts"][0], "file /etc/hosts");
        assert!(lines[1]["time"].as_str().unwrap().ends_with('Z'));
        let verified = chain::verify(&site.path().join("journal")).unwrap();
        assert_eq!((verified.lines, verified.faults.len(), verified.without_digests.len()), (3, 0, 0));
    }
}
