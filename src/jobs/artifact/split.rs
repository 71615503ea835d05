//! `kk artifact split`: splits a bundle into parts for small media.

use std::fs;
use std::path::{Path, PathBuf};
use std::time::Instant;

use serde::Serialize;

use crate::bundle::parts::{self, Cut, CutError, PartHeader, PartWriteError, PartsHeader};
use crate::bundle::{Bundle, Unverified};
use crate::digest::Digest;
use crate::error::{JobError, Kind};
use crate::event::{Event, Events};
use crate::jobs::bundle::acceptance::Demand;
use crate::jobs::bundle::open_bundle;
use crate::quantity;

/// The options of `kk artifact split`.
#[derive(Clone, Debug)]
pub struct SplitOptions {
    /// The bundle; see [`open_bundle::open_bundle`].
    pub bundle: Vec<PathBuf>,
    /// The size limit in bytes; each part's file is smaller.
    pub size: u64,
    /// Numbers of the parts to write; empty for all.
    pub only: Vec<u32>,
    /// The directory to write to; defaults to the bundle's directory.
    pub output: Option<PathBuf>,
}

/// What was written.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct SplitSummary {
    /// The digest of the inventory, which covers the whole bundle.
    pub digest: Digest,
    /// How many parts the bundle has.
    pub count: u32,
    /// The parts that were written.
    pub parts: Vec<WrittenPart>,
    pub seconds: f64,
}

/// One part.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct WrittenPart {
    pub number: u32,
    pub path: PathBuf,
    /// The file size in bytes.
    pub size: u64,
}

/// Computes the parts, checks the free disk space, and writes them in sequence. The same bundle and size give byte-identical parts.
pub fn run(options: &SplitOptions, events: &Events) -> Result<SplitSummary, JobError> {
    let started = Instant::now();
    let bundle = open_bundle::open(&options.bundle, &Demand::default(), events)?.bundle;
    let cut = Cut::new(bundle.size(), options.size).map_err(|error| unfit(&error))?;
    let numbers = numbers(&options.only, cut.count())?;
    let set = bundle.set(&name(&bundle), cut);
    let folder = folder(options);
    let wanted: Vec<WrittenPart> = numbers
        .into_iter()
        .map(|number| {
            let path = folder.join(parts::cut::file_name(&set.name, number));
            WrittenPart { number, path, size: cut.length(number) + parts::cut::LENGTH as u64 }
        })
        .collect();
    refuse_foreign_files(&wanted, &set)?;
    room_for(&wanted, &folder)?;

    let title = "Write the parts".to_owned();
    events.emit(Event::PhaseStarted { name: "write-parts".into(), title: title.clone() });
    events.emit(Event::BytesTotal { total: wanted.iter().map(|part| cut.length(part.number)).sum() });
    for part in &wanted {
        parts::write(bundle.medium(), &set, part.number, &part.path, events).map_err(unwritten)?;
        let title = part.path.display().to_string();
        events.emit(Event::ItemDone { title, detail: quantity::bytes(part.size) });
    }
    let seconds = started.elapsed().as_secs_f64();
    events.emit(Event::PhaseDone { name: "write-parts".into(), title, seconds });
    Ok(SplitSummary { digest: bundle.digest(), count: cut.count(), parts: wanted, seconds })
}

fn unfit(error: &CutError) -> JobError {
    let error_text = JobError::new(Kind::Usage, error.to_string());
    match error {
        CutError::TooMany { .. } => error_text.hint("name a larger --size"),
        CutError::TooSmall { .. } => error_text.hint("--size takes bytes, or a number with K, M or G: --size 4G"),
    }
}

/// Returns the requested part numbers, sorted and deduplicated.
fn numbers(only: &[u32], count: u32) -> Result<Vec<u32>, JobError> {
    if only.is_empty() {
        return Ok((1..=count).collect());
    }
    if let Some(number) = only.iter().find(|number| !(1..=count).contains(number)) {
        let message = format!("there is no part {number}: cut to this size, the bundle has parts 1 to {count}");
        return Err(JobError::new(Kind::Usage, message).hint("name the --size with which the other parts were made"));
    }
    let mut numbers = only.to_vec();
    numbers.sort_unstable();
    numbers.dedup();
    Ok(numbers)
}

/// The name of the bundle's file.
fn name(bundle: &Bundle<Unverified>) -> String {
    bundle.path().file_name().map(|name| name.to_string_lossy().into_owned()).unwrap_or_default()
}

fn folder(options: &SplitOptions) -> PathBuf {
    let beside =
        options.bundle.first().and_then(|path| if path.is_dir() { Some(path.as_path()) } else { path.parent() });
    let beside = beside.filter(|folder| !folder.as_os_str().is_empty()).unwrap_or(Path::new("."));
    options.output.clone().unwrap_or_else(|| beside.to_owned())
}

/// Parts of the same bundle may be overwritten; any other file may not.
fn refuse_foreign_files(wanted: &[WrittenPart], set: &PartsHeader) -> Result<(), JobError> {
    for part in wanted {
        let path = &part.path;
        let ours = match parts::find::read_header(path) {
            Ok(Ok(PartHeader { set: found, .. })) => found.bundle == set.bundle,
            Ok(Err(_)) => false,
            Err(error) if error.kind() == std::io::ErrorKind::NotFound => true,
            Err(source) => {
                return Err(JobError::new(Kind::Internal, format!("{} cannot be read", path.display())).because(source));
            }
        };
        if !ours {
            let message = format!("{} exists and is not a part of this bundle", path.display());
            return Err(
                JobError::new(Kind::Declined, message).hint("name another directory with -o, or remove that file")
            );
        }
    }
    Ok(())
}

/// Checks the free disk space before writing, rather than failing midway.
fn room_for(wanted: &[WrittenPart], folder: &Path) -> Result<(), JobError> {
    if !folder.is_dir() {
        return Err(JobError::new(Kind::Usage, format!("{} is not a directory to write parts to", folder.display())));
    }
    let sizes = |path: &Path| fs::metadata(path).map_or(0, |metadata| metadata.len());
    let needed: u64 = wanted.iter().map(|part| part.size).sum();
    // Existing parts are replaced one at a time, so at most one exists twice.
    let largest = wanted.iter().map(|part| part.size.min(sizes(&part.path))).max().unwrap_or(0);
    let there: u64 = wanted.iter().map(|part| part.size.min(sizes(&part.path))).sum();
    let needed = needed - there + largest;
    // If the free space is unknown, a full disk shows up later as a write error.
    let Ok(free) = fs4::available_space(folder) else { return Ok(()) };
    if free >= needed {
        return Ok(());
    }
    let (needed, free) = (quantity::bytes(needed), quantity::bytes(free));
    let message = format!("the parts need {needed}, and {} has {free} left", folder.display());
    Err(JobError::new(Kind::Internal, message)
        .hint("name a directory on another disk with -o, or write some parts at a time: --only 1-3"))
}

fn unwritten(error: PartWriteError) -> JobError {
    let too_large =
        matches!(&error, PartWriteError::Write { source, .. } if source.kind() == std::io::ErrorKind::FileTooLarge);
    let report = JobError::new(Kind::Internal, error.to_string());
    if too_large {
        report.hint("this medium does not support files of that size; use a smaller --size")
    } else {
        report
    }
}
