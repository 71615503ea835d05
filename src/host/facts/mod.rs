//! Gathers facts about a host in one round trip.

mod parse;

use std::collections::{BTreeMap, BTreeSet};
use std::time::{Duration, SystemTime, UNIX_EPOCH};

use serde::Serialize;

use super::lease::{self, Lease};
use super::part::BundleFile;
use super::{Machine, MachineError, Script};
pub use parse::parse;

/// The script that prints the facts; [`parse`] reads its output.
pub const SCRIPT: &str = include_str!("script.sh");

/// Timeout for the script, generous enough for a slow host.
const LIMIT: Duration = Duration::from_secs(60);

/// The facts about a host. Anything that the host did not report is empty, zero or `None`.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct Facts {
    /// As the Go toolchain names it: `amd64`, `arm64`; others as the kernel names them.
    pub arch: String,
    /// `Linux`.
    pub system: String,
    pub kernel: String,
    pub hostname: String,
    /// Whether the host can resolve its own name; `None` if that cannot be checked.
    pub resolves: Option<bool>,
    pub os: Os,
    pub machine_id: String,
    pub product_uuid: String,
    pub cpus: u32,
    /// The x86-64-v2 flags that the CPU has, plus `fpu`. Empty on other architectures.
    #[serde(skip)]
    pub cpu_flags: BTreeSet<String>,
    /// Major and minor version.
    #[serde(skip)]
    pub glibc: Option<(u32, u32)>,
    /// Bytes.
    pub memory: u64,
    /// Bytes.
    pub memory_available: u64,
    /// Swap areas in use.
    pub swap: Vec<Swap>,
    pub mounts: Vec<Mount>,
    /// The directory where uploads wait until root moves them into place, if one is used.
    #[serde(skip)]
    pub waypoint: Option<String>,
    /// Directory → resolved path, for kk's directories that are symlinks or are under one.
    pub links: BTreeMap<String, String>,
    pub listening: Vec<Listener>,
    pub addresses: Vec<InterfaceAddress>,
    /// Network interface of the default route.
    pub default_interface: Option<String>,
    /// The interface of the default route for IPv6.
    pub default_interface_ipv6: Option<String>,
    /// The name servers in `/etc/resolv.conf`.
    pub nameservers: Vec<String>,
    /// The upstream name servers of systemd-resolved.
    pub resolved_nameservers: Vec<String>,
    /// The cgroup version: 1 or 2, or 0 if unknown.
    pub cgroup: u8,
    pub controllers: BTreeSet<String>,
    /// Feature → whether the kernel has it: `overlay`, `bridge-netfilter`, `conntrack`, `vxlan`, `iptables-nat`, `nftables`, `ipvs`.
    pub features: BTreeMap<String, Feature>,
    /// Kernel module → the file that blacklists it.
    #[serde(skip)]
    pub blacklisted: BTreeMap<String, String>,
    /// The numeric kernel parameters in the host's own files.
    #[serde(skip)]
    pub sysctls: Vec<SysctlLine>,
    pub ip_forward: bool,
    /// The commands that the script looked for and found.
    pub commands: BTreeSet<String>,
    /// The systemd state, such as `running`; `None` if the host does not run systemd.
    pub systemd: Option<String>,
    /// The existing units of runtimes, clusters and firewalls.
    pub units: Vec<UnitFact>,
    /// ufw is enabled.
    pub ufw: bool,
    /// An input or forward chain of nftables drops by default.
    #[serde(skip)]
    pub nftables_drops: bool,
    /// kk has added firewall rules.
    #[serde(skip)]
    pub firewall_managed: bool,
    /// The sources of firewalld's zones, except kk's.
    #[serde(skip)]
    pub firewall_sources: Vec<String>,
    /// `Enforcing`, `Permissive` or `Disabled`.
    pub selinux: Option<String>,
    /// `/etc/selinux/config` says `enforcing`.
    #[serde(skip)]
    pub selinux_enforces_at_boot: bool,
    /// kk has installed something on this host and has not been removed. Preparing the operating system does not count, because the
    /// software that runs there is still not kk's.
    pub kk: bool,
    /// Units that kk has started.
    pub kk_units: BTreeSet<String>,
    /// A kk script is running on the host, for example one left by a killed run.
    pub busy: bool,
    /// A removal has started on the host and has not finished.
    pub clearing: Option<Clearing>,
    /// kk has made this host a node.
    pub joined: bool,
    /// The kubelet version with its `v`, if kk made this host a node.
    pub kubelet: Option<String>,
    /// The kubelet settings of such a node.
    #[serde(skip)]
    pub kubelet_settings: KubeletSettings,
    /// The settings that kk's components on the host were first started with, keyed by cluster file field.
    #[serde(skip)]
    pub made_with: BTreeMap<String, String>,
    /// kubeadm has written the kubelet's credentials.
    pub kubelet_conf: bool,
    /// kubeadm has written the administrator's credentials.
    pub admin_conf: bool,
    /// The node used Docker when it was adopted, and still does.
    pub docker_adopted: bool,
    /// `/var/lib/etcd` contains a member's data.
    pub etcd_data: bool,
    /// kk has made this host an etcd member, and all members were healthy at that time.
    pub etcd_member: bool,
    /// The running etcd version without a `v`, if kk made this host a member. If etcd is not running, the installed version.
    pub etcd_version: Option<String>,
    /// Files in `/etc/cni/net.d`.
    pub cni: Vec<String>,
    /// The API server that the kubelet connects to.
    pub cluster: Option<String>,
    /// The data directories that an installation would use. Gathered only before an installation.
    #[serde(skip)]
    pub data_folders: Vec<DataFolder>,
    /// The packages to install; `None` if packages were not checked or none is missing.
    #[serde(skip)]
    pub packages: Option<MissingPackages>,
    /// The owner of the endpoint's virtual IP. Gathered only before an installation, and only while no cluster host has it.
    #[serde(skip)]
    pub neighbour: Option<Neighbour>,
    /// Seconds for a small synchronous write to the disk of etcd's data directory. Measured only on request.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub sync_seconds: Option<f64>,
    pub belongs: ClusterOfHost,
    /// The host's lease, if it was queried in the same round trip.
    #[serde(skip)]
    pub lease: Option<Lease>,
    /// Seconds by which the host's clock is ahead of the operator's.
    pub clock_ahead: Option<f64>,
    /// The host's clock at the start and end of the script, in Unix seconds.
    #[serde(skip)]
    pub clock: (Option<f64>, Option<f64>),
}

