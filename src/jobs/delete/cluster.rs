//! `kk delete cluster`: back to bare hosts.

use std::path::PathBuf;

use super::leaving;
use crate::cluster::{Cluster, Role};
use crate::error::JobError;
use crate::event::Events;
use crate::files;
use crate::language::Language;
use crate::plan;
use crate::run::{Command, RunSummary};
use crate::site::{AllowedHosts, ChangeOptions, Claim, Site};

const COMMAND: Command = Command::DeleteCluster;

/// What the command was asked to do.
pub struct DeleteClusterOptions {
    pub cluster_file: PathBuf,
    /// The registry too.
    pub all: bool,
    /// The directory that the cluster was made from is lost.
    pub site_lost: bool,
    pub change: ChangeOptions,
}

/// What came of it.
pub struct DeleteClusterOutcome {
    /// `None` after a dry run.
    pub run: Option<RunSummary>,
    /// The plan of a dry run.
    pub text: String,
}

/// Says what will go, asks, removes.
pub async fn run(options: DeleteClusterOptions, events: Events) -> Result<DeleteClusterOutcome, JobError> {
    let cluster = files::cluster(&options.cluster_file)?;
    let change = &options.change;
    // Asked before anything is made here or anybody is connected to.
    if change.intent.changes_hosts() {
        change.agree(&warning(&cluster, options.all))?;
    }
    let site = Site::open(&cluster)?;
    let lock = site.lock(COMMAND)?;
    let hosts = site.connect(&cluster, &change.connect, &events).await?;
    // Nothing is planned from them; but what an earlier run has left at work would make again what is removed here.
    let whose = if options.site_lost { AllowedHosts::OfLostSite } else { AllowedHosts::Own };
    let connected = Claim { whose, ..Claim::of(&cluster, change) }.take(site, lock, hosts, &events).await?;
    let plan = plan::remove(&cluster, options.all);
    let changes = connected.would_change(&plan);
    if let Some(text) = change.shown(COMMAND, &cluster, &[&plan], None, changes).await? {
        return Ok(DeleteClusterOutcome { run: None, text });
    }
    let run = connected.run(COMMAND).execute(&plan).await?;
    leaving::tell_remains(&cluster, &Vec::from_iter(&cluster.spec.hosts), options.all, &connected.hosts, &events).await;
    connected.site.forget_kubeconfig()?;
    connected.site.abandon_rotation()?;
    Ok(DeleteClusterOutcome { run: Some(run), text: String::new() })
}

/// What will be lost, by name.
fn warning(cluster: &Cluster, all: bool) -> String {
    let names =
        |hosts: Vec<&crate::cluster::Host>| hosts.iter().map(|host| host.name.as_str()).collect::<Vec<_>>().join(", ");
    if Language::spoken() == Language::Chinese {
        let (backups, members) = (&cluster.spec.etcd.backup_dir, names(cluster.hosts_of(Role::Etcd)));
        let rest = match all {
            true => format!(
                "  {members} 上 {backups} 里的 etcd 快照\n  {} 上的镜像仓库及其全部镜像\n",
                names(cluster.hosts_of(Role::Registry))
            ),
            false => format!("{members} 上 {backups} 里的 etcd 快照会保留。\n"),
        };
        return format!(
            "将彻底删除集群 {}：\n  {} 上的 Kubernetes、containerd 和全部 Pod\n  {members} 上的 etcd 及其全部数据\n{rest}确定删除吗？",
            cluster.name,
            names(cluster.nodes())
        );
    }
    let mut text = format!(
        "This removes cluster {} permanently:\n  Kubernetes, containerd and every pod on {}\n  etcd with all its data on {}\n",
        cluster.name,
        names(cluster.nodes()),
        names(cluster.hosts_of(Role::Etcd)),
    );
    let (backups, members) = (&cluster.spec.etcd.backup_dir, names(cluster.hosts_of(Role::Etcd)));
    if all {
        text.push_str(&format!("  the snapshots of etcd in {backups} on {members}\n"));
        text.push_str(&format!("  the registry with all its images on {}\n", names(cluster.hosts_of(Role::Registry))));
    }
    if !all {
        text.push_str(&format!("Snapshots of etcd stay in {backups} on {members}.\n"));
    }
    text.push_str("Delete it?");
    text
}
