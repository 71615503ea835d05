//! Runs an approved plan of an application, recovers from its failure, and reports what happened to the data.

use std::sync::Arc;

use tokio::sync::{MappedMutexGuard, Mutex, MutexGuard};

use super::reached::ReachedCluster;
use crate::change::{Approval, ApprovedPlan, Driver, Halt, Later, Proposal, Question};
use crate::cluster::Cluster;
use crate::error::{JobError, Kind};
use crate::event::Event;
use crate::kube::Application;
use crate::language::Language;
use crate::ledger::plan::Refusal;
use crate::ledger::{self, Action, Failure, Goal, Ledger, Purpose, Run};
use crate::plan::Plan;
use crate::plan::application::{Supply, change, keys, title};
use crate::quantity;
use crate::run::Command;
use crate::site::Connected;

struct State {
    run: Run<Application>,
    /// The index of the action that failed.
    failed: Option<(usize, Failure)>,
}

/// A change of one application.
pub struct Change<'a> {
    cluster: &'a Cluster,
    connected: &'a Connected,
    name: String,
    state: Arc<Mutex<State>>,
}

impl<'a> Change<'a> {
    pub fn new(cluster: &'a Cluster, connected: &'a Connected, run: Run<Application>) -> Self {
        let name = run.target.name().to_owned();
        Self { cluster, connected, name, state: Arc::new(Mutex::new(State { run, failed: None })) }
    }

    pub async fn run(&self) -> MappedMutexGuard<'_, Run<Application>> {
        MutexGuard::map(self.state.lock().await, |state| &mut state.run)
    }

    /// Runs `plan`, which was made from this change's actions. If one fails, the application is brought back to a running state.
    pub async fn execute(&self, plan: ApprovedPlan<'_>, approval: &Approval<'_>) -> Result<(), JobError> {
        let result = match self.attempt(plan).await {
            Ok(()) => {
                self.notes().await.into_iter().for_each(|message| self.connected.events.emit(Event::Note { message }));
                Ok(())
            }
            Err(error) => Err(self.recover(error, approval).await),
        };
        let state = self.state.lock().await;
        // If a request got no response, the ledger in memory may be ahead of the one in the cluster.
        if state.failed.as_ref().is_none_or(|(_, failure)| failure.certain) && state.run.plan.goal != Goal::Backup {
            let deleted = state.run.plan.goal == Goal::RemoveData && result.is_ok();
            self.connected.site.record_application(&self.name, Some(&state.run.ledger).filter(|_| !deleted))?;
        }
        result
    }

    async fn attempt(&self, plan: ApprovedPlan<'_>) -> Result<(), JobError> {
        self.state.lock().await.failed = None;
        let state = self.state.clone();
        let plan = plan.acting(Box::new(move |index| {
            let state = state.clone();
            Box::pin(async move {
                let mut state = state.lock_owned().await;
                let result = state.run.step(index).await;
                result.map_err(|failure| state.failed.insert((index, failure)).1.message.clone())
            })
        }));
        let result = plan.execute(self.connected).await;
        let State { run, failed } = &*self.state.lock().await;
        let Some((action, failure)) =
            failed.as_ref().and_then(|(index, failure)| Some((run.plan.actions.get(*index)?, failure)))
        else {
            return result.map(drop);
        };
        let kind = match action {
            Action::Validate if failure.certain => Kind::Preflight,
            Action::Verify(_) if failure.certain => Kind::File,
            _ => Kind::Host,
        };
        let message = format!("the step \"{}\" failed", title(action, &run.plan));
        Err(JobError {
            kind,
            message,
            details: [failure.message.clone()].into_iter().chain(failure.details.clone()).collect(),
            ..failure.clone().into()
        })
    }

    /// Tries to recover, and adds the application's resulting state to the error.
    async fn recover(&self, error: JobError, approval: &Approval<'_>) -> JobError {
        let (name, mut state) = (&self.name, self.state.lock().await);
        let unanswered = || format!("when the cluster answers, run the same command again, or kk app rollback {name}");
        let Some((_, failure)) = &state.failed else { return error };
        if !failure.certain {
            return error.hint(unanswered());
        }
        let (failed_id, failed_goal) = (state.run.id.clone(), state.run.plan.goal);
        let plan = match state.run.recovery().await {
            Ok(Some(Ok(plan))) => plan,
            Ok(Some(Err(Refusal::FirstVersion { .. }))) => {
                return error.hint("this is the first installation, so there is nothing to roll back: fix the cause, then deploy again");
            }
            Ok(Some(Err(refusal))) => {
                let backup = state.run.ledger.candidate.as_ref().and_then(|candidate| candidate.backup.clone());
                let hint =
                    backup.map(|id| format!("kk app restore {name} {id} restores the backup from before this change"));
                return hint
                    .into_iter()
                    .fold(error.hint(format!("{name} was not rolled back: {refusal}")), JobError::hint);
            }
            Ok(None)
                if state.run.ledger.pending.is_some()
                    && state.run.ledger.attempts.last().is_some_and(|last| last.id == failed_id) =>
            {
                return error.hint("no data was deleted: fix the cause, then run the same command again");
            }
            Ok(None) => return error,
            Err(_) => return error.hint(unanswered()),
        };
        let message = match (&plan.version, plan.goal, failed_goal) {
            (_, Goal::Resume, _) => "Nothing has been replaced. Starting the services again.".to_owned(),
            (_, _, Goal::Restore) => "The restore has failed. Putting the safety copy back.".to_owned(),
            (Some(version), ..) => format!("The change has failed. Rolling back to {name} {}.", version.name()),
            (None, ..) => format!("The change has failed. Removing {name} again."),
        };
        self.connected.events.emit(Event::Warning { message });
        let stages = change(self.cluster, name, Supply::default(), &plan);
        state.run.follow(plan);
        drop(state);
        let rollback = async { self.attempt(approval.later(&stages)?.named(Command::AppRollback.about(name))).await };
        match rollback.await {
            Ok(()) => {
                let version = self.run().await.plan.version.clone();
                let state = version.map_or_else(
                    || format!("{name} is removed again"),
                    |one| format!("{name} is at {} again", one.name()),
                );
                self.notes().await.into_iter().fold(error.hint(state), JobError::hint)
            }
            Err(second) => {
                let error = error.details([format!("the rollback failed too: {second}")]).details(second.details);
                second
                    .hints
                    .into_iter()
                    .fold(error, JobError::hint)
                    .hint(format!("kk app rollback {name} tries it again"))
            }
        }
    }

    /// Returns notes on what the successful attempt did to the data.
    async fn notes(&self) -> Vec<String> {
        let (name, run) = (&self.name, self.run().await);
        let mut notes = Vec::new();
        if let Some(backup) = run.plan.restores() {
            let (id, time) = (&backup.id, quantity::moment(backup.taken));
            notes.push(format!("the data is that of the backup {id}, taken at {time}"));
        }
        for backup in run.ledger.backups.iter().filter(|backup| backup.complete && backup.id.starts_with(&run.id)) {
            let (id, parts) = (&backup.id, keys(backup.parts()));
            notes.push(match backup.purpose {
                Purpose::SafetyCopy => format!(
                    "what was written after that is only in the safety copy {id}; kk app backups {name} lists it"
                ),
                _ => format!("the backup {id} contains {parts}"),
            });
        }
        if run.plan.keeps_stores {
            notes.push("the stores keep their newer image, because it has already run on their volumes".to_owned());
        }
        if run.plan.goal == Goal::RestoreData {
            notes.push("the services are stopped: run kk app deploy to finish the change".to_owned());
        }
        notes
    }
}

