//! The first plan of `kk move`: brings an unreachable cluster back up at the new addresses of its hosts.

use super::create::{etcd, install_etcd, systems};
use super::endpoint::endpoint;
use super::stages::{StageId, Stages, task};
use super::{Order, Plan};
use crate::cluster::Host;
use crate::install::etcd::moved::{self, EtcdMove, FirstMember};
use crate::install::etcd::start_moved;
use crate::install::{Inputs, InstallError, kubernetes};

/// Updates names and etcd first, then kubeadm's files on nodes, then the API endpoint. Everything else follows as in an installation, once
/// the API server responds.
///
/// `inputs` must list the hosts of `way.again` as not yet joined to etcd. `aside` is the name under which their old data is kept.
pub fn moved(inputs: &Inputs, way: Option<&EtcdMove>, aside: &str) -> Result<Plan, InstallError> {
    let (cluster, mut stages) = (inputs.cluster, Stages::default());
    let all: Vec<&Host> = cluster.spec.hosts.iter().collect();
    let nodes: Vec<&Host> = cluster.nodes().into_iter().filter(|host| inputs.is_node(host)).collect();
    let names = systems(&mut stages, inputs, &all)?;
    let mut ready = install_etcd(&mut stages, inputs)?;
    if let Some(way) = way {
        ready = etcd_goes_on(&mut stages, inputs, way, aside, &[names, ready])?;
    }
    let etcd = etcd(&mut stages, inputs, ready)?;
    let addresses = stages
        .stage("addresses", "Give Kubernetes the new addresses")
        .after(&[names, etcd.started, etcd.joined, etcd.followed])
        .try_each(nodes.iter().copied(), |host| kubernetes::moved(inputs, host).map(Some))?;
    let endpoint = endpoint(&mut stages, inputs, &nodes, &[addresses], Order::Parallel)?;
    stages
        .stage("api", "Wait for the API")
        .after(&[endpoint])
        .on(&inputs.first_control_plane()?.name, Some(kubernetes::answers()));
    Ok(stages.plan(cluster))
}

/// Moves the existing etcd members to the cluster file's addresses, so that the others can join them.
fn etcd_goes_on(
    stages: &mut Stages,
    inputs: &Inputs,
    way: &EtcdMove,
    aside: &str,
    after: &[StageId],
) -> Result<StageId, InstallError> {
    let (cluster, lead) = (inputs.cluster, way.lead);
    let first = stages.stage("etcd-moved", "Start etcd at its new address").after(after);
    let mut tasks = vec![task(lead, [moved::go_on(cluster, lead, way.begin)])];
    if way.begin == FirstMember::Answers {
        // One at a time, so that quorum is never lost.
        for host in &way.moved {
            tasks.push(task(lead, [moved::tell(cluster, host)]));
            tasks.push(task(host, [start_moved(inputs, host)?]));
        }
    }
    let gone_on = first.order(Order::OneByOne).tasks(tasks);
    let again = way.again.iter().copied();
    let left = stages
        .stage("etcd-again", "Prepare the other members to join etcd again")
        .after(&[gone_on])
        .each(again, |_| [moved::leave_behind(cluster, aside)]);
    Ok(if way.again.is_empty() { gone_on } else { left })
}
