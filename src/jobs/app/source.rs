//! Everything that a deployment takes from its bundle and flags. The site stores it, so that a setting can be changed without the bundle.

use std::collections::BTreeSet;
use std::io::Read;

use serde::{Deserialize, Serialize};

use super::bundled::Bundled;
use crate::bundle::{Bundle, Verified};
use crate::image::manifest::LARGEST_DOCUMENT;
use crate::ledger::{Ledger, Version};
use crate::oci::Reference;

#[derive(Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Source {
    /// The application, with the image names used at this site.
    pub bundled: Bundled,
    /// The prefix of images in the values of charts.
    pub registry: String,
    pub has_pull_secret: bool,
    /// The images that specify a numeric non-root user.
    pub non_root: BTreeSet<String>,
}

impl Source {
    /// Builds the source from the ledger alone; `None` if the version has files or charts.
    pub fn of_record(version: &Version) -> Option<Self> {
        let (record, mut spec) = (&version.record, version.record.application.clone());
        spec.notes.clear();
        (spec.texts().is_empty() && spec.charts.is_empty()).then(|| Self {
            bundled: Bundled { name: record.product.clone(), spec: record.application.clone(), ..Bundled::default() },
            registry: String::new(),
            has_pull_secret: false,
            non_root: record.non_root.clone(),
        })
    }
}

/// Whether a bundle image runs as a numeric non-root user on every platform. `at_site` is its name in the ledger, which is consulted if a
/// delta omits the image configuration.
pub fn is_non_root(bundle: &Bundle<Verified>, image: &str, at_site: &str, ledger: &Ledger) -> bool {
    let user = |config| {
        let mut bytes = Vec::new();
        bundle.open_blob(config).ok()?.take(LARGEST_DOCUMENT).read_to_end(&mut bytes).ok()?;
        let config: serde_json::Value = serde_json::from_slice(&bytes).ok()?;
        Some(config["config"]["User"].as_str().unwrap_or_default().split(':').next()?.parse::<u32>().unwrap_or(0))
    };
    let reference = image.parse::<Reference>().map(|reference| reference.to_string()).unwrap_or_default();
    let found = bundle.inventory().images.iter().find(|one| one.reference == reference);
    let users = found
        .and_then(|found| found.platforms.iter().map(|one| user(one.blobs.first()?)).collect::<Option<Vec<u32>>>());
    match users {
        Some(users) => !users.is_empty() && !users.contains(&0),
        None => ledger.versions().any(|version| version.record.non_root.contains(at_site)),
    }
}
