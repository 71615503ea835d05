//! Preflight checks: report what would fail later, before any host is changed. Pure.

mod clearing;
mod clocks;
mod commands;
mod endpoint;
mod etcd;
mod existing;
mod folders;
mod identity;
mod kernel;
mod latency;
mod machine;
mod needs;
mod platform;
mod ports;
mod security;
mod space;
#[cfg(test)]
mod tests;

use std::collections::BTreeMap;
use std::fmt;

use serde::Serialize;

use crate::cluster::{Cluster, Host, Role};
use crate::host::Facts;
use crate::install::concern::Tool;
use crate::install::{concerns, packages};
use crate::yaml::nearest;
pub use needs::PreflightNeeds;

/// Every check's stable name and description. `spec.preflight.ignore` in a cluster file takes these names.
pub const CHECKS: &[(&str, &str)] = &[
    ("address", "the internalAddress is on an interface of the host"),
    ("arch", "the host's architecture matches the cluster file and the bundle"),
    ("cgroups", "the cgroup version and controllers are supported by the kubelet"),
    ("clearing", "no kk delete was interrupted on the host"),
    ("clock", "the host's clock agrees with the operator's"),
    ("cluster", "the host is not a node of another cluster"),
    ("cni", "no foreign network plugin is configured"),
    ("commands", "the commands that kk and Kubernetes need are installed"),
    ("cpu-level", "the CPU has the instructions that the network plugin needs"),
    ("cpus", "control planes have two CPUs"),
    ("disk", "the disks have space for the contents of the bundle"),
    ("endpoint", "the virtual IP of the API is unused, and in the network of the control planes"),
    ("etcd", "there is no foreign etcd, and no data of one"),
    ("etcd-disk", "the disk of etcd's data directory is fast enough; only kk precheck measures it"),
    ("etcd-members", "a new etcd has an odd number of members"),
    ("fapolicyd", "fapolicyd is not running"),
    ("firewall", "no firewall that kk leaves unchanged may block connections between hosts"),
    ("folders", "data directories contain no foreign files, and have no links to foreign directories"),
    ("glibc", "the C library is new enough for the bundle's containerd"),
    ("hostname", "the host can resolve its own name"),
    (
        "kernel",
        "the kernel is new enough, and has overlay, bridge-netfilter and the features that the network settings need",
    ),
    ("machine-id", "every host has its own machine-id"),
    ("memory", "control planes have 1700 MiB of memory, workers 700 MiB"),
    ("network", "after the installation: pods reach each other, a Service, DNS and the API server"),
    ("os", "the host runs Linux"),
    ("ports", "the needed ports are free"),
    ("route", "the host has a default route, or kk may add one to Services"),
    ("runtime", "no foreign container runtime is installed"),
    ("same-machine", "every host of the cluster file is a different machine"),
    ("selinux", "where SELinux is enforcing, kk can label the files that it installs"),
    ("swap", "swap is off, or kk may turn it off, or the kubelet accepts it"),
    ("sysctl", "no file of the host turns off a kernel parameter that pods need"),
    ("systemd", "the host runs systemd"),
];

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Severity {
    /// The installation must not begin.
    Error,
    /// The installation may proceed, but the operator should know.
    Warning,
}

/// What a check found.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Finding {
    /// `None` if the finding is not about a single host.
    pub host: Option<String>,
    /// One of [`CHECKS`], or `ignore` for an unknown check name.
    pub check: &'static str,
    pub severity: Severity,
    /// A sentence about the host without its name and without a full stop.
    pub message: String,
    /// How to fix it.
    pub hint: Option<String>,
}

impl fmt::Display for Finding {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some(host) = &self.host {
            write!(out, "{host}: ")?;
        }
        write!(out, "{} [{}]", self.message, self.check)
    }
}

/// A finding merged across all hosts that share it, with its hints.
pub struct SharedFinding<'a> {
    hosts: Vec<&'a str>,
    text: String,
    /// Without duplicates.
    pub hints: Vec<&'a str>,
}

impl SharedFinding<'_> {
    /// `node1, node3: it lacks the command socat [commands]`
    pub fn line(&self) -> String {
        match self.hosts.as_slice() {
            [] => self.text.clone(),
            hosts => format!("{}: {}", hosts.join(", "), self.text),
        }
    }
}

/// Merges identical findings of different hosts.
pub fn shared(findings: &[Finding]) -> Vec<SharedFinding<'_>> {
    let mut all: Vec<SharedFinding> = Vec::new();
    for finding in findings {
        let text = Finding { host: None, ..finding.clone() }.to_string();
        let at = all.iter().position(|known| known.text == text).unwrap_or_else(|| {
            all.push(SharedFinding { hosts: Vec::new(), text, hints: Vec::new() });
            all.len() - 1
        });
        let SharedFinding { hosts, hints, .. } = &mut all[at];
        hosts.extend(finding.host.as_deref());
        hints.extend(finding.hint.as_deref().filter(|hint| !hints.contains(hint)));
    }
    all
}

/// Formats findings as lines. A finding shared by several hosts is one line that names them all.
pub fn lines(findings: &[Finding]) -> Vec<String> {
    shared(findings).iter().map(SharedFinding::line).collect()
}

