//! Runs a plan: record, act, record.

use super::plan::{self, Refusal};
use super::transition::Context;
use super::{Action, AttemptState, Goal, Ledger, Observed, Outcome, Plan};

/// Why an action did not succeed.
#[derive(Clone, Debug, thiserror::Error)]
#[error("{message}")]
pub struct Failure {
    pub message: String,
    /// Pods, events and log lines, without secrets.
    pub details: Vec<String>,
    pub hint: Option<String>,
    /// False if the cluster did not respond. The outcome is then unknown, so the run stops.
    pub certain: bool,
}

impl Failure {
    /// A failure that the cluster reported.
    pub fn new(message: impl Into<String>) -> Self {
        Self { message: message.into(), details: Vec::new(), hint: None, certain: true }
    }

    /// A failure without a response from the cluster.
    pub fn unknown(message: impl Into<String>) -> Self {
        Self { certain: false, ..Self::new(message) }
    }

    pub fn details(mut self, details: impl IntoIterator<Item = String>) -> Self {
        self.details.extend(details);
        self
    }

    pub fn hint(self, hint: impl Into<String>) -> Self {
        Self { hint: Some(hint.into()), ..self }
    }
}

/// The cluster that a plan runs on.
pub trait Target {
    /// Stores the ledger, unless another client has changed it since it was read.
    fn save(&mut self, ledger: &Ledger) -> impl Future<Output = Result<(), Failure>>;
    fn observe(&mut self, ledger: &Ledger) -> impl Future<Output = Result<Observed, Failure>>;
    /// Performs one action. The ledger has already recorded its start.
    fn perform(
        &mut self,
        action: &Action,
        plan: &Plan,
        ledger: &Ledger,
    ) -> impl Future<Output = Result<Outcome, Failure>>;
    /// Reports the failure of an action that the goal does not depend on.
    fn warn(&mut self, action: &Action, failure: Failure);
    /// Returns a new attempt ID. No ID is a prefix of another.
    fn new_id(&mut self) -> String;
    /// In seconds since 1970.
    fn now(&self) -> i64;
}

/// One attempt to carry out a plan.
pub struct Run<T> {
    pub target: T,
    pub ledger: Ledger,
    pub plan: Plan,
    /// Also the ID prefix of the backups that this attempt takes.
    pub id: String,
}

impl<T: Target> Run<T> {
    pub fn new(mut target: T, ledger: Ledger, plan: Plan) -> Self {
        Self { id: target.new_id(), target, ledger, plan }
    }

    /// Carries out the action at this index of the plan, and returns whether it changed anything.
    pub async fn step(&mut self, index: usize) -> Result<bool, Failure> {
        let Self { target, ledger, plan, id } = self;
        let Some(action) = plan.actions.get(index) else { return Ok(false) };
        let context = Context { plan, id, now: target.now() };
        ledger.before(action, context);
        let attempt = ledger.open_attempt(id).map(|attempt| attempt.step = action.name());
        // This also saves the previous action's result. If the save is lost, that action counts as possibly done.
        if (attempt.is_some() && !matches!(action, Action::Commit)) || matches!(action, Action::DeleteBackup(_)) {
            target.save(ledger).await?;
        }
        let result = match action {
            Action::Begin | Action::Reopen | Action::Commit | Action::ChangeSecret { by: None, .. } => {
                Ok(Outcome::Changed)
            }
            _ => target.perform(action, plan, ledger).await,
        };
        match result {
            Ok(outcome) => {
                let changed = !matches!(outcome, Outcome::Unchanged | Outcome::Started { changed: false, .. });
                ledger.after(action, outcome, context);
                if matches!(action, Action::Commit | Action::DeleteBackup(_)) {
                    target.save(ledger).await?;
                }
                Ok(changed)
            }
            Err(failure) if is_optional(action, plan.goal, &failure) => {
                target.warn(action, failure);
                Ok(false)
            }
            Err(failure) => {
                if let Some(attempt) = ledger.open_attempt(id).filter(|_| failure.certain) {
                    attempt.state = AttemptState::Failed;
                    // Report the action's failure, not this one. A recovery saves again, and stops if it cannot.
                    let _ = target.save(ledger).await;
                }
                Err(failure)
            }
        }
    }

    /// Returns the recovery plan after a failure. `None` if this attempt did not begin, or its outcome is unknown.
    pub async fn recovery(&mut self) -> Result<Option<Result<Plan, Refusal>>, Failure> {
        let attempt = self.ledger.attempts.last().filter(|attempt| attempt.id == self.id);
        if attempt.is_none_or(|attempt| attempt.state != AttemptState::Failed) {
            return Ok(None);
        }
        let observed = self.target.observe(&self.ledger).await?;
        self.ledger.reconcile(&observed);
        Ok(plan::recover(&self.ledger, &observed, self.plan.goal))
    }

    /// Continues with another plan, as a new attempt.
    pub fn follow(&mut self, plan: Plan) {
        (self.plan, self.id) = (plan, self.target.new_id());
    }
}

fn is_optional(action: &Action, goal: Goal, failure: &Failure) -> bool {
    match action {
        Action::BackUp { required, .. } => !required && failure.certain,
        Action::DeleteBackup(_) => goal != Goal::DeleteBackup,
        Action::Prune => true,
        _ => false,
    }
}
