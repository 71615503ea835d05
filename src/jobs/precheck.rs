//! `kk precheck`: checks that hosts meet the cluster file's requirements, without a bundle. Changes nothing.

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;
use std::time::Duration;

use serde::Serialize;

use crate::cluster::{Cluster, Role};
use crate::error::{JobError, Kind};
use crate::event::Events;
use crate::files;
use crate::host::facts::Facts;
use crate::host::{Script, quote};
use crate::install::etcd::DATA;
use crate::plan::InstallExtent;
use crate::plan::preflight::{self, Finding, PreflightNeeds, Severity};
use crate::site::{ConnectOptions, Hosts, Site, facts, leases, reason, supplied_certificates};

pub struct PrecheckOptions {
    pub cluster_file: PathBuf,
    pub connect: ConnectOptions,
}

/// The result of `kk precheck`.
#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Precheck {
    pub cluster: String,
    pub hosts: Vec<HostCheck>,
    /// Errors first.
    pub findings: Vec<Finding>,
}

/// One host of the cluster file.
#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct HostCheck {
    pub name: String,
    pub roles: Vec<String>,
    /// Why the host's facts could not be read.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub trouble: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub facts: Option<Facts>,
    /// The entries of [`PROGRAMS`] that are installed.
    pub programs: BTreeSet<String>,
}

/// The binaries that KubeKey checks for. A missing required binary is a finding regardless of this list.
pub const PROGRAMS: [&str; 13] = [
    "sudo",
    "curl",
    "openssl",
    "ebtables",
    "socat",
    "ipset",
    "ipvsadm",
    "conntrack",
    "chronyd",
    "docker",
    "containerd",
    "showmount",
    "rbd",
];

/// Timeout for the 200 test writes.
const LIMIT: Duration = Duration::from_secs(60);
/// Number of synchronous test writes, each the average size of a write to etcd's log.
const WRITES: u32 = 200;

/// Inspects all reachable hosts, and runs the checks that need no bundle.
pub async fn run(options: &PrecheckOptions, events: &Events) -> Result<Precheck, JobError> {
    let cluster = files::cluster_to_install(&options.cluster_file)?;
    supplied_certificates::refuse_unfit(&cluster)?;
    let site = Site::open(&cluster)?;
    let (hosts, unreachable) = site.reach_all(&cluster, &options.connect, events).await?;
    let (mut known, failures) = leases::ask(&hosts, "").await;
    let mut troubles: BTreeMap<String, String> = BTreeMap::new();
    let folders = facts::look_into_folders(InstallExtent::Cluster, &cluster, &hosts, &mut known).await;
    for (host, error) in unreachable.into_iter().chain(failures).chain(folders) {
        troubles.insert(host.clone(), reason(&host, &error));
    }
    let mut programs = look_further(&cluster, &hosts, &mut known).await;
    let findings = preflight::check(&cluster, &known, &PreflightNeeds::default());
    let hosts = cluster.spec.hosts.iter().map(|host| HostCheck {
        name: host.name.clone(),
        roles: cluster.roles_of(&host.name).into_iter().map(str::to_owned).collect(),
        trouble: troubles.remove(&host.name),
        facts: known.remove(&host.name),
        programs: programs.remove(&host.name).unwrap_or_default(),
    });
    Ok(Precheck { hosts: hosts.collect(), cluster: cluster.name.clone(), findings })
}

