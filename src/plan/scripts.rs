//! User scripts that run before and after everything else.

use super::{Order, Plan, Stage, Task};
use crate::cluster::{Cluster, Host};
use crate::install::scripts::{PreparedScript, ran};

/// The scripts of a cluster file, by when they run.
#[derive(Clone, Debug, Default)]
pub struct Scripts {
    pub pre_install: Vec<PreparedScript>,
    pub post_cluster_install: Vec<PreparedScript>,
    pub post_install: Vec<PreparedScript>,
}

/// Prepends scripts to a plan, to run in sequence.
pub fn scripts_before(plan: &mut Plan, cluster: &Cluster, scripts: &[PreparedScript]) {
    let rest = std::mem::take(&mut plan.stages);
    scripts.iter().for_each(|script| append(plan, run(cluster, script)));
    let last = plan.stages.last().map(|stage| stage.name.clone());
    plan.stages.extend(rest.into_iter().map(|mut stage| {
        stage.after.extend(last.clone());
        stage
    }));
}

/// Appends scripts to a plan, to run in sequence.
pub fn scripts_after(plan: &mut Plan, cluster: &Cluster, scripts: &[PreparedScript]) {
    // If the API server does not respond yet, another plan follows.
    if plan.stages.iter().any(|stage| stage.name == "ready") {
        scripts.iter().for_each(|script| append(plan, run(cluster, script)));
    }
}

/// Adds a stage that waits for the last one.
pub(super) fn append(plan: &mut Plan, mut stage: Stage) {
    stage.after.extend(plan.stages.last().map(|last| last.name.clone()));
    plan.stages.push(stage);
}

/// Returns the stage that runs a script on its hosts.
pub(super) fn run(cluster: &Cluster, prepared: &PreparedScript) -> Stage {
    let task = |host: &Host| Task::Host { host: host.name.clone(), steps: vec![ran(prepared)] };
    Stage {
        name: format!("script-{}", prepared.id),
        title: format!("Run the script {}", prepared.script.name),
        after: Vec::new(),
        order: Order::Parallel,
        tasks: hosts(cluster, &prepared.script.role).into_iter().map(task).collect(),
    }
}

/// Returns the hosts of a role group, or all hosts if none is named.
fn hosts<'a>(cluster: &'a Cluster, role: &str) -> Vec<&'a Host> {
    let members = cluster.spec.role_groups.0.get(role);
    let belongs = |host: &&Host| role.is_empty() || members.is_some_and(|members| members.contains(&host.name));
    cluster.spec.hosts.iter().filter(belongs).collect()
}
