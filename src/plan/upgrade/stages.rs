//! The plans of one hop. Each stage waits for the previous one, so only one host is in transition at a time.

use std::collections::BTreeSet;

use super::UpgradeHop;
use crate::cluster::{Cluster, Host, Role};
use crate::host::Step;
use crate::install::drain::Goal;
use crate::install::{Inputs, InstallError, concerns, dns, drain, etcd, kubernetes, network, nodes, registry, runtime};
use crate::plan::endpoint::endpoint;
use crate::plan::stages::Stages;
use crate::plan::{Order, Plan, create};

/// Plans the non-disruptive part: pushes the release's images to the registry, and has every node pull its own.
pub fn place(hop: &UpgradeHop) -> Result<Plan, InstallError> {
    let inputs = hop.inputs;
    let cluster = inputs.cluster;
    let mut stages = Stages::in_sequence();
    create::systems(&mut stages, inputs, &cluster.spec.hosts.iter().collect::<Vec<_>>())?;
    create::exporters(&mut stages, inputs)?;
    stages
        .stage("registry", "Install the registry")
        .order(Order::OneByOne)
        .try_each(cluster.registry_hosts(), |host| registry::install(inputs, host))?;
    stages.stage("accounts", "Create projects and accounts in the registry").operator(create::prepare_harbor(inputs)?);
    let work = if hop.push_images { create::push_images(inputs)? } else { Vec::new() };
    stages.stage("push", "Push images to the registry").operator(work);
    stages.stage("replication", "Set up replication between both Harbors").operator(create::replicate_harbor(inputs));
    let mirrors = runtime::mirrors(inputs)?;
    stages.stage("mirrors", "Configure nodes to pull from the registry").each(cluster.nodes(), |_| [mirrors.clone()]);
    stages.stage("images", "Pull images").try_each(cluster.nodes(), |host| {
        let mut images = create::images_of(inputs, host)?;
        for needed in concerns::images_of_any(cluster) {
            images.push(create::image_of(inputs, &needed)?);
        }
        Ok([runtime::pull(&images)])
    })?;
    Ok(stages.plan(cluster))
}

/// Plans the hop itself: etcd, control planes one by one, addons, workers in batches, then cluster-wide steps.
pub fn hop(hop: &UpgradeHop) -> Result<Plan, InstallError> {
    let inputs = hop.inputs;
    let cluster = inputs.cluster;
    let lead = inputs.first_control_plane()?;
    let mut stages = Stages::in_sequence();
    stages
        .stage("dns-service", "Give CoreDNS the address that kubelets name")
        .on(&lead.name, hop.live.and_then(|live| kubernetes::running_settings::dns_service(cluster, live)));
    let target = inputs.inventory.versions("etcd").last().copied();
    let way = hop.etcd_through.iter().map(String::as_str).chain(target);
    let mut leaving =
        way.map(|version| leaving_v2(inputs, version)).find(|hosts| !hosts.is_empty()).unwrap_or_default();
    for version in hop.etcd_through {
        if !leaving_v2(inputs, version).is_empty() {
            check_v2(&mut stages, cluster, std::mem::take(&mut leaving));
        }
        stages
            .stage(format!("etcd-{version}"), format!("Upgrade etcd to {version}, an intermediate release"))
            .order(Order::OneByOne)
            .try_each(cluster.etcd_hosts(), |host| etcd::go_through(inputs, host, version))?;
    }
    check_v2(&mut stages, cluster, leaving);
    stages
        .stage("etcd", "Upgrade etcd")
        .order(Order::OneByOne)
        .try_each(cluster.etcd_hosts(), |host| Ok([etcd::install(inputs, host)?, etcd::start(inputs, host)?]))?;
    let others = cluster.control_planes().into_iter().filter(|host| host.name != lead.name);
    for host in [lead].into_iter().chain(others) {
        let name = &host.name;
        let step = match host.name == lead.name {
            true => kubernetes::upgrade::first_control_plane(inputs, host)?,
            false => kubernetes::upgrade::node(inputs, host)?,
        };
        stages.stage(format!("control-plane-{name}"), format!("Upgrade the control plane on {name}")).on(name, [step]);
        batch(&mut stages, hop, lead, &[host], &|host| node_steps(inputs, host))?;
        stages
            .stage(format!("settled-{name}"), format!("Wait for the control plane on {name}"))
            .on(name, [kubernetes::upgrade::settled(inputs, host)]);
    }
    stages.stage("addons", "Upgrade CoreDNS and kube-proxy").on(&lead.name, [kubernetes::upgrade::addons(inputs)?]);
    let workers: Vec<&Host> =
        cluster.nodes().into_iter().filter(|host| !cluster.has_role(&host.name, Role::ControlPlane)).collect();
    for hosts in workers.chunks(hop.max_unavailable.max(1)) {
        batch(&mut stages, hop, lead, hosts, &|host| {
            let mut steps = vec![kubernetes::upgrade::node(inputs, host)?];
            steps.extend(node_steps(inputs, host)?);
            Ok(steps)
        })?;
    }
    stages.stage("network", "Apply the network plugin").on(&lead.name, network::apply(inputs)?);
    stages
        .stage("dns", "Configure CoreDNS for the site")
        .on(&lead.name, dns::configured(&Inputs { live: hop.live, ..*inputs })?);
    endpoint(&mut stages, inputs, &cluster.nodes(), &[], Order::OneByOne)?;
    stages.stage("labels", "Label nodes").on(&lead.name, kubernetes::running_settings::mark(inputs));
    stages
        .stage("balancers", "Wait for the load balancers of workers")
        .on(&lead.name, (!workers.is_empty()).then(|| kubernetes::upgrade::balancers_settled(&workers)));
    stages.stage("ready", "Wait for the cluster").on(&lead.name, [nodes::ready(inputs)?]);
    create::probe(&mut stages, inputs, &[]);
    Ok(stages.plan(cluster))
}

