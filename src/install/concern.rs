//! What a concern of a cluster says about itself: a network plugin, a registry, a container runtime, a load balancer, …
//!
//! A concern is one value of data and plain functions, in one file. What it has nothing to say about stays as in [`NOTHING`].
//! [`super::concerns`] knows all of them, and goes over them wherever something is asked of a whole cluster: the checks before
//! an installation, the completeness of a bundle, removal, status, the support bundle, certificates and templates.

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
    /// The hosts that have a share in it.
    pub scope: ConcernHosts,
    /// Settings of the cluster file that it does not act upon.
    pub refuses: fn(&Cluster, &mut Refusals),
    /// What becomes of its fields of the cluster file that change on a running cluster.
    pub fields: &'static [ClusterField],
    /// Programs of the bundle that its hosts get, by their names in the inventory.
    pub components: &'static [&'static str],
    /// Images that a host asks for.
    pub images: fn(&Cluster, &Host) -> Vec<Needed>,
    /// Ports that it listens on.
    pub ports: fn(&Cluster, &Host) -> Vec<Port>,
    /// Programs of the operating system that it calls.
    pub commands: &'static [Tool],
    /// What the kernel must have.
    pub kernel: fn(&Cluster) -> Vec<KernelFeature>,
    /// Directories that it fills, the programs' own aside.
    pub room: fn(&Cluster) -> Vec<FilledFolder>,
    /// The directory of its data, which is marked and emptied by `kk` alone.
    pub data: Option<&'static ProgramFolder>,
    /// What makes it hold on a host.
    pub install: fn(&Inputs, &Host) -> Result<Option<Step>, InstallError>,
    /// What the cluster waits for before it counts as ready; asked on a control plane.
    pub ready: fn(&Cluster) -> Vec<Part>,
    /// Services of systemd that run on its hosts, without `.service`.
    pub services: &'static [&'static str],
    /// Lines for the script of `kk status`, whose functions are in `status.sh`.
    pub status: fn(&Cluster, &Host) -> String,
    /// Files of the support bundle, with the commands that print them. Logs of its services are taken in any case.
    pub support: fn(&Cluster, &Host) -> Vec<(&'static str, String)>,
    /// What it leaves on a host, besides its data.
    pub leaves: Leftovers,
    /// Certificates on hosts.
    pub certificates: &'static [CertificatePath],
    /// Files that are rendered for it.
    pub templates: &'static [BuiltInTemplate],
}

/// A concern that says nothing.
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

/// The hosts that have a share in a concern.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ConcernHosts {
    Every,
    /// Control planes and workers.
    Nodes,
    Etcd,
    Registry,
}

impl ConcernHosts {
    /// The hosts of a cluster file.
    pub fn hosts(self, cluster: &Cluster) -> Vec<&Host> {
        match self {
            Self::Every => cluster.spec.hosts.iter().collect(),
            Self::Nodes => cluster.nodes(),
            Self::Etcd => cluster.etcd_hosts(),
            Self::Registry => cluster.registry_hosts(),
        }
    }

    /// Whether a host is one of them.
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
    /// Who listens there: "the API server".
    pub what: &'static str,
    /// Name of the process, as the kernel cuts it: 15 bytes.
    pub process: &'static str,
}

impl Port {
    pub const fn new(number: u16, what: &'static str, process: &'static str) -> Self {
        Self { number, what, process }
    }
}

/// A command, its package on Debian and its kin, and on Red Hat's.
pub type Tool = (&'static str, &'static str, &'static str);

/// Something that a kernel may lack.
#[derive(Clone, Copy, Debug)]
pub struct KernelFeature {
    /// As the facts of a host name it: see [`crate::host::Facts::features`].
    pub name: &'static str,
    /// The module that brings it.
    pub module: &'static str,
    /// Why it is needed: "flannel's backend is vxlan".
    pub because: &'static str,
    /// The setting that does without it: "set kubernetes.proxyMode to nftables". `None` where there is none.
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

/// What is taken away when a host is cleaned.
#[derive(Clone, Copy, Debug)]
pub struct Leftovers {
    /// Files, and directories with all that is in them.
    pub paths: &'static [&'static str],
    /// Network interfaces.
    pub links: &'static [&'static str],
    /// Beginnings of the names of iptables' chains. Rules of other chains that have these words go too.
    pub chains: &'static [&'static str],
    /// Beginnings of the names of sets of addresses (ipset), which rules of these chains ask.
    pub sets: &'static [&'static str],
    /// Tables of nftables, with their families.
    pub tables: &'static [&'static str],
    /// Protocols by which routes are marked, as `ip route` takes them.
    pub routes: &'static [&'static str],
}

impl Leftovers {
    pub const NOTHING: Self = Self { paths: &[], links: &[], chains: &[], sets: &[], tables: &[], routes: &[] };
}
