//! What a backup contains.

use serde::{Deserialize, Serialize};

use super::Data;
use crate::digest::Digest;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Backup {
    /// The ID of the attempt that took it, with a suffix from its second backup on.
    pub id: String,
    pub purpose: Purpose,
    /// In seconds since 1970.
    pub taken: i64,
    /// False while the backup is being written or deleted. Such a backup is not listed, and the next one deletes its files.
    pub complete: bool,
    /// The version that was deployed.
    pub version: Option<String>,
    pub data: Data,
    pub files: Vec<BackupFile>,
}

/// Why a backup was taken, which decides what may delete it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Purpose {
    /// Taken before a migration or a change of stores. The newest [`super::KEPT`] are kept, and all that a rollback needs.
    PreUpgrade,
    /// A copy of the data that a restore replaced. Never deleted automatically.
    SafetyCopy,
    /// Taken by `kk app backup`, on a backup volume. Never deleted automatically.
    Manual,
    /// Taken by `kk app backup`, in an encrypted file outside the cluster.
    Archive,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct BackupFile {
    pub part: BackupPart,
    /// Earlier releases of `kk` recorded neither size nor checksum.
    pub size: Option<u64>,
    pub sha256: Option<Digest>,
}

/// Data that is backed up as one stream.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum BackupPart {
    Dump(Dump),
    /// A tar archive of a volume.
    Files {
        claim: String,
        /// Whether the volume belongs to a store.
        store: bool,
    },
}

/// The vendor's commands for a store, with the site's settings filled in.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Dump {
    pub store: String,
    /// The store's Helm release.
    pub release: String,
    /// The target argument of `kubectl exec`.
    pub pod: String,
    /// Empty for the default container.
    pub container: String,
    pub run: Vec<String>,
    /// Empty if the vendor gave no restore command.
    pub restore: Vec<String>,
    /// Size of the backup volume; empty means the size of the data volume.
    pub size: String,
}

impl BackupPart {
    /// `store/db` or `volume/uploads`.
    pub fn key(&self) -> String {
        match self {
            Self::Dump(dump) => format!("store/{}", dump.store),
            Self::Files { claim, .. } => format!("volume/{claim}"),
        }
    }

    /// The claim on which its backups are stored.
    pub fn backup_claim(&self) -> String {
        let (Self::Dump(Dump { store: name, .. }) | Self::Files { claim: name, .. }) = self;
        format!("{name}-backups")
    }
}

impl Backup {
    pub fn parts(&self) -> impl Iterator<Item = &BackupPart> + Clone {
        self.files.iter().map(|file| &file.part)
    }

    /// Whether restoring it changes the version of the data. Migrations do not touch the files of services.
    pub fn has_store(&self) -> bool {
        self.parts().any(|part| !matches!(part, BackupPart::Files { store: false, .. }))
    }
}
