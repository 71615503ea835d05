//! The hash chain that makes journals tamper-evident. Each line has the digest of the previous line, and a run's first line has that of the
//! previous run's last line. So no line can be changed, removed or inserted without changing all that follow. The digest of the last line,
//! the head, is included in receipts and reports, which leave the site.

use std::collections::BTreeSet;
use std::io::{self, Read, Seek, SeekFrom};
use std::path::{Path, PathBuf};

use serde::{Deserialize, Serialize};

use crate::digest::Digest;
use crate::disk::{self, DocumentKind};
use crate::trust::receipt::JournalHead;

/// Chunk size for reading a file backwards.
const PIECE: u64 = 64 << 10;

/// The result of verifying a site's journals.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct VerifiedJournals {
    pub runs: usize,
    pub lines: usize,
    /// Digest of the last line.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub head: Option<Digest>,
    /// Runs of a `kk` that wrote no digests, which therefore cannot be verified.
    pub without_digests: Vec<u32>,
    pub faults: Vec<ChainFault>,
    /// Every head that a receipt may have recorded.
    #[serde(skip)]
    heads: BTreeSet<[u8; 32]>,
}

/// A position at which the hash chain is broken.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct ChainFault {
    pub run: u32,
    /// Starts at 1.
    pub line: usize,
    pub problem: ChainProblem,
}

/// How the chain is broken.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum ChainProblem {
    /// The previous line was modified.
    LineBefore,
    /// The previous run is missing, modified or truncated.
    RunBefore,
    /// The line has no digest, although earlier lines do.
    NoDigest,
}

#[derive(Deserialize)]
struct ChainLine {
    previous: Option<String>,
}

impl VerifiedJournals {
    /// Whether this was the head of the journals at some time, as a receipt from that time claims.
    pub fn had(&self, head: &JournalHead) -> bool {
        self.heads.iter().any(|digest| JournalHead::of(&Digest::from_bytes(*digest)) == *head)
    }
}

/// Returns the journals in a directory with their numbers, oldest first. Empty if the directory does not exist.
pub(super) fn journals(folder: &Path) -> io::Result<Vec<(u32, PathBuf)>> {
    let entries = match std::fs::read_dir(folder) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(Vec::new()),
        entries => entries?,
    };
    let mut found = Vec::new();
    for entry in entries {
        let path = entry?.path();
        let name = path.file_name().and_then(|name| name.to_str());
        let number = name.and_then(|name| name.strip_suffix(".jsonl")).and_then(|stem| stem.parse().ok());
        found.extend(number.map(|number| (number, path)));
    }
    found.sort();
    Ok(found)
}

/// Returns the digest of the last line of all journals in a directory; `None` if nothing was written yet.
pub fn head(folder: &Path) -> io::Result<Option<Digest>> {
    for (_, path) in journals(folder)?.into_iter().rev() {
        if let Some(line) = last_line(&path)? {
            return Ok(Some(Digest::of(&line)));
        }
    }
    Ok(None)
}

/// Returns the `previous` digest of the very first line.
pub(super) fn beginning() -> Digest {
    Digest::of(b"")
}

/// Adds the previous line's digest to a line.
pub(super) fn linked(line: &str, previous: &Digest) -> String {
    // A record is an object that is never empty.
    format!("{{\"previous\":\"{previous}\",{}", line.strip_prefix('{').unwrap_or(line))
}

/// Reads all journals of a directory, and checks every digest.
pub fn verify(folder: &Path) -> io::Result<VerifiedJournals> {
    let mut found = VerifiedJournals::default();
    let mut linked = false;
    for (run, path) in journals(folder)? {
        found.runs += 1;
        let mut bytes = Vec::new();
        disk::open(&path)?.take(DocumentKind::Journal.limit()).read_to_end(&mut bytes)?;
        let lines = bytes.strip_suffix(b"\n").unwrap_or(&bytes);
        if lines.is_empty() {
            continue;
        }
        for (index, line) in lines.split(|byte| *byte == b'\n').enumerate() {
            found.lines += 1;
            let expected = found.head.unwrap_or_else(beginning).to_string();
            let named = serde_json::from_slice::<ChainLine>(line).ok().and_then(|line| line.previous);
            let is_linked = named.is_some();
            let before = if index == 0 { ChainProblem::RunBefore } else { ChainProblem::LineBefore };
            let problem = match named {
                Some(named) if named == expected => None,
                Some(_) => Some(before),
                // A killed kk leaves a partial line at the end.
                None if linked && !is_cut_off(line) => Some(ChainProblem::NoDigest),
                None => None,
            };
            linked |= is_linked;
            if !linked && found.without_digests.last() != Some(&run) {
                found.without_digests.push(run);
            }
            found.faults.extend(problem.map(|problem| ChainFault { run, line: index + 1, problem }));
            let digest = Digest::of(line);
            found.heads.insert(digest.bytes());
            found.head = Some(digest);
        }
    }
    Ok(found)
}

fn is_cut_off(line: &[u8]) -> bool {
    !line.ends_with(b"}")
}

/// Returns the last line of a file, which may be long; `None` if there is none.
fn last_line(path: &Path) -> io::Result<Option<Vec<u8>>> {
    let mut file = disk::open(path)?;
    let length = file.metadata()?.len();
    let mut piece = PIECE;
    loop {
        let from = length.saturating_sub(piece);
        file.seek(SeekFrom::Start(from))?;
        let mut bytes = Vec::new();
        (&mut file).take(length - from).read_to_end(&mut bytes)?;
        let text = bytes.strip_suffix(b"\n").unwrap_or(&bytes);
        match text.iter().rposition(|byte| *byte == b'\n') {
            Some(at) => return Ok(Some(text[at + 1..].to_vec())),
            None if from == 0 => return Ok((!text.is_empty()).then(|| text.to_vec())),
            None => piece = piece.saturating_mul(4),
        }
    }
}

