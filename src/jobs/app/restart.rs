//! `kk app restart`: replaces the pods of services, as a rolling update.

use super::change::{planned, propose_and_run};
use super::reached::{Opened, ReachedCluster};
use super::{chosen, not_there, refuse_name};
use crate::change::{Driver, Halt};
use crate::error::{JobError, Kind};
use crate::jobs::other_cluster::WhichCluster;
use crate::ledger::{Action, Goal, Plan, Role};
use crate::run::Command;
use crate::say;

/// Asks for confirmation, restarts, and waits until the pods are ready. Without names, restarts all services but no stores.
pub async fn run(driver: &Driver, which: &WhichCluster, name: &str, services: &[String]) -> Result<(), Halt> {
    refuse_name(name)?;
    let reached = ReachedCluster::to_change(driver, which, Command::AppRestart).await?;
    let Opened { application, ledger, snapshot, .. } = reached.open(name).await?;
    if ledger.pending.is_some() {
        let message = format!("a change has not finished: see kk app history {name}");
        return Err(JobError::new(Kind::Preflight, message).into());
    }
    let version = ledger.running().ok_or_else(|| not_there(name))?.version.clone();
    let mut known = snapshot.services(&ledger, false);
    known.retain(|(_, role)| *role == Role::Service || !services.is_empty());
    let services = chosen(name, services, &known)?;
    let list = services.join(", ");
    let mut actions = vec![Action::Restart(services)];
    actions.extend(version.record.application.check.is_some().then_some(Action::Check));
    let plan = Plan { goal: Goal::Resume, version: Some(version), actions, keeps_stores: false };
    let summary = |language| {
        say!(in language,
            "This restarts the pods of {list} in {name}. A service with a volume and one pod is down meanwhile.\n",
            list,
            name
        )
    };
    propose_and_run(driver, &reached, planned(&reached, application, ledger, plan), summary, say!("Restart them?"))
        .await
}
