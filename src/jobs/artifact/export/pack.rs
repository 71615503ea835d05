//! Writes the assembled contents as a bundle.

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

/// The size of an entry's header in bytes.
const HEADER: u64 = 512;

/// Why a bundle was not written.
pub(super) enum PackError {
    /// A cached file was corrupt and has been evicted, so that it can be fetched again. Contains the message.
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

/// Writes the bundle on its own thread, with this `bundle.sig` if given. Staged files are released as they are written.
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

/// Completes a bundle in the cache and links it to the output name. `None` if its contents are at other offsets.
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

/// Syncs the output to its medium.
pub(super) async fn flush(output: &Path) -> Result<(), JobError> {
    let path = output.to_owned();
    let flushing = tokio::task::spawn_blocking(move || bundle::write::flush(&path).map_err(|error| failure(&error)));
    flushing.await.map_err(|error| JobError::internal("the bundle cannot be flushed to its medium", error))?
}

/// Supplies the assembled contents to the writer.
struct Supplier<'a> {
    assembled: &'a Assembled,
    interrupt: &'a Interrupt,
    format: ArchiveFormat,
    /// The progress of each file whose disk space is released as it is written.
    given_up: Option<Mutex<HashMap<Digest, ReleasedBytes>>>,
    /// The file that becomes the bundle, if there is one.
    bundle: Option<&'a UnfinishedBundle>,
}

/// How much of a file has been released.
#[derive(Default)]
struct ReleasedBytes {
    /// The number of bytes freed on disk.
    bytes: u64,
    /// For a framed file: the number of frames already in the bundle, and their end offset.
    frames: u64,
    end: u64,
}

impl ReleasedBytes {
    /// Advances to the end of the frames that contain the first `run` bytes of an entry.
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
        // Keep files that are needed again, or could not be recovered from the bundle, until everything is written.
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
            // If the frames cannot be skipped, the file is kept until it is released as a whole.
            false => given.pass_frames(cached, self.format, run).map_or(0, |()| given.end),
        };
        given.bytes = staging::give_up(cached, given.bytes, count);
    }
}

/// Whether the error means that a source's content has changed.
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
