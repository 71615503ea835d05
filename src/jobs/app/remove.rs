//! `kk app remove`: uninstalls the releases of an application. Its volumes, Secrets and ledger stay, unless the data is to be deleted too.

use super::approval::approved;
use super::change::{carry_out, refused, stages};
use super::reached::{Opened, ReachedCluster};
use super::{AppChangeOptions, AppOutcome, refuse_name, schedule};
use crate::error::{JobError, Kind};
use crate::event::Events;
use crate::kube::Snapshot;
use crate::ledger::{Run, plan};
use crate::run::Command;
use crate::say;

/// Plans, asks, and removes it. `data`: with its volumes.
pub async fn run(options: AppChangeOptions, data: bool, events: Events) -> Result<AppOutcome, JobError> {
    let AppChangeOptions { cluster: which, name, change } = options;
    refuse_name(&name)?;
    let cluster = which.read()?;
    approved(&cluster, &change.intent)?;
    let reached = ReachedCluster::to_change(&which, cluster, Command::AppRemove, &change, &events).await?;
    let Opened { application, mut ledger, observed, .. } = reached.open(&name).await?;
    reached.connected.site.add_bundles(&name, &mut ledger)?;
    let plan = plan::remove(&ledger, data)
        .map_err(|refusal| refused(format!("{name} cannot be removed"), &name, &ledger, &refusal))?;
    let claims: Vec<&str> = observed.volumes.keys().map(String::as_str).collect();
    let volumes = if claims.is_empty() { "-".to_owned() } else { claims.join(", ") };
    let about = match data {
        true => say!(
            "This removes {name} with ALL ITS DATA: everything in the namespace {name}, and these volumes with the backups on them: {volumes}\nBackups outside the cluster are kept.\n",
            name,
            volumes
        ),
        false => say!(
            "This removes {name}. Its Secrets are kept, and so are these volumes, with their data and backups: {volumes}\n",
            name,
            volumes
        ),
    };
    let stages = schedule::removed_first(&reached, &application, stages(&reached, &name, &plan));
    let (kubectl, mut stored) = (application.kubectl.clone(), application.stored.clone());
    let shown = (stages, about, say!("Remove it?"));
    let outcome = carry_out(&reached, Command::AppRemove, &change, shown, Run::new(application, ledger, plan)).await?;
    if outcome.run.is_none() || data {
        return Ok(outcome);
    }
    if stored.archives.schedule.is_some() {
        stored.update_archives(&kubectl, |log| (log.schedule, log.failure) = (None, None)).await?;
    }
    let snapshot = Snapshot::take(&kubectl).await?;
    let deleted: Vec<String> =
        claims.into_iter().filter(|claim| !snapshot.has_claim(claim)).map(str::to_owned).collect();
    if deleted.is_empty() {
        return Ok(outcome);
    }
    Err(JobError::new(Kind::Host, format!("{name} was removed, but a hook or an operator has deleted volumes"))
        .details(deleted))
}
