//! Turns a job's proposal into approved plans: shows, saves or compares it, and asks.

use std::collections::VecDeque;

use futures::future::LocalBoxFuture;

use super::{Answers, ApprovedPlan, Driver, Halt, Intent, ShownPlan};
use crate::digest::Digest;
use crate::error::{JobError, Kind};
use crate::language::Language;
use crate::plan::{Plan, Preview, SavedPlan};
use crate::run::{Command, Invocation};
use crate::say;
use crate::site::Connected;

/// What to ask before a plan runs.
pub enum Question {
    /// The plan destroys and interrupts nothing.
    None,
    /// Without a terminal, `--yes` is required.
    Required(String),
    /// Without a terminal the plan runs, as scripts for earlier releases expect.
    AtTerminal(String),
}

/// Plans that cannot be made before the approval.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Later {
    None,
    /// They contain new keys or tokens. The preview stands for them.
    Previewed,
    /// They depend on what the first plan finds. A saved plan does not cover them.
    Unknown,
    /// They protect or restore the cluster once an approved plan has started: a snapshot, an uncordon, a rollback.
    Recovery,
}

/// What a job wants to do.
pub struct Proposal<'plan, 'job> {
    plans: Vec<&'plan Plan>,
    /// Shown and compared instead of `plans`.
    draft: Option<Plan>,
    later: Later,
    question: Question,
    subject: String,
    /// In English, and in the operator's language.
    summary: (String, String),
    bundle: Option<Digest>,
    preview: Option<LocalBoxFuture<'job, Result<Preview, JobError>>>,
}

impl<'plan, 'job> Proposal<'plan, 'job> {
    /// Plans that run in this order.
    pub fn new(plans: impl IntoIterator<Item = &'plan Plan>, question: Question) -> Self {
        let (plans, subject, summary) = (plans.into_iter().collect(), String::new(), Default::default());
        Self { plans, draft: None, later: Later::None, question, subject, summary, bundle: None, preview: None }
    }

    /// Declares further plans.
    pub fn later(self, later: Later) -> Self {
        Self { later, ..self }
    }

    /// For a first plan that contains the current time: the same plan with a placeholder, so that it can match a saved one.
    pub fn compared_as(self, draft: Plan) -> Self {
        Self { draft: Some(draft), ..self }
    }

    /// The host or application that the command is about.
    pub fn about(self, subject: &str) -> Self {
        Self { subject: subject.to_owned(), ..self }
    }

    /// Lines above the plan and above the question.
    pub fn summary(self, summary: impl Fn(Language) -> String) -> Self {
        Self { summary: (summary(Language::English), summary(Language::spoken())), ..self }
    }

    pub fn bundle(self, digest: Digest) -> Self {
        Self { bundle: Some(digest), ..self }
    }

    /// Replaces the default preview, which asks the hosts about the first plan.
    pub fn preview(self, preview: impl Future<Output = Result<Preview, JobError>> + 'job) -> Self {
        Self { preview: Some(Box::pin(preview)), ..self }
    }

    async fn show(&mut self, connected: &Connected) -> Result<ShownPlan, JobError> {
        let plans: Vec<&Plan> =
            self.draft.iter().chain(self.plans.iter().copied().skip(self.draft.iter().len())).collect();
        let mut preview = match (self.preview.take(), plans.first()) {
            (Some(preview), _) => preview.await?,
            (None, Some(plan)) => connected.would_change(plan).await?,
            (None, None) => Preview::default(),
        };
        if let (english, spoken) = &self.summary
            && !english.is_empty()
        {
            (preview.text, preview.spoken) =
                (format!("{english}\n{}", preview.text), format!("{spoken}\n{}", preview.spoken));
        }
        // `kk plan` makes plans for both.
        let command = if connected.command == Command::Apply { Command::CreateCluster } else { connected.command };
        let plan = SavedPlan::new(
            &command.about(&self.subject).to_string(),
            &connected.cluster,
            &plans,
            self.bundle,
            &preview,
        );
        Ok(ShownPlan { plan, changes: preview.spoken, saved_in: None })
    }
}

