//! Past runs, read from their journals. Tolerates incomplete journals: a killed run has no end record, and may have a partial last line.

use std::collections::BTreeMap;
use std::io::{self, Read};
use std::path::Path;

use serde::{Deserialize, Serialize};

use super::chain;
use super::journal::{JournalRecord, StepOutcome};
use crate::disk::{self, DocumentKind};

/// One run of a command on a site.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct PastRun {
    /// The name of its journal.
    pub number: u32,
    /// The start time, as RFC 3339 in UTC. Empty if the journal has none.
    pub started: String,
    /// "create cluster".
    pub command: String,
    /// Version of kk.
    pub kk: String,
    /// Digest of the bundle's inventory.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub bundle: Option<String>,
    pub outcome: RunEnd,
    /// Parts that were changed.
    pub changed: usize,
    /// Parts that were already satisfied.
    pub held: usize,
    /// The duration; `None` if the run has no end record.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub seconds: Option<f64>,
    /// Steps by host, in the order in which they ended.
    pub hosts: BTreeMap<String, Vec<PastStep>>,
}

/// How a run ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum RunEnd {
    Done,
    Failed,
    /// The user requested a stop.
    Interrupted,
    /// The journal has no end record: kk was killed, or is still running.
    Unfinished,
}

/// One step on one host.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct PastStep {
    /// When it ended.
    pub time: String,
    /// The step's id.
    pub step: String,
    pub changed: usize,
    pub held: usize,
    pub seconds: f64,
    /// The changed parts, if there are few.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub parts: Vec<String>,
    /// Why it failed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub failed: Option<String>,
}

#[derive(Deserialize)]
struct HistoryLine {
    #[serde(default)]
    time: String,
    #[serde(flatten)]
    record: JournalRecord,
}

impl PastRun {
    /// Returns the first failed step, with its host.
    pub fn failure(&self) -> Option<(&str, &PastStep)> {
        let failed = self.hosts.iter().flat_map(|(host, steps)| steps.iter().map(move |step| (host.as_str(), step)));
        failed.filter(|(_, step)| step.failed.is_some()).min_by(|left, right| left.1.time.cmp(&right.1.time))
    }
}

/// Returns the runs of all journals in a directory, oldest first. Empty if the directory does not exist.
pub fn list(folder: &Path) -> io::Result<Vec<PastRun>> {
    let mut runs = Vec::new();
    for (number, path) in chain::journals(folder)? {
        // Even for an oversized journal, the beginning identifies the run.
        let mut bytes = Vec::new();
        disk::open(&path)?.take(DocumentKind::Journal.limit()).read_to_end(&mut bytes)?;
        runs.push(read(number, &String::from_utf8_lossy(&bytes)));
    }
    Ok(runs)
}

/// Parses one journal. Skips lines that are not records, such as a partial last line.
pub fn read(number: u32, text: &str) -> PastRun {
    let mut run = PastRun {
        number,
        started: String::new(),
        command: String::new(),
        kk: String::new(),
        bundle: None,
        outcome: RunEnd::Unfinished,
        changed: 0,
        held: 0,
        seconds: None,
        hosts: BTreeMap::new(),
    };
    for line in text.lines() {
        let Ok(HistoryLine { time, record }) = serde_json::from_str::<HistoryLine>(line) else { continue };
        match record {
            JournalRecord::RunStarted { command, kk, bundle } => {
                (run.started, run.command, run.kk, run.bundle) = (time, command, kk, bundle);
            }
            JournalRecord::StepDone { host, step, changed, held, seconds, parts } => {
                run.changed = run.changed.saturating_add(changed);
                run.held = run.held.saturating_add(held);
                run.hosts.entry(host).or_default().push(PastStep {
                    time,
                    step,
                    changed,
                    held,
                    seconds,
                    parts,
                    failed: None,
                });
            }
            JournalRecord::StepFailed { host, step, reason } => {
                let did =
                    PastStep { time, step, changed: 0, held: 0, seconds: 0.0, parts: Vec::new(), failed: Some(reason) };
                run.hosts.entry(host).or_default().push(did);
            }
            JournalRecord::RunEnded { outcome, seconds, .. } => {
                run.seconds = Some(seconds);
                run.outcome = match outcome {
                    StepOutcome::Done => RunEnd::Done,
                    StepOutcome::Failed => RunEnd::Failed,
                    StepOutcome::Interrupted => RunEnd::Interrupted,
                };
            }
        }
    }
    run
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    const JOURNAL: &str = r#"{"time":"2026-11-25T20:00:00Z","record":"run-started","command":"create cluster","kk":"0.1.0","bundle":"sha256:aa"}
{"time":"2026-11-25T20:00:02Z","record":"step-done","host":"node1","step":"os/configure","changed":4,"held":1,"seconds":1.5}
{"time":"2026-11-25T20:00:03Z","record":"step-done","host":"node2","step":"os/configure","changed":5,"seconds":2.0}
{"time":"2026-11-25T20:00:09Z","record":"step-failed","host":"node2","step":"etcd/start","reason":"node2: no space"}
{"time":"2026-11-25T20:00:10Z","record":"run-ended","outcome":"failed","changed":9,"held":1,"seconds":10.0}
"#;

    #[test]
    fn a_journal_is_read() {
        let run = read(3, JOURNAL);
        assert_eq!((run.number, run.outcome, run.changed, run.held), (3, RunEnd::Failed, 9, 1));
        assert_eq!((run.bundle.as_deref(), run.seconds), (Some("sha256:aa"), Some(10.0)));
        let (host, step) = run.failure().unwrap();
        assert_eq!(
            (host, step.step.as_str(), step.failed.as_deref()),
            ("node2", "etcd/start", Some("node2: no space"))
        );
        assert_eq!(run.hosts["node1"].len(), 1);
    }

    #[test]
    fn a_folder_without_runs_is_no_error() {
        let folder = tempfile::tempdir().unwrap();
        assert_eq!(list(&folder.path().join("none")).unwrap(), []);
        std::fs::write(folder.path().join("notes.txt"), "x").unwrap();
        std::fs::write(folder.path().join("0012.jsonl"), b"\xff\xfe{\n").unwrap();
        std::fs::write(folder.path().join("0002.jsonl"), JOURNAL).unwrap();
        let numbers: Vec<u32> = list(folder.path()).unwrap().iter().map(|run| run.number).collect();
        assert_eq!(numbers, [2, 12]);
    }

    proptest! {
        #[test]
        fn a_journal_that_was_cut_off_anywhere_is_read(length in 0..JOURNAL.len()) {
            let whole = read(1, JOURNAL);
            let run = read(1, &JOURNAL[..length]);
            prop_assert!(run.changed <= whole.changed);
            prop_assert_eq!(run.outcome == RunEnd::Unfinished, length < JOURNAL.len() - 1);
        }

        #[test]
        fn nothing_makes_it_panic(text in any::<String>()) {
            let _ = read(1, &text);
        }
    }
}
