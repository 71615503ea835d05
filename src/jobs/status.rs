//! `kk status`: reports the health of a cluster. Changes nothing.

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::time::Duration;

use futures::StreamExt;
use time::OffsetDateTime;

use super::app::list;
use super::app::reached::Api;
use super::certs::site_certificates;
use crate::cluster::{Cluster, Host};
use crate::error::{JobError, Kind};
use crate::event::{Events, phase};
use crate::files;
use crate::host::{MachineError, Script, shown};
use crate::install::release::{HelmHome, Tools};
use crate::install::status::{Symptom, parse, script};
use crate::install::{monitoring, network, registry};
use crate::kube;
use crate::plan::expiry::{self, Expiry};
use crate::plan::status::{self, ClusterStatus, ConcernStatus, StatusLine};
use crate::probe::Outcomes;
use crate::site::{ConnectOptions, Hosts, Site, drift, reason};

pub struct StatusOptions {
    pub cluster_file: PathBuf,
    pub connect: ConnectOptions,
    /// Also probe the pod network.
    pub probe: bool,
}

/// Timeout for a host's status script.
const LIMIT: Duration = Duration::from_secs(120);
/// Timeout for the registry handshake.
const REGISTRY: Duration = Duration::from_secs(5);
/// Hint for drift.
const PUT_RIGHT: &str = "kk create cluster --dry-run with the bundle shows the differences line by line; without \
                         --dry-run it repairs them";
/// Hint for hosts that have new addresses.
const MOVED: &str = "if the hosts have new addresses, run kk move with this cluster file; it keeps all data";
/// Certificates that expire within this many seconds (30 days) are reported.
const WITHIN: i64 = 30 * 86_400;

/// Inspects the reachable hosts, and reports the others as unreachable.
pub async fn run(options: &StatusOptions, events: &Events) -> Result<ClusterStatus, JobError> {
    let cluster = files::cluster(&options.cluster_file)?;
    let site = Site::of_cluster(&cluster)?;
    let looking = async {
        let (sessions, unreachable) = site.reach_all(&cluster, &options.connect, events).await?;
        let mut found = look_at(&cluster, &site, &sessions, &unreachable, &options.connect).await;
        if options.probe {
            found.add_probe(&probe(&cluster, &site, &sessions).await?);
        }
        Ok(found)
    };
    checking(events, looking).await
}

/// Runs probe pods from the image of the installed bundle.
pub async fn probe(cluster: &Cluster, site: &Site, sessions: &Hosts) -> Result<Outcomes, JobError> {
    let probe = network::probe(cluster, site.installed()?.as_ref(), |host| host.arch.clone());
    Ok(kube::probe::run(&probe, sessions, |_| false).await)
}

/// Runs the check as a progress phase, because it may take half a minute.
pub async fn checking<T>(events: &Events, looking: impl Future<Output = Result<T, JobError>>) -> Result<T, JobError> {
    phase("check-cluster", "Check the cluster", events, looking).await
}

/// Returns the state of a cluster, using existing sessions.
pub async fn look_at(
    cluster: &Cluster,
    site: &Site,
    sessions: &Hosts,
    unreachable: &BTreeMap<String, MachineError>,
    connect: &ConnectOptions,
) -> ClusterStatus {
    look_closely(cluster, site, sessions, unreachable, connect).await.0
}

/// Returns the state of a cluster and every certificate, using existing sessions.
pub async fn look_closely(
    cluster: &Cluster,
    site: &Site,
    sessions: &Hosts,
    unreachable: &BTreeMap<String, MachineError>,
    connect: &ConnectOptions,
) -> (ClusterStatus, Expiry) {
    let certificates = site_certificates::hosts(cluster, sessions, unreachable, connect).await;
    let now = OffsetDateTime::now_utc().unix_timestamp();
    let expiry = expiry::expiry(&cluster.name, site_certificates::own(cluster, site), &certificates, now, WITHIN);
    let looks = cluster.spec.hosts.iter().map(|host| {
        let why = unreachable.get(&host.name).map(|error| reason(&host.name, error));
        look_around(cluster, host, sessions, why)
    });
    let mut hosts: Vec<status::HostStatus> = futures::stream::iter(looks).buffered(connect.concurrency).collect().await;
    let by_another = site.installed_by_another();
    if by_another {
        hosts.iter_mut().for_each(status::HostStatus::without_later_services);
    }
    let nodes: Vec<&str> = cluster.nodes().into_iter().map(|host| host.name.as_str()).collect();
    let mut unknown = Vec::new();
    let mut drift = drift::look(cluster, site, sessions, connect.concurrency, &mut unknown).await;
    let mut ports = registry_ports(cluster, sessions).await;
    if by_another {
        drift = status::of_another_release(drift);
        ports.retain(|port| port.line.well || !port.for_nodes);
    }
    let registry = ConcernStatus { name: "registry", lines: ports.into_iter().map(|port| port.line).collect() };
    let pages = ConcernStatus { name: "monitoring", lines: pages_lines(cluster, sessions).await };
    let api = Api { cluster, hosts: sessions, tools: &Tools::on_control_plane(HelmHome::Applications) };
    let applications = ConcernStatus { name: "applications", lines: list::status(api).await };
    let found = status::status(&cluster.name, &hosts, &nodes, vec![registry, pages, applications], drift, &expiry);
    (ClusterStatus { unknown, ..found }, expiry)
}

