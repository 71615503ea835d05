//! `kk app status`: one application with its pods and alerts.

use serde::Serialize;

use super::list::{self, AppRow, AppState};
use super::reached::Seen;
use super::{AppLookOptions, not_there, refuse_name};
use crate::error::{JobError, Kind};
use crate::event;
use crate::kube::{AlertState, AlertStatus, PodStatus, Snapshot};

#[derive(Clone, Debug, Serialize)]
pub struct AppStatus {
    #[serde(flatten)]
    pub row: AppRow,
    pub pods: Vec<PodStatus>,
    pub alerts: Vec<AlertStatus>,
}

impl AppStatus {
    /// Fails if something needs attention.
    pub fn verdict(&self) -> Result<(), JobError> {
        let alerts = self.alerts.iter().filter(|alert| matches!(alert.state, AlertState::Firing | AlertState::Failing));
        let mut problems = self.row.problems();
        problems.extend(alerts.map(|alert| format!("the alert {} needs attention", alert.name)));
        if problems.is_empty() && self.row.state != AppState::Removed {
            return Ok(());
        }
        Err(JobError::new(Kind::Degraded, format!("{} is not healthy", self.row.name)).details(problems))
    }
}

pub async fn run(options: &AppLookOptions, name: &str) -> Result<AppStatus, JobError> {
    refuse_name(name)?;
    let seen = Seen::by(&options.cluster, &options.connect).await?;
    let (application, ledger) = seen.api().load(name, &event::silent()).await?;
    let (ledger, snapshot) = (ledger.ok_or_else(|| not_there(name))?, Snapshot::take(&application.kubectl).await?);
    let alerts = async {
        let Some(running) = ledger.running() else { return Vec::new() };
        application.alerts(&running.version.record).await
    };
    let (row, pods, alerts) = tokio::join!(
        list::row(&seen.cluster, &application, &ledger, &snapshot),
        application.pods(&snapshot, &ledger),
        alerts
    );
    Ok(AppStatus { row: row?, pods: pods?, alerts })
}
