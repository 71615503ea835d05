//! What was assembled becomes a bundle.

use std::collections::HashMap;
use std::io;
use std::path::Path;
use std::sync::{Mutex, PoisonError};

use super::assemble::Assembled;
use super::interrupt::Interrupt;
use super::prepare::BundleOutput;
use crate::bundle::compressed_blob::{CompressedBlob, RUN};
use crate::bundle::write::{ContentSupply, InPlace, WriteWatcher, write_supplied};
use crate::bundle::{self, ArchiveFormat, Member, WriteError, WrittenBundle, layout};
use crate::digest::Digest;
use crate::disk;
use crate::error::{JobError, Kind};
use crate::event::Events;
use crate::fetch::{Cached, StoredFormat, UnfinishedBundle, staging};

/// Bytes before the content of an entry.
const HEADER: u64 = 512;

/// Why a bundle was not made.
pub(super) enum PackError {
    /// Something in the cache is no longer what it was; it is forgotten, so that it can be fetched again. A sentence.
    Changed(String),
    Error(JobError),
}

impl From<JobError> for PackError {
    fn from(error: JobError) -> Self {
        Self::Error(error)
    }
}

impl From<PackError> for JobError {
    fn from(failed: PackError) -> Self {
        match failed {
            PackError::Changed(what) => Self::new(Kind::Internal, what.trim_end_matches('.'))
                .hint("The disk of the cache returns wrong data. Set KK_CACHE to a directory on another disk."),
            PackError::Error(error) => error,
        }
    }
}

/// Writes the bundle, with this `bundle.sig` where there is one, on a thread of its own. What is staged is given up as it is
/// written.
pub(super) async fn pack(
    assembled: Assembled,
    output: &BundleOutput,
    signature: Option<Vec<u8>>,
    bundle: Option<&UnfinishedBundle>,
    interrupt: &Interrupt,
    events: &Events,
) -> Result<(Assembled, WrittenBundle), PackError> {
    let (output, events, interrupt, bundle) = (output.clone(), events.clone(), interrupt.clone(), bundle.cloned());
    let writing = tokio::task::spawn_blocking(move || {
        let BundleOutput { path: output, format, staged } = output;
        if staged {
            let json = assembled.inventory.to_json();
            let json = json.map_err(|error| JobError::internal("the inventory cannot be written", error))?;
            staging::begin(&assembled.cache, &output, &json, signature.as_deref()).map_err(super::network)?;
        }
        let bundle = bundle.as_ref();
        let supply = Supplier { bundle, ..Supplier::new(&assembled, &interrupt, format, staged) };
        let (inventory, signature) = (&assembled.inventory, signature.as_deref());
        let completed = bundle.map(|bundle| complete(bundle, &output, signature, &supply, &events)).transpose();
        let written = match completed.map(Option::flatten) {
            Ok(None) => write_supplied(&output, format, inventory, signature, &supply, &events),
            Ok(Some(written)) => Ok(written),
            Err(error) => Err(error),
        };
        drop(supply);
        match written {
            Ok(written) => Ok((assembled, written)),
            Err(_) if interrupt.is_set() => Err(Interrupt::error().into()),
            Err(error) if is_change(&error) => {
                if staged {
                    staging::put_back(&assembled.cache, &output, format, &events).map_err(super::network)?;
                }
                match assembled.forget_what_changed() {
                    0 => Err(failure(&error).into()),
                    _ => Err(PackError::Changed(format!("{error}."))),
                }
            }
            Err(error) => Err(failure(&error).into()),
        }
    });
    writing.await.map_err(|error| JobError::internal("the bundle cannot be written", error))?
}

/// Writes what a bundle in the cache lacks, and gives it the name of the output too. `None` where its content lies at other places.
fn complete(
    bundle: &UnfinishedBundle,
    output: &Path,
    signature: Option<&[u8]>,
    supply: &Supplier<'_>,
    events: &Events,
) -> Result<Option<WrittenBundle>, WriteError> {
    let failed = |source| WriteError::Io { path: output.to_owned(), source };
    let file = disk::open_own(bundle.path()).map_err(failed)?;
    let Assembled { inventory, cache, .. } = supply.assembled;
    let written = bundle::complete::complete(&file, output, inventory, signature, supply, events)?;
    if written.is_some() {
        cache.share(bundle, output).map_err(failed)?;
    }
    Ok(written)
}

/// Waits until the medium has all of it.
pub(super) async fn flush(output: &Path) -> Result<(), JobError> {
    let path = output.to_owned();
    let flushing = tokio::task::spawn_blocking(move || bundle::write::flush(&path).map_err(|error| failure(&error)));
    flushing.await.map_err(|error| JobError::internal("the bundle cannot be flushed to its medium", error))?
}

