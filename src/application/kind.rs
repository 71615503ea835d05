//! The fields of an Application: a product that a vendor delivers.

use std::collections::BTreeMap;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::monitoring::{Alert, Dashboard};
use super::service::{External, Resources, Service};
use crate::cluster::Metadata;
use crate::manifest::{ManifestImage, Signatures, SourceRegistries};

/// A whole Application file, as written by the vendor.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct ApplicationFile {
    /// `kubekey.kubesphere.io/v1alpha2`.
    pub api_version: String,
    /// `Application`.
    pub kind: String,
    pub metadata: Metadata,
    pub spec: ApplicationSpec,
}

/// What the product consists of, and what a site is asked.
#[derive(Clone, Debug, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct ApplicationSpec {
    /// Version of the product, such as `2026.12.0`.
    pub version: String,
    /// Number of the delivery. Increase it each time: a site refuses a lower number than it has.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub release: Option<u64>,
    /// The oldest version that this one can follow directly. Older sites must install a version between them first.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub upgrades_from: String,
    /// Version of the data that the services need. Increase it by one with each migration: a site that skips a release is then
    /// refused or backed up, as needed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub data_version: Option<u32>,
    /// A text file about the changes, relative to this file. `kk app deploy` shows it before it asks.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub notes: String,
    /// Version of Helm that installs the application. Default: the newest that `kk` knows.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub helm: String,
    /// Version of kubectl for machines that have none, at sites whose clusters kk did not install. Default: the newest that `kk` knows.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub kubectl: String,
    /// Architectures of the hosts: `amd64`, `arm64`.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub arches: Vec<String>,
    /// Images that neither services nor stores name: those of `charts`.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub images: Vec<ManifestImage>,
    /// The registries that images are pulled from at the export.
    #[serde(skip_serializing_if = "no_accounts")]
    pub registry: SourceRegistries,
    /// Signatures that registries have beside the images, as in a manifest.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub signatures: Option<Signatures>,
    /// What the cluster must have. It is checked before anything changes.
    pub needs: ApplicationNeeds,
    /// Questions that a site answers once.
    pub settings: Vec<Setting>,
    /// What keeps data, such as a database. A rollback never puts an older image on a volume that a newer one has run on.
    pub stores: BTreeMap<String, Service>,
    /// Brings the data of a store to the new version, before the services start.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub migrate: Option<Migrate>,
    /// How stores are backed up and restored, in addition to `migrate.backup`.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub backups: Vec<StoreBackup>,
    /// An image with `sh` and `tar` that reads and writes the volumes of services for backups. Default: the image of a store.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub backup_image: String,
    /// Helm charts of your own.
    pub charts: Vec<AppChart>,
    /// The services. They are installed, upgraded and rolled back together.
    pub services: BTreeMap<String, Service>,
    /// Servers outside the cluster, such as a database of the site. Pods reach each by its name here.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub external: BTreeMap<String, External>,
    /// `true`: all addresses are served over HTTPS, with the site's certificate or one from kk's CA.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub https: String,
    /// Alert rules for the cluster's monitoring. They are installed, rolled back and removed with the application.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub alerts: Vec<Alert>,
    /// Dashboards for the cluster's monitoring.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub dashboards: Vec<Dashboard>,
    /// A page that must answer when all is done.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub check: Option<PageCheck>,
    /// How long all services may take to become ready, such as `10m`.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub within: String,
}

fn no_accounts(registry: &SourceRegistries) -> bool {
    registry.auths.is_empty()
}

/// What the cluster must have.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct ApplicationNeeds {
    /// Versions of Kubernetes, such as `>=1.33`.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub kubernetes: String,
    /// Helm releases that must be installed, such as the addon `haproxy-ingress`.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub addons: Vec<String>,
    /// Number of nodes that are ready and take pods.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub hosts: Option<u32>,
}

