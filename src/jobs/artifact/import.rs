//! `kk artifact import`: imports a bundle into a site's store.

use std::collections::{HashMap, HashSet};
use std::path::{Path, PathBuf};
use std::sync::Mutex;
use std::time::Instant;

use serde::Serialize;

use crate::bundle::store::{PutOutcome, Store, StoreError};
use crate::bundle::{Bundle, ContentHolder, EntryReader, ExpectedContent, Member, Unverified, VerifyDepth};
use crate::digest::Digest;
use crate::error::{JobError, Kind};
use crate::event::{Event, Events};
use crate::files;
use crate::jobs::bundle::acceptance::Demand;
use crate::jobs::bundle::delta_content;
use crate::jobs::bundle::open_bundle::{self, damaged};
use crate::quantity;
use crate::run::Command;
use crate::site::{Site, lock_store};
use crate::trust::receipt::DeliveryState;

/// The options of `kk artifact import`.
#[derive(Clone, Debug)]
pub struct ImportOptions {
    /// The bundle and its bases; see [`open_bundle::open_bundle`].
    pub bundle: Vec<PathBuf>,
    pub place: TargetStore,
    /// Accept a bundle with a lower release number than the site's.
    pub allow_downgrade: bool,
}

/// The store to use.
#[derive(Clone, Debug)]
pub enum TargetStore {
    /// The site of this cluster file.
    Site(PathBuf),
    Folder(PathBuf),
}

/// What was imported.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Imported {
    pub store: PathBuf,
    pub name: String,
    /// The digest of the complete inventory.
    pub digest: Digest,
    /// The number of contents that already existed.
    pub found: usize,
    /// The number of contents written.
    pub written: usize,
    /// The number of bytes written.
    pub bytes: u64,
    pub seconds: f64,
}

/// Imports the bundle in one pass, verifying each content as it is stored. The import is complete once everything is verified and on disk;
/// the next run resumes an interrupted one.
pub fn run(options: &ImportOptions, events: &Events) -> Result<Imported, JobError> {
    let started = Instant::now();
    let (root, site, demand) = place(options, events)?;
    let opened = open_bundle::open(&options.bundle, &demand, events)?;
    let approval = demand.approve(opened.bundle.inventory(), opened.accepted.clone())?;
    approval.tell(events);
    let (others, bundle) = (opened.others()?, opened.bundle);
    let store = Store::make(&root).map_err(unusable)?;
    let _site = site.as_ref().map(|site| site.lock(Command::ArtifactImport)).transpose()?;
    let _lock = lock_store(store.root(), Command::ArtifactImport)?;

    let inventory = bundle.inventory().clone();
    let wanted = from_others(&bundle, &others, &store, events)?;
    room_for(&store, inventory.contents())?;
    let filling = StoreFilling::new(&store);
    let title = "Import the bundle".to_owned();
    events.emit(Event::PhaseStarted { name: "import-bundle".into(), title: title.clone() });
    let verified = bundle.verify_into(VerifyDepth::Blake3, events, &|member, reader| filling.take(member, reader));
    verified.map_err(|error| damaged(&error))?;
    for other in others {
        let take = |member: &Member, reader: &mut EntryReader| {
            if wanted.contains(&member.sha256) {
                filling.take(member, reader);
            }
        };
        other.verify_into(VerifyDepth::Blake3, events, &take).map_err(|error| damaged(&error))?;
    }
    let (found, written) = filling.done()?;
    store.flush(&written).map_err(unusable)?;
    let digest = store.keep(&inventory).map_err(unusable)?;
    let seconds = started.elapsed().as_secs_f64();
    events.emit(Event::PhaseDone { name: "import-bundle".into(), title, seconds });
    if let Some(site) = site {
        approval.record(&site)?;
        site.delivered(&inventory, approval.signer(), DeliveryState::Imported, &options.bundle)?;
    }
    let bytes = written.iter().fold(0u64, |sum, content| sum.saturating_add(content.size));
    Ok(Imported { store: root, name: inventory.name, digest, found, written: written.len(), bytes, seconds })
}

/// Returns the store's path, its site, and the site's requirements on bundles.
fn place(options: &ImportOptions, events: &Events) -> Result<(PathBuf, Option<Site>, Demand), JobError> {
    match &options.place {
        TargetStore::Folder(folder) => Ok((folder.clone(), None, Demand::default())),
        TargetStore::Site(file) => {
            let cluster = files::cluster(file)?;
            let demand = Demand::of_site(&cluster, options.allow_downgrade, events)?;
            let site = Site::open(&cluster)?;
            Ok((site.bundle_store(), Some(site), demand))
        }
    }
}

