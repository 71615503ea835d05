//! The plans of an installation: the steps for each host, and their dependencies. [`create`] is the full plan. [`init_os`] and
//! [`init_registry`] are its first stages, which a later installation finds already done.

use super::endpoint::endpoint;
use super::settings::settings;
use super::stages::{StageId, Stages, task};
use super::{ManageRegistry, OperatorWork, Order, Plan, PushImages, RegistryTask};
use crate::cluster::{Host, Role};
use crate::install::etcd::{self, members, membership};
use crate::install::needed::Needed;
use crate::install::{
    Inputs, InstallError, concerns, dns, exporter, kubernetes, network, nodes, os, packages, registry, runtime,
};

/// The stages of `kk create cluster` and `kk add nodes`, from bare hosts to a ready cluster.
///
/// The registry and its images come before everything that pulls; hosts get their binaries meanwhile. In an existing cluster, the changes
/// that new hosts require on the others are made one host at a time, and each must respond before the next.
pub fn create(inputs: &Inputs, push_images: bool) -> Result<Plan, InstallError> {
    let mut stages = Stages::default();
    let cluster = inputs.cluster;
    let (all, members) = (cluster.spec.hosts.iter().collect::<Vec<_>>(), cluster.nodes());
    let first = inputs.first_control_plane()?;
    let others = || members.iter().copied().filter(|host| host.name != first.name);
    let nodes = || members.iter().copied();

    systems(&mut stages, inputs, &all)?;
    exporters(&mut stages, inputs)?;
    let images = registries(&mut stages, inputs, push_images)?;
    stages
        .stage("runtime", "Install the container runtime")
        .try_each(nodes(), |host| runtime::install(inputs, host))?;
    let installed = install_etcd(&mut stages, inputs)?;
    let etcd = etcd(&mut stages, inputs, installed)?;
    stages
        .stage("binaries", "Install Kubernetes")
        .try_each(nodes(), |host| kubernetes::install(inputs, host).map(Some))?;
    let mirrors = runtime::mirrors(inputs)?;
    stages
        .stage("mirrors", "Configure nodes to pull from the registry")
        .after(&[images.registry, images.accounts])
        .each(nodes(), |_| [mirrors.clone()]);
    stages
        .stage("images", "Pull images")
        .after(&[images.registry, images.pushed])
        .try_each(nodes(), |host| Ok(Some(runtime::pull(&images_of(inputs, host)?))))?;
    let init = stages
        .stage("init", "Initialise Kubernetes")
        .after(&[etcd.started, etcd.joined, etcd.followed])
        .try_each([first], |host| kubernetes::initialise(inputs, host).map(Some))?;
    if inputs.is_silent() {
        return wait_for_api(stages, inputs, init);
    }
    let standing = cluster.control_planes().into_iter().any(|host| inputs.is_node(host));
    let [control_planes, records] = settings(&mut stages, inputs, init)?;
    let network =
        stages.stage("network", "Apply the network plugin").after(&[init]).on(&first.name, network::apply(inputs)?);
    let dns =
        stages.stage("dns", "Configure CoreDNS for the site").after(&[init]).on(&first.name, dns::configured(inputs)?);
    let (mut forgotten, mut token) = (StageId::default(), StageId::default());
    if others().any(|host| !inputs.is_node(host)) {
        forgotten = stages
            .stage("forget", "Remove half-joined nodes")
            .after(&[init])
            .on(&first.name, kubernetes::forget_half_joined(inputs));
        token = stages
            .stage("token", "Create the bootstrap token")
            .after(&[init])
            .on(&first.name, Some(kubernetes::token(inputs)));
    }
    let joined = stages
        .stage("join", "Join the cluster")
        .after(&[init, control_planes, records, forgotten, token])
        .try_each(others(), |host| kubernetes::join(inputs, host).map(Some))?;
    stages
        .stage("auto-renew", "Configure certificate renewal")
        .after(&[init, joined])
        .try_each(cluster.control_planes(), |host| kubernetes::auto_renew(cluster, inputs.templates, host).map(Some))?;
    // If the file's first control plane has only just joined, hosts that are not nodes are also pointed to it.
    let moved = cluster.control_planes().first().is_some_and(|host| host.name != first.name);
    let grows = standing && nodes().any(|host| !inputs.is_node(host));
    let order = if grows { Order::OneByOne } else { Order::Parallel };
    let endpoint = endpoint(&mut stages, inputs, if moved { &all } else { &members }, &[init, joined], order)?;
    stages
        .stage("etcd-backup", "Schedule snapshots of etcd")
        .after(&[etcd.started, etcd.followed])
        .try_each(cluster.etcd_hosts(), |_| etcd::schedule(inputs).map(Some))?;
    stages.stage("labels", "Label nodes").after(&[joined]).on(&first.name, kubernetes::running_settings::mark(inputs));
    let ready = stages
        .stage("ready", "Wait for the cluster")
        .after(&[endpoint, network])
        .on(&first.name, Some(nodes::ready(inputs)?));
    // A network plugin that is an addon comes later, and the probe after it.
    if !cluster.spec.network.plugin.is_addon() {
        probe(&mut stages, inputs, &[ready, dns]);
    }
    Ok(stages.plan(cluster))
}