async fn look_around(cluster: &Cluster, host: &Host, sessions: &Hosts, why: Option<String>) -> status::HostStatus {
    let signs = match sessions.get(&host.name) {
        Some(machine) => match machine.run(&Script::calling(&script(cluster, host), LIMIT)).await {
            Ok(output) => parse(&output.stdout).ok_or_else(|| "its answer was cut off".to_owned()),
            Err(error) => Err(reason(&host.name, &error)),
        },
        None => Err::<Vec<Symptom>, _>(why.unwrap_or_else(|| "it is not connected".into())),
    };
    let roles = cluster.roles_of(&host.name).into_iter().map(str::to_owned).collect();
    status::HostStatus { name: host.name.clone(), roles, signs }
}

/// The result of probing a port of the registry that kk installed.
struct RegistryPort {
    /// Whether this is the port that nodes pull from. Registries of earlier releases have no such port.
    for_nodes: bool,
    line: StatusLine,
}

/// Checks that the registry that kk installed accepts connections on its main port and on the port for nodes.
async fn registry_ports(cluster: &Cluster, sessions: &Hosts) -> Vec<RegistryPort> {
    let Some(address) = registry::RegistryAddress::of(cluster) else { return Vec::new() };
    let (own, for_nodes) = (address.port, registry::port_for_nodes(cluster));
    let mut ports = vec![(own, false)];
    if for_nodes != own {
        ports.push((for_nodes, true));
    }
    let seen = address.hosts.iter().flat_map(|host| ports.iter().map(move |port| (host, *port))).map(
        |(host, (port, for_nodes))| async move {
            let whom = if for_nodes { ", for nodes" } else { "" };
            let session = sessions.get(&host.name).map(|machine| machine.as_ref());
            let well = shown::shown(session, &host.address, port, REGISTRY).await.is_some();
            let detail = match well {
                true => format!("answers on port {port}{whom}"),
                false => format!("no TLS on {}:{port}{whom}", host.address),
            };
            let subject = cluster.registry_name().unwrap_or_default();
            RegistryPort { for_nodes, line: StatusLine { host: host.name.clone(), subject, well, detail } }
        },
    );
    futures::future::join_all(seen).await
}

/// Checks that the monitoring UI accepts connections. Every node serves it, so the first reachable one is queried.
async fn pages_lines(cluster: &Cluster, sessions: &Hosts) -> Vec<StatusLine> {
    let nodes = cluster.nodes();
    let node = nodes.iter().find(|node| sessions.contains_key(&node.name)).or(nodes.first());
    let Some(node) = node.filter(|_| cluster.spec.monitoring.enabled) else { return Vec::new() };
    let session = sessions.get(&node.name).map(|machine| machine.as_ref());
    let well = shown::shown(session, &node.address, cluster.spec.monitoring.port, REGISTRY).await.is_some();
    let detail = if well { "answers".to_owned() } else { "no TLS there".to_owned() };
    vec![StatusLine { host: node.name.clone(), subject: monitoring::address_at(cluster, node), well, detail }]
}

/// Turns an unhealthy status into an error, so that a monitoring system alerts.
pub fn verdict(found: &ClusterStatus) -> Result<(), JobError> {
    if found.well {
        return Ok(());
    }
    let lines = found.concerns.iter().flat_map(|concern| {
        concern.lines.iter().filter(|line| !line.well).map(|line| {
            let subject = if line.subject.is_empty() { String::new() } else { format!(" {}", line.subject) };
            format!("{}: {}{subject}: {}", concern.name, line.host, line.detail)
        })
    });
    let error = JobError::new(Kind::Degraded, format!("cluster {} is not healthy", found.cluster)).details(lines);
    let drift = found.concerns.iter().filter(|concern| concern.name == "drift").flat_map(|concern| &concern.lines);
    let mut drift = drift.filter(|line| !line.well).peekable();
    Err(match drift.peek().is_some() {
        true if drift.any(|line| line.subject == drift::ADDRESS) => error.hint(MOVED),
        true => error.hint(PUT_RIGHT),
        false => error,
    })
}
