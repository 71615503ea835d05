//! `kk sites take`: stores files returned by sites under the site whose key signed them, and bundles under the releases.

use std::path::{Path, PathBuf};

use serde::Serialize;

use super::{KnownSites, failed, keep, now};
use crate::digest::Digest;
use crate::disk::{self, DocumentKind};
use crate::error::{JobError, Kind};
use crate::event::Events;
use crate::fleet::site::{self, Filed};
use crate::fleet::{Records, SiteRecord, support};
use crate::jobs::artifact::sbom;
use crate::jobs::bundle::open_bundle;
use crate::jobs::receipt as site_receipt;
use crate::quantity;
use crate::sbom::Depth;
use crate::trust::receipt::{self, SignedReceipt};

/// What was done with a file.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct TakenFile {
    pub file: PathBuf,
    pub kind: Kept,
    /// `None` for a bundle.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub site: Option<String>,
    /// The path where it is now stored.
    pub path: PathBuf,
    /// False if it was already in the records.
    pub new: bool,
}

/// The kind of file.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum Kept {
    Receipt,
    SupportBundle,
    Release,
}

/// The result for all files. An unusable file does not keep the others from being stored.
pub struct Outcome {
    pub taken: Vec<TakenFile>,
    pub refused: Vec<JobError>,
}

impl Outcome {
    /// Fails with the list of rejected files, if there are any.
    pub fn verdict(self) -> Result<(), JobError> {
        let mut refused = self.refused.into_iter();
        let Some(first) = refused.next() else { return Ok(()) };
        if refused.len() == 0 {
            return Err(first);
        }
        let count = refused.len() + 1;
        let all = std::iter::once(first).chain(refused);
        let (mut details, mut hints): (Vec<String>, Vec<String>) = (Vec::new(), Vec::new());
        for error in all {
            details.push(crate::printable::chain(&error));
            hints.extend(error.hints);
        }
        hints.dedup();
        let mut error = JobError::new(Kind::File, format!("{count} files were not imported")).details(details);
        error.hints = hints;
        Err(error)
    }
}

/// Stores these files, detecting the kind of each.
pub async fn run(records: &Records, paths: &[PathBuf], events: &Events) -> Result<Outcome, JobError> {
    let known = KnownSites::read(records, events)?;
    let mut outcome = Outcome { taken: Vec::new(), refused: Vec::new() };
    for path in paths {
        match one(records, &known.sites, path, events).await {
            Ok(taken) => outcome.taken.extend(taken),
            Err(error) => outcome.refused.push(error),
        }
    }
    Ok(outcome)
}

async fn one(
    records: &Records,
    sites: &[SiteRecord],
    path: &Path,
    events: &Events,
) -> Result<Vec<TakenFile>, JobError> {
    let unread = |source| JobError::new(Kind::File, format!("{} cannot be read", path.display())).because(source);
    if path.is_dir() {
        return release(records, path, events).await;
    }
    if support::is_one(path) {
        return support_bundle(records, sites, path);
    }
    match disk::read_text(path, DocumentKind::Receipt) {
        // A small bundle may also be valid text, except for the zero bytes of its tar.
        Ok(text) if !text.contains('\0') => receipts(records, sites, path, &text),
        Err(error) if error.kind() == std::io::ErrorKind::NotFound => Err(unread(error)),
        // A large or binary file is a bundle.
        _ => release(records, path, events).await,
    }
}

/// Parses a text with either one multi-line receipt or several compact ones, each a single word.
fn receipts(records: &Records, sites: &[SiteRecord], path: &Path, text: &str) -> Result<Vec<TakenFile>, JobError> {
    let runs: Vec<&str> = text
        .lines()
        .map(str::trim)
        .filter(|line| line.get(..4).is_some_and(|start| start.eq_ignore_ascii_case("KK1.")))
        .collect();
    let signed = match runs.as_slice() {
        [] => vec![site_receipt::read(&path.display().to_string()).map_err(|error| {
            let message = format!("{}: {}", path.display(), error.message);
            JobError { message, ..error }
        })?],
        runs => runs
            .iter()
            .map(|run| {
                receipt::read(run).map_err(|error| {
                    JobError::new(Kind::File, format!("{} has a receipt that cannot be read", path.display()))
                        .because(error)
                })
            })
            .collect::<Result<_, _>>()?,
    };
    signed.iter().map(|signed| file_receipt(records, sites, path, signed)).collect()
}

