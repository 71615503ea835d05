//! `kk adopt`: brings a cluster installed by kubeadm or KubeKey under this site's management.

use std::collections::BTreeMap;
use std::time::Duration;

use futures::future::join_all;

use super::installation::{Installation, InstallationOptions, no_plan};
use crate::change::{Driver, Halt};
use crate::cluster::{Cluster, EtcdKind, Host, Role};
use crate::error::{JobError, Kind};
use crate::host::Script;
use crate::install::adopt::{self, AdoptedNode, Obstacle};
use crate::install::etcd::path::is_other_minor;
use crate::install::{EtcdState, HostFindings, NodeState};
use crate::plan::{self, InstallExtent};
use crate::run::Command;
use crate::say;

/// The timeout for inspecting a node.
const LIMIT: Duration = Duration::from_secs(60);

/// Inspects the nodes, stores their CA keys in the site directory, and takes over etcd and the nodes.
pub async fn run(driver: &Driver, options: &InstallationOptions) -> Result<(), Halt> {
    let mut installation = Installation::begin(driver, Command::Adopt, InstallExtent::Cluster, options).await?;
    let cluster = installation.cluster.clone();
    let seen = look(&cluster, &installation).await?;
    refuse_others(&cluster, &installation, &seen)?;
    let lead = cluster.control_planes().first().and_then(|host| seen.get(&host.name));
    let authorities = lead.map(AdoptedNode::authorities).unwrap_or_else(|| Err("ca.crt".into()));
    let authorities = authorities.map_err(|name| {
        preflight(format!("the first control plane has no {name}"), Vec::new()).hint(
            "kk signs the certificates of new nodes and etcd members itself. Copy the CA keys to /etc/kubernetes/pki",
        )
    })?;
    installation.connected.site.adopt(authorities)?;

    let found: BTreeMap<String, HostFindings> =
        installation.found().into_iter().map(|(host, found)| (host, as_ours(found))).collect();
    let materials = installation.connected.site.materials(&cluster)?;
    let plan = materials.with_inputs(&cluster, installation.bundle.inventory(), &found, None, plan::adopt)?;
    let (name, nodes) = (&cluster.name, cluster.nodes().len());
    let question = say!(
        "Adopt cluster {name} with {nodes} nodes? etcd members are moved one by one; pods keep running.",
        name,
        nodes
    );
    installation.install(driver, &mut plan.map_err(no_plan)?, question).await.map(drop)
}

/// Treats the host as an existing node and etcd member when steps are built.
fn as_ours(found: HostFindings) -> HostFindings {
    HostFindings { node: NodeState::Joined, etcd: EtcdState::Member, etcd_runs: true, ..found }
}

fn preflight(message: String, details: Vec<String>) -> JobError {
    JobError::new(Kind::Preflight, format!("{message}; no host was changed")).details(details)
}

/// Inspects what each node runs.
async fn look(cluster: &Cluster, installation: &Installation) -> Result<BTreeMap<String, AdoptedNode>, JobError> {
    let hosts = &installation.connected.hosts;
    let mut all = cluster.nodes();
    all.extend(cluster.etcd_hosts().into_iter().filter(|host| !cluster.has_node(&host.name)));
    let asked = all.into_iter().filter_map(|host| {
        let machine = hosts.get(&host.name)?;
        let script = adopt::look_script(cluster.has_role(&host.name, Role::ControlPlane));
        Some(async move { (host.name.clone(), machine.run(&Script::calling(&script, LIMIT)).await) })
    });
    let (mut seen, mut failures) = (BTreeMap::new(), Vec::new());
    for (host, answer) in join_all(asked).await {
        match answer {
            Ok(output) => drop(seen.insert(host, adopt::parse(&output.stdout))),
            Err(error) => failures.push(format!("{host}: {error}")),
        }
    }
    match failures.is_empty() {
        true => Ok(seen),
        false => {
            Err(JobError::new(Kind::Host, "the state of some hosts cannot be read; nothing was changed")
                .details(failures))
        }
    }
}

/// Reports all obstacles to adoption in one error.
fn refuse_others(
    cluster: &Cluster,
    installation: &Installation,
    seen: &BTreeMap<String, AdoptedNode>,
) -> Result<(), JobError> {
    let (mut wrong, mut hints) = (Vec::new(), Vec::new());
    let mut add = |host: &Host, what: String, hint: &str| {
        wrong.push(format!("{}: {what}", host.name));
        if !hints.iter().any(|known| known == hint) {
            hints.push(hint.to_owned());
        }
    };
    let wanted = &cluster.spec.kubernetes.version;
    let docker = installation.bundle.inventory().versions("docker").last().copied();
    let servers: Vec<_> = installation.connected.facts.values().filter_map(|facts| facts.cluster.as_ref()).collect();
    for host in cluster.nodes() {
        let (Some(seen), Some(facts)) = (seen.get(&host.name), installation.connected.facts.get(&host.name)) else {
            continue;
        };
        if facts.cluster.is_none() {
            add(
                host,
                "it is not a node of a cluster".into(),
                "remove it from the file now, and add it later with kk add nodes",
            );
        } else if facts.hostname != host.name {
            let hint = "use the node's name as the name of the host in spec.hosts";
            add(host, format!("its node name is {}", facts.hostname), hint);
        }
        if seen.kubelet != *wanted {
            let hint = "adopt the cluster with a bundle of the release that it runs, then upgrade it";
            add(host, format!("it runs Kubernetes {}, but the bundle has {wanted}", seen.kubelet), hint);
        }
        for Obstacle { what, hint } in seen.obstacles_of_runtime(cluster, docker) {
            add(host, what, hint);
        }
    }
    for host in cluster.etcd_hosts() {
        let Some(seen) = seen.get(&host.name) else { continue };
        match &seen.etcd {
            None => add(
                host,
                "no etcd runs there".into(),
                "name the members of etcd in spec.roleGroups.etcd, or set spec.etcd.type: kubeadm",
            ),
            Some(version) => {
                if let Some(wanted) = installation.etcd_version().filter(|wanted| is_other_minor(version, wanted)) {
                    let hint = "export a bundle with a later patch release of the running etcd: spec.components.etcd \
                                of the manifest";
                    add(host, format!("it runs etcd {version}, but the bundle has {wanted}"), hint);
                }
                if !seen.etcd_data.is_empty() && seen.etcd_data.trim_end_matches('/') != cluster.spec.etcd.data_dir {
                    add(
                        host,
                        format!("its etcd keeps its data in {}", seen.etcd_data),
                        "name that directory as spec.etcd.dataDir",
                    );
                }
            }
        }
    }
    if servers.windows(2).any(|pair| matches!(pair, [one, other] if port_of(one) != port_of(other))) {
        wrong.push("the API servers of these nodes have different ports".into());
    }
    if cluster.spec.etcd.kind == EtcdKind::External {
        wrong.push("spec.etcd.type is external, and kk does not adopt an external etcd".into());
    }
    if wrong.is_empty() {
        return Ok(());
    }
    let mut error = preflight("the cluster cannot be adopted in its present state".into(), wrong);
    error.hints = hints;
    Err(error)
}

fn port_of(server: &str) -> Option<&str> {
    server.rsplit_once(':').map(|(_, port)| port)
}
