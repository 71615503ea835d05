//! One step on one host: check, transfer files, apply.

use std::time::Duration;

use super::bring;
use super::bring::PeerSources;
use super::error::StepFailure;
use super::executor::Executor;
use super::outcomes::ChangedParts;
use super::trouble::{StepTrouble, advise, broken, quoted};
use super::watch::broken_component;
use crate::host::part::script::{
    PartOutcome, PartVerdict, ResultMarker, apply_script, apply_timeout, check_script, check_timeout, read_apply,
    read_check,
};
use crate::host::{Machine, MachineError, Script, Step};

/// How often a step is attempted if the connection is lost.
const ATTEMPTS: u32 = 3;

impl Executor {
    /// Applies a step, and returns the changed parts. Restarts the step after a lost connection, which is safe because finished parts are
    /// detected.
    pub(super) async fn hold(
        &self,
        machine: &dyn Machine,
        step: &Step,
        ways: PeerSources<'_>,
    ) -> Result<ChangedParts, StepFailure> {
        let (mut changed, mut counted) = (Vec::new(), bring::most(step));
        let mut attempt = 1;
        loop {
            match self.attempt(machine, step, ways, &mut changed, &mut counted).await {
                Err(StepTrouble::Machine(
                    MachineError::Lost { .. } | MachineError::Connect { .. } | MachineError::Jump { .. },
                )) if attempt < ATTEMPTS && !self.stop.asked() => {
                    tokio::time::sleep(Duration::from_secs(2 * u64::from(attempt))).await;
                    attempt += 1;
                }
                Err(StepTrouble::Machine(error)) => {
                    return Err(advise(StepFailure::of_machine(machine.name(), &step.id, &step.title, error)));
                }
                Err(StepTrouble::Step(failure)) => return Err(advise(*failure)),
                Err(StepTrouble::Component(failure)) => return Err(*failure),
                Ok(()) => return Ok(ChangedParts::named(changed)),
            }
        }
    }

    async fn attempt(
        &self,
        machine: &dyn Machine,
        step: &Step,
        ways: PeerSources<'_>,
        changed: &mut Vec<String>,
        counted: &mut u64,
    ) -> Result<(), StepTrouble> {
        let marker = ResultMarker::random();
        let script = Script::new(check_script(step, ways.places, &marker), check_timeout(step));
        let output = machine.run(&script).await?;
        let Some(verdicts) = read_check(step, &marker, &output.stdout) else {
            return Err(broken(machine, step, &output, "the state of the host could not be read"));
        };
        let differing: Vec<usize> =
            (0..verdicts.len()).filter(|index| verdicts[*index] != PartVerdict::Holds).collect();
        let names: Vec<String> = differing.iter().map(|index| step.parts[*index].describe()).collect();
        log::info!(
            "{}: {}: {} of {} parts differ: {}",
            machine.name(),
            step.id,
            names.len(),
            verdicts.len(),
            names.join(", ")
        );
        self.bring(machine, step, &verdicts, ways, counted).await?;
        if differing.is_empty() {
            return Ok(());
        }

        let marker = ResultMarker::random();
        let text = apply_script(step, &differing, ways.places, &marker);
        let script = Script::new(text, apply_timeout(step));
        let output = tokio::select! {
            output = machine.run(&script) => output?,
            failure = broken_component(machine, step, &ways.places.left_out) => return Err(StepTrouble::Component(failure.into())),
        };
        let outcomes = read_apply(step, &marker, &output.stdout);
        let has_changed =
            |(index, outcome): &&(usize, PartOutcome)| *outcome == PartOutcome::Changed && step.parts[*index].changes();
        changed.extend(outcomes.iter().filter(has_changed).map(|(index, _)| step.parts[*index].describe()));
        for (index, outcome) in &outcomes {
            if let PartOutcome::Failed(status) = outcome {
                let reason = match status {
                    124 | 137 => "it took too long",
                    _ => "",
                };
                let mut failure = StepFailure::new(Some(machine.name()), &step.id, &step.title, reason);
                failure.part = Some(step.parts[*index].describe());
                failure.status = Some(*status);
                failure.output = quoted(step, &output.stderr);
                return Err(failure.into());
            }
        }
        let seen = |index: &usize| outcomes.iter().any(|(found, _)| found == index);
        if output.status != 0 || !differing.iter().all(seen) {
            return Err(broken(machine, step, &output, "the script ended early"));
        }
        Ok(())
    }
}
