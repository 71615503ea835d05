//! What a plan would change, stage by stage, with hosts grouped by identical work. Serves as machine-readable output and as the input of
//! [`super::preview`]. Pure. Of secrets it contains only their paths.

use serde::{Deserialize, Serialize};

use super::survey::{OperatorFinding, PartFinding, StepPlace, Survey, TaskPlace, describe};
use super::{OperatorWork, Order, Plan, PushImages, Stage, Task};
use crate::host::Step;
use crate::install::registry::PlacedImage;

/// A stage that would change something.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct StageChange {
    /// If several plans run in sequence: the heading of this stage's plan in a dry run.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub plan: Option<String>,
    /// The stage's position in its plan, starting at 1.
    pub number: usize,
    pub name: String,
    pub title: String,
    /// Names of the stages that must first finish on all hosts.
    pub after: Vec<String>,
    pub order: Order,
    pub work: Vec<PlannedWork>,
}

/// The work of a group of hosts.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct PlannedWork {
    /// Empty for the machine that runs kk.
    pub hosts: Vec<String>,
    pub steps: Vec<StepChange>,
}

/// A step that is not satisfied yet.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct StepChange {
    /// The step's ID in the journal; `None` for work on this machine.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub id: Option<String>,
    pub title: String,
    pub parts: Vec<PartChange>,
}

/// A part of a step that is not satisfied yet.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct PartChange {
    /// "file /etc/sysctl.d/99-kk.conf".
    pub what: String,
    /// The lines of a unified diff, for a file whose content may be shown.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub difference: Vec<String>,
}

/// Returns the stages that would change something, given the survey of the hosts.
pub fn changes(plan: &Plan, survey: &Survey) -> Vec<StageChange> {
    let stages = plan.stages.iter().enumerate().map(|(place, stage)| StageChange {
        plan: None,
        number: place + 1,
        name: stage.name.clone(),
        title: stage.title.clone(),
        after: stage.after.clone(),
        order: stage.order,
        work: same_work(place, stage, survey),
    });
    stages.filter(|stage| !stage.work.is_empty()).collect()
}

/// Groups hosts with identical work, ordered by each group's first host. Omits hosts with nothing to do.
fn same_work(stage_place: usize, stage: &Stage, survey: &Survey) -> Vec<PlannedWork> {
    let mut groups: Vec<PlannedWork> = Vec::new();
    for (place, task) in stage.tasks.iter().enumerate() {
        let (host, steps) = match task {
            Task::Host { host, steps } => {
                let at = |step| StepPlace { stage: stage_place, task: place, step };
                let found = steps.iter().enumerate().filter_map(|(index, step)| {
                    let parts = parts(step, survey.steps.get(&at(index))?);
                    let change = StepChange { id: Some(step.id.clone()), title: step.title.clone(), parts };
                    (!change.parts.is_empty()).then_some(change)
                });
                (Some(host.clone()), found.collect::<Vec<_>>())
            }
            Task::Operator(work) => {
                let found = survey.operator.get(&TaskPlace { stage: stage_place, task: place });
                (None, operators(work, found).into_iter().collect())
            }
        };
        if steps.is_empty() {
            continue;
        }
        match groups.iter_mut().find(|known| known.steps == steps && known.hosts.is_empty() == host.is_none()) {
            Some(known) => known.hosts.extend(host),
            None => groups.push(PlannedWork { hosts: host.into_iter().collect(), steps }),
        }
    }
    groups
}

fn parts(step: &Step, findings: &[PartFinding]) -> Vec<PartChange> {
    let both = step.parts.iter().zip(findings);
    let differing = both.filter_map(|(part, finding)| match finding {
        PartFinding::Holds => None,
        PartFinding::Unknown => {
            Some(PartChange { what: part.describe(), difference: vec!["unknown: its check got no answer".into()] })
        }
        PartFinding::Differs(change) => {
            let difference = change.as_ref().map(describe).unwrap_or_default();
            Some(PartChange { what: part.describe(), difference })
        }
    });
    differing.collect()
}

/// Returns the change for work on the operator's machine, or `None` if nothing is left to do.
fn operators(work: &OperatorWork, found: Option<&OperatorFinding>) -> Option<StepChange> {
    if found == Some(&OperatorFinding::Holds) {
        return None;
    }
    Some(match work {
        OperatorWork::PushImages(work) => return push(work, found),
        OperatorWork::ManageRegistry(work) => {
            let parts = work.task.parts().into_iter().map(|what| PartChange { what, difference: Vec::new() });
            let title = format!("{} ({})", work.task.names().1, work.registry.host);
            StepChange { id: None, title, parts: parts.collect() }
        }
        OperatorWork::Probe(_) => return None,
        OperatorWork::Application(action) if !action.changes => return None,
        OperatorWork::Application(action) => {
            StepChange { id: Some(action.id.clone()), title: action.title.clone(), parts: Vec::new() }
        }
        OperatorWork::KeepFile { path, .. } => {
            StepChange { id: None, title: format!("Write {}", path.display()), parts: Vec::new() }
        }
    })
}

fn push(work: &PushImages, found: Option<&OperatorFinding>) -> Option<StepChange> {
    let (all, registry) = (work.images.len(), &work.registry.host);
    let lacking: Vec<&PlacedImage> = match found {
        Some(OperatorFinding::LacksImages(positions)) => {
            positions.iter().filter_map(|position| work.images.get(*position)).collect()
        }
        _ => work.images.iter().collect(),
    };
    if lacking.is_empty() {
        return None;
    }
    let title = match found {
        Some(OperatorFinding::NotAskedYet) => {
            format!("Push up to {all} images to {registry}, which cannot be asked yet for those that it has")
        }
        _ => format!("Push {} images to {registry}", lacking.len()),
    };
    let parts = lacking.into_iter().map(|one| PartChange { what: one.place.to_string(), difference: Vec::new() });
    Some(StepChange { id: None, title, parts: parts.collect() })
}

impl Order {
    /// Describes the order in which hosts run a stage, if it is worth mentioning.
    pub(super) fn note(self) -> Option<&'static str> {
        match self {
            Self::OneByOne => Some("one host at a time"),
            Self::Together => Some("all hosts at once"),
            Self::Parallel => None,
        }
    }
}
