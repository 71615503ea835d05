//! Joins the parts of a bundle into one file.

use std::fs::{self, File};
use std::io;
use std::os::unix::fs::FileExt;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use super::damage::Incomplete;
use super::find::PartSet;
use super::header::PartHeader;
use super::medium::each_piece;
use crate::bundle::medium::{DamagedPart, FileMedium};
use crate::bundle::{Bundle, OpenError, VerifyDepth, VerifyError};
use crate::disk::{self, FileAccess};
use crate::event::{Event, Events};

/// An error while joining parts. The partial output is removed.
#[derive(Debug, thiserror::Error)]
pub enum JoinError {
    #[error(transparent)]
    Incomplete(#[from] Incomplete),
    #[error("{} cannot be written: {source}", path.display())]
    Write { path: PathBuf, source: io::Error },
    /// Each part matches its header checksum, but together they are not a bundle: a header was forged.
    #[error("the parts do not make the bundle that their headers name: {0}")]
    Open(Box<OpenError>),
    #[error(transparent)]
    Damaged(Box<VerifyError>),
}

/// Joins a complete set into `path` via `<path>.part`, and flushes it. Checks each part against its checksum while copying, and tries the
/// next copy of a damaged part. Reports all parts without a good copy together. Verifies the result against its inventory before renaming
/// it.
pub fn join(parts: &PartSet, path: &Path, events: &Events) -> Result<(), JoinError> {
    parts.check()?;
    let mut part = path.as_os_str().to_owned();
    part.push(".part");
    let part = PathBuf::from(part);
    let file =
        disk::create(&part, FileAccess::Readable).map_err(|source| JoinError::Write { path: part.clone(), source })?;
    let result = join_to(parts, &file, &part, events)
        .and_then(|()| prove(parts, &part, path, events))
        .and_then(|()| fs::rename(&part, path).map_err(|source| JoinError::Write { path: path.to_owned(), source }));
    if result.is_err() {
        // Best effort: the first error is the one to report.
        let _ = fs::remove_file(&part);
    }
    result
}

/// `path` names the file in messages.
fn prove(parts: &PartSet, joined: &Path, path: &Path, events: &Events) -> Result<(), JoinError> {
    let medium = FileMedium::open(joined).map_err(|source| JoinError::Write { path: joined.to_owned(), source })?;
    let bundle = Bundle::open_medium(path, Arc::new(medium), parts.set.format);
    let proven = bundle.map_err(|error| JoinError::Open(Box::new(error)))?.verify(VerifyDepth::Blake3, events);
    proven.map(drop).map_err(|error| JoinError::Damaged(Box::new(error)))
}

fn join_to(parts: &PartSet, file: &File, new: &Path, events: &Events) -> Result<(), JoinError> {
    let failed = |source| JoinError::Write { path: new.to_owned(), source };
    let mut damaged = Vec::new();
    for (index, copies) in &parts.parts {
        let mut bad = Vec::new();
        let mut whole = false;
        for (from, header) in copies {
            match copy(from, header, file, events) {
                Ok(true) => whole = true,
                Ok(false) => bad.push((from, String::new())),
                Err(FailedSide::Read(error)) => bad.push((from, error.to_string())),
                Err(FailedSide::Write(source)) => return Err(failed(source)),
            }
            if whole {
                break;
            }
        }
        if !whole {
            let count = parts.set.cut.count();
            damaged.extend(bad.into_iter().map(|(path, how)| DamagedPart {
                index: *index,
                count,
                path: path.clone(),
                how,
            }));
        }
    }
    if !damaged.is_empty() {
        let (name, count, size) = (parts.set.name.clone(), parts.set.cut.count(), parts.set.cut.size());
        return Err(Incomplete { name, count, missing: Vec::new(), damaged, size }.into());
    }
    file.sync_all().map_err(failed)
}

/// Which side failed.
enum FailedSide {
    Read(io::Error),
    Write(io::Error),
}

/// Copies one part's share to its offset. Returns whether the share was intact.
fn copy(from: &Path, header: &PartHeader, to: &File, events: &Events) -> Result<bool, FailedSide> {
    let source = disk::open(from).map_err(FailedSide::Read)?;
    let mut hasher = blake3::Hasher::new();
    let mut at = header.offset();
    let mut unwritten = None;
    let read = each_piece(&source, header.length(), |piece| {
        hasher.update(piece);
        if let Err(error) = to.write_all_at(piece, at) {
            unwritten = Some(error);
            return Err(io::Error::other("not written"));
        }
        at += piece.len() as u64;
        events.emit(Event::BytesMoved { bytes: piece.len() as u64 });
        Ok(())
    });
    match (unwritten, read) {
        (Some(error), _) => Err(FailedSide::Write(error)),
        (None, Err(error)) => Err(FailedSide::Read(error)),
        (None, Ok(())) => Ok(*hasher.finalize().as_bytes() == header.blake3),
    }
}
