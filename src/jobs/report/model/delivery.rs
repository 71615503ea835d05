//! The bundle that the hosts run.

use std::collections::BTreeMap;

use serde::Serialize;

use crate::bundle::Inventory;
use crate::digest::Digest;
use crate::quantity;
use crate::site::Delivery;
use crate::trust::receipt;

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct DeliveredBundle {
    /// Name of the bundle.
    pub name: String,
    pub digest: Digest,
    pub release: Option<u64>,
    pub result: receipt::DeliveryState,
    pub when: String,
    /// Fingerprint and name of the signing key; `None` if the site did not verify a signature.
    pub signer: Option<String>,
    pub receipt: Option<ReportedReceipt>,
    /// Components, then charts.
    pub versions: Vec<DeliveredVersion>,
    pub images: usize,
}

/// The site's receipt for the bundle.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct ReportedReceipt {
    /// As `kk receipt` prints them.
    pub lines: Vec<String>,
    /// Fingerprint and name of the site's key.
    pub key: String,
}

/// A versioned item in the bundle.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct DeliveredVersion {
    pub name: String,
    pub versions: Vec<String>,
}

pub(super) fn delivered(
    delivery: &Delivery,
    receipt: Option<&ReportedReceipt>,
    inventory: Option<&Inventory>,
) -> DeliveredBundle {
    let components = inventory.into_iter().flat_map(|inventory| &inventory.components);
    let charts = inventory.into_iter().flat_map(|inventory| &inventory.charts);
    let mut versions = versions(components.map(|one| (one.name.as_str(), one.version.as_str())));
    versions.extend(self::versions(charts.map(|one| (one.name.as_str(), one.version.as_str()))));
    DeliveredBundle {
        name: delivery.name.clone(),
        digest: delivery.digest,
        release: delivery.release,
        result: delivery.result,
        when: quantity::moment(delivery.seconds.into()),
        signer: delivery.signer.clone(),
        receipt: receipt.cloned(),
        versions,
        images: inventory.map_or(0, |inventory| inventory.images.len()),
    }
}

/// Lists each name once, regardless of the number of architectures.
fn versions<'a>(all: impl Iterator<Item = (&'a str, &'a str)>) -> Vec<DeliveredVersion> {
    let mut named: BTreeMap<&str, Vec<String>> = BTreeMap::new();
    for (name, version) in all {
        let known = named.entry(name).or_default();
        if !known.iter().any(|one| one == version) {
            known.push(version.to_owned());
        }
    }
    named.into_iter().map(|(name, versions)| DeliveredVersion { name: name.to_owned(), versions }).collect()
}
