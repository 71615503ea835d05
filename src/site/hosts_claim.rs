//! The hosts of a run: they belong to the site's cluster, and nobody else changes them meanwhile.

use std::collections::BTreeMap;
use std::io;
use std::sync::Arc;

use super::change::ChangeOptions;
use super::connect::Connected;
use super::skipped_hosts::FailedHosts;
use super::{ConnectOptions, Hosts, Site, facts, leases, no_keys, store};
use crate::cluster::Cluster;
use crate::disk::{self, DocumentKind};
use crate::error::{JobError, Kind};
use crate::event::Events;
use crate::host::Machine;
use crate::host::local::LocalShell;
use crate::host::part::script::RecordPaths;
use crate::install::certs::{ServiceAccount, fingerprints};
use crate::plan::ownership::{SiteIdentity, Stranger, of_another_cluster};
use crate::run::{Leases, SiteLock};

/// Certificates of the authorities of Kubernetes and etcd that hosts may trust, also amid a rotation.
const AUTHORITIES: [&str; 6] = [
    "kubernetes-ca.crt",
    "kubernetes-ca.successor.crt",
    "kubernetes-ca.previous.crt",
    "etcd-ca.crt",
    "etcd-ca.successor.crt",
    "etcd-ca.previous.crt",
];

/// Whose hosts are claimed, and for what.
pub struct Claim<'a> {
    pub cluster: &'a Cluster,
    pub change: &'a ChangeOptions,
    pub whose: AllowedHosts,
    /// Hosts that the command does without, or may do without.
    pub left_out: FailedHosts,
}

/// Whose hosts a command may work on, beside bare ones.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AllowedHosts {
    /// Those of the cluster that was made from this site's directory.
    Own,
    /// Those of the cluster that was made from this site's directory. Of clusters that kk did not make, the checks before an installation tell.
    OwnAndChecked,
    /// Those of one cluster of the cluster file's name: the user says that the directory it was made from is lost.
    OfLostSite,
}

impl<'a> Claim<'a> {
    /// Of all hosts of the site's own cluster.
    pub fn of(cluster: &'a Cluster, change: &'a ChangeOptions) -> Self {
        Self { cluster, change, whose: AllowedHosts::Own, left_out: FailedHosts::default() }
    }

    /// Facts and leases of these hosts, in one round trip; see [`facts::of`].
    ///
    /// # Errors
    /// Another run is at work on one of them, or it belongs to another cluster. No host was changed.
    pub async fn take(
        self,
        site: Site,
        lock: SiteLock,
        mut hosts: Hosts,
        events: &Events,
    ) -> Result<Connected, JobError> {
        let mut left_out = self.left_out;
        let mut leases = match self.change.intent.changes_hosts() {
            true => Leases::on(&hosts, lock.holder()),
            false => Leases::none(&hosts),
        };
        let facts = facts::of(&mut hosts, &mut left_out, &mut leases, events).await?;
        let mut strangers = match self.whose {
            AllowedHosts::OfLostSite => of_another_cluster(&self.cluster.name, &facts),
            AllowedHosts::Own | AllowedHosts::OwnAndChecked => site.owner(self.cluster)?.strangers(&facts),
        };
        let kks = |host: &str| facts.get(host).is_some_and(|facts| facts.kk || facts.belongs.site.is_some());
        strangers.retain(|stranger| self.whose != AllowedHosts::OwnAndChecked || kks(&stranger.host));
        refuse_strangers(self.cluster, &strangers)?;
        let (connect, events, places) = (self.change.connect.clone(), events.clone(), RecordPaths::default());
        Ok(Connected { site, hosts, facts, left_out, connect, events, places, leases, _lock: lock })
    }
}

