//! The inputs needed to render the charts of a manifest and a cluster file: the charts, the addons' files, and helm.

use std::path::{Path, PathBuf};

use super::super::manifest_source::ManifestSource;
use crate::catalog::Catalog;
use crate::cluster::validate::API_VERSION;
use crate::cluster::{self, Addon, Cluster, ClusterFile, ClusterSpec, Implied, Metadata};
use crate::host::local::own_arch;
use crate::install::application::fits;
use crate::manifest::{Components, ManifestChart, ManifestComponent, ManifestFile, ManifestSpec};
use crate::preset::{self, Preset};
use crate::version;

/// A manifest with everything needed to render charts on this machine, and a cluster that installs all of them.
pub(super) struct RenderingSetup {
    pub source: ManifestSource,
    pub cluster: Cluster,
}

impl RenderingSetup {
    /// Builds the setup from whichever of the two files is given. Without a cluster file, charts use their default values.
    pub fn of(manifest: Option<&ManifestSource>, cluster: Option<Cluster>, catalog: &Catalog) -> Self {
        let mut cluster = cluster.unwrap_or_else(blank);
        let own = manifest.map(|source| &source.manifest.spec);
        let addons = addons(manifest, &cluster);
        for (name, _) in &addons {
            let implied = Implied::of(&cluster.spec).iter().any(|one| one.name() == name);
            if !implied && !cluster.spec.addons.iter().any(|addon| addon.name == *name) {
                cluster.spec.addons.push(Addon { name: name.clone(), ..Addon::default() });
            }
        }
        if cluster.spec.kubernetes.version.is_empty() {
            let needed =
                manifest.and_then(|source| source.application.as_ref()).map_or("", |file| &file.spec.needs.kubernetes);
            cluster.spec.kubernetes.version = newest(own, needed, catalog);
        }
        let spec = ManifestSpec {
            arches: vec![own_arch().to_owned()],
            components: Components {
                helm: ManifestComponent { version: helm(own, &cluster, catalog) },
                ..Components::default()
            },
            charts: charts(own, &cluster),
            files: own.map(|spec| spec.files.clone()).unwrap_or_default(),
            registry: own.map(|spec| spec.registry.clone()).unwrap_or_default(),
            ..ManifestSpec::default()
        };
        // Keep only the files that addons apply.
        let applied: Vec<&String> = cluster
            .spec
            .addons
            .iter()
            .filter_map(|addon| addon.sources.yaml.as_ref())
            .flat_map(|yaml| &yaml.path)
            .collect();
        let is_applied = |name: &String| applied.iter().any(|path| *path == name || **path == format!("files/{name}"));
        let files = spec.files.iter().filter(|file| is_applied(&file.name)).cloned().collect();
        let metadata = Metadata { name: "images".into(), ..Metadata::default() };
        let source = ManifestSource {
            manifest: ManifestFile {
                api_version: API_VERSION.into(),
                kind: "Manifest".into(),
                metadata,
                spec: ManifestSpec { files, ..spec },
            },
            text: String::new(),
            folder: manifest.map_or_else(PathBuf::new, |source| source.folder.clone()),
            addons,
            application: None,
        };
        Self { source, cluster }
    }

    /// Whether there is no chart or file to search.
    pub fn is_empty(&self) -> bool {
        self.cluster.spec.addons.is_empty()
            && self.source.manifest.spec.charts.is_empty()
            && Implied::of(&self.cluster.spec).is_empty()
    }
}

/// Returns an empty cluster file.
fn blank() -> Cluster {
    let (api_version, kind) = (API_VERSION.into(), "Cluster".into());
    let file = ClusterFile { api_version, kind, metadata: Metadata::default(), spec: ClusterSpec::default() };
    cluster::resolve(file, Path::new(""))
}

/// Returns the manifest's addons, since a bundle has no others, or without a manifest those of the cluster file. Their images and binaries
/// are not needed.
fn addons(manifest: Option<&ManifestSource>, cluster: &Cluster) -> Vec<(String, Preset)> {
    let mut addons = match manifest {
        Some(source) => source.addons.clone(),
        None => {
            let implied = Implied::of(&cluster.spec);
            let own = cluster
                .spec
                .addons
                .iter()
                .filter(|addon| addon.sources.chart.is_none() && addon.sources.yaml.is_none());
            let names = implied.iter().map(|one| one.name()).chain(own.map(|addon| addon.name.as_str()));
            // An addon that kk does not know is reported as a missing chart.
            preset::with_needs(names.filter(|name| preset::text(name).is_ok())).unwrap_or_default()
        }
    };
    for (_, addon) in &mut addons {
        addon.images.clear();
        addon.components.clear();
    }
    addons
}

