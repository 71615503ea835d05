//! A simulated cluster: a database and a volume that are sets of rows, Helm releases, a Job, and faults at every call.

mod invariants;

use std::collections::BTreeMap;
use std::sync::Arc;

use super::product::Product;
use super::{Command, Random, Target};
use crate::application::Back;
use crate::ledger::{
    Action, Backup, BackupFile, BackupPart, Failure, Goal, HelmRevision, HelmStatus, Ledger, Observed, Outcome, Plan,
    Purpose, Role,
};

/// The defect of the deployed version.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Flaw {
    None,
    /// Its migration fails halfway, and deletes all rows if the rule is to restore.
    Migration,
    Service,
    Store,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Fault {
    None,
    /// The call fails without an effect.
    Error,
    /// The call fails after half of its effect.
    HalfError,
    /// kk is killed, or the response is lost: before, during or after the effect.
    LostBefore,
    LostDuring,
    LostAfter,
}

/// Rows are bits.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct Content {
    rows: u64,
    files: u64,
    level: u32,
    half_migrated: bool,
    half_restored: bool,
}

/// A version or engine, and a password.
type Revision = (usize, usize);

#[derive(Default)]
struct Release {
    revisions: BTreeMap<u32, Revision>,
    installed: bool,
    stopped: bool,
    /// Its pods never become ready.
    broken: bool,
}

impl Release {
    fn running(&self) -> Option<Revision> {
        self.revisions.values().next_back().copied().filter(|_| self.installed && !self.stopped)
    }
}

struct SimulatedJob {
    name: String,
    /// The data version that it migrates to.
    level: u32,
    succeeded: bool,
}

pub struct Cluster {
    pub random: Random,
    pub product: Arc<Product>,
    pub ledger: Ledger,
    /// On average, one in this many calls has a fault.
    pub fault_rate: usize,
    pub flaw: Flaw,
    pub had_fault: bool,
    /// The first broken invariant, and when.
    pub violation: Option<(String, i64)>,
    pub trace: Vec<String>,
    pub restores: u64,
    /// The newest version that has been installed on the volume. Operators do not deploy an older one over it.
    pub newest: usize,
    tracing: bool,
    killed: bool,
    clock: i64,
    content: Content,
    /// The newest engine that has run on the files, and the password that the database accepts.
    volume: Option<Revision>,
    releases: BTreeMap<String, Release>,
    job: Option<SimulatedJob>,
    /// The command of an interrupted restore still runs in the store's pod.
    orphan: bool,
    files: BTreeMap<String, Content>,
    /// Acknowledged rows and files whose loss the operator has not accepted.
    acknowledged: u64,
    written: u32,
    /// The time of the last backup of the database, and of the last write that a backup must contain.
    backed_up: i64,
    command_began: i64,
}

impl Cluster {
    pub fn new(random: Random, product: Arc<Product>, tracing: bool) -> Self {
        let foreign = Release { revisions: [(1, (0, 0))].into(), installed: true, stopped: true, broken: false };
        Self {
            random,
            product,
            ledger: Ledger::default(),
            fault_rate: 0,
            flaw: Flaw::None,
            had_fault: false,
            violation: None,
            trace: Vec::new(),
            restores: 0,
            newest: 0,
            tracing,
            killed: false,
            clock: 0,
            content: Content::default(),
            volume: None,
            releases: [("foreign".to_owned(), foreign)].into(),
            job: None,
            orphan: false,
            files: BTreeMap::new(),
            acknowledged: 0,
            written: 0,
            backed_up: 0,
            command_began: 0,
        }
    }

    pub fn rows(&self) -> u64 {
        self.content.rows | self.content.files
    }

    pub fn begin_command(&mut self, command: &Command) {
        (self.killed, self.had_fault, self.clock) = (false, false, self.clock + 1);
        self.command_began = self.clock;
        self.log(|cluster| format!("{command:?}, flaw {:?}; {:?}", cluster.flaw, cluster.content));
    }

    pub fn log(&mut self, line: impl FnOnce(&Self) -> String) {
        if self.tracing && self.violation.is_none() {
            let line = line(self);
            self.trace.push(line);
        }
    }

