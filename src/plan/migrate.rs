//! The plan of `kk cri migrate`.

use std::time::Duration;

use super::stages::Stages;
use super::{Plan, create};
use crate::cluster::{Cluster, Host, Role};
use crate::install::drain::{self, Goal};
use crate::install::runtime::{self, migrate};
use crate::install::{Inputs, InstallError, nodes};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NodesToMigrate {
    All,
    ControlPlanes,
    Workers,
}

impl NodesToMigrate {
    /// Returns the selected nodes, control planes first.
    pub fn nodes(self, cluster: &Cluster) -> Vec<&Host> {
        let is_control_plane = |host: &&Host| cluster.has_role(&host.name, Role::ControlPlane);
        let (first, then): (Vec<&Host>, Vec<&Host>) = cluster.nodes().into_iter().partition(is_control_plane);
        match self {
            Self::All => first.into_iter().chain(then).collect(),
            Self::ControlPlanes => first,
            Self::Workers => then,
        }
    }
}

/// Migrates nodes from Docker to containerd one at a time. Each is drained, and uncordoned before the next one starts.
///
/// Every node is in the plan regardless of its runtime, because a node whose migration was interrupted reports neither.
pub fn migrate(inputs: &Inputs, which: NodesToMigrate, drain: Duration, force: bool) -> Result<Plan, InstallError> {
    let (cluster, goal) = (inputs.cluster, Goal::Runtime("containerd"));
    let lead = &inputs.first_control_plane()?.name;
    let mut stages = Stages::in_sequence();
    for host in which.nodes(cluster) {
        let name = &host.name;
        stages
            .stage(format!("drain-{name}"), format!("Drain {name}"))
            .on(lead, [drain::drain_for(name, goal, drain, force)]);
        let mut steps = vec![migrate::leave_docker(cluster)];
        steps.extend(runtime::install(inputs, host)?);
        steps.push(runtime::mirrors(inputs)?);
        steps.push(runtime::pull(&create::images_of(inputs, host)?));
        steps.push(migrate::kubelet(inputs, host)?);
        stages.stage(format!("node-{name}"), format!("Move {name} to containerd")).on(name, steps);
        stages
            .stage(format!("back-{name}"), format!("Uncordon {name}"))
            .on(lead, [drain::uncordon_when_ready(name, goal), migrate::recorded(name)]);
    }
    stages.stage("ready", "Wait for the cluster").on(lead, [nodes::ready(inputs)?]);
    super::create::probe(&mut stages, inputs, &[]);
    Ok(stages.plan(cluster))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::plan::tests::cluster;

    #[test]
    fn control_planes_go_first() {
        let cluster = cluster();
        let names =
            |which: NodesToMigrate| which.nodes(&cluster).iter().map(|host| host.name.as_str()).collect::<Vec<_>>();
        assert_eq!(names(NodesToMigrate::All), ["node1", "node2", "node3", "node4"]);
        assert_eq!(names(NodesToMigrate::Workers), ["node4"]);
    }
}
