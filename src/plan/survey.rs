//! A survey of hosts and registries against a plan: which parts are already satisfied, and how the others would change.

use std::collections::{BTreeMap, BTreeSet};

use similar::TextDiff;

use super::Plan;
use crate::digest::Digest;
use crate::host::part::file_changes::FileChange;

/// Findings by step, one for each of its parts.
#[derive(Clone, Debug, Default)]
pub struct Survey {
    pub steps: BTreeMap<StepPlace, Vec<PartFinding>>,
    /// Findings for the work on this machine. Tasks without an entry were not checked.
    pub operator: BTreeMap<TaskPlace, OperatorFinding>,
}

/// A task's position in a plan, starting at 0.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct TaskPlace {
    pub stage: usize,
    pub task: usize,
}

/// The finding for one task on this machine.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum OperatorFinding {
    Holds,
    /// The registry lacks these images: positions in [`super::PushImages::images`].
    LacksImages(Vec<usize>),
    /// The registry does not respond, usually because the plan has yet to install it.
    NotAskedYet,
}

/// A step's position in a plan, starting at 0.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct StepPlace {
    pub stage: usize,
    pub task: usize,
    pub step: usize,
}

/// The finding for one part.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PartFinding {
    Holds,
    /// The part would change. Includes the old and new content if they may be shown.
    Differs(Option<FileChange>),
    /// The check got no response. A run treats the part as differing.
    Unknown,
}

impl Survey {
    /// Returns how many parts were checked, and how many of them would change.
    pub fn count(&self) -> (usize, usize) {
        let all = self.steps.values().flatten();
        let differing = all.clone().filter(|finding| **finding != PartFinding::Holds).count();
        (all.count(), differing)
    }
}

impl Survey {
    /// Returns the bundle entries that are no longer needed, because every target host already has them.
    pub fn held(&self, plan: &Plan) -> BTreeSet<Digest> {
        let (mut held, mut needed) = (BTreeSet::new(), BTreeSet::new());
        for (place, findings) in &self.steps {
            let task = plan.stages.get(place.stage).and_then(|stage| stage.tasks.get(place.task));
            let step = task.and_then(|task| task.steps().get(place.step));
            for (part, finding) in step.iter().flat_map(|step| &step.parts).zip(findings) {
                let which = if *finding == PartFinding::Holds { &mut held } else { &mut needed };
                which.extend(part.source().map(|source| source.sha256));
            }
        }
        &held - &needed
    }
}

/// How many lines of one file's difference are shown.
const SHOWN_LINES: usize = 60;

/// Returns a unified diff without file names. For a new file, returns only its length.
pub(super) fn describe(change: &FileChange) -> Vec<String> {
    let Some(now) = &change.now else {
        return vec![format!("new, {} lines", change.then.lines().count())];
    };
    if *now == change.then {
        return vec!["the content stays; the mode or owner would change".into()];
    }
    let diff = TextDiff::from_lines(now.as_str(), change.then.as_str());
    let text = diff.unified_diff().context_radius(1).missing_newline_hint(false).to_string();
    let mut lines: Vec<String> = text.lines().filter(|line| !line.starts_with("@@")).map(str::to_owned).collect();
    if lines.len() > SHOWN_LINES {
        let more = lines.len() - SHOWN_LINES;
        lines.truncate(SHOWN_LINES);
        lines.push(format!("… {more} more lines"));
    }
    lines
}
