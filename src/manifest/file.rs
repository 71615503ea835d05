//! Loads a manifest: reads it, checks it, fills in its defaults.

use std::path::{Path, PathBuf};

use super::validate::validate;
use super::{ManifestFile, ManifestSpec};
use crate::cluster::names;
use crate::disk::DocumentKind;
use crate::yaml::{self, Diagnostics, LoadError, ParsedFile};

/// A validated manifest, with all defaults filled in.
#[derive(Clone, Debug)]
pub struct Manifest {
    /// `metadata.name`.
    pub name: String,
    pub spec: ManifestSpec,
    /// The file that it was read from; paths in it are relative to its directory.
    pub path: PathBuf,
}

/// Loads and checks a manifest, and fills in every default.
pub fn load(path: &Path) -> Result<Manifest, LoadError> {
    let source = yaml::read(path, DocumentKind::Manifest)?;
    let file = read(&source).map_err(|diagnostics| LoadError::Faulty { path: path.to_owned(), diagnostics })?;
    Ok(Manifest { name: file.metadata.name, spec: file.spec, path: path.to_owned() })
}

/// Validates a parsed file and fills in its defaults. Reports all errors together.
pub fn read(source: &ParsedFile) -> Result<ManifestFile, Diagnostics> {
    let others =
        |kind: &str| Some(format!("a second document of kind {kind:?}; a manifest file contains one Manifest"));
    let mut file: ManifestFile = source.check("Manifest", validate, others).map_err(|mut errors| {
        let hint = match source.kind() {
            Some("Inventory" | "Config") => Some(other_kind("is for KubeKey 4", source)),
            Some("Cluster") => Some(other_kind("is a cluster file", source)),
            _ => None,
        };
        if let (Some(hint), [only]) = (hint, errors.0.as_mut_slice()) {
            only.hint = Some(hint);
        }
        errors
    })?;
    let spec = &mut file.spec;
    if spec.arches.is_empty() {
        spec.arches.push("amd64".into());
    }
    // Lists merged by hand contain duplicates, which is not an error.
    once(&mut spec.arches);
    once(&mut spec.images);
    Ok(file)
}

/// Returns the command that generates a manifest from this other kind of file.
fn other_kind(what: &str, source: &ParsedFile) -> String {
    let text = |path: &str| source.text(&yaml::YamlPath::of(path));
    let version = text("spec.kubernetes.version").or_else(|| text("spec.kubernetes.kube_version"));
    let version = version.filter(|version| names::version_trouble(version).is_none()).unwrap_or("VERSION");
    let arches = yaml::YamlPath::of("spec.download.arch");
    let arches: Vec<&str> = (0..).map_while(|index| source.text(&arches.index(index))).collect();
    let arches = if arches.is_empty() { "amd64".to_owned() } else { arches.join(",") };
    format!("this file {what}: kk create manifest --with-kubernetes {version} --arch {arches} writes a manifest")
}

fn once<T: Clone + Eq + std::hash::Hash>(list: &mut Vec<T>) {
    let mut seen = std::collections::HashSet::new();
    list.retain(|item| seen.insert(item.clone()));
}
