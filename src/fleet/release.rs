//! A release that was exported: its directory below `releases/`.

use std::path::PathBuf;

use serde::{Deserialize, Serialize};

use crate::application::PLACE;
use crate::bundle::Inventory;
use crate::digest::Digest;

/// The inventory, made whole.
pub const INVENTORY: &str = "bundle.json";
/// The bill of materials that `kk` makes.
pub const BILL: &str = "sbom.cdx.json";
/// What [`ReleaseNote`] is written to.
pub const NOTE: &str = "release.json";
/// What the layers of its images have installed: a delta does not carry them all.
pub const LAYERS: &str = "layers.json";
/// Bills of materials end so.
pub const BILL_ENDING: &str = ".cdx.json";

/// `release.json`: what lists say of a release.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct ReleaseNote {
    /// Name in the inventory.
    pub name: String,
    /// Of the application, or of Kubernetes; the number of the delivery or the day where it has none of them.
    pub version: String,
    /// The application that it has; none for a platform.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub application: Option<String>,
    /// In seconds since 1970.
    pub exported: i64,
    /// Digest of `bundle.json`, by which receipts name it.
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
    /// Of an inventory that was exported now. An application's version stands in its own file, which the inventory only names.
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

    /// The name of its directory: plain letters, whatever the manifest says.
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
