//! Checks the number of etcd members.

use super::{Finding, HostUnderCheck, Severity};
use crate::cluster::Cluster;

pub(super) fn check(cluster: &Cluster, looks: &[HostUnderCheck], findings: &mut Vec<Finding>) {
    let members = cluster.etcd_hosts().len();
    if members == 0 || !members.is_multiple_of(2) {
        return;
    }
    // An existing cluster may be in transition from one odd number to another.
    let stands = looks.iter().any(|look| look.facts.etcd_member || look.facts.joined);
    findings.push(Finding {
        host: None,
        check: "etcd-members",
        severity: if stands { Severity::Warning } else { Severity::Error },
        message: match stands {
            true => format!("etcd has {members} members, which tolerate no more failures than {}", members - 1),
            false => format!("etcd has {members} members, and must have an odd number of them"),
        },
        hint: Some(format!("{members} members tolerate no more failures than {}; remove one or add one", members - 1)),
    });
}