/// Interfaces of runtimes and network plugins, which have the same addresses on every host.
const INNER: [&str; 14] = [
    "docker",
    "cni",
    "veth",
    "virbr",
    "br-",
    "nodelocaldns",
    "kube-ipvs",
    "kube-bridge",
    "flannel",
    "cali",
    "vxlan.calico",
    "tunl",
    "podman",
    "lxc",
];

impl Facts {
    /// Major and minor version of the kernel.
    pub fn kernel_version(&self) -> Option<(u32, u32)> {
        let mut numbers = self.kernel.split(['.', '-']).map(|number| number.parse().ok());
        Some((numbers.next()??, numbers.next()??))
    }

    /// Returns the addresses at which other hosts may reach this one.
    pub fn outer_addresses(&self) -> impl Iterator<Item = &InterfaceAddress> {
        let inner = |name: &str| name == "lo" || INNER.iter().any(|prefix| name.starts_with(prefix));
        self.addresses.iter().filter(move |found| !inner(&found.interface) && !found.address.starts_with("fe80:"))
    }
}

/// What was found for an address that should be unused.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Neighbour {
    /// Another machine has it, with this MAC address.
    Machine(String),
    /// It is in another network, behind this router.
    Router(String),
}

/// The OS packages that a host gets from the bundle.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MissingPackages {
    /// Names, as its package manager knows them.
    pub names: BTreeSet<String>,
    /// The bundle's set for this operating system.
    pub source: BundleFile,
}

/// The kubelet settings of a node.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct KubeletSettings {
    /// `/var/lib/kubelet/config.yaml`.
    pub config: String,
    /// `/var/lib/kubelet/kubeadm-flags.env`.
    pub flags: String,
    /// A change of these settings was interrupted.
    pub unsettled: bool,
    /// The node has IPVS addresses that kube-proxy uses or left behind.
    pub ipvs: bool,
}

