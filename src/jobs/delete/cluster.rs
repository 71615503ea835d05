//! `kk delete cluster`: returns the hosts to their bare state.

use std::path::Path;

use super::leaving;
use crate::change::{AllowedHosts, Driver, Halt, Proposal, Question, Reach};
use crate::cluster::{Cluster, Role};
use crate::jobs::names;
use crate::run::Command;
use crate::site::Site;
use crate::{files, plan, say};

/// Removes the cluster from its hosts; with `all`, also the registry. `site_lost` means that the site directory it was created from is
/// lost.
pub async fn run(driver: &Driver, cluster_file: &Path, all: bool, site_lost: bool) -> Result<(), Halt> {
    let cluster = files::cluster(cluster_file)?;
    let question = driver.ask_first(question(&cluster, all))?;
    let allowed = if site_lost { AllowedHosts::OfLostSite } else { AllowedHosts::Own };
    let locked = driver.lock(Command::DeleteCluster, &cluster, Site::open(&cluster)?)?;
    let connected = locked.connect(&cluster, Reach::All, allowed).await?;
    let plan = plan::remove(&cluster, all);
    driver.run(&connected, Proposal::new([&plan], question)).await?;
    leaving::tell_remains(&cluster, &Vec::from_iter(&cluster.spec.hosts), all, &connected.hosts, &driver.events).await;
    connected.site.forget_kubeconfig()?;
    Ok(connected.site.abandon_rotation()?)
}

fn question(cluster: &Cluster, all: bool) -> Question {
    let (nodes, members) = (names(&cluster.nodes()), names(&cluster.hosts_of(Role::Etcd)));
    let (backups, registries) = (&cluster.spec.etcd.backup_dir, names(&cluster.hosts_of(Role::Registry)));
    let rest = match all {
        true => say!(
            "  the snapshots of etcd in {backups} on {members}\n  the registry with all its images on {registries}",
            backups,
            members,
            registries
        ),
        false => say!("Snapshots of etcd stay in {backups} on {members}.", backups, members),
    };
    Question::Required(say!(
        "This removes cluster {name} permanently:\n  Kubernetes, containerd and every pod on {nodes}\n  etcd with all its data on \
         {members}\n{rest}\nDelete it?",
        nodes,
        members,
        rest,
        name = cluster.name
    ))
}
