//! `kk sites …`: which sites have which release, and which run a given package. Runs on the connected side, from a vendor's records.

pub mod add;
pub mod audit;
pub mod export;
pub mod find;
pub mod keep;
pub mod list;
pub mod page;
pub mod question;
pub mod survey;
pub mod take;
#[cfg(test)]
mod tests;

use std::path::{Path, PathBuf};

use time::OffsetDateTime;

use crate::error::{JobError, Kind};
use crate::event::{Event, Events};
use crate::fleet::holding::ByDigest;
use crate::fleet::{Records, RecordsError, ReleaseRecord, SiteRecord, parallel};
use crate::{files, printable};

/// Opens the given records, or those in the current directory.
pub fn records(named: Option<&PathBuf>) -> Result<Records, JobError> {
    let root = named.map_or(Path::new("."), PathBuf::as_path);
    if named.is_some() && root.is_dir() || Records::are_in(root) {
        return Ok(Records::at(root));
    }
    let message = match named {
        Some(_) => format!("{} is not a directory", root.display()),
        None => "there are no records of sites in this directory".to_owned(),
    };
    Err(JobError::new(Kind::Usage, message)
        .hint("specify their directory with --sites or KK_SITES; kk sites add NAME --key FILE creates them in the current one"))
}

/// All recorded sites and releases.
pub struct KnownSites {
    pub sites: Vec<SiteRecord>,
    /// The oldest first.
    pub releases: Vec<ReleaseRecord>,
    /// In seconds since 1970.
    pub now: i64,
}

impl KnownSites {
    /// Reads the records. Unusable files are reported as warnings.
    pub fn read(records: &Records, events: &Events) -> Result<Self, JobError> {
        let (sites, releases) = (records.sites().map_err(failed)?, records.releases().map_err(failed)?);
        for fault in sites.faults.into_iter().chain(releases.faults) {
            warn(fault, events);
        }
        // Verify the signatures now, in parallel; later queries use the cached results.
        let by_digest = ByDigest::of(&releases.found);
        parallel::map(&sites.found, |site| drop(site.holdings(&by_digest)));
        Ok(Self { sites: sites.found, releases: releases.found, now: now() })
    }
}

/// Warns about a skipped file.
fn warn(fault: RecordsError, events: &Events) {
    let error = failed(fault);
    let details = error.details.iter().map(|detail| format!("\n  {detail}")).collect::<String>();
    events.emit(Event::Warning { message: format!("{}{details}", printable::chain(&error)) });
}

/// Returns the current time in seconds since 1970.
pub fn now() -> i64 {
    OffsetDateTime::now_utc().unix_timestamp()
}

/// Whole days from one time to another.
fn days(from: i64, to: i64) -> i64 {
    (to - from).max(0) / 86_400
}

fn failed(error: RecordsError) -> JobError {
    match error {
        RecordsError::File(error) => files::faulty(error),
        RecordsError::Write { .. } => JobError::internal("the records of sites cannot be written", error),
        error => JobError::new(Kind::File, "the records of sites cannot be used").because(error),
    }
}
