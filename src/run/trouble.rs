//! Why a step failed, with the end of its output and hints.

use super::error::StepFailure;
use crate::host::part::{Content, Part};
use crate::host::{Machine, MachineError, ScriptOutput, Step};
use crate::{printable, redact};

/// Why a step failed on a host.
pub(super) enum StepTrouble {
    /// The host is unreachable, or did not execute the request.
    Machine(MachineError),
    /// A part of the step failed.
    Step(Box<StepFailure>),
    /// A component that the step waits for is broken. The failure has its own hint.
    Component(Box<StepFailure>),
}

impl From<MachineError> for StepTrouble {
    fn from(error: MachineError) -> Self {
        StepTrouble::Machine(error)
    }
}

impl From<StepFailure> for StepTrouble {
    fn from(failure: StepFailure) -> Self {
        StepTrouble::Step(Box::new(failure))
    }
}

/// Builds the failure for a script that did not finish.
pub(super) fn broken(machine: &dyn Machine, step: &Step, output: &ScriptOutput, reason: &str) -> StepTrouble {
    let mut failure = StepFailure::new(Some(machine.name()), &step.id, &step.title, reason);
    failure.status = Some(output.status);
    failure.output = quoted(step, &output.stderr);
    failure.into()
}

/// Adds hints for known error messages from hosts.
pub(super) fn advise(mut failure: StepFailure) -> StepFailure {
    let host = failure.host.clone().unwrap_or_default();
    let cause = failure.source.as_ref().map(ToString::to_string).unwrap_or_default();
    // Tools differ in how they capitalize the same system errors.
    let said = format!("{}\n{cause}", failure.output).to_lowercase();
    let advice = [
        ("no space left on device", format!("Free some space on {host}.")),
        ("mib are needed", format!("Free some space on {host}.")),
        ("dial tcp", format!("{host} got no answer to a request. kk status shows which hosts and services run.")),
        (
            "from remote: not found",
            "The registry lacks a part of this image. kk registry check lists what is missing, and kk registry repair pushes it."
                .to_owned(),
        ),
        ("read-only file system", format!("Check the disks of {host}: a file system is mounted read-only.")),
        ("its lease was broken", "Wait until the other run has finished, then run the same command again.".to_owned()),
        ("another kk has been at work", format!("Wait until the other kk has finished, or check what runs on {host}.")),
    ];
    for (sign, hint) in advice {
        if said.contains(sign) && !failure.hints.contains(&hint) {
            failure.hints.push(hint);
        }
    }
    failure
}

/// How many lines of output an error shows.
const SHOWN_LINES: usize = 40;

/// Returns the end of an output without terminal control sequences, the secrets in the step's files, or anything that looks like a secret.
/// It goes to the terminal, the journal and the site's history.
pub(super) fn quoted(step: &Step, output: &str) -> String {
    let lines: Vec<&str> = output.lines().collect();
    let mut text = lines[lines.len().saturating_sub(SHOWN_LINES)..].join("\n");
    for part in &step.parts {
        let content = match part {
            Part::File(file) => Some(&file.content),
            Part::Command(command) => command.input.as_ref(),
            _ => None,
        };
        if let Some(content @ Content::Secret(_)) = content {
            for line in content.expose().lines().map(str::trim).filter(|line| line.len() >= 8) {
                text = text.replace(line, "(hidden)");
            }
        }
    }
    printable::message(&redact::clean(&text))
}
