//! What a cluster needs on its hosts. Builds steps, but does not run them.
//!
//! Each concern (a network plugin, a registry, …) is fully described in one file, as a [`concern::Concern`]; [`concerns`] lists them all.
//! The other modules deal with the cluster as a whole: certificates, removal and upgrade. Their inputs are the cluster file, the inventory
//! and the host facts; versions come only from the inventory.

pub(crate) mod addons;
pub(crate) mod adopt;
pub(crate) mod application;
pub mod certs;
mod clock;
pub(crate) mod concern;
pub mod concerns;
mod config;
mod connector;
pub(crate) mod dns;
mod docker;
pub mod drain;
pub(crate) mod endpoint;
pub mod etcd;
pub(crate) mod exporter;
pub mod fields;
pub(crate) mod folders;
pub(crate) mod kubekey;
pub mod kubernetes;
pub(crate) mod monitoring;
pub(crate) mod needed;
pub(crate) mod network;
pub(crate) mod node_info;
pub(crate) mod nodes;
pub(crate) mod os;
pub(crate) mod packages;
pub(crate) mod refused;
pub mod registry;
pub mod release;
pub(crate) mod remove;
pub mod renew;
pub(crate) mod report;
mod restart;
pub mod rotate;
pub(crate) mod runtime;
pub(crate) mod scripts;
pub(crate) mod service_route;
mod shell;
pub(crate) mod sources;
pub mod status;
pub mod support;
pub(crate) mod templates;
pub(crate) mod unsupported;
pub mod upgrade_facts;
mod vrrp;
pub(crate) mod watch;

use std::collections::BTreeMap;

use secrecy::SecretString;

use crate::bundle::Inventory;
use crate::cluster::{Cluster, Host};
use crate::host::Facts;
use crate::host::facts::{InterfaceAddress, MissingPackages};
use crate::oci::reference::ReferenceError;
use certs::Keys;
use kubernetes::running_settings::{LiveCluster, RESOLVED};
use templates::Templates;

/// The resolver configuration of hosts.
pub const RESOLV_CONF: &str = "/etc/resolv.conf";

/// Everything that steps are built from.
#[derive(Clone, Copy)]
pub struct Inputs<'a> {
    pub cluster: &'a Cluster,
    pub inventory: &'a Inventory,
    /// The findings for each host, by host name.
    pub hosts: &'a BTreeMap<String, HostFindings>,
    pub keys: &'a Keys,
    pub registry: &'a RegistryAccounts,
    /// The join token, valid for an hour and generated for each run.
    pub bootstrap_token: &'a SecretString,
    pub templates: &'a Templates,
    /// The cluster's current settings, if it is already running.
    pub live: Option<&'a LiveCluster>,
    /// The registries in the image names of deployed applications. Nodes need a mirror for each.
    pub application_registries: &'a [String],
}

/// The host facts that steps depend on.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct HostFindings {
    /// `amd64`, `arm64`.
    pub arch: String,
    pub node: NodeState,
    pub etcd: EtcdState,
    /// Whether etcd runs there now.
    pub etcd_runs: bool,
    /// The installed etcd version.
    pub etcd_version: Option<String>,
    /// Whether kk has started node_exporter there.
    pub exporter: bool,
    /// The interface that has the host's internal address.
    pub interface: Option<String>,
    /// The operating system packages to install on the host.
    pub packages: Option<MissingPackages>,
    /// The name servers that its pods use for external names; `None` if unknown.
    pub name_servers: Option<Vec<String>>,
    /// The address families without a default route.
    pub unrouted: UnroutedFamilies,
    /// Whether kk maintains a route to Services on the host.
    pub service_route: bool,
    /// The cgroup version; 0 if unknown.
    pub cgroup: u8,
    /// Major and minor version of its kernel.
    pub kernel: Option<(u32, u32)>,
    /// The numeric kernel parameters set in the host's own files.
    pub sysctls: BTreeMap<String, i64>,
    pub firewall: os::firewall::HostFirewall,
}

/// Returns the name servers in the file that the kubelet gives to pods. kubeadm selects systemd-resolved's file if that service runs.
fn name_servers(cluster: &Cluster, facts: &Facts) -> Option<Vec<String>> {
    let resolved = facts.unit("systemd-resolved.service").is_some_and(|unit| unit.active);
    let usual = if resolved { RESOLVED } else { RESOLV_CONF };
    let file =
        cluster.spec.kubernetes.kubelet_configuration.get("resolvConf").map_or(Some(usual), |file| file.as_str());
    match file {
        Some(RESOLV_CONF) => Some(facts.nameservers.clone()),
        Some(RESOLVED) => Some(facts.resolved_nameservers.clone()),
        // The kubelet then gives its pods no name servers.
        Some("") => Some(Vec::new()),
        _ => None,
    }
}

/// The address families for which a host has no default route.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct UnroutedFamilies {
    pub ipv4: bool,
    pub ipv6: bool,
}

