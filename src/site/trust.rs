//! What a site remembers of the bundles that it accepted: who vouched for whom, and how far releases have come.
//!
//! `trust.json` in the site's directory:
//!
//! ```text
//! required       whether the cluster file has listed keys
//! releases       name of a bundle → the highest release that was accepted
//! endorsements   as in bundle.sig; they count as long as their chain begins at a listed key
//! ```

use std::collections::BTreeMap;
use std::path::PathBuf;

use secrecy::SecretString;
use serde::{Deserialize, Serialize};

use super::{Site, store};
use crate::cluster::Cluster;
use crate::disk::{self, DocumentKind};
use crate::error::{JobError, Kind};
use crate::trust::{Endorsement, SignatureFile};

const FILE: &str = "trust.json";

/// What a site remembers of the bundles that it accepted.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub struct TrustRecord {
    pub required: bool,
    pub releases: BTreeMap<String, u64>,
    endorsements: Vec<String>,
}

impl TrustRecord {
    /// Reads the record of a site whose directory may not exist yet.
    pub fn of(cluster: &Cluster) -> Result<Self, JobError> {
        Self::read(Site::folder_of(cluster)?.join(FILE))
    }

    fn read(path: PathBuf) -> Result<Self, JobError> {
        let text = match disk::read_text(&path, DocumentKind::Note) {
            Ok(text) => text,
            Err(error) if error.kind() == std::io::ErrorKind::NotFound => return Ok(Self::default()),
            Err(source) => {
                return Err(JobError::internal(format!("cannot read the site's {}", path.display()), source));
            }
        };
        serde_json::from_str(&text).map_err(|source| {
            JobError::new(Kind::File, format!("{} is damaged: it lists the keys that this site trusts", path.display()))
                .because(source)
                .hint("restore it from a backup; without it, kk cannot tell old bundles and keys from new ones")
        })
    }

    /// Returns the accepted endorsements, skipping any that no longer parse.
    pub fn endorsements(&self) -> Vec<Endorsement> {
        self.endorsements
            .iter()
            .filter_map(|text| SignatureFile::parse_endorsements(text.as_bytes()).ok())
            .flatten()
            .collect()
    }

    /// Records an endorsement, unless it is already recorded.
    pub fn remember(&mut self, word: &Endorsement) {
        let text = word.text();
        if !self.endorsements.contains(&text) {
            self.endorsements.push(text);
        }
    }
}

impl Site {
    /// Updates the site's trust record.
    pub fn remember(&self, change: impl FnOnce(&mut TrustRecord)) -> Result<(), JobError> {
        let path = self.folder.join(FILE);
        let before = TrustRecord::read(path.clone())?;
        let mut after = before.clone();
        change(&mut after);
        if after == before {
            return Ok(());
        }
        let text = serde_json::to_string_pretty(&after)
            .map_err(|source| JobError::internal("what the site trusts cannot be written", source))?;
        store::write_private(&path, &SecretString::from(text + "\n"))
            .map_err(|source| JobError::internal(format!("cannot write {}", path.display()), source))
    }
}
