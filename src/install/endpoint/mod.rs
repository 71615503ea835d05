//! The control plane endpoint: what its name resolves to, and its load balancer. Each load balancer that `kk` installs has a file in this
//! directory and a line in [`of`].

pub mod haproxy;
mod keepalived;
mod kube_vip;
mod static_pod;
mod virtual_address;

use std::time::Duration;

use super::concern::{Concern, ConcernHosts, Leftovers, NOTHING};
use super::fields::{AGAIN, ClusterField, MadeWith, elsewhere, fixed, followed};
use super::os::etc_hosts;
use super::templates::Templates;
use super::{Inputs, InstallError, NodeState};
use crate::cluster::{Cluster, Host, LoadBalancer, Role};
use crate::host::Step;
use crate::host::part::Part;
use static_pod::StaticPod;

pub use virtual_address::{address_gone, neighbour, neighbour_script, raise};

/// The load balancer of a cluster file.
pub fn of(balancer: LoadBalancer) -> &'static Concern {
    match balancer {
        LoadBalancer::None => &NOTHING,
        LoadBalancer::Haproxy => &haproxy::HAPROXY,
        LoadBalancer::Keepalived => &keepalived::KEEPALIVED,
        LoadBalancer::KubeVip => &kube_vip::KUBE_VIP,
    }
}

/// Whether a host runs the pod of a load balancer.
type RunsOn = fn(&Cluster, &Host) -> bool;

const PODS: [(LoadBalancer, &StaticPod, RunsOn); 3] = [
    (LoadBalancer::Haproxy, &haproxy::POD, is_only_worker),
    (LoadBalancer::Keepalived, &keepalived::POD, virtual_address::runs_on),
    (LoadBalancer::KubeVip, &kube_vip::POD, virtual_address::runs_on),
];

/// Returns the names of the load balancers' static pods. The kubelet appends the node name.
pub fn pod_names() -> [&'static str; 3] {
    PODS.map(|(_, pod, _)| pod.name)
}

/// Whether the host is a node without its own API server.
fn is_only_worker(cluster: &Cluster, host: &Host) -> bool {
    cluster.has_role(&host.name, Role::Worker) && !cluster.has_role(&host.name, Role::ControlPlane)
}

/// What all endpoints have in common.
pub const ENDPOINT: Concern = Concern {
    name: "endpoint",
    scope: ConcernHosts::Nodes,
    fields: FIELDS,
    leaves: Leftovers { paths: &["/etc/kubekey"], ..Leftovers::NOTHING },
    ..NOTHING
};

const KNOWN: (&str, &str) = ("every node and kubeconfig reaches the API by it", AGAIN);

const FIELDS: &[ClusterField] = &[
    followed(
        "spec.controlPlaneEndpoint.internalLoadbalancer",
        "the load balancer is installed on hosts, another one is removed, and `/etc/hosts` is updated",
    ),
    fixed(
        "spec.controlPlaneEndpoint.domain",
        KNOWN,
        MadeWith::Cluster(|live| Some(live.endpoint()?.0)),
        |cluster, _| cluster.spec.control_plane_endpoint.domain.clone(),
    ),
    followed("spec.controlPlaneEndpoint.externalDNS", "`/etc/hosts` of all hosts is updated"),
    followed(
        "spec.controlPlaneEndpoint.address",
        "`/etc/hosts` of all hosts and the certificates of API servers are updated",
    ),
    fixed("spec.controlPlaneEndpoint.port", KNOWN, MadeWith::Cluster(|live| Some(live.endpoint()?.1)), |cluster, _| {
        cluster.spec.control_plane_endpoint.port.to_string()
    }),
    elsewhere("spec.controlPlaneEndpoint.kubevip.mode", "for kube-vip, which kk runs only with ARP"),
];

