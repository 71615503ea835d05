//! Converts the addons of a cluster file to Helm releases.

use std::time::Duration;

use secrecy::SecretString;
use serde_json::Value;

use super::addon_files::{AddonFiles, Manifests, Values};
use crate::chart::documents;
use crate::cluster::set_values::{has_places, mapping};
use crate::cluster::{Addon, Cluster};
use crate::error::{JobError, Kind};
use crate::install::release::{HelmHome, Release, Tools, packed};
use crate::yaml;

/// Returns all releases in file order. Fails if a chart or file is unreadable, or is neither in the bundle nor next to the cluster file.
pub fn releases(cluster: &Cluster, files: &AddonFiles<'_>) -> Result<Vec<Release>, JobError> {
    let mut releases = Vec::new();
    for (index, addon) in cluster.spec.addons.iter().enumerate() {
        let namespace = if addon.namespace.is_empty() { "default" } else { &addon.namespace };
        let before = cluster.spec.addons.iter().take(index).any(|other| other.name == addon.name);
        let key = |name: &str| if before { format!("{name}@{namespace}") } else { name.to_owned() };
        let release = |name: String, chart: Vec<u8>, values: Vec<SecretString>, wait: bool| Release {
            key: key(&name),
            name,
            namespace: namespace.to_owned(),
            tools: Tools::on_control_plane(HelmHome::Platform),
            chart,
            values,
            wait,
            tries: addon.retries + 1,
            pause: Duration::from_secs(addon.delay.into()),
            timeout: Duration::from_secs(addon.timeout.max(1).into()),
            before: Vec::new(),
            after: Vec::new(),
        };
        let first = releases.len();
        if let Some(source) = &addon.sources.chart {
            let chart = files.chart(source)?.ok_or_else(|| {
                let version = if source.version.is_empty() { "" } else { &source.version };
                let message = format!("the bundle does not contain the chart {} {version}", source.name);
                JobError::new(Kind::Bundle, format!("{}, which addon {} is", message.trim_end(), addon.name))
                    .hint("name it in charts of the manifest, and export the bundle again")
            })?;
            releases.push(release(addon.name.clone(), chart.bytes, values(addon, files)?, source.wait));
        }
        let texts = manifests(addon, files)?;
        if !texts.is_empty() {
            // The manifests of an addon that also has a chart are a separate release.
            let name = match addon.sources.chart {
                Some(_) => format!("{}-manifests", addon.name),
                None => addon.name.clone(),
            };
            let chart = packed(&name, &texts).map_err(|error| {
                JobError::new(Kind::File, format!("the manifests of addon {} cannot be used", addon.name))
                    .because(error)
            })?;
            releases.push(release(name, chart, Vec::new(), false));
        }
        if let Some(release) = releases.get_mut(first) {
            release.before = files.scripts(&format!("{}-preInstall", key(&addon.name)), &addon.pre_install)?;
        }
        if let Some(release) = releases.last_mut().filter(|_| !addon.post_install.is_empty()) {
            release.after = files.scripts(&format!("{}-postInstall", key(&addon.name)), &addon.post_install)?;
        }
    }
    Ok(releases)
}

fn values(addon: &Addon, files: &AddonFiles<'_>) -> Result<Vec<SecretString>, JobError> {
    let Values { mut files, set } = files.values(addon)?;
    if !set.is_empty() {
        let below = if has_places(&set) { merged(&files) } else { Value::Null };
        let pairs = mapping(&set, &below).map_err(|error| {
            JobError::new(Kind::File, format!("the values of addon {} cannot be used", addon.name))
                .because(error)
                .hint("write them as a mapping: values: {service: {port: 80}}")
        })?;
        // JSON is YAML.
        files.push(pairs.to_string());
    }
    Ok(files.into_iter().map(SecretString::from).collect())
}

/// Rewrites objects with duplicate keys so that the last value wins, as in kubectl. `None` if there are no duplicates.
fn without_repeated_keys(text: &str) -> Option<String> {
    let documents = documents::split(text);
    let is_repeated = |text: &String| documents::read(text).is_ok_and(|document| document.repeated.is_some());
    if !documents.iter().any(is_repeated) {
        return None;
    }
    // JSON is YAML.
    let settled = |text: String| match yaml::open(&text) {
        Some(value) if is_repeated(&text) => format!("{value}\n"),
        _ => text,
    };
    Some(documents.into_iter().map(settled).collect::<Vec<_>>().join("---\n"))
}

/// Merges values files as Helm does: mappings key by key, everything else replaced.
fn merged(files: &[String]) -> Value {
    fn merge(below: &mut Value, above: Value) {
        match (below, above) {
            (Value::Object(below), Value::Object(above)) => {
                for (key, value) in above {
                    merge(below.entry(key).or_insert(Value::Null), value);
                }
            }
            (below, above) => *below = above,
        }
    }
    let mut all = Value::Null;
    // Invalid YAML was already rejected when it was read.
    files.iter().filter_map(|text| yaml::open(text)).for_each(|one| merge(&mut all, one));
    all
}

fn manifests(addon: &Addon, files: &AddonFiles<'_>) -> Result<Vec<String>, JobError> {
    let mut texts = Vec::new();
    for path in addon.sources.yaml.iter().flat_map(|yaml| &yaml.path) {
        match files.manifests(path)? {
            Manifests::Texts(found) => {
                texts.extend(found.into_iter().map(|text| without_repeated_keys(&text).unwrap_or(text)));
            }
            Manifests::Missing | Manifests::Elsewhere => {
                let message =
                    format!("{path} of addon {} is neither in the bundle nor beside the cluster file", addon.name);
                return Err(JobError::new(Kind::File, message)
                    .hint("kk downloads nothing inside the air gap; pack it with files of the manifest"));
            }
        }
    }
    Ok(texts)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn the_last_of_two_equal_keys_is_installed() {
        let text = "# web\nkind: Pod\n---\nkind: Service\nmetadata: {labels: {a: yes, b: 1, a: no}}\n";
        let settled = without_repeated_keys(text).unwrap();
        assert_eq!(
            settled,
            "# web\nkind: Pod\n---\n{\"kind\":\"Service\",\"metadata\":{\"labels\":{\"b\":1,\"a\":false}}}\n"
        );
        assert!(packed("web", &[settled]).is_ok() && without_repeated_keys("kind: Pod\n").is_none());
    }

    #[test]
    fn files_of_values_are_merged_as_helm_merges_them() {
        let files = ["a: {b: [1, 2], c: yes}", "{\"a\": {\"b\": [3]}, \"d\": 1}", "# nothing\n"].map(str::to_owned);
        assert_eq!(merged(&files), json!({ "a": { "b": [3], "c": true }, "d": 1 }));
    }
}