/// Adds the probe that verifies that the cluster works for pods.
pub(super) fn probe(stages: &mut Stages, inputs: &Inputs, after: &[StageId]) {
    let arch = |host: &Host| inputs.hosts.get(&host.name).map(|found| found.arch.clone());
    let probe = network::probe(inputs.cluster, Some(inputs.inventory), arch);
    stages.stage("probe", "Check the pod network").after(after).operator([OperatorWork::Probe(probe)]);
}

/// Ends the plan early for a running cluster whose API server does not respond, because the remaining stages depend on its responses.
fn wait_for_api(mut stages: Stages, inputs: &Inputs, init: StageId) -> Result<Plan, InstallError> {
    let nodes: Vec<&Host> = inputs.cluster.nodes().into_iter().filter(|host| inputs.is_node(host)).collect();
    let endpoint = endpoint(&mut stages, inputs, &nodes, &[init], Order::Parallel)?;
    stages
        .stage("api", "Wait for the API")
        .after(&[endpoint])
        .on(&inputs.first_control_plane()?.name, Some(kubernetes::answers()));
    Ok(stages.plan(inputs.cluster))
}

/// Returns the images that a node needs immediately, by their names in the bundle.
pub(super) fn images_of(inputs: &Inputs, host: &Host) -> Result<Vec<String>, InstallError> {
    concerns::images_of(inputs.cluster, host).iter().map(|needed| image_of(inputs, needed)).collect()
}

/// Returns the bundle's name for a needed image.
pub(super) fn image_of(inputs: &Inputs, needed: &Needed) -> Result<String, InstallError> {
    let found = needed.in_bundle(inputs.inventory);
    found.ok_or_else(|| InstallError::MissingImage { reference: needed.describe() })
}

/// Pushes all images of the bundle to the cluster file's registry.
pub(super) fn push_images(inputs: &Inputs) -> Result<Vec<OperatorWork>, InstallError> {
    let images = registry::all_places(inputs.cluster, &inputs.inventory.images)?;
    let instances = registry::instances(inputs.cluster, inputs.registry, inputs.keys).into_iter();
    let push = instances.map(|registry::Instance { access, runs_on }| {
        let images = images.clone();
        OperatorWork::PushImages(Box::new(PushImages { registry: access, runs_on, images, every_blob: false }))
    });
    Ok(push.collect())
}

/// Sets up each Harbor before the first push or pull.
pub(super) fn prepare_harbor(inputs: &Inputs) -> Result<Vec<OperatorWork>, InstallError> {
    let Inputs { cluster, registry: accounts, keys, .. } = *inputs;
    if accounts.harbor.is_none() {
        return Ok(Vec::new());
    }
    let mut places = Vec::new();
    for image in &inputs.inventory.images {
        places.extend(registry::places(cluster, &image.reference)?);
    }
    registry::harbor::check_projects(cluster, &places)?;
    let wanted = registry::harbor::wanted(cluster, places.iter(), accounts);
    let each = registry::administered(cluster, accounts, keys).into_iter();
    Ok(each.map(|instance| manage(instance, RegistryTask::PrepareHarbor(wanted.clone()))).collect())
}

/// Sets up replication between two Harbors, in both directions.
pub(super) fn replicate_harbor(inputs: &Inputs) -> Vec<OperatorWork> {
    let peers = registry::harbor::peers(inputs.cluster, inputs.registry, inputs.keys).into_iter();
    peers.map(|(instance, peer)| manage(instance, RegistryTask::ReplicateHarbor(peer))).collect()
}

/// A task in one registry.
pub(super) fn manage(instance: registry::Instance, task: RegistryTask) -> OperatorWork {
    let registry::Instance { access, runs_on } = instance;
    OperatorWork::ManageRegistry(Box::new(ManageRegistry { registry: access, runs_on, task }))
}

/// Adds the stage that prepares the operating system of these hosts.
pub(super) fn systems(stages: &mut Stages, inputs: &Inputs, hosts: &[&Host]) -> Result<StageId, InstallError> {
    let names = os::etc_hosts::all(inputs.cluster);
    let installed = stages
        .stage("packages", "Install packages of the operating system")
        .try_each(hosts.iter().copied(), |host| packages::install(inputs, host))?;
    stages
        .stage("os", "Configure operating systems")
        .after(&[installed])
        .try_each(hosts.iter().copied(), |host| os::configure(inputs, &names, host).map(Some))
}

/// Installs the host exporters for monitoring, or removes them if monitoring is disabled.
pub(super) fn exporters(stages: &mut Stages, inputs: &Inputs) -> Result<StageId, InstallError> {
    let wanted = inputs.cluster.spec.monitoring.enabled;
    let title = if wanted { "Install node_exporter" } else { "Remove node_exporter" };
    stages.stage("exporters", title).try_each(&inputs.cluster.spec.hosts, |host| match wanted {
        true => exporter::install(inputs, host).map(Some),
        false => Ok(inputs.found(host)?.exporter.then(exporter::is_gone)),
    })
}

