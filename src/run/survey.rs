//! Inspects hosts to find what a plan would change. Changes nothing.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use futures::{StreamExt, TryStreamExt};

use super::error::StepFailure;
use super::operator::is_kept;
use super::{ConcurrencyLimits, RunError};
use crate::host::part::file_changes::{look_script, read_look};
use crate::host::part::script::{PartVerdict, RecordPaths, ResultMarker, check_script, check_timeout, read_check};
use crate::host::{Machine, MachineError, Part, Script, Step};
use crate::plan::{OperatorFinding, OperatorWork, PartFinding, Plan, StepPlace, Survey, Task, TaskPlace};

/// Timeout for reading small files.
const LOOK_TIMEOUT: Duration = Duration::from_secs(60);

/// Checks every step of a plan on its host, and the files kept on this machine. Steps are checked against the hosts' current state, so a
/// step that depends on an earlier one's effect also counts as a change. Queries no registry.
pub async fn survey(
    plan: &Plan,
    machines: &BTreeMap<String, Arc<dyn Machine>>,
    places: &RecordPaths,
    limits: ConcurrencyLimits,
) -> Result<Survey, RunError> {
    let mut work: BTreeMap<&str, Vec<(StepPlace, &Step)>> = BTreeMap::new();
    let mut operator = BTreeMap::new();
    for (stage, body) in plan.stages.iter().enumerate() {
        for (task, content) in body.tasks.iter().enumerate() {
            match content {
                Task::Host { host, steps } => {
                    let places = (0..steps.len()).map(|step| StepPlace { stage, task, step });
                    work.entry(host).or_default().extend(places.zip(steps));
                }
                Task::Operator(OperatorWork::KeepFile { path, content }) if is_kept(path, content) => {
                    operator.insert(TaskPlace { stage, task }, OperatorFinding::Holds);
                }
                Task::Operator(_) => {}
            }
        }
    }
    let found: Vec<Vec<_>> = futures::stream::iter(work)
        .map(|(host, steps)| async move {
            let machine = machines.get(host).ok_or_else(|| RunError::Plan {
                message: format!("it names the host {host}, which is not connected"),
            })?;
            let mut found = Vec::new();
            for (place, step) in steps {
                let findings = look(machine.as_ref(), step, places).await.map_err(|error| RunError::Failed {
                    failures: vec![StepFailure::of_machine(host, &step.id, &step.title, error)],
                    unfinished: 0,
                })?;
                found.push((place, findings));
            }
            Ok(found)
        })
        .buffer_unordered(limits.hosts.max(1))
        .try_collect()
        .await?;
    Ok(Survey { steps: found.into_iter().flatten().collect(), operator })
}

async fn look(machine: &dyn Machine, step: &Step, places: &RecordPaths) -> Result<Vec<PartFinding>, MachineError> {
    let marker = ResultMarker::random();
    let script = Script::new(check_script(step, places, &marker), check_timeout(step));
    let output = machine.run(&script).await?;
    let verdicts = read_check(step, &marker, &output.stdout).ok_or_else(|| MachineError::Output {
        host: machine.name().to_owned(),
        message: format!("the state of the host could not be read: {}", output.complaint()),
    })?;
    let mut findings: Vec<PartFinding> = verdicts
        .iter()
        .zip(&step.parts)
        .map(|(verdict, part)| match (verdict, part) {
            (PartVerdict::Holds, _) => PartFinding::Holds,
            (PartVerdict::Unknown, _) => PartFinding::Unknown,
            (PartVerdict::Differs { .. }, Part::Command(command)) => PartFinding::Differs(command.change.clone()),
            (PartVerdict::Differs { .. }, _) => PartFinding::Differs(None),
        })
        .collect();
    let differing: Vec<usize> = (0..verdicts.len()).filter(|index| verdicts[*index] != PartVerdict::Holds).collect();
    if !differing.is_empty() {
        let marker = ResultMarker::random();
        let output = machine.run(&Script::new(look_script(step, &differing, places, &marker), LOOK_TIMEOUT)).await?;
        for (index, change) in read_look(step, &marker, &output.stdout) {
            findings[index] = PartFinding::Differs(Some(change));
        }
    }
    Ok(findings)
}
