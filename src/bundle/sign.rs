//! Adds a signature to an existing bundle. The first entries are recreated and all others are copied unchanged.

use std::fs::{self, File, Permissions};
use std::io::{self, Seek, SeekFrom, Write};
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use super::frame::{self, StoredWriter};
use super::head::MAX_SIGNATURE;
use super::header::PathTooLong;
use super::layout::{self, Member, MemberKind};
use super::read::{Bundle, OpenError, Unverified};
use super::verify::VerifyError;
use super::write::{part_of, sync_folder};
use super::{VerifyDepth, medium::FileMedium};
use crate::disk::{self, FileAccess};
use crate::event::Events;

/// An error while signing a bundle. The partial output is removed.
#[derive(Debug, thiserror::Error)]
pub enum SignError {
    #[error("the bundle {} cannot be read: {source}", path.display())]
    Read { path: PathBuf, source: io::Error },
    #[error("the bundle {} cannot be written: {source}", path.display())]
    Write { path: PathBuf, source: io::Error },
    #[error("the signature has {size} bytes; at most {MAX_SIGNATURE} are allowed")]
    TooLarge { size: usize },
    #[error("the bundle {} changed while it was copied", path.display())]
    Changed { path: PathBuf },
    #[error(transparent)]
    Damaged(VerifyError),
    #[error("the signed copy cannot be read back: {0}")]
    Unreadable(OpenError),
    #[error(transparent)]
    PathTooLong(#[from] PathTooLong),
}

/// Writes the bundle with this `bundle.sig` to `output` via `<output>.part`, and flushes it. `output` may be the bundle itself. Returns the
/// file size in bytes.
///
/// The result is byte-identical to the output of [`super::write::write_signed`]. If possible, the kernel copies everything after the first
/// entries.
///
/// The signed copy is fully verified before it is renamed. So a damaged bundle is never signed, even if the source changes in the meantime.
pub fn sign(bundle: &Bundle<Unverified>, signature: &[u8], output: &Path, events: &Events) -> Result<u64, SignError> {
    if signature.len() as u64 > MAX_SIGNATURE {
        return Err(SignError::TooLarge { size: signature.len() });
    }
    let shared = &bundle.shared;
    let mut front = frame::start(shared.format).to_vec();
    for member in layout::front(&shared.json, Some(signature)) {
        front.extend(stored(&member, bundle)?);
    }
    let part = part_of(output);
    let out =
        disk::create(&part, FileAccess::Readable).map_err(|source| SignError::Write { path: part.clone(), source })?;
    let result = copy(bundle, &front, &part, &out).and_then(|size| {
        verify(bundle, &part, events)?;
        let failed = |source| SignError::Write { path: output.to_owned(), source };
        fs::rename(&part, output).map_err(failed)?;
        sync_folder(output).map_err(failed)?;
        Ok(size)
    });
    if result.is_err() {
        // Best effort: the first error is the one to report.
        let _ = fs::remove_file(&part);
    }
    result
}

/// Returns the stored frame of a front entry.
fn stored(member: &Member, bundle: &Bundle<Unverified>) -> Result<Vec<u8>, PathTooLong> {
    let mut run = member.header()?.to_vec();
    if let MemberKind::Derived(bytes) = &member.kind {
        run.extend(bytes);
    }
    run.resize(run.len() + member.padding() as usize, 0);
    let mut stored = Vec::new();
    StoredWriter::new(bundle.shared.format, member.length()).push(&run, &mut stored);
    Ok(stored)
}

/// Verifies the copy against the signed inventory. Reports damage under the name of the source.
fn verify(bundle: &Bundle<Unverified>, part: &Path, events: &Events) -> Result<(), SignError> {
    let shared = &bundle.shared;
    let medium = FileMedium::open(part).map_err(|source| SignError::Write { path: part.to_owned(), source })?;
    let copy = Bundle::open_medium(&shared.path, Arc::new(medium), shared.format).map_err(SignError::Unreadable)?;
    if copy.inventory_bytes() != bundle.inventory_bytes() {
        return Err(SignError::Changed { path: shared.path.clone() });
    }
    copy.verify(VerifyDepth::Blake3, events).map(|_| ()).map_err(SignError::Damaged)
}

fn copy(bundle: &Bundle<Unverified>, front: &[u8], part: &Path, mut out: &File) -> Result<u64, SignError> {
    let shared = &bundle.shared;
    let read = |source| SignError::Read { path: shared.path.clone(), source };
    let write = |source| SignError::Write { path: part.to_owned(), source };
    let mut source = disk::open(&shared.path).map_err(read)?;
    let mode = source.metadata().map_err(read)?.permissions().mode();
    source.seek(SeekFrom::Start(shared.start)).map_err(read)?;
    // Keep the read permissions of the source. Only the owner may write.
    out.set_permissions(Permissions::from_mode(mode & 0o644 | 0o600)).map_err(write)?;
    out.write_all(front).map_err(write)?;
    let copied = io::copy(&mut source, &mut out).map_err(write)?;
    if copied != shared.medium.size().saturating_sub(shared.start) {
        return Err(SignError::Changed { path: shared.path.clone() });
    }
    out.sync_all().map_err(write)?;
    Ok(front.len() as u64 + copied)
}
