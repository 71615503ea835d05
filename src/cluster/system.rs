//! The operating system, name resolution, and the checks before an installation.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{FirewallMode, SelinuxMode};

/// Settings of the operating system of every host.
#[derive(Clone, Debug, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct System {
    /// NTP servers; a host's name makes that host the server of the others.
    pub ntp_servers: Vec<String>,
    /// Time zone such as `Asia/Shanghai`.
    pub timezone: String,
    /// Additional RPM packages, from the bundle's ISO.
    pub rpms: Vec<String>,
    /// Additional Debian packages, from the bundle's ISO.
    pub debs: Vec<String>,
    /// Scripts that run after the checks, before anything else changes on hosts.
    pub pre_install: Vec<CustomScript>,
    /// Scripts that run after the cluster is ready, before the addons.
    pub post_cluster_install: Vec<CustomScript>,
    /// Scripts that run last.
    pub post_install: Vec<CustomScript>,
    /// Do not change the operating system: its name, kernel settings, swap and clock. kk still writes the names of the
    /// endpoint and the registry, which nodes need, and the lines of `dns.nodeEtcHosts` into `/etc/hosts`.
    #[serde(rename = "skipConfigureOS")]
    pub skip_configure_os: bool,
    /// `configure` adds the cluster's rules to firewalld or ufw, and `disable` turns the firewall off. `auto` is `configure` on new
    /// hosts, and `unchanged` on hosts that were installed without rules. (kk)
    pub firewall: FirewallMode,
    /// `permissive` turns enforcement off, now and after a reboot. kk labels the files that it installs in either case. (kk)
    pub selinux: SelinuxMode,
}

/// A custom script.
#[derive(Clone, Debug, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct CustomScript {
    pub name: String,
    /// Bash text.
    pub bash: String,
    /// Role whose hosts run it. Empty: all hosts.
    pub role: String,
    /// Files that are copied beside the script.
    pub materials: Vec<String>,
}

/// Name resolution in the cluster.
#[derive(Clone, Debug, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct Dns {
    /// Lines for CoreDNS's hosts plugin.
    pub dns_etc_hosts: String,
    /// Lines for the hosts' `/etc/hosts`.
    pub node_etc_hosts: String,
    pub coredns: Coredns,
    pub nodelocaldns: NodeLocalDns,
}

/// Settings of CoreDNS.
#[derive(Clone, Debug, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct Coredns {
    /// Lines for the Corefile.
    pub additional_configs: String,
    /// Zones that other name servers answer for.
    pub external_zones: Vec<ExternalZone>,
    /// Rules of the rewrite plugin.
    pub rewrite_block: String,
    /// Name servers for names outside the cluster. Default: those of the host.
    #[serde(rename = "upstreamDNSServers")]
    pub upstream_dns_servers: Vec<String>,
}

/// Settings of the DNS cache on each node.
#[derive(Clone, Debug, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct NodeLocalDns {
    pub external_zones: Vec<ExternalZone>,
}

/// Zones that other name servers answer for.
#[derive(Clone, Debug, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct ExternalZone {
    pub zones: Vec<String>,
    pub nameservers: Vec<String>,
    /// Seconds.
    pub cache: u32,
    pub rewrite: Vec<String>,
}

/// The checks before an installation. (kk)
#[derive(Clone, Debug, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct Preflight {
    /// Names of checks that only warn when they fail, such as `memory`.
    pub ignore: Vec<String>,
}
