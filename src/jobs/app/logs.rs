//! `kk app logs`: the logs of an application's pods.

use super::reached::Seen;
use super::{AppLookOptions, chosen, not_there, refuse_name};
use crate::error::{JobError, Kind};
use crate::event;
use crate::kube::{LineSink, LogOptions, MOST_FOLLOWED, Snapshot};

/// Streams the logs of the named services, or of all if none is named.
pub async fn run(
    look: &AppLookOptions,
    name: &str,
    services: &[String],
    options: &LogOptions,
    sink: LineSink,
) -> Result<(), JobError> {
    refuse_name(name)?;
    let seen = Seen::by(&look.cluster, &look.connect).await?;
    let (application, ledger) = seen.api().load(name, &event::silent()).await?;
    let (ledger, snapshot) = (ledger.ok_or_else(|| not_there(name))?, Snapshot::take(&application.kubectl).await?);
    let services = chosen(name, services, &snapshot.services(&ledger, true))?;
    let pods = snapshot.started_pods(&ledger, &services, options.previous);
    if pods.is_empty() {
        let error = JobError::new(Kind::Degraded, format!("no pod of {} has such a log", services.join(", ")));
        return Err(error.hint(format!("kk app status {name} shows the pods")));
    }
    if options.follow && pods.len() > MOST_FOLLOWED {
        let message = format!("at most {MOST_FOLLOWED} pods can be followed, and there are {}", pods.len());
        return Err(JobError::new(Kind::Usage, message).hint(format!("name a service: kk app logs {name} SERVICE")));
    }
    Ok(application.logs(&pods, options, sink).await?)
}
