//! One run at a time on a site, and on a store.

use std::path::Path;

use super::Site;
use crate::error::{JobError, Kind};
use crate::run::{Command, SiteLock, SiteLockError};

impl Site {
    /// Locks the site until the lock is dropped.
    ///
    /// Fails if another run is active, or during a CA rotation, when hosts would get certificates that others do not trust yet.
    pub fn lock(&self, command: Command) -> Result<SiteLock, JobError> {
        let lock = take(self.folder(), command, "the site")?;
        if self.rotation()?.is_some() && !command.runs_during_rotation() {
            let message = format!("the site's CAs are being replaced; {command} must wait until that is done");
            return Err(
                JobError::new(Kind::Preflight, message).hint("continue it with kk certs rotate-ca -f CLUSTER.yaml")
            );
        }
        Ok(lock)
    }
}

/// Locks a store's directory until the lock is dropped. The store need not belong to a site.
pub fn lock_store(folder: &Path, command: Command) -> Result<SiteLock, JobError> {
    take(folder, command, "the store")
}

fn take(folder: &Path, command: Command, what: &str) -> Result<SiteLock, JobError> {
    SiteLock::take(folder, command).map_err(|error| match error {
        SiteLockError::Held { .. } => {
            JobError::new(Kind::Host, error.to_string()).hint("wait until that process exits, which releases its lock")
        }
        SiteLockError::File { .. } => JobError::internal(format!("cannot lock {what}"), error),
    })
}
