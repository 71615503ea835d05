//! Builds a cluster's status from the responses of hosts and ports. Pure.

use std::collections::BTreeSet;

use serde::Serialize;

use crate::install::status::Symptom;
use crate::plan::expiry::{CertificateValidity, Expiry};
use crate::probe::{Outcome, Outcomes};

#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct ClusterStatus {
    pub cluster: String,
    pub well: bool,
    pub concerns: Vec<ConcernStatus>,
    /// Checks without a result. They count neither as healthy nor as unhealthy.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub unknown: Vec<UnknownCheck>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct UnknownCheck {
    pub concern: &'static str,
    pub hosts: Vec<String>,
    pub reason: String,
}

impl ClusterStatus {
    /// Adds the concern `network`.
    pub fn add_probe(&mut self, outcomes: &Outcomes) {
        let known = outcomes.0.iter().filter(|(_, outcome)| !matches!(outcome, Outcome::Unknown(_)));
        let line = |(node, outcome): (&String, &Outcome)| StatusLine {
            host: node.clone(),
            subject: String::new(),
            well: matches!(outcome, Outcome::Passed { .. }),
            detail: outcome.describe(node),
        };
        let lines: Vec<StatusLine> = known.map(line).collect();
        self.well &= lines.iter().all(|line| line.well);
        self.concerns.extend((!lines.is_empty()).then_some(ConcernStatus { name: "network", lines }));
        let unknown = outcomes.unknown().into_iter();
        self.unknown.extend(unknown.map(|(reason, hosts)| UnknownCheck {
            concern: "network",
            hosts,
            reason: reason.into(),
        }));
    }
}

/// One aspect of a cluster's health.
#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct ConcernStatus {
    /// `hosts`, `nodes`, `control-plane`, `endpoint`, `etcd`, `registry`, `monitoring`, `applications`, `addons`, `certificates`, `services`,
    /// `disk`, `drift`, `network`.
    pub name: &'static str,
    pub lines: Vec<StatusLine>,
}

/// The result of one check.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct StatusLine {
    /// A host, or `*` for the cluster.
    pub host: String,
    /// The item checked, such as a directory or a service; empty if the concern implies it.
    pub subject: String,
    pub well: bool,
    pub detail: String,
}

/// What is known of one host.
#[derive(Debug)]
pub struct HostStatus {
    pub name: String,
    /// As in the cluster file.
    pub roles: Vec<String>,
    /// The host's reported symptoms, or why it did not respond.
    pub signs: Result<Vec<Symptom>, String>,
}

impl HostStatus {
    /// Drops services that a later kk release added, which the release that installed the cluster did not have.
    pub fn without_later_services(&mut self) {
        if let Ok(signs) = &mut self.signs {
            signs.retain(|sign| sign.concern != "services" || sign.well || sign.detail != NOT_INSTALLED);
        }
    }
}

/// The status that hosts report for an unknown service.
const NOT_INSTALLED: &str = "not installed";

/// Summarizes drift for a cluster that another kk release installed. The differences may have always existed, so they are counted but are
/// not a failure.
pub fn of_another_release(drift: Vec<StatusLine>) -> Vec<StatusLine> {
    let (differing, mut lines): (Vec<StatusLine>, Vec<StatusLine>) =
        drift.into_iter().partition(|line| !line.well && !line.subject.is_empty());
    let mut counts: Vec<(String, usize)> = Vec::new();
    for line in differing {
        match counts.last_mut().filter(|(host, _)| *host == line.host) {
            Some((_, count)) => *count += 1,
            None => counts.push((line.host, 1)),
        }
    }
    lines.extend(counts.into_iter().map(|(host, count)| StatusLine {
        host,
        subject: String::new(),
        well: true,
        detail: format!(
            "another release of kk installed the cluster; this one would change {count} parts (kk create cluster --dry-run)"
        ),
    }));
    lines
}

