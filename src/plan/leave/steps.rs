//! The plan of `kk delete node`.

use super::Leaving;
use crate::cluster::{Cluster, Role};
use crate::host::{Clearing, Step};
use crate::install::etcd::membership;
use crate::install::kubernetes::{self, running_settings};
use crate::install::{InstallError, drain, endpoint, nodes, os, remove};
use crate::plan::stages::{StageId, Stages};
use crate::plan::{Order, Plan, renew};

/// Drains the node, removes it from etcd and Kubernetes, cleans the host, and updates all other hosts. They get the cluster file without
/// the host, so that a create with that file changes nothing.
///
/// The stages run in sequence. Every step is idempotent, so the same command resumes an interrupted run.
pub fn leave(leaving: &Leaving) -> Result<Plan, InstallError> {
    let (before, name) = (leaving.cluster, leaving.name);
    let after = before.without(name);
    let unknown = || InstallError::UnknownHost { host: name.to_owned() };
    let host = before.host(name).ok_or_else(unknown)?;
    let is_node = before.has_node(name);
    let [was_control_plane, was_member] = [Role::ControlPlane, Role::Etcd].map(|role| before.has_role(name, role));
    let mut stages = Stages::in_sequence();

    // Hosts that reach the API only through this control plane switch to another one before it stops. If it is already gone, they switch
    // before the first API call.
    let led_there = was_control_plane && before.endpoint_address() == host.internal_ipv4();
    if led_there && leaving.gone {
        endpoint_elsewhere(&mut stages, &after);
    }
    if is_node && !leaving.gone {
        let step = drain::drain(name, leaving.drain, leaving.force);
        stages.stage("drain", "Drain the node").on(leaving.lead, [step]);
    }
    if was_member && !leaving.gone {
        stages
            .stage("begin", "Record that the host is being cleared")
            .on(name, [remove::mark_clearing(Clearing::Node)]);
    }
    if let Some(etcd) = leaving.etcd.filter(|_| was_member) {
        stages.stage("etcd", "Remove the host from etcd").on(&etcd.via, [membership::remove(before, host)]);
    }
    if is_node && !leaving.gone {
        stages.stage("kubelet", "Stop the kubelet").on(name, [remove::kubelet()]);
    }
    if is_node {
        stages.stage("node", "Remove the node from the cluster").on(leaving.lead, [nodes::forget(name)]);
    }
    if led_there && !leaving.gone {
        endpoint_elsewhere(&mut stages, &after);
    }
    if !leaving.gone {
        let mut steps = Vec::new();
        steps.extend(is_node.then(|| remove::kubernetes(before)));
        steps.extend(was_member.then(|| remove::etcd(before, false)));
        steps.push(remove::system(before, host, true));
        stages.stage("clean", "Clean up the host").on(name, steps);
    }
    if was_member {
        stages
            .stage("etcd-follow", "Save the list of etcd members")
            .try_each(after.etcd_hosts(), |host| membership::follow(&after, leaving.templates, host).map(Some))?;
    }
    if let Some(live) = leaving.live {
        let configuration = running_settings::with_hosts(&after, live);
        if was_member {
            stages
                .stage("control-planes", "Update control planes")
                .order(Order::OneByOne)
                .try_each(after.control_planes(), |host| {
                    running_settings::control_plane(&after, host, &configuration).map(Some)
                })?;
        }
        stages
            .stage("configuration", "Save kubeadm's configuration")
            .on(leaving.lead, running_settings::records(live, &configuration, None)?);
    }
    if was_control_plane && after.spec.kubernetes.auto_renew_certs {
        // Each control plane's renewal hour depends on its position among them.
        stages.stage("auto-renew", "Configure certificate renewal").try_each(after.control_planes(), |host| {
            kubernetes::auto_renew(&after, leaving.templates, host).map(Some)
        })?;
    }
    if was_control_plane {
        stages
            .stage("balancers", "Update load balancers")
            .order(Order::OneByOne)
            .try_each(after.nodes(), |host| endpoint::follow(&after, leaving.templates, host))?;
    }
    stages.stage("hosts", "Remove the host's name").each(&after.spec.hosts, |host| {
        let parts = [Some(os::etc_hosts::all(&after)), endpoint::after_join(&after, host)];
        let rules = leaving.firewalls.get(&host.name).map(|firewall| firewall.parts(&after, host));
        [step_of_endpoint(parts.into_iter().flatten().chain(rules.unwrap_or_default()).collect())]
    });
    renew::kubeconfig(&mut stages, leaving.kubeconfig.clone(), StageId::default());
    Ok(stages.plan(before))
}

fn step_of_endpoint(parts: Vec<crate::host::Part>) -> Step {
    Step::new("os/hosts", "Update /etc/hosts", parts)
}

/// Points all remaining hosts to a remaining control plane.
fn endpoint_elsewhere(stages: &mut Stages, after: &Cluster) {
    stages
        .stage("endpoint", "Point hosts to another control plane")
        .each(&after.spec.hosts, |host| endpoint::after_join(after, host).map(|part| step_of_endpoint(vec![part])));
}