    /// Simulates the time between commands: a Job may finish, a store may recover, and users write.
    pub fn live(&mut self) {
        if self.random.one_in(2) {
            self.finish_job();
        }
        if self.random.one_in(3) {
            self.heal();
        }
        let writes = self.services().next().is_some();
        // A user with a SQL client needs no service. The guide says not to write during an unfinished restore.
        let by_hand = self.ledger.data.exists && self.ledger.data.damaged.is_empty() && self.job.is_none();
        if self.store_runs() && (writes || by_hand) {
            self.content.rows |= 1 << self.written;
            self.content.files |= u64::from(writes) << (self.written + 1);
            self.acknowledged |= (1 | u64::from(writes) << 1) << self.written;
            self.written += 2;
        }
        self.check_state();
    }

    pub fn heal(&mut self) {
        self.releases.values_mut().for_each(|release| release.broken = false);
        self.start_store();
    }

    fn services(&self) -> impl Iterator<Item = Revision> {
        let services = self.releases.iter().filter(|(name, _)| *name != "stores");
        services.filter_map(|(_, release)| release.running())
    }

    fn store_runs(&self) -> bool {
        let Some(store) = self.releases.get("stores") else { return false };
        let fits = |(engine, _): Revision| self.volume.is_none_or(|(on_disk, _)| engine >= on_disk);
        !store.broken && store.running().is_some_and(fits)
    }

    fn start_store(&mut self) {
        let running = self.releases.get("stores").and_then(Release::running).filter(|_| self.store_runs());
        if let Some((engine, password)) = running {
            self.volume = Some((engine, self.volume.map_or(password, |(_, accepted)| accepted)));
        }
    }

    fn finish_job(&mut self) {
        if let Some(job) = self.job.as_mut().filter(|job| !job.succeeded) {
            (job.succeeded, self.content.level, self.content.half_migrated) = (true, job.level, false);
        }
    }

    fn has_writer(&self) -> bool {
        self.services().next().is_some() || self.job.as_ref().is_some_and(|job| !job.succeeded)
    }

    pub fn observed(&self, ledger: &Ledger) -> Observed {
        let newest = |release: &Release| {
            let status = if release.installed { HelmStatus::Deployed } else { HelmStatus::Uninstalled };
            let (revision, (of, password)) = release.revisions.iter().next_back()?;
            Some(HelmRevision { revision: *revision, status, digest: Some(format!("{of} {password}")) })
        };
        Observed {
            releases: self.releases.iter().filter_map(|(name, one)| Some((name.clone(), newest(one)?))).collect(),
            stores_ready: self.store_runs(),
            job_alive: self.job.as_ref().zip(ledger.job.as_ref()).is_some_and(|(job, known)| job.name == known.name),
            ..Observed::default()
        }
    }

    fn draw_fault(&mut self) -> Fault {
        let faults = [Fault::Error, Fault::HalfError, Fault::LostBefore, Fault::LostDuring, Fault::LostAfter];
        let fault = match self.fault_rate {
            _ if self.killed => return Fault::LostBefore,
            rate if rate > 0 && self.random.one_in(rate) => faults[self.random.below(faults.len())],
            _ => return Fault::None,
        };
        self.had_fault = true;
        // After a lost response kk is still running, and must stop by itself.
        self.killed = !matches!(fault, Fault::Error | Fault::HalfError) && self.random.one_in(2);
        fault
    }

    fn install(&mut self, name: &str, revision: Revision, broken: bool) -> Outcome {
        let release = self.releases.entry(name.to_owned()).or_default();
        let number = release.revisions.keys().next_back().map_or(1, |last| last + 1);
        release.revisions.insert(number, revision);
        (release.installed, release.stopped, release.broken) = (true, false, broken);
        if name == "stores" {
            self.orphan = false;
            self.start_store();
        }
        Outcome::Revision(number)
    }

    fn back_up(&mut self, purpose: Purpose, parts: &[BackupPart], id: &str) -> Result<Outcome, Failure> {
        let dumps = parts.iter().any(|part| matches!(part, BackupPart::Dump(_)));
        if dumps && (!self.store_runs() || (self.content.half_restored && self.random.one_in(2))) {
            return Err(Failure::new("the dump failed"));
        }
        if purpose == Purpose::SafetyCopy {
            self.require(!self.has_writer(), "2: a writer runs during the copy for a restore");
        }
        let files = if parts.len() > usize::from(dumps) { self.content.files } else { 0 };
        let rows = if dumps { self.content.rows } else { 0 };
        self.files.insert(id.to_owned(), Content { rows, files, ..self.content });
        self.backed_up = if dumps { self.clock } else { self.backed_up };
        let file = |part: &BackupPart| BackupFile { part: part.clone(), size: Some(1), sha256: None };
        Ok(Outcome::Written(parts.iter().map(file).collect()))
    }

