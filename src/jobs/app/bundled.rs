//! The application of a bundle.

use std::collections::BTreeMap;
use std::io::Read;
use std::sync::Arc;

use base64::Engine;
use base64::engine::general_purpose::STANDARD as BASE64;
use serde::{Deserialize, Serialize};

use crate::application::{self, ApplicationSpec, LARGEST_FILE, PLACE, binary};
use crate::bundle::{Bundle, Verified};
use crate::chart::archive::LARGEST;
use crate::disk;
use crate::error::{JobError, Kind};
use crate::files;
use crate::yaml::{self, LoadError};

/// An application and its files, as stored in a bundle.
#[derive(Default, Serialize, Deserialize)]
pub struct Bundled {
    pub name: String,
    pub spec: ApplicationSpec,
    /// The vendor's files, by path relative to the Application; see [`binary`].
    pub texts: BTreeMap<String, String>,
    /// Archives of its charts in base64, by name.
    pub charts: BTreeMap<String, String>,
}

impl Bundled {
    /// Reads the application of a bundle. Fails if the bundle has none, or lacks a file that it refers to.
    pub fn of(bundle: &Arc<Bundle<Verified>>) -> Result<Self, JobError> {
        let inventory = bundle.inventory();
        let is_one = |path: &str| path.starts_with(&format!("files/{PLACE}/")) && path.ends_with("/application.yaml");
        let found = inventory.files.iter().map(|file| file.entry.path.as_str()).find(|path| is_one(path));
        let Some(path) = found else {
            let message = format!("the bundle {} has no application", inventory.name);
            return Err(JobError::new(Kind::Bundle, message).hint(
                "kk create cluster and kk upgrade install what it has; kk artifact export -m APPLICATION packs one",
            ));
        };
        let text = read(bundle, path, LARGEST_FILE)?;
        let faulty = |diagnostics| files::faulty(LoadError::Faulty { path: path.into(), diagnostics });
        let file = application::read(&yaml::parse(path, text.as_bytes()).map_err(faulty)?).map_err(faulty)?;
        let name = file.metadata.name;
        let mut texts = BTreeMap::new();
        for source in file.spec.texts() {
            let place = format!("files/{}", application::place(&name, source));
            texts.insert(source.to_owned(), binary::text_of(bytes(bundle, &place, LARGEST_FILE)?));
        }
        let mut charts = BTreeMap::new();
        for chart in &file.spec.charts {
            let one = inventory.charts.iter().find(|one| one.name == chart.name && one.version == chart.version);
            let lacks =
                || JobError::new(Kind::Bundle, format!("the bundle lacks the chart {} {}", chart.name, chart.version));
            charts
                .insert(chart.name.clone(), BASE64.encode(bytes(bundle, &one.ok_or_else(lacks)?.entry.path, LARGEST)?));
        }
        Ok(Self { name, spec: file.spec.for_sites(), texts, charts })
    }
}

fn read(bundle: &Bundle<Verified>, path: &str, limit: u64) -> Result<String, JobError> {
    disk::decode(bytes(bundle, path, limit)?)
        .map_err(|error| JobError::new(Kind::Bundle, format!("{path} of the bundle is not text")).because(error))
}

fn bytes(bundle: &Bundle<Verified>, path: &str, limit: u64) -> Result<Vec<u8>, JobError> {
    let failed = |error: std::io::Error| {
        JobError::new(Kind::Bundle, format!("{path} of the bundle cannot be read")).because(error)
    };
    let entry = bundle.open_entry(path).map_err(|error| failed(std::io::Error::other(error)))?;
    let mut bytes = Vec::new();
    entry.take(limit + 1).read_to_end(&mut bytes).map_err(failed)?;
    if bytes.len() as u64 > limit {
        return Err(JobError::new(Kind::Bundle, format!("{path} of the bundle is larger than {} MiB", limit >> 20)));
    }
    Ok(bytes)
}
