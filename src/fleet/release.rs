//! An exported release and its directory under `releases/`.

use std::path::PathBuf;

use serde::{Deserialize, Serialize};

use crate::application::PLACE;
use crate::bundle::Inventory;
use crate::digest::Digest;

/// The full inventory.
pub const INVENTORY: &str = "bundle.json";
/// The SBOM that `kk` generates.
pub const BILL: &str = "sbom.cdx.json";
/// The file for [`ReleaseNote`].
pub const NOTE: &str = "release.json";
/// The packages installed in each image layer. Recorded because a delta does not contain all layers.
pub const LAYERS: &str = "layers.json";
/// The file name suffix of SBOMs.
pub const BILL_ENDING: &str = ".cdx.json";

/// `release.json`: the summary of a release that lists show.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct ReleaseNote {
    /// Name in the inventory.
    pub name: String,
    /// The version of the application or of Kubernetes. Without either, the release number or the date.
    pub version: String,
    /// The application in the release; `None` for a platform.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub application: Option<String>,
    /// The export time in Unix seconds.
    pub exported: i64,
    /// Digest of `bundle.json`, which identifies the release in receipts.
    pub digest: Digest,
}

/// A release and its directory.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReleaseRecord {
    /// The name of the directory.
    pub label: String,
    pub note: ReleaseNote,
    pub folder: PathBuf,
}

impl ReleaseNote {
    /// Creates the note for a newly exported inventory. The application version is passed separately, because the inventory only names the
    /// file that has it.
    pub fn of(inventory: &Inventory, application_version: Option<&str>, exported: i64) -> Option<Self> {
        let application = application_of(inventory).map(str::to_owned);
        let kubernetes = || inventory.versions("kubeadm").pop().map(str::to_owned);
        let number = || inventory.release.map(|release| release.to_string());
        let version = application_version.map(str::to_owned).or_else(kubernetes).or_else(number);
        let version = version.unwrap_or_else(|| day(exported));
        Some(Self { name: inventory.name.clone(), version, application, exported, digest: inventory.whole_digest()? })
    }

    /// Returns the names by which a VEX document may refer to the release itself.
    pub fn product_names(&self) -> impl Iterator<Item = &str> {
        [self.name.as_str()].into_iter().chain(self.application.as_deref().filter(|name| *name != self.name))
    }

    /// Returns the name of the release directory. It has only safe characters, whatever the manifest says.
    pub fn label(&self) -> String {
        let plain = |letter: char| letter.is_ascii_alphanumeric() || "-_.+".contains(letter);
        let text = format!("{}-{}", self.name, self.version);
        let text: String = text.chars().map(|letter| if plain(letter) { letter } else { '-' }).take(100).collect();
        text.trim_start_matches('.').to_owned()
    }
}

/// The application of a bundle.
pub fn application_of(inventory: &Inventory) -> Option<&str> {
    let start = format!("files/{PLACE}/");
    let paths = inventory.files.iter().map(|file| file.entry.path.as_str());
    paths
        .filter_map(|path| path.strip_prefix(&start)?.strip_suffix("/application.yaml"))
        .find(|name| !name.contains('/'))
}

/// `2026-12-24`
pub fn day(seconds: i64) -> String {
    let format = time::macros::format_description!("[year]-[month]-[day]");
    let moment = time::OffsetDateTime::from_unix_timestamp(seconds).ok();
    moment.and_then(|moment| moment.format(&format).ok()).unwrap_or_else(|| seconds.to_string())
}
