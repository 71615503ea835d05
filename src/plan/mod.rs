//! Plans: immutable lists of stages, each of steps on hosts, with no choice left to the executor.

mod adopt;
pub(crate) mod application;
mod changes;
mod create;
pub(crate) mod drift;
mod endpoint;
mod etcd;
pub(crate) mod expiry;
pub mod leave;
pub(crate) mod migrate;
mod moved;
mod operator;
pub(crate) mod ownership;
pub mod preflight;
mod preview;
pub(crate) mod registry;
mod release;
mod remove;
mod renew;
mod rotate;
mod saved_plan;
mod scripts;
mod settings;
mod stages;
pub(crate) mod status;
pub(crate) mod suffice;
pub(crate) mod summary;
mod survey;
#[cfg(test)]
pub(crate) mod tests;
pub mod upgrade;

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use crate::cluster::{Cluster, Host};
use crate::host::Step;
pub use adopt::adopt;
pub use changes::{PartChange, PlannedWork, StageChange, StepChange};
pub use create::{create, init_os, init_registry};
pub use etcd::{restore_etcd, snapshot_etcd};
pub use leave::leave;
pub use moved::moved;
pub use operator::{ApplicationAction, ManageRegistry, OperatorWork, PushImages, RegistryTask};
pub use preview::Preview;
pub use release::{addons, on_control_plane, release};
pub use remove::{remove, remove_registry};
pub use renew::renew;
pub use rotate::rotate;
pub use saved_plan::{SavedPlan, StageDigest};
pub use scripts::{Scripts, scripts_after, scripts_before};
pub use survey::{OperatorFinding, PartFinding, StepPlace, Survey, TaskPlace};

/// What a job will do, in full.
#[derive(Clone, Debug)]
pub struct Plan {
    /// Name of the cluster.
    pub cluster: String,
    pub stages: Vec<Stage>,
}

impl Plan {
    /// The work of all stages.
    pub fn tasks(&self) -> impl Iterator<Item = &Task> {
        self.stages.iter().flat_map(|stage| &stage.tasks)
    }

    /// The hosts that have work.
    pub fn hosts(&self) -> BTreeSet<&str> {
        self.tasks().filter_map(Task::host).collect()
    }

    /// The plan without all but these stages. Nobody waits for one that is gone.
    pub fn only(&mut self, names: &[&str]) {
        let stays = |name: &String| names.contains(&name.as_str());
        self.stages.retain(|stage| stays(&stage.name));
        self.stages.iter_mut().for_each(|stage| stage.after.retain(stays));
    }

    /// The plan without the work on these hosts, and without what others do for them. Stages stay, as others may wait for them.
    pub fn without(&mut self, hosts: &BTreeSet<String>) {
        for stage in &mut self.stages {
            stage.tasks.retain(|task| task.host().is_none_or(|host| !hosts.contains(host)));
            for task in &mut stage.tasks {
                if let Task::Host { steps, .. } = task {
                    steps.retain(|step| step.about.as_ref().is_none_or(|about| !hosts.contains(about)));
                }
            }
        }
    }
}

/// Work that belongs together.
///
/// A host goes through the stages that name it in their order; hosts do not wait for each other, except that a stage
/// begins only when all stages in `after` are done on all their hosts.
#[derive(Clone, Debug)]
pub struct Stage {
    /// Stable name such as `etcd`.
    pub name: String,
    /// "Start etcd".
    pub title: String,
    /// Names of stages that must be done everywhere first.
    pub after: Vec<String>,
    pub order: Order,
    pub tasks: Vec<Task>,
}

/// Whether a stage's tasks run side by side.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Order {
    Parallel,
    /// Side by side however few hosts may be worked on at once, since the tasks wait for each other: members of etcd.
    Together,
    OneByOne,
}

/// The work of one stage for one host, or for the machine where `kk` runs.
#[derive(Clone, Debug)]
pub enum Task {
    /// Steps on a host, in order.
    Host { host: String, steps: Vec<Step> },
    /// Work of the operator's machine.
    Operator(OperatorWork),
}

impl Task {
    /// `None` for the operator's machine.
    pub fn host(&self) -> Option<&str> {
        match self {
            Self::Host { host, .. } => Some(host),
            Self::Operator(_) => None,
        }
    }

    /// The steps on a host; none where it is the operator's machine that works.
    pub fn steps(&self) -> &[Step] {
        match self {
            Self::Host { steps, .. } => steps,
            Self::Operator(_) => &[],
        }
    }
}

/// How far an installation goes, from bare hosts on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum InstallExtent {
    /// The operating systems of all hosts; nothing of a bundle is brought to them.
    Os,
    /// The hosts of role registry, as far as a registry that answers.
    Registry,
    /// A cluster that is ready.
    Cluster,
    /// What runs on a cluster that stands: its hosts are left as they are.
    Application,
}

impl InstallExtent {
    /// The hosts that are worked on.
    pub fn hosts(self, cluster: &Cluster) -> Vec<&Host> {
        match self {
            Self::Os | Self::Cluster | Self::Application => cluster.spec.hosts.iter().collect(),
            Self::Registry => cluster.registry_hosts(),
        }
    }
}
