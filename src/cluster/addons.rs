//! Software that is installed once the cluster is up: addons, storage, KubeSphere.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::texts::{one_as_text, one_or_several, one_or_several_schema};
use super::{ClusterSpec, CustomScript, NetworkPlugin};

/// A chart or a set of manifests.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct Addon {
    pub name: String,
    pub namespace: String,
    pub pre_install: Vec<CustomScript>,
    pub post_install: Vec<CustomScript>,
    pub sources: AddonSources,
    pub retries: u32,
    /// Seconds.
    pub delay: u32,
    /// Timeout of one attempt, in seconds. (kk)
    pub timeout: u32,
    /// The part of the cluster file that it stands for, where it is none of `addons`.
    #[serde(skip)]
    pub implied: Option<Implied>,
    /// Whether the bundle says what its chart is, because the cluster file does not.
    #[serde(skip)]
    pub known: bool,
}

impl Addon {
    /// Whether the cluster file gives the source of the addon. Otherwise it comes from the bundle.
    pub fn has_source(&self) -> bool {
        let names = |chart: &AddonChart| !chart.name.is_empty() || !chart.path.is_empty();
        self.sources.yaml.is_some() || self.sources.chart.as_ref().is_some_and(names)
    }
}

impl Default for Addon {
    fn default() -> Self {
        Self {
            name: String::new(),
            namespace: String::new(),
            pre_install: Vec::new(),
            post_install: Vec::new(),
            sources: AddonSources::default(),
            retries: 0,
            delay: 0,
            // Helm's default timeout, doubled to allow for image pulls.
            timeout: 600,
            implied: None,
            known: false,
        }
    }
}

/// Parts of a cluster file that are installed as addons.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Implied {
    /// The network plugin.
    Cilium,
    /// Additional networks for pods.
    Multus,
    /// Volumes for monitoring and logging, if no storage class is set.
    Storage,
    Monitoring,
    Logging,
    /// Node labels that describe the hardware.
    NodeFeatures,
    KubeSphere,
}

impl Implied {
    /// Returns the name of the addon in the bundle.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Cilium => "cilium",
            Self::Multus => "multus",
            Self::Storage => "local-path",
            Self::Monitoring => "monitoring",
            Self::Logging => "logging",
            Self::NodeFeatures => "node-feature-discovery",
            Self::KubeSphere => "kubesphere",
        }
    }

    /// Returns the addons that a cluster file implies, in installation order.
    pub fn of(spec: &ClusterSpec) -> Vec<Self> {
        let (monitoring, logging) = (&spec.monitoring, &spec.logging);
        let storage = (monitoring.enabled && monitoring.storage_class.is_empty())
            || (logging.enabled && logging.storage_class.is_empty());
        [
            (spec.network.plugin == NetworkPlugin::Cilium, Self::Cilium),
            (spec.network.multus_cni.enabled == Some(true), Self::Multus),
            (storage, Self::Storage),
            (monitoring.enabled, Self::Monitoring),
            (logging.enabled, Self::Logging),
            (spec.kubernetes.node_feature_discovery.enabled == Some(true), Self::NodeFeatures),
            (spec.kubesphere.enabled, Self::KubeSphere),
        ]
        .into_iter()
        .filter_map(|(wanted, one)| wanted.then_some(one))
        .collect()
    }
}

/// Source of an addon.
#[derive(Clone, Debug, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct AddonSources {
    #[serde(skip_serializing_if = "Option::is_none")]
    pub chart: Option<AddonChart>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub yaml: Option<YamlSource>,
}

/// A Helm chart.
#[derive(Clone, Debug, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct AddonChart {
    pub name: String,
    pub repo: String,
    pub path: String,
    pub version: String,
    /// A file of values, or several, the later over the earlier: beside the cluster file, or in the bundle.
    #[serde(deserialize_with = "one_or_several", serialize_with = "one_as_text")]
    #[schemars(schema_with = "one_or_several_schema")]
    pub values_file: Vec<String>,
    pub values: Value,
    pub wait: bool,
    /// What the bundle's file of the addon says, under all values of the cluster file.
    #[serde(skip)]
    pub defaults: Value,
}

/// Plain manifests.
#[derive(Clone, Debug, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct YamlSource {
    pub path: Vec<String>,
    pub values: Value,
}

/// Storage classes.
#[derive(Clone, Debug, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct Storage {
    pub openebs: Openebs,
}

/// Local volumes with OpenEBS.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct Openebs {
    pub base_path: String,
}

impl Default for Openebs {
    fn default() -> Self {
        Self { base_path: "/var/openebs/local".into() }
    }
}

/// KubeSphere 4, as an addon.
#[derive(Clone, Debug, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct Kubesphere {
    pub enabled: bool,
    pub version: String,
    pub configurations: Value,
}
