//! `kk app history`: the attempts that an application's ledger records.

use serde::Serialize;

use super::list::timestamp;
use super::reached::Seen;
use super::{AppLookOptions, not_there, refuse_name};
use crate::error::JobError;
use crate::event;
use crate::ledger::{Attempt, AttemptState, Goal, Ledger, Observed, plan};
use crate::printable;

/// One attempt to change an application.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct RevisionRow {
    pub revision: u32,
    pub version: String,
    pub made: String,
    /// Helm's status names: `deployed`, `superseded`, `failed`, `pending-upgrade`, `pending-rollback` or `uninstalled`.
    pub status: &'static str,
    /// Whether `kk app rollback` would currently undo this attempt.
    pub has_way_back: bool,
    pub action: Goal,
    pub attempt: String,
    /// The last step that the attempt started.
    pub step: String,
}

/// Returns the attempts, newest first.
pub async fn run(options: &AppLookOptions, name: &str) -> Result<Vec<RevisionRow>, JobError> {
    refuse_name(name)?;
    let seen = Seen::by(&options.cluster, &options.connect).await?;
    let (_, ledger) = seen.api().load(name, &event::silent()).await?;
    Ok(rows(&ledger.ok_or_else(|| not_there(name))?))
}

fn rows(ledger: &Ledger) -> Vec<RevisionRow> {
    let shown = |attempt: &&Attempt| !matches!(attempt.goal, Goal::Backup | Goal::Resume);
    let attempts: Vec<&Attempt> = ledger.attempts.iter().rev().filter(shown).collect();
    let running = ledger.running().map(|running| running.version.name());
    let deployed =
        attempts.iter().position(|one| one.state == AttemptState::Done && Some(one.version.as_str()) == running);
    let undone = if ledger.candidate.is_some() { Some(0) } else { deployed };
    let undone = undone.filter(|_| plan::rollback(ledger, &Observed::default()).is_ok());
    let row = |(index, attempt): (usize, &&Attempt)| RevisionRow {
        revision: attempt.number,
        version: printable::value(&attempt.version),
        made: timestamp(attempt.started),
        status: match (attempt.state, attempt.goal) {
            (AttemptState::Done, Goal::Remove) => "uninstalled",
            (AttemptState::Done, _) if Some(index) == deployed => "deployed",
            (AttemptState::Done, _) => "superseded",
            (AttemptState::Running, Goal::Deploy) => "pending-upgrade",
            (AttemptState::Running, _) => "pending-rollback",
            (AttemptState::Failed | AttemptState::Interrupted, _) => "failed",
        },
        has_way_back: Some(index) == undone,
        action: attempt.goal,
        attempt: printable::value(&attempt.id),
        step: printable::value(&attempt.step),
    };
    attempts.iter().enumerate().map(row).collect()
}
