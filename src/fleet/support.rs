//! Verifies support bundles from sites: who signed one, and whether it is unmodified. They are untrusted, so nothing is unpacked and
//! everything has a limit.

use std::collections::BTreeMap;
use std::io::{self, BufRead, Read};
use std::path::Path;

use flate2::read::MultiGzDecoder;

use crate::digest::Digest;
use crate::disk;
use crate::sbom::archive::{self, ArchiveError, TarEntryKind};
use crate::trust::receipt::{self, SignedReceipt};
use crate::trust::support::{LIST, RECEIPTS, SIGNATURE};
use crate::trust::{Namespace, PublicKey, Signature, SignatureError};

/// Maximum decompressed size in bytes.
const LARGEST: u64 = 8 << 30;
/// Maximum number of files.
const MOST_FILES: usize = 100_000;
/// Maximum size of the file list, the signature and the receipts.
const LARGEST_NOTE: u64 = 16 << 20;

/// A verified support bundle.
#[derive(Clone, Debug)]
pub struct SupportBundle {
    pub signer: PublicKey,
    pub receipts: Vec<SignedReceipt>,
}

/// Why a file is not a trustworthy support bundle.
#[derive(Debug, thiserror::Error)]
pub enum SupportError {
    #[error("it cannot be read: {0}")]
    Io(#[from] io::Error),
    #[error(transparent)]
    Archive(#[from] ArchiveError),
    #[error("it is not a support bundle")]
    Foreign,
    #[error("it is not signed: an older kk made it, or the site had no key yet")]
    Unsigned,
    #[error("it has more than {MOST_FILES} files")]
    TooMany,
    #[error("its signature is not valid: {0}")]
    Signature(#[from] SignatureError),
    #[error("{0} is not as the site wrote it")]
    Changed(String),
}

/// Whether a file starts like a gzipped archive from `kk support-bundle`.
pub fn is_one(path: &Path) -> bool {
    let mut start = [0; 512];
    let read = disk::open(path).and_then(|file| MultiGzDecoder::new(file).read_exact(&mut start));
    read.is_ok() && start.starts_with(b"support-")
}

/// Reads the whole file and checks every byte.
pub fn open(path: &Path) -> Result<SupportBundle, SupportError> {
    let source = MultiGzDecoder::new(io::BufReader::new(disk::open(path)?)).take(LARGEST);
    let (mut found, mut notes, mut failed) = (BTreeMap::new(), BTreeMap::new(), None);
    archive::walk(source, &mut |entry, content| {
        let name =
            entry.path.split_once('/').filter(|(folder, _)| folder.starts_with("support-")).map(|(_, name)| name);
        let outcome = match name {
            None => Err(SupportError::Foreign),
            Some(_) if found.len() >= MOST_FILES => Err(SupportError::TooMany),
            Some(name) if entry.kind != TarEntryKind::File || found.contains_key(name) => {
                Err(SupportError::Changed(name.to_owned()))
            }
            Some(name) => take(name, content, &mut notes).map(|digest| {
                found.insert(name.to_owned(), digest);
            }),
        };
        if let Err(error) = outcome {
            failed.get_or_insert(error);
        }
    })?;
    if let Some(error) = failed {
        return Err(error);
    }
    if found.is_empty() {
        return Err(SupportError::Foreign);
    }
    check(found, &notes)
}

/// Returns the digest of a file. Keeps the text of the list, signature and receipts in `notes`.
fn take(name: &str, content: &mut dyn BufRead, notes: &mut BTreeMap<String, String>) -> Result<Digest, SupportError> {
    if ![LIST, SIGNATURE, RECEIPTS].contains(&name) {
        return Ok(Digest::of_reader(content)?);
    }
    let mut text = Vec::new();
    content.take(LARGEST_NOTE + 1).read_to_end(&mut text)?;
    let whole = text.len() as u64 <= LARGEST_NOTE;
    let text = String::from_utf8(text).ok().filter(|_| whole).ok_or_else(|| SupportError::Changed(name.into()))?;
    let digest = Digest::of(text.as_bytes());
    notes.insert(name.to_owned(), text);
    Ok(digest)
}

/// Checks that the list matches the files exactly, and finds its signer.
fn check(mut found: BTreeMap<String, Digest>, notes: &BTreeMap<String, String>) -> Result<SupportBundle, SupportError> {
    let (Some(list), Some(signature)) = (notes.get(LIST), notes.get(SIGNATURE)) else {
        return Err(SupportError::Unsigned);
    };
    let signature = Signature::parse(signature, Namespace::Support)?;
    signature.check(list.as_bytes())?;
    found.retain(|name, _| ![LIST, SIGNATURE].contains(&name.as_str()));
    for line in list.lines() {
        let Some((hex, name)) = line.split_once("  ") else { return Err(SupportError::Changed(LIST.into())) };
        if found.remove(name).is_none_or(|digest| digest.hex() != hex) {
            return Err(SupportError::Changed(name.to_owned()));
        }
    }
    if let Some(name) = found.into_keys().next() {
        return Err(SupportError::Changed(name));
    }
    let lines = notes.get(RECEIPTS).map(String::as_str).unwrap_or_default().lines();
    let receipts = lines.map(|line| receipt::read(line).map_err(|_| SupportError::Changed(RECEIPTS.into())));
    Ok(SupportBundle { signer: signature.signer().clone(), receipts: receipts.collect::<Result<_, _>>()? })
}
