//! Why a run did not finish.

use std::fmt;
use std::io;
use std::path::PathBuf;

use crate::host::MachineError;

/// Why a run did not finish.
#[derive(Debug, thiserror::Error)]
pub enum RunError {
    /// Steps failed. Steps already running were finished, and no new ones started.
    #[error("{}", summarise(failures, *unfinished))]
    Failed {
        failures: Vec<StepFailure>,
        /// Tasks that did not start or did not finish.
        unfinished: usize,
    },
    /// The user requested a stop.
    #[error("stopped with {unfinished} steps left")]
    Interrupted { unfinished: usize },
    /// The plan itself cannot be run; a bug of the planner.
    #[error("the plan cannot be run: {message}")]
    Plan { message: String },
    /// The journal cannot be written, so the run stops rather than do unrecorded work.
    #[error("cannot write the journal {}", path.display())]
    Journal {
        path: PathBuf,
        #[source]
        source: io::Error,
    },
}

/// One step that failed on one host.
#[derive(Debug)]
pub struct StepFailure {
    /// `None`: the operator's machine.
    pub host: Option<String>,
    /// The step's id.
    pub step: String,
    /// The step's title.
    pub title: String,
    /// The part that failed, as a plan describes it.
    pub part: Option<String>,
    /// Exit status of the failed command.
    pub status: Option<i32>,
    /// The reason in one sentence, if no `source` gives it.
    pub reason: String,
    /// The end of the command's output, with secrets redacted.
    pub output: String,
    pub source: Option<Box<dyn std::error::Error + Send + Sync>>,
    /// What to do next.
    pub hints: Vec<String>,
}

impl RunError {
    /// One paragraph for each failure: what, where, why, and the end of the output.
    pub fn details(&self) -> Vec<String> {
        match self {
            RunError::Failed { failures, .. } => failures.iter().map(StepFailure::paragraph).collect(),
            _ => Vec::new(),
        }
    }

    /// What to do next, each hint once.
    pub fn hints(&self) -> Vec<String> {
        let mut hints: Vec<String> = Vec::new();
        if let RunError::Failed { failures, .. } = self {
            for hint in failures.iter().flat_map(|failure| &failure.hints) {
                if !hints.contains(hint) {
                    hints.push(hint.clone());
                }
            }
        }
        match self {
            RunError::Failed { .. } => hints.push(
                "When the cause is gone, run the same command again: it continues and skips what is done.".into(),
            ),
            RunError::Interrupted { .. } => {
                hints.push("Run the same command again: it continues and skips what is done.".into());
            }
            RunError::Plan { .. } | RunError::Journal { .. } => {}
        }
        hints
    }
}

impl StepFailure {
    /// Creates a step failure with only a reason.
    pub(super) fn new(host: Option<&str>, step: &str, title: &str, reason: impl Into<String>) -> Self {
        Self {
            host: host.map(str::to_owned),
            step: step.to_owned(),
            title: title.to_owned(),
            part: None,
            status: None,
            reason: reason.into(),
            output: String::new(),
            source: None,
            hints: Vec::new(),
        }
    }

    /// A failure that the session to the host reported.
    pub(super) fn of_machine(host: &str, step: &str, title: &str, error: MachineError) -> Self {
        let mut failure = Self::new(Some(host), step, title, "");
        failure.hints = machine_hints(&error);
        failure.source = Some(Box::new(error));
        failure
    }

    fn paragraph(&self) -> String {
        let mut text = self.to_string();
        let mut cause = self.source.as_deref().and_then(|source| source.source());
        while let Some(source) = cause {
            text.push_str(&format!("\nbecause: {source}"));
            cause = source.source();
        }
        for line in self.output.lines() {
            text.push_str("\n  | ");
            text.push_str(line);
        }
        text
    }
}

impl fmt::Display for StepFailure {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{}: \"{}\" failed", self.host.as_deref().unwrap_or("this machine"), self.title)?;
        if let Some(part) = &self.part {
            write!(formatter, " at \"{part}\"")?;
        }
        if let Some(status) = self.status {
            write!(formatter, " (exit status {status})")?;
        }
        if !self.reason.is_empty() {
            write!(formatter, ": {}", self.reason)?;
        }
        if let Some(source) = &self.source {
            write!(formatter, ": {source}")?;
        }
        Ok(())
    }
}

fn machine_hints(error: &MachineError) -> Vec<String> {
    match error {
        MachineError::Login { hint, .. }
        | MachineError::HostKey { hint, .. }
        | MachineError::Sudo { hint, .. }
        | MachineError::Jump { hint, .. } => hint.iter().cloned().collect(),
        MachineError::Connect { host, address, .. } => {
            vec![format!("Check that {host} is up and that its SSH port answers at {address}.")]
        }
        MachineError::Lost { host, .. } => vec![format!("Check that {host} is still up and reachable.")],
        MachineError::Timeout { host, .. } => {
            vec![format!("Check what {host} is busy with. Commands that kk started there continue.")]
        }
        MachineError::Elsewhere { .. }
        | MachineError::Upload { .. }
        | MachineError::Download { .. }
        | MachineError::Stream { .. }
        | MachineError::Output { .. } => Vec::new(),
    }
}

fn summarise(failures: &[StepFailure], unfinished: usize) -> String {
    let mut hosts: Vec<&str> =
        failures.iter().map(|failure| failure.host.as_deref().unwrap_or("this machine")).collect();
    hosts.sort_unstable();
    hosts.dedup();
    let rest = if unfinished == 0 { String::new() } else { format!("; {unfinished} steps are left") };
    match failures {
        [one] => format!("\"{}\" failed on {}{rest}", one.title, hosts.join(", ")),
        _ => format!("{} steps failed on {}{rest}", failures.len(), hosts.join(", ")),
    }
}
