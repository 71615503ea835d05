//! `kk app`: a vendor's application on a cluster. The commands ask [`crate::ledger`] for a plan, have it approved, and run it.

mod approval;
pub mod backup;
pub mod backups;
mod bundled;
mod change;
mod charts;
pub mod config;
pub mod deploy;
mod destination;
pub mod history;
pub mod list;
mod prepared;
pub(super) mod reached;
pub mod registry;
pub mod remove;
pub mod restore;
pub mod rollback;
mod schedule;
mod settings;
mod summary;

use super::other_cluster::WhichCluster;
use super::site::{ChangeOptions, ConnectOptions};
use super::{JobError, Kind};
use crate::cluster::names;
use crate::ledger::Failure;
use crate::run::RunSummary;

/// The longest name of an application: those of its releases begin with it.
const LONGEST_NAME: usize = 40;

/// The options of a command that changes a deployed application.
pub struct AppChangeOptions {
    pub cluster: WhichCluster,
    pub name: String,
    pub change: ChangeOptions,
}

/// The options of a command that only reads.
pub struct AppLookOptions {
    pub cluster: WhichCluster,
    pub connect: ConnectOptions,
}

/// The result of a change.
pub struct AppOutcome {
    /// `None` after a dry run.
    pub run: Option<RunSummary>,
    /// The plan of a dry run.
    pub text: String,
}

impl From<Failure> for JobError {
    fn from(failure: Failure) -> Self {
        let error = Self::new(Kind::Host, failure.message).details(failure.details);
        failure.hint.into_iter().fold(error, Self::hint)
    }
}

/// Whether an application can have this name.
fn is_name(name: &str) -> bool {
    names::is_dns_name(name) && !name.contains('.') && name.len() <= LONGEST_NAME
}

pub(super) fn refuse_name(name: &str) -> Result<(), JobError> {
    if is_name(name) {
        return Ok(());
    }
    let hint = format!("lower-case letters, digits and \"-\", at most {LONGEST_NAME} of them");
    Err(JobError::new(Kind::Usage, format!("{name:?} cannot be the name of an application")).hint(hint))
}

pub(super) fn not_there(name: &str) -> JobError {
    JobError::new(Kind::File, format!("there is no application {name} on this cluster"))
        .hint("kk app list shows the applications")
}
