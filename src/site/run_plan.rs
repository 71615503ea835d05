//! Running a plan on a site that one is connected to.

use std::error::Error;
use std::io::{self, Read};
use std::path::PathBuf;
use std::sync::Arc;

use super::connect::Connected;
use crate::debug_log;
use crate::digest::Digest;
use crate::disk;
use crate::error::{JobError, Kind};
use crate::plan::{Plan, Preview, Survey};
use crate::run::{
    ActionFunction, ApplicationOperator, ConcurrencyLimits, ContentSource, Executor, Invocation, Journal, Operator,
    OperatorActions, RegistryFunction, RunError, RunSummary, SkipPolicy, StopSignal, survey,
};

/// The program that runs, also where its file has been replaced meanwhile (proc(5)).
pub const OWN_PROGRAM: &str = "/proc/self/exe";

/// What a run brings to hosts and to their registry.
pub struct Supplies {
    pub store: Arc<dyn ContentSource>,
    pub registry: RegistryFunction,
    /// Of the bundle's inventory, where it is a bundle.
    pub bundle: Option<Digest>,
}

impl Supplies {
    /// For plans that need no bytes, such as a deletion.
    pub fn none() -> Self {
        Self::of(NoStore)
    }

    /// One file of the operator's, whatever path the plan gives it.
    pub fn file(path: PathBuf) -> Self {
        Self::of(OneFile(path))
    }

    fn of(store: impl ContentSource + 'static) -> Self {
        let refusal = || Box::<dyn Error + Send + Sync>::from("this run has no bundle to push from");
        let registry: RegistryFunction = Box::new(move |_, _| Box::pin(async move { Err(refusal()) }));
        Self { store: Arc::new(store), registry, bundle: None }
    }
}

/// A run that is about to begin.
pub struct PendingRun<'a> {
    connected: &'a Connected,
    invocation: Invocation,
    supplies: Supplies,
    skip_policy: SkipPolicy,
    stop: StopSignal,
    actions: Option<ActionFunction>,
}

impl Connected {
    /// A run of a plan that needs no bytes, and does without the hosts that may be left out.
    pub fn run(&self, invocation: impl Into<Invocation>) -> PendingRun<'_> {
        PendingRun {
            connected: self,
            invocation: invocation.into(),
            supplies: Supplies::none(),
            skip_policy: self.left_out.skip_policy(None),
            stop: self.connect.stop.clone(),
            actions: None,
        }
    }

    /// What a plan would change, as the hosts are now; nothing is changed.
    pub async fn would_change(&self, plan: &Plan) -> Result<Preview, JobError> {
        Ok(Preview::new(plan, &self.survey(plan).await?))
    }

    /// What the hosts say to a plan. No registry is asked.
    pub async fn survey(&self, plan: &Plan) -> Result<Survey, JobError> {
        survey(plan, &self.hosts, &self.places, self.limits()).await.map_err(failed)
    }

    fn limits(&self) -> ConcurrencyLimits {
        ConcurrencyLimits { hosts: self.connect.concurrency, ..ConcurrencyLimits::default() }
    }
}

impl PendingRun<'_> {
    /// Brings this.
    pub fn with(self, supplies: Supplies) -> Self {
        Self { supplies, ..self }
    }

    /// Carries out the actions of an application with this.
    pub fn acting(self, actions: ActionFunction) -> Self {
        Self { actions: Some(actions), ..self }
    }

    /// May do without these hosts.
    pub fn skipping(self, skip_policy: SkipPolicy) -> Self {
        Self { skip_policy, ..self }
    }

    /// Ends when this says so, in place of the command's own wish to stop.
    pub fn stop(self, stop: StopSignal) -> Self {
        Self { stop, ..self }
    }

    /// Makes a plan hold on the site's hosts.
    pub async fn execute(self, plan: &Plan) -> Result<RunSummary, JobError> {
        let Connected { site, leases, connect, events, places, .. } = self.connected;
        let Supplies { store, registry, bundle } = self.supplies;
        let digest = bundle.map(|digest| digest.to_string());
        let journal = Journal::begin(site.folder(), self.invocation, digest).map_err(failed)?;
        debug_log::settle(journal.path());
        self.stop
            .heed_signals(events.clone())
            .map_err(|source| JobError::internal("cannot listen for Ctrl-C", source))?;
        leases.change().await;
        let operator: Arc<dyn OperatorActions> = match self.actions {
            Some(actions) => Arc::new(ApplicationOperator(Operator { registry }, actions)),
            None => Arc::new(Operator { registry }),
        };
        let mut executor =
            Executor::new(leases.hosts().clone(), store, operator, journal, events.clone()).places(places.clone());
        executor = executor.held_by(leases);
        // Only what a bundle holds goes from host to host, since it does so in the clear: a snapshot of etcd does not.
        if connect.peers && bundle.is_some() {
            executor = executor.peers(PathBuf::from(OWN_PROGRAM));
        }
        let executor = executor.limits(self.connected.limits()).stop(self.stop).skipping(self.skip_policy);
        executor.execute(plan).await.map_err(failed)
    }
}

/// A failed run in words for a person.
fn failed(error: RunError) -> JobError {
    let kind = match &error {
        RunError::Failed { .. } => Kind::Host,
        RunError::Interrupted { .. } => Kind::Interrupted,
        RunError::Plan { .. } | RunError::Journal { .. } => Kind::Internal,
    };
    let mut report = JobError::new(kind, error.to_string()).details(error.details());
    report.hints = error.hints();
    report.source = match error {
        RunError::Journal { source, .. } => Some(Box::new(source)),
        _ => None,
    };
    report
}

struct OneFile(PathBuf);

impl ContentSource for OneFile {
    fn open(&self, _path: &str) -> io::Result<Box<dyn Read + Send>> {
        Ok(Box::new(disk::open(&self.0)?))
    }
}

struct NoStore;

impl ContentSource for NoStore {
    fn open(&self, path: &str) -> io::Result<Box<dyn Read + Send>> {
        Err(io::Error::new(io::ErrorKind::NotFound, format!("this run has no bundle to take {path} from")))
    }
}
