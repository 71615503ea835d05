//! `kk config view`: a file as kk understands it.

use std::path::Path;

use serde_json::Value;

use crate::application::ApplicationFile;
use crate::cluster::{self, ClusterFile, DIFFERENCES, Replacement, expose};
use crate::disk::DocumentKind;
use crate::error::{JobError, Kind};
use crate::files::{self, faulty};
use crate::manifest::{self, ManifestFile};
use crate::yaml::{self, LoadError, ParsedFile};

/// A file as kk understands it.
pub struct ShownFile {
    /// YAML with every default filled in and every secret hidden.
    pub text: String,
    /// One sentence for each setting that an installation would reject, and for each omitted field whose default differs from KubeKey 3.
    pub notes: Vec<String>,
}

/// A cluster file or a manifest as kk understands it.
pub fn run(path: &Path) -> Result<ShownFile, JobError> {
    let source = yaml::read(path, DocumentKind::ClusterFile).map_err(faulty)?;
    let wrong = |diagnostics| faulty(LoadError::Faulty { path: path.to_owned(), diagnostics });
    let (shown, refused) = match source.kind() {
        Some("Manifest") => (serde_json::to_value(manifest::read(&source).map_err(wrong)?), None),
        _ => {
            let file = cluster::read(&source).map_err(wrong)?;
            let mut refused = files::unsupported(&cluster::resolve(file.clone(), path));
            let guards = cluster::validate::guards(&file);
            refused.extend(guards.into_iter().map(|problem| format!("{}: {}", problem.path, problem.message)));
            (serde_json::to_value(cluster::filled(file)), Some(refused))
        }
    };
    let shown = shown.and_then(|mut shown| {
        let mut notes = Vec::new();
        if let Some(refused) = refused {
            notes.extend(refused.into_iter().map(|one| format!("kk create cluster will refuse {one}")));
            notes.extend(unlike_kubekey(&source, &shown));
        }
        expose::hide(&mut shown);
        Ok(ShownFile { text: yaml::to_string(&shown)?, notes })
    });
    shown.map_err(|source| JobError::new(Kind::Internal, "cannot show the file").because(source))
}

/// Returns notes on defaults that may surprise KubeKey users. Host fields are skipped, because kk queries each host.
fn unlike_kubekey(source: &ParsedFile, filled: &Value) -> Vec<String> {
    let mut notes = Vec::new();
    for difference in DIFFERENCES {
        for path in difference.paths.iter().filter(|path| !path.contains("[]")) {
            let here = match difference.here {
                Replacement::Default => {
                    filled.pointer(&format!("/{}", path.replace('.', "/"))).map(|value| match value {
                        Value::String(text) => text.clone(),
                        other => other.to_string(),
                    })
                }
                Replacement::LeftOut(does) => Some(does.to_owned()),
                Replacement::Does(_) | Replacement::Refused => None,
            };
            if let Some(here) = here.filter(|_| !source.has(&yaml::YamlPath::of(path))) {
                notes.push(format!("{path} is not set: kk uses {here}, KubeKey 3 uses {}", difference.kubekey));
            }
        }
    }
    notes
}

/// The JSON schema of cluster files.
pub fn cluster_schema() -> Value {
    schemars::schema_for!(ClusterFile).into()
}

/// The JSON schema of Applications.
pub fn application_schema() -> Value {
    schemars::schema_for!(ApplicationFile).into()
}

/// The JSON schema of manifests.
pub fn manifest_schema() -> Value {
    schemars::schema_for!(ManifestFile).into()
}
