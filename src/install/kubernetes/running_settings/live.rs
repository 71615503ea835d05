//! Reads the settings of a running cluster: the objects in which kubeadm stores them, and its nodes.

use std::collections::{BTreeMap, BTreeSet};

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Map, Value};

use crate::cluster::{Cluster, Host, Implied, NetworkPlugin};
use crate::host::facts::{Facts, KubeletSettings};
use crate::host::quote;
use crate::install::kubernetes::{KUBECTL, api_server_url};

/// The maximum size of one item that is read.
const LONGEST: usize = 4 << 20;

/// A document in a ConfigMap of kube-system.
#[derive(Clone, Copy, Debug)]
pub struct ConfigMapDocument {
    pub map: &'static str,
    pub key: &'static str,
}

/// kubeadm's stored cluster configuration, used for control planes that join later.
pub const CLUSTER: ConfigMapDocument = ConfigMapDocument { map: "kubeadm-config", key: "ClusterConfiguration" };
/// The kubelet configuration for nodes that join later.
pub const KUBELET: ConfigMapDocument = ConfigMapDocument { map: "kubelet-config", key: "kubelet" };
/// The configuration that kube-proxy reads at startup.
pub const KUBE_PROXY: ConfigMapDocument = ConfigMapDocument { map: "kube-proxy", key: "config.conf" };

/// The settings of a running cluster.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct LiveCluster {
    /// ConfigMaps of kube-system by name.
    pub maps: BTreeMap<String, LiveConfigMap>,
    pub nodes: BTreeMap<String, LiveNode>,
    /// kubeadm's default documents, by kind.
    pub defaults: BTreeMap<String, Value>,
    /// Identifies the settings that kube-proxy should have loaded, and those its pods did load; see `kube_proxy.sh`.
    pub proxy_marks: String,
    /// flannel's network, if flannel is installed.
    pub flannel: Option<Value>,
    /// Calico's IP pool, if Calico is installed; empty if there is no pool.
    pub calico: Option<Value>,
    /// Calico has BGP peerings with the site's routers.
    pub bgp_peers: bool,
    /// The names of the Helm releases.
    pub releases: BTreeSet<String>,
    pub hosts: BTreeMap<String, OnHost>,
}

/// The current settings of the services on a host.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct OnHost {
    pub kubelet: KubeletSettings,
    /// The host's node name; `None` if the cluster has no such node.
    pub node: Option<String>,
    /// systemd-resolved runs on the host.
    pub resolved: bool,
    /// Some network plugin is configured on the host, whether by kk or not.
    pub network: bool,
    /// The settings that services were created with, by field.
    pub made_with: BTreeMap<String, String>,
}

impl OnHost {
    /// A flag of the kubelet.
    pub fn flag(&self, name: &str) -> Option<String> {
        let flags = super::kubelet::flags(&self.kubelet.flags);
        flags.iter().find_map(|flag| Some(flag.strip_prefix("--")?.strip_prefix(name)?.strip_prefix('=')?.to_owned()))
    }
}

/// A ConfigMap as it was read.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct LiveConfigMap {
    /// The resource version, which prevents overwriting an object that has changed since it was read.
    pub version: String,
    pub labels: Value,
    pub annotations: Value,
    pub data: BTreeMap<String, String>,
}

/// A node as it was read.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct LiveNode {
    pub labels: BTreeMap<String, String>,
    /// In API format: `key`, `value`, `effect`.
    pub taints: Vec<Value>,
    /// The labels and taints set by kk; empty if none are recorded.
    pub marks: String,
}

/// Returns the script that queries a control plane's own API server; [`parse`] reads its output.
pub fn script(cluster: &Cluster, host: &Host) -> String {
    let kubectl = format!("{KUBECTL} --server {}", api_server_url(cluster, host));
    format!("kk_kubectl={}\n{}", quote(&kubectl), include_str!("live.sh"))
}

/// Parses the script's output; `None` if anything is missing or invalid.
pub fn parse(text: &str) -> Option<LiveCluster> {
    let mut found: BTreeMap<&str, String> = BTreeMap::new();
    for line in text.lines().filter(|line| line.len() <= LONGEST) {
        let Some((name, value)) = line.split_once(' ') else { continue };
        let bytes = STANDARD.decode(value.trim()).ok();
        found.insert(name, bytes.and_then(|bytes| String::from_utf8(bytes).ok())?);
    }
    Some(LiveCluster {
        maps: maps(found.get("maps")?)?,
        nodes: found.get("nodes")?.lines().filter_map(node).collect(),
        defaults: defaults(found.get("defaults")?)?,
        proxy_marks: found.get("proxy")?.trim().to_owned(),
        flannel: serde_json::from_str(found.get("flannel")?).ok(),
        calico: serde_json::from_str(found.get("calico")?).ok(),
        bgp_peers: found.get("bgp-peers").is_some_and(|names| !names.trim().is_empty()),
        releases: found.get("releases")?.lines().map(str::to_owned).collect(),
        hosts: BTreeMap::new(),
    })
}

