//! `kk cache …`: the downloads that exports keep for reuse.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::time::SystemTime;

use serde::Serialize;
use time::OffsetDateTime;
use time::format_description::well_known::Rfc3339;

use crate::bundle::Inventory;
use crate::digest::Digest;
use crate::error::{JobError, Kind};
use crate::event::Events;
use crate::fetch::{Cache, CacheLimits, CacheListing, FetchError, exports};
use crate::quantity::bytes;

/// The contents of the cache, for display and for JSON output.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Listing {
    pub path: PathBuf,
    /// Bytes of all files and unfinished downloads.
    pub size: u64,
    /// Most recently used first.
    pub files: Vec<CachedFile>,
    /// The number of partial downloads that an export will resume.
    pub unfinished: usize,
    pub unfinished_size: u64,
    /// The digests of exported bundles, which can serve as bases for later deltas.
    pub exports: Vec<Digest>,
}

/// A file of the cache.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct CachedFile {
    pub digest: Digest,
    /// Bytes.
    pub size: u64,
    /// RFC 3339, in UTC.
    pub last_used: String,
    /// Its uses in exported bundles: image names and paths.
    pub used_as: Vec<String>,
}

/// What was, or would be, removed.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct PrunedCache {
    pub files: usize,
    pub unfinished: usize,
    /// The bytes freed.
    pub freed: u64,
    /// Bytes dropped from the cache but still used by the user's bundles; they are freed once those are deleted.
    pub in_outputs: u64,
    /// Bytes that are left.
    pub kept: u64,
    /// Nothing was removed; the numbers show what would be.
    pub dry_run: bool,
}

/// The options of `kk cache prune`.
pub struct Prune {
    pub limits: CacheLimits,
    pub dry_run: bool,
    /// Asks the user a question; always yes with `--yes`.
    pub confirm: Box<dyn Fn(&str) -> bool>,
}

/// Returns the cache directory.
pub fn path() -> Result<PathBuf, JobError> {
    Cache::default_root().ok_or_else(|| {
        JobError::new(Kind::Usage, "there is no directory for the download cache")
            .hint("Set HOME, or KK_CACHE to a directory.")
    })
}

/// Lists the cache without waiting for a running export.
pub fn list() -> Result<Listing, JobError> {
    let root = path()?;
    let stock = CacheListing::read(&root).map_err(unreadable)?;
    let names = names(&root, &stock.exports);
    let files = stock.files.iter().map(|file| CachedFile {
        digest: file.digest,
        size: file.size,
        last_used: OffsetDateTime::from(file.used)
            .replace_nanosecond(0)
            .ok()
            .and_then(|time| time.format(&Rfc3339).ok())
            .unwrap_or_default(),
        used_as: names.get(&file.digest).into_iter().flatten().cloned().collect(),
    });
    Ok(Listing {
        path: root,
        size: stock.size(),
        files: files.collect(),
        unfinished: stock.parts.len(),
        unfinished_size: stock.parts.iter().map(|part| part.size).sum(),
        exports: stock.exports,
    })
}

/// Waits until no export uses the cache, then removes what exceeds the limits.
pub async fn prune(prune: &Prune, events: &Events) -> Result<PrunedCache, JobError> {
    let root = path()?;
    if prune.dry_run {
        let stock = CacheListing::read(&root).map_err(unreadable)?;
        return Ok(pruned(&stock, &stock.beyond(&prune.limits, SystemTime::now()), true));
    }
    let cache = Cache::open(root.clone(), events).await.map_err(unreadable)?;
    let stock = CacheListing::read(&root).map_err(unreadable)?;
    let gone = stock.beyond(&prune.limits, SystemTime::now());
    let what = pruned(&stock, &gone, false);
    if what.files + what.unfinished == 0 {
        return Ok(what);
    }
    let question = format!(
        "This removes {} files and {} unfinished downloads, {} in all, from {}. Later exports download again what they \
         need.\nRemove them?",
        what.files,
        what.unfinished,
        bytes(gone.size()),
        root.display()
    );
    if !(prune.confirm)(&question) {
        return Err(JobError::new(Kind::Declined, "nothing was removed"));
    }
    cache.remove(&gone).map_err(unreadable)?;
    Ok(what)
}

fn pruned(stock: &CacheListing, gone: &CacheListing, dry_run: bool) -> PrunedCache {
    let (size, in_outputs) = (gone.size(), gone.in_outputs());
    PrunedCache {
        files: gone.files.len(),
        unfinished: gone.parts.len(),
        freed: size.saturating_sub(in_outputs),
        in_outputs,
        kept: stock.size().saturating_sub(size),
        dry_run,
    }
}

/// Returns the uses of each digest in exported bundles. Unreadable records are skipped.
fn names(root: &Path, digests: &[Digest]) -> BTreeMap<Digest, BTreeSet<String>> {
    let mut names: BTreeMap<Digest, BTreeSet<String>> = BTreeMap::new();
    let inventories = digests.iter().filter_map(|digest| exports::find(root, digest).ok().flatten());
    for Inventory { components, images, charts, packages, files, .. } in inventories {
        for image in images {
            for digest in image.digests() {
                names.entry(*digest).or_default().insert(image.reference.clone());
            }
        }
        let entries = components.into_iter().map(|one| one.entry).chain(charts.into_iter().map(|one| one.entry));
        let entries = entries.chain(packages.into_iter().map(|one| one.entry));
        for entry in entries.chain(files.into_iter().map(|one| one.entry)) {
            names.entry(entry.sha256).or_default().insert(entry.path);
        }
    }
    names
}

fn unreadable(error: FetchError) -> JobError {
    JobError::internal("the cache cannot be used", error)
}