/// The cluster that a host belongs to.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct ClusterOfHost {
    /// The name of the cluster for which kk has changed the host.
    pub cluster: Option<String>,
    /// The site that made the change, by an ID that all copies of the site directory share.
    pub site: Option<String>,
    /// Digests of the Kubernetes and etcd CAs that the host trusts.
    pub authorities: BTreeSet<String>,
}

/// The command that clears a host.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Clearing {
    /// `kk delete cluster`
    Cluster,
    /// `kk delete node`
    Node,
}

impl Clearing {
    /// Returns the last word of the command, which is also recorded on the host.
    pub fn word(self) -> &'static str {
        match self {
            Self::Cluster => "cluster",
            Self::Node => "node",
        }
    }

    fn of(word: &str) -> Option<Self> {
        [Self::Cluster, Self::Node].into_iter().find(|clearing| clearing.word() == word)
    }
}

/// The operating system, as `/etc/os-release` says.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Os {
    /// `debian`.
    pub id: String,
    /// `12`.
    pub version: String,
    /// `Debian GNU/Linux 12 (bookworm)`.
    pub name: String,
}

/// The data directory of a component that kk installs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DataFolder {
    /// The cluster file field that sets it: `spec.etcd.dataDir`.
    pub field: &'static str,
    /// The resolved path, which need not exist.
    pub real: String,
    /// The first few entries, if the directory contains anything that is not kk's.
    pub holds: Vec<String>,
    /// A component that kk installed keeps its data there.
    pub in_use: bool,
}

/// A line of a sysctl file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SysctlLine {
    /// `/etc/sysctl.conf:28`
    pub place: String,
    pub key: String,
    pub value: i64,
}

/// A swap area.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Swap {
    pub path: String,
    /// Bytes.
    pub size: u64,
}

/// A mounted file system that stores files.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Mount {
    pub path: String,
    /// Bytes.
    pub size: u64,
    /// Available bytes.
    pub free: u64,
}

/// A listening TCP socket.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Listener {
    /// `0.0.0.0`, `*`, `[::]`, `127.0.0.1`; empty if only the port is known.
    pub address: String,
    pub port: u16,
    /// Name of the process, at most 15 bytes.
    pub process: Option<String>,
}

/// An address of a network interface.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct InterfaceAddress {
    pub interface: String,
    /// Without the prefix length.
    pub address: String,
}

/// Whether a kernel has a feature.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Feature {
    Present,
    /// Available as a module that is not loaded.
    Loadable,
    Missing,
}

/// A systemd unit.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct UnitFact {
    /// `containerd.service`.
    pub name: String,
    pub active: bool,
    /// The unit's file.
    pub path: String,
}

impl Facts {
    /// Whether swap is in use.
    pub fn swap_in_use(&self) -> bool {
        !self.swap.is_empty()
    }

    /// Returns the mount that a directory is on. The directory need not exist.
    pub fn mount_of(&self, folder: &str) -> Option<&Mount> {
        let followed = self.follow(folder);
        let holds = |mount: &&Mount| {
            let path = mount.path.trim_end_matches('/');
            followed.strip_prefix(path).is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
        };
        // Of two mounts at the same path, the later hides the earlier.
        self.mounts.iter().filter(holds).max_by_key(|mount| mount.path.trim_end_matches('/').len())
    }

    /// Returns the unit with this name, if it exists.
    pub fn unit(&self, name: &str) -> Option<&UnitFact> {
        self.units.iter().find(|unit| unit.name == name)
    }

    fn follow(&self, folder: &str) -> String {
        let mut best: Option<(&str, &str)> = None;
        for (link, target) in &self.links {
            let inside =
                folder.strip_prefix(link.as_str()).is_some_and(|rest| rest.is_empty() || rest.starts_with('/'));
            if inside && best.is_none_or(|(known, _)| link.len() > known.len()) {
                best = Some((link, target));
            }
        }
        match best {
            Some((link, target)) => format!("{target}{}", &folder[link.len()..]),
            None => folder.to_string(),
        }
    }
}

/// Gathers the facts of a host.
pub async fn gather(machine: &dyn Machine) -> Result<Facts, MachineError> {
    gather_behind("", machine).await
}