fn maps(text: &str) -> Option<BTreeMap<String, LiveConfigMap>> {
    let list: Value = serde_json::from_str(text).ok()?;
    let map = |item: &Value| {
        let metadata = &item["metadata"];
        let data = item["data"].as_object().into_iter().flatten();
        let data = data.filter_map(|(key, text)| Some((key.clone(), text.as_str()?.to_owned())));
        let map = LiveConfigMap {
            version: metadata["resourceVersion"].as_str()?.to_owned(),
            labels: metadata["labels"].clone(),
            annotations: metadata["annotations"].clone(),
            data: data.collect(),
        };
        Some((metadata["name"].as_str()?.to_owned(), map))
    };
    list["items"].as_array()?.iter().map(map).collect()
}

fn node(line: &str) -> Option<(String, LiveNode)> {
    let mut fields = line.split('\t');
    let name = fields.next().filter(|name| !name.is_empty())?;
    let mut field = || fields.next().unwrap_or_default();
    let node = LiveNode {
        labels: serde_json::from_str(field()).unwrap_or_default(),
        taints: serde_json::from_str(field()).unwrap_or_default(),
        marks: field().to_owned(),
    };
    Some((name.to_owned(), node))
}

fn defaults(text: &str) -> Option<BTreeMap<String, Value>> {
    let documents: Vec<Value> = serde_saphyr::from_multiple(text).ok()?;
    documents.into_iter().map(|document| Some((document["kind"].as_str()?.to_owned(), document))).collect()
}

impl LiveCluster {
    /// Adds what was found on the hosts.
    pub fn with_hosts(mut self, facts: &BTreeMap<String, Facts>) -> Self {
        for (host, facts) in facts {
            // If the host was renamed in the cluster file, the node still has its old name.
            let names = [host, &facts.hostname].into_iter().filter(|_| facts.joined);
            let on_host = OnHost {
                kubelet: facts.kubelet_settings.clone(),
                node: names.into_iter().find(|name| self.nodes.contains_key(*name)).cloned(),
                network: facts.joined && !facts.cni.is_empty(),
                resolved: facts.unit("systemd-resolved.service").is_some_and(|unit| unit.active),
                made_with: facts.made_with.clone(),
            };
            self.hosts.insert(host.clone(), on_host);
        }
        self
    }

    /// kubeadm's ClusterConfiguration.
    pub fn record(&self) -> Value {
        self.read(CLUSTER).unwrap_or_default()
    }

    /// Fills unset cluster file fields with the cluster's current values. Earlier kk releases used the cluster name as the Service domain.
    pub fn settle(&self, cluster: &mut Cluster) {
        let kubernetes = &mut cluster.spec.kubernetes;
        if let (true, Some(domain)) =
            (kubernetes.dns_domain_is_usual, self.record()["networking"]["dnsDomain"].as_str())
        {
            kubernetes.dns_domain = Some(domain.to_owned());
        }
    }

    /// Name and port by which nodes reach the API.
    pub fn endpoint(&self) -> Option<(String, String)> {
        let record = self.record();
        let (name, port) = record["controlPlaneEndpoint"].as_str()?.rsplit_once(':')?;
        Some((name.to_owned(), port.to_owned()))
    }

    /// Returns the network plugin by its cluster file name; `None` if none is installed yet.
    pub fn plugin(&self) -> Option<String> {
        let found = NetworkPlugin::ALL.iter().copied().find(|plugin| self.has(*plugin));
        let other = || self.hosts.values().any(|host| host.network).then_some(NetworkPlugin::None);
        found.or_else(other).map(|plugin| plugin.to_string())
    }

    fn has(&self, plugin: NetworkPlugin) -> bool {
        match plugin {
            NetworkPlugin::Flannel => self.flannel.is_some(),
            // Other plugins may run on top of flannel.
            NetworkPlugin::Calico => self.flannel.is_none() && self.calico.is_some(),
            NetworkPlugin::Cilium => {
                self.flannel.is_none() && self.calico.is_none() && self.releases.contains(Implied::Cilium.name())
            }
            // kk does not install these, so it detects them only by their files.
            NetworkPlugin::None | NetworkPlugin::KubeOvn | NetworkPlugin::Hybridnet => false,
        }
    }

    /// Parses the document at this location; `None` if it is missing or invalid.
    pub fn read(&self, place: ConfigMapDocument) -> Option<Value> {
        let text = self.maps.get(place.map)?.data.get(place.key)?;
        serde_saphyr::from_str::<Map<String, Value>>(text).ok().map(Value::Object)
    }
}