/// Builds the status. `nodes` are the node names in the cluster file. `shown` has the results for the ports of the registry and the
/// monitoring UI, if any. `drift` has the changes on hosts since `kk` configured them.
pub fn status(
    cluster: &str,
    hosts: &[HostStatus],
    nodes: &[&str],
    shown: Vec<ConcernStatus>,
    drift: Vec<StatusLine>,
    expiry: &Expiry,
) -> ClusterStatus {
    let reached = hosts.iter().map(|host| StatusLine {
        host: host.name.clone(),
        subject: host.roles.join(","),
        well: host.signs.is_ok(),
        detail: host.signs.as_ref().err().cloned().unwrap_or_else(|| "answers".into()),
    });
    let mut concerns = vec![
        ConcernStatus { name: "hosts", lines: reached.collect() },
        ConcernStatus { name: "nodes", lines: node_lines(hosts, nodes) },
    ];
    for name in ["control-plane", "endpoint", "etcd"] {
        concerns.push(ConcernStatus { name, lines: lines_of(hosts, name) });
    }
    concerns.extend(shown);
    concerns.push(ConcernStatus { name: "addons", lines: addon_lines(hosts) });
    concerns.push(ConcernStatus { name: "certificates", lines: vec![soonest(expiry)] });
    for name in ["services", "disk"] {
        concerns.push(ConcernStatus { name, lines: lines_of(hosts, name) });
    }
    concerns.push(ConcernStatus { name: "drift", lines: drift });
    concerns.retain(|concern| !concern.lines.is_empty());
    let well = concerns.iter().flat_map(|concern| &concern.lines).all(|line| line.well);
    ClusterStatus { cluster: cluster.to_owned(), well, concerns, unknown: Vec::new() }
}

fn lines_of(hosts: &[HostStatus], concern: &str) -> Vec<StatusLine> {
    let signs = hosts.iter().filter_map(|host| Some((host, host.signs.as_ref().ok()?)));
    let lines = signs.flat_map(|(host, signs)| {
        signs.iter().filter(|sign| sign.concern == concern).map(|sign| StatusLine {
            host: host.name.clone(),
            subject: sign.subject.clone(),
            well: sign.well,
            detail: sign.detail.clone(),
        })
    });
    lines.collect()
}

/// Reports Helm releases, as listed by the first control plane that responds.
fn addon_lines(hosts: &[HostStatus]) -> Vec<StatusLine> {
    let mut answers = hosts.iter().filter(|host| host.signs.is_ok());
    let listed = answers.find(|host| !lines_of(std::slice::from_ref(host), "addons").is_empty());
    let mut lines = listed.map(|host| lines_of(std::slice::from_ref(host), "addons")).unwrap_or_default();
    lines.iter_mut().for_each(|line| line.host = "*".into());
    lines
}

/// Reports nodes, as listed by the first control plane that responds. Nodes that it does not list are unhealthy.
fn node_lines(hosts: &[HostStatus], nodes: &[&str]) -> Vec<StatusLine> {
    let mut answers = hosts.iter().filter_map(|host| host.signs.as_ref().ok());
    let listed = answers.find(|signs| signs.iter().any(|sign| sign.concern == "nodes"));
    let Some(listed) = listed else {
        let detail = "the nodes cannot be listed on any control plane".to_owned();
        return vec![StatusLine { host: "*".into(), subject: String::new(), well: false, detail }];
    };
    let roles =
        |name: &str| hosts.iter().find(|host| host.name == name).map(|host| host.roles.join(",")).unwrap_or_default();
    let mut lines: Vec<StatusLine> = listed
        .iter()
        .filter(|sign| sign.concern == "nodes")
        .map(|sign| StatusLine {
            host: sign.subject.clone(),
            subject: roles(&sign.subject),
            well: sign.well,
            detail: sign.detail.clone(),
        })
        .collect();
    let known: BTreeSet<String> = lines.iter().map(|line| line.host.clone()).collect();
    lines.extend(nodes.iter().filter(|name| !known.contains(**name)).map(|name| StatusLine {
        host: (*name).into(),
        subject: roles(name),
        well: false,
        detail: "it is not a node".into(),
    }));
    lines
}

