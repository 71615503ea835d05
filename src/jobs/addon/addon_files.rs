//! The files of a cluster file's addons: charts, values and manifests, from the bundle or next to the cluster file.

use std::fs;
use std::io::{self, Read};
use std::path::{Path, PathBuf};

use secrecy::ExposeSecret;
use serde_json::{Value, json};

use super::registry_charts::{RegistryCharts, address};
use crate::bundle::Inventory;
use crate::bundle::inventory::PlainFile;
use crate::chart::archive::{LARGEST, same_version};
use crate::chart::{documents, folder};
use crate::cluster::{Addon, AddonChart, Cluster, CustomScript, Implied};
use crate::disk::{self, DocumentKind};
use crate::error::{JobError, Kind};
use crate::files;
use crate::install::addons;
use crate::install::monitoring::MonitoringPages;
use crate::install::scripts::PreparedScript;
use crate::jobs::bundle::scripts::prepared;
use crate::oci::Image;
use crate::yaml::{self, LoadError};

/// Opens an entry of the bundle by its path.
pub type OpenEntry<'a> = dyn Fn(&str) -> io::Result<Box<dyn Read + Send>> + Send + Sync + 'a;

/// Reads the files that addons refer to.
pub struct AddonFiles<'a> {
    inventory: &'a Inventory,
    open: &'a OpenEntry<'a>,
    /// Paths in the cluster file are relative to its directory.
    cluster: &'a Cluster,
    folder: PathBuf,
    /// Access to the monitoring pages; not needed to find images.
    pages: Option<&'a MonitoringPages>,
    /// Charts from the private registry.
    registry: RegistryCharts,
}

/// A chart's archive.
pub struct ChartArchive {
    pub bytes: Vec<u8>,
    /// The path in the bundle, if the chart comes from there.
    pub carried: Option<String>,
}

/// Values of a chart.
#[derive(Default)]
pub struct Values {
    /// The contents of values files; later ones override earlier ones.
    pub files: Vec<String>,
    /// `key=value`
    pub set: Vec<String>,
}

/// The result of resolving a manifest path.
pub enum Manifests {
    Texts(Vec<String>),
    Missing,
    /// A URL, which is never fetched inside the air gap.
    Elsewhere,
}

impl<'a> AddonFiles<'a> {
    pub fn of(
        cluster: &'a Cluster,
        inventory: &'a Inventory,
        open: &'a OpenEntry<'a>,
        pages: Option<&'a MonitoringPages>,
    ) -> Self {
        let folder = cluster.path.parent().unwrap_or(Path::new("")).to_owned();
        Self { inventory, open, cluster, folder, pages, registry: RegistryCharts::new() }
    }

    /// Adds charts from the private registry.
    pub fn with(self, registry: RegistryCharts) -> Self {
        Self { registry, ..self }
    }

    /// Returns the chart of an addon; `None` if the bundle has none with this name and version.
    pub fn chart(&self, chart: &AddonChart) -> Result<Option<ChartArchive>, JobError> {
        if !chart.path.is_empty() {
            let bytes = match self.carried(&chart.path) {
                Some(inside) => self.entry(inside)?,
                None => self.on_disk(&self.folder.join(&chart.path))?,
            };
            return Ok(Some(ChartArchive { bytes, carried: None }));
        }
        if let Some(bytes) = self.registry.get(&address(chart)) {
            return Ok(Some(ChartArchive { bytes: bytes.clone(), carried: None }));
        }
        let fits = |version: &str| chart.version.is_empty() || same_version(&chart.version, version);
        let carried = self.inventory.charts.iter().rev().find(|one| one.name == chart.name && fits(&one.version));
        let Some(carried) = carried else { return Ok(None) };
        let path = carried.entry.path.clone();
        Ok(Some(ChartArchive { bytes: self.entry(&path)?, carried: Some(path) }))
    }

    /// Returns an addon's values: a file overridden by `key=value` pairs, as in KubeKey, or a mapping, which is a kk extension.
    pub fn values(&self, addon: &Addon) -> Result<Values, JobError> {
        let mut values = Values::default();
        let Some(chart) = &addon.sources.chart else { return Ok(values) };
        if !chart.defaults.is_null() {
            values.files.push(chart.defaults.to_string());
        }
        if addon.implied == Some(Implied::Monitoring) {
            // Enable Grafana if the bundle contains its image.
            let grafana =
                self.inventory.images.iter().find(|one| one.reference.starts_with("docker.io/grafana/grafana:"));
            let named = |image: &Image| json!({ "images": { "grafana": image.reference } }).to_string();
            values.files.extend(grafana.map(named));
        }
        let implied = addon.implied.and_then(|one| addons::values(self.cluster, one, self.pages));
        values.files.extend(implied.map(|text| text.expose_secret().to_owned()));
        for name in &chart.values_file {
            let (path, bytes) = match self.carried(name) {
                Some(inside) => (PathBuf::from(inside), self.entry(inside)?),
                None => {
                    let path = self.folder.join(name);
                    let bytes = read(&path, DocumentKind::Values)?;
                    (path, bytes)
                }
            };
            let text = text(&path, bytes)?;
            // Helm would report the error only at installation, and for a copy of the file.
            yaml::check_syntax(&path.display().to_string(), &text)
                .map_err(|diagnostics| files::faulty(LoadError::Faulty { path, diagnostics }))?;
            values.files.push(text);
        }
        match &chart.values {
            Value::Array(pairs) => values.set = pairs.iter().filter_map(Value::as_str).map(str::to_owned).collect(),
            Value::String(text) => values.files.push(text.clone()),
            // JSON is YAML.
            Value::Object(fields) if !fields.is_empty() => values.files.push(chart.values.to_string()),
            _ => {}
        }
        Ok(values)
    }

