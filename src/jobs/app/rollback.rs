//! `kk app rollback`: undoes the unfinished change of an application, or else its last deployment. Needs no bundle.

use super::change::{carry_out, refused, stages};
use super::reached::{Opened, ReachedCluster};
use super::{AppChangeOptions, AppOutcome, refuse_name};
use crate::error::JobError;
use crate::event::Events;
use crate::ledger::{Run, plan};
use crate::plan::summary;
use crate::run::Command;
use crate::say;

/// Plans, says what happens to the data, asks, and rolls back.
pub async fn run(options: AppChangeOptions, events: Events) -> Result<AppOutcome, JobError> {
    let AppChangeOptions { cluster: which, name, change } = options;
    refuse_name(&name)?;
    let reached = ReachedCluster::to_change(&which, which.read()?, Command::AppRollback, &change, &events).await?;
    let Opened { application, mut ledger, observed, .. } = reached.open(&name).await?;
    reached.connected.site.add_bundles(&name, &mut ledger)?;
    if ledger.removed && ledger.candidate.is_none() {
        return Err(super::not_there(&name));
    }
    let refusal = |refusal| refused(format!("{name} cannot be rolled back"), &name, &ledger, &refusal);
    let plan = plan::rollback(&ledger, &observed).map_err(refusal)?;
    let shown = (stages(&reached, &name, &plan), summary::return_to(&name, &ledger, &plan), say!("Roll back?"));
    carry_out(&reached, Command::AppRollback, &change, shown, Run::new(application, ledger, plan)).await
}
