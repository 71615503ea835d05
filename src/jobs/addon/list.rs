//! `kk addon list`: the addons in the cluster file, and the installed releases.

use std::path::PathBuf;

use serde::Serialize;

use super::{look, named};
use crate::error::JobError;
use crate::files;
use crate::install::release::HelmRelease;
use crate::site::{ConnectOptions, Site};

/// The options of `kk addon list`.
pub struct AddonListOptions {
    pub cluster_file: PathBuf,
    pub connect: ConnectOptions,
}

/// An addon of the cluster file, a release, or both.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct AddonRow {
    pub name: String,
    /// Whether the cluster file names it.
    pub named: bool,
    /// `None` if it is not installed.
    pub release: Option<HelmRelease>,
}

/// Lists the addons, using the first control plane that responds.
pub async fn run(options: &AddonListOptions) -> Result<Vec<AddonRow>, JobError> {
    let cluster = files::cluster(&options.cluster_file)?;
    let site = Site::of_cluster(&cluster)?;
    let (hosts, _) = site.reach(&cluster, &cluster.control_planes(), &options.connect).await?;
    let (_, releases) = look(&cluster, &hosts).await?;
    Ok(rows(named(&cluster), releases))
}

fn rows(named: Vec<String>, releases: Vec<HelmRelease>) -> Vec<AddonRow> {
    let missing = named.iter().filter(|name| releases.iter().all(|one| one.name != **name));
    let missing = missing.map(|name| AddonRow { name: name.clone(), named: true, release: None });
    let mut rows: Vec<AddonRow> = missing.collect();
    rows.extend(releases.into_iter().map(|one| AddonRow {
        name: one.name.clone(),
        // The manifests of an addon that also has a chart are a separate release.
        named: named.iter().any(|name| *name == one.name || format!("{name}-manifests") == one.name),
        release: Some(one),
    }));
    rows.sort_by(|one, other| one.name.cmp(&other.name));
    rows
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_is_missing_and_what_is_not_named_are_told_apart() {
        let release = |name: &str| HelmRelease {
            name: name.into(),
            namespace: "default".into(),
            chart: "x-1".into(),
            revision: 1,
            status: "deployed".into(),
            updated: String::new(),
        };
        let rows = rows(vec!["web".into(), "db".into()], vec![release("db-manifests"), release("other")]);
        let short: Vec<_> = rows.iter().map(|row| (row.name.as_str(), row.named, row.release.is_some())).collect();
        assert_eq!(
            short,
            [("db", true, false), ("db-manifests", true, true), ("other", false, true), ("web", true, false)]
        );
    }
}
