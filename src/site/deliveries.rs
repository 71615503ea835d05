//! A site's bundles, recorded in `deliveries.json` in its directory with the newest last, and the key that signs its receipts.

use std::collections::BTreeSet;
use std::path::PathBuf;

use secrecy::SecretString;
use serde::{Deserialize, Serialize};
use time::OffsetDateTime;

use super::{Site, store};
use crate::bundle::Inventory;
use crate::digest::Digest;
use crate::disk::{self, DocumentKind};
use crate::error::{JobError, Kind};
use crate::install::certs::KeyStore;
use crate::run::chain;
use crate::run::history::{self, RunEnd};
use crate::trust::receipt::{
    DeliveryState, JournalHead, MOST_OTHERS, ProductId, Receipt, ReceiptContext, SignedReceipt,
};
use crate::trust::{SigningKey, SigningKeyError};

const FILE: &str = "deliveries.json";

/// The private key that signs receipts, stored with the site's other keys.
const KEY: &str = "receipt-key";

/// The public key, stored next to the record.
pub const PUBLIC_KEY: &str = "receipt-key.pub";

/// Maximum number of recorded deliveries. Older ones are dropped.
const MOST: usize = 1000;

/// One bundle that the site has.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Delivery {
    /// Name in the bundle's inventory.
    pub name: String,
    /// Digest of the full inventory: see [`Inventory::whole`].
    pub digest: Digest,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub release: Option<u64>,
    /// Fingerprint and name of the signing key, if the site required a signature.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub signer: Option<String>,
    /// The bundle's file or files; empty if none was given.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub paths: Vec<PathBuf>,
    /// In seconds since 1970.
    pub seconds: u32,
    pub result: DeliveryState,
}

impl Site {
    /// Records a delivery and, if it was installed on the hosts, their new state. A repeated delivery becomes the newest, and is recorded
    /// once. `paths` are the bundle's files.
    pub fn delivered(
        &self,
        inventory: &Inventory,
        signer: Option<String>,
        result: DeliveryState,
        paths: &[PathBuf],
    ) -> Result<Delivery, JobError> {
        let (mut delivery, json) = self.delivery(inventory, signer, result, paths)?;
        let mut all = self.deliveries()?;
        if delivery.paths.is_empty() {
            let before = all.iter().rev().find(|one| one.digest == delivery.digest);
            delivery.paths = before.map(|one| one.paths.clone()).unwrap_or_default();
        }
        all.retain(|one| one.digest != delivery.digest || one.result != delivery.result);
        all.push(delivery.clone());
        let from = all.len().saturating_sub(MOST);
        let text = serde_json::to_string_pretty(&all.split_off(from))
            .map_err(|source| JobError::internal("the site's deliveries cannot be written", source))?;
        let path = self.folder.join(FILE);
        store::write_private(&path, &SecretString::from(text + "\n"))
            .map_err(|source| JobError::internal(format!("cannot write {}", path.display()), source))?;
        if result != DeliveryState::Imported {
            self.keep_installed(&json, &delivery.digest)?;
        }
        if result == DeliveryState::Installed {
            self.keep_installer()?;
        }
        Ok(delivery)
    }

    /// Returns the record of a new delivery, and its inventory.
    pub(super) fn delivery(
        &self,
        inventory: &Inventory,
        signer: Option<String>,
        result: DeliveryState,
        paths: &[PathBuf],
    ) -> Result<(Delivery, Vec<u8>), JobError> {
        let json = inventory.whole().to_json();
        let json = json.map_err(|source| JobError::internal("the inventory cannot be written", source))?;
        let delivery = Delivery {
            name: inventory.name.clone(),
            digest: Digest::of(&json),
            release: inventory.release,
            signer,
            paths: self.outside(paths),
            seconds: u32::try_from(OffsetDateTime::now_utc().unix_timestamp()).unwrap_or_default(),
            result,
        };
        Ok((delivery, json))
    }

    /// Returns these paths as absolute paths. Empty if the bundle came from the site's own store.
    fn outside(&self, paths: &[PathBuf]) -> Vec<PathBuf> {
        let absolute: Vec<PathBuf> = paths.iter().filter_map(|path| path.canonicalize().ok()).collect();
        let whole = absolute.len() == paths.len() && absolute.iter().all(|path| !path.starts_with(&self.folder));
        if whole { absolute } else { Vec::new() }
    }

    /// All deliveries, the newest last.
    pub fn deliveries(&self) -> Result<Vec<Delivery>, JobError> {
        let path = self.folder.join(FILE);
        let text = match disk::read_text(&path, DocumentKind::Note) {
            Ok(text) => text,
            Err(error) if error.kind() == std::io::ErrorKind::NotFound => return Ok(Vec::new()),
            Err(source) => return Err(JobError::internal(format!("cannot read {}", path.display()), source)),
        };
        serde_json::from_str(&text).map_err(|source| {
            JobError::new(Kind::File, format!("{} is damaged", path.display()))
                .because(source)
                .hint("move it away; the next delivery creates a new one")
        })
    }

