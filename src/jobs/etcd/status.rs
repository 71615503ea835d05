//! `kk etcd status`: the status of every member.

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::time::Duration;

use futures::future::join_all;

use super::cluster_with_etcd;
use crate::cluster::{Cluster, Role};
use crate::error::{JobError, Kind};
use crate::host::{Machine, MachineError, Script};
use crate::install::etcd::{self, EtcdStatus, Situation};
use crate::site::{ConnectOptions, Hosts, Site, reason};

/// Enough for four etcdctl queries of six seconds each, plus the preceding commands.
const PATIENCE: Duration = Duration::from_secs(60);

/// The options of `kk etcd status`.
pub struct EtcdStatusOptions {
    pub cluster_file: PathBuf,
    pub connect: ConnectOptions,
}

/// Reads the cluster file and queries the hosts with role etcd. Read-only; does not wait for another kk.
pub async fn run(options: &EtcdStatusOptions) -> Result<EtcdStatus, JobError> {
    let cluster = cluster_with_etcd(&options.cluster_file)?;
    let site = Site::open(&cluster)?;
    let (hosts, unreached) = site.reach(&cluster, &cluster.hosts_of(Role::Etcd), &options.connect).await?;
    Ok(look(&cluster, &hosts, &unreached).await)
}

/// Returns the status of every member. A host's connection error is reported as its member's problem.
pub async fn look(cluster: &Cluster, hosts: &Hosts, unreached: &BTreeMap<String, MachineError>) -> EtcdStatus {
    let asked = cluster.hosts_of(Role::Etcd).into_iter().map(|host| async move {
        let name = host.name.as_str();
        match (hosts.get(name), unreached.get(name)) {
            (Some(machine), _) => ask(cluster, name, machine.as_ref()).await,
            (None, Some(error)) => Situation::unseen(name, reason(name, error)),
            (None, None) => Situation::unseen(name, "it is not connected".into()),
        }
    });
    etcd::report(cluster, join_all(asked).await)
}

async fn ask(cluster: &Cluster, name: &str, machine: &dyn Machine) -> Situation {
    match machine.run(&Script::calling(&etcd::status_script(cluster), PATIENCE)).await {
        Ok(output) => etcd::read_member(name, &output.stdout),
        Err(error) => Situation::unseen(name, reason(name, &error)),
    }
}

/// Fails if the reported status is not healthy.
pub fn verdict(report: &EtcdStatus) -> Result<(), JobError> {
    if report.healthy {
        return Ok(());
    }
    let (all, sick) = (report.members.len(), report.members.iter().filter(|member| !member.healthy));
    let details: Vec<String> =
        sick.map(|member| format!("{}: {}", member.host, member.trouble.as_deref().unwrap_or("not healthy"))).collect();
    let mut error = JobError::new(Kind::Unwell, format!("{} of {all} etcd members are not healthy", details.len()));
    if 2 * details.len() > all {
        error =
            error.hint("etcd needs a quorum of healthy members; kk etcd restore restores all of them from a snapshot");
    }
    Err(error.details(details))
}
