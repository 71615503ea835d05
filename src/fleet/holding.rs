//! Derives the releases that a site has from its receipts. Pure.

use std::collections::{BTreeMap, BTreeSet};

use serde::Serialize;

use super::release::ReleaseRecord;
use super::site::{Filed, SiteRecord};
use super::verdict::{Doubt, Reason};
use crate::digest::Digest;
use crate::trust::receipt::{DeliveryState, ProductId};

/// The product that a release is a version of.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum Product {
    /// Kubernetes and what came with it.
    Platform,
    /// An application, by its name at the site.
    Application(String),
    /// For an older receipt that does not name the product, if the release is not in the records.
    Unknown(Digest),
}

/// A release that a site has.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Holding<'a> {
    pub product: Product,
    pub digest: Digest,
    /// `None` if the release is not in the records.
    pub release: Option<&'a ReleaseRecord>,
    /// Imported means that the images are at the site, but none of them runs.
    pub result: DeliveryState,
    /// The delivery time in Unix seconds.
    pub since: u32,
    /// The last time that the site is known to have had it, in Unix seconds.
    pub as_of: i64,
}

/// Releases by the digest in receipts.
pub struct ByDigest<'a>(BTreeMap<Digest, &'a ReleaseRecord>);

impl<'a> ByDigest<'a> {
    pub fn of(releases: &'a [ReleaseRecord]) -> Self {
        Self(releases.iter().map(|release| (release.note.digest, release)).collect())
    }

    pub fn get(&self, digest: &Digest) -> Option<&'a ReleaseRecord> {
        self.0.get(digest).copied()
    }
}

impl SiteRecord {
    /// Returns what the site has now: for each product, the last installed release, plus any newer one that was only imported. Ignores
    /// receipts that the site did not sign.
    pub fn holdings<'a>(&self, releases: &ByDigest<'a>) -> Vec<Holding<'a>> {
        let mut products: BTreeMap<Product, Vec<&Filed>> = BTreeMap::new();
        for filed in &self.receipts {
            products.entry(product(filed, releases)).or_default().push(filed);
        }
        let mut found = Vec::new();
        for (product, mut receipts) in products {
            // Sort the newest delivery first and, within a delivery, the latest receipt.
            receipts.sort_by_key(|filed| std::cmp::Reverse((filed.signed.receipt.seconds, filed.as_of)));
            let is_import = |filed: &&&Filed| filed.signed.receipt.result == DeliveryState::Imported;
            let signed = |filed: &&&Filed| self.has_signed(filed);
            let installed = receipts.iter().filter(|filed| !is_import(filed)).find(signed).copied();
            let since = installed.map_or(0, |filed| filed.signed.receipt.seconds);
            let other = |filed: &&&Filed| {
                let receipt = &filed.signed.receipt;
                receipt.seconds >= since && installed.is_none_or(|one| one.signed.receipt.digest != receipt.digest)
            };
            let imported = receipts.iter().filter(is_import).filter(other).find(signed).copied();
            found.extend(installed.into_iter().chain(imported).map(|filed| holding(product.clone(), filed, releases)));
        }
        found
    }

    /// Returns the reasons why the holdings may be incomplete.
    pub fn doubts(&self, holdings: &[Holding<'_>], releases: &ByDigest<'_>) -> Vec<Doubt> {
        let mut doubts = self.invalid.clone();
        if holdings.is_empty() {
            doubts.push(Reason::NoReceipt.about(""));
            return doubts;
        }
        let newest = self.receipts.iter().map(|filed| filed.as_of).max();
        let mut listed: Option<BTreeSet<ProductId>> = None;
        for filed in self.receipts.iter().filter(|filed| Some(filed.as_of) == newest) {
            let receipt = &filed.signed.receipt;
            if !self.has_signed(filed) {
                doubts.push(Reason::InvalidRecord.about("no key of the site signed its newest receipt"));
            } else if let Some(others) = receipt.context.as_ref().and_then(|context| context.others.as_ref()) {
                listed.get_or_insert_default().extend(others.iter().copied().chain([receipt.product()]));
            }
        }
        let Some(mut missing) = listed else {
            doubts.push(Reason::UnlistedProducts.about(""));
            return doubts;
        };
        for holding in holdings {
            let application =
                if let Product::Application(name) = &holding.product { Some(name.as_str()) } else { None };
            missing.remove(&ProductId::of(application, &holding.digest));
        }
        let label = |id: ProductId| {
            let is_it = |note: &super::ReleaseNote| {
                [None, note.application.as_deref()].map(|name| ProductId::of(name, &note.digest)).contains(&id)
            };
            releases.0.values().find(|release| is_it(&release.note)).map_or("", |release| &release.label)
        };
        doubts.extend(missing.into_iter().map(|id| Reason::MissingReceipt.about(label(id))));
        doubts
    }
}

fn holding<'a>(product: Product, filed: &Filed, releases: &ByDigest<'a>) -> Holding<'a> {
    let receipt = &filed.signed.receipt;
    let (digest, release) = (receipt.digest, releases.get(&receipt.digest));
    Holding { product, digest, release, result: receipt.result, since: receipt.seconds, as_of: filed.as_of }
}

fn product(filed: &Filed, releases: &ByDigest<'_>) -> Product {
    let receipt = &filed.signed.receipt;
    if let Some(context) = &receipt.context {
        return context.application.clone().map_or(Product::Platform, Product::Application);
    }
    match releases.get(&receipt.digest) {
        Some(release) => release.note.application.clone().map_or(Product::Platform, Product::Application),
        None => Product::Unknown(receipt.digest),
    }
}