/// A question that a site answers. Write `{{ name }}` where the answer belongs.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct Setting {
    /// Letters, digits and `_`.
    pub name: String,
    /// The question, for people.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub ask: String,
    /// The question in Chinese.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub ask_zh: String,
    /// `text`, `number` or `boolean`. Without it, the type of the default.
    #[serde(rename = "type", skip_serializing_if = "Option::is_none")]
    pub kind: Option<SettingType>,
    /// Answer of sites that give none. A setting without a default must be answered.
    #[serde(skip_serializing_if = "Value::is_null")]
    pub default: Value,
    /// For a setting without a default: a value that the export checks the application and its charts with.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub example: String,
    /// The only answers that are accepted.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub choices: Vec<String>,
    /// Lowest number.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub min: Option<i64>,
    /// Highest number.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub max: Option<i64>,
    /// The answer is kept in a Secret. It comes from a file of the site; without one, `kk` generates a password.
    #[serde(skip_serializing_if = "is_false")]
    pub secret: bool,
    /// The answer is the content of a file of the site, such as a licence.
    #[serde(skip_serializing_if = "is_false")]
    pub file: bool,
    /// How a store gets a new value of this secret. Without it, kk refuses to change a password that a store uses.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub change: Option<SecretChange>,
}

/// A command that changes a password in a store.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct SecretChange {
    /// Name of the store.
    pub store: String,
    /// Command in its pod. The variables `KK_OLD` and `KK_NEW` have the values. It may run twice.
    pub run: Vec<String>,
}

#[allow(clippy::trivially_copy_pass_by_ref)]
pub(super) fn is_false(value: &bool) -> bool {
    !value
}

/// What an answer can be.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
#[schemars(inline)]
pub enum SettingType {
    Text,
    Number,
    Boolean,
}

/// Brings the data of a store to the new version: a Job, after a backup and before the new services.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct Migrate {
    /// Image of the new version that knows how.
    pub image: String,
    /// Command with its arguments.
    pub run: Vec<String>,
    /// Arguments for the entry point of the image, or for `run`.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub args: Vec<String>,
    /// Environment variables.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub env: BTreeMap<String, String>,
    /// CPU and memory of the Job's pod. A namespace with a quota needs them.
    #[serde(skip_serializing_if = "Resources::is_default")]
    pub resources: Resources,
    /// Numeric user and group of the Job's pod. Default: that of a store or service with the same image.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub user: Option<u32>,
    /// What it takes to go back to the version before.
    pub back: Option<Back>,
    /// For `back: command`: runs in the same image, before the old services start.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub back_run: Vec<String>,
    /// How a store is backed up before the migration.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub backup: Option<StoreBackup>,
    /// How long backup and migration may take, each. Default: `1h`.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub within: String,
}

/// What it takes to go back to the version before a migration.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
#[schemars(inline)]
pub enum Back {
    /// Nothing: the version before works with the new data.
    Compatible,
    /// The command of `backRun`.
    Command,
    /// The backup is restored. The services stand still from the backup on.
    Restore,
    /// There is no way back.
    Never,
}

/// Backup of a store.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct StoreBackup {
    /// Name of the store.
    pub store: String,
    /// Command in its pod that writes the backup to its standard output.
    pub run: Vec<String>,
    /// Command in its pod that reads the backup from its standard input and replaces all data by it.
    pub restore: Vec<String>,
    /// Size of the volume for backups. Default: that of the store's data.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub size: String,
}

/// A Helm chart of the vendor's.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct AppChart {
    /// As in its Chart.yaml.
    pub name: String,
    /// As in its Chart.yaml.
    pub version: String,
    /// Directory or archive, relative to this file.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub path: String,
    /// Instead of `path`: where it is published, as in a manifest.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub repo: String,
    /// A file of values beside this file. `{{ name }}` in it is the value of a setting; `{{ secrets }}` is the name of
    /// the Secret that has the secret ones. Write `{{ registry }}` before the names of images: in clusters that `kk` did
    /// not install, it stands for the site's registry.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub values: String,
    /// Installed only if this is true, such as `{{ withSearch }}`.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub when: String,
    /// Makes the chart a store: it is installed before the migration, keeps running while services are stopped, and can be named
    /// in a backup.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub store: Option<ChartStore>,
}

/// Where the commands for a chart's database run.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct ChartStore {
    /// The pod as `kubectl exec` takes it, such as `{{ application }}-db-0` or `service/db-primary`.
    pub pod: String,
    /// Its container. Default: the first.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub container: String,
}

/// A page that must answer.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct PageCheck {
    /// Name of the service, or of a Service of a chart.
    pub service: String,
    /// Its port. Default: the first TCP port of the service. A Service of a chart needs it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub port: Option<u16>,
    /// Path of the page.
    pub path: String,
    /// How long it may take, such as `5m`. Default: `2m`.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub within: String,
}
