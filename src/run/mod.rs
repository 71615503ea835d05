//! Executes a Plan: concurrency, timeouts, journal, lock.

mod bring;
pub(crate) mod chain;
mod command;
mod error;
mod execute;
mod executor;
pub(crate) mod history;
pub(crate) mod journal;
pub mod lease;
mod lock;
mod operator;
mod outcomes;
mod peers;
mod probe;
mod progress;
#[cfg(test)]
mod scale;
mod schedule;
mod skipped_hosts;
mod step;
mod stop;
mod survey;
#[cfg(test)]
mod tests;
pub(crate) mod timeline;
mod trouble;
mod watch;

use std::collections::BTreeMap;
use std::io;
use std::io::Read;

pub use command::{Command, Invocation};
pub use error::{RunError, StepFailure};
pub use executor::{ConcurrencyLimits, Executor};
pub use journal::Journal;
pub use lease::{LeaseConflicts, Leases};
pub use lock::{SiteLock, SiteLockError, who};
pub use operator::{
    ActionFunction, ApplicationOperator, Operator, OperatorActions, OperatorError, RegistryFunction, RegistryWork,
};
pub use skipped_hosts::SkipPolicy;
pub use stop::StopSignal;
pub use survey::survey;

/// The source of the files that hosts need: a bundle.
pub trait ContentSource: Send + Sync {
    /// The uncompressed bytes of the entry at this path.
    fn open(&self, path: &str) -> io::Result<Box<dyn Read + Send>>;

    /// Returns the size of these images, counting each blob once; 0 if unknown.
    fn size_of_images(&self, _references: &[&str]) -> u64 {
        0
    }
}

/// What a run did.
#[derive(Clone, Debug, Default, PartialEq, serde::Serialize)]
pub struct RunSummary {
    /// Changed parts, plus the changes made by the operator's machine.
    pub changed: usize,
    /// Parts that were already satisfied.
    pub held: usize,
    pub seconds: f64,
    /// What was done on each host, by name.
    pub hosts: BTreeMap<String, HostSummary>,
    /// Hosts that failed and were skipped, with the reason.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub left_out: BTreeMap<String, String>,
}

impl RunSummary {
    /// Adds the summary of another run.
    pub fn add(&mut self, further: Self) {
        self.changed += further.changed;
        self.held += further.held;
        self.seconds += further.seconds;
        for (host, did) in further.hosts {
            let sum = self.hosts.entry(host).or_default();
            sum.changed += did.changed;
            sum.held += did.held;
            sum.seconds += did.seconds;
        }
        self.left_out.extend(further.left_out);
    }
}

/// What a run did on one host.
#[derive(Clone, Debug, Default, PartialEq, serde::Serialize)]
pub struct HostSummary {
    pub changed: usize,
    pub held: usize,
    /// Time spent on the host's steps.
    pub seconds: f64,
}
