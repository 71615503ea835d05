//! `kk registry status`: the state of the registry on each of its hosts.

use std::path::PathBuf;
use std::time::Duration;

use serde::Serialize;

use super::check::{FlawCheck, address, installed};
use crate::error::{JobError, Kind};
use crate::files;
use crate::host::Script;
use crate::install::registry;
use crate::site::{ConnectOptions, Hosts, Site};

const PATIENCE: Duration = Duration::from_secs(30);

pub struct RegistryStatusOptions {
    pub cluster_file: PathBuf,
    pub connect: ConnectOptions,
}

#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct RegistryStatus {
    /// The registry's name in image references.
    pub registry: String,
    /// Name of the bundle that the site runs.
    pub bundle: String,
    pub instances: Vec<RegistryOnHost>,
}

/// The registry on one host.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct RegistryOnHost {
    /// `None` for an external registry.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub host: Option<String>,
    /// Number of the bundle's images that nodes can pull intact, out of `images`.
    pub whole: usize,
    pub images: usize,
    /// The disk that stores the images.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub disk: Option<Disk>,
    /// Why the registry does not respond.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub trouble: Option<String>,
}

/// Disk space in bytes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Disk {
    pub size: u64,
    pub free: u64,
}

/// Asks each host's registry for the images of the installed bundle. Changes nothing.
pub async fn run(options: &RegistryStatusOptions) -> Result<RegistryStatus, JobError> {
    let cluster = files::cluster(&options.cluster_file)?;
    let site = Site::of_cluster(&cluster)?;
    let inventory = installed(&cluster, &site)?;
    let registry_hosts = address(&cluster)?.hosts;
    let (hosts, _) = site.reach(&cluster, &registry_hosts, &options.connect).await?;
    let concurrency = options.connect.concurrency;
    let looking =
        FlawCheck { cluster: &cluster, site: &site, hosts: &hosts, inventory: &inventory, read: false, concurrency };
    let mut instances = Vec::new();
    for instance in looking.instances()? {
        let host = instance.host().map(str::to_owned);
        let images = inventory.images.len();
        let (whole, trouble) = match looking.at(instance).await {
            Ok(faulty) => {
                let names: std::collections::BTreeSet<&str> = faulty.iter().map(|one| one.image.as_str()).collect();
                (images - names.len(), None)
            }
            Err(error) => (0, Some(crate::printable::chain(error.as_ref()))),
        };
        let disk = match &host {
            Some(host) => disk(&registry::disk(&cluster), host, &hosts).await,
            None => None,
        };
        instances.push(RegistryOnHost { host, whole, images, disk, trouble });
    }
    let registry = cluster.registry_name().unwrap_or_default();
    Ok(RegistryStatus { registry, bundle: inventory.name.clone(), instances })
}

async fn disk(script: &str, host: &str, hosts: &Hosts) -> Option<Disk> {
    let output = hosts.get(host)?.run(&Script::calling(script, PATIENCE)).await.ok()?;
    let mut numbers = output.stdout.split_whitespace().map_while(|word| word.parse().ok());
    Some(Disk { size: numbers.next()?, free: numbers.next()? })
}

/// Turns an unhealthy status into the command's error, after the details have been printed.
pub fn verdict(report: &RegistryStatus) -> Result<(), JobError> {
    let unwell = report.instances.iter().filter(|one| one.trouble.is_some() || one.whole < one.images).count();
    match unwell {
        0 => Ok(()),
        count => Err(JobError::new(
            Kind::Degraded,
            format!("the registry {} is not healthy on {count} of {} hosts", report.registry, report.instances.len()),
        )
        .hint("kk registry check lists what is missing, and kk registry repair pushes it")),
    }
}
