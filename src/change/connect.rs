//! Locks a site and connects to its hosts: they belong to its cluster, and no other run changes them meanwhile.

use std::collections::BTreeMap;
use std::sync::Arc;

use super::Driver;
use crate::cluster::{Cluster, Host};
use crate::error::{JobError, Kind};
use crate::host::Machine;
use crate::host::local::LocalShell;
use crate::host::part::script::RecordPaths;
use crate::plan::ownership::{Stranger, of_another_cluster};
use crate::run::{Command, Leases, SiteLock};
use crate::site::{ConnectOptions, Connected, FailedHosts, Hosts, Site, facts, leases};

/// The hosts that a command needs.
pub enum Reach<'a> {
    All,
    /// All, at addresses that have changed.
    Moved,
    Only(Vec<&'a Host>),
    /// Those that answer, for work that one control plane does for all.
    AnyOf(Vec<&'a Host>),
    /// Those of these that answer, without leases: the command does not disturb other runs.
    Shared(Vec<&'a Host>),
}

/// The hosts that a command may work on, besides bare ones.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AllowedHosts {
    /// Those of the cluster that was made from this site's directory.
    Own,
    /// Also those of a cluster that kk did not make. The preflight checks report them.
    OwnAndChecked,
    /// Those of any one cluster with this name, whose site directory is lost.
    OfLostSite,
}

/// A site that no other run can use.
pub struct LockedSite<'a> {
    driver: &'a Driver,
    command: Command,
    pub site: Site,
    lock: SiteLock,
}

impl Driver {
    /// Checks the signature of the plan, locks the site, connects to the hosts and takes their leases.
    pub async fn connect(
        &self,
        command: Command,
        cluster: &Cluster,
        site: Site,
        reach: Reach<'_>,
    ) -> Result<Connected, JobError> {
        self.lock(command, cluster, site)?.connect(cluster, reach, AllowedHosts::Own).await
    }

    /// The first half of [`Self::connect`], for a job that reads the site's directory in between.
    pub fn lock(&self, command: Command, cluster: &Cluster, site: Site) -> Result<LockedSite<'_>, JobError> {
        if command.needs_signature() {
            self.require_signature(cluster)?;
        }
        Ok(LockedSite { driver: self, command, lock: site.lock(command)?, site })
    }
}

impl LockedSite<'_> {
    /// Fails if a host cannot be reached, is leased by another run, or belongs to another cluster.
    pub async fn connect(
        self,
        cluster: &Cluster,
        reach: Reach<'_>,
        allowed: AllowedHosts,
    ) -> Result<Connected, JobError> {
        let (driver, holder) = (self.driver, self.lock.holder().clone());
        let mut connected = Connected {
            command: self.command,
            cluster: cluster.name.clone(),
            site: self.site,
            hosts: Hosts::new(),
            unreached: BTreeMap::new(),
            facts: BTreeMap::new(),
            left_out: FailedHosts::default(),
            connect: driver.connect.clone(),
            events: driver.events.clone(),
            places: RecordPaths::default(),
            leases: Leases::none(&Hosts::new()),
            _lock: self.lock,
        };
        let Connected { site, hosts, unreached, facts, left_out, events, places, leases, .. } = &mut connected;
        if cluster.is_of_kubeconfig() {
            // The user may be able to write nowhere but in the site's directory.
            let directory = |name: &str| site.folder().join(name).display().to_string();
            *places = RecordPaths { state: directory("state"), run: directory("run"), ..RecordPaths::default() };
            *hosts = on_this_machine(cluster);
            *leases = Leases::none(hosts);
            return Ok(connected);
        }
        let wanted = match &reach {
            Reach::All | Reach::Moved => cluster.spec.hosts.iter().collect(),
            Reach::Only(hosts) | Reach::AnyOf(hosts) | Reach::Shared(hosts) => hosts.clone(),
        };
        let options = ConnectOptions { moved: matches!(reach, Reach::Moved), ..driver.connect.clone() };
        if let Reach::Shared(_) = reach {
            (*hosts, *unreached) = site.reach(cluster, &wanted, &options).await?;
            (*facts, *leases) = (leases::ask(hosts, "").await.0, Leases::none(hosts));
        } else {
            let any = matches!(reach, Reach::AnyOf(_));
            *left_out =
                if any { FailedHosts::any_host(cluster) } else { FailedHosts::of(cluster, driver.skip_failed_hosts) };
            *hosts = site.connect_without(cluster, &wanted, &options, left_out, events).await?;
            *leases = if driver.may_change() { Leases::on(hosts, &holder) } else { Leases::none(hosts) };
            *facts = facts::of(hosts, left_out, leases, events).await?;
            if any {
                left_out.skip_no_more();
            }
        }
        let mut strangers = match allowed {
            AllowedHosts::OfLostSite => of_another_cluster(&cluster.name, facts),
            AllowedHosts::Own | AllowedHosts::OwnAndChecked => site.owner(cluster)?.strangers(facts),
        };
        let is_of_kk = |host: &str| facts.get(host).is_some_and(|facts| facts.kk || facts.belongs.site.is_some());
        strangers.retain(|stranger| allowed != AllowedHosts::OwnAndChecked || is_of_kk(&stranger.host));
        refuse_strangers(cluster, &strangers)?;
        Ok(connected)
    }
}

/// A local shell for each host of a cluster that is known by its kubeconfig.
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