    fn restore(&mut self, backup: &Backup, half: bool) -> Result<Outcome, Failure> {
        let saved = self.files.get(&backup.id).copied().filter(|_| self.store_runs());
        let saved = saved.ok_or_else(|| Failure::new("the restore failed"))?;
        self.restores += 1;
        self.require(!self.has_writer() && !self.orphan, "2: a writer runs during a restore");
        for part in backup.parts() {
            match part {
                BackupPart::Dump(_) => {
                    let rows = if half { 0 } else { saved.rows };
                    self.content = Content { rows, files: self.content.files, half_restored: half, ..saved };
                    self.orphan = half;
                }
                BackupPart::Files { .. } => self.content.files = if half { 0 } else { saved.files },
            }
        }
        Ok(Outcome::Changed)
    }

    fn run_job(&mut self, name: &str, level: u32, wipes: bool, fault: Fault) -> Result<Outcome, Failure> {
        if !self.store_runs() {
            return Err(Failure::new("the Job cannot connect"));
        }
        self.require(self.job.as_ref().is_none_or(|job| job.succeeded), "2: two Jobs run at once");
        (self.content.level, self.content.half_migrated) = (level.max(self.content.level), true);
        self.job = Some(SimulatedJob { name: name.to_owned(), level, succeeded: false });
        if self.flaw == Flaw::Migration {
            self.job = None;
            self.content.rows = if wipes { 0 } else { self.content.rows };
            return Err(Failure::new("the Job failed"));
        }
        if !matches!(fault, Fault::HalfError | Fault::LostDuring) {
            self.finish_job();
        }
        Ok(Outcome::Changed)
    }

    fn apply(&mut self, action: &Action, plan: &Plan, ledger: &Ledger, fault: Fault) -> Result<Outcome, Failure> {
        let half = matches!(fault, Fault::HalfError | Fault::LostDuring);
        let failed = |what: &str| Err(Failure::new(what));
        let job = || ledger.job.as_ref().map(|job| job.name.clone()).unwrap_or_default();
        let traits = plan.version.as_ref().map(|version| self.product.traits[Product::index_of(version)]);
        if matches!(action, Action::Install(_, Role::Service) | Action::Start) && self.content.level == 0 {
            // A version without a migration sets up an empty database by itself.
            self.content.level = traits.filter(|traits| traits.back.is_none()).map_or(0, |traits| traits.level);
        }
        match action {
            Action::Verify(backup) if !self.files.contains_key(&backup.id) => return failed("no such file"),
            Action::StopJobs => self.job = None,
            Action::Stop { .. } => {
                let services = self.releases.iter_mut().filter(|(name, _)| *name != "stores");
                services.take(if half { 1 } else { usize::MAX }).for_each(|(_, release)| release.stopped = true);
                self.job = self.job.take().filter(|_| half);
            }
            Action::StartStores { .. } if !self.store_runs() => return failed("the store is not ready"),
            Action::RestartStores => self.orphan = false,
            Action::BackUp { purpose, parts, .. } => {
                return self.back_up(*purpose, parts, &ledger.backups.last().unwrap().id);
            }
            Action::Restore(backup) => return self.restore(backup, half),
            Action::ChangeSecret { .. } if !self.store_runs() => return failed("the store does not run"),
            Action::ChangeSecret { to, .. } => {
                self.volume = self.volume.map(|(engine, _)| (engine, to.parse().unwrap()))
            }
            Action::Install(release, _) => {
                let revision = revision_of(&release.digest);
                let is_store = release.name == "stores";
                self.newest = Product::index_of(plan.version.as_ref().unwrap()).max(self.newest);
                if is_store && self.volume.is_some_and(|(on_disk, _)| revision.0 > on_disk) {
                    // A store that has not run since an earlier attempt cannot have been written to.
                    let since = if self.store_runs() { self.command_began } else { 1 };
                    self.require_backup(plan, since, "3: a new store image meets data without a backup");
                }
                let broken = self.flaw == if is_store { Flaw::Store } else { Flaw::Service };
                return Ok(self.install(&release.name, revision, broken));
            }
            Action::RollBack(name, to, _) => {
                let revision = self.releases.get(name).and_then(|release| release.revisions.get(&to.revision));
                let Some(revision) = revision.copied() else { return failed("no such revision") };
                return Ok(self.install(name, revision, false));
            }
            Action::Uninstall(name) => self.releases.entry(name.clone()).or_default().installed = false,
            Action::Migrate { adopt: true, .. } | Action::Revert { adopt: true } => self.finish_job(),
            Action::Migrate { back, .. } => {
                self.require_backup(plan, self.command_began, "3: a migration meets data without a fresh backup");
                let level = traits.unwrap().level;
                self.require(self.content.level <= level, "5: a migration meets newer data");
                return self.run_job(&job(), level, *back == Back::Restore, fault);
            }
            Action::Revert { .. } => {
                let version = &ledger.candidate.as_ref().unwrap().version;
                let level = self.product.traits[Product::index_of(version)].level;
                self.require(
                    !self.has_writer() && self.content.level <= level,
                    "2: backRun meets a writer or newer data",
                );
                return self.run_job(&job(), level - 1, false, fault);
            }
            Action::Start => {
                let own = self.releases.iter_mut().filter(|(name, _)| *name != "foreign");
                let broken = own.fold(false, |broken, (_, release)| {
                    release.stopped = false;
                    broken || (release.installed && release.broken)
                });
                return if broken { failed("a service is not ready") } else { Ok(Outcome::Changed) };
            }
            Action::DeleteBackup(backup) => {
                self.require(!backup.complete || backup.purpose == Purpose::PreUpgrade, "1: a safety copy was deleted");
                self.files.remove(&backup.id);
            }
            Action::Prune => {
                let needed = ledger.needed_revisions();
                for (name, release) in self.releases.iter_mut().filter(|(name, _)| ledger.releases.contains_key(*name))
                {
                    let newest = release.revisions.keys().next_back().copied();
                    release.revisions.retain(|number, _| Some(*number) == newest || needed.contains(&(name, *number)));
                }
            }
            Action::DeleteData => {
                self.require(plan.goal == Goal::RemoveData, "4: data is deleted without --data");
                (self.content, self.volume, self.acknowledged, self.orphan) = (Content::default(), None, 0, false);
                self.ledger = Ledger::default();
                self.releases.retain(|name, _| name == "foreign");
                self.killed = true;
            }
            _ => {}
        }
        Ok(Outcome::Changed)
    }
}

