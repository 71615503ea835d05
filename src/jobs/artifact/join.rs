//! `kk artifact join`: joins the parts of a bundle into one file.

use std::path::PathBuf;
use std::time::Instant;

use serde::Serialize;

use crate::bundle::ArchiveFormat;
use crate::bundle::parts::{self, BundleLocation, JoinError, PartSet};
use crate::digest::Digest;
use crate::error::{JobError, Kind};
use crate::event::{Event, Events};
use crate::files;
use crate::jobs::bundle::acceptance::Demand;
use crate::jobs::bundle::open_bundle;

/// The options of `kk artifact join`.
#[derive(Clone, Debug)]
pub struct JoinOptions {
    /// The parts; see [`open_bundle::open_bundle`].
    pub bundle: Vec<PathBuf>,
    /// The file to write; defaults to the bundle's own name in the current directory.
    pub output: Option<PathBuf>,
    /// Replace an output that exists.
    pub overwrite: bool,
}

/// What was joined.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Joined {
    pub path: PathBuf,
    /// The file size in bytes.
    pub size: u64,
    /// The digest of the inventory, which covers the whole bundle.
    pub digest: Digest,
    /// The number of parts.
    pub parts: u32,
    pub seconds: f64,
}

/// Joins the parts, verifying each while it is copied.
pub fn run(options: &JoinOptions, events: &Events) -> Result<Joined, JobError> {
    let started = Instant::now();
    let parts = the_parts(options, events)?;
    let (bundle, _) = open_bundle::open_source(&BundleLocation::Parts(parts.clone()), &Demand::default())?;
    let path = output(options, &parts)?;
    let hint = "join on another disk with -o, or do not join: every command reads the parts directly";
    files::refuse_full(&path, "the bundle has", parts.set.cut.total, hint)?;

    let title = "Join the parts".to_owned();
    events.emit(Event::PhaseStarted { name: "join-parts".into(), title: title.clone() });
    events.emit(Event::BytesTotal { total: parts.set.cut.total });
    parts::join(&parts, &path, events).map_err(unjoined)?;
    let seconds = started.elapsed().as_secs_f64();
    events.emit(Event::PhaseDone { name: "join-parts".into(), title, seconds });
    Ok(Joined { path, size: parts.set.cut.total, digest: bundle.digest(), parts: parts.set.cut.count(), seconds })
}

fn the_parts(options: &JoinOptions, events: &Events) -> Result<PartSet, JobError> {
    match open_bundle::sources(&options.bundle, events)?.as_slice() {
        [BundleLocation::Parts(parts)] => Ok(parts.clone()),
        [BundleLocation::File(path)] => Err(JobError::new(Kind::Usage, format!("{} is not split", path.display()))),
        _ => Err(JobError::new(Kind::Usage, "name the parts of one bundle with -a")),
    }
}

/// Determines the output path before anything is written. It must match the bundle's format, and an existing file is replaced only on
/// request.
fn output(options: &JoinOptions, parts: &PartSet) -> Result<PathBuf, JobError> {
    let path = options.output.clone().unwrap_or_else(|| PathBuf::from(&parts.set.name));
    let format = ArchiveFormat::of_name(&path).map_err(|error| JobError::new(Kind::Usage, error.to_string()))?;
    if format != parts.set.format {
        let (path, ending) = (path.display(), parts.set.format.ending());
        return Err(JobError::new(
            Kind::Usage,
            format!("{path} must end with {ending}, like the bundle of these parts"),
        ));
    }
    files::refuse_output(&path, options.overwrite)
}

fn unjoined(error: JoinError) -> JobError {
    match error {
        JoinError::Incomplete(incomplete) => open_bundle::incomplete(&incomplete),
        JoinError::Damaged(error) => open_bundle::damaged(&error),
        error @ JoinError::Open(_) => JobError::new(Kind::Bundle, error.to_string()),
        error @ JoinError::Write { .. } => JobError::new(Kind::Internal, error.to_string()),
    }
}
