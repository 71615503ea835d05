//! Metrics, alerts and logs: an exporter on every host, and the releases `monitoring` and `logging` of `kk`'s own charts.

mod alerts;
mod values;

use super::Account;
use super::certs::Pair;
use super::concern::{Concern, ConcernHosts, Leftovers, NOTHING, Port};
use super::fields::{ClusterField, followed};
use super::templates::embedded;
use crate::cluster::{Addon, Cluster, Host};

pub use values::{logging, monitoring};

/// Port of node_exporter (Prometheus, "Default port allocations").
pub const PORT: u16 = 9100;

/// The exporter's service, and the timer that adds extra metrics; see [`super::exporter`].
pub const EXPORTER: &str = "node-exporter.service";
pub const TIMER: &str = "host-metrics.timer";

/// Where the timer puts its metrics.
pub const FOLDER: &str = "/var/lib/kk/metrics";

/// All files installed on hosts.
pub const FILES: &[&str] = &[
    "/etc/systemd/system/node-exporter.service",
    "/etc/systemd/system/host-metrics.timer",
    "/etc/systemd/system/host-metrics.service",
    "/var/lib/systemd/timers/stamp-host-metrics.timer",
    "/usr/local/sbin/kk-host-metrics",
    "/usr/local/bin/node_exporter",
    FOLDER,
];

/// The accounts and the certificate for the monitoring pages.
#[derive(Clone, Debug)]
pub struct MonitoringPages {
    /// Can view everything and silence alerts.
    pub admin: Account,
    /// Can view everything.
    pub viewer: Account,
    pub pair: Pair,
    /// The template for alert messages.
    pub message: String,
}

/// The name of the alert message template.
pub const MESSAGE: &str = "alerts.md";

/// The monitoring concern, with the change rules for its fields.
pub const MONITORING: Concern =
    Concern { name: "monitoring", fields: FIELDS, templates: embedded!["alerts.md"], ..NOTHING };

const RELEASE: &str = "the release `monitoring` is upgraded";
const LOGGING: &str = "the release `logging` is upgraded";

const FIELDS: &[ClusterField] = &[
    followed("spec.monitoring.enabled", "it is installed or removed, and its volumes stay; etcd members restart"),
    followed("spec.monitoring.engine", "the other engine starts without history; the volumes of the old one stay"),
    followed("spec.monitoring.retention", RELEASE),
    followed("spec.monitoring.size", "the space for metrics changes; existing volumes keep their size"),
    followed("spec.monitoring.storageClass", "applies to new volumes"),
    followed("spec.monitoring.port", RELEASE),
    followed("spec.monitoring.receivers", RELEASE),
    followed("spec.monitoring.silences", RELEASE),
    followed("spec.monitoring.values", RELEASE),
    followed("spec.logging.enabled", "it is installed or removed, and its volume stays"),
    followed("spec.logging.retention", LOGGING),
    followed("spec.logging.size", "the space for logs changes; the existing volume keeps its size"),
    followed("spec.logging.storageClass", "applies to a new volume"),
];

/// Returns the URL of the monitoring pages. Every node serves them; this uses the first control plane.
pub fn address(cluster: &Cluster) -> Option<String> {
    cluster.control_planes().first().map(|lead| address_at(cluster, lead))
}

/// Returns the URL of the monitoring pages on this node.
pub fn address_at(cluster: &Cluster, node: &Host) -> String {
    format!("https://{}:{}", node.address, cluster.spec.monitoring.port)
}

/// The addon whose web interface is behind the same address and login.
pub const CONSOLE: &str = "headlamp";

/// The query that selects Chinese in the console, which falls back to English for browsers that request `zh-CN`.
pub const CONSOLE_IN_CHINESE: &str = "?lng=zh";

/// Returns the console's URL, if the cluster has the console.
pub fn console_address(cluster: &Cluster) -> Option<String> {
    address(cluster).filter(|_| has_console(cluster)).map(|address| format!("{address}/{CONSOLE}/"))
}

/// Whether the cluster has the console addon that kk knows, rather than another chart with the same name.
pub fn has_console(cluster: &Cluster) -> bool {
    let is_known = |addon: &Addon| addon.name == CONSOLE && (addon.known || !addon.has_source());
    cluster.spec.monitoring.enabled && cluster.spec.addons.iter().any(is_known)
}

/// Returns the host concern of monitoring; `None` if monitoring is disabled.
pub fn of(cluster: &Cluster) -> Option<&'static Concern> {
    cluster.spec.monitoring.enabled.then_some(&HOSTS)
}

fn ports(cluster: &Cluster, host: &Host) -> Vec<Port> {
    let mut ports = vec![Port::new(PORT, "metrics of the host", "node_exporter")];
    if cluster.has_node(&host.name) {
        let proxied = values::loopback(cluster).into_iter().map(|component| match component {
            "kube-controller-manager" => Port::new(10357, "metrics of the controller manager", "haproxy"),
            "kube-scheduler" => Port::new(10359, "metrics of the scheduler", "haproxy"),
            _ => Port::new(10349, "metrics of kube-proxy", "haproxy"),
        });
        ports.extend(proxied);
    }
    ports
}

/// An exporter on every host, including hosts that run no pods.
pub const HOSTS: Concern = Concern {
    name: "monitoring/hosts",
    scope: ConcernHosts::Every,
    components: &["node-exporter"],
    ports,
    services: &["node-exporter"],
    leaves: Leftovers { paths: FILES, ..Leftovers::NOTHING },
    templates: embedded!["node-exporter.service", "host-metrics.sh", "host-metrics.service", "host-metrics.timer"],
    ..NOTHING
};
