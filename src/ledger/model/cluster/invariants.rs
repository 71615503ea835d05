//! The invariants of docs/concepts/ledger.md, by their numbers.

use super::{Cluster, Content, Revision, revision_of};
use crate::ledger::{BackupPart, Goal, Plan};

impl Cluster {
    pub fn fail(&mut self, invariant: &str) {
        self.log(|_| format!("VIOLATION {invariant}"));
        self.violation.get_or_insert_with(|| (invariant.to_owned(), self.clock));
    }

    pub fn require(&mut self, condition: bool, invariant: &str) {
        if !condition {
            self.fail(invariant);
        }
    }

    pub(super) fn check_state(&mut self) {
        let listed = self.ledger.backups.iter().filter(|backup| backup.complete);
        let contents: Option<Vec<&Content>> = listed.map(|backup| self.files.get(&backup.id)).collect();
        let kept = contents.map(|all| all.iter().fold(self.rows(), |rows, one| rows | one.rows | one.files));
        self.require(kept.is_some(), "7: a listed backup has no file");
        self.require(self.acknowledged & !kept.unwrap_or(0) == 0, "1: a row is neither in the store nor in a backup");
        let Content { level, half_migrated, half_restored, .. } = self.content;
        let readable = |(version, _)| !half_restored && self.product.reads(version, level, half_migrated);
        let all_read = self.services().all(readable);
        self.require(all_read, "5: a service runs on data that it cannot read");
        let foreign = self.releases.get("foreign").is_some_and(|one| one.installed && one.revisions.len() == 1);
        self.require(foreign, "4: another owner's release was changed");
    }

    /// Checks that pods, ledger and database agree.
    pub fn check_running(&mut self) {
        let Some(version) = self.ledger.running().map(|running| running.version.clone()) else { return };
        let wanted = revision_of(&version.fingerprint);
        let services: Vec<Revision> = self.services().collect();
        self.require(services == vec![wanted; version.services.len()], "6: the ledger names other services than run");
        self.require(self.store_runs(), "6: the store does not run");
        self.require(self.volume.is_some_and(|(_, accepted)| accepted == wanted.1), "6: the services are locked out");
    }

    /// Checks a plan's guarantees after it succeeded. `rows` are the store's rows before the plan.
    pub fn check_promises(&mut self, plan: &Plan, rows: u64) {
        match plan.goal {
            Goal::Deploy | Goal::Rollback | Goal::Restore if plan.version.is_some() => self.check_running(),
            Goal::Remove => self.require(self.rows() == rows, "4: remove changed the data"),
            _ => {}
        }
        if plan.backs_up().any(|part| matches!(part, BackupPart::Dump(_))) {
            self.require(self.backed_up >= self.command_began, "7: the promised backup was not taken");
        }
    }

    /// Checks invariant 3 if the vendor defines a backup.
    pub(super) fn require_backup(&mut self, plan: &Plan, since: i64, invariant: &str) {
        let named = plan.version.as_ref().is_some_and(|version| !version.dumps.is_empty());
        if named && plan.goal == Goal::Deploy && self.content.rows != 0 {
            self.require(self.backed_up >= since, invariant);
        }
    }
}
