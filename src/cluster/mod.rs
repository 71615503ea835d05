//! The Cluster kind: where a platform is installed. It is KubeKey's `kubekey.kubesphere.io/v1alpha2` with all 3.x fields, so that existing
//! files load unchanged, plus the fields that `kk` adds.

mod addons;
mod backups;
mod calico;
mod choices;
mod defaults;
mod etcd;
pub(crate) mod expose;
mod file;
pub(crate) mod folders;
mod former;
mod harbor;
mod hosts;
mod hybridnet;
mod kubekey;
mod kubeovn;
mod kubernetes;
mod leave;
mod monitoring;
pub(crate) mod names;
mod network;
mod one_machine;
pub(crate) mod proxy_jump;
pub(crate) mod ranges;
mod registry;
mod requirements;
mod resolved;
mod sample;
pub(crate) mod set_values;
mod system;
mod texts;
pub(crate) mod validate;

use std::collections::BTreeMap;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

pub use addons::*;
pub use backups::*;
pub use calico::*;
pub use choices::*;
pub use defaults::{filled, resolve};
pub use etcd::*;
pub use file::{load, read, read_new};
pub use harbor::*;
pub use hosts::*;
pub use hybridnet::*;
pub use kubekey::{DIFFERENCES, Difference, Replacement};
pub use kubeovn::*;
pub use kubernetes::*;
pub use leave::lines_to_take_out;
pub use monitoring::*;
pub use network::*;
pub use one_machine::OneMachine;
pub use registry::*;
pub use requirements::*;
pub use resolved::*;
pub use sample::{explained, sample};
pub use system::*;

/// A whole cluster file, as written.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct ClusterFile {
    /// `kubekey.kubesphere.io/v1alpha2`.
    pub api_version: String,
    /// `Cluster`.
    pub kind: String,
    pub metadata: Metadata,
    pub spec: ClusterSpec,
}

/// The name of an object.
#[derive(Clone, Debug, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct Metadata {
    /// Name of the cluster or the manifest. The directory with the site's keys and journal has this name.
    pub name: String,
    /// Kept, but not used.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    #[schemars(extend("x-omit-from-sample" = true))]
    pub namespace: String,
    /// Kept, but not used.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    #[schemars(extend("x-omit-from-sample" = true))]
    pub labels: BTreeMap<String, String>,
    /// Kept, but not used.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    #[schemars(extend("x-omit-from-sample" = true))]
    pub annotations: BTreeMap<String, String>,
}

/// All settings of a cluster.
#[derive(Clone, Debug, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct ClusterSpec {
    /// The hosts, reached over SSH.
    pub hosts: Vec<Host>,
    /// Which hosts do what.
    pub role_groups: RoleGroups,
    /// How all hosts reach the API server.
    pub control_plane_endpoint: ControlPlaneEndpoint,
    /// Settings of the operating system.
    pub system: System,
    /// Version and settings of Kubernetes.
    pub kubernetes: Kubernetes,
    /// Version-independent settings of etcd.
    pub etcd: Etcd,
    /// Name resolution in the cluster.
    pub dns: Dns,
    /// The network plugin and the address ranges.
    pub network: Network,
    /// Storage classes.
    pub storage: Storage,
    /// The private registry.
    pub registry: Registry,
    /// Metrics, alerts and dashboards. (kk)
    pub monitoring: Monitoring,
    /// Logs of all pods. (kk)
    pub logging: Logging,
    /// Charts and manifests that are installed after the cluster is ready.
    pub addons: Vec<Addon>,
    /// KubeSphere 4, an addon.
    pub kubesphere: Kubesphere,
    /// The checks before an installation. (kk)
    pub preflight: Preflight,
    /// Requirements for bundles, checked before they are read. (kk)
    pub artifact: BundleRequirements,
    /// Approval of changes to applications by a second person. (kk)
    pub approval: Approval,
    /// Backups of applications outside their nodes. (kk)
    pub backups: Backups,
}