/// Hands out what was assembled.
struct Supplier<'a> {
    assembled: &'a Assembled,
    interrupt: &'a Interrupt,
    format: ArchiveFormat,
    /// Of each file whose room is given up as it is written: how far that went.
    given_up: Option<Mutex<HashMap<Digest, ReleasedBytes>>>,
    /// The file that becomes the bundle, if there is one.
    bundle: Option<&'a UnfinishedBundle>,
}

/// How much of a file was given up.
#[derive(Default)]
struct ReleasedBytes {
    /// Bytes whose room is free.
    bytes: u64,
    /// Of a file of frames: frames that are in the bundle, and where they end.
    frames: u64,
    end: u64,
}

impl ReleasedBytes {
    /// Goes on to where the frames end that hold the first `run` bytes of an entry.
    fn pass_frames(&mut self, cached: &Cached, format: ArchiveFormat, run: u64) -> io::Result<()> {
        let file = disk::open(&cached.path)?;
        while (self.frames + 1) * RUN <= run {
            self.end = CompressedBlob::end_of(&file, format, self.end)?;
            self.frames += 1;
        }
        Ok(())
    }
}

impl<'a> Supplier<'a> {
    fn new(assembled: &'a Assembled, interrupt: &'a Interrupt, format: ArchiveFormat, staged: bool) -> Self {
        Self { assembled, interrupt, format, given_up: staged.then(Mutex::default), bundle: None }
    }

    fn cached(&self, member: &Member) -> io::Result<&'a Cached> {
        if self.interrupt.is_set() {
            return Err(io::Error::other("interrupted"));
        }
        self.assembled.source(&member.sha256).ok_or_else(|| io::ErrorKind::NotFound.into())
    }
}

impl ContentSupply for Supplier<'_> {
    fn open(&self, member: &Member) -> io::Result<Box<dyn io::Read + Send>> {
        self.cached(member)?.open()
    }

    fn frames(&self, member: &Member) -> io::Result<Option<CompressedBlob>> {
        let cached = self.cached(member)?;
        match cached.form {
            StoredFormat::Compressed(format) if format == self.format => {
                CompressedBlob::open(&cached.path, format).map(Some)
            }
            _ => Ok(None),
        }
    }

    fn in_place(&self, member: &Member) -> Option<InPlace> {
        let place = self.assembled.source(&member.sha256)?.place.as_ref()?;
        let is_proven = self.assembled.cache.has_measured(&member.sha256);
        (self.bundle?.at(place.offset) == *place).then_some(InPlace { offset: place.offset, is_proven })
    }

    fn watch(&self) -> Option<&dyn WriteWatcher> {
        self.given_up.as_ref().map(|_| self as &dyn WriteWatcher)
    }
}

impl WriteWatcher for Supplier<'_> {
    fn written(&self, member: &Member, run: u64) {
        let Some(given_up) = &self.given_up else { return };
        let stored = layout::is_stored(self.format, &member.path, member.media_type());
        let Ok(cached) = self.cached(member) else { return };
        // What is needed again, or could not be put back from the bundle, stays until all is written.
        if self.assembled.uses(&member.sha256) != 1 || stored != (cached.form == StoredFormat::Plain) {
            return;
        }
        if run == member.length() {
            staging::give_up_all(cached);
            return;
        }
        let mut given_up = given_up.lock().unwrap_or_else(PoisonError::into_inner);
        let given = given_up.entry(member.sha256).or_default();
        let count = match stored {
            true => run.saturating_sub(HEADER),
            // Where the frames cannot be passed, the file stays until it is given up as a whole.
            false => given.pass_frames(cached, self.format, run).map_or(0, |()| given.end),
        };
        given.bytes = staging::give_up(cached, given.bytes, count);
    }
}

/// Whether a source has other bytes than it had.
fn is_change(error: &WriteError) -> bool {
    match error {
        WriteError::Content { .. } | WriteError::Size { .. } => true,
        WriteError::Open { source, .. } => source.kind() == io::ErrorKind::InvalidData,
        _ => false,
    }
}

fn failure(error: &WriteError) -> JobError {
    let full = matches!(error, WriteError::Io { source, .. } if source.kind() == io::ErrorKind::StorageFull);
    let failed = JobError::new(Kind::Internal, error.to_string());
    match error {
        _ if full => failed.hint("Free some space, or choose another path with -o. Everything is downloaded already."),
        WriteError::Io { .. } => failed.hint("Choose another path with -o. Everything is downloaded already."),
        _ => failed,
    }
}
