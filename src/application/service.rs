//! The fields of a service or a store, and of a server outside the cluster.

use std::collections::BTreeMap;
use std::net::{IpAddr, SocketAddr};

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::fill::KnownSettings;
use super::kind::is_false;
use crate::cluster::names;

/// Pods of one image. Texts may have `{{ name }}` for the answer to a setting.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
#[schemars(extend("x-hints" = {
    "command": "write args for the arguments of the image's entry point, or run to replace it",
    "entrypoint": "write args for the arguments of the image's entry point, or run to replace it",
    "environment": "did you mean \"env\"?",
    "replicas": "did you mean \"copies\"?",
    "volumes": "write data for a volume, files for single files, or hostPaths for a directory of the node",
}))]
pub struct Service {
    /// Reference of the image, with a tag or a digest.
    pub image: String,
    /// Number of pods. Default: 1, which is also the most for a store.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub copies: String,
    /// Command with its arguments. It replaces the entry point of the image.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub run: Vec<String>,
    /// Arguments for the entry point of the image, or for `run`.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub args: Vec<String>,
    /// Port that the pods listen on. Others reach them by the name of the service and this port.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schemars(extend("x-hint" = "for UDP, or for several ports, write ports: [8080, 1700/udp]"))]
    pub port: Option<u16>,
    /// Host name under which an ingress controller of the cluster serves the port.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub address: String,
    /// Port on every node, from 30000 to 32767, for clients outside the cluster.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub node_port: String,
    /// Instead of `port`: several ports. Each is `8080`, `1700/udp`, or has the fields below.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub ports: Vec<PortEntry>,
    /// Environment variables.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub env: BTreeMap<String, String>,
    /// Files in the pods: path → a text or binary file beside the Application, or `{{ name }}` for the value of a setting.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub files: BTreeMap<String, String>,
    /// A volume for each pod, which stays when the application is removed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub data: Option<Data>,
    /// Directories of the node: path in the pod → path on the node, with `:ro` for read-only. Backups do not contain them.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub host_paths: BTreeMap<String, String>,
    /// CPU and memory of each pod.
    #[serde(skip_serializing_if = "Resources::is_default")]
    pub resources: Resources,
    /// When a pod is ready: the path of a page, or a probe with the fields below. Default: the first TCP port accepts connections.
    #[serde(skip_serializing_if = "ProbeEntry::is_empty")]
    pub ready: ProbeEntry,
    /// A probe like `ready`. The pod is restarted when it fails.
    #[serde(skip_serializing_if = "ProbeEntry::is_empty")]
    pub alive: ProbeEntry,
    /// Where the cluster's monitoring scrapes the pods.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub metrics: Option<Metrics>,
    /// `hosts`: pods run on different nodes where there are enough. `separateHosts`: never two on one node.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub spread: Option<Spread>,
    /// Labels that a node must have to run the pods. An empty value is left out.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub node_selector: BTreeMap<String, String>,
    /// Gives each pod a DNS name that survives restarts: `web-0.web-pods`, `web-1.web-pods`.
    #[serde(skip_serializing_if = "is_false")]
    pub stable_names: bool,
    /// Runs at these times instead of all the time, such as `0 3 * * *`.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub schedule: String,
    /// Installed only if this is true, such as `{{ withSearch }}`.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub when: String,
    /// Numeric user and group that the pods run as.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub user: Option<u32>,
    /// Changes to the generated objects, by kind: `Pod`, `Deployment`, `StatefulSet`, `CronJob`, `Service` or `Ingress`. Items of
    /// lists are merged by name, and `null` deletes a field.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub patch: BTreeMap<String, Value>,
}

/// A port, in either form.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(untagged)]
#[schemars(inline)]
pub enum PortEntry {
    Short(String),
    Long(Port),
}