fn file_receipt(
    records: &Records,
    sites: &[SiteRecord],
    file: &Path,
    signed: &SignedReceipt,
) -> Result<TakenFile, JobError> {
    let site = sites.iter().find(|site| site.signed(signed)).ok_or_else(|| {
        let message = format!("{}: no site on record has the key that signed this receipt", file.display());
        JobError::new(Kind::File, message).hint(unknown_key(&signed.receipt.site))
    })?;
    // Otherwise a receipt without its own date would be stored again on another day.
    let known = site.receipts.iter().any(|filed| filed.signed == *signed);
    let receipt = &signed.receipt;
    let text = format!(
        "site       {}\ndigest     {}\n{:<10} {}\n\n{}",
        receipt.site,
        receipt.digest,
        receipt.result.to_string(),
        quantity::moment(receipt.seconds.into()),
        signed.lines(),
    );
    let (path, new) = match known {
        true => (site.folder.join(site::RECEIPTS), false),
        false => records.file(site, site::RECEIPTS, &Filed::name(signed, now()), text.as_bytes()).map_err(failed)?,
    };
    Ok(TakenFile { file: file.to_owned(), kind: Kept::Receipt, site: Some(site.name.clone()), path, new })
}

fn support_bundle(records: &Records, sites: &[SiteRecord], path: &Path) -> Result<Vec<TakenFile>, JobError> {
    let refused = |error| JobError::new(Kind::File, format!("{} cannot be imported", path.display())).because(error);
    let bundle = support::open(path).map_err(|error| match error {
        support::SupportError::Unsigned => refused(error)
            .hint("if you know where it is from, move it into the directory support/ of that site yourself"),
        error => refused(error),
    })?;
    let site = sites.iter().find(|site| site.keys.iter().any(|key| key.is(&bundle.signer))).ok_or_else(|| {
        let message = format!("{}: no site on record has the key {}", path.display(), bundle.signer);
        JobError::new(Kind::File, message).hint(unknown_key(bundle.signer.comment()))
    })?;
    let mut taken = Vec::new();
    for signed in &bundle.receipts {
        taken.push(file_receipt(records, sites, path, signed)?);
    }
    let digest = disk::open(path).and_then(Digest::of_reader).map_err(|source| refused_io(path, source))?;
    let name = format!("support-{}-{}.tar.gz", site.name, &digest.hex()[..12]);
    let (place, new) = records.copy(site, site::SUPPORT, &name, path).map_err(failed)?;
    taken.push(TakenFile {
        file: path.to_owned(),
        kind: Kept::SupportBundle,
        site: Some(site.name.clone()),
        path: place,
        new,
    });
    Ok(taken)
}

fn refused_io(path: &Path, source: std::io::Error) -> JobError {
    JobError::new(Kind::File, format!("{} cannot be read", path.display())).because(source)
}

fn unknown_key(site: &str) -> String {
    let name = if site::is_name(site) { site } else { "NAME" };
    format!(
        "register the site with kk sites add {name} --key FILE: the file is .kk/CLUSTER/receipt-key.pub at the site"
    )
}

/// Returns the modification time of a bundle's file, because a bundle itself has no date.
fn written(path: &Path) -> i64 {
    let changed = path.metadata().and_then(|found| found.modified()).ok();
    let seconds = changed.and_then(|changed| changed.duration_since(std::time::UNIX_EPOCH).ok());
    seconds.and_then(|seconds| i64::try_from(seconds.as_secs()).ok()).map_or_else(now, |written| written.min(now()))
}

/// Records a bundle's inventory and the packages in its images. This adds releases that were exported without records.
async fn release(records: &Records, path: &Path, events: &Events) -> Result<Vec<TakenFile>, JobError> {
    let bundle = open_bundle::proven_bundle(&[path.to_owned()], open_bundle::Proof::Before, events).await?;
    let (records, events, path) = (records.clone(), events.clone(), path.to_owned());
    let reading = tokio::task::spawn_blocking(move || {
        let document = sbom::made(&bundle, Depth::Packages, &events)?;
        let version = keep::application_version(&bundle);
        let (release, new) =
            keep::keep(&records, bundle.inventory(), version.as_deref(), &document, None, written(&path))?;
        Ok(vec![TakenFile { file: path, kind: Kept::Release, site: None, path: release.folder, new }])
    });
    reading.await.map_err(|source| JobError::internal("the bundle cannot be read", source))?
}