/// Runs the `lease` script and then gathers the facts, in one round trip.
pub async fn gather_behind(lease: &str, machine: &dyn Machine) -> Result<Facts, MachineError> {
    let before = now();
    let output = machine.run(&Script::new(format!("{lease}\n{SCRIPT}"), LIMIT)).await?;
    let after = now();
    let mut facts = parse(&output.stdout);
    facts.lease = lease::parse(&output.stdout);
    facts.waypoint = machine.waypoint().await.map(str::to_owned);
    if output.status != 0 || facts.arch.is_empty() {
        return Err(MachineError::Output {
            host: machine.name().to_string(),
            message: format!("the host did not report its system: {}", output.complaint()),
        });
    }
    // The two midpoints are the same instant if the latency is equal in both directions.
    if let (Some(start), Some(end)) = facts.clock {
        facts.clock_ahead = Some((start + end) / 2.0 - (before + after) / 2.0);
    }
    Ok(facts)
}

fn now() -> f64 {
    SystemTime::now().duration_since(UNIX_EPOCH).map_or(0.0, |since| since.as_secs_f64())
}

#[cfg(test)]
mod tests {
    use std::io::Read;

    use futures::FutureExt;
    use futures::future::BoxFuture;

    use super::*;
    use crate::host::ScriptOutput;

    /// A slow host whose clock is this many seconds ahead.
    struct Ahead(f64);

    impl Machine for Ahead {
        fn name(&self) -> &str {
            "node1"
        }

        fn run<'a>(&'a self, _: &'a Script) -> BoxFuture<'a, Result<ScriptOutput, MachineError>> {
            async move {
                tokio::time::sleep(Duration::from_millis(200)).await;
                let start = now() + self.0;
                tokio::time::sleep(Duration::from_millis(100)).await;
                let end = now() + self.0;
                tokio::time::sleep(Duration::from_millis(200)).await;
                let stdout = format!("time.start={start:.3}\narch=riscv64\ntime.end={end:.3}\n");
                Ok(ScriptOutput { stdout, ..ScriptOutput::default() })
            }
            .boxed()
        }

        fn upload<'a>(
            &'a self,
            _: Box<dyn Read + Send>,
            _: u64,
            path: &'a str,
        ) -> BoxFuture<'a, Result<(), MachineError>> {
            let error = MachineError::Upload { host: "node1".into(), path: path.into(), reason: "unasked".into() };
            async { Err(error) }.boxed()
        }

        fn download<'a>(
            &'a self,
            path: &'a str,
            _: u64,
            _: Box<dyn std::io::Write + Send>,
        ) -> BoxFuture<'a, Result<crate::digest::Digest, MachineError>> {
            let error = MachineError::Download { host: "node1".into(), path: path.into(), reason: "unasked".into() };
            async { Err(error) }.boxed()
        }
    }

    #[tokio::test]
    async fn the_clock_is_compared_without_the_way() {
        for ahead in [3600.0, -3600.0, 0.0] {
            let found = gather(&Ahead(ahead)).await.unwrap();
            assert!(found.clock_ahead.is_some_and(|found| (found - ahead).abs() < 0.15), "{:?}", found.clock_ahead);
        }
    }

    /// Returns the output of the script's kk section with these files in kk's directory.
    fn told_with(files: &[&str]) -> String {
        let folder = tempfile::tempdir().unwrap();
        for file in files {
            let path = folder.path().join(file);
            std::fs::create_dir_all(path.parent().unwrap()).unwrap();
            std::fs::write(path, "x").unwrap();
        }
        let lines: Vec<&str> = SCRIPT.lines().filter(|line| line.contains("echo kk=yes")).collect();
        assert_eq!(lines.len(), 1);
        let line = lines[0].replace("/var/lib/kk", &folder.path().display().to_string());
        let output = std::process::Command::new("sh").args(["-c", &line]).output().unwrap();
        String::from_utf8(output.stdout).unwrap()
    }

    #[test]
    fn a_prepared_system_is_not_yet_kks() {
        assert_eq!(told_with(&[]), "");
        assert_eq!(told_with(&["hostname-before", "blocks/0123", "site"]), "");
        assert_eq!(told_with(&["site", "units/kk-service-route.service"]), "");
        assert_eq!(told_with(&["hostname-before", "staging/0123.part"]), "kk=yes\n");
        assert_eq!(told_with(&["units/etcd.service"]), "kk=yes\n");
    }
}
