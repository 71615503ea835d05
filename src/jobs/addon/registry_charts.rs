//! Charts pushed to the private registry (`helm push`), for addons that use it as their `repo`.

use std::collections::BTreeMap;

use crate::chart::archive::LARGEST;
use crate::chart::repository::{ARCHIVE_MEDIA_TYPE, tag};
use crate::cluster::{AddonChart, Cluster};
use crate::error::{JobError, Kind};
use crate::image::manifest::{self, DocumentContent};
use crate::image::pull::fetch_manifest;
use crate::image::{RegistryClient, blob};
use crate::install::registry::{self, Instance};
use crate::jobs::registry::reach::open_tunnel;
use crate::oci::Reference;
use crate::site::Connected;

/// Chart archives by address; see [`address`].
pub type RegistryCharts = BTreeMap<String, Vec<u8>>;

/// Returns a chart's address in a registry.
pub fn address(chart: &AddonChart) -> String {
    format!("{}/{}:{}", chart.repo.trim_end_matches('/').trim_start_matches("oci://"), chart.name, tag(&chart.version))
}

/// Fetches all registry charts in the cluster file, before any host is changed. Fails if the registry does not respond or lacks a chart.
pub async fn fetch(cluster: &Cluster, connected: &Connected) -> Result<RegistryCharts, JobError> {
    let charts = cluster.spec.addons.iter().filter_map(|addon| addon.sources.chart.as_ref());
    let wanted: Vec<&AddonChart> = charts.filter(|chart| cluster.has_in_registry(chart)).collect();
    let mut fetched = RegistryCharts::new();
    if wanted.is_empty() {
        return Ok(fetched);
    }
    let site = &connected.site;
    let instances = registry::instances(cluster, &site.registry_accounts(cluster)?, &site.keys(cluster)?);
    let Some(Instance { mut access, runs_on }) = instances.into_iter().next() else { return Ok(fetched) };
    let _relay = open_tunnel(&mut access, runs_on.as_ref(), &connected.hosts).await.map_err(|error| {
        JobError::new(Kind::Host, "no connection to the private registry can be opened").because(error)
    })?;
    let client = RegistryClient::new(&access)
        .map_err(|error| JobError::new(Kind::Host, "the private registry cannot be queried").because(error))?;
    for chart in wanted {
        let address = address(chart);
        let bytes = archive(&client, &address).await.map_err(|reason| {
            JobError::new(
                Kind::Host,
                format!("the chart {address} cannot be fetched from the private registry: {reason}"),
            )
            .hint(
                "push it there with helm push; for a new cluster, which has no registry yet, pack its charts into the \
                 bundle",
            )
        })?;
        fetched.insert(address, bytes);
    }
    Ok(fetched)
}

async fn archive(client: &RegistryClient, address: &str) -> Result<Vec<u8>, String> {
    let failed = |error: &dyn std::error::Error| crate::printable::chain(error);
    let reference: Reference = address.parse().map_err(|error| failed(&error))?;
    let repository = reference.repository();
    let document =
        fetch_manifest(client, repository, &reference.target(), None).await.map_err(|error| failed(&error))?;
    let layers = match manifest::read(&document.bytes, &document.media_type).map_err(|error| failed(&error))? {
        DocumentContent::Image(content) => content.layers,
        DocumentContent::Index(_) => Vec::new(),
    };
    let layer = layers.into_iter().find(|layer| layer.media_type == ARCHIVE_MEDIA_TYPE && layer.size <= LARGEST);
    let layer = layer.ok_or("there is something else than a chart")?;
    blob::fetch_whole(client, repository, &layer).await.map(Vec::from).map_err(|error| failed(&error))
}