/// Finds the installed binaries and measures the latency of etcd's disk. Both stay empty for a host that does not respond.
async fn look_further(
    cluster: &Cluster,
    hosts: &Hosts,
    known: &mut BTreeMap<String, Facts>,
) -> BTreeMap<String, BTreeSet<String>> {
    let asked = hosts.iter().map(|(host, machine)| {
        let folder = cluster.has_role(host, Role::Etcd).then(|| (DATA.path)(cluster));
        let script = Script::calling(&script(folder), LIMIT);
        async move { (host, machine.run(&script).await) }
    });
    let mut programs = BTreeMap::new();
    for (host, answer) in futures::future::join_all(asked).await {
        let Ok(output) = answer else { continue };
        if let Some(facts) = known.get_mut(host) {
            facts.sync_seconds = seconds_of_dd(&output.stdout).map(|seconds| seconds / f64::from(WRITES));
        }
        let there = |name: &&str| output.stdout.lines().any(|line| line.strip_prefix("program ") == Some(name));
        programs
            .insert(host.clone(), PROGRAMS.iter().filter(|name| there(name)).map(|name| (*name).to_owned()).collect());
    }
    programs
}

/// Returns a script that lists the binaries, then writes and removes a small file in this directory or its nearest existing ancestor.
fn script(folder: Option<&str>) -> String {
    let programs = PROGRAMS.join(" ");
    let mut text =
        format!("for name in {programs}; do command -v $name >/dev/null 2>&1 && echo \"program $name\"; done\n");
    if let Some(folder) = folder {
        text.push_str(&format!(
            "folder={}\nwhile [ ! -d \"$folder\" ]; do folder=$(dirname \"$folder\"); done\n\
             file=$(mktemp \"$folder/.kk-precheck.XXXXXX\") || exit 0\ntrap 'rm -f \"$file\"' EXIT\n\
             dd if=/dev/zero of=\"$file\" bs=2300 count={WRITES} oflag=dsync 2>&1\n",
            quote(folder)
        ));
    }
    text
}

/// Parses the seconds from `460000 bytes (460 kB, 449 KiB) copied, 0.123 s, 3.7 MB/s`.
fn seconds_of_dd(output: &str) -> Option<f64> {
    output.lines().find_map(|line| line.split_once(" copied, ")?.1.split_whitespace().next()?.parse().ok())
}

/// Turns a failed precheck into an error, so that a calling script stops.
pub fn verdict(found: &Precheck) -> Result<(), JobError> {
    let troubles = found.hosts.iter().filter(|host| host.trouble.is_some()).count();
    let errors = found.findings.iter().filter(|finding| finding.severity == Severity::Error).count();
    match (errors, troubles) {
        (0, 0) => Ok(()),
        (0, count) => Err(JobError::new(Kind::Host, format!("{count} hosts cannot be checked"))),
        (errors, _) => Err(JobError::new(Kind::Preflight, format!("{errors} checks failed"))
            .hint("kk create cluster refuses such hosts; spec.preflight.ignore: [NAME] turns a check into a warning")),
    }
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use super::*;
    use crate::host::Machine;
    use crate::host::local::LocalShell;

    #[tokio::test]
    async fn a_host_tells_its_programs_and_how_quick_its_disk_is() {
        let folder = tempfile::tempdir().unwrap();
        let mut cluster = crate::plan::tests::cluster();
        let host = cluster.etcd_hosts()[0].name.clone();
        cluster.spec.etcd.data_dir = folder.path().join("not/yet").display().to_string();
        let hosts = Hosts::from([(host.clone(), Arc::new(LocalShell::new(&host)) as Arc<dyn Machine>)]);
        let mut known = BTreeMap::from([(host.clone(), Facts::default())]);
        let programs = look_further(&cluster, &hosts, &mut known).await;
        let seconds = known[&host].sync_seconds.unwrap();
        assert!(seconds > 0.0 && seconds < 1.0, "{seconds}");
        assert!(programs[&host].iter().all(|name| PROGRAMS.contains(&name.as_str())));
        assert_eq!(std::fs::read_dir(folder.path()).unwrap().count(), 0, "nothing stays");
    }

    #[test]
    fn what_dd_says_is_read() {
        let busybox = "200+0 records out\n460000 bytes (449.2KB) copied, 0.412000 seconds, 1.4MB/s\n";
        assert_eq!(seconds_of_dd(busybox), Some(0.412));
        assert_eq!(seconds_of_dd("dd: invalid output flag"), None);
    }
}
