//! Machines, roles, and how the API server is reached.

use std::collections::BTreeMap;

use schemars::JsonSchema;
use secrecy::SecretString;
use serde::{Deserialize, Serialize};

use super::{ConnectorKind, KubevipMode, LoadBalancer, expose};

/// A machine, reached over SSH or by its own shell.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct Host {
    /// Name of the node. kk sets the host's name to it.
    pub name: String,
    /// Address for SSH. Default: `internalAddress`.
    pub address: String,
    /// Address inside the cluster; `"IPv4,IPv6"` for dual stack. Default: `address`.
    pub internal_address: String,
    /// Whether `address` is not in the file: only then does `~/.ssh/config` give another one to a host that it calls by
    /// its name.
    #[serde(skip)]
    pub address_left_out: bool,
    /// How kk reaches the host: over SSH, or without it where kk runs on the host itself. (kk)
    #[serde(skip_serializing_if = "Connector::is_default")]
    pub connector: Connector,
    /// SSH port. Default: `Port` of `~/.ssh/config` for the host, else `22`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub port: Option<u16>,
    /// SSH user. Users other than root need sudo. Default: `User` of `~/.ssh/config` for the host, else `root`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub user: Option<String>,
    /// Jump hosts, as in OpenSSH's `ProxyJump`: `[user@]host[:port]`, separated by commas, or `none`. A host of this
    /// file may be one. Default: `ProxyJump` of `~/.ssh/config` for the host. (kk)
    #[serde(skip_serializing_if = "Option::is_none")]
    pub proxy_jump: Option<String>,
    /// SSH and sudo password.
    #[serde(skip_serializing_if = "Option::is_none", serialize_with = "expose::hidden")]
    #[schemars(with = "Option<String>", extend("writeOnly" = true))]
    pub password: Option<SecretString>,
    /// A private key, inline.
    #[serde(skip_serializing_if = "Option::is_none", serialize_with = "expose::hidden")]
    #[schemars(with = "Option<String>", extend("writeOnly" = true))]
    pub private_key: Option<SecretString>,
    /// Path of a private key; `~/` is the home of the user who runs kk. Default: `IdentityFile` of `~/.ssh/config` for the
    /// host; where the host has neither a key nor a password, those of `id_ed25519`, `id_ecdsa` and `id_rsa` in `~/.ssh`
    /// that exist. The SSH agent's keys come last.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub private_key_path: Option<String>,
    /// Passphrase of the private key. (kk)
    #[serde(skip_serializing_if = "Option::is_none", serialize_with = "expose::hidden")]
    #[schemars(with = "Option<String>", extend("writeOnly" = true))]
    pub private_key_passphrase: Option<SecretString>,
    /// `amd64` or `arm64`. Default: the architecture that the host reports.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub arch: Option<String>,
    /// Timeout for connecting over SSH, in seconds.
    pub timeout: u64,
    /// Labels of the node.
    pub labels: BTreeMap<String, String>,
}

impl Default for Host {
    fn default() -> Self {
        Self {
            name: String::new(),
            address: String::new(),
            internal_address: String::new(),
            address_left_out: false,
            connector: Connector::default(),
            port: None,
            user: None,
            proxy_jump: None,
            password: None,
            private_key: None,
            private_key_path: None,
            private_key_passphrase: None,
            arch: None,
            timeout: 30,
            labels: BTreeMap::new(),
        }
    }
}

impl Host {
    /// Whether the host is the machine on which kk runs.
    pub fn is_local(&self) -> bool {
        self.connector.kind == ConnectorKind::Local
    }

    /// Returns the IPv4 part of the internal address.
    pub fn internal_ipv4(&self) -> &str {
        self.internal_address.split(',').next().unwrap_or_default().trim()
    }

    /// Returns the IPv6 part of the internal address, if any.
    pub fn internal_ipv6(&self) -> Option<&str> {
        self.internal_address.split(',').map(str::trim).find(|address| address.contains(':'))
    }
}

/// How kk reaches a host. (kk)
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct Connector {
    /// `ssh`, or `local` for the machine on which kk runs. kk must be root there.
    #[serde(rename = "type")]
    pub kind: ConnectorKind,
    /// With `local`: the content of `/etc/machine-id` there. On any other machine, kk refuses to touch the host.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub machine_id: String,
}

impl Connector {
    fn is_default(&self) -> bool {
        *self == Self::default()
    }
}

/// Role name → host names. Other roles of any name are allowed, as in KubeKey.
#[derive(Clone, Debug, Default, Serialize, Deserialize, JsonSchema)]
#[serde(transparent)]
pub struct RoleGroups(pub BTreeMap<String, Vec<String>>);

/// How all hosts reach the API server.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct ControlPlaneEndpoint {
    /// `haproxy`, `keepalived`, `kube-vip`, or empty for no load balancer by kk.
    pub internal_loadbalancer: LoadBalancer,
    /// Name of the endpoint; written to the hosts' `/etc/hosts`.
    pub domain: String,
    /// Whether the site's DNS resolves `domain`.
    #[serde(rename = "externalDNS")]
    pub external_dns: bool,
    /// Address of a load balancer or a virtual IP. Default: the first control plane.
    pub address: String,
    /// Port of the endpoint.
    pub port: u16,
    /// Settings of kube-vip.
    pub kubevip: Kubevip,
}

impl Default for ControlPlaneEndpoint {
    fn default() -> Self {
        Self {
            internal_loadbalancer: LoadBalancer::None,
            domain: "lb.kubesphere.local".into(),
            external_dns: false,
            address: String::new(),
            port: 6443,
            kubevip: Kubevip::default(),
        }
    }
}

/// Settings of kube-vip.
#[derive(Clone, Debug, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct Kubevip {
    /// `ARP` or `BGP`.
    pub mode: KubevipMode,
}
