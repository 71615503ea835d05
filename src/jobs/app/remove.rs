//! `kk app remove`: uninstalls the releases of an application. Its volumes, Secrets and ledger stay, unless the data is to be deleted too.

use super::change::{planned, propose_and_run, refused};
use super::reached::{Opened, ReachedCluster};
use super::{refuse_name, schedule};
use crate::change::{Driver, Halt};
use crate::error::{JobError, Kind};
use crate::jobs::other_cluster::WhichCluster;
use crate::kube::Snapshot;
use crate::ledger::plan;
use crate::run::Command;
use crate::say;

/// Plans, asks for confirmation, and removes the application; with `data`, also its volumes.
pub async fn run(driver: &Driver, which: &WhichCluster, name: &str, data: bool) -> Result<(), Halt> {
    refuse_name(name)?;
    let reached = ReachedCluster::to_change(driver, which, Command::AppRemove).await?;
    let Opened { application, ledger, observed, .. } = reached.open(name).await?;
    let plan = plan::remove(&ledger, data)
        .map_err(|refusal| refused(format!("{name} cannot be removed"), name, &ledger, &refusal))?;
    let claims: Vec<&str> = observed.volumes.keys().map(String::as_str).collect();
    let volumes = if claims.is_empty() { "-".to_owned() } else { claims.join(", ") };
    let summary = |language| match data {
        true => say!(in language,
            "This removes {name} with ALL ITS DATA: everything in the namespace {name}, and these volumes with the backups on them: {volumes}\nBackups outside the cluster are kept.\n",
            name,
            volumes
        ),
        false => say!(in language,
            "This removes {name}. Its Secrets are kept, and so are these volumes, with their data and backups: {volumes}\n",
            name,
            volumes
        ),
    };
    let (kubectl, mut stored) = (application.kubectl.clone(), application.stored.clone());
    let (run, plan) = planned(&reached, application, ledger, plan);
    let plan = schedule::removed_first(&reached, &run.target, plan);
    propose_and_run(driver, &reached, (run, plan), summary, say!("Remove it?")).await?;
    if data {
        return Ok(());
    }
    if stored.archives.schedule.is_some() {
        stored.update_archives(&kubectl, |log| (log.schedule, log.failure) = (None, None)).await?;
    }
    let snapshot = Snapshot::take(&kubectl).await?;
    let deleted: Vec<String> =
        claims.into_iter().filter(|claim| !snapshot.has_claim(claim)).map(str::to_owned).collect();
    if deleted.is_empty() {
        return Ok(());
    }
    Err(JobError::new(Kind::Host, format!("{name} was removed, but a hook or an operator has deleted volumes"))
        .details(deleted)
        .into())
}