/// Reports the certificate that expires first.
fn soonest(expiry: &Expiry) -> StatusLine {
    let first = expiry.certificates.iter().filter(|row| row.not_after.is_some()).min_by_key(|row| row.not_after);
    let (expired, expiring) = expiry.count();
    let unreadable = expiry.certificates.iter().filter(|row| row.state == CertificateValidity::Unreadable).count();
    let mut detail = format!("{} certificates", expiry.certificates.len());
    if let Some(row) = first {
        let (days, end) = (row.days_left.unwrap_or_default(), row.expires.clone().unwrap_or_default());
        detail = format!("{detail}; the first to expire is {} on {}, in {days} days ({end})", row.name, row.place());
    }
    for (count, what) in [(expired, "expired"), (expiring, "expire soon"), (unreadable, "cannot be read")] {
        if count > 0 {
            detail = format!("{detail}; {count} {what}");
        }
    }
    let well = expired + expiring + unreadable == 0;
    StatusLine { host: "*".into(), subject: String::new(), well, detail }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::plan::expiry;

    fn sign(concern: &str, well: bool, subject: &str, detail: &str) -> Symptom {
        Symptom { concern: concern.into(), well, subject: subject.into(), detail: detail.into() }
    }

    fn shown(status: &ClusterStatus) -> String {
        let lines = status.concerns.iter().flat_map(|concern| {
            concern.lines.iter().map(move |line| {
                let well = if line.well { "well" } else { "UNWELL" };
                format!("{}: {} {} {well} {}", concern.name, line.host, line.subject, line.detail)
            })
        });
        lines.collect::<Vec<_>>().join("\n")
    }

    #[test]
    fn what_another_release_did_otherwise_is_no_trouble() {
        let line = |host: &str, subject: &str, well: bool| StatusLine {
            host: host.into(),
            subject: subject.into(),
            well,
            detail: "is missing".into(),
        };
        let drift = vec![
            line("node1", "a", false),
            line("node1", "b", false),
            line("node2", "", false),
            line("node3", "", true),
        ];
        let lines = of_another_release(drift);
        let told: Vec<(&str, bool)> = lines.iter().map(|line| (line.host.as_str(), line.well)).collect();
        assert_eq!(told, [("node2", false), ("node3", true), ("node1", true)]);
        assert!(lines[2].detail.contains("would change 2 parts"), "{}", lines[2].detail);
        let mut host = HostStatus {
            name: "node1".into(),
            roles: Vec::new(),
            signs: Ok(vec![
                sign("services", false, "registry-pull", "not installed"),
                sign("services", false, "kubelet", "inactive"),
            ]),
        };
        host.without_later_services();
        assert_eq!(host.signs.unwrap().len(), 1);
    }

    #[test]
    fn what_does_not_answer_is_not_well() {
        let hosts = [
            HostStatus {
                name: "node1".into(),
                roles: vec!["control-plane".into(), "etcd".into()],
                signs: Ok(vec![
                    sign("nodes", true, "node1", "ready, v1.35.4"),
                    sign("control-plane", true, "", "ok"),
                    sign("etcd", false, "", "unhealthy cluster"),
                    sign("disk", true, "/", "62 % free, 10.0 GiB"),
                ]),
            },
            HostStatus { name: "node2".into(), roles: vec!["worker".into()], signs: Err("no route to host".into()) },
        ];
        let certificates = expiry::expiry("sample", Vec::new(), &[], 0, 0);
        let status = status("sample", &hosts, &["node1", "node2"], Vec::new(), Vec::new(), &certificates);
        assert!(!status.well);
        insta::assert_snapshot!(shown(&status), @"
        hosts: node1 control-plane,etcd well answers
        hosts: node2 worker UNWELL no route to host
        nodes: node1 control-plane,etcd well ready, v1.35.4
        nodes: node2 worker UNWELL it is not a node
        control-plane: node1  well ok
        etcd: node1  UNWELL unhealthy cluster
        certificates: *  well 0 certificates
        disk: node1 / well 62 % free, 10.0 GiB
        ");
    }
}