    /// Returns the full-inventory digests of the bundles that the site needs: the one that its hosts run, the previous one, and that of an
    /// unfinished run.
    pub fn in_use(&self) -> Result<BTreeSet<Digest>, JobError> {
        let mut in_use: BTreeSet<Digest> = self.installed()?.and_then(|one| one.whole_digest()).into_iter().collect();
        let brought = self.deliveries()?.into_iter().rev().filter(|one| one.result != DeliveryState::Imported);
        let mut last: Vec<Digest> = Vec::new();
        for delivery in brought {
            if !last.contains(&delivery.digest) {
                last.push(delivery.digest);
            }
        }
        in_use.extend(last.into_iter().take(2));
        in_use.extend(self.used_by_applications()?);
        let runs = history::list(&self.journal())
            .map_err(|source| JobError::internal("the site's journals cannot be read", source))?;
        let cut_off = runs.into_iter().rev().find(|run| run.bundle.is_some()).filter(|run| run.outcome != RunEnd::Done);
        in_use.extend(cut_off.and_then(|run| run.bundle?.parse::<Digest>().ok()));
        Ok(in_use)
    }

    /// Signs a receipt for a delivery. `application` is the application's name at the site, and `name` is the cluster's.
    pub fn sign_receipt(
        &self,
        name: &str,
        delivery: &Delivery,
        application: Option<&str>,
        key: &SigningKey,
    ) -> Result<SignedReceipt, JobError> {
        let journal = self.journal_head()?.map(|digest| JournalHead::of(&digest));
        let signed = u32::try_from(OffsetDateTime::now_utc().unix_timestamp()).unwrap_or_default();
        let own = ProductId::of(application, &delivery.digest);
        let products =
            self.products()?.into_iter().map(|(application, one)| ProductId::of(application.as_deref(), &one.digest));
        let others: Vec<ProductId> = products.filter(|id| *id != own).collect();
        let others = (others.len() <= MOST_OTHERS).then_some(others);
        let context = Some(ReceiptContext { signed, journal, application: application.map(str::to_owned), others });
        let (digest, seconds, result) = (delivery.digest, delivery.seconds, delivery.result);
        let receipt = Receipt { site: name.to_owned(), digest, seconds, result, context };
        receipt.sign(key).map_err(|source| JobError::internal("the key cannot sign", source))
    }

    /// Returns all that the site has now: its platform, a newer bundle that was only imported, and each application by name.
    pub fn products(&self) -> Result<Vec<(Option<String>, Delivery)>, JobError> {
        let mut deliveries = self.deliveries()?;
        let imported = deliveries.pop_if(|one| one.result == DeliveryState::Imported);
        let installed = deliveries.into_iter().rfind(|one| one.result != DeliveryState::Imported);
        let platform = installed.into_iter().chain(imported).map(|delivery| (None, delivery));
        Ok(platform
            .chain(self.newest_of_applications()?.into_iter().map(|(name, delivery)| (Some(name), delivery)))
            .collect())
    }

    /// Signs a receipt for each product.
    pub fn all_receipts(&self, name: &str, key: &SigningKey) -> Result<Vec<SignedReceipt>, JobError> {
        let sign = |(application, delivery): (Option<String>, Delivery)| {
            self.sign_receipt(name, &delivery, application.as_deref(), key)
        };
        self.products()?.into_iter().map(sign).collect()
    }

    /// The digest of the last line of the site's journals.
    pub fn journal_head(&self) -> Result<Option<Digest>, JobError> {
        chain::head(&self.journal()).map_err(|source| JobError::internal("the site's journals cannot be read", source))
    }

    /// Returns the key that signs the site's receipts, if it exists.
    pub fn kept_receipt_key(&self) -> Result<Option<SigningKey>, JobError> {
        let text = store::SecretFolder(self.keys_folder()).load(KEY).map_err(not_kept)?;
        text.map(|text| SigningKey::read(&SecretString::from(text), None).map_err(not_usable)).transpose()
    }

    /// Returns the key that signs the site's receipts, generating it on first use, and whether it was just generated.
    pub fn receipt_key(&self, name: &str) -> Result<(SigningKey, bool), JobError> {
        if let Some(key) = self.kept_receipt_key()? {
            return Ok((key, false));
        }
        let key = SigningKey::generate(name).map_err(not_usable)?;
        let public = SecretString::from(key.public().line() + "\n");
        store::write_private(&self.folder.join(PUBLIC_KEY), &public).map_err(not_kept)?;
        let text = key.to_text(None).map_err(not_usable)?;
        store::SecretFolder(self.keys_folder()).save(KEY, &text).map_err(not_kept)?;
        Ok((key, true))
    }
}

fn not_kept(source: std::io::Error) -> JobError {
    JobError::internal("cannot save the site's receipt key", source)
}

fn not_usable(source: SigningKeyError) -> JobError {
    JobError::new(Kind::File, "the site's key for receipts cannot be used").because(source)
}
