//! Counts, reports and journals the outcomes of tasks and steps.

use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Instant;

use super::error::StepFailure;
use super::journal::{Journal, JournalRecord};
use super::peers::Peers;
use super::progress::RunProgress;
use super::skipped_hosts::SkippedHosts;
use super::{HostSummary, RunError, RunSummary};
use crate::event::{Event, Events};

/// The name of the operator's machine in events and the journal. It is not a valid host name, so it cannot collide.
pub(super) const OPERATOR: &str = "(this machine)";

/// The outcome of a task.
pub(super) enum TaskEnd {
    Done,
    /// Not finished, because the run is stopping.
    Halted,
    /// The task failed, and the run skips the host from now on.
    LeftOut,
    Failed(Box<StepFailure>),
    Journal(RunError),
}

/// What all tasks of a run share.
pub(super) struct RunState {
    pub halt: AtomicBool,
    pub progress: Arc<RunProgress>,
    pub tally: Mutex<RunSummary>,
    /// Peer-to-peer transfer, if it is useful for this run.
    pub peers: Option<Peers>,
    pub left_out: SkippedHosts,
}

/// What a step had to change.
#[derive(Default)]
pub(super) struct ChangedParts {
    count: usize,
    /// Their names, if there are few: on an otherwise correct host, the operator wants to know what differed.
    few: Vec<String>,
}

impl ChangedParts {
    const FEW: usize = 5;

    pub fn named(names: Vec<String>) -> Self {
        let count = names.len();
        Self { count, few: if count <= Self::FEW { names } else { Vec::new() } }
    }

    /// For work without named parts.
    pub fn counted(count: usize) -> Self {
        Self { count, few: Vec::new() }
    }
}

/// Reports the outcome of a step.
pub(super) struct OutcomeReporter<'a> {
    pub shared: &'a RunState,
    pub journal: &'a Journal,
    pub events: &'a Events,
    /// When the step began.
    pub begin: Instant,
}

impl OutcomeReporter<'_> {
    /// Counts, reports and journals the outcome of a step for this host.
    pub(super) async fn end(
        &self,
        host: String,
        about: &str,
        step: &str,
        parts: usize,
        outcome: Result<ChangedParts, StepFailure>,
    ) -> TaskEnd {
        let seconds = self.begin.elapsed().as_secs_f64();
        let step = step.to_owned();
        let (record, event, end) = match outcome {
            Ok(ChangedParts { count: changed, few }) => {
                let held = parts.saturating_sub(changed);
                let mut tally = self.shared.tally.lock().unwrap_or_else(PoisonError::into_inner);
                tally.changed += changed;
                tally.held += held;
                if host != OPERATOR {
                    let one: &mut HostSummary = tally.hosts.entry(host.clone()).or_default();
                    one.changed += changed;
                    one.held += held;
                    one.seconds += seconds;
                }
                drop(tally);
                (
                    JournalRecord::StepDone {
                        host: host.clone(),
                        step: step.clone(),
                        changed,
                        held,
                        seconds,
                        parts: few,
                    },
                    Event::StepDone { host, step, changed, seconds },
                    TaskEnd::Done,
                )
            }
            Err(failure) => {
                let reason = failure.to_string();
                let end = match self.shared.left_out.take(about, Box::new(failure)) {
                    Ok(()) => TaskEnd::LeftOut,
                    Err(failure) => {
                        self.shared.halt.store(true, Ordering::Relaxed);
                        TaskEnd::Failed(failure)
                    }
                };
                (
                    JournalRecord::StepFailed { host: host.clone(), step: step.clone(), reason: reason.clone() },
                    Event::StepFailed { host, step, reason },
                    end,
                )
            }
        };
        self.events.emit(event);
        if matches!(end, TaskEnd::LeftOut) {
            self.events.emit(Event::Warning { message: format!("{about} is left out. The other hosts continue.") });
        }
        match self.journal.record(record).await {
            Err(error) if matches!(end, TaskEnd::Done | TaskEnd::LeftOut) => {
                self.shared.halt.store(true, Ordering::Relaxed);
                TaskEnd::Journal(error)
            }
            _ => end,
        }
    }
}
