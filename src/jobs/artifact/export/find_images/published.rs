//! Repository charts that a cluster file's addons use, and that a manifest does not list yet.

use serde::Serialize;
use serde_json::json;

use super::super::manifest_source::ManifestSource;
use super::super::network;
use crate::chart::archive::same_version;
use crate::chart::repository::{self, LARGEST_INDEX};
use crate::cluster::{AddonChart, Cluster};
use crate::error::{JobError, Kind};
use crate::fetch::mirror::MirrorRules;
use crate::fetch::{DownloadClient, Retry};
use crate::manifest::insert::EntryGroup;

/// A chart that the manifest lacks.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct MissingChart {
    pub name: String,
    pub version: String,
    pub repo: String,
    /// The addon that needs it.
    pub addon: String,
    /// The chart has been added to the manifest.
    pub added: bool,
}

impl MissingChart {
    /// Formats the chart as an entry of `spec.charts`.
    pub fn entry(&self) -> String {
        // YAML would parse 1.0 as a number.
        let version = match self.version.matches('.').count() {
            2.. => self.version.clone(),
            _ => json!(self.version).to_string(),
        };
        format!("{{name: {}, version: {version}, repo: {}}}", self.name, json!(self.repo))
    }

    pub(super) fn group(&self) -> EntryGroup {
        EntryGroup { about: format!("addon {}", self.addon), entries: vec![self.entry()] }
    }
}

/// Sets charts without a version to the newest in their repository, and returns all that the manifest lacks.
pub(super) async fn settle(
    cluster: &mut Cluster,
    manifest: &ManifestSource,
    mirrors: &[String],
) -> Result<Vec<MissingChart>, JobError> {
    let listed = &manifest.manifest.spec.charts;
    let is_listed = |chart: &AddonChart| {
        listed.iter().any(|known| {
            known.name == chart.name && (chart.version.is_empty() || same_version(&known.version, &chart.version))
        })
    };
    let is_ours: Vec<bool> = cluster
        .spec
        .addons
        .iter()
        .map(|addon| match &addon.sources.chart {
            // Charts in the site's registry are already inside the air gap.
            Some(chart) => {
                !chart.repo.is_empty() && chart.path.is_empty() && !cluster.has_in_registry(chart) && !is_listed(chart)
            }
            None => false,
        })
        .collect();
    let mut lacking = Vec::new();
    for (addon, _) in cluster.spec.addons.iter_mut().zip(is_ours).filter(|(_, is_ours)| *is_ours) {
        let Some(chart) = &mut addon.sources.chart else { continue };
        if chart.version.is_empty() && !chart.repo.starts_with("oci://") {
            chart.version = newest(chart, mirrors).await?;
        }
        if !chart.version.is_empty() {
            lacking.push(MissingChart {
                name: chart.name.clone(),
                version: chart.version.clone(),
                repo: chart.repo.clone(),
                addon: addon.name.clone(),
                added: false,
            });
        }
    }
    Ok(lacking)
}

async fn newest(chart: &AddonChart, mirrors: &[String]) -> Result<String, JobError> {
    let rules = MirrorRules::parse(mirrors.iter().map(String::as_str))
        .map_err(|error| JobError::new(Kind::Usage, error.to_string()))?;
    let client = DownloadClient::new(rules, Retry::default()).map_err(network)?;
    let unknown = || JobError::new(Kind::Network, format!("the newest version of chart {} is not known", chart.name));
    let index = client.text_up_to(&repository::index_url(&chart.repo), LARGEST_INDEX).await;
    let index =
        index.map_err(|error| unknown().because(error).hint("name the version of the chart in the cluster file"))?;
    repository::newest(&index, &chart.name).map_err(|error| unknown().because(error))
}
