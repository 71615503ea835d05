//! The executor: starts tasks when they are ready, waits for them, and stops gracefully.

use std::collections::BTreeMap;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Instant;

use futures::StreamExt;
use futures::stream::FuturesUnordered;

use super::bring;
use super::bring::PeerSources;
use super::error::StepFailure;
use super::executor::Executor;
use super::journal::{JournalRecord, StepOutcome};
use super::outcomes::{ChangedParts, OPERATOR, OutcomeReporter, RunState, TaskEnd};
use super::peers::Peers;
use super::progress::RunProgress;
use super::schedule::{Schedule, TaskId};
use super::skipped_hosts::SkippedHosts;
use super::{RunError, RunSummary};
use crate::event::Event;
use crate::host::{Machine, Step};
use crate::plan::{OperatorWork, Order, Plan, Stage, Task};
use crate::quantity;

/// How the work on a plan ended.
struct WorkEnd {
    /// Tasks that are not done, including the failed ones.
    unfinished: usize,
    failures: Vec<StepFailure>,
    journal_error: Option<RunError>,
}

impl Executor {
    /// Executes the whole plan. After a failure or a stop request, running work finishes and nothing new starts.
    pub async fn execute(&self, plan: &Plan) -> Result<RunSummary, RunError> {
        let begin = Instant::now();
        let _heeded = self.stop.heed();
        let schedule = Schedule::new(plan).map_err(|message| RunError::Plan { message })?;
        self.refuse_unconnected(plan)?;
        let whole = match plan.hosts().len() {
            0 => "Run the plan".to_owned(),
            1 => "Work on 1 host".to_owned(),
            count => format!("Work on {count} hosts"),
        };
        self.events.emit(Event::PhaseStarted { name: "work".into(), title: whole.clone() });
        let shared = RunState {
            halt: AtomicBool::new(false),
            progress: RunProgress::new(self.events.clone(), self.most_bytes(plan)),
            tally: Default::default(),
            peers: Peers::new(plan, &self.machines, self.program.as_ref(), &self.places),
            left_out: SkippedHosts::new(self.skip_policy.clone()),
        };
        let WorkEnd { unfinished, failures, journal_error } = self.work(plan, schedule, &shared).await;
        if let Some(peers) = &shared.peers {
            peers.leave().await;
            if peers.fetched() > 0 {
                let message = format!("Hosts copied {} from other hosts.", quantity::bytes(peers.fetched()));
                self.events.emit(Event::Note { message });
            }
        }
        let left_out = shared.left_out.reasons();
        let mut summary = shared.tally.into_inner().unwrap_or_else(std::sync::PoisonError::into_inner);
        summary.seconds = begin.elapsed().as_secs_f64();
        summary.left_out = left_out;
        let outcome = match (failures.is_empty(), unfinished) {
            (true, 0) => StepOutcome::Done,
            (true, _) => StepOutcome::Interrupted,
            (false, _) => StepOutcome::Failed,
        };
        if let Some(error) = journal_error {
            return Err(error);
        }
        let ended =
            JournalRecord::RunEnded { outcome, changed: summary.changed, held: summary.held, seconds: summary.seconds };
        let recorded = self.journal.record(ended).await;
        match outcome {
            StepOutcome::Failed => Err(RunError::Failed { unfinished: unfinished - failures.len(), failures }),
            StepOutcome::Interrupted => Err(RunError::Interrupted { unfinished }),
            StepOutcome::Done => {
                self.events.emit(Event::PhaseDone { name: "work".into(), title: whole, seconds: summary.seconds });
                recorded.map(|()| summary)
            }
        }
    }

    /// Starts each task once it is ready, until none is running.
    async fn work(&self, plan: &Plan, mut schedule: Schedule, shared: &RunState) -> WorkEnd {
        let mut unfinished: usize = plan.stages.iter().map(|stage| stage.tasks.len()).sum();
        let mut failures = Vec::new();
        let mut journal_error = None;
        let mut stage_begin: BTreeMap<usize, Instant> = BTreeMap::new();
        let mut running = FuturesUnordered::new();
        let mut heeded = false;
        loop {
            if !shared.halt.load(Ordering::Relaxed) {
                for id in schedule.begin() {
                    stage_begin.entry(id.stage).or_insert_with(|| {
                        let Stage { name, title, .. } = &plan.stages[id.stage];
                        self.events.emit(Event::PhaseStarted { name: name.clone(), title: title.clone() });
                        Instant::now()
                    });
                    running.push(async move { (id, self.task(plan, id, shared).await) });
                }
            }
            tokio::select! {
                biased;
                () = self.stop.at_once() => break,
                () = self.stop.soon(), if !heeded => {
                    heeded = true;
                    shared.halt.store(true, Ordering::Relaxed);
                }
                next = running.next() => {
                    let Some((id, end)) = next else { break };
                    match end {
                        TaskEnd::Done | TaskEnd::LeftOut => {
                            unfinished -= 1;
                            if schedule.done(id) {
                                let seconds = stage_begin.get(&id.stage).map_or(0.0, |at| at.elapsed().as_secs_f64());
                                let Stage { name, title, .. } = &plan.stages[id.stage];
                                self.events.emit(Event::PhaseDone { name: name.clone(), title: title.clone(), seconds });
                            }
                        }
                        TaskEnd::Halted => {}
                        TaskEnd::Failed(failure) => failures.push(*failure),
                        TaskEnd::Journal(error) => journal_error = Some(error),
                    }
                }
            }
        }
        WorkEnd { unfinished, failures, journal_error }
    }

