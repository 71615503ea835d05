//! Builds the stages of a plan.
//!
//! A stage depends on others by the [`StageId`] returned when they were added, so a misspelled dependency does not compile. A stage without
//! work is omitted, and so are dependencies on it.

use super::{OperatorWork, Order, Plan, Stage, Task};
use crate::cluster::{Cluster, Host};
use crate::host::Step;
use crate::install::InstallError;

/// The ID of an added stage. The default value means a stage without work.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct StageId(Option<usize>);

/// The stages of a plan, in the order in which they were added.
#[derive(Default)]
pub(super) struct Stages {
    stages: Vec<Stage>,
    in_sequence: bool,
}

impl Stages {
    /// Creates a builder in which each stage waits for the previous one, for work that must not overlap on live hosts.
    pub fn in_sequence() -> Self {
        Self { stages: Vec::new(), in_sequence: true }
    }

    /// Starts a stage. The [`StageDraft`] method that sets its work also adds it.
    pub fn stage(&mut self, name: impl Into<String>, title: impl Into<String>) -> StageDraft<'_> {
        let before = self.stages.last().filter(|_| self.in_sequence);
        let after = before.map(|stage| stage.name.clone()).into_iter().collect();
        let stage = Stage { name: name.into(), title: title.into(), after, order: Order::Parallel, tasks: Vec::new() };
        StageDraft { stages: self, stage }
    }

    /// Turns the stages into a plan for the cluster.
    pub fn plan(self, cluster: &Cluster) -> Plan {
        Plan { cluster: cluster.name.clone(), stages: self.stages }
    }
}

/// A stage that has no work yet.
#[must_use = "a stage is added once its work is named"]
pub(super) struct StageDraft<'a> {
    stages: &'a mut Stages,
    stage: Stage,
}

impl StageDraft<'_> {
    /// The stage begins when these are done on all their hosts.
    pub fn after(mut self, stages: &[StageId]) -> Self {
        let names = stages.iter().filter_map(|id| self.stages.stages.get(id.0?)).map(|stage| stage.name.clone());
        self.stage.after.extend(names);
        self
    }

    /// Sets the order in which hosts run the stage. The default is in parallel.
    pub fn order(mut self, order: Order) -> Self {
        self.stage.order = order;
        self
    }

    /// Steps on each of these hosts. A host without steps is left out.
    pub fn each<'h, S: IntoIterator<Item = Step>>(
        self,
        hosts: impl IntoIterator<Item = &'h Host>,
        steps: impl Fn(&'h Host) -> S,
    ) -> StageId {
        let tasks = hosts.into_iter().map(|host| task(host, steps(host))).collect();
        self.tasks(tasks)
    }

    /// Like `each`, for steps whose construction can fail.
    pub fn try_each<'h, S: IntoIterator<Item = Step>>(
        self,
        hosts: impl IntoIterator<Item = &'h Host>,
        steps: impl Fn(&'h Host) -> Result<S, InstallError>,
    ) -> Result<StageId, InstallError> {
        let tasks = hosts.into_iter().map(|host| Ok(task(host, steps(host)?)));
        let tasks = tasks.collect::<Result<_, InstallError>>()?;
        Ok(self.tasks(tasks))
    }

    /// Steps on one host.
    pub fn on(self, host: &str, steps: impl IntoIterator<Item = Step>) -> StageId {
        self.tasks(vec![Task::Host { host: host.to_owned(), steps: steps.into_iter().collect() }])
    }

    /// Adds work on the operator's machine, if there is any.
    pub fn operator(self, work: impl IntoIterator<Item = OperatorWork>) -> StageId {
        self.tasks(work.into_iter().map(Task::Operator).collect())
    }

    /// Adds the stage with these tasks. Steps without parts have nothing to do, and are left out.
    pub fn tasks(mut self, mut tasks: Vec<Task>) -> StageId {
        for task in &mut tasks {
            if let Task::Host { steps, .. } = task {
                steps.retain(|step| !step.parts.is_empty());
            }
        }
        tasks.retain(|task| !matches!(task, Task::Host { steps, .. } if steps.is_empty()));
        if tasks.is_empty() {
            return StageId::default();
        }
        self.stage.tasks = tasks;
        self.stages.stages.push(self.stage);
        StageId(Some(self.stages.stages.len() - 1))
    }
}

/// Steps on one host.
pub(super) fn task(host: &Host, steps: impl IntoIterator<Item = Step>) -> Task {
    Task::Host { host: host.name.clone(), steps: steps.into_iter().collect() }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::host::part::Part;
    use crate::plan::tests::cluster;

    fn step() -> Option<Step> {
        Some(Step::new("x/y", "Do it", vec![Part::command("Do it", "false", "true")]))
    }

    fn after(plan: &Plan) -> Vec<(&str, Vec<&str>)> {
        plan.stages.iter().map(|stage| (&*stage.name, stage.after.iter().map(String::as_str).collect())).collect()
    }

    #[test]
    fn nobody_waits_for_a_stage_without_work() {
        let cluster = cluster();
        let mut stages = Stages::default();
        let first = stages.stage("first", "First").on("node1", step());
        let empty = stages.stage("empty", "Empty").after(&[first]).each(cluster.nodes(), |_| None);
        let none = stages.stage("none", "None").operator(None);
        let partless = || Step::new("x/z", "Nothing", Vec::new());
        stages.stage("partless", "Nothing").each(cluster.nodes(), |_| [partless(), partless()]);
        stages.stage("last", "Last").after(&[first, empty, none, StageId::default()]).on("node1", step());
        assert_eq!(after(&stages.plan(&cluster)), [("first", vec![]), ("last", vec!["first"])]);
    }

    #[test]
    fn in_sequence_each_waits_for_the_one_before() {
        let cluster = cluster();
        let mut stages = Stages::in_sequence();
        stages.stage("a", "A").on("node1", step());
        stages.stage("b", "B").on("node1", None);
        stages.stage("c", "C").order(Order::OneByOne).each(cluster.nodes(), |_| step());
        assert_eq!(after(&stages.plan(&cluster)), [("a", vec![]), ("c", vec!["a"])]);
    }
}
