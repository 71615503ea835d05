//! Built-in addons: one file each in `manifests/addons`, with kk's own charts in `manifests/charts`. For the connected side: a bundle
//! includes the files of the addons that its manifest names, and inside the air gap only those are used.

use std::collections::BTreeMap;

use include_dir::{Dir, include_dir};
use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::oci::reference;

static PRESETS: Dir<'_> = include_dir!("$CARGO_MANIFEST_DIR/manifests/addons");
static CHARTS: Dir<'_> = include_dir!("$CARGO_MANIFEST_DIR/manifests/charts");

/// A file in `manifests/addons`, named after the addon.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct Preset {
    /// A one-line description.
    pub about: String,
    /// What a user must know before delivery, such as a licence or a project's end of life.
    #[serde(default)]
    pub note: String,
    pub namespace: String,
    pub chart: PresetChart,
    /// Required presets. They are bundled too, and installed first.
    #[serde(default)]
    pub needs: Vec<String>,
    /// Binaries for hosts: name in the catalog → version.
    #[serde(default)]
    pub components: BTreeMap<String, String>,
    /// Every image that it runs, including those that no pod references initially.
    #[serde(default)]
    pub images: Vec<String>,
    /// Overrides the chart's values, and is overridden by the cluster file.
    #[serde(default)]
    pub values: Value,
}

/// The chart of a preset.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct PresetChart {
    pub name: String,
    pub version: String,
    /// The chart repository, as in a manifest. Empty for a chart in `manifests/charts`.
    #[serde(default)]
    pub repo: String,
}

/// Whether an image is built from `kk` itself at export time, instead of being pulled.
pub fn is_own_image(reference: &str) -> bool {
    reference.starts_with("kk.local/")
}

/// Why a preset cannot be loaded.
#[derive(Debug, PartialEq, Eq, thiserror::Error)]
pub enum PresetError {
    #[error("there is no addon {name:?}; available: {known}")]
    Unknown { name: String, known: String },
    #[error("the addon {name} cannot be read: {reason}")]
    Faulty { name: String, reason: String },
}

/// The names of all presets, sorted.
pub fn names() -> Vec<&'static str> {
    let mut names: Vec<&str> = PRESETS.files().filter_map(|file| file.path().file_stem()?.to_str()).collect();
    names.sort_unstable();
    names
}

/// Returns the text of a preset's file. Fails if there is no such preset.
pub fn text(name: &str) -> Result<&'static str, PresetError> {
    let file = names().contains(&name).then(|| PRESETS.get_file(format!("{name}.yaml"))).flatten();
    file.and_then(|file| file.contents_utf8())
        .ok_or_else(|| PresetError::Unknown { name: name.to_owned(), known: names().join(", ") })
}

/// Parses a preset file, built in or from a bundle. Fails if it is invalid.
pub fn read(name: &str, text: &str) -> Result<Preset, PresetError> {
    serde_saphyr::from_str(text).map_err(|error| PresetError::Faulty {
        name: name.to_owned(),
        reason: error.to_string().lines().next().unwrap_or_default().to_owned(),
    })
}

/// Returns these presets and their dependencies, dependencies first. Fails on an unknown name.
pub fn with_needs<'a>(names: impl IntoIterator<Item = &'a str>) -> Result<Vec<(String, Preset)>, PresetError> {
    let mut all: Vec<(String, Preset)> = Vec::new();
    for name in names {
        if all.iter().any(|(known, _)| known == name) {
            continue;
        }
        let preset = read(name, text(name)?)?;
        for needed in with_needs(preset.needs.iter().map(String::as_str))? {
            if !all.iter().any(|(known, _)| *known == needed.0) {
                all.push(needed);
            }
        }
        all.push((name.to_owned(), preset));
    }
    Ok(all)
}

/// For a preset with one of `kk`'s own charts: pairs each of its images with the image in `wanted` that has the same repository.
pub fn replaced_images(name: &str, wanted: &[String]) -> Vec<(String, String)> {
    let preset = text(name).and_then(|text| read(name, text)).ok().filter(|preset| preset.chart.repo.is_empty());
    let replace = |old: String| {
        let new =
            wanted.iter().find(|new| reference::split(new).0 == reference::split(&old).0 && !is_own_image(new))?;
        Some((old, new.clone()))
    };
    preset.into_iter().flat_map(|preset| preset.images).filter_map(replace).collect()
}

/// Returns the files of one of `kk`'s own charts, by relative path. `None` if there is no such chart.
pub fn chart(name: &str) -> Option<BTreeMap<String, &'static [u8]>> {
    fn collect(dir: &'static Dir<'static>, root: &std::path::Path, files: &mut BTreeMap<String, &'static [u8]>) {
        for file in dir.files() {
            let path = file.path().strip_prefix(root).unwrap_or(file.path());
            files.insert(path.display().to_string(), file.contents());
        }
        dir.dirs().for_each(|inner| collect(inner, root, files));
    }
    let dir = CHARTS.dirs().find(|dir| dir.path().to_str() == Some(name))?;
    let mut files = BTreeMap::new();
    collect(dir, dir.path(), &mut files);
    Some(files)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_preset_is_complete() {
        for (name, preset) in with_needs(names()).unwrap() {
            assert!(preset.images.iter().all(|image| image.contains(':') && !image.ends_with(":latest")), "{name}");
            let own = preset.images.iter().filter(|image| is_own_image(image));
            assert!(own.clone().all(|image| image.ends_with(concat!(":v", env!("CARGO_PKG_VERSION")))), "{name}");
            assert!(own.clone().all(|_| preset.components["kk"] == concat!("v", env!("CARGO_PKG_VERSION"))), "{name}");
            assert!(!preset.about.is_empty() && !preset.namespace.is_empty(), "{name}");
            if preset.chart.repo.is_empty() {
                let files = chart(&preset.chart.name).unwrap_or_else(|| panic!("{name} has no chart"));
                let own = String::from_utf8(files["Chart.yaml"].to_vec()).unwrap();
                assert!(own.contains(&format!("\nversion: {}\n", preset.chart.version)), "{name}: {own}");
                let values = std::str::from_utf8(files["values.yaml"]).unwrap();
                let values: Value = serde_saphyr::from_str(values).unwrap();
                let images = values["images"].as_object().into_iter().flat_map(|images| images.values());
                let images = images.chain(values.get("image")).filter_map(Value::as_str);
                for image in images.filter(|image| !image.is_empty()) {
                    assert!(preset.images.iter().any(|carried| carried == image), "{name} does not carry {image}");
                }
            }
        }
    }

    #[test]
    fn what_a_preset_needs_comes_before_it() {
        let names: Vec<String> = with_needs(["monitoring", "logging"]).unwrap().into_iter().map(|one| one.0).collect();
        assert_eq!(names, ["local-path", "monitoring", "logging"]);
        let error = with_needs(["grafana"]).unwrap_err().to_string();
        assert!(error.starts_with("there is no addon \"grafana\"; available: ceph-csi-drivers, "), "{error}");
        assert!(text("../charts/monitoring/values").is_err());
    }
}
