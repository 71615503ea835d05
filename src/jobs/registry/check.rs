//! `kk registry check`: verifies that nodes can pull every image of the installed bundle intact. Changes nothing.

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

pub struct RegistryCheckOptions {
    pub cluster_file: PathBuf,
    /// Read every byte, and compare digests.
    pub read: bool,
    pub connect: ConnectOptions,
}

/// Reads the cluster file and the installed inventory, then queries the registry.
pub async fn run(options: &RegistryCheckOptions) -> Result<RegistryFlaws, JobError> {
    let cluster = files::cluster(&options.cluster_file)?;
    let site = Site::of_cluster(&cluster)?;
    let inventory = installed(&cluster, &site)?;
    // A host behind a jump host is queried through its SSH session. Without a session, the registry may still respond directly.
    let (hosts, _) = site.reach(&cluster, &address(&cluster)?.hosts, &options.connect).await?;
    let (read, concurrency) = (options.read, options.connect.concurrency);
    let looking = FlawCheck { cluster: &cluster, site: &site, hosts: &hosts, inventory: &inventory, read, concurrency };
    looking.everywhere().await
}

/// Turns faulty images into the command's error, after the details have been printed.
pub fn verdict(report: &RegistryFlaws, cluster_file: &std::path::Path) -> Result<(), JobError> {
    if report.faulty.is_empty() {
        return Ok(());
    }
    let message = format!("{} of {} images are incomplete in {}", report.faulty.len(), report.images, report.registry);
    Err(JobError::new(Kind::Degraded, message)
        .hint(format!("kk registry repair -f {} -a BUNDLE pushes what is missing", cluster_file.display())))
}

/// The result of a registry check.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct RegistryFlaws {
    /// The registry's name in image references.
    pub registry: String,
    /// Number of images checked.
    pub images: usize,
    /// Images that a node cannot pull intact, in inventory order.
    pub faulty: Vec<FaultyImage>,
}

/// A missing or damaged image.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct FaultyImage {
    /// The cluster host whose registry has the problem; `None` for an external registry.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub host: Option<String>,
    pub image: String,
    pub flaws: Vec<Flaw>,
}

/// Returns the registry's address and hosts. Fails if the cluster file names no registry.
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

/// Parameters for checking the registry against an inventory.
pub(super) struct FlawCheck<'a> {
    pub cluster: &'a Cluster,
    pub site: &'a Site,
    pub hosts: &'a Hosts,
    pub inventory: &'a Inventory,
    /// Read every byte.
    pub read: bool,
    /// Number of images checked in parallel.
    pub concurrency: usize,
}

impl FlawCheck<'_> {
    /// Returns the registry instance on each host, with the address and credentials that nodes use.
    pub fn instances(&self) -> Result<Vec<Instance>, JobError> {
        let Self { cluster, site, .. } = self;
        Ok(registry::instances_for_nodes(cluster, &site.registry_accounts(cluster)?, &site.keys(cluster)?))
    }

    /// Checks the instances on all hosts.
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

    /// Checks one instance.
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
