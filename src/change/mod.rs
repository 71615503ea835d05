//! The one path of every change to a cluster.
//!
//! A job calls [`Driver::connect`], makes its plan, and hands it to [`Driver::approve`] in a [`Proposal`]. The driver checks the signature,
//! locks the site, takes the leases, shows, saves or compares the plan, and asks. Only then is there an [`ApprovedPlan`], and only that can
//! be executed.

mod approval;
mod connect;
mod execute;
mod saved;
mod signature;
#[cfg(test)]
mod tests;

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::path::PathBuf;

pub use approval::{Approval, Later, Proposal, Question};
pub use connect::{AllowedHosts, Reach, on_this_machine};
pub use execute::{ApprovedPlan, Supplies};
pub use saved::{PlanFile, ShownPlan};

use crate::error::JobError;
use crate::event::Events;
use crate::run::{Command, RunSummary};
use crate::site::{ConnectOptions, NewKeys};
use crate::trust::PublicKey;

/// What to do with the plan.
#[derive(Clone, Debug)]
pub enum Intent {
    Run,
    /// `--dry-run`
    Show,
    /// `--save-plan`
    Save(PathBuf),
    /// `--plan`: run it if it is the same as this one.
    RunSaved(PlanFile),
}

/// Who answers questions.
#[derive(Clone, Copy)]
pub enum Answers {
    /// `--yes`
    Yes,
    /// The person at the terminal, through this function.
    Person(fn(&str) -> bool),
    /// There is no terminal. This function prints the question that stays unanswered.
    Nobody(fn(&str)),
}

/// Why a job has ended before its result.
#[derive(Debug)]
pub enum Halt {
    /// The plan was only to be shown or saved.
    Shown(Box<ShownPlan>),
    Failed(JobError),
}

impl<E: Into<JobError>> From<E> for Halt {
    fn from(error: E) -> Self {
        Self::Failed(error.into())
    }
}

/// What the driver has done so far.
#[derive(Default)]
pub struct Progress {
    /// The sum of all runs, and the command of the last one.
    pub runs: Option<(Command, RunSummary)>,
    /// Hosts that `--skip-failed-hosts` has left out, with the reason.
    pub left_out: BTreeMap<String, String>,
    approver: Option<PublicKey>,
    /// A plan of the latest approval has started.
    started: bool,
}

/// Drives the changes of one command.
pub struct Driver {
    intent: Intent,
    answers: Answers,
    pub connect: ConnectOptions,
    /// Continue without workers that fail.
    pub skip_failed_hosts: bool,
    pub events: Events,
    progress: RefCell<Progress>,
}

impl Driver {
    pub fn new(intent: Intent, answers: Answers, connect: ConnectOptions, events: Events) -> Self {
        Self { intent, answers, connect, skip_failed_hosts: false, events, progress: RefCell::default() }
    }

    /// False if the plan is only shown or saved.
    pub fn may_change(&self) -> bool {
        matches!(self.intent, Intent::Run | Intent::RunSaved(_))
    }

    /// Whether the plan is shown, saved or compared before anything runs.
    pub fn is_reviewed(&self) -> bool {
        !matches!(self.intent, Intent::Run)
    }

    /// Keys for a plan that cannot run are not kept.
    pub fn new_keys(&self) -> NewKeys {
        if self.may_change() { NewKeys::Keep } else { NewKeys::Forget }
    }

    pub fn finish(self) -> Progress {
        self.progress.into_inner()
    }
}