/// The stages that make images available to nodes.
pub(super) struct NodeImages {
    /// Installs the cluster's registry.
    pub registry: StageId,
    /// Creates the accounts of the nodes and the operator.
    pub accounts: StageId,
    /// Pushes the bundle's images to that registry, or to an external one.
    pub pushed: StageId,
}

/// Installs the cluster's registry, and pushes the bundle's images to it or to an external one.
pub(super) fn registries(stages: &mut Stages, inputs: &Inputs, push_images: bool) -> Result<NodeImages, InstallError> {
    let registry = stages
        .stage("registry", "Install the registry")
        .try_each(inputs.cluster.registry_hosts(), |host| registry::install(inputs, host))?;
    let accounts = stages
        .stage("accounts", "Create projects and accounts in the registry")
        .after(&[registry])
        .operator(prepare_harbor(inputs)?);
    let kept = inputs
        .registry
        .harbor
        .as_ref()
        .map(|secrets| OperatorWork::KeepFile { path: secrets.admin_file.clone(), content: secrets.admin.clone() });
    stages.stage("administrator", "Save the password of Harbor's administrator").after(&[accounts]).operator(kept);
    let work = if push_images { self::push_images(inputs)? } else { Vec::new() };
    let pushed = stages.stage("push", "Push images to the registry").after(&[registry, accounts]).operator(work);
    // Runs after the push, which gives both the same images.
    stages
        .stage("replication", "Set up replication between both Harbors")
        .after(&[accounts, pushed])
        .operator(replicate_harbor(inputs));
    Ok(NodeImages { registry, accounts, pushed })
}

/// The etcd stages that other stages depend on.
pub(super) struct EtcdProgress {
    pub started: StageId,
    pub joined: StageId,
    pub followed: StageId,
}

/// Installs etcd without starting it.
pub(super) fn install_etcd(stages: &mut Stages, inputs: &Inputs) -> Result<StageId, InstallError> {
    stages
        .stage("etcd-install", "Install etcd")
        .try_each(inputs.cluster.hosts_of(Role::Etcd), |host| etcd::install(inputs, host).map(Some))
}

/// Starts members together if they need each other for quorum, and one by one if all already run. Then new members join one at a time, each
/// through an existing member, and each healthy before the next.
pub(super) fn etcd(stages: &mut Stages, inputs: &Inputs, installed: StageId) -> Result<EtcdProgress, InstallError> {
    let cluster = inputs.cluster;
    let hosts = cluster.hosts_of(Role::Etcd);
    let members = members::of(inputs);
    let known = members.as_ref().map_or(&hosts, |members| &members.known);
    let all_run = members.as_ref().is_some_and(|members| members.all_run);
    let started = stages
        .stage("etcd", "Start etcd")
        .after(&[installed])
        .order(if all_run { Order::OneByOne } else { Order::Together })
        .try_each(known.iter().copied(), |host| etcd::start(inputs, host).map(Some))?;
    let alone = EtcdProgress { started, joined: StageId::default(), followed: StageId::default() };
    let Some(members) = &members else { return Ok(alone) };
    let Some(via) = members.known.first() else { return Ok(alone) };
    let mut tasks = Vec::new();
    let mut so_far = members.known.clone();
    for host in &members.joining {
        so_far.push(*host);
        tasks.push(task(via, [membership::announce(cluster, host)]));
        tasks.push(task(host, [etcd::start_learner(inputs, host, &so_far)?]));
        tasks.push(task(via, [membership::promote(cluster, host)]));
    }
    let joined =
        stages.stage("etcd-join", "Join etcd").after(&[installed, started]).order(Order::OneByOne).tasks(tasks);
    let followed = stages
        .stage("etcd-follow", "Save the list of etcd members")
        .after(&[joined])
        .try_each(members.joining.iter().copied(), |host| {
            membership::follow(cluster, inputs.templates, host).map(Some)
        })?;
    Ok(EtcdProgress { started, joined, followed })
}

/// The stages of `kk init os`: prepares all hosts as `kk create cluster` does before it installs anything.
pub fn init_os(inputs: &Inputs) -> Result<Plan, InstallError> {
    let mut stages = Stages::default();
    systems(&mut stages, inputs, &inputs.cluster.spec.hosts.iter().collect::<Vec<_>>())?;
    Ok(stages.plan(inputs.cluster))
}

/// The stages of `kk init registry`: only the hosts with the registry role. With `push_images`, also pushes the bundle's images.
pub fn init_registry(inputs: &Inputs, push_images: bool) -> Result<Plan, InstallError> {
    let mut stages = Stages::default();
    systems(&mut stages, inputs, &inputs.cluster.registry_hosts())?;
    registries(&mut stages, inputs, push_images)?;
    Ok(stages.plan(inputs.cluster))
}
