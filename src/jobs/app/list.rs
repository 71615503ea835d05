//! `kk app list`: the applications of a cluster. `kk status` shows the same.

use serde::Serialize;
use time::OffsetDateTime;
use time::format_description::well_known::Rfc3339;

use super::reached::{Api, Seen};
use super::{AppLookOptions, certificate, is_name};
use crate::cluster::Cluster;
use crate::error::JobError;
use crate::install::application::{self, schedule};
use crate::kube::{Application, ArchiveLog, Snapshot, WorkloadPods};
use crate::ledger::{Ledger, Pending};
use crate::plan::status::StatusLine;
use crate::{event, printable, quantity};

/// An application on a cluster.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct AppRow {
    pub name: String,
    /// `None` after a removal, and before the first installation has finished.
    pub version: Option<String>,
    /// When that version was installed.
    pub since: Option<String>,
    pub state: AppState,
    /// The host names and ports at which it is reachable.
    pub addresses: Vec<String>,
    pub services: Vec<WorkloadPods>,
    /// When the newest backup outside the cluster was taken.
    pub last_backup: Option<String>,
    /// Why its scheduled backups need attention.
    pub backup_problem: Option<String>,
    /// Why the certificate of its addresses needs attention.
    pub certificate_problem: Option<String>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum AppState {
    Healthy,
    /// Pods are missing or not ready.
    NotReady,
    /// A change has not finished.
    Changing,
    /// A rollback or a restore has not finished.
    GoingBack,
    /// Removed, and its data is kept.
    Removed,
}

/// Lists the applications, using the first host that responds.
pub async fn run(options: &AppLookOptions) -> Result<Vec<AppRow>, JobError> {
    of(Seen::by(&options.cluster, &options.connect).await?.api()).await
}

/// Lists the applications of a connected cluster.
pub async fn of(api: Api<'_>) -> Result<Vec<AppRow>, JobError> {
    let namespaces = api.ask("default", async |kubectl| kubectl.run(&application::all(&kubectl.tools)).await).await?;
    let mut rows = Vec::new();
    // The name goes into the next command, and the cluster's output is untrusted.
    for name in namespaces.lines().filter(|name| is_name(name)) {
        let (application, ledger) = api.load(name, &event::silent()).await?;
        let snapshot = Snapshot::take(&application.kubectl).await?;
        rows.push(row(api.cluster, &application, &ledger.unwrap_or_default(), &snapshot).await?);
    }
    Ok(rows)
}

/// Formats a time as `2026-12-26T02:00:00Z`.
pub(super) fn timestamp(seconds: i64) -> String {
    OffsetDateTime::from_unix_timestamp(seconds).ok().and_then(|time| time.format(&Rfc3339).ok()).unwrap_or_default()
}

pub(super) async fn row(
    cluster: &Cluster,
    application: &Application,
    ledger: &Ledger,
    snapshot: &Snapshot,
) -> Result<AppRow, JobError> {
    let (name, now) = (application.name(), OffsetDateTime::now_utc().unix_timestamp());
    let (running, services) = (ledger.running(), snapshot.workload_pods(name, ledger));
    let state = match &ledger.pending {
        Some(Pending::Rollback | Pending::Restore { .. }) => AppState::GoingBack,
        Some(Pending::Deploy | Pending::Remove | Pending::RemoveData) => AppState::Changing,
        _ if running.is_none() => AppState::Removed,
        None if services.iter().all(|one| one.ready >= one.wanted) => AppState::Healthy,
        None | Some(Pending::Backup) => AppState::NotReady,
    };
    let certificate_problem = match running.is_some_and(|one| !one.version.record.secured_addresses(name).is_empty()) {
        true => certificate::problem(name, application.certificate().await?.as_deref(), now),
        false => None,
    };
    let (log, backups) = (&application.stored.archives, &cluster.spec.backups);
    let scheduled = backups.is_set() && schedule::period(backups).is_some();
    Ok(AppRow {
        name: name.to_owned(),
        version: running.map(|running| printable::value(running.version.name())),
        since: running.and_then(|running| running.since).map(timestamp),
        state,
        addresses: application.addresses(ledger).await?,
        services,
        last_backup: log.entries.last().map(|entry| timestamp(entry.taken)),
        backup_problem: running
            .filter(|_| !ledger.volumes.is_empty())
            .and_then(|_| backup_problem(log, scheduled, now)),
        certificate_problem,
    })
}

impl AppRow {
    /// Returns the problems that need attention.
    pub(super) fn problems(&self) -> Vec<String> {
        let waiting = self.services.iter().filter(|one| one.ready < one.wanted);
        let waiting =
            waiting.map(|one| format!("{} {}/{}", one.name, one.ready, one.wanted)).collect::<Vec<_>>().join(", ");
        let name = &self.name;
        let state = match self.state {
            AppState::Healthy | AppState::Removed => None,
            AppState::NotReady => Some(format!("pods are not ready: {waiting}")),
            AppState::Changing | AppState::GoingBack => {
                Some(format!("a change has not finished: see kk app history {name}"))
            }
        };
        [state, self.backup_problem.clone(), self.certificate_problem.clone()].into_iter().flatten().collect()
    }
}

/// `wanted` is true if the cluster file has a backup schedule.
fn backup_problem(log: &ArchiveLog, wanted: bool, now: i64) -> Option<String> {
    if let Some(failure) = &log.failure {
        let (time, reason) = (quantity::moment(failure.time), printable::message(&failure.reason));
        return Some(format!("the backup at {time} failed: {reason}"));
    }
    let Some((since, period)) = log.schedule else {
        return wanted.then(|| "no backups are scheduled: run kk app backup".to_owned());
    };
    let last = log.entries.iter().rev().find(|entry| entry.at_destination).map_or(since, |entry| entry.taken);
    let late = u64::try_from(now.saturating_sub(last)).is_ok_and(|age| age > period.saturating_mul(3) / 2);
    late.then(|| format!("there has been no backup since {}", quantity::moment(last)))
}

/// Returns the lines for `kk status`. Unreadable applications count as unhealthy.
pub async fn status(api: Api<'_>) -> Vec<StatusLine> {
    let line = |subject: &str, well, detail: String| StatusLine {
        host: "*".into(),
        subject: subject.to_owned(),
        well,
        detail,
    };
    let rows = match of(api).await {
        Ok(rows) => rows,
        Err(error) => return vec![line("", false, error.to_string())],
    };
    let mut lines = Vec::new();
    for row in rows.iter().filter(|row| row.state != AppState::Removed) {
        let (name, version) = (&row.name, row.version.as_deref().unwrap_or("-"));
        lines.extend((row.state == AppState::Healthy).then(|| line(name, true, format!("version {version} is ready"))));
        lines.extend(row.problems().into_iter().map(|problem| line(name, false, problem)));
    }
    lines
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kube::FailedBackup;

    #[test]
    fn a_backup_is_late_after_one_and_a_half_periods() {
        let mut log = ArchiveLog::default();
        assert_eq!(backup_problem(&log, false, 0), None);
        assert!(backup_problem(&log, true, 0).unwrap().starts_with("no backups are scheduled"));
        log.schedule = Some((1000, 100));
        assert_eq!([1150, 1151].map(|now| backup_problem(&log, true, now).is_some()), [false, true]);
        log.failure = Some(FailedBackup { time: 0, reason: "disk full".into(), details: Vec::new() });
        assert!(backup_problem(&log, true, 1000).unwrap().ends_with("failed: disk full"));
    }
}
