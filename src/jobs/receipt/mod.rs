//! `kk receipt`: a site's signed confirmation that it has a bundle.

pub mod check;

use std::path::{Path, PathBuf};

use serde::Serialize;

use super::app::reached::Seen;
use super::key as keys;
use super::other_cluster::WhichCluster;
use super::password::Passphrase;
use crate::cluster::Cluster;
use crate::disk::{self, DocumentKind};
use crate::error::{JobError, Kind};
use crate::event::{Event, Events};
use crate::site::{ConnectOptions, Delivery, RECEIPT_KEY, Site};
use crate::trust::SigningKey;
use crate::trust::receipt::{self, JournalHead, NoteError, ReceiptError, SignedReceipt};

pub struct ReceiptOptions {
    pub cluster: WhichCluster,
    /// The application to confirm. `None` selects the newest platform delivery.
    pub application: Option<String>,
    /// Overrides the site's own key.
    pub key: Option<PathBuf>,
    pub passphrase: Passphrase,
    pub connect: ConnectOptions,
}

/// A receipt and the delivery that it covers.
#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct IssuedReceipt {
    pub site: String,
    #[serde(flatten)]
    pub delivery: Delivery,
    /// The head of the site's journal, which `kk history --verify` can locate.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub journal: Option<JournalHead>,
    /// The whole receipt as one string, as in the QR code.
    pub receipt: String,
    /// The public key of the signer.
    pub public_key: String,
    #[serde(skip)]
    pub signed: SignedReceipt,
}

/// Signs a receipt for the newest delivery, or for that of an application.
pub async fn run(options: &ReceiptOptions, events: &Events) -> Result<IssuedReceipt, JobError> {
    let cluster = options.cluster.read()?;
    let site = Site::open(&cluster)?;
    let delivery = match &options.application {
        Some(name) => of_application(options, &site, name, events).await?,
        None => site.deliveries()?.pop().ok_or_else(|| no_delivery(&cluster))?,
    };
    let key = chosen_key(options, &cluster, &site, events)?;
    issue(&cluster, &site, options.application.as_deref(), delivery, &key)
}

/// Signs a receipt for each product in the site's records.
pub fn all(options: &ReceiptOptions, events: &Events) -> Result<Vec<IssuedReceipt>, JobError> {
    let cluster = options.cluster.read()?;
    let site = Site::open(&cluster)?;
    let products =
        Some(site.products()?).filter(|products| !products.is_empty()).ok_or_else(|| no_delivery(&cluster))?;
    let key = chosen_key(options, &cluster, &site, events)?;
    products
        .into_iter()
        .map(|(application, delivery)| issue(&cluster, &site, application.as_deref(), delivery, &key))
        .collect()
}

fn no_delivery(cluster: &Cluster) -> JobError {
    JobError::new(Kind::Bundle, format!("no bundle was delivered to {} yet", cluster.name))
        .hint("a delivery is recorded when kk create cluster or kk artifact import has succeeded")
}

fn chosen_key(
    options: &ReceiptOptions,
    cluster: &Cluster,
    site: &Site,
    events: &Events,
) -> Result<SigningKey, JobError> {
    match &options.key {
        Some(path) => keys::signing_key(path, &options.passphrase),
        None => key(cluster, site, events),
    }
}

fn issue(
    cluster: &Cluster,
    site: &Site,
    application: Option<&str>,
    delivery: Delivery,
    key: &SigningKey,
) -> Result<IssuedReceipt, JobError> {
    let signed = site.sign_receipt(&cluster.name, &delivery, application, key)?;
    let (receipt, public_key) = (signed.compact(), key.public().line());
    let journal = signed.receipt.context.as_ref().and_then(|context| context.journal);
    Ok(IssuedReceipt { site: cluster.name.clone(), delivery, journal, receipt, public_key, signed })
}

/// Uses the bundle in the application's ledger, or the last known one if the cluster does not respond.
async fn of_application(
    options: &ReceiptOptions,
    site: &Site,
    name: &str,
    events: &Events,
) -> Result<Delivery, JobError> {
    super::app::refuse_name(name)?;
    let asked = async { Seen::by(&options.cluster, &options.connect).await?.api().load(name, events).await };
    match asked.await {
        Ok((_, Some(mut ledger))) => {
            if ledger.candidate.is_some() {
                let message = format!(
                    "A change of {name} has not finished. The receipt names the last version that passed its check."
                );
                events.emit(Event::Warning { message });
            }
            site.add_bundles(name, &mut ledger)?;
            site.record_application(name, Some(&ledger))?;
        }
        Ok((_, None)) => return Err(super::app::not_there(name)),
        Err(error) => {
            let message = format!(
                "The receipt is made from the record on this machine, because the cluster cannot be asked: {error}"
            );
            events.emit(Event::Warning { message });
        }
    }
    site.newest_of_application(name)?.ok_or_else(|| {
        JobError::new(Kind::File, format!("no bundle is known to run as {name}"))
            .hint("kk app list shows the applications; kk app deploy records the bundle")
    })
}

/// Returns the site's own key. If it was just generated, tells the user what to do with it.
pub fn key(cluster: &Cluster, site: &Site, events: &Events) -> Result<SigningKey, JobError> {
    let (key, made) = site.receipt_key(&cluster.name)?;
    if made {
        let public = site.folder().join(RECEIPT_KEY);
        let message =
            format!("this site signs its receipts with a new key; register {} on the connected side", public.display());
        events.emit(Event::Note { message });
    }
    Ok(key)
}

/// Parses a receipt given as a file path or as text.
pub fn read(given: &str) -> Result<SignedReceipt, JobError> {
    let path = Path::new(given);
    let text = match given.contains('\n') || !path.exists() {
        true => given.to_owned(),
        false => disk::read_text(path, DocumentKind::Receipt)
            .map_err(|source| JobError::new(Kind::File, format!("{given} cannot be read")).because(source))?,
    };
    receipt::read(&text).map_err(|error| {
        let failed = JobError::new(Kind::File, "the receipt cannot be read");
        match error {
            ReceiptError::Note(NoteError::Lines(problems)) => failed
                .details(problems.iter().map(ToString::to_string))
                .hint("compare these lines with the receipt; the last two characters of a line are its checksum"),
            other => failed.because(other),
        }
    })
}
