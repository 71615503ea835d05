//! The lock file next to the manifest. Every export reads and writes it. `kk manifest lock` does only that, so that a pipeline can review
//! what the next export will contain.

use std::collections::BTreeMap;
use std::io;
use std::path::{Path, PathBuf};

use serde::Serialize;

use super::prepare::{ExportInputs, PreparedExport};
use crate::disk::{self, DocumentKind, FileAccess};
use crate::error::{JobError, Kind};
use crate::event::{Event, Events};
use crate::manifest::Lock;
use crate::manifest::lock::LockedImage;
use crate::printable;
use crate::quantity::bytes;

/// The options of `kk manifest lock`.
#[derive(Clone, Debug)]
pub struct LockOptions {
    pub inputs: ExportInputs,
    /// Compare the lock with what upstream has now, and write nothing.
    pub check: bool,
}

/// The result of `kk manifest lock`.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct LockOutcome {
    pub path: PathBuf,
    /// The changes to the lock, one line each.
    pub changes: Vec<String>,
    pub components: usize,
    pub images: usize,
    pub files: usize,
    pub blobs: usize,
}

/// Resolves the manifest, downloads items whose digest is unknown, and writes or checks the lock.
pub async fn run(options: &LockOptions, events: &Events) -> Result<LockOutcome, JobError> {
    let prepared = PreparedExport::of(&options.inputs, &[], None, events).await?;
    if options.check && prepared.previous.is_none() {
        let message = format!("there is no lock {} to check", prepared.lock_path.display());
        return Err(JobError::new(Kind::File, message).hint("kk manifest lock -m FILE writes it."));
    }
    // A check resolves everything upstream; otherwise existing lock entries are reused.
    let known = prepared.previous.as_ref().filter(|_| !options.check);
    let resolution = prepared.resolve(known).await?;
    let lock = prepared.lock(resolution).await?;

    let before = match options.inputs.update_lock {
        true => read_lock(&prepared.lock_path).ok().flatten(),
        false => prepared.previous.clone(),
    };
    let changes = changes(before.as_ref(), &lock);
    if options.check {
        if !changes.is_empty() {
            let message = format!("{} does not match upstream", prepared.lock_path.display());
            return Err(JobError::new(Kind::File, message)
                .details(changes)
                .hint("kk manifest lock -m FILE --update-lock writes it again; exports keep using the present lock."));
        }
    } else {
        write_lock(&prepared.lock_path, before.as_ref(), &lock, events)?;
    }
    Ok(LockOutcome {
        path: prepared.lock_path,
        changes,
        components: lock.components.len(),
        images: lock.images.len(),
        files: lock.files.len() + lock.charts.len() + lock.packages.len(),
        blobs: lock.blobs.len(),
    })
}

/// `+ image …`, `- component …`, `~ image …: old -> new`, sorted by name.
fn changes(before: Option<&Lock>, after: &Lock) -> Vec<String> {
    let before = before.map(named).unwrap_or_default();
    let after = named(after);
    let mut lines = Vec::new();
    for name in before.keys().chain(after.keys()).collect::<std::collections::BTreeSet<_>>() {
        match (before.get(name), after.get(name)) {
            (Some(old), Some(new)) if old != new => lines.push(format!("~ {name}: {old} -> {new}")),
            (Some(old), None) => lines.push(format!("- {name}: {old}")),
            (None, Some(new)) => lines.push(format!("+ {name}: {new}")),
            _ => {}
        }
    }
    lines
}

/// Returns a lock's entries by display name.
fn named(lock: &Lock) -> BTreeMap<String, String> {
    let mut named = BTreeMap::new();
    for one in &lock.components {
        let name = format!("component {} {} for {}", one.name, one.version, one.arch);
        named.insert(name, format!("{}, {}, {}", one.sha256, bytes(one.size), printable::address(&one.url)));
    }
    for LockedImage { image: one, .. } in &lock.images {
        let platforms = one.platforms.iter().map(|one| one.platform.as_str());
        let platforms: Vec<&str> =
            platforms.chain(one.artifacts.iter().map(|one| one.artifact_type.as_str())).collect();
        named.insert(format!("image {}", one.reference), format!("{} for {}", one.digest, platforms.join(", ")));
    }
    for one in &lock.files {
        named.insert(
            format!("file {}", one.name),
            format!("{}, {}, {}", one.sha256, bytes(one.size), printable::address(&one.source)),
        );
    }
    for one in &lock.charts {
        let name = format!("chart {} {}", one.name, one.version);
        named.insert(name, format!("{}, {}, {}", one.sha256, bytes(one.size), printable::address(&one.source)));
    }
    for one in &lock.packages {
        let name = format!("packages of {} {} for {}", one.id, one.version, one.arch);
        named.insert(name, format!("{}, {}, {}", one.sha256, bytes(one.size), printable::address(&one.source)));
    }
    named
}

/// Reads the lock next to the manifest, if it exists.
pub(super) fn read_lock(path: &Path) -> Result<Option<Lock>, JobError> {
    let unreadable = |error: io::Error| {
        JobError::new(Kind::File, format!("the lock {} cannot be read", path.display())).because(error)
    };
    let bytes = match disk::read(path, DocumentKind::Lock) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(None),
        read => read.map_err(unreadable)?,
    };
    Lock::parse(&bytes).map(Some).map_err(|error| {
        JobError::new(Kind::File, format!("the lock {} cannot be used", path.display()))
            .because(error)
            .hint("--update-lock makes a new one from the present upstream.")
    })
}

/// Writes the lock next to the manifest if it changed. A read-only directory is not an error, because the lock is also in the bundle.
pub(super) fn write_lock(path: &Path, previous: Option<&Lock>, lock: &Lock, events: &Events) -> Result<(), JobError> {
    if previous == Some(lock) {
        return Ok(());
    }
    let bytes = lock.to_json().map_err(|error| JobError::internal("the lock cannot be written", error))?;
    if let Err(error) = disk::replace(path, &bytes, FileAccess::Readable) {
        let message = format!("The lock {} cannot be written ({error}); it is only in the bundle.", path.display());
        events.emit(Event::Warning { message });
    }
    Ok(())
}
