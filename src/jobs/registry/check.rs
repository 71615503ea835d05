//! `kk registry check`: whether nodes get every image of the installed bundle whole. Changes nothing.

use std::path::PathBuf;

use serde::Serialize;

use super::reach::{TunnelFailure, open_tunnel};
use super::tasks::network;
use crate::bundle::inventory::Inventory;
use crate::cluster::Cluster;
use crate::digest::Digest;
use crate::error::{JobError, Kind};
use crate::files;
use crate::image::image_flaws::{Flaw, FlawSearch};
use crate::image::{ImagePush, RegistryClient};
use crate::install::registry::{self, Instance, RegistryAddress};
use crate::site::{ConnectOptions, Hosts, Site};

/// What the command was asked to do.
pub struct RegistryCheckOptions {
    pub cluster_file: PathBuf,
    /// Read every byte, and compare digests.
    pub read: bool,
    pub connect: ConnectOptions,
}

/// Reads the file and the inventory that the hosts were installed from, and asks the registry.
pub async fn run(options: &RegistryCheckOptions) -> Result<RegistryFlaws, JobError> {
    let cluster = files::cluster(&options.cluster_file)?;
    let site = Site::of_cluster(&cluster)?;
    let inventory = installed(&cluster, &site)?;
    // A host behind a jump host is asked through its session; where there is none, the registry itself may answer.
    let (hosts, _) = site.reach(&cluster, &address(&cluster)?.hosts, &options.connect).await?;
    let (read, concurrency) = (options.read, options.connect.concurrency);
    let looking = FlawCheck { cluster: &cluster, site: &site, hosts: &hosts, inventory: &inventory, read, concurrency };
    looking.everywhere().await
}

/// The error of a command that has told what is wrong.
pub fn verdict(report: &RegistryFlaws, cluster_file: &std::path::Path) -> Result<(), JobError> {
    if report.faulty.is_empty() {
        return Ok(());
    }
    let message = format!("{} of {} images are incomplete in {}", report.faulty.len(), report.images, report.registry);
    Err(JobError::new(Kind::Degraded, message)
        .hint(format!("kk registry repair -f {} -a BUNDLE pushes what is missing", cluster_file.display())))
}

/// What was found.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct RegistryFlaws {
    /// As images name it.
    pub registry: String,
    /// How many were looked at.
    pub images: usize,
    /// Those that a node does not get whole, in the inventory's order.
    pub faulty: Vec<FaultyImage>,
}

/// An image with flaws.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct FaultyImage {
    /// The host of the cluster on which the registry has it so; `None` for a registry of the site's own.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub host: Option<String>,
    pub image: String,
    pub flaws: Vec<Flaw>,
}

/// Where the registry is, and whose: an error where the cluster file names none.
pub(super) fn address(cluster: &Cluster) -> Result<RegistryAddress<'_>, JobError> {
    RegistryAddress::of(cluster).ok_or_else(|| {
        JobError::new(Kind::File, format!("{} names no registry", cluster.path.display()))
            .hint("name one in spec.registry.privateRegistry, or give a host the role registry")
    })
}

/// The inventory of the bundle that the site runs.
pub(super) fn installed(cluster: &Cluster, site: &Site) -> Result<Inventory, JobError> {
    site.installed()?.ok_or_else(|| {
        JobError::new(Kind::File, format!("no bundle was installed from the directory of cluster {}", cluster.name))
            .hint("run it with the cluster file from which the cluster was installed")
    })
}

/// How the registry is held against an inventory.
pub(super) struct FlawCheck<'a> {
    pub cluster: &'a Cluster,
    pub site: &'a Site,
    pub hosts: &'a Hosts,
    pub inventory: &'a Inventory,
    /// Read every byte.
    pub read: bool,
    /// Images at once.
    pub concurrency: usize,
}

impl FlawCheck<'_> {
    /// The registry on each of its hosts, as nodes reach it and with the account that they have.
    pub fn instances(&self) -> Result<Vec<Instance>, JobError> {
        let Self { cluster, site, .. } = self;
        Ok(registry::instances_for_nodes(cluster, &site.registry_accounts(cluster)?, &site.keys(cluster)?))
    }

    /// What is wrong on any host.
    pub async fn everywhere(&self) -> Result<RegistryFlaws, JobError> {
        let mut faulty = Vec::new();
        for instance in self.instances()? {
            faulty.extend(
                self.at(instance).await.map_err(|error| network("cannot check the images of the registry", error))?,
            );
        }
        let registry = self.cluster.registry_name().unwrap_or_default();
        Ok(RegistryFlaws { registry, images: self.inventory.images.len(), faulty })
    }

    /// What is wrong on one host.
    pub async fn at(&self, instance: Instance) -> Result<Vec<FaultyImage>, TunnelFailure> {
        let mut wanted = Vec::new();
        for image in &self.inventory.images {
            let places = registry::places(self.cluster, &image.reference)?;
            wanted.extend(places.iter().map(|place| ImagePush::to(image, place)));
        }
        let size = |digest: &Digest| self.inventory.blob(digest).map(|blob| blob.size);
        let host = instance.host().map(str::to_owned);
        let Instance { mut access, runs_on } = instance;
        let _relay = open_tunnel(&mut access, runs_on.as_ref(), self.hosts).await?;
        let client = RegistryClient::new(&access)?;
        client.login().await?;
        let look = FlawSearch { client: &client, size: &size, read: self.read, concurrency: self.concurrency };
        let flaws = look.flaws(&wanted).await?;
        let with_flaws = wanted.iter().zip(flaws).filter(|(_, flaws)| !flaws.is_empty());
        let faulty = with_flaws.map(|(wanted, flaws)| {
            let image = wanted.image.reference.clone();
            FaultyImage { host: host.clone(), image, flaws }
        });
        Ok(faulty.collect())
    }
}