/// Asks for approval of a change that needs no bundle, and runs it. `summary` describes its effect on the data.
pub async fn propose_and_run(
    driver: &Driver,
    reached: &ReachedCluster,
    (run, plan): (Run<Application>, Plan),
    summary: impl Fn(Language) -> String,
    question: String,
) -> Result<(), Halt> {
    let proposal = Proposal::new([&plan], Question::Required(question))
        .about(run.target.name())
        .summary(summary)
        .later(Later::Recovery);
    let mut approval = driver.approve(&reached.connected, proposal).await?;
    Ok(Change::new(&reached.cluster, &reached.connected, run).execute(approval.next_plan()?, &approval).await?)
}

/// Returns the run of these actions and its plan, which uses nothing from a bundle.
pub fn planned(
    reached: &ReachedCluster,
    application: Application,
    ledger: Ledger,
    actions: ledger::Plan,
) -> (Run<Application>, Plan) {
    let plan = change(&reached.cluster, application.name(), Supply::default(), &actions);
    (Run::new(application, ledger, actions), plan)
}

/// Builds the error for a refused plan. `what` starts the message: "shop cannot be rolled back".
pub fn refused(what: String, name: &str, ledger: &Ledger, refusal: &Refusal) -> JobError {
    let kind = if matches!(refusal, Refusal::Older { .. }) { Kind::Bundle } else { Kind::Preflight };
    let error = JobError::new(kind, format!("{what}: {refusal}; nothing was changed"));
    let backup = ledger
        .candidate
        .as_ref()
        .or(ledger.current())
        .and_then(|deployment| ledger.backup(deployment.backup.as_ref()?));
    match refusal {
        Refusal::Unfinished { version } => error.hint(format!("deploy {version} again, or run kk app rollback {name}")),
        Refusal::Restoring | Refusal::NotCovered { .. } => {
            error.hint(format!("run the same kk app restore again, or kk app rollback {name}"))
        }
        Refusal::Removing => error.hint(format!("kk app remove {name} --data finishes it")),
        Refusal::NotDeployed => error.hint("kk app deploy installs it, and finds the data that was kept"),
        Refusal::Older { .. } => error.hint(format!(
            "kk app rollback {name} also restores the data; --allow-downgrade deploys the older bundle anyway"
        )),
        Refusal::NewerData { found, .. } | Refusal::HalfMigrated { found, .. } => {
            error.hint(format!("deploy {found} first"))
        }
        Refusal::Skipped { .. } | Refusal::NoMigration { .. } => {
            error.hint("ask the vendor for the releases in between")
        }
        Refusal::SecretChanged { setting } => error.hint(format!(
            "put the old value back; or change it in the store yourself, and deploy with --secret-applied {setting}"
        )),
        Refusal::NoRollback { .. } | Refusal::Unreadable { .. } | Refusal::BackupGone { .. } => match backup {
            Some(backup) => error.hint(format!("the backup {} has the data from before the last migration", backup.id)),
            None => error.hint("kk app deploy --allow-downgrade deploys an older bundle on the data as it is"),
        },
        Refusal::FirstVersion { .. } | Refusal::DamagedBackup | Refusal::BackupInUse => error,
    }
}
