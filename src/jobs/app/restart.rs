//! `kk app restart`: replaces the pods of services, as a rolling update.

use super::change::{carry_out, stages};
use super::reached::{Opened, ReachedCluster};
use super::{AppChangeOptions, AppOutcome, chosen, not_there, refuse_name};
use crate::error::{JobError, Kind};
use crate::event::Events;
use crate::ledger::{Action, Goal, Plan, Role, Run};
use crate::run::Command;
use crate::say;

/// Asks, restarts, and waits until the pods are ready. Without names: all services, and no store.
pub async fn run(options: AppChangeOptions, services: &[String], events: Events) -> Result<AppOutcome, JobError> {
    let AppChangeOptions { cluster: which, name, change } = options;
    refuse_name(&name)?;
    let reached = ReachedCluster::to_change(&which, which.read()?, Command::AppRestart, &change, &events).await?;
    let Opened { application, mut ledger, snapshot, .. } = reached.open(&name).await?;
    reached.connected.site.add_bundles(&name, &mut ledger)?;
    if ledger.pending.is_some() {
        let message = format!("a change has not finished: see kk app history {name}");
        return Err(JobError::new(Kind::Preflight, message));
    }
    let version = ledger.running().ok_or_else(|| not_there(&name))?.version.clone();
    let mut known = snapshot.services(&ledger, false);
    known.retain(|(_, role)| *role == Role::Service || !services.is_empty());
    let services = chosen(&name, services, &known)?;
    let list = services.join(", ");
    let mut actions = vec![Action::Restart(services)];
    actions.extend(version.record.application.check.is_some().then_some(Action::Check));
    let plan = Plan { goal: Goal::Resume, version: Some(version), actions, keeps_stores: false };
    let about = say!(
        "This restarts the pods of {list} in {name}. A service with a volume and one pod is down meanwhile.\n",
        list,
        name
    );
    let shown = (stages(&reached, &name, &plan), about, say!("Restart them?"));
    carry_out(&reached, Command::AppRestart, &change, shown, Run::new(application, ledger, plan)).await
}
