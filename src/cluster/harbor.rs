//! Settings of Harbor. All are specific to kk.

use std::collections::BTreeMap;

use schemars::JsonSchema;
use secrecy::SecretString;
use serde::{Deserialize, Serialize};

use super::{DatabaseTls, expose};

/// Settings for `type: harbor`. (kk)
#[derive(Clone, Debug, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct Harbor {
    /// Install Trivy, which finds known vulnerabilities in images. The bundle must contain the image `trivy-db`, and
    /// `trivy-java-db` for images with Java programs.
    pub trivy: bool,
    /// Project name → its settings.
    pub projects: BTreeMap<String, HarborProject>,
    /// An existing PostgreSQL for Harbor's data.
    pub database: HarborDatabase,
    /// An existing Redis or Valkey.
    pub redis: HarborRedis,
    /// An S3 bucket for images, instead of `registryDataDir`.
    pub s3: HarborS3,
}

impl Harbor {
    /// Returns the site's own PostgreSQL, if configured.
    pub fn external_database(&self) -> Option<&HarborDatabase> {
        Some(&self.database).filter(|database| !database.host.is_empty())
    }

    /// Returns the site's own Redis, if configured.
    pub fn external_redis(&self) -> Option<&HarborRedis> {
        Some(&self.redis).filter(|redis| !redis.address.is_empty())
    }

    /// Whether all of Harbor's persistent state is in the site's own services, so that several instances can share it.
    pub fn keeps_nothing(&self) -> bool {
        self.external_database().is_some() && self.external_redis().is_some() && self.bucket().is_some()
    }

    /// Returns the S3 bucket for images, if configured.
    pub fn bucket(&self) -> Option<&HarborS3> {
        Some(&self.s3).filter(|s3| !s3.endpoint.is_empty())
    }
}

/// A project in Harbor. kk creates it if it does not exist.
#[derive(Clone, Debug, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct HarborProject {
    /// Let everybody pull without a login.
    pub public: bool,
    /// The most that its images may take, such as `50Gi`. Default: no limit.
    pub quota: String,
    /// Keep only this many of the newest tags of each repository; Harbor removes older ones every night. Not for projects with
    /// images of the bundle.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub keep_tags: Option<u32>,
}

/// An existing PostgreSQL, 12 or later, with an empty database for Harbor.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct HarborDatabase {
    /// Address, or a name that DNS resolves.
    pub host: String,
    pub port: u16,
    /// Name of the database.
    pub name: String,
    pub username: String,
    #[serde(skip_serializing_if = "Option::is_none", serialize_with = "expose::hidden")]
    #[schemars(with = "Option<String>", extend("writeOnly" = true))]
    pub password: Option<SecretString>,
    /// `disable`, `require`, `verify-ca` or `verify-full`.
    pub ssl_mode: DatabaseTls,
}

impl Default for HarborDatabase {
    fn default() -> Self {
        Self {
            host: String::new(),
            port: 5432,
            name: "registry".into(),
            username: String::new(),
            password: None,
            ssl_mode: DatabaseTls::default(),
        }
    }
}

/// An existing Redis or Valkey.
#[derive(Clone, Debug, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct HarborRedis {
    /// `host:port`; with `sentinelMaster`, the sentinels, separated by commas.
    pub address: String,
    pub username: String,
    #[serde(skip_serializing_if = "Option::is_none", serialize_with = "expose::hidden")]
    #[schemars(with = "Option<String>", extend("writeOnly" = true))]
    pub password: Option<SecretString>,
    /// Name of the master that the sentinels watch.
    pub sentinel_master: String,
}

/// A bucket of an S3 service.
#[derive(Clone, Debug, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct HarborS3 {
    /// URL of the service, such as `https://s3.example:9000`.
    pub endpoint: String,
    pub bucket: String,
    /// Default: `us-east-1`.
    pub region: String,
    pub access_key: String,
    #[serde(skip_serializing_if = "Option::is_none", serialize_with = "expose::hidden")]
    #[schemars(with = "Option<String>", extend("writeOnly" = true))]
    pub secret_key: Option<SecretString>,
    /// Directory in the bucket.
    pub folder: String,
    /// PEM file of the CA that signed the service's certificate.
    pub ca_file: String,
}
