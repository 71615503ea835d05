//! Checks for leftovers of an interrupted `kk delete`.

use super::{Finding, HostUnderCheck};
use crate::host::Clearing;

pub(super) fn check(looks: &[HostUnderCheck], findings: &mut Vec<Finding>) {
    // If the cluster runs on other hosts, do not suggest deleting it because one host missed the end of an older removal.
    let stands = looks.iter().any(|look| look.is_control_plane() && look.facts.joined && look.facts.clearing.is_none());
    let again = |command: &str| format!("Run `{command}` again until it finishes, then install again.");
    for look in looks {
        let Some(clearing) = look.facts.clearing else { continue };
        let (node, whole) = (format!("kk delete node {}", look.host.name), "kk delete cluster");
        let (began, hint) = match clearing {
            Clearing::Node => (node.as_str(), again(&node)),
            Clearing::Cluster if stands => (
                whole,
                format!(
                    "Other hosts still run the cluster: `{node}` clears only this host, and kk add nodes adds it again."
                ),
            ),
            Clearing::Cluster => (whole, again(whole)),
        };
        findings.push(look.error(
            "clearing",
            format!("a {began} was interrupted there, and files that an installation needs are gone"),
            hint,
        ));
    }
}
