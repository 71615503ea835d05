//! A cluster file with all defaults filled in, and the queries that planners need.

use std::collections::{HashMap, HashSet};
use std::path::PathBuf;

use super::{AddonChart, ClusterSpec, Connector, ConnectorKind, Host, Role, RoleGroups};

/// The name of the only host of a cluster that is given by a kubeconfig.
const THIS_MACHINE: &str = "this-machine";

/// Up to this many hosts, a linear search is faster than building an index.
const FEW_HOSTS: usize = 16;

/// A validated cluster file with all defaults filled in: addresses, expanded role groups, the registry name.
#[derive(Clone, Debug)]
pub struct Cluster {
    /// `metadata.name`.
    pub name: String,
    pub spec: ClusterSpec,
    /// The file that it was read from.
    pub path: PathBuf,
}

impl Cluster {
    /// Returns a cluster that `kk` did not install. Its only host is the local machine, which does the work that control planes normally
    /// do.
    pub fn of_kubeconfig(name: String, kubeconfig: PathBuf) -> Self {
        let connector = Connector { kind: ConnectorKind::Local, ..Connector::default() };
        let host = Host { name: THIS_MACHINE.into(), connector, ..Host::default() };
        let roles = [(Role::ControlPlane.name().to_owned(), vec![host.name.clone()])];
        let role_groups = RoleGroups(roles.into());
        Self { name, spec: ClusterSpec { hosts: vec![host], role_groups, ..ClusterSpec::default() }, path: kubeconfig }
    }

    /// Whether the cluster came from [`Self::of_kubeconfig`]. Hosts from a cluster file always have an address.
    pub fn is_of_kubeconfig(&self) -> bool {
        self.host(THIS_MACHINE).is_some_and(|host| host.is_local() && host.internal_address.is_empty())
    }

    pub fn host(&self, name: &str) -> Option<&Host> {
        self.spec.hosts.iter().find(|host| host.name == name)
    }

    /// Returns the hosts with a role, in the order of the role group.
    pub fn hosts_of(&self, role: Role) -> Vec<&Host> {
        let names = self.spec.role_groups.0.get(role.name()).map(Vec::as_slice).unwrap_or_default();
        if names.len() <= FEW_HOSTS {
            return names.iter().filter_map(|name| self.host(name)).collect();
        }
        let by_name: HashMap<&str, &Host> = self.spec.hosts.iter().map(|host| (host.name.as_str(), host)).collect();
        names.iter().filter_map(|name| by_name.get(name.as_str()).copied()).collect()
    }

    /// Whether this host is in [`Self::nodes`], without building that list.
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

    /// Returns the control planes. The first one initializes the cluster.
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

    /// Whether a chart is in the private registry, pushed there by the user.
    pub fn has_in_registry(&self, chart: &AddonChart) -> bool {
        let place = chart.repo.strip_prefix("oci://").map(|place| place.split('/').next().unwrap_or_default());
        chart.path.is_empty() && place.is_some() && place == self.registry_name().as_deref()
    }

    /// Returns the host name of the private registry, with the port unless it is 443. `None` if the cluster has no registry.
    pub fn registry_name(&self) -> Option<String> {
        let name = &self.spec.registry.private_registry;
        (!name.is_empty()).then(|| name.split('/').next().unwrap_or(name).to_owned())
    }

    /// Returns the path prefix of all images in the private registry, such as `team/platform`. Empty if there is none.
    pub fn registry_folder(&self) -> &str {
        self.spec.registry.private_registry.split_once('/').map_or("", |(_, folder)| folder.trim_matches('/'))
    }

    /// Returns the address of the API endpoint: the site's load balancer, or else the first control plane. With kk's own load balancer,
    /// each host uses its loopback address instead.
    pub fn endpoint_address(&self) -> &str {
        match self.spec.control_plane_endpoint.address.as_str() {
            "" => self.control_planes().first().map_or("", |host| host.internal_ipv4()),
            address => address,
        }
    }
}
