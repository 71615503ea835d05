//! Enums for fields that take one of a few values, with their spelling in the file.
//!
//! The schema lists the values, so [`crate::yaml`] rejects others with a line number and a suggestion. With enums, the compiler finds every
//! `match` that a new value affects.

use std::fmt;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

pub use crate::language::Language;

/// Declares enums whose variants have a spelling in the file.
macro_rules! choices {
    ($($(#[$about:meta])* $name:ident { $($(#[$attribute:meta])* $variant:ident = $text:literal,)+ })+) => {$(
        $(#[$about])*
        #[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema)]
        #[schemars(inline, extend("type" = "string"))]
        pub enum $name {
            $($(#[$attribute])* #[serde(rename = $text)] $variant,)+
        }

        impl $name {
            /// All variants, in declaration order.
            pub const ALL: &'static [Self] = &[$(Self::$variant),+];

            /// Returns the spelling in the file.
            pub const fn name(self) -> &'static str {
                match self { $(Self::$variant => $text,)+ }
            }
        }

        impl fmt::Display for $name {
            fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
                out.write_str(self.name())
            }
        }
    )+};
}

choices! {
    /// How kk connects to a host. The spelling follows KubeKey 4.
    ConnectorKind {
        #[default]
        Ssh = "ssh",
        Local = "local",
    }
    /// The network plugin.
    NetworkPlugin {
        #[default]
        Calico = "calico",
        Flannel = "flannel",
        Cilium = "cilium",
        KubeOvn = "kubeovn",
        Hybridnet = "hybridnet",
        None = "none",
    }
    /// What kk does about a firewall on a host.
    FirewallMode {
        /// `configure` on new hosts; `unchanged` on hosts that were installed without rules.
        #[default]
        Auto = "auto",
        /// Add the cluster's rules to firewalld or ufw.
        Configure = "configure",
        /// Stop and disable the firewall, as KubeKey does.
        Disable = "disable",
        Unchanged = "unchanged",
    }
    /// What kk does about the mode of SELinux.
    SelinuxMode {
        #[default]
        Unchanged = "unchanged",
        /// Set it to permissive, now and after a reboot.
        Permissive = "permissive",
    }
    /// How flannel carries packets between nodes.
    FlannelBackend {
        #[default]
        Vxlan = "vxlan",
        HostGw = "host-gw",
        Wireguard = "wireguard",
        Ipsec = "ipsec",
        Udp = "udp",
        Ipip = "ipip",
        Extension = "extension",
    }
    /// What is installed on the hosts of role `registry`.
    RegistryKind {
        /// Not given; `registry` where a host has the role.
        #[default]
        Unset = "",
        Distribution = "registry",
        Harbor = "harbor",
        HarborHa = "harbor-ha",
    }
    /// How Harbor checks the TLS certificate of an external PostgreSQL, as libpq's `sslmode`.
    DatabaseTls {
        Disable = "disable",
        #[default]
        Require = "require",
        VerifyCa = "verify-ca",
        VerifyFull = "verify-full",
    }
    /// How the namespaces of images are replaced.
    NamespacePolicy {
        #[default]
        ChangePrefix = "changePrefix",
    }
    /// The load balancer that kk puts in front of the API servers.
    LoadBalancer {
        /// kk installs none.
        #[default]
        None = "",
        Haproxy = "haproxy",
        /// A virtual IP that moves between the control planes, by VRRP.
        Keepalived = "keepalived",
        /// The same, by a lease of the API and ARP.
        KubeVip = "kube-vip",
    }
    /// How kube-vip announces the virtual IP.
    KubevipMode {
        #[default]
        Arp = "ARP",
        Bgp = "BGP",
    }
    /// The distribution of Kubernetes.
    Distribution {
        #[default]
        Kubernetes = "kubernetes",
        K3s = "k3s",
        K8e = "k8e",
    }
    /// How kube-proxy forwards connections to services.
    ProxyMode {
        #[default]
        Iptables = "iptables",
        Ipvs = "ipvs",
        Nftables = "nftables",
    }
    /// The container runtime.
    ContainerManager {
        #[default]
        Containerd = "containerd",
        Docker = "docker",
        Crio = "crio",
        Isula = "isula",
    }
    /// Who manages etcd.
    EtcdKind {
        /// kk, as a systemd service on the hosts of role `etcd`.
        #[default]
        Kubekey = "kubekey",
        /// The same, on the control planes and nowhere else.
        Kubeadm = "kubeadm",
        /// An etcd cluster that kk does not manage.
        External = "external",
    }
    /// How many metrics etcd offers.
    EtcdMetrics {
        #[default]
        Basic = "basic",
        Extensive = "extensive",
    }
    /// What etcd logs.
    EtcdLogLevel {
        Debug = "debug",
        #[default]
        Info = "info",
        Warn = "warn",
        Error = "error",
        Panic = "panic",
        Fatal = "fatal",
    }
    /// What stores metrics and evaluates the rules.
    MetricsEngine {
        #[default]
        Prometheus = "prometheus",
        VictoriaMetrics = "victoriametrics",
    }
    /// How a receiver gets alerts.
    ReceiverKind {
        #[default]
        Webhook = "webhook",
        Email = "email",
        DingTalk = "dingtalk",
        WeCom = "wecom",
        Feishu = "feishu",
    }
    /// Whether mail is sent only after STARTTLS.
    MailTls {
        #[default]
        Required = "required",
        None = "none",
    }
    /// The severity of an alert.
    Severity {
        #[default]
        Critical = "critical",
        Warning = "warning",
        /// Always fires. If it stops, monitoring is down.
        Watchdog = "watchdog",
    }
}

impl RegistryKind {
    /// Whether it is Harbor, on one host or on several.
    pub const fn is_harbor(self) -> bool {
        matches!(self, Self::Harbor | Self::HarborHa)
    }
}

impl LoadBalancer {
    /// Whether the endpoint has a virtual IP that moves between control planes.
    pub const fn is_virtual(self) -> bool {
        matches!(self, Self::Keepalived | Self::KubeVip)
    }
}

/// The role of a host. A cluster file may have additional role groups for scripts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Role {
    ControlPlane,
    Worker,
    Etcd,
    Registry,
}

impl Role {
    /// Every role that kk acts on.
    pub const ALL: [Self; 4] = [Self::ControlPlane, Self::Worker, Self::Etcd, Self::Registry];

    /// Returns the spelling in `roleGroups`. KubeKey files may also use `master` for control planes.
    pub const fn name(self) -> &'static str {
        match self {
            Self::ControlPlane => "control-plane",
            Self::Worker => "worker",
            Self::Etcd => "etcd",
            Self::Registry => "registry",
        }
    }
}
