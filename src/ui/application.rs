//! Applications of a cluster, and the versions that they had.

use super::table;
use crate::jobs::app::backups::BackupRow;
use crate::jobs::app::history;
use crate::jobs::app::list::{AppRow, AppState};
use crate::jobs::app::status::AppStatus;
use crate::kube::AlertState;
use crate::language::word;
use crate::ledger::{Goal, Purpose};
use crate::{printable, quantity};

/// One line for each application.
pub fn applications(rows: &[AppRow]) -> String {
    let lines = rows.iter().map(|row| {
        let waiting = row.services.iter().filter(|one| one.ready < one.wanted);
        let waiting: Vec<String> = waiting.map(|one| format!("{} {}/{}", one.name, one.ready, one.wanted)).collect();
        let mut state = word(match row.state {
            AppState::Healthy => "healthy",
            AppState::NotReady => "not ready",
            AppState::Changing => "change interrupted",
            AppState::GoingBack => "rollback interrupted",
            AppState::Removed => "removed, data is kept",
        })
        .into_owned();
        if !waiting.is_empty() && row.state != AppState::Removed {
            state += &format!(" ({})", waiting.join(", "));
        }
        [
            row.name.clone(),
            row.version.clone().unwrap_or_default(),
            row.since.clone().unwrap_or_default(),
            state,
            row.addresses.join(", "),
        ]
    });
    table(&["application", "version", "since", "state", "address"], lines).trim_end().to_owned()
}

/// The line of an application, then its pods and its alerts.
pub fn application_status(status: &AppStatus) -> String {
    let pods = status.pods.iter().map(|pod| {
        let name = pod.name.clone().unwrap_or_else(|| pod.service.clone());
        let ready = word(if pod.ready { "yes" } else { "no" }).into_owned();
        [name, ready, pod.state.clone(), pod.restarts.to_string(), pod.node.clone().unwrap_or_default()]
    });
    let reasons = status
        .pods
        .iter()
        .filter_map(|pod| Some(format!("{}: {}\n", pod.name.as_ref().unwrap_or(&pod.service), pod.reason.as_ref()?)));
    let alerts = status.alerts.iter().map(|alert| {
        let state = match alert.state {
            AlertState::Inactive => "inactive",
            AlertState::Pending => "pending",
            AlertState::Firing => "FIRING",
            AlertState::Failing => "query fails",
            AlertState::NotLoaded => "not loaded",
            AlertState::Unknown => "unknown",
        };
        [alert.name.clone(), word(state).into_owned()]
    });
    let mut parts = vec![applications(std::slice::from_ref(&status.row))];
    parts.extend((!status.pods.is_empty()).then(|| table(&["pod", "ready", "state", "restarts", "node"], pods)));
    parts.push(reasons.collect());
    parts.extend((!status.alerts.is_empty()).then(|| table(&["alert", "state"], alerts)));
    parts.iter().map(|part| part.trim_end()).filter(|part| !part.is_empty()).collect::<Vec<_>>().join("\n\n")
}

/// One line for each attempt to change an application.
pub fn versions(rows: &[history::RevisionRow]) -> String {
    let lines = rows.iter().map(|row| {
        let action = match row.action {
            Goal::Deploy => "deploy",
            Goal::Rollback | Goal::Resume => "rollback",
            Goal::Restore | Goal::RestoreData => "restore",
            Goal::Backup | Goal::DeleteBackup => "backup",
            Goal::Remove | Goal::RemoveData => "remove",
        };
        let unfinished = row.status == "failed" || row.status.starts_with("pending-");
        let state = if unfinished && !row.step.is_empty() {
            format!("{} ({})", row.status, row.step)
        } else {
            row.status.to_owned()
        };
        let back = if row.has_way_back { word("yes").into_owned() } else { String::new() };
        [row.revision.to_string(), word(action).into_owned(), row.version.clone(), row.made.clone(), state, back]
    });
    table(&["revision", "action", "version", "since", "state", "can be rolled back"], lines).trim_end().to_owned()
}

/// One line for each backup.
pub fn application_backups(rows: &[BackupRow]) -> String {
    let lines = rows.iter().map(|row| {
        let kind = match row.purpose {
            Purpose::PreUpgrade => "before upgrade",
            Purpose::SafetyCopy => "safety copy",
            Purpose::Manual => "manual",
            Purpose::Archive if row.found == Some(false) => "MISSING",
            Purpose::Archive => "external",
        };
        let (version, size) =
            (row.version.clone().unwrap_or_default(), row.size.map(quantity::bytes).unwrap_or_default());
        [
            row.id.clone(),
            word(kind).into_owned(),
            version,
            size,
            printable::message(&row.covers.join(", ")),
            row.location.clone(),
        ]
    });
    table(&["id", "kind", "version", "size", "contains", "location"], lines).trim_end().to_owned()
}