fn revision_of(digest: &str) -> Revision {
    let (of, password) = digest.split_once(' ').unwrap();
    (of.parse().unwrap(), password.parse().unwrap())
}

impl Target for &mut Cluster {
    async fn save(&mut self, ledger: &Ledger) -> Result<(), Failure> {
        let fault = self.draw_fault();
        if matches!(fault, Fault::None | Fault::LostAfter) {
            // The stated retention rule applies to pre-upgrade backups alone.
            let listed = self.ledger.backups.iter().filter(|old| old.complete && old.purpose == Purpose::PreUpgrade);
            for expired in listed.filter(|old| ledger.backup(&old.id).is_none()) {
                self.acknowledged &= !(self.files[&expired.id].rows & !self.content.rows);
            }
            self.ledger = ledger.clone();
        }
        if fault == Fault::None {
            return Ok(());
        }
        self.log(|_| format!("  save: {fault:?}"));
        Err(Failure::unknown("the ledger cannot be saved"))
    }

    async fn observe(&mut self, ledger: &Ledger) -> Result<Observed, Failure> {
        match self.draw_fault() {
            Fault::None => Ok(self.observed(ledger)),
            _ => Err(Failure::unknown("no answer")),
        }
    }

    async fn perform(&mut self, action: &Action, plan: &Plan, ledger: &Ledger) -> Result<Outcome, Failure> {
        let fault = self.draw_fault();
        self.clock += 1;
        let result = match fault {
            Fault::Error | Fault::LostBefore => Ok(Outcome::Unchanged),
            _ => self.apply(action, plan, ledger, fault),
        };
        self.log(|_| {
            format!(
                "  {:?} {}: {fault:?}, {:?}",
                plan.goal,
                action.name(),
                result.as_ref().err().map(|error| &error.message)
            )
        });
        self.check_state();
        match fault {
            Fault::None => result,
            Fault::Error | Fault::HalfError => Err(Failure::new("an injected error")),
            Fault::LostBefore | Fault::LostDuring | Fault::LostAfter => Err(Failure::unknown("no answer")),
        }
    }

    fn warn(&mut self, _action: &Action, _failure: Failure) {}

    fn new_id(&mut self) -> String {
        self.clock += 1;
        format!("{:05}", self.clock)
    }

    fn now(&self) -> i64 {
        self.clock
    }
}
