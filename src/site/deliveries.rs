//! Which bundles a site has: `deliveries.json` in its directory, the newest last; and the key that signs its receipts.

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

/// The secret half of the key that signs receipts, among the site's other keys.
const KEY: &str = "receipt-key";

/// The public half, beside the record.
pub const PUBLIC_KEY: &str = "receipt-key.pub";

/// A record has at most so many deliveries; older ones are dropped.
const MOST: usize = 1000;

/// One bundle that the site has.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Delivery {
    /// Name in the bundle's inventory.
    pub name: String,
    /// Digest of the inventory, made whole: see [`Inventory::whole`].
    pub digest: Digest,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub release: Option<u64>,
    /// Fingerprint and name of the key that signed it, where the site asked for one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub signer: Option<String>,
    /// Where it lay, in one file or several; empty where nobody named it.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub paths: Vec<PathBuf>,
    /// In seconds since 1970.
    pub seconds: u32,
    pub result: DeliveryState,
}

impl Site {
    /// Records that a bundle was delivered; where hosts were brought to it, also what they are now. A delivery that is
    /// repeated is the newest, and recorded once. `paths`: where the bundle lies.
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

    /// What is recorded of a bundle that is delivered now, and its inventory.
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

    /// These paths, wherever `kk` is run next; none where the bundle came from the site's own store.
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

    /// Digests of the bundles that the site cannot do without, made whole: the one that its hosts run, the one that they ran
    /// before, and that of a run which did not finish.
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

    /// A receipt for a delivery, signed now; `application` by its name at the site. `name`: that of the cluster.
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

    /// The key that signs the site's receipts, where there is one already.
    pub fn kept_receipt_key(&self) -> Result<Option<SigningKey>, JobError> {
        let text = store::SecretFolder(self.keys_folder()).load(KEY).map_err(not_kept)?;
        text.map(|text| SigningKey::read(&SecretString::from(text), None).map_err(not_usable)).transpose()
    }

    /// The key that signs the site's receipts, made at its first use; and whether it was made now.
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
