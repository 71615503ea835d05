//! `kk app`: a vendor's application on a cluster. The commands ask [`crate::ledger`] for a plan, have it approved, and run it.

pub mod backup;
pub mod backups;
mod bundled;
mod certificate;
mod change;
mod charts;
pub mod config;
pub mod deploy;
mod deployment;
mod destination;
pub mod history;
pub mod list;
pub mod logs;
mod prepared;
pub(super) mod reached;
pub mod registry;
pub mod remove;
pub mod restart;
pub mod restore;
pub mod rollback;
mod schedule;
pub mod set;
mod settings;
mod source;
pub mod status;

use super::other_cluster::WhichCluster;
use crate::cluster::names;
use crate::error::{JobError, Kind};
use crate::ledger::{Failure, Role};
use crate::printable;
use crate::site::ConnectOptions;

/// The maximum length of an application name, which is the prefix of its release names.
const LONGEST_NAME: usize = 40;

/// The options of a read-only command.
pub struct AppLookOptions {
    pub cluster: WhichCluster,
    pub connect: ConnectOptions,
}

impl From<Failure> for JobError {
    fn from(failure: Failure) -> Self {
        let error = Self::new(Kind::Host, failure.message).details(failure.details);
        failure.hint.into_iter().fold(error, Self::hint)
    }
}

/// Whether this is a valid application name.
fn is_name(name: &str) -> bool {
    names::is_dns_name(name) && !name.contains('.') && name.len() <= LONGEST_NAME
}

pub(super) fn refuse_name(name: &str) -> Result<(), JobError> {
    if is_name(name) {
        return Ok(());
    }
    let hint = format!("lower-case letters, digits and \"-\", at most {LONGEST_NAME} of them");
    Err(JobError::new(Kind::Usage, format!("invalid application name {name:?}")).hint(hint))
}

/// Returns the named services, or all known ones if none is named.
fn chosen(application: &str, named: &[String], known: &[(&str, Role)]) -> Result<Vec<String>, JobError> {
    let known: Vec<String> = known.iter().map(|(name, _)| printable::value(name)).collect();
    if known.is_empty() {
        return Err(JobError::new(Kind::Usage, format!("{application} has no running services")));
    }
    match named.iter().find(|name| !known.contains(name)) {
        Some(name) => {
            Err(JobError::new(Kind::Usage, format!("{application} has no service {name:?}, only {}", known.join(", "))))
        }
        None => Ok(if named.is_empty() { known } else { named.to_vec() }),
    }
}

pub(super) fn not_there(name: &str) -> JobError {
    JobError::new(Kind::File, format!("there is no application {name} on this cluster"))
        .hint("kk app list shows the applications")
}