/// A port that pods listen on.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct Port {
    /// Name of the port. Default: protocol and number, such as `tcp-8080`.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub name: String,
    /// Number of the port.
    pub port: u16,
    /// `tcp` or `udp`.
    #[serde(skip_serializing_if = "Protocol::is_tcp")]
    pub protocol: Protocol,
    /// Host name under which an ingress controller of the cluster serves the port.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub address: String,
    /// Only requests to `address` whose path begins with this go to the port. Default: `/`.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub path: String,
    /// Port on every node, from 30000 to 32767, for clients outside the cluster.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub node_port: String,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "lowercase")]
#[schemars(inline)]
pub enum Protocol {
    #[default]
    Tcp,
    Udp,
}

/// A probe, in either form.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(untagged)]
#[schemars(inline)]
pub enum ProbeEntry {
    Path(String),
    Long(Probe),
}

/// A command that must succeed, a page that must answer, or a port that must accept connections.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct Probe {
    /// Command in the pod.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub run: Vec<String>,
    /// Path of a page that answers with a status below 400.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub path: String,
    /// Default: the first TCP port of the service.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub port: Option<u16>,
}

/// A page with metrics in the format of Prometheus.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct Metrics {
    /// Default: the first TCP port of the service.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub port: Option<u16>,
    /// Default: `/metrics`.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub path: String,
}

/// Where pods of one service run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
#[schemars(inline)]
pub enum Spread {
    Hosts,
    SeparateHosts,
}

/// A volume for each pod.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct Data {
    /// Where it is in the pod.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub path: String,
    /// Instead of `path`: several directories of the volume, by name, and where each is in the pod.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub paths: BTreeMap<String, String>,
    /// Size, such as `10Gi`. A later version can have a larger one if the StorageClass of the site lets volumes grow.
    pub size: String,
    /// StorageClass. Without it, the default one of the cluster.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub storage_class: String,
}

/// CPU and memory of a pod.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
#[schemars(extend("x-hints" = { "requests": "write cpu and memory directly in resources: they are the requests" }))]
pub struct Resources {
    /// Requested CPU, such as `500m` or `2`.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub cpu: String,
    /// Requested memory, such as `512Mi`. It is also the limit, unless `limits` has another.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub memory: String,
    /// The most that a pod may use.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub limits: Option<Limits>,
}

/// The most that a pod may use.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct Limits {
    /// CPU limit, such as `2`.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub cpu: String,
    /// Memory limit, such as `1Gi`.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub memory: String,
}

/// A server outside the cluster.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct External {
    /// A host name, or IP addresses separated by commas; usually `{{ name }}`. An IP address may have another port: `192.0.2.7:6380`.
    pub address: String,
    /// TCP port that pods connect to.
    pub port: u16,
    /// Installed only if this is true, such as `{{ withSearch }}`.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub when: String,
}

/// The parsed address of an [`External`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ExternalTarget {
    Name(String),
    Addresses(Vec<SocketAddr>),
}

/// An object that `patch` can change.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PatchTarget {
    /// The pod template of the workload.
    Pod,
    Deployment,
    StatefulSet,
    CronJob,
    Service,
    Ingress,
}

impl PatchTarget {
    pub fn kind(self) -> &'static str {
        match self {
            Self::Pod => "Pod",
            Self::Deployment => "Deployment",
            Self::StatefulSet => "StatefulSet",
            Self::CronJob => "CronJob",
            Self::Service => "Service",
            Self::Ingress => "Ingress",
        }
    }
}

impl Service {
    /// The ports of `port` and `ports`, each with a name.
    pub fn all_ports(&self) -> Vec<Port> {
        let single = self.port.map(|port| Port {
            name: "main".into(),
            port,
            address: self.address.clone(),
            node_port: self.node_port.clone(),
            ..Port::default()
        });
        single.into_iter().chain(self.ports.iter().filter_map(PortEntry::port)).collect()
    }

