//! `kk app rollback`: undoes the unfinished change of an application, or else its last deployment. Needs no bundle.

use super::change::{planned, propose_and_run, refused};
use super::reached::{Opened, ReachedCluster};
use super::refuse_name;
use crate::change::{Driver, Halt};
use crate::jobs::other_cluster::WhichCluster;
use crate::ledger::plan;
use crate::plan::summary;
use crate::run::Command;
use crate::say;

/// Plans, describes the effect on the data, asks for confirmation, and rolls back.
pub async fn run(driver: &Driver, which: &WhichCluster, name: &str) -> Result<(), Halt> {
    refuse_name(name)?;
    let reached = ReachedCluster::to_change(driver, which, Command::AppRollback).await?;
    let Opened { application, ledger, observed, .. } = reached.open(name).await?;
    if ledger.removed && ledger.candidate.is_none() {
        return Err(super::not_there(name).into());
    }
    let refusal = |refusal| refused(format!("{name} cannot be rolled back"), name, &ledger, &refusal);
    let plan = plan::rollback(&ledger, &observed).map_err(refusal)?;
    let summary = |language| summary::return_to(language, name, &ledger, &plan);
    propose_and_run(
        driver,
        &reached,
        planned(&reached, application, ledger.clone(), plan.clone()),
        summary,
        say!("Roll back?"),
    )
    .await
}