/// Runs all checks on all hosts. Errors come first, then warnings; within each, hosts are in cluster file order.
///
/// Errors of the checks in `spec.preflight.ignore` become warnings. Leftovers of an interrupted kk run are not findings.
pub fn check(cluster: &Cluster, facts: &BTreeMap<String, Facts>, needs: &PreflightNeeds) -> Vec<Finding> {
    let looks: Vec<HostUnderCheck> = cluster
        .spec
        .hosts
        .iter()
        .filter_map(|host| Some(HostUnderCheck { cluster, host, facts: facts.get(&host.name)?, needs }))
        .collect();
    let mut findings = Vec::new();
    for look in &looks {
        if let Some(finding) = existing::of_others(look) {
            findings.push(finding);
            continue;
        }
        machine::check(look, &mut findings);
        kernel::check(look, &mut findings);
        platform::check(look, &mut findings);
        security::check(look, &mut findings);
        space::check(look, &mut findings);
        ports::check(look, &mut findings);
        existing::check(look, &mut findings);
        folders::check(look, &mut findings);
        commands::check(look, &mut findings);
        endpoint::check(look, &mut findings);
        latency::check(look, &mut findings);
    }
    identity::check(&looks, &mut findings);
    clearing::check(&looks, &mut findings);
    clocks::check(&looks, &mut findings);
    etcd::check(cluster, &looks, &mut findings);
    for finding in &mut findings {
        if cluster.spec.preflight.ignore.iter().any(|name| name == finding.check) {
            finding.severity = Severity::Warning;
        }
    }
    findings.extend(unknown_names(cluster));
    let place =
        |finding: &Finding| cluster.spec.hosts.iter().position(|host| Some(&host.name) == finding.host.as_ref());
    findings.sort_by_key(|finding| (finding.severity, place(finding)));
    findings
}

/// The tools of the operating system that a host must have, and those that it will need later.
pub fn tools(cluster: &Cluster, host: &Host, facts: &Facts) -> Vec<Tool> {
    let look = HostUnderCheck { cluster, host, facts, needs: &PreflightNeeds::default() };
    let mut tools = commands::tools(&look);
    tools.extend(commands::LATER.iter().filter(|_| look.is_node()));
    tools
}

/// Returns every tool that may have to be installed on a host, except those that `kk` needs to inspect a host at all.
pub fn all_tools() -> Vec<Tool> {
    let own = commands::NODES.iter().chain(commands::LATER).copied();
    own.chain(concerns::all().flat_map(|concern| concern.commands.iter().copied()))
        .chain(packages::USEFUL.iter().copied())
        .collect()
}

fn unknown_names(cluster: &Cluster) -> Vec<Finding> {
    let known = |name: &str| CHECKS.iter().any(|(check, _)| *check == name);
    let names = cluster.spec.preflight.ignore.iter().filter(|name| !known(name));
    names
        .map(|name| {
            let near = nearest(name, CHECKS.iter().map(|(check, _)| *check));
            let all: Vec<&str> = CHECKS.iter().map(|(check, _)| *check).collect();
            Finding {
                host: None,
                check: "ignore",
                severity: Severity::Error,
                message: format!("spec.preflight.ignore names the check {name:?}, which does not exist"),
                hint: Some(match near {
                    Some(near) => format!("did you mean \"{near}\"?"),
                    None => format!("the checks are {}", all.join(", ")),
                }),
            }
        })
        .collect()
}

/// One host, with everything that the checks need.
struct HostUnderCheck<'a> {
    cluster: &'a Cluster,
    host: &'a Host,
    facts: &'a Facts,
    needs: &'a PreflightNeeds,
}

impl HostUnderCheck<'_> {
    fn is_control_plane(&self) -> bool {
        self.cluster.has_role(&self.host.name, Role::ControlPlane)
    }

    fn is_node(&self) -> bool {
        self.cluster.has_node(&self.host.name)
    }

    fn runs_etcd(&self) -> bool {
        self.cluster.has_role(&self.host.name, Role::Etcd)
    }

    /// The minor version of Kubernetes, 35 in `v1.35.4`.
    fn minor(&self) -> Option<u32> {
        let version = self.cluster.spec.kubernetes.version.trim_start_matches('v');
        version.split('.').nth(1).and_then(|minor| minor.parse().ok())
    }

    /// Returns a boolean of the kubelet's configuration, if the cluster file sets it.
    fn kubelet_switch(&self, key: &str) -> Option<bool> {
        self.cluster.spec.kubernetes.kubelet_configuration.get(key).and_then(serde_json::Value::as_bool)
    }

    fn error(&self, check: &'static str, message: impl Into<String>, hint: impl Into<String>) -> Finding {
        self.finding(check, Severity::Error, message, hint)
    }

    /// Returns an error, or only a warning if the host is already a node, since it has worked so far.
    fn error_if_new(&self, check: &'static str, message: impl Into<String>, hint: impl Into<String>) -> Finding {
        self.finding(check, if self.facts.joined { Severity::Warning } else { Severity::Error }, message, hint)
    }

    fn warning(&self, check: &'static str, message: impl Into<String>, hint: impl Into<String>) -> Finding {
        self.finding(check, Severity::Warning, message, hint)
    }

    fn finding(
        &self,
        check: &'static str,
        severity: Severity,
        message: impl Into<String>,
        hint: impl Into<String>,
    ) -> Finding {
        let hint = hint.into();
        Finding {
            host: Some(self.host.name.clone()),
            check,
            severity,
            message: message.into(),
            hint: (!hint.is_empty()).then_some(hint),
        }
    }
}
