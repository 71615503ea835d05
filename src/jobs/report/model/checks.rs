//! The checks of `kk status`. Identical results for several hosts, directories or services share a line.

use serde::Serialize;

use crate::plan::status::ConcernStatus;

/// All checks of one concern.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct ConcernChecks {
    /// As in `kk status`: `nodes`, `etcd`, …
    pub name: &'static str,
    pub checked: usize,
    pub failed: usize,
    pub lines: Vec<CheckResult>,
}

/// One result.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct CheckResult {
    /// Empty for a cluster-wide check.
    pub hosts: Vec<String>,
    /// Directories, services, …; may be empty.
    pub subjects: Vec<String>,
    pub passed: bool,
    pub detail: String,
}

pub(super) fn check(concern: &ConcernStatus) -> ConcernChecks {
    let mut of_hosts: Vec<CheckResult> = Vec::new();
    for line in &concern.lines {
        let hosts: Vec<String> = Some(line.host.clone()).filter(|host| host != "*").into_iter().collect();
        let subject = Some(line.subject.clone()).filter(|subject| !subject.is_empty());
        let same =
            |known: &&mut CheckResult| known.hosts == hosts && known.passed == line.well && known.detail == line.detail;
        match of_hosts.iter_mut().find(same) {
            Some(known) => known.subjects.extend(subject),
            None => {
                let (subjects, passed, detail) = (subject.into_iter().collect(), line.well, line.detail.clone());
                of_hosts.push(CheckResult { hosts, subjects, passed, detail });
            }
        }
    }
    let failed = concern.lines.iter().filter(|line| !line.well).count();
    ConcernChecks { name: concern.name, checked: concern.lines.len(), failed, lines: shared(of_hosts) }
}

/// Merges identical results of several hosts into one line.
fn shared(of_hosts: Vec<CheckResult>) -> Vec<CheckResult> {
    let mut lines: Vec<CheckResult> = Vec::new();
    for line in of_hosts {
        let same = |known: &&mut CheckResult| {
            let alike = known.subjects == line.subjects && known.passed == line.passed && known.detail == line.detail;
            alike && !known.hosts.is_empty() && !line.hosts.is_empty()
        };
        match lines.iter_mut().find(same) {
            Some(known) => known.hosts.extend(line.hosts),
            None => lines.push(line),
        }
    }
    lines
}