    /// Scripts that run before or after an addon.
    pub fn scripts(&self, whose: &str, scripts: &[CustomScript]) -> Result<Vec<PreparedScript>, JobError> {
        prepared(self.cluster, self.inventory, whose, scripts)
    }

    /// Reads manifests from files next to the cluster file, or from plain files in the bundle.
    pub fn manifests(&self, path: &str) -> Result<Manifests, JobError> {
        if path.contains("://") {
            return Ok(Manifests::Elsewhere);
        }
        let disk = self.folder.join(path);
        Ok(match self.carried(path) {
            Some(inside) => Manifests::Texts(vec![text(Path::new(inside), self.entry(inside)?)?]),
            None if disk.is_dir() => Manifests::Texts(manifests_in(&disk)?),
            None if disk.exists() => Manifests::Texts(vec![text(&disk, read(&disk, DocumentKind::Objects)?)?]),
            None => Manifests::Missing,
        })
    }

    /// Returns the bundle path of a plain file that does not exist next to the cluster file.
    fn carried(&self, path: &str) -> Option<&'a str> {
        let inside = format!("files/{path}");
        let is_it = |file: &&PlainFile| file.entry.path == path || file.entry.path == inside;
        let found = self.inventory.files.iter().find(is_it).filter(|_| !self.folder.join(path).exists());
        found.map(|file| file.entry.path.as_str())
    }

    /// Opens an entry of the bundle.
    pub fn open(&self, path: &str) -> Result<Box<dyn Read + Send>, JobError> {
        (self.open)(path).map_err(|error| unreadable(path, error))
    }

    /// Reads a whole entry of the bundle.
    pub fn entry(&self, path: &str) -> Result<Vec<u8>, JobError> {
        let mut bytes = Vec::new();
        let reading = (self.open)(path).and_then(|entry| entry.take(LARGEST).read_to_end(&mut bytes));
        reading.map_err(|error| unreadable(path, error))?;
        Ok(bytes)
    }

    /// Reads a chart archive or directory next to the cluster file.
    fn on_disk(&self, path: &Path) -> Result<Vec<u8>, JobError> {
        if path.is_dir() {
            let wrong = |error| JobError::new(Kind::File, format!("{} is not a chart", path.display())).because(error);
            return folder::pack(path).map_err(wrong);
        }
        read(path, DocumentKind::Chart)
    }
}

fn unreadable(path: &str, error: io::Error) -> JobError {
    JobError::new(Kind::Bundle, format!("{path} of the bundle cannot be read")).because(error)
}

/// Reads a file that the cluster file refers to.
fn read(path: &Path, what: DocumentKind) -> Result<Vec<u8>, JobError> {
    disk::read(path, what)
        .map_err(|error| JobError::new(Kind::File, format!("{} cannot be read", path.display())).because(error))
}

/// Decodes a user's file strictly. Invalid characters are not replaced, because the result would be installed.
fn text(path: &Path, bytes: Vec<u8>) -> Result<String, JobError> {
    disk::decode(bytes)
        .map_err(|error| JobError::new(Kind::File, format!("{} cannot be read", path.display())).because(error))
}

/// Reads the manifests in a directory in name order, without recursing, as `kubectl apply -f DIRECTORY` does.
fn manifests_in(folder: &Path) -> Result<Vec<String>, JobError> {
    if documents::is_for_kustomize(folder) {
        let folder = folder.display();
        return Err(JobError::new(Kind::File, format!("{folder} is for kustomize, which kk does not run"))
            .hint(format!("run kubectl kustomize {folder} > objects.yaml, and name objects.yaml in its place")));
    }
    let unreadable = |error| JobError::new(Kind::File, format!("{} cannot be read", folder.display())).because(error);
    let entries = fs::read_dir(folder).map_err(unreadable)?;
    let mut paths: Vec<PathBuf> = entries.filter_map(Result::ok).map(|entry| entry.path()).collect();
    paths.sort();
    let manifest =
        |path: &&PathBuf| path.extension().is_some_and(|end| ["yaml", "yml", "json"].iter().any(|one| end == *one));
    paths.iter().filter(manifest).map(|path| text(path, read(path, DocumentKind::Objects)?)).collect()
}
