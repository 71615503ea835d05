//! The settings of an existing cluster: queries them before planning, and rejects changes to immutable ones.

use super::Installation;
use crate::change::Approval;
use crate::cluster::{Cluster, Host};
use crate::error::{JobError, Kind};
use crate::install::kubernetes::running_settings::LiveCluster;
use crate::install::refused::refused;
use crate::plan::Plan;
use crate::site::live;

impl Installation {
    /// Queries the cluster's settings, if it is already running.
    pub async fn ask_for_settings(&mut self) {
        self.live = live::look(&self.cluster, &self.connected, live::SETTLING).await;
        if let Some(live) = &self.live {
            live.settle(&mut self.cluster);
        }
    }

    /// Returns the queried settings.
    pub fn live(&self) -> Option<&LiveCluster> {
        self.live.as_ref()
    }

    /// Fails if the cluster file changes an immutable setting of a running cluster, except the fields in `but`.
    pub fn refuse_fixed(&self, but: &[&str]) -> Result<(), JobError> {
        let Some(live) = &self.live else { return Ok(()) };
        refuse_fixed(&self.cluster, live, but, || {
            format!(
                "{} changes settings that a running cluster cannot change; no host was changed",
                self.cluster.path.display()
            )
        })
    }

    /// Whether a cluster exists whose API did not respond to the settings query.
    pub fn is_silent(&self) -> bool {
        let joined = |host: &&Host| self.connected.facts.get(&host.name).is_some_and(|facts| facts.joined);
        self.live.is_none() && self.cluster.control_planes().iter().any(joined)
    }

    /// Installs what depends on the cluster's settings, if its API did not respond before the first plan.
    pub async fn install_rest(
        &mut self,
        plan: impl FnOnce(&Self) -> Result<Plan, JobError>,
        approval: &Approval<'_>,
    ) -> Result<(), JobError> {
        approval.allow_later()?;
        self.ask_for_settings().await;
        if self.live.is_none() {
            let message = "the cluster's settings cannot be read from any control plane";
            return Err(JobError::new(Kind::Host, message).hint("run the same command again when the API answers"));
        }
        let mut plan = plan(self)?;
        plan.without(&self.connected.left_out.names());
        self.execute(approval.later(&plan)?).await.map(drop)
    }
}

/// Fails if a cluster file changes an immutable setting of a running cluster, except the fields in `but`. `message` starts the error.
pub(in crate::jobs) fn refuse_fixed(
    cluster: &Cluster,
    live: &LiveCluster,
    but: &[&str],
    message: impl FnOnce() -> String,
) -> Result<(), JobError> {
    let mut refused = refused(cluster, live);
    refused.retain(|one| !but.contains(&one.path));
    if refused.is_empty() {
        return Ok(());
    }
    let error = JobError::new(Kind::Preflight, message()).details(refused.iter().map(ToString::to_string));
    let mut hints: Vec<String> =
        refused.iter().map(|one| format!("instead of {}: {}", one.path, one.instead)).collect();
    hints.dedup();
    Err(hints.into_iter().fold(error, JobError::hint))
}
