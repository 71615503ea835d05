//! When the cluster was installed, and how long each run took.

use serde::Serialize;
use time::OffsetDateTime;
use time::format_description::well_known::Rfc3339;

use crate::digest::Digest;
use crate::quantity;
use crate::run::Command;
use crate::run::history::{PastRun, RunEnd};

/// Maximum number of runs listed. The newest are kept.
const MOST: usize = 50;

/// The site's run history.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Runs {
    /// Start time of the first successful installation.
    pub installed: Option<String>,
    /// Oldest first.
    pub runs: Vec<RunLine>,
    /// Number of older runs that are not listed.
    pub older: usize,
    /// Digest of the last line of the journals. Any later edit to them changes it.
    pub journal: Option<Digest>,
}

/// One run.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct RunLine {
    /// As in `kk history`.
    pub number: u32,
    pub started: String,
    pub command: String,
    pub outcome: RunEnd,
    pub seconds: Option<f64>,
    /// The duration, human-readable.
    pub took: Option<String>,
}

pub(super) fn runs(all: &[PastRun], journal: Option<Digest>) -> Runs {
    let done = |run: &PastRun, command: Command| run.command == command.as_str() && run.outcome == RunEnd::Done;
    // A site may have had a cluster before.
    let since = all.iter().rposition(|run| done(run, Command::DeleteCluster)).map_or(0, |last| last + 1);
    let installed = all.iter().skip(since).find(|run| done(run, Command::CreateCluster));
    let older = all.len().saturating_sub(MOST);
    Runs {
        installed: installed.map(|run| moment(&run.started)),
        runs: all.iter().skip(older).map(line).collect(),
        older,
        journal,
    }
}

fn line(run: &PastRun) -> RunLine {
    RunLine {
        number: run.number,
        started: moment(&run.started),
        command: run.command.clone(),
        outcome: run.outcome,
        seconds: run.seconds,
        took: run.seconds.map(quantity::seconds),
    }
}

/// Formats a journal time like the report's other times. Returns the text unchanged if it does not parse.
fn moment(text: &str) -> String {
    OffsetDateTime::parse(text, &Rfc3339)
        .map_or_else(|_| text.to_owned(), |moment| quantity::moment(moment.unix_timestamp()))
}
