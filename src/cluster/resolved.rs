//! A cluster file with every default filled in, and what planners ask of it.

use std::collections::{HashMap, HashSet};
use std::path::PathBuf;

use super::{AddonChart, ClusterSpec, Connector, ConnectorKind, Host, Role, RoleGroups};

/// The one host of a cluster that is known by a kubeconfig.
const THIS_MACHINE: &str = "this-machine";

/// So many hosts are found sooner by a search for each than by an index of all.
const FEW_HOSTS: usize = 16;

/// A cluster file that was checked, with every default filled in: addresses, expanded role groups, the name of the
/// registry.
#[derive(Clone, Debug)]
pub struct Cluster {
    /// `metadata.name`.
    pub name: String,
    pub spec: ClusterSpec,
    /// The file that it was read from.
    pub path: PathBuf,
}

impl Cluster {
    /// A cluster that `kk` did not install. Its one host is the machine where `kk` runs, which does what control planes do elsewhere.
    pub fn of_kubeconfig(name: String, kubeconfig: PathBuf) -> Self {
        let connector = Connector { kind: ConnectorKind::Local, ..Connector::default() };
        let host = Host { name: THIS_MACHINE.into(), connector, ..Host::default() };
        let roles = [(Role::ControlPlane.name().to_owned(), vec![host.name.clone()])];
        let role_groups = RoleGroups(roles.into());
        Self { name, spec: ClusterSpec { hosts: vec![host], role_groups, ..ClusterSpec::default() }, path: kubeconfig }
    }

    /// Whether that is so. Hosts of a cluster file have an address.
    pub fn is_of_kubeconfig(&self) -> bool {
        self.host(THIS_MACHINE).is_some_and(|host| host.is_local() && host.internal_address.is_empty())
    }

    /// The host of this name.
    pub fn host(&self, name: &str) -> Option<&Host> {
        self.spec.hosts.iter().find(|host| host.name == name)
    }

    /// The hosts of a role, in the order in which the role names them.
    pub fn hosts_of(&self, role: Role) -> Vec<&Host> {
        let names = self.spec.role_groups.0.get(role.name()).map(Vec::as_slice).unwrap_or_default();
        if names.len() <= FEW_HOSTS {
            return names.iter().filter_map(|name| self.host(name)).collect();
        }
        let by_name: HashMap<&str, &Host> = self.spec.hosts.iter().map(|host| (host.name.as_str(), host)).collect();
        names.iter().filter_map(|name| by_name.get(name.as_str()).copied()).collect()
    }

    /// Whether the host of this name is among [`Self::nodes`], without making that list.
    pub fn has_node(&self, host: &str) -> bool {
        self.has_role(host, Role::ControlPlane) || self.has_role(host, Role::Worker)
    }

    /// Whether a host has a role.
    pub fn has_role(&self, host: &str, role: Role) -> bool {
        self.spec.role_groups.0.get(role.name()).is_some_and(|names| names.iter().any(|name| name == host))
    }

    /// The roles of a host, sorted.
    pub fn roles_of(&self, host: &str) -> Vec<&str> {
        let groups = self.spec.role_groups.0.iter();
        groups.filter(|(_, names)| names.iter().any(|name| name == host)).map(|(role, _)| role.as_str()).collect()
    }

    /// The control planes; the first is where the cluster is made.
    pub fn control_planes(&self) -> Vec<&Host> {
        self.hosts_of(Role::ControlPlane)
    }

    /// The hosts of role `worker`; some may be control planes too.
    pub fn workers(&self) -> Vec<&Host> {
        self.hosts_of(Role::Worker)
    }

    /// The members of etcd.
    pub fn etcd_hosts(&self) -> Vec<&Host> {
        self.hosts_of(Role::Etcd)
    }

    /// The hosts that run the private registry.
    pub fn registry_hosts(&self) -> Vec<&Host> {
        self.hosts_of(Role::Registry)
    }

    /// The hosts that become nodes: control planes, then workers, each once.
    pub fn nodes(&self) -> Vec<&Host> {
        let mut seen = HashSet::new();
        self.control_planes().into_iter().chain(self.workers()).filter(|node| seen.insert(node.name.as_str())).collect()
    }

    /// Whether a chart is in the private registry, where a team has pushed it.
    pub fn has_in_registry(&self, chart: &AddonChart) -> bool {
        let place = chart.repo.strip_prefix("oci://").map(|place| place.split('/').next().unwrap_or_default());
        chart.path.is_empty() && place.is_some() && place == self.registry_name().as_deref()
    }

    /// Host name of the private registry, with a port where it is not 443. None when the cluster has no registry.
    pub fn registry_name(&self) -> Option<String> {
        let name = &self.spec.registry.private_registry;
        (!name.is_empty()).then(|| name.split('/').next().unwrap_or(name).to_owned())
    }

    /// The directory of the private registry in which all images lie, such as `team/platform`; empty where they are at its top.
    pub fn registry_folder(&self) -> &str {
        self.spec.registry.private_registry.split_once('/').map_or("", |(_, folder)| folder.trim_matches('/'))
    }

    /// Where the API server's endpoint is reached: the address of the site's load balancer, or else of the first
    /// control plane. With the load balancer of kk's own, each host reaches it at its own loopback address instead.
    pub fn endpoint_address(&self) -> &str {
        match self.spec.control_plane_endpoint.address.as_str() {
            "" => self.control_planes().first().map_or("", |host| host.internal_ipv4()),
            address => address,
        }
    }
}