#[cfg(test)]
mod tests {
    use std::fs;

    use proptest::prelude::*;

    use super::*;

    const OLD: &str = "{\"time\":\"2026-11-25T20:00:00Z\",\"record\":\"run-started\",\"command\":\"create cluster\",\"kk\":\"0.1.0\"}\n";

    /// Writes journals with these numbers of lines. Those of an earlier `kk` have no digests.
    fn written(runs: &[(usize, bool)]) -> tempfile::TempDir {
        let folder = tempfile::tempdir().unwrap();
        for (run, (lines, linked_lines)) in runs.iter().enumerate() {
            let path = folder.path().join(format!("{:04}.jsonl", run + 1));
            for line in 0..*lines {
                let previous = head(folder.path()).unwrap().unwrap_or_else(beginning);
                let record = format!("{{\"time\":\"t{line}\",\"record\":\"x\"}}");
                let line = if *linked_lines { linked(&record, &previous) } else { record };
                let text = fs::read_to_string(&path).unwrap_or_default() + &line + "\n";
                fs::write(&path, text).unwrap();
            }
        }
        folder
    }

    #[test]
    fn journals_are_proven_and_those_of_earlier_releases_go_on() {
        let folder = written(&[(2, false), (3, true), (1, true)]);
        let found = verify(folder.path()).unwrap();
        assert_eq!((found.runs, found.lines, found.faults.len()), (3, 6, 0), "{found:?}");
        assert_eq!(found.without_digests, [1]);
        assert_eq!(found.head, head(folder.path()).unwrap());
        assert!(found.had(&JournalHead::of(&found.head.unwrap())));
        assert!(!found.had(&JournalHead::of(&Digest::of(OLD.as_bytes()))));
        assert_eq!(verify(&folder.path().join("none")).unwrap(), VerifiedJournals::default());
    }

    #[test]
    fn a_killed_run_is_no_fault() {
        let folder = written(&[(2, true)]);
        let path = folder.path().join("0001.jsonl");
        fs::write(&path, fs::read_to_string(&path).unwrap() + "{\"previous\":\"sha").unwrap();
        fs::write(folder.path().join("0002.jsonl"), "").unwrap();
        let next = linked("{\"record\":\"x\"}", &head(folder.path()).unwrap().unwrap());
        fs::write(folder.path().join("0003.jsonl"), next + "\n").unwrap();
        assert_eq!(verify(folder.path()).unwrap().faults, []);
    }

    #[test]
    fn what_is_missing_or_changed_is_told_by_its_place() {
        let told = |spoil: &dyn Fn(&Path)| {
            let folder = written(&[(3, true), (3, true), (2, true)]);
            spoil(folder.path());
            verify(folder.path())
                .unwrap()
                .faults
                .into_iter()
                .map(|one| (one.run, one.line, one.problem))
                .collect::<Vec<_>>()
        };
        assert_eq!(
            told(&|folder| fs::remove_file(folder.join("0002.jsonl")).unwrap()),
            [(3, 1, ChainProblem::RunBefore)]
        );
        assert_eq!(
            told(&|folder| fs::remove_file(folder.join("0001.jsonl")).unwrap()),
            [(2, 1, ChainProblem::RunBefore)]
        );
        let changed = |folder: &Path, change: &dyn Fn(Vec<&str>) -> String| {
            let path = folder.join("0002.jsonl");
            let text = fs::read_to_string(&path).unwrap();
            fs::write(path, change(text.lines().collect()) + "\n").unwrap();
        };
        assert_eq!(told(&|folder| changed(folder, &|lines| lines[..2].join("\n"))), [(3, 1, ChainProblem::RunBefore)]);
        assert_eq!(
            told(&|folder| changed(folder, &|lines| [lines[0], lines[2]].join("\n"))),
            [(2, 2, ChainProblem::LineBefore)]
        );
        let stripped = |lines: Vec<&str>| [lines[0], "{\"record\":\"x\"}", lines[2]].join("\n");
        assert_eq!(
            told(&|folder| changed(folder, &stripped)),
            [(2, 2, ChainProblem::NoDigest), (2, 3, ChainProblem::LineBefore)]
        );
    }

    proptest! {
        #[test]
        fn every_changed_letter_is_found(at in 0usize..10_000, by in 1u8..255) {
            let folder = written(&[(2, true), (2, true)]);
            let path = folder.path().join("0001.jsonl");
            let mut bytes = fs::read(&path).unwrap();
            let at = at % bytes.len();
            bytes[at] = bytes[at].wrapping_add(by);
            fs::write(path, bytes).unwrap();
            prop_assert!(!verify(folder.path()).unwrap().faults.is_empty());
        }

        #[test]
        fn the_last_line_is_found_however_long_it_is(length in 0usize..300_000, end in any::<bool>()) {
            let folder = tempfile::tempdir().unwrap();
            let line = "x".repeat(length);
            fs::write(folder.path().join("0001.jsonl"), format!("first\n{line}{}", if end { "\n" } else { "" })).unwrap();
            let expected = if line.is_empty() && !end { "first" } else { &line };
            prop_assert_eq!(head(folder.path()).unwrap(), Some(Digest::of(expected.as_bytes())));
        }
    }
}