/// Returns the members that, with this version, leave the last etcd minor version that has the v2 API.
fn leaving_v2<'a>(inputs: &Inputs<'a>, version: &str) -> Vec<&'a Host> {
    let leaves = |host: &&Host| {
        let running = inputs.hosts.get(&host.name).and_then(|found| found.etcd_version.as_deref());
        running.is_some_and(|running| etcd::path::leaves_v2(running, version))
    };
    inputs.cluster.etcd_hosts().into_iter().filter(leaves).collect()
}

/// Checks all these members before the first is upgraded, because there is no rollback.
fn check_v2(stages: &mut Stages, cluster: &Cluster, members: Vec<&Host>) {
    stages
        .stage("etcd-v2-data", "Check etcd for data that the new release refuses")
        .each(members, |_| [etcd::without_v2_data(cluster)]);
}

/// Cordons the skipped hosts while the others are upgraded.
pub fn set_aside(cluster: &Cluster, lead: &str, left_out: &BTreeSet<String>) -> Plan {
    let mut stages = Stages::in_sequence();
    stages
        .stage("set-aside", "Cordon hosts that are left out")
        .on(lead, left_out.iter().map(|host| drain::cordon_left_out(host)));
    stages.plan(cluster)
}

/// Uncordons the nodes that were drained but not upgraded.
pub fn put_back(cluster: &Cluster, lead: &str) -> Plan {
    let version = &cluster.spec.kubernetes.version;
    let mut stages = Stages::in_sequence();
    let steps = cluster.nodes().into_iter().map(|host| drain::uncordon_rest(&host.name, version));
    stages.stage("put-back", "Uncordon nodes").on(lead, steps);
    stages.plan(cluster)
}

/// Returns the steps that run on a node while it is drained.
fn node_steps(inputs: &Inputs, host: &Host) -> Result<Vec<Step>, InstallError> {
    let mut steps = runtime::install(inputs, host)?;
    steps.push(kubernetes::upgrade::kubelet(inputs, host)?);
    Ok(steps)
}

/// Drains these nodes, upgrades them in parallel, and uncordons them when they are Ready.
fn batch(
    stages: &mut Stages,
    hop: &UpgradeHop,
    lead: &Host,
    hosts: &[&Host],
    steps: &dyn Fn(&Host) -> Result<Vec<Step>, InstallError>,
) -> Result<(), InstallError> {
    let goal = Goal::Release(&hop.inputs.cluster.spec.kubernetes.version);
    let names: Vec<&str> = hosts.iter().map(|host| host.name.as_str()).collect();
    let (id, names) = (names.join("-"), names.join(", "));
    let on_lead = |step: &dyn Fn(&str) -> Step| hosts.iter().map(|host| step(&host.name)).collect::<Vec<_>>();
    stages
        .stage(format!("drain-{id}"), format!("Drain {names}"))
        .on(&lead.name, on_lead(&|node| drain::drain_for(node, goal, hop.drain, hop.force)));
    stages.stage(format!("node-{id}"), format!("Upgrade {names}")).try_each(hosts.iter().copied(), steps)?;
    stages
        .stage(format!("back-{id}"), format!("Uncordon {names}"))
        .on(&lead.name, on_lead(&|node| drain::uncordon_when_ready(node, goal)));
    Ok(())
}
