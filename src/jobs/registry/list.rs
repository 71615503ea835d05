//! `kk registry list`: all images in the registry, with their origin.

use std::collections::BTreeMap;
use std::path::PathBuf;

use futures::{StreamExt, TryStreamExt};
use serde::Serialize;

use super::check::address;
use super::reach::open_tunnel;
use super::tasks::network;
use crate::cluster::Cluster;
use crate::error::JobError;
use crate::files;
use crate::image::RegistryClient;
use crate::install::registry;
use crate::site::{ConnectOptions, Site};

/// Number of repositories whose tags are listed in parallel.
const AT_ONCE: usize = 16;

pub struct RegistryListOptions {
    pub cluster_file: PathBuf,
    pub connect: ConnectOptions,
}

/// An image of the registry.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct RegistryImage {
    /// Repository and tag, as in the registry.
    pub image: String,
    pub from: ImageOrigin,
}

/// Where an image came from.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum ImageOrigin {
    /// The bundle that the site runs.
    Installed,
    /// An earlier bundle, which the site may roll back to.
    Before,
    /// An older bundle: kk registry gc removes the image if nothing needs it.
    Older,
    /// Not pushed by kk.
    Others,
}

/// Queries the first registry host.
pub async fn run(options: &RegistryListOptions) -> Result<Vec<RegistryImage>, JobError> {
    let cluster = files::cluster(&options.cluster_file)?;
    let site = Site::of_cluster(&cluster)?;
    let (hosts, _) = site.reach(&cluster, &address(&cluster)?.hosts, &options.connect).await?;
    let origins = origins(&cluster, &site)?;
    let failed = |error| network("cannot list the images of the registry", error);
    let instances = registry::administered(&cluster, &site.registry_accounts(&cluster)?, &site.keys(&cluster)?);
    let Some(mut instance) = instances.into_iter().next() else { return Ok(Vec::new()) };
    let _relay = open_tunnel(&mut instance.access, instance.runs_on.as_ref(), &hosts)
        .await
        .map_err(|error| failed(error.into()))?;
    let client = RegistryClient::new(&instance.access).map_err(|error| failed(error.into()))?;
    let repositories = client.repositories().await.map_err(|error| failed(error.into()))?;
    let asked = |repository: String| {
        let client = &client;
        async move {
            let tags = client.tags(&repository).await.map_err(|error| failed(error.into()))?;
            Ok::<_, JobError>((repository, tags))
        }
    };
    let asked: Vec<_> = repositories.into_iter().map(asked).collect();
    let tags: Vec<(String, Vec<String>)> = futures::stream::iter(asked).buffer_unordered(AT_ONCE).try_collect().await?;
    let images =
        tags.into_iter().flat_map(|(repository, tags)| tags.into_iter().map(move |tag| (repository.clone(), tag)));
    let mut listed: Vec<RegistryImage> = images
        .map(|place| RegistryImage {
            image: format!("{}:{}", place.0, place.1),
            from: origins.get(&place).copied().unwrap_or(ImageOrigin::Others),
        })
        .collect();
    listed.sort_unstable();
    Ok(listed)
}

/// Repository and tag → the newest delivery that has it.
fn origins(cluster: &Cluster, site: &Site) -> Result<BTreeMap<(String, String), ImageOrigin>, JobError> {
    let (installed, in_use) = (site.installed()?, site.in_use()?);
    let brought = site.brought()?;
    let older = brought.iter().map(|(digest, inventory)| {
        (if in_use.contains(digest) { ImageOrigin::Before } else { ImageOrigin::Older }, inventory)
    });
    let mut origins = BTreeMap::new();
    for (origin, inventory) in older.chain(installed.iter().map(|inventory| (ImageOrigin::Installed, inventory))) {
        let places = inventory.images.iter().filter_map(|image| registry::places(cluster, &image.reference).ok());
        for place in places.flatten() {
            let Some(tag) = place.tag() else { continue };
            let known = origins.entry((place.repository().to_owned(), tag.to_owned())).or_insert(origin);
            *known = origin.min(*known);
        }
    }
    Ok(origins)
}
