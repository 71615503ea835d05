//! Builds the script that checks a step, and parses its output.

use std::fmt::Write as _;
use std::time::Duration;

use super::Part;
use super::file::encoded_size;
use super::script::{CALL, RecordPaths, ResultMarker, results, wrap};
use crate::host::Step;

/// Timeout in seconds for a guard's check. A check that hangs does not pass.
pub(super) const CHECK_SECONDS: u64 = 60;

/// Exit status of a check: the part differs, but its file is already uploaded.
pub(super) const NO_UPLOAD: u8 = 3;

/// Exit status of a command's check that got no answer: `EX_TEMPFAIL`.
pub const NO_ANSWER: i32 = 75;

/// The result of checking one part.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PartVerdict {
    Holds,
    /// `upload` means that the part's file is not on the host yet.
    Differs {
        upload: bool,
    },
    /// The check timed out, or got no answer.
    Unknown,
}

/// A script that checks all parts and changes nothing.
pub fn check_script(step: &Step, places: &RecordPaths, marker: &ResultMarker) -> String {
    let room = step.parts.iter().map(room).sum();
    wrap(&step.parts, places, marker, room, |body| {
        for (index, part) in step.parts.iter().enumerate() {
            check_of(part, body);
            let _ = writeln!(body, "kk_say {index} $?");
        }
    })
}

/// Estimates the script bytes needed to check a part.
fn room(part: &Part) -> usize {
    CALL + match part {
        Part::Block(part) => encoded_size(&part.content),
        Part::Command(part) => part.check.len() * 5 / 4 + part.document_size(),
        _ => 0,
    }
}

/// Returns the timeout for checking a step.
pub fn check_timeout(step: &Step) -> Duration {
    let commands = step.parts.iter().filter(|part| matches!(part, Part::Command(_))).count() as u64;
    Duration::from_secs(120 + CHECK_SECONDS * commands)
}

/// Parses the output of the check script into one verdict per part. Returns `None` if the script did not finish.
pub fn read_check(step: &Step, marker: &ResultMarker, stdout: &str) -> Option<Vec<PartVerdict>> {
    let mut verdicts = vec![None; step.parts.len()];
    for (index, words) in results(marker, stdout) {
        let (Some(slot), Some(Ok(status))) = (verdicts.get_mut(index), words.first().map(|word| word.parse::<i32>()))
        else {
            continue;
        };
        let heavy = step.parts[index].source().is_some();
        *slot = Some(match status {
            0 => PartVerdict::Holds,
            NO_ANSWER | 124 | 137 if matches!(step.parts[index], Part::Command(_)) => PartVerdict::Unknown,
            status => PartVerdict::Differs { upload: heavy && status != i32::from(NO_UPLOAD) },
        });
    }
    verdicts.into_iter().collect()
}

/// Appends the call that checks one part. Its exit status is the verdict.
pub(super) fn check_of(part: &Part, body: &mut String) {
    body.push('(');
    match part {
        Part::Directory(part) => part.check(body),
        Part::File(part) => part.check(body),
        Part::Block(part) => part.check(body),
        Part::Absent(part) => part.check(body),
        Part::Symlink(part) => part.check(body),
        Part::Artifact(part) => part.check(body),
        Part::Archive(part) => part.check(body),
        Part::Unit(part) => part.check(body),
        Part::Command(part) => part.check(body),
    }
    body.push_str(") >/dev/null 2>&1\n");
}