impl Site {
    /// What hosts of the site's cluster are told by.
    pub fn owner(&self, cluster: &Cluster) -> Result<SiteIdentity, JobError> {
        let mut owner = SiteIdentity {
            cluster: cluster.name.clone(),
            site: ServiceAccount::kept_id(&store::SecretFolder(self.keys_folder())).map_err(no_keys)?,
            ..SiteIdentity::default()
        };
        for name in AUTHORITIES {
            match disk::read_text(&self.keys_folder().join(name), DocumentKind::Certificates) {
                Ok(text) => owner.authorities.extend(fingerprints(&text)),
                Err(error) if error.kind() == io::ErrorKind::NotFound => {}
                Err(source) => return Err(JobError::internal(format!("cannot read the site's {name}"), source)),
            }
        }
        Ok(owner)
    }
}

/// The hosts of the site's own cluster that answer, for what one control plane does for all.
pub async fn who_answers(
    cluster: &Cluster,
    site: Site,
    lock: SiteLock,
    change: &ChangeOptions,
    events: &Events,
) -> Result<Connected, JobError> {
    let (mut left_out, all) = (FailedHosts::any_host(cluster), Vec::from_iter(&cluster.spec.hosts));
    let hosts = site.connect_without(cluster, &all, &change.connect, &mut left_out, events).await?;
    let claim = Claim { cluster, change, whose: AllowedHosts::Own, left_out };
    let mut connected = claim.take(site, lock, hosts, events).await?;
    connected.left_out.skip_no_more();
    Ok(connected)
}

/// Hosts of the site's own cluster for a run that disturbs nobody who is at work on them: it takes no leases.
pub async fn beside_others(
    cluster: &Cluster,
    site: Site,
    lock: SiteLock,
    hosts: Hosts,
    connect: ConnectOptions,
    events: Events,
) -> Result<Connected, JobError> {
    let (facts, _) = leases::ask(&hosts, "").await;
    refuse_strangers(cluster, &site.owner(cluster)?.strangers(&facts))?;
    let (left_out, leases, places) = (FailedHosts::default(), Leases::none(&hosts), RecordPaths::default());
    Ok(Connected { site, hosts, facts, left_out, connect, events, places, leases, _lock: lock })
}

/// This machine, for a cluster that is known by a kubeconfig. Whoever runs `kk` may write nowhere but in the site's directory, so the records of
/// what is at work are there too.
pub fn this_machine(
    cluster: &Cluster,
    site: Site,
    lock: SiteLock,
    change: &ChangeOptions,
    events: &Events,
) -> Connected {
    let folder = |name: &str| site.folder().join(name).display().to_string();
    let places = RecordPaths { state: folder("state"), run: folder("run"), ..RecordPaths::default() };
    let hosts = on_this_machine(cluster);
    let (facts, left_out, leases) = (BTreeMap::new(), FailedHosts::default(), Leases::none(&hosts));
    let (connect, events) = (change.connect.clone(), events.clone());
    Connected { site, hosts, facts, left_out, connect, events, places, leases, _lock: lock }
}

/// The shell of this machine for each host of such a cluster.
pub fn on_this_machine(cluster: &Cluster) -> Hosts {
    let shell = |name: &String| (name.clone(), Arc::new(LocalShell::new(name)) as Arc<dyn Machine>);
    cluster.spec.hosts.iter().map(|host| shell(&host.name)).collect()
}

/// Ends a command that was about to work on hosts of another cluster.
fn refuse_strangers(cluster: &Cluster, strangers: &[Stranger]) -> Result<(), JobError> {
    if strangers.is_empty() {
        return Ok(());
    }
    let message = format!(
        "hosts in {} do not belong to the cluster {} of this directory; no host was changed",
        cluster.path.display(),
        cluster.name
    );
    let error = JobError::new(Kind::Preflight, message).details(strangers.iter().map(ToString::to_string));
    let same_name = strangers.iter().any(|stranger| stranger.cluster.as_ref().is_none_or(|name| *name == cluster.name));
    let error = error.hint("check the hosts and their addresses in the cluster file");
    if !same_name {
        return Err(error);
    }
    Err(error
        .hint(format!(
            "if they are correct, the cluster was made from another directory: work there, or copy its .kk/{} beside this \
             cluster file",
            cluster.name
        ))
        .hint("if that directory is lost permanently, kk delete cluster --site-lost removes the cluster from the hosts"))
}