impl HostFindings {
    /// Extracts the relevant findings from a host's facts.
    pub fn of(cluster: &Cluster, facts: &Facts) -> Self {
        let node = match (facts.joined, facts.kubelet_conf) {
            (true, true) => NodeState::Joined,
            (false, false) => NodeState::Absent,
            _ => NodeState::Partial,
        };
        let etcd = match (facts.etcd_member, facts.kk_units.contains("etcd.service")) {
            (true, _) => EtcdState::Member,
            (false, true) => EtcdState::Started,
            (false, false) => EtcdState::Absent,
        };
        // Addresses are unique, so any cluster file address found on this host is its own.
        let own =
            |found: &&InterfaceAddress| cluster.spec.hosts.iter().any(|host| host.internal_ipv4() == found.address);
        Self {
            arch: facts.arch.clone(),
            node,
            etcd,
            etcd_runs: facts.unit("etcd.service").is_some_and(|unit| unit.active),
            etcd_version: facts.etcd_version.clone(),
            exporter: facts.kk_units.contains(monitoring::EXPORTER),
            interface: facts.addresses.iter().find(own).map(|address| address.interface.clone()),
            packages: facts.packages.clone(),
            name_servers: name_servers(cluster, facts),
            unrouted: UnroutedFamilies {
                ipv4: facts.default_interface.is_none(),
                ipv6: facts.default_interface_ipv6.is_none(),
            },
            service_route: facts.kk_units.contains(service_route::UNIT),
            cgroup: facts.cgroup,
            kernel: facts.kernel_version(),
            sysctls: os::kernel::configured(&facts.sysctls),
            firewall: os::firewall::HostFirewall::of(cluster, facts),
        }
    }
}

/// A host's progress in becoming an etcd member.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum EtcdState {
    /// kk has not started etcd here.
    #[default]
    Absent,
    /// kk has started etcd, but has not yet seen all members healthy.
    Started,
    /// The host is a member, and all members were seen healthy.
    Member,
}

/// A host's progress in becoming a node.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum NodeState {
    /// kubeadm has not run here.
    #[default]
    Absent,
    /// kubeadm started but did not finish.
    Partial,
    /// kubeadm completed successfully.
    Joined,
}

/// The accounts of the registry that kk installs.
#[derive(Clone, Debug)]
pub struct RegistryAccounts {
    /// May push and pull. Never stored on nodes.
    pub operator: Account,
    /// May only pull. The distribution registry accepts it only on the port for nodes.
    pub nodes: Account,
    /// Set if the registry is Harbor.
    pub harbor: Option<HarborSecrets>,
}

/// The secrets that Harbor is installed with.
#[derive(Clone, Debug)]
pub struct HarborSecrets {
    /// The administrator's password.
    pub admin: SecretString,
    /// The previous administrator password, if the site has one.
    pub admin_before: Option<SecretString>,
    /// The site file that stores the password.
    pub admin_file: std::path::PathBuf,
    /// The database password.
    pub database: SecretString,
}

/// An account: name, password and bcrypt hash. The hash is stored so that generated files do not change.
#[derive(Clone, Debug)]
pub struct Account {
    pub username: String,
    pub password: SecretString,
    /// One line of an htpasswd file.
    pub htpasswd: SecretString,
}

/// Why no steps can be built.
#[derive(Debug, thiserror::Error)]
pub enum InstallError {
    #[error("the bundle does not contain {component} for {arch}")]
    MissingComponent { component: String, arch: String },
    #[error(
        "project {project} has images of the bundle, so spec.registry.harbor.projects.{project}.keepTags could remove images \
         that the cluster needs"
    )]
    KeepTags { project: String },
    #[error("the bundle does not contain the image {reference}")]
    MissingImage { reference: String },
    #[error("nothing is known of host {host}")]
    UnknownHost { host: String },
    #[error("{address} is on no interface of {host}")]
    UnknownInterface { host: String, address: String },
    #[error("no host has role {role}")]
    NoHost { role: &'static str },
    #[error(
        "{one} and {other} would both be {place} in the registry: namespaceOverride and namespaceRewrite must keep them apart"
    )]
    SamePlace { place: String, one: String, other: String },
    #[error("{image} cannot have the name in the registry that namespaceOverride or namespaceRewrite gives it")]
    Place {
        image: String,
        #[source]
        source: ReferenceError,
    },
    #[error(
        "Harbor {version} cannot check the certificate of a second Harbor: use 2.15 or later, or give only one host the role registry"
    )]
    HarborOnTwoHosts { version: String },
    #[error("the site has no passwords for {what}")]
    MissingSecret { what: &'static str },
    #[error("the site has no certificate {name}")]
    MissingCertificate { name: String },
    #[error("template {name} cannot be rendered")]
    Template {
        name: String,
        #[source]
        source: minijinja::Error,
    },
    #[error("cannot write {what}")]
    Encode {
        what: &'static str,
        #[source]
        source: Box<dyn std::error::Error + Send + Sync>,
    },
}

impl Inputs<'_> {
    /// Returns the findings for a host.
    pub fn found(&self, host: &Host) -> Result<&HostFindings, InstallError> {
        self.hosts.get(&host.name).ok_or_else(|| InstallError::UnknownHost { host: host.name.clone() })
    }

    /// Returns the control plane from which the cluster is managed: the first one in the cluster file that has already joined. In a new
    /// cluster, it is the first one in the file, which kubeadm initialises.
    pub fn first_control_plane(&self) -> Result<&Host, InstallError> {
        let hosts = self.cluster.control_planes();
        let joined = hosts.iter().find(|host| self.is_node(host));
        joined.or(hosts.first()).copied().ok_or(InstallError::NoHost { role: "control-plane" })
    }

    /// Whether the cluster exists but its API does not respond.
    pub fn is_silent(&self) -> bool {
        self.live.is_none() && self.cluster.control_planes().into_iter().any(|host| self.is_node(host))
    }

    /// Whether kubeadm completed successfully on this host.
    pub fn is_node(&self, host: &Host) -> bool {
        self.hosts.get(&host.name).is_some_and(|found| found.node == NodeState::Joined)
    }
}