/// Returns the manifest's charts, and the repository charts of the cluster file's addons.
fn charts(own: Option<&ManifestSpec>, cluster: &Cluster) -> Vec<ManifestChart> {
    let mut charts = own.map(|spec| spec.charts.clone()).unwrap_or_default();
    for chart in cluster.spec.addons.iter().filter_map(|addon| addon.sources.chart.as_ref()) {
        let is_published = chart.path.is_empty() && !chart.repo.is_empty() && !chart.version.is_empty();
        let known = charts.iter().any(|known| known.name == chart.name && known.version == chart.version);
        // Charts in the site's registry are already inside the air gap.
        if is_published && !known && !cluster.has_in_registry(chart) {
            let (name, version, repo) = (chart.name.clone(), chart.version.clone(), chart.repo.clone());
            charts.push(ManifestChart { name, version, repo, ..ManifestChart::default() });
        }
    }
    charts
}

/// Returns the Kubernetes version to render charts for.
fn newest(own: Option<&ManifestSpec>, needed: &str, catalog: &Catalog) -> String {
    let named = own.into_iter().flat_map(|spec| &spec.kubernetes_distributions).map(|one| one.version.as_str());
    let newest = named.reduce(|best, one| if version::is_before(best, one) { one } else { best });
    let fitting = || catalog.releases().into_iter().rfind(|release| fits(needed, release));
    newest.or_else(fitting).or_else(|| catalog.releases().last().copied()).unwrap_or_default().to_owned()
}

/// Returns the helm version that the bundle will contain, or one that matches the cluster.
fn helm(own: Option<&ManifestSpec>, cluster: &Cluster, catalog: &Catalog) -> String {
    let named = own.map(|spec| spec.components.helm.version.clone()).filter(|version| !version.is_empty());
    let fitting = || catalog.defaults(&cluster.spec.kubernetes.version)?.versions.get("helm").cloned();
    named.or_else(fitting).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::yaml;

    fn part(manifest: Option<&str>, cluster: Option<&str>) -> RenderingSetup {
        let head = |kind: &str, spec: &str| {
            format!("{{apiVersion: {API_VERSION}, kind: {kind}, metadata: {{name: x}}, spec: {spec}}}")
        };
        let manifest = manifest.map(|spec| {
            let text = head("Manifest", spec);
            let manifest = crate::manifest::read(&yaml::parse("m.yaml", text.as_bytes()).unwrap()).unwrap();
            let addons = preset::with_needs(manifest.spec.addons.iter().map(String::as_str)).unwrap();
            ManifestSource { manifest, text, folder: PathBuf::new(), addons, application: None }
        });
        let cluster = cluster.map(|spec| {
            let file = serde_saphyr::from_str::<ClusterFile>(&head("Cluster", spec)).unwrap();
            cluster::resolve(file, Path::new("cluster.yaml"))
        });
        RenderingSetup::of(manifest.as_ref(), cluster, &Catalog::built_in().unwrap())
    }

    fn names(part: &RenderingSetup) -> (Vec<String>, Vec<String>) {
        let charts = part.source.manifest.spec.charts.iter().map(|chart| format!("{} {}", chart.name, chart.version));
        (part.cluster.spec.addons.iter().map(|addon| addon.name.clone()).collect(), charts.collect())
    }

    #[test]
    fn charts_of_both_files_are_needed_and_nothing_else() {
        let manifest = "{kubernetesDistributions: [{version: v1.36.3}, {version: v1.35.4}], addons: [metrics-server],
            components: {helm: {version: v3.20.0}, etcd: {version: v3.6.15}}, images: ['a:1'],
            charts: [{name: web, version: 1.0.0, path: web}],
            files: [{name: a.yaml, localPath: a}, {name: b.iso, localPath: b}]}";
        let cluster = "{registry: {privateRegistry: inside.example.com}, addons: [
            {name: shop, sources: {chart: {name: web, version: 1.0.0, repo: 'https://x.example'}}},
            {name: db, sources: {chart: {name: db, version: 2.0.0, repo: 'https://x.example'}}},
            {name: own, sources: {chart: {name: own, version: 2.0.0, repo: 'oci://inside.example.com/charts'}}},
            {name: plain, sources: {yaml: {path: [a.yaml]}}}]}";
        let part = part(Some(manifest), Some(cluster));
        let (addons, charts) = names(&part);
        assert_eq!(addons, ["shop", "db", "own", "plain", "metrics-server"]);
        assert_eq!(charts, ["web 1.0.0", "db 2.0.0"]);
        let spec = &part.source.manifest.spec;
        assert_eq!((spec.files.len(), spec.images.len(), spec.components.wanted().len()), (1, 0, 1));
        assert_eq!(
            (spec.components.helm.version.as_str(), part.cluster.spec.kubernetes.version.as_str()),
            ("v3.20.0", "v1.36.3")
        );
        assert!(part.source.addons.iter().all(|(_, addon)| addon.images.is_empty()));
    }

    #[test]
    fn either_file_may_be_missing() {
        let alone =
            part(None, Some("{monitoring: {enabled: true}, addons: [{name: metrics-server}, {name: nobodys}]}"));
        let presets: Vec<&str> = alone.source.addons.iter().map(|(name, _)| name.as_str()).collect();
        assert_eq!(presets, ["local-path", "monitoring", "metrics-server"]);
        assert_eq!(names(&alone).0, ["metrics-server", "nobodys"]);
        assert!(!alone.is_empty() && part(None, None).is_empty() && part(Some("{images: ['a:1']}"), None).is_empty());
    }
}