/// Installs the load balancer and points the endpoint's name at its final address, now that the host is a node. Removes any previously
/// configured load balancer.
pub fn install(inputs: &Inputs, host: &Host) -> Result<Step, InstallError> {
    let (cluster, balancer) = (inputs.cluster, inputs.cluster.spec.control_plane_endpoint.internal_loadbalancer);
    let mut parts = Vec::new();
    if !balancer.is_virtual() {
        parts.extend((of(balancer).install)(inputs, host)?.into_iter().flat_map(|step| step.parts));
    }
    parts.extend(after_join(cluster, host));
    // Hosts that are not nodes get the endpoint too, but have no means to query it.
    if balancer.is_virtual() && is_only_worker(cluster, host) {
        parts.push(answers(cluster, &cluster.spec.control_plane_endpoint.address));
    }
    let runs = |of: LoadBalancer, on: RunsOn| of == balancer && on(cluster, host);
    parts.extend(PODS.iter().filter(|(of, _, on)| !runs(*of, *on)).flat_map(|(_, pod, _)| pod.gone()));
    Ok(Step::new("loadbalancer/endpoint", "Point the endpoint to its load balancer", parts))
}

/// Returns the files of the load balancer's pod on this host, for the kubelet to find at startup.
pub fn files(inputs: &Inputs, host: &Host) -> Result<Vec<Part>, InstallError> {
    let balancer = of(inputs.cluster.spec.control_plane_endpoint.internal_loadbalancer);
    let parts = (balancer.install)(inputs, host)?.into_iter().flat_map(|step| step.parts);
    Ok(parts.filter(|part| matches!(part, Part::File(_) | Part::Directory(_))).collect())
}

/// Points a host's load balancer at the remaining control planes; needs no bundle. `None` on hosts without one.
pub fn follow(cluster: &Cluster, templates: &Templates, host: &Host) -> Result<Option<Step>, InstallError> {
    match cluster.spec.control_plane_endpoint.internal_loadbalancer {
        LoadBalancer::Haproxy => haproxy::follow(cluster, templates, host),
        LoadBalancer::Keepalived => keepalived::follow(cluster, templates, host),
        // With kube-vip, the control planes find each other through the API.
        LoadBalancer::None | LoadBalancer::KubeVip => Ok(None),
    }
}

/// Makes the endpoint's name resolvable before the host is a node: see [`after_join`].
pub fn before_join(inputs: &Inputs, host: &Host) -> Result<Option<Part>, InstallError> {
    let first = inputs.first_control_plane()?.internal_ipv4();
    let endpoint = &inputs.cluster.spec.control_plane_endpoint;
    let site = !endpoint.address.is_empty() && !endpoint.internal_loadbalancer.is_virtual();
    Ok(match inputs.found(host)?.node {
        NodeState::Joined => of_node(inputs.cluster, host, first),
        NodeState::Absent | NodeState::Partial if site => etc_hosts::endpoint(inputs.cluster, &endpoint.address),
        NodeState::Absent | NodeState::Partial => etc_hosts::endpoint(inputs.cluster, first),
    })
}

/// Sets the endpoint's name on a node: a control plane uses its own API server, a worker its local load balancer or the virtual IP. Before
/// the join, nothing listens there yet, so the name points to the first control plane.
pub fn after_join(cluster: &Cluster, host: &Host) -> Option<Part> {
    let first = cluster.control_planes().first().map_or("", |first| first.internal_ipv4());
    of_node(cluster, host, first)
}

/// `first` is the control plane address to use if all nodes use the same one.
fn of_node(cluster: &Cluster, host: &Host, first: &str) -> Option<Part> {
    let endpoint = &cluster.spec.control_plane_endpoint;
    let control_plane = cluster.has_role(&host.name, Role::ControlPlane);
    let address = match endpoint.internal_loadbalancer {
        LoadBalancer::Haproxy | LoadBalancer::Keepalived | LoadBalancer::KubeVip if control_plane => {
            host.internal_ipv4()
        }
        LoadBalancer::Haproxy if cluster.has_role(&host.name, Role::Worker) => "127.0.0.1",
        LoadBalancer::Keepalived | LoadBalancer::KubeVip => &endpoint.address,
        LoadBalancer::None if !endpoint.address.is_empty() => &endpoint.address,
        LoadBalancer::None | LoadBalancer::Haproxy => first,
    };
    etc_hosts::endpoint(cluster, address)
}

/// Checks that a node reaches the API at this address.
fn answers(cluster: &Cluster, address: &str) -> Part {
    let port = cluster.spec.control_plane_endpoint.port;
    Part::wait(
        format!("Wait until the API server answers at {address}"),
        format!(
            "kubectl --kubeconfig /etc/kubernetes/kubelet.conf --server https://{address}:{port} --request-timeout 3s get --raw /readyz >/dev/null 2>&1"
        ),
        Duration::from_secs(120),
    )
}
