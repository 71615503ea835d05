//! A version of an application with a site's settings, reduced to what the state machine needs.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::Dump;
use crate::application::{Back, VersionRecord};
use crate::digest::Digest;

/// A version that is ready for one site.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Version {
    pub record: VersionRecord,
    /// `None` if an earlier release of `kk` deployed it from another machine.
    pub bundle: Option<BundleId>,
    /// Equal for versions that expect the same data and migrate it in the same way.
    pub schema: String,
    /// Equal for versions with the same Application and the same settings.
    pub fingerprint: String,
    /// In the order of installation.
    pub stores: Vec<ReleaseDigest>,
    pub services: Vec<ReleaseDigest>,
    /// The image or chart of each store.
    pub engines: BTreeMap<String, String>,
    /// The passwords that its stores use: setting → the oldest Secret with that value.
    pub credentials: BTreeMap<String, String>,
    pub dumps: Vec<Dump>,
    /// A short digest of each of the vendor's files, by path. Empty if an earlier release of `kk` deployed the version.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub files: BTreeMap<String, String>,
}

/// The bundle that a version came from.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct BundleId {
    pub name: String,
    pub digest: Digest,
    pub signer: Option<String>,
}

/// A Helm release, and the digest of its chart and values.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReleaseDigest {
    pub name: String,
    pub digest: String,
}

/// The version whose migration last ran on the data.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct DataVersion {
    pub application: String,
    pub release: Option<u64>,
    /// `spec.dataVersion`.
    pub level: Option<u32>,
    pub schema: String,
}

impl Version {
    /// `spec.version`.
    pub fn name(&self) -> &str {
        &self.record.application.version
    }

    /// The vendor's rollback rule; `None` without a migration.
    pub fn back(&self) -> Option<Back> {
        self.record.application.migrate.as_ref().map(|migrate| migrate.back.unwrap_or(Back::Compatible))
    }

    pub fn level(&self) -> Option<u32> {
        self.record.application.data_version
    }

    /// The version of the data that it writes.
    pub fn data_version(&self) -> DataVersion {
        DataVersion {
            application: self.name().to_owned(),
            release: self.record.application.release,
            level: self.level(),
            schema: self.schema.clone(),
        }
    }

    pub fn is_older_than(&self, other: &Self) -> bool {
        let releases = self.record.application.release.zip(other.record.application.release);
        releases.map_or_else(|| is_before(self.name(), other.name()), |(own, other)| own < other)
    }

    /// Whether the vendor gave a command that changes this secret in a store.
    pub fn can_change(&self, setting: &str) -> bool {
        self.record.application.settings.iter().any(|one| one.name == setting && one.change.is_some())
    }
}

impl DataVersion {
    /// Compares by the most reliable number that both have.
    pub fn is_newer_than(&self, version: &Version) -> bool {
        match (self.level.zip(version.level()), self.release.zip(version.record.application.release)) {
            (Some((own, other)), _) => own > other,
            (None, _) if self.application == version.name() => false,
            (None, Some((own, other))) => own > other,
            (None, None) => is_before(version.name(), &self.application),
        }
    }
}

/// Whether a version is lower than another. Compares the numbers in them, because vendors use many formats.
pub fn is_before(one: &str, other: &str) -> bool {
    let numbers = |text: &str| -> Vec<u64> {
        text.split(|letter: char| !letter.is_ascii_digit()).filter_map(|part| part.parse().ok()).collect()
    };
    numbers(one) < numbers(other)
}
