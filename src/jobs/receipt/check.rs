//! `kk receipt check`: verifies that a site signed a receipt, and shows which bundle it covers.

use std::path::PathBuf;

use serde::Serialize;

use crate::digest::Digest;
use crate::error::{JobError, Kind};
use crate::fetch::{Cache, exports};
use crate::jobs::key;
use crate::jobs::receipt::read;
use crate::trust::Namespace;
use crate::trust::receipt::{DeliveryState, JournalHead};

/// The content and signer of a verified receipt.
#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct CheckedReceipt {
    pub site: String,
    pub digest: Digest,
    /// In seconds since 1970.
    pub seconds: u32,
    pub result: DeliveryState,
    /// Fingerprint and name of the key that signed it.
    pub signer: String,
    /// Name of the bundle, if it was exported from this machine.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub bundle: Option<String>,
    /// The site's name for the application that the receipt covers.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub application: Option<String>,
    /// When it was signed, in seconds since 1970.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub signed: Option<u32>,
    /// The head of the site's journal at signing time.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub journal: Option<JournalHead>,
}

/// Verifies a receipt, given as text or as a file path, against the keys in these files.
pub fn run(given: &str, key_files: &[PathBuf]) -> Result<CheckedReceipt, JobError> {
    let trusted = key::trusted(key_files, Namespace::Receipt)?;
    let signed = read(given)?;
    let Some(signer) = trusted.iter().find(|key| signed.check(key).is_ok()) else {
        let names: Vec<String> = trusted.iter().map(ToString::to_string).collect();
        let message = format!("the receipt was not signed by {}", names.join(" or by "));
        return Err(JobError::new(Kind::File, message)
            .hint(format!("it names the site {}: is this the key of that site?", signed.receipt.site)));
    };
    let found = match Cache::default_root() {
        Some(root) => exports::find(&root, &signed.receipt.digest)
            .map_err(|source| JobError::internal("the records of exports cannot be read", source))?,
        None => None,
    };
    let context = signed.receipt.context.clone();
    Ok(CheckedReceipt {
        site: signed.receipt.site.clone(),
        digest: signed.receipt.digest,
        seconds: signed.receipt.seconds,
        result: signed.receipt.result,
        signer: signer.to_string(),
        bundle: found.map(|inventory| inventory.name),
        signed: context.as_ref().map(|context| context.signed),
        journal: context.as_ref().and_then(|context| context.journal),
        application: context.and_then(|context| context.application),
    })
}
