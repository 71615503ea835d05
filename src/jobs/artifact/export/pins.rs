//! `kk artifact check-pins`: whether everything that the catalog and the addons pin is still published.

use std::collections::BTreeSet;
use std::path::PathBuf;

use serde::Serialize;

use super::manifest_source::ManifestSource;
use super::prepare::{ExportInputs, PreparedExport, read_catalog};
use super::{own_program, wanted};
use crate::catalog::Catalog;
use crate::error::{JobError, Kind};
use crate::event::Events;
use crate::manifest::{ManifestFile, ManifestImage};
use crate::preset;

const ARCHES: [&str; 2] = ["amd64", "arm64"];
/// The addon that upstream no longer offers for download.
const UNPUBLISHED: &str = "kubesphere";

/// The pins that were found, each for every architecture.
#[derive(Debug, Serialize)]
pub struct CheckedPins {
    pub components: usize,
    pub images: usize,
    pub charts: usize,
    /// Addons that upstream no longer publishes.
    pub skipped: Vec<String>,
}

/// Resolves all pins as an export would, and downloads only checksums, indexes and manifests.
pub async fn check(inputs: &ExportInputs, events: &Events) -> Result<CheckedPins, JobError> {
    let catalog = read_catalog(inputs)?;
    let (versions, images) = pinned(&catalog);
    let addons = preset::with_needs(preset::names());
    let addons =
        addons.map_err(|error| JobError::internal("the addons that kk is built with cannot be read", error))?;
    let (skipped, mut addons): (Vec<_>, Vec<_>) = addons.into_iter().partition(|(name, _)| name == UNPUBLISHED);
    for (_, addon) in &mut addons {
        addon.components.remove(own_program::NAME);
    }
    let charts = addons.iter().filter(|(_, addon)| !addon.chart.repo.is_empty()).count();
    let text = "{apiVersion: kubekey.kubesphere.io/v1alpha2, kind: Manifest, metadata: {name: pins}, spec: {}}";
    let mut manifest: ManifestFile =
        serde_saphyr::from_str(text).map_err(|error| JobError::internal("the list of pins cannot be made", error))?;
    manifest.spec.arches = ARCHES.map(str::to_owned).into();
    manifest.spec.images = images.into_iter().map(ManifestImage::Reference).collect();
    let source = ManifestSource { manifest, text: String::new(), folder: PathBuf::new(), addons, application: None };
    let mut prepared = PreparedExport::with(source, inputs, &[], None, events).await?;
    let (mut mistakes, content) = (Vec::new(), &mut prepared.wanted);
    let versions = versions.into_iter().collect();
    content.components.extend(wanted::components(
        versions,
        &content.arches,
        &catalog,
        &inputs.executables,
        events,
        &mut mistakes,
    ));
    if !mistakes.is_empty() {
        return Err(JobError::new(Kind::File, "the catalog has invalid pins").details(mistakes));
    }
    let found = prepared.resolve(None).await?;
    let skipped = skipped.into_iter().map(|(name, _)| name).collect();
    Ok(CheckedPins { components: found.components.len(), images: found.images.len(), charts, skipped })
}

/// Returns the pinned components (name and version) and images, for every release and option that `kk` installs.
fn pinned(catalog: &Catalog) -> (BTreeSet<(String, String)>, BTreeSet<String>) {
    let (mut versions, mut images) = (BTreeSet::new(), BTreeSet::new());
    for (release, defaults) in catalog.releases().into_iter().filter_map(|one| Some((one, catalog.defaults(one)?))) {
        versions.extend(["kubeadm", "kubelet", "kubectl"].map(|name| (name.to_owned(), release.to_owned())));
        versions.extend(defaults.versions.clone());
        images.extend(defaults.images_of(release));
    }
    let choices = &catalog.choices;
    for choice in [&choices.loadbalancers, &choices.networks, &choices.runtimes, &choices.registries]
        .into_iter()
        .flat_map(|all| all.values())
    {
        versions.extend(choice.versions.clone());
        images.extend(choice.images.iter().cloned());
    }
    (versions, images)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::manifest::Components;

    #[test]
    fn every_pin_has_its_evidence_and_a_line_that_overrides_it() {
        let catalog = Catalog::built_in().unwrap();
        let (mut versions, _) = pinned(&catalog);
        versions
            .extend(preset::with_needs(preset::names()).unwrap().into_iter().flat_map(|(_, addon)| addon.components));
        let evidence = include_str!("../../../../docs/reference/pins.md");
        for (name, version) in versions.iter().filter(|(name, _)| !name.starts_with("kube") && name != "kk") {
            let row = evidence.lines().find(|row| row.starts_with(&format!("| {name} |")));
            assert!(
                row.is_some_and(|row| row.contains(version.as_str())),
                "docs/reference/pins.md has no {name} {version}"
            );
            let line = wanted::override_line(name).replace("VERSION", "v9.9.9");
            let components: Components =
                serde_saphyr::from_str(line.strip_prefix("spec.components.").unwrap()).unwrap();
            assert_eq!(components.wanted(), [(name.clone(), "v9.9.9".to_owned())]);
        }
    }
}
