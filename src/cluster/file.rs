//! Loads a cluster file: reads it, checks it, fills in its defaults.

use std::path::Path;

use serde_json::Value;

use super::validate::{validate, validate_new};
use super::{Cluster, ClusterFile, defaults, former};
use crate::disk::DocumentKind;
use crate::yaml::{self, Diagnostics, LoadError, ParsedFile, Problem};

/// The kind of KubeSphere's settings, which KubeKey appends to a cluster file as a second document.
const KUBESPHERE: &str = "ClusterConfiguration";

/// Loads and checks a cluster file, and fills in every default.
pub fn load(path: &Path) -> Result<Cluster, LoadError> {
    let source = yaml::read(path, DocumentKind::ClusterFile)?;
    let file = read(&source).map_err(|diagnostics| LoadError::Faulty { path: path.to_owned(), diagnostics })?;
    Ok(defaults::resolve(file, path))
}

/// Validates a parsed file and reports all errors together.
pub fn read(source: &ParsedFile) -> Result<ClusterFile, Diagnostics> {
    checked(source, validate)
}

/// Like [`read`], for a cluster that is not installed yet. Also rejects values that only earlier releases accepted for new clusters.
pub fn read_new(source: &ParsedFile) -> Result<ClusterFile, Diagnostics> {
    checked(source, validate_new)
}

fn checked(source: &ParsedFile, validate: fn(&ClusterFile) -> Vec<Problem>) -> Result<ClusterFile, Diagnostics> {
    let others = |kind: &str| match kind {
        KUBESPHERE => None,
        "" => Some("a second document without a kind; a cluster file contains one Cluster".into()),
        _ => Some(format!("a second document of kind {kind:?}; a cluster file contains one Cluster")),
    };
    let mut file: ClusterFile = source.check("Cluster", validate, others).map_err(|mut errors| {
        let other = match source.kind() {
            Some("Inventory" | "Config") => {
                Some("this file is for KubeKey 4: kk create config writes a cluster file, which names the hosts too")
            }
            Some("Manifest") => {
                Some("this file is a manifest, for kk artifact export; kk create config writes a cluster file")
            }
            _ => None,
        };
        if let (Some(hint), [only]) = (other, errors.0.as_mut_slice()) {
            only.hint = Some(hint.into());
        }
        for (place, hint) in former::hints(source) {
            let here = errors.0.iter_mut().filter(|error| (error.line, error.column) == place);
            here.for_each(|error| error.hint = Some(hint.into()));
        }
        errors
    })?;
    if let Some(settings) = source.further(KUBESPHERE).into_iter().next() {
        let kubesphere = &mut file.spec.kubesphere;
        kubesphere.enabled = true;
        if let Some(version) = settings.pointer("/metadata/labels/version").and_then(Value::as_str) {
            kubesphere.version = version.to_owned();
        }
        kubesphere.configurations = settings;
    }
    Ok(file)
}
