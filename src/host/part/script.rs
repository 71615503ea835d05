//! The common structure and output of the scripts that check and apply a step.
//!
//! A script is one function, called on the last line, so a truncated script is a syntax error and runs nothing. Result lines start with a
//! random marker that only the script and its reader know, so file contents and command output cannot be mistaken for results.

use std::collections::hash_map::RandomState;
use std::fmt::Write as _;
use std::hash::{BuildHasher, Hasher};

pub use super::apply::{PartOutcome, apply_script, apply_timeout, read_apply};
pub use super::check::{PartVerdict, check_script, check_timeout, read_check};
use super::{BundleFile, Part, absent, archive, block, bundle_file, command, directory, file, symlink, unit};
use crate::digest::Digest;
use crate::host::QuotedWord;
use crate::host::machine::PROXIES;

/// Where `kk` keeps its records on a host.
#[derive(Clone, Debug)]
pub struct RecordPaths {
    /// Survives a reboot: stamps, records, staging.
    pub state: String,
    /// Cleared by a reboot: the lock and the output of the running command.
    pub run: String,
    /// The search path for commands. Set explicitly, because sudo's path omits /usr/local/bin on some distributions.
    pub path: String,
    /// The space-separated names of hosts that the run skips. Commands read them from `KK_LEFT_OUT` and do not wait for them.
    pub left_out: String,
    /// The holder that must have the host's lease for a change; empty to skip this check. See [`crate::host::lease`].
    pub lease: String,
}

impl Default for RecordPaths {
    fn default() -> Self {
        Self {
            state: "/var/lib/kk".into(),
            run: "/run/kk".into(),
            path: "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin".into(),
            left_out: String::new(),
            lease: String::new(),
        }
    }
}

impl RecordPaths {
    /// Returns the upload path for this source. The script that uses the upload verifies it first.
    pub fn upload_path(&self, source: &BundleFile) -> String {
        format!("{}.part", self.checked_path(&source.sha256))
    }

    /// Returns the path of a verified upload with this digest. Scripts do not verify a file at this path again.
    pub fn checked_path(&self, sha256: &Digest) -> String {
        format!("{}/staging/{}", self.state, sha256.hex())
    }
}

/// Returns 64 bits from a hasher keyed with OS randomness. For unique names, not for secrets.
pub fn random_word() -> u64 {
    RandomState::new().build_hasher().finish()
}

/// The marker that result lines start with: 128 random bits.
#[derive(Clone, Debug)]
pub struct ResultMarker(String);

impl ResultMarker {
    /// Returns a new marker. Each script gets its own.
    pub fn random() -> Self {
        Self(format!("kk-{:016x}{:016x}", random_word(), random_word()))
    }
}

/// Builds a complete script: the functions that these parts need, the body as a function, and its call.
///
/// The script survives a lost connection: it ignores SIGHUP, and a broken pipe only makes the result line fail. Its child processes get the
/// default SIGPIPE handling, because caught signals are reset.
///
/// `room` is the estimated size of the body in bytes.
pub(super) fn wrap(
    parts: &[Part],
    places: &RecordPaths,
    marker: &ResultMarker,
    room: usize,
    body: impl FnOnce(&mut String),
) -> String {
    let functions = functions(parts);
    let fixed: usize = functions.iter().map(|text| text.len()).sum();
    // Allocate everything up front: a reallocation would leave copies of secrets in memory.
    let words = places.path.len() + places.left_out.len() + places.state.len() + places.run.len();
    let mut script = String::with_capacity(FRAME + words + fixed + room);
    let (path, left_out) = (QuotedWord(&places.path), QuotedWord(&places.left_out));
    let (marker, state, run) = (&marker.0, QuotedWord(&places.state), QuotedWord(&places.run));
    let _ = write!(
        script,
        "kk_all() {{\ntrap '' HUP\ntrap : PIPE\nLC_ALL=C PATH={path} KK_LEFT_OUT={left_out}
export LC_ALL PATH KK_LEFT_OUT\nunset {PROXIES}\numask 022\nkk_marker={marker} kk_state={state} kk_run={run}\n"
    );
    for text in functions {
        script.push_str(text);
    }
    script.push_str("kk_body() {\n");
    body(&mut script);
    script.push_str("\n}\nkk_body\n}\nkk_all </dev/null\nexit $?\n");
    script
}

