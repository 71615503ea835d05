//! Builds the script that applies a step, and parses its output.

use std::fmt::Write as _;
use std::time::Duration;

use super::check::CHECK_SECONDS;
use super::check::check_of;
use super::file::encoded_size;
use super::script::{CALL, RecordPaths, ResultMarker, results, wrap};
use super::{BundleFile, Part};
use crate::host::{QuotedWord, Step};

/// Minimum time in seconds to wait for the host lock. A script from a killed run may still be running.
const LOCK_SECONDS: u64 = 300;

/// The result of applying one part.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PartOutcome {
    /// The part was already in the desired state when the script reached it.
    Held,
    Changed,
    /// The part failed with this exit status, and the script stopped.
    Failed(i32),
}

/// Returns a script that applies the differing parts in order and stops at the first failure.
///
/// The script takes the host lock and then checks each part again, because a script from a killed run may have applied it in the meantime.
/// It also checks the commands and units after the first differing part, which may depend on it.
pub fn apply_script(step: &Step, differing: &[usize], places: &RecordPaths, marker: &ResultMarker) -> String {
    let first = differing.iter().copied().min().unwrap_or(0);
    let chosen: Vec<usize> = (0..step.parts.len())
        .filter(|index| {
            let dependent = matches!(step.parts[*index], Part::Command(_) | Part::Unit(_));
            differing.contains(index) || (dependent && *index > first && !differing.is_empty())
        })
        .collect();
    let room = chosen.iter().map(|index| room(&step.parts[*index])).sum();
    wrap(&step.parts, places, marker, room, |body| {
        lock(lock_wait(step), body);
        own(places, body);
        for &index in &chosen {
            check_of(&step.parts[index], body);
            let _ = writeln!(body, "if [ $? -eq 0 ]; then kk_say {index} held; else");
            forget_starts(&step.parts[index..], body);
            body.push_str("(set -e; ");
            apply_of(step, &chosen, index, body);
            let _ = writeln!(body, ") >\"$kk_log\" 2>&1\nkk_done {index} $? || return 1\nfi");
        }
        for source in chosen.iter().filter_map(|index| step.parts[*index].source()) {
            let sha256 = source.sha256.hex();
            let _ = writeln!(body, "rm -f -- \"$kk_state\"/staging/{sha256} \"$kk_state\"/staging/{sha256}.part");
        }
        body.push_str("return 0");
    })
}

/// Waits for the lock of the host.
fn lock(wait: u64, body: &mut String) {
    let _ = write!(
        body,
        r#"mkdir -p -m 0700 -- "$kk_run" || return 1
exec 9>"$kk_run/lock"
flock -w {wait} 9 || {{ echo "another kk has been at work on this host for {wait} s" >&2; return 75; }}
kk_log=$kk_run/apply.log
"#
    );
}

/// Exits if another run has taken or broken the host's lease, which can happen while this run is disconnected. After a reboot the host has
/// no lease until the run renews it.
fn own(places: &RecordPaths, body: &mut String) {
    if places.lease.is_empty() {
        return;
    }
    let line = format!("id={}", places.lease);
    let _ = writeln!(
        body,
        "[ ! -e \"$kk_run/lease\" ] || grep -qxF -- {} \"$kk_run/lease\" || {{ echo \"this run no longer holds the \
         host: its lease was broken\" >&2; return 75; }}",
        QuotedWord(&line)
    );
}

/// Clears the start records of later units before changing a part that they may read. They are then restarted even if the run is killed in
/// between.
fn forget_starts(parts: &[Part], body: &mut String) {
    let Some(Part::File(_) | Part::Symlink(_) | Part::Artifact(_) | Part::Archive(_)) = parts.first() else { return };
    for later in parts {
        if let Part::Unit(unit) = later {
            unit.forget(body);
        }
    }
}

/// Appends the call that applies one part.
fn apply_of(step: &Step, chosen: &[usize], index: usize, body: &mut String) {
    match &step.parts[index] {
        Part::Directory(part) => part.apply(body),
        Part::File(part) => part.apply(body),
        Part::Block(part) => part.apply(body),
        Part::Absent(part) => part.apply(body),
        Part::Symlink(part) => part.apply(body),
        Part::Artifact(part) => part.apply(needed_later(step, chosen, index, &part.source), body),
        Part::Archive(part) => part.apply(body),
        Part::Unit(part) => part.apply(body),
        Part::Command(part) => part.apply(body),
    }
}

/// Estimates the script bytes needed to check and apply a part.
fn room(part: &Part) -> usize {
    3 * CALL
        + match part {
            Part::File(part) => encoded_size(part.content.expose()),
            Part::Block(part) => 2 * encoded_size(&part.content),
            Part::Archive(part) => part.members.iter().map(|member| member.len() + 3).sum(),
            Part::Command(part) => {
                (2 * part.check.len() + part.apply.len() + part.waits.as_ref().map_or(0, |waits| waits.reason.len()))
                    * 5
                    / 4
                    + 2 * part.document_size()
            }
            _ => 0,
        }
}

/// Returns the timeout for applying a step, including the wait for the host lock.
pub fn apply_timeout(step: &Step) -> Duration {
    Duration::from_secs(lock_wait(step) + step_seconds(step) + 60)
}

/// Parses the output of the apply script into the outcome of each part, in execution order.
pub fn read_apply(step: &Step, marker: &ResultMarker, stdout: &str) -> Vec<(usize, PartOutcome)> {
    let mut outcomes = Vec::new();
    for (index, words) in results(marker, stdout) {
        let outcome = match words.as_slice() {
            ["held"] => PartOutcome::Held,
            ["changed"] => PartOutcome::Changed,
            ["failed", status] => PartOutcome::Failed(status.parse().unwrap_or(-1)),
            _ => continue,
        };
        if index < step.parts.len() {
            outcomes.push((index, outcome));
        }
    }
    outcomes
}

impl Part {
    /// Returns the bundle file that the part needs on the host.
    pub fn source(&self) -> Option<&BundleFile> {
        match self {
            Part::Artifact(part) => Some(&part.source),
            Part::Archive(part) => Some(&part.source),
            _ => None,
        }
    }

    /// Returns the time limit in seconds for applying the part, excluding uploads.
    fn seconds(&self) -> u64 {
        match self {
            // At 10 MB/s, for hashing, copying and unpacking on a slow disk.
            Part::Artifact(_) | Part::Archive(_) => 60 + self.source().map_or(0, |source| source.size) / 10_000_000,
            // Once for the restart, once more for what follows the failure.
            Part::Unit(part) => part.timeout.as_secs() + 60,
            Part::Command(part) => part.timeout.as_secs() + part.settle.as_secs() + 3 * CHECK_SECONDS + 20,
            Part::Absent(_) => 600,
            Part::Directory(_) | Part::File(_) | Part::Block(_) | Part::Symlink(_) => 10,
        }
    }
}

fn step_seconds(step: &Step) -> u64 {
    step.parts.iter().map(Part::seconds).sum()
}

fn lock_wait(step: &Step) -> u64 {
    step_seconds(step).max(LOCK_SECONDS)
}

fn needed_later(step: &Step, chosen: &[usize], index: usize, source: &BundleFile) -> bool {
    chosen
        .iter()
        .filter(|other| **other > index)
        .any(|other| step.parts[*other].source().is_some_and(|found| found.sha256 == source.sha256))
}
