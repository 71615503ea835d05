//! Access to an application's cluster: through the control planes if `kk` installed it, otherwise through a kubeconfig.

use std::path::PathBuf;

use crate::change::{Driver, Reach, on_this_machine};
use crate::cluster::Cluster;
use crate::error::{JobError, Kind};
use crate::event::Events;
use crate::install::release::{HelmHome, Tools};
use crate::jobs::bundle::acceptance::Demand;
use crate::jobs::other_cluster::{self, ClientPrograms, WhichCluster};
use crate::kube::{Application, Kubectl, Snapshot};
use crate::ledger::{Failure, Ledger, Observed};
use crate::run::Command;
use crate::site::{ConnectOptions, Connected, Hosts, Site};

/// The hosts on which kubectl can run.
#[derive(Clone, Copy)]
pub struct Api<'a> {
    pub cluster: &'a Cluster,
    pub hosts: &'a Hosts,
    pub tools: &'a Tools,
}

/// The state of an application that planning needs.
pub struct Opened {
    pub application: Application,
    pub ledger: Ledger,
    /// False if the cluster has no trace of it.
    pub exists: bool,
    pub observed: Observed,
    pub snapshot: Snapshot,
}

impl Api<'_> {
    /// Runs a query on each host in turn, and returns the first successful result.
    pub async fn ask<T>(
        self,
        namespace: &str,
        ask: impl AsyncFn(Kubectl) -> Result<T, Failure>,
    ) -> Result<T, JobError> {
        let mut said = Vec::new();
        for host in self.cluster.control_planes() {
            let Some(machine) = self.hosts.get(&host.name) else { continue };
            match ask(Kubectl::new(machine.clone(), self.tools.clone(), namespace)).await {
                Ok(answer) => return Ok(answer),
                Err(failure) if failure.hint.is_some() => return Err(failure.into()),
                Err(failure) => said.push(format!("{}: {failure}", host.name)),
            }
        }
        let error = JobError::new(Kind::Host, "the applications of the cluster cannot be read").details(said);
        Err(error.hint(match self.cluster.is_of_kubeconfig() {
            true => "the account of the kubeconfig needs the ClusterRole admin in the application's namespace",
            false => "kk status shows whether the API answers",
        }))
    }

    /// Reads an application's ledger.
    pub async fn load(self, name: &str, events: &Events) -> Result<(Application, Option<Ledger>), JobError> {
        self.ask(name, async |kubectl| Application::load(kubectl, events.clone()).await).await
    }

    /// Reads an application's ledger, and brings it up to date with what the cluster reports.
    pub async fn open(self, name: &str, events: &Events) -> Result<Opened, JobError> {
        let (mut application, ledger) = self.load(name, events).await?;
        application.kubectl.be_patient();
        let (exists, mut ledger) = (ledger.is_some(), ledger.unwrap_or_default());
        let (observed, snapshot) = application.observed(&ledger).await?;
        ledger.reconcile(&observed);
        Ok(Opened { application, ledger, exists, observed, snapshot })
    }
}

/// A cluster whose site this run has locked.
pub struct ReachedCluster {
    pub cluster: Cluster,
    pub connected: Connected,
    pub tools: Tools,
}

impl ReachedCluster {
    /// Connects for a change that needs no bundle.
    pub async fn to_change(driver: &Driver, which: &WhichCluster, command: Command) -> Result<Self, JobError> {
        let cluster = which.read()?;
        let site = if cluster.is_of_kubeconfig() { Site::open(&cluster)? } else { Site::of_cluster(&cluster)? };
        let connected =
            driver.connect(command, &cluster, site, Reach::AnyOf(cluster.spec.hosts.iter().collect())).await?;
        let find = if command == Command::AppBackup { ClientPrograms::to_look } else { ClientPrograms::find };
        let tools = match which {
            WhichCluster::File(_) => Tools::on_control_plane(HelmHome::Applications),
            WhichCluster::Kubeconfig(_) => other_cluster::tools(&cluster, &connected.site, &find(&connected.site)?)?,
        };
        Ok(Self { cluster, connected, tools })
    }

    /// Connects for a read-only backup, without locking others out of the hosts.
    pub async fn to_read(driver: &Driver, cluster: Cluster) -> Result<Self, JobError> {
        let reach = Reach::Shared(cluster.control_planes());
        let connected = driver.connect(Command::AppBackup, &cluster, Site::of_cluster(&cluster)?, reach).await?;
        Ok(Self { cluster, connected, tools: Tools::on_control_plane(HelmHome::Applications) })
    }

    pub fn api(&self) -> Api<'_> {
        Api { cluster: &self.cluster, hosts: &self.connected.hosts, tools: &self.tools }
    }

    /// Opens an application that must exist, with the bundles that the site has recorded for it.
    pub async fn open(&self, name: &str) -> Result<Opened, JobError> {
        let mut opened = self.api().open(name, &self.connected.events).await?;
        self.connected.site.add_bundles(name, &mut opened.ledger)?;
        if opened.exists { Ok(opened) } else { Err(super::not_there(name)) }
    }
}

/// A read-only connection to a cluster.
pub struct Seen {
    pub cluster: Cluster,
    pub site: Site,
    pub hosts: Hosts,
    tools: Tools,
}

impl Seen {
    /// Connects without changing anything.
    pub async fn by(which: &WhichCluster, connect: &ConnectOptions) -> Result<Self, JobError> {
        let cluster = which.read()?;
        let (site, hosts, tools) = match which {
            WhichCluster::File(_) => {
                let site = Site::of_cluster(&cluster)?;
                let mut wanted = cluster.control_planes();
                wanted.extend(
                    cluster
                        .host(&cluster.spec.backups.host)
                        .filter(|host| wanted.iter().all(|one| one.name != host.name)),
                );
                let (hosts, _) = site.reach(&cluster, &wanted, connect).await?;
                (site, hosts, Tools::on_control_plane(HelmHome::Applications))
            }
            WhichCluster::Kubeconfig(_) => {
                let site = Site::open(&cluster)?;
                let tools = other_cluster::tools(&cluster, &site, &ClientPrograms::to_look(&site)?)?;
                (site, on_this_machine(&cluster), tools)
            }
        };
        Ok(Self { cluster, site, hosts, tools })
    }

    pub fn api(&self) -> Api<'_> {
        Api { cluster: &self.cluster, hosts: &self.hosts, tools: &self.tools }
    }
}

/// Returns the requirements on the application's bundle, from the cluster file or from the given keys.
pub fn demand(which: &WhichCluster, cluster: &Cluster, keys: &[PathBuf], events: &Events) -> Result<Demand, JobError> {
    match which {
        // The ledger decides whether an application's bundle is older.
        WhichCluster::File(_) => Demand::of_site(cluster, true, events),
        WhichCluster::Kubeconfig(_) => Demand::of_named_keys(cluster, keys, events),
    }
}
