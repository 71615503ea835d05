//! The description of one concern of a cluster: a network plugin, a registry, a container runtime, a load balancer, …
//!
//! A concern is a single value of data and plain functions, defined in one file. Unused fields default to [`NOTHING`]. [`super::concerns`]
//! lists all concerns and iterates over them for cluster-wide operations: preflight checks, bundle completeness, removal, status, the
//! support bundle, certificates and templates.

use super::certs::on_hosts::CertificatePath;
use super::fields::ClusterField;
use super::folders::ProgramFolder;
use super::needed::Needed;
use super::templates::BuiltInTemplate;
use super::unsupported::Refusals;
use super::{Inputs, InstallError};
use crate::cluster::{Cluster, Host, Role};
use crate::host::Step;
use crate::host::part::Part;

/// One concern of a cluster.
pub struct Concern {
    /// `network/flannel`.
    pub name: &'static str,
    /// The hosts that it applies to.
    pub scope: ConcernHosts,
    /// Reports the cluster file settings that it does not support.
    pub refuses: fn(&Cluster, &mut Refusals),
    /// How changes to its cluster file fields are handled on a running cluster.
    pub fields: &'static [ClusterField],
    /// The bundle binaries installed on its hosts, by inventory name.
    pub components: &'static [&'static str],
    /// The images that a host pulls.
    pub images: fn(&Cluster, &Host) -> Vec<Needed>,
    /// Ports that it listens on.
    pub ports: fn(&Cluster, &Host) -> Vec<Port>,
    /// The operating system commands that it calls.
    pub commands: &'static [Tool],
    /// The required kernel features.
    pub kernel: fn(&Cluster) -> Vec<KernelFeature>,
    /// The directories that it fills, apart from those for binaries.
    pub room: fn(&Cluster) -> Vec<FilledFolder>,
    /// Its data directory, which only `kk` marks and empties.
    pub data: Option<&'static ProgramFolder>,
    /// Returns the step that installs it on a host.
    pub install: fn(&Inputs, &Host) -> Result<Option<Step>, InstallError>,
    /// The readiness checks for the cluster; run on a control plane.
    pub ready: fn(&Cluster) -> Vec<Part>,
    /// The systemd services on its hosts, without `.service`.
    pub services: &'static [&'static str],
    /// Lines for the script of `kk status`, whose functions are in `status.sh`.
    pub status: fn(&Cluster, &Host) -> String,
    /// Files for the support bundle, with the commands that produce them. The logs of its services are always included.
    pub support: fn(&Cluster, &Host) -> Vec<(&'static str, String)>,
    /// What it leaves on a host, besides its data.
    pub leaves: Leftovers,
    /// Certificates on hosts.
    pub certificates: &'static [CertificatePath],
    /// Files that are rendered for it.
    pub templates: &'static [BuiltInTemplate],
}

/// The default values for a concern.
pub const NOTHING: Concern = Concern {
    name: "",
    scope: ConcernHosts::Every,
    refuses: |_, _| {},
    fields: &[],
    components: &[],
    images: |_, _| Vec::new(),
    ports: |_, _| Vec::new(),
    commands: &[],
    kernel: |_| Vec::new(),
    room: |_| Vec::new(),
    data: None,
    install: |_, _| Ok(None),
    ready: |_| Vec::new(),
    services: &[],
    status: |_, _| String::new(),
    support: |_, _| Vec::new(),
    leaves: Leftovers::NOTHING,
    certificates: &[],
    templates: &[],
};

/// The hosts that a concern applies to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ConcernHosts {
    Every,
    /// Control planes and workers.
    Nodes,
    Etcd,
    Registry,
}

impl ConcernHosts {
    /// Returns the matching hosts of a cluster file.
    pub fn hosts(self, cluster: &Cluster) -> Vec<&Host> {
        match self {
            Self::Every => cluster.spec.hosts.iter().collect(),
            Self::Nodes => cluster.nodes(),
            Self::Etcd => cluster.etcd_hosts(),
            Self::Registry => cluster.registry_hosts(),
        }
    }

    /// Whether a host is in this scope.
    pub fn has(self, cluster: &Cluster, host: &Host) -> bool {
        let is = |role| cluster.has_role(&host.name, role);
        match self {
            Self::Every => true,
            Self::Nodes => cluster.has_node(&host.name),
            Self::Etcd => is(Role::Etcd),
            Self::Registry => is(Role::Registry),
        }
    }

    /// For messages: `role etcd`.
    pub fn describe(self) -> String {
        match self {
            Self::Every => "every host".into(),
            Self::Nodes => "hosts that become nodes".into(),
            Self::Etcd => format!("role {}", Role::Etcd.name()),
            Self::Registry => format!("role {}", Role::Registry.name()),
        }
    }
}

/// A TCP port.
#[derive(Clone, Copy, Debug)]
pub struct Port {
    pub number: u16,
    /// The listener, for messages: "the API server".
    pub what: &'static str,
    /// The process name, truncated to 15 bytes as in the kernel.
    pub process: &'static str,
}

impl Port {
    pub const fn new(number: u16, what: &'static str, process: &'static str) -> Self {
        Self { number, what, process }
    }
}

/// A command, its package on Debian-based systems, and its package on Red Hat-based systems.
pub type Tool = (&'static str, &'static str, &'static str);

/// A feature that a kernel may lack.
#[derive(Clone, Copy, Debug)]
pub struct KernelFeature {
    /// The name used in host facts: see [`crate::host::Facts::features`].
    pub name: &'static str,
    /// The kernel module that provides it.
    pub module: &'static str,
    /// Why it is needed: "flannel's backend is vxlan".
    pub because: &'static str,
    /// The setting that avoids the need for it, if any: "set kubernetes.proxyMode to nftables".
    pub instead: Option<&'static str>,
}

impl KernelFeature {
    pub const OVERLAY: Self = Self {
        name: "overlay",
        module: "overlay",
        because: "containerd keeps images in overlay file systems",
        instead: None,
    };
    pub const BRIDGES: Self = Self {
        name: "bridge-netfilter",
        module: "br_netfilter",
        because: "without it, pods on bridges cannot reach Services",
        instead: None,
    };
}

/// A directory that is filled while a cluster starts.
#[derive(Clone, Debug)]
pub struct FilledFolder {
    pub folder: String,
    pub with: FilledBy,
}

/// What fills a directory.
#[derive(Clone, Copy, Debug)]
pub enum FilledBy {
    Bytes(u64),
    /// The images that a host pulls as soon as it starts.
    PulledImages,
    /// All images of the bundle.
    AllImages,
}

/// What is removed when a host is cleaned.
#[derive(Clone, Copy, Debug)]
pub struct Leftovers {
    /// Files and directories, removed recursively.
    pub paths: &'static [&'static str],
    /// Network interfaces.
    pub links: &'static [&'static str],
    /// Name prefixes of iptables chains. Rules in other chains that contain these strings are removed too.
    pub chains: &'static [&'static str],
    /// Name prefixes of the ipsets used by these chains.
    pub sets: &'static [&'static str],
    /// nftables tables, with their families.
    pub tables: &'static [&'static str],
    /// Route protocols, as accepted by `ip route`.
    pub routes: &'static [&'static str],
}

impl Leftovers {
    pub const NOTHING: Self = Self { paths: &[], links: &[], chains: &[], sets: &[], tables: &[], routes: &[] };
}
