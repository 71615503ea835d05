//! Executes an approved plan, and writes its journal.

use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};
use std::error::Error;
use std::io::{self, Read};
use std::path::PathBuf;
use std::sync::Arc;

use super::Driver;
use crate::digest::Digest;
use crate::error::JobError;
use crate::plan::Plan;
use crate::run::{
    ActionFunction, ApplicationOperator, ContentSource, Executor, Invocation, Journal, Operator, OperatorActions,
    RegistryFunction, RunSummary, SkipPolicy, StopSignal,
};
use crate::site::Connected;
use crate::{debug_log, disk};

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

/// A plan that may run. Only an [`super::Approval`] makes one.
pub struct ApprovedPlan<'a> {
    driver: &'a Driver,
    plan: Cow<'a, Plan>,
    invocation: Invocation,
    supplies: Supplies,
    skip_policy: Option<SkipPolicy>,
    stop: StopSignal,
    actions: Option<ActionFunction>,
}

impl<'a> ApprovedPlan<'a> {
    pub(super) fn new(driver: &'a Driver, invocation: Invocation, plan: &'a Plan) -> Self {
        let (plan, stop) = (Cow::Borrowed(plan), driver.connect.stop.clone());
        Self { driver, plan, invocation, supplies: Supplies::none(), skip_policy: None, stop, actions: None }
    }

    pub fn with(self, supplies: Supplies) -> Self {
        Self { supplies, ..self }
    }

    /// Names the run in the journal.
    pub fn named(self, invocation: impl Into<Invocation>) -> Self {
        Self { invocation: invocation.into(), ..self }
    }

    /// Performs the actions of an application with this function.
    pub fn acting(self, actions: ActionFunction) -> Self {
        Self { actions: Some(actions), ..self }
    }

    /// Replaces the command's policy for failed hosts.
    pub fn skipping(self, skip_policy: SkipPolicy) -> Self {
        Self { skip_policy: Some(skip_policy), ..self }
    }

    /// Drops the work on hosts that have failed since the approval.
    pub fn without(mut self, hosts: &BTreeSet<String>) -> Self {
        self.plan.to_mut().without(hosts);
        self
    }

    /// Runs also if the command was asked to stop.
    pub fn despite_stop(self) -> Self {
        Self { stop: self.stop.fresh(), ..self }
    }

    pub async fn execute(self, connected: &Connected) -> Result<RunSummary, JobError> {
        let Connected { site, leases, connect, events, places, left_out, .. } = connected;
        let Supplies { store, registry, bundle } = self.supplies;
        let invocation = match &self.driver.progress.borrow().approver {
            Some(key) => self.invocation.approved_by(key),
            None => self.invocation,
        };
        let journal = Journal::begin(site.folder(), invocation, bundle.map(|digest| digest.to_string()))?;
        debug_log::settle(journal.path());
        self.stop
            .heed_signals(events.clone())
            .map_err(|source| JobError::internal("cannot listen for Ctrl-C", source))?;
        leases.change().await;
        self.driver.progress.borrow_mut().started = true;
        let operator: Arc<dyn OperatorActions> = match self.actions {
            Some(actions) => Arc::new(ApplicationOperator(Operator { registry }, actions)),
            None => Arc::new(Operator { registry }),
        };
        let mut executor = Executor::new(leases.hosts().clone(), store, operator, journal, events.clone())
            .places(places.clone())
            .held_by(leases)
            .limits(connected.limits())
            .stop(self.stop)
            .skipping(self.skip_policy.unwrap_or_else(|| left_out.skip_policy(None)));
        // Hosts pass files on unencrypted. That is fine for a bundle, but not for a snapshot of etcd.
        if connect.peers && bundle.is_some() {
            executor = executor.peers(PathBuf::from(disk::OWN_BINARY));
        }
        let run = executor.execute(&self.plan).await?;
        self.driver.record_left_out(run.left_out.clone());
        let runs = &mut self.driver.progress.borrow_mut().runs;
        let mut sum = runs.take().map(|(_, sum)| sum).unwrap_or_default();
        sum.add(run.clone());
        *runs = Some((connected.command, sum));
        Ok(run)
    }
}

impl Driver {
    pub(super) fn record_left_out(&self, hosts: BTreeMap<String, String>) {
        if self.skip_failed_hosts {
            self.progress.borrow_mut().left_out.extend(hosts);
        }
    }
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