    /// Returns the bytes that the plan transfers if no file is in place yet.
    fn most_bytes(&self, plan: &Plan) -> u64 {
        let tasks = plan.stages.iter().flat_map(|stage| &stage.tasks);
        let bytes = tasks.map(|task| match task {
            Task::Operator(work) => self.most_pushed(work),
            Task::Host { steps, .. } => steps.iter().map(bring::most).fold(0, u64::saturating_add),
        });
        bytes.fold(0, u64::saturating_add)
    }

    fn most_pushed(&self, work: &OperatorWork) -> u64 {
        let OperatorWork::PushImages(push) = work else { return 0 };
        let references: Vec<&str> = push.images.iter().map(|one| one.image.as_str()).collect();
        self.store.size_of_images(&references)
    }

    fn refuse_unconnected(&self, plan: &Plan) -> Result<(), RunError> {
        match plan.hosts().into_iter().find(|host| !self.machines.contains_key(*host)) {
            Some(host) => Err(RunError::Plan { message: format!("it names the host {host}, which is not connected") }),
            None => Ok(()),
        }
    }

    async fn task(&self, plan: &Plan, id: TaskId, shared: &RunState) -> TaskEnd {
        let stage = &plan.stages[id.stage];
        match &stage.tasks[id.task] {
            Task::Operator(work) => self.operate(&stage.name, work, shared).await,
            Task::Host { host, steps } => {
                let Some(machine) = self.machines.get(host) else { return TaskEnd::Halted };
                // Fails only if the semaphore is closed, which never happens.
                let _permit = match stage.order {
                    Order::Together => None,
                    Order::Parallel | Order::OneByOne => self.hosts.acquire().await.ok(),
                };
                for step in steps {
                    if shared.halt.load(Ordering::Relaxed) {
                        return TaskEnd::Halted;
                    }
                    // Also skip the steps that another host runs on behalf of a skipped host. Its other steps still run.
                    let about = step.about.as_deref().unwrap_or(host);
                    if shared.left_out.holds(about) {
                        shared.progress.settle(bring::most(step), 0);
                        continue;
                    }
                    let end = self.step(machine.as_ref(), step, about, shared).await;
                    if !matches!(end, TaskEnd::Done | TaskEnd::LeftOut) {
                        return end;
                    }
                }
                TaskEnd::Done
            }
        }
    }

    async fn step(&self, machine: &dyn Machine, step: &Step, about: &str, shared: &RunState) -> TaskEnd {
        let reporter = self.reporter(shared);
        let host = machine.name().to_owned();
        self.events.emit(Event::StepStarted { host: host.clone(), step: step.id.clone(), title: step.title.clone() });
        let places = shared.left_out.places(&self.places);
        let ways = PeerSources { progress: &shared.progress, peers: shared.peers.as_ref(), places: &places };
        let held = self.hold(machine, step, ways).await;
        reporter.end(host, about, &step.id, step.parts.len(), held).await
    }

    /// Returns the outcome reporter for a step that starts now.
    fn reporter<'a>(&'a self, shared: &'a RunState) -> OutcomeReporter<'a> {
        OutcomeReporter { shared, journal: &self.journal, events: &self.events, begin: Instant::now() }
    }

    async fn operate(&self, stage: &str, work: &OperatorWork, shared: &RunState) -> TaskEnd {
        if shared.halt.load(Ordering::Relaxed) {
            return TaskEnd::Halted;
        }
        let reporter = self.reporter(shared);
        let (step, title) = match work {
            OperatorWork::PushImages(_) => (format!("{stage}/push-images"), "Push images".to_owned()),
            OperatorWork::ManageRegistry(work) => {
                let (name, title) = work.task.names();
                (format!("{stage}/{name}"), title.to_owned())
            }
            OperatorWork::Application(action) => (action.id.clone(), action.title.clone()),
            OperatorWork::Probe(_) => (format!("{stage}/network"), super::probe::TITLE.to_owned()),
            OperatorWork::KeepFile { path, .. } => (format!("{stage}/keep-file"), format!("Keep {}", path.display())),
        };
        let host = OPERATOR.to_owned();
        self.events.emit(Event::StepStarted { host: host.clone(), step: step.clone(), title: title.clone() });
        if let OperatorWork::Probe(probe) = work {
            let done = self.probe(&step, probe, &shared.left_out).await;
            return reporter.end(host, OPERATOR, &step, 0, done.map(|()| ChangedParts::default())).await;
        }
        let done = self.operator.perform(work, shared.progress.part(self.most_pushed(work))).await.map_err(|error| {
            let mut failure = StepFailure::new(None, &step, &title, "");
            failure.source = Some(Box::new(error));
            failure
        });
        reporter.end(host, OPERATOR, &step, 0, done.map(ChangedParts::counted)).await
    }
}