    pub fn first_tcp_port(&self) -> Option<u16> {
        self.all_ports().into_iter().find(|one| one.protocol.is_tcp()).map(|one| one.port)
    }

    pub fn replicas(&self, known: &KnownSettings) -> u32 {
        known.word(&self.copies).parse().unwrap_or(1)
    }

    /// The kind of the object that runs its pods.
    pub fn workload(&self) -> PatchTarget {
        match (self.schedule.is_empty(), self.data.is_some() || self.stable_names) {
            (false, _) => PatchTarget::CronJob,
            (true, true) => PatchTarget::StatefulSet,
            (true, false) => PatchTarget::Deployment,
        }
    }

    /// The labels that its nodes must have.
    pub fn node_labels(&self, known: &KnownSettings) -> BTreeMap<String, String> {
        let labels = self.node_selector.iter().map(|(key, value)| (key.clone(), known.word(value)));
        labels.filter(|(_, value)| !value.is_empty()).collect()
    }
}

impl PortEntry {
    /// Returns `None` if the short form is invalid.
    pub fn port(&self) -> Option<Port> {
        let mut port = match self {
            Self::Long(port) => port.clone(),
            Self::Short(text) => {
                let (number, protocol) = text.split_once('/').unwrap_or((text, "tcp"));
                let protocol =
                    [Protocol::Tcp, Protocol::Udp].into_iter().find(|one| one.name().eq_ignore_ascii_case(protocol));
                Port { port: number.parse().ok()?, protocol: protocol?, ..Port::default() }
            }
        };
        if port.name.is_empty() {
            port.name = format!("{}-{}", port.protocol.name().to_lowercase(), port.port);
        }
        Some(port)
    }
}

impl Protocol {
    #[allow(clippy::trivially_copy_pass_by_ref)]
    pub fn is_tcp(&self) -> bool {
        *self == Self::Tcp
    }

    /// Returns the name as Kubernetes spells it.
    pub fn name(self) -> &'static str {
        match self {
            Self::Tcp => "TCP",
            Self::Udp => "UDP",
        }
    }
}

impl Default for ProbeEntry {
    fn default() -> Self {
        Self::Path(String::new())
    }
}

impl ProbeEntry {
    pub fn is_empty(&self) -> bool {
        *self == Self::default()
    }

    pub fn probe(&self) -> Probe {
        match self {
            Self::Path(path) => Probe { path: path.clone(), ..Probe::default() },
            Self::Long(probe) => probe.clone(),
        }
    }
}

impl Resources {
    pub(super) fn is_default(&self) -> bool {
        *self == Self::default()
    }
}

impl External {
    /// Returns `None` if the address is invalid. A host name cannot use a different port, because a DNS alias cannot map ports.
    pub fn target(&self, known: &KnownSettings) -> Option<ExternalTarget> {
        let text = known.word(&self.address).to_lowercase();
        let socket = |one: &str| one.parse().ok().or_else(|| Some(SocketAddr::new(one.parse().ok()?, self.port)));
        let Some(sockets) = text.split(',').map(|one| socket(one.trim())).collect::<Option<Vec<_>>>() else {
            let name = text.strip_suffix(&format!(":{}", self.port)).unwrap_or(&text).trim_end_matches('.');
            let is_name = names::is_dns_name(name) && !names::is_loopback(name) && name.contains(char::is_alphabetic);
            return is_name.then(|| ExternalTarget::Name(name.to_owned()));
        };
        // Kubernetes rejects certain addresses as endpoints.
        let is_usable = |socket: &SocketAddr| {
            let is_link_local = match socket.ip() {
                IpAddr::V4(address) => address.is_link_local(),
                IpAddr::V6(address) => address.is_unicast_link_local(),
            };
            !(is_link_local || socket.ip().is_loopback() || socket.ip().is_unspecified() || socket.port() == 0)
        };
        sockets.iter().all(is_usable).then_some(ExternalTarget::Addresses(sockets))
    }
}