/// Capacity reserved for a script, in addition to its functions and body.
const FRAME: usize = 1 << 10;

/// Capacity reserved for one function call, excluding file contents and commands.
pub(super) const CALL: usize = 320;

/// The functions that these parts need, each once.
fn functions(parts: &[Part]) -> Vec<&'static str> {
    let mut functions: Vec<&'static str> = vec![file::COMMON];
    for part in parts {
        let (own, shared): (&'static str, Option<&'static str>) = match part {
            Part::Directory(_) => (directory::SHELL, None),
            Part::File(_) => (file::SHELL, None),
            Part::Block(_) => (block::SHELL, None),
            Part::Absent(_) => (absent::REMOVE, None),
            Part::Symlink(_) => (symlink::SHELL, None),
            Part::Artifact(_) => (bundle_file::FUNCTIONS.as_str(), Some(bundle_file::STAGING)),
            Part::Archive(_) => (archive::FUNCTIONS.as_str(), Some(bundle_file::STAGING)),
            Part::Unit(_) => (unit::SHELL, None),
            Part::Command(_) => (command::FUNCTIONS.as_str(), None),
        };
        for text in shared.into_iter().chain([own]) {
            if !functions.iter().any(|known| std::ptr::eq(*known, text)) {
                functions.push(text);
            }
        }
    }
    functions.push(DONE);
    functions
}

/// The shell code that reports whether a part was applied or failed.
const DONE: &str = r#"
kk_done() {
  if [ "$2" -eq 0 ]; then kk_say "$1" changed; return 0; fi
  kk_say "$1" failed "$2"
  tail -c 16384 -- "$kk_log" >&2
  return 1
}
"#;

/// Parses the lines with the marker into the part index and the words after it.
pub(super) fn results<'a>(marker: &'a ResultMarker, stdout: &'a str) -> impl Iterator<Item = (usize, Vec<&'a str>)> {
    stdout.lines().filter_map(|line| {
        let mut words = line.strip_prefix(marker.0.as_str())?.strip_prefix(' ')?.split(' ');
        Some((words.next()?.parse().ok()?, words.collect()))
    })
}

/// Returns a script that creates the upload directory and checks that the uploads fit on the disk.
pub fn staging_script(sources: &[&BundleFile], places: &RecordPaths) -> String {
    let kib = sources.iter().map(|source| source.size).sum::<u64>().div_ceil(1024);
    // For a moment, both the upload and the files placed from it are on the disk.
    let needed = kib * 2;
    let body = format!(
        r#"kk_folder staging || return 1
find "$kk_state/staging" "$kk_state/peers" -xdev -type f -mtime +1 -exec rm -f -- {{}} + 2>/dev/null
kk_free() {{ df -Pk -- "$kk_state/staging" | awk 'NR == 2 {{ print $4 }}'; }}
kk_free=$(kk_free)
[ "${{kk_free:-0}}" -ge {needed} ] && return 0
# What is kept for other hosts, and what killed runs left of it, goes first.
rm -f -- "$kk_state"/peers/*/files/*
kk_free=$(kk_free)
[ "${{kk_free:-0}}" -ge {needed} ] && return 0
echo "$kk_state has $((${{kk_free:-0}} / 1024)) MiB free and {} MiB are needed" >&2
return 28"#,
        needed.div_ceil(1024)
    );
    wrap(&[], places, &ResultMarker::random(), body.len(), |script| script.push_str(&body))
}
