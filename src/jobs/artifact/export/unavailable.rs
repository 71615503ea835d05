//! Reports unavailable content, once per cause.

use std::collections::{BTreeMap, BTreeSet};

use super::one_line;
use crate::fetch::FetchError;
use crate::image::RegistryError;
use crate::image::error::{CertificateProblem, few};

const NAMES: &str = "Check the names and versions in the manifest, and the mirrors and proxies in use.";
const SERVERS: &str = "Check the mirrors and proxies in use.";
const CERTIFICATE: &str = "Name certFile and keyFile in the manifest: spec.registry.auths.";
const GONE: &str = "Upstream has other content than the lock recorded. Find out why before you accept it with --update-lock. An earlier \
                    bundle still has the image: kk artifact images push puts it into a registry.";
const LOGIN: &str = "Log in with docker login or podman login, or in the manifest: spec.registry.auths.";

/// Why something is unavailable.
#[derive(Debug)]
pub(super) struct ExportFinding {
    /// `registry.test/team/app:v1`; empty if the message already names it.
    what: String,
    /// The message, as a sentence.
    why: String,
    /// The cause is not specific to this item, and affects others too.
    shared: bool,
    hint: Option<&'static str>,
}

impl From<String> for ExportFinding {
    fn from(why: String) -> Self {
        Self { what: String::new(), why, shared: false, hint: Some(NAMES) }
    }
}

impl ExportFinding {
    /// A finding without a hint, because its message says what to do.
    pub fn told(why: String) -> Self {
        Self { hint: None, ..Self::from(why) }
    }

    /// A finding for a locked item that no longer exists.
    pub fn gone(why: String) -> Self {
        Self { hint: Some(GONE), ..Self::from(why) }
    }

    /// Adds the manifest line that would select another version.
    pub fn overridden_by(self, line: &str) -> Self {
        Self { why: format!("{}. For another version, write {line}", self.why), shared: false, ..self }
    }

    /// A finding for a registry error.
    pub fn of_registry(what: &str, error: &RegistryError) -> Self {
        let hint = match error {
            RegistryError::Certificate { problem: CertificateProblem::Client, .. } => CERTIFICATE,
            error if error.is_unauthorized() => LOGIN,
            _ => SERVERS,
        };
        match error.of_registry() {
            Some(why) => Self { what: what.to_owned(), why, shared: true, hint: Some(hint) },
            None => format!("{what}: {}", one_line(error)).into(),
        }
    }

    /// A finding for a file server error.
    pub fn of_server(what: &str, error: &FetchError) -> Self {
        match error.of_server() {
            Some(why) => Self { what: what.to_owned(), why, shared: true, hint: Some(SERVERS) },
            None => format!("{what}: {}", one_line(error)).into(),
        }
    }
}

/// Returns one line per finding, merging those with a shared cause, and the hints for the causes.
pub(super) fn report(findings: Vec<ExportFinding>) -> (Vec<String>, Vec<&'static str>) {
    let (mut lines, mut hints) = (Vec::new(), BTreeSet::new());
    let mut shared: BTreeMap<String, (usize, Vec<String>)> = BTreeMap::new();
    for ExportFinding { what, why, shared: is_shared, hint } in findings {
        hints.extend(hint);
        match is_shared {
            false => lines.push(why),
            true => {
                let (_, things) = shared.entry(why).or_insert_with(|| (lines.len(), Vec::new()));
                if things.is_empty() {
                    // Reserve the merged line at the position of its first finding.
                    lines.push(String::new());
                }
                things.push(what);
            }
        }
    }
    for (why, (at, things)) in shared {
        if let Some(line) = lines.get_mut(at) {
            *line = format!("{why}: needed for {}", few(&things));
        }
    }
    if hints.contains(NAMES) {
        hints.remove(SERVERS);
    }
    (lines, hints.into_iter().collect())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::image::error::FailedAction;

    #[test]
    fn a_cause_is_told_once() {
        let refused = |image: &str| {
            let subject =
                FailedAction { host: "quay.io".into(), action: format!("reading {image}"), ..FailedAction::default() };
            let error =
                RegistryError::Unauthorized { subject: subject.into(), credentials: true, said: Box::default() };
            ExportFinding::of_registry(image, &error)
        };
        let mut findings: Vec<ExportFinding> = (1..=9).map(|number| refused(&format!("a:{number}"))).collect();
        findings.insert(2, ExportFinding::told("b:1 is not there".into()));
        let (lines, hints) = report(findings);
        insta::assert_snapshot!(lines.join("\n"), @"
        registry quay.io refuses the user name and password: needed for a:1, a:2, a:3, a:4, a:5 and 4 more
        b:1 is not there
        ");
        assert_eq!(hints, [LOGIN]);
    }
}