/// The permission to run the plans of a proposal.
pub struct Approval<'a> {
    driver: &'a Driver,
    invocation: Invocation,
    plans: VecDeque<&'a Plan>,
    later: Later,
}

impl Driver {
    /// Returns an approval, or halts the job with the plan that is to be shown.
    pub async fn approve<'a>(
        &'a self,
        connected: &Connected,
        mut proposal: Proposal<'a, '_>,
    ) -> Result<Approval<'a>, Halt> {
        self.record_left_out(connected.left_out.reasons());
        match &self.intent {
            Intent::Run => {}
            Intent::Show => return Err(Halt::Shown(Box::new(proposal.show(connected).await?))),
            Intent::Save(path) => {
                return Err(Halt::Shown(Box::new(proposal.show(connected).await?.save(path.clone())?)));
            }
            Intent::RunSaved(file) => file.require_same(&proposal.show(connected).await?.plan)?,
        }
        self.ask(&proposal.question, &proposal.summary.1)?;
        self.progress.borrow_mut().started = false;
        let invocation = connected.command.about(proposal.subject);
        Ok(Approval { driver: self, invocation, plans: proposal.plans.into(), later: proposal.later })
    }

    /// Asks before any host is contacted, for a question that the cluster file alone decides. Returns what is left to ask.
    pub fn ask_first(&self, question: Question) -> Result<Question, JobError> {
        if !self.may_change() {
            return Ok(question);
        }
        self.ask(&question, "").map(|()| Question::None)
    }

    fn ask(&self, question: &Question, summary: &str) -> Result<(), JobError> {
        let agreed = match (question, self.answers) {
            (Question::None, _) | (_, Answers::Yes) | (Question::AtTerminal(_), Answers::Nobody(_)) => true,
            (Question::Required(question) | Question::AtTerminal(question), Answers::Person(ask)) => {
                ask(&format!("{summary}{question}"))
            }
            (Question::Required(question), Answers::Nobody(print)) => {
                print(&format!("{summary}{question}"));
                false
            }
        };
        if agreed { Ok(()) } else { Err(JobError::new(Kind::Declined, say!("nothing was changed"))) }
    }

    /// Approves and executes a plan that needs no supplies.
    pub async fn run<'a>(&'a self, connected: &Connected, proposal: Proposal<'a, '_>) -> Result<(), Halt> {
        self.approve(connected, proposal).await?.next_plan()?.execute(connected).await?;
        Ok(())
    }
}

impl<'a> Approval<'a> {
    /// The next plan of the proposal.
    pub fn next_plan(&mut self) -> Result<ApprovedPlan<'a>, JobError> {
        let plan = self.plans.pop_front().ok_or_else(|| self.undeclared())?;
        Ok(ApprovedPlan::new(self.driver, self.invocation.clone(), plan))
    }

    /// Fails unless the proposal has declared a further plan that may run now.
    pub fn allow_later(&self) -> Result<(), JobError> {
        match (self.later, &self.driver.intent) {
            (Later::Unknown, Intent::RunSaved(_)) => {
                let message = "the API answers again, and the next steps are not in the approved plan";
                Err(JobError::new(Kind::Host, message).hint("make a new plan and have it approved"))
            }
            (Later::Previewed, _) => Ok(()),
            (Later::Unknown | Later::Recovery, _) if self.driver.progress.borrow().started => Ok(()),
            _ => Err(self.undeclared()),
        }
    }

    /// A plan that was made after the approval.
    pub fn later<'b>(&'b self, plan: &'b Plan) -> Result<ApprovedPlan<'b>, JobError> {
        self.allow_later()?;
        Ok(ApprovedPlan::new(self.driver, self.invocation.clone(), plan))
    }

    fn undeclared(&self) -> JobError {
        JobError::new(Kind::Internal, format!("kk {} tried to run a plan that was not approved", self.invocation))
    }
}
