//! Charts on the connected side: locates them in repositories and registries, and checks them after download.

use std::collections::HashMap;
use std::sync::Arc;

use tokio::sync::{Mutex, OnceCell};

use super::files::{FileLocation, LocatedFile, Locked};
use super::one_line;
use super::registries::Registries;
use super::unavailable::ExportFinding;
use crate::chart::archive::LARGEST;
use crate::chart::repository::{self, ARCHIVE_MEDIA_TYPE, LARGEST_INDEX};
use crate::chart::{ChartContents, ChartError};
use crate::digest::Digest;
use crate::fetch::{Cached, DownloadClient};
use crate::image::RegistryError;
use crate::image::manifest::{self, DocumentContent};
use crate::image::pull::fetch_manifest;
use crate::oci::Reference;
use crate::printable;

/// The chart repositories used in this export; each index is fetched once.
#[derive(Default)]
pub(super) struct Charts {
    indexes: Mutex<HashMap<String, Arc<OnceCell<Arc<String>>>>>,
}

impl Charts {
    /// Returns a chart's location from the repository's index.
    pub async fn in_repository(
        &self,
        client: &DownloadClient,
        address: &str,
        name: &str,
        version: &str,
    ) -> LocatedFile<(FileLocation, Option<Digest>)> {
        let title = format!("chart {name} {version} of {}", printable::address(address));
        let named = |reason: String| ExportFinding::from(format!("{title}: {reason}"));
        let cell = self.indexes.lock().await.entry(address.to_owned()).or_default().clone();
        let url = repository::index_url(address);
        let fetching = cell.get_or_try_init(async || client.text_up_to(&url, LARGEST_INDEX).await.map(Arc::new));
        let index = fetching.await.map_err(|error| ExportFinding::of_server(&title, &error))?.clone();
        // Parsing a large index takes a second or two, so do not block other tasks.
        let asked = (address.to_owned(), name.to_owned(), version.to_owned());
        let finding = tokio::task::spawn_blocking(move || repository::find(&index, &asked.0, &asked.1, &asked.2));
        let found = finding.await.map_err(|error| named(error.to_string()))?;
        let found = found.map_err(|error| named(error.to_string()))?;
        Ok((FileLocation::Url(found.url), found.digest))
    }
}

/// Returns a chart's blob in a registry: by the lock's digest if there is one, otherwise by its tag's current manifest.
pub(super) async fn in_registry(
    registries: &Registries,
    address: &str,
    name: &str,
    version: &str,
    locked: Option<&Locked>,
) -> LocatedFile<(FileLocation, Option<Digest>)> {
    let title = format!("chart {name} {version} of {}", printable::address(address));
    let named = |reason: String| ExportFinding::from(format!("{title}: {reason}"));
    let place = address.strip_prefix("oci://").unwrap_or(address).trim_end_matches('/');
    let reference: Reference =
        format!("{place}/{name}:{}", repository::tag(version)).parse().map_err(|error| named(format!("{error}")))?;
    if let Some(locked) = locked {
        return Ok((FileLocation::Blob { reference, digest: locked.sha256, size: locked.size }, None));
    }
    let asking = async {
        let (client, repository) = registries.client(&reference)?;
        fetch_manifest(&client, &repository, &reference.target(), None).await
    };
    let document = asking.await.map_err(|error: RegistryError| ExportFinding::of_registry(&title, &error))?;
    let layers = match manifest::read(&document.bytes, &document.media_type) {
        Ok(DocumentContent::Image(content)) => content.layers,
        Ok(DocumentContent::Index(_)) => {
            return Err(named("the registry has an index of images there, not a chart".into()));
        }
        Err(error) => return Err(named(one_line(&error))),
    };
    let archive = layers.into_iter().find(|layer| layer.media_type == ARCHIVE_MEDIA_TYPE);
    let archive = archive.ok_or_else(|| named("the registry has an artifact there that is not a chart".into()))?;
    if archive.size > LARGEST {
        return Err(named(format!("it is larger than {} MiB", LARGEST >> 20)));
    }
    Ok((FileLocation::Blob { reference, digest: archive.digest, size: archive.size }, Some(archive.digest)))
}

/// Checks that the download is the chart that the manifest specifies.
pub(super) fn check(cached: &Cached, name: &str, version: &str) -> Result<(), ChartError> {
    let file = cached.open().map_err(ChartError::Form)?;
    ChartContents::read(file)?.is(name, version)
}
