//! `kk receipt check`: whether a receipt is a site's, and which bundle it is about.

use std::path::PathBuf;

use serde::Serialize;

use crate::digest::Digest;
use crate::error::{JobError, Kind};
use crate::fetch::{Cache, exports};
use crate::jobs::key;
use crate::jobs::receipt::read;
use crate::trust::Namespace;
use crate::trust::receipt::{DeliveryState, JournalHead};

/// What a receipt says, and who says it.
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
    /// Name of the bundle, where it was exported from this machine.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub bundle: Option<String>,
    /// The application that it is about, by its name at the site.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub application: Option<String>,
    /// When it was signed, in seconds since 1970.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub signed: Option<u32>,
    /// Where the site's journal ended then.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub journal: Option<JournalHead>,
}

/// Checks a receipt, given as text or as the file that holds it, against the keys in these files.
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