/// Takes content that a delta bundle omits, and the store lacks, from the other given bundles. Writes nothing if any of it is unavailable.
fn from_others(
    bundle: &Bundle<Unverified>,
    others: &[Bundle<Unverified>],
    store: &Store,
    events: &Events,
) -> Result<HashSet<Digest>, JobError> {
    let inventory = bundle.inventory();
    let lacking: Vec<ExpectedContent> =
        inventory.absent().into_iter().filter(|content| !store.holds(content)).collect();
    let offered = others.iter().flat_map(|other| other.inventory().present());
    let offered: HashMap<Digest, ExpectedContent> = offered.map(|content| (content.sha256, content)).collect();
    let nowhere: Vec<ExpectedContent> =
        lacking.iter().filter(|content| offered.get(&content.sha256) != Some(content)).cloned().collect();
    delta_content::refuse_lacking(inventory, &nowhere)?;
    let digests: Vec<Digest> = others.iter().filter_map(|other| other.inventory().whole_digest()).collect();
    delta_content::tell_other_base(bundle, &digests, events);
    Ok(lacking.into_iter().map(|content| content.sha256).collect())
}

/// Checks the free disk space before writing, rather than failing midway.
fn room_for(store: &Store, contents: Vec<ExpectedContent>) -> Result<(), JobError> {
    let missing = contents.into_iter().filter(|content| !store.has(content));
    let needed = missing.fold(0u64, |sum, content| sum.saturating_add(content.size));
    // If the free space is unknown, a full disk shows up later as a write error.
    let Ok(free) = fs4::available_space(store.root()) else { return Ok(()) };
    if free >= needed {
        return Ok(());
    }
    let (needed, free, root) = (quantity::bytes(needed), quantity::bytes(free), store.root().display());
    Err(JobError::new(Kind::Internal, format!("the bundle needs {needed} in the store, and {root} has {free} left"))
        .hint("free some space there, remove bundles with kk artifact store prune, or choose another directory with --store"))
}

/// A store that several threads are filling.
struct StoreFilling<'a> {
    store: &'a Store,
    /// The contents in progress or done. A content with several paths is stored once.
    state: Mutex<FilledStore>,
}

#[derive(Default)]
struct FilledStore {
    begun: HashSet<Digest>,
    found: usize,
    written: Vec<ExpectedContent>,
    /// Corrupt entries, kept here until an intact copy is found.
    wrong: HashMap<Digest, StoreError>,
    /// An error of the store itself.
    failed: Option<StoreError>,
}

impl<'a> StoreFilling<'a> {
    fn new(store: &'a Store) -> Self {
        Self { store, state: Mutex::default() }
    }

    fn state(&self) -> std::sync::MutexGuard<'_, FilledStore> {
        self.state.lock().unwrap_or_else(std::sync::PoisonError::into_inner)
    }

    /// Stores one entry. The verifier reports damaged entries; errors of the store itself are recorded here.
    fn take(&self, member: &Member, reader: &mut EntryReader) {
        let Some(content) = member.content() else { return };
        {
            let mut state = self.state();
            if state.failed.is_some() || !state.begun.insert(content.sha256) {
                return;
            }
        }
        let put = self.store.put(&content, &member.path, reader);
        let mut state = self.state();
        match put {
            Ok(put) => {
                state.wrong.remove(&content.sha256);
                match put {
                    PutOutcome::Found => state.found += 1,
                    PutOutcome::Written => state.written.push(content),
                }
            }
            Err(error @ StoreError::Content { .. }) => {
                state.begun.remove(&content.sha256);
                state.wrong.insert(content.sha256, error);
            }
            Err(error) => state.failed = Some(error),
        }
    }

    /// Returns the number of contents that already existed, and those that were written.
    fn done(self) -> Result<(usize, Vec<ExpectedContent>), JobError> {
        let filled = self.state.into_inner().unwrap_or_else(std::sync::PoisonError::into_inner);
        match filled.failed.or(filled.wrong.into_values().next()) {
            Some(error) => Err(unusable(error)),
            None => Ok((filled.found, filled.written)),
        }
    }
}

/// Converts a store error into a message for the user.
pub(super) fn unusable(error: StoreError) -> JobError {
    let kind = match &error {
        StoreError::Content { .. } => Kind::Bundle,
        _ => Kind::Internal,
    };
    let full = matches!(&error, StoreError::Io { source, .. } if source.kind() == std::io::ErrorKind::StorageFull);
    let report = JobError::new(kind, error.to_string());
    if full { report.hint("free some space there, then run the same command again: it continues") } else { report }
}

/// Returns a store's path and its site.
pub(super) fn store_of(place: &TargetStore) -> Result<(PathBuf, Option<Site>), JobError> {
    Ok(match place {
        TargetStore::Folder(folder) => (folder.clone(), None),
        TargetStore::Site(file) => {
            let site = Site::open(&files::cluster(file)?)?;
            (site.bundle_store(), Some(site))
        }
    })
}

/// Opens an existing store.
pub(super) fn open(root: &Path) -> Result<Store, JobError> {
    Store::open(root).map_err(|error| unusable(error).hint("kk artifact import makes a store"))
}
