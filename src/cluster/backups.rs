//! Where and when applications are backed up.

use schemars::JsonSchema;
use secrecy::SecretString;
use serde::{Deserialize, Serialize};

use super::expose;

/// Backups of applications outside their nodes. `kk app backup` takes the first one and installs the schedule. (kk)
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct Backups {
    /// The host that takes the backups, and stores them unless `s3` is set. Default with `s3`: the first control plane.
    pub host: String,
    /// The directory on that host.
    pub directory: String,
    /// S3-compatible storage, instead of the directory.
    pub s3: S3Storage,
    /// Time between two backups, such as `6h`, or `never`.
    pub every: String,
    /// Time of day of a backup every `24h`, by the host's clock.
    pub at: String,
    /// How many backups of each application are kept. Older ones are deleted after a new one has succeeded.
    pub keep: u32,
    /// Stop the services during the backup. Stores without a backup command are then backed up too, as files.
    pub stop: bool,
    /// The public key that backups are encrypted to, from `age-keygen -pq`. Default: a key that kk creates in the `.kk` directory.
    pub recipient: String,
}

impl Default for Backups {
    fn default() -> Self {
        Self {
            host: String::new(),
            directory: "/var/backups/kk-applications".into(),
            s3: S3Storage::default(),
            every: "24h".into(),
            at: "02:00".into(),
            keep: 7,
            stop: false,
            recipient: String::new(),
        }
    }
}

impl Backups {
    /// Whether the cluster file asks for backups.
    pub fn is_set(&self) -> bool {
        !self.host.is_empty() || !self.s3.endpoint.is_empty()
    }
}

/// A bucket, addressed by path.
#[derive(Clone, Debug, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct S3Storage {
    /// URL of the server, such as `https://s3.example.com:9000`.
    pub endpoint: String,
    /// Name of an existing bucket.
    pub bucket: String,
    /// Prefix of the object keys.
    pub prefix: String,
    /// Region of the bucket. Default: `us-east-1`.
    pub region: String,
    /// Access key that may list, read, write and delete objects.
    pub access_key_id: String,
    /// Secret of the access key.
    #[serde(skip_serializing_if = "Option::is_none", serialize_with = "expose::hidden")]
    #[schemars(with = "Option<String>", extend("writeOnly" = true))]
    pub secret_access_key: Option<SecretString>,
    /// PEM file with the CA of the server, relative to this file.
    pub ca_file: String,
}
