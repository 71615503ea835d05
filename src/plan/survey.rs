//! What hosts and registries say to a plan: which parts hold already, which would be changed, and how.

use std::collections::{BTreeMap, BTreeSet};

use similar::TextDiff;

use super::Plan;
use crate::digest::Digest;
use crate::host::part::file_changes::FileChange;

/// Findings by step, one for each of its parts.
#[derive(Clone, Debug, Default)]
pub struct Survey {
    pub steps: BTreeMap<StepPlace, Vec<PartFinding>>,
    /// What was found of the work of this machine. Work that is not in here was not looked at.
    pub operator: BTreeMap<TaskPlace, OperatorFinding>,
}

/// Where a task stands in a plan, counted from 0.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct TaskPlace {
    pub stage: usize,
    pub task: usize,
}

/// What was found of one task of this machine.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum OperatorFinding {
    Holds,
    /// The registry lacks these images: positions in [`super::PushImages::images`].
    LacksImages(Vec<usize>),
    /// The registry does not answer, most often because the plan is yet to install it.
    NotAskedYet,
}

/// Where a step stands in a plan, counted from 0.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct StepPlace {
    pub stage: usize,
    pub task: usize,
    pub step: usize,
}

/// What was found of one part.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PartFinding {
    Holds,
    /// It would be changed; with both contents where they may be shown.
    Differs(Option<FileChange>),
    /// Its check got no answer. A run treats it as differing.
    Unknown,
}

impl Survey {
    /// How many parts were looked at, and how many of them would be changed.
    pub fn count(&self) -> (usize, usize) {
        let all = self.steps.values().flatten();
        let differing = all.clone().filter(|finding| **finding != PartFinding::Holds).count();
        (all.count(), differing)
    }
}

impl Survey {
    /// Entries of the bundle that nobody needs any more: each host that is to have them has them.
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

/// The difference as unified diff without file names; of a new file only its length.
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
