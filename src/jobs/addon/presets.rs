//! Addons that a cluster file lists by name, and whose charts and settings come from the bundle.

use std::io::Read;

use serde_json::Value;

use super::addon_files::OpenEntry;
use crate::bundle::Inventory;
use crate::cluster::{Addon, AddonChart, Cluster, Implied, NetworkPlugin};
use crate::error::{JobError, Kind};
use crate::preset::{self, Preset};

/// The maximum size of an addon's file, in bytes.
const LONGEST: u64 = 1 << 20;

/// Completes the addons that have no sources of their own, and prepends the addons implied by other parts of the cluster file. If kk
/// installs no network plugin, the first addon is the plugin and stays first, because no pod becomes ready without it. An addon without a
/// file in the bundle keeps only its name, and is reported with everything else that the bundle lacks.
///
/// Fails if a file of the bundle cannot be read.
pub fn complete(cluster: &mut Cluster, inventory: &Inventory, open: &OpenEntry<'_>) -> Result<(), JobError> {
    let mut named = std::mem::take(&mut cluster.spec.addons);
    let implied = Implied::of(&cluster.spec);
    let is_network = |addon: &mut Addon| !implied.iter().any(|one| one.name() == addon.name);
    let network = match cluster.spec.network.plugin {
        NetworkPlugin::None => named.extract_if(..named.len().min(1), is_network).next(),
        _ => None,
    };
    // Listing an implied addon explicitly gives it custom settings.
    let implied = implied.into_iter().map(|one| {
        let own = named.iter().position(|addon| addon.name == one.name()).map(|index| named.remove(index));
        Addon { name: one.name().into(), implied: Some(one), ..own.unwrap_or_default() }
    });
    let mut all: Vec<Addon> = network.into_iter().chain(implied).collect();
    all.extend(named);
    for addon in &mut all {
        if !addon.has_source() {
            fill(addon, read(&addon.name, inventory, open)?);
        }
    }
    cluster.spec.addons = all;
    Ok(())
}

fn fill(addon: &mut Addon, preset: Option<Preset>) {
    let mut chart = addon.sources.chart.take().unwrap_or_default();
    // Users of the addon depend on it being ready.
    chart.wait = true;
    match preset {
        Some(preset) => {
            if addon.namespace.is_empty() {
                addon.namespace = preset.namespace;
            }
            (chart.name, chart.version) = (preset.chart.name, preset.chart.version);
            chart.defaults = preset.values;
            addon.known = true;
        }
        None => chart = AddonChart { name: addon.name.clone(), defaults: Value::Null, ..chart },
    }
    addon.sources.chart = Some(chart);
}

/// Reads an addon's preset file from the bundle.
fn read(name: &str, inventory: &Inventory, open: &OpenEntry<'_>) -> Result<Option<Preset>, JobError> {
    let path = format!("files/addons/{name}.yaml");
    if !inventory.files.iter().any(|file| file.entry.path == path) {
        return Ok(None);
    }
    let mut text = String::new();
    let reading = open(&path).and_then(|entry| entry.take(LONGEST).read_to_string(&mut text));
    let unusable = || JobError::new(Kind::Bundle, format!("{path} of the bundle cannot be used"));
    reading.map_err(|error| unusable().because(error))?;
    preset::read(name, &text).map(Some).map_err(|error| unusable().because(error))
}

#[cfg(test)]
mod tests {
    use std::path::Path;

    use super::*;
    use crate::cluster::{ClusterFile, resolve};

    fn order(plugin: &str, addons: &[&str]) -> Vec<String> {
        let addons: Vec<_> = addons.iter().map(|name| serde_json::json!({"name": name})).collect();
        let file = serde_json::json!({
            "apiVersion": "kubekey.kubesphere.io/v1alpha2",
            "kind": "Cluster",
            "metadata": {"name": "a"},
            "spec": {"network": {"plugin": plugin}, "monitoring": {"enabled": true}, "addons": addons},
        });
        let file = serde_json::from_value::<ClusterFile>(file).unwrap();
        let mut cluster = resolve(file, Path::new("a.yaml"));
        let open: &OpenEntry<'_> = &|_| Err(std::io::ErrorKind::NotFound.into());
        complete(&mut cluster, &crate::plan::tests::inventory(), open).unwrap();
        cluster.spec.addons.into_iter().map(|addon| addon.name).collect()
    }

    #[test]
    fn the_network_comes_before_what_needs_it() {
        assert_eq!(order("flannel", &["cilium", "shop"]), ["local-path", "monitoring", "cilium", "shop"]);
        assert_eq!(order("none", &["cilium", "shop"]), ["cilium", "local-path", "monitoring", "shop"]);
        assert_eq!(order("none", &["local-path", "shop"]), ["local-path", "monitoring", "shop"]);
        assert_eq!(order("none", &[]), ["local-path", "monitoring"]);
    }
}
