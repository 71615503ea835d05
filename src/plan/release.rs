//! Helm releases, at the end of an installation.

use std::collections::BTreeSet;

use super::scripts::{append, run};
use super::stages::Stages;
use super::{Order, Plan, Stage, Task};
use crate::cluster::{Cluster, Implied};
use crate::host::Step;
use crate::install::release::{self, Release};
use crate::install::{Inputs, InstallError};

/// Adds a stage per release to an installation plan, in sequence, because an addon may depend on the previous one. First removes monitoring
/// and logging if the cluster file no longer enables them.
pub fn release(plan: &mut Plan, inputs: &Inputs, releases: &[Release]) -> Result<(), InstallError> {
    // If the API server does not respond yet, this plan ends when it does, and another plan follows.
    if plan.stages.iter().all(|stage| stage.name != "ready") {
        return Ok(());
    }
    let (cluster, lead) = (inputs.cluster, inputs.first_control_plane()?);
    let nothing = BTreeSet::new();
    let there = inputs.live.map_or(&nothing, |live| &live.releases);
    let wanted = Implied::of(&cluster.spec);
    let on_lead = |name: &str, title: String, step: Step| Stage {
        name: format!("release-{name}"),
        title,
        after: Vec::new(),
        order: Order::Parallel,
        tasks: vec![Task::Host { host: lead.name.clone(), steps: vec![step] }],
    };
    for one in [Implied::Logging, Implied::Monitoring].map(Implied::name) {
        if there.contains(one) && wanted.iter().all(|wanted| wanted.name() != one) {
            append(plan, on_lead(one, format!("Remove {one}"), release::removed_if_ours(one)));
        }
    }
    for one in releases {
        one.before.iter().for_each(|script| append(plan, run(cluster, script)));
        append(plan, on_lead(&one.key, format!("Install {}", one.name), release::install(inputs, lead, one)?));
        one.after.iter().for_each(|script| append(plan, run(cluster, script)));
    }
    if cluster.spec.network.plugin.is_addon() {
        let mut stages = Stages::default();
        super::create::probe(&mut stages, inputs, &[]);
        stages.plan(cluster).stages.into_iter().for_each(|stage| append(plan, stage));
    }
    Ok(())
}

/// Plans only what addons need (their images in the registry, and a ready cluster), then the releases.
pub fn addons(inputs: &Inputs, push_images: bool, releases: &[Release]) -> Result<Plan, InstallError> {
    let mut plan = super::create(inputs, push_images)?;
    plan.only(&["accounts", "push", "replication", "ready"]);
    release(&mut plan, inputs, releases)?;
    Ok(plan)
}

/// A plan of one step on the control plane.
pub fn on_control_plane(cluster: &Cluster, lead: &str, step: Step) -> Plan {
    let (name, title) = ("release".to_owned(), step.title.clone());
    let tasks = vec![Task::Host { host: lead.to_owned(), steps: vec![step] }];
    let stage = Stage { name, title, after: Vec::new(), order: Order::Parallel, tasks };
    Plan { cluster: cluster.name.clone(), stages: vec![stage] }
}
