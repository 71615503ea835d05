//! Addons installed into a running cluster. Addons are releases: see [`super::release`].

use secrecy::SecretString;

use super::concern::{Concern, NOTHING};
use super::fields::{elsewhere, followed};
use super::monitoring::{self, MonitoringPages};
use super::network::cilium;
use super::unsupported::Refusals;
use crate::cluster::{Cluster, Implied, Openebs};
use crate::yaml::YamlPath;

pub const ADDONS: Concern = Concern {
    name: "addons",
    refuses,
    fields: &[
        followed("spec.addons", "releases are installed or upgraded; releases of removed addons stay"),
        followed(
            "spec.kubernetes.nodeFeatureDiscovery.enabled",
            "it is installed; kk addon remove node-feature-discovery removes it",
        ),
        elsewhere("spec.kubesphere.version", "for KubeSphere 3 and older releases"),
        elsewhere("spec.kubesphere.configurations", "for KubeSphere 3 and older releases"),
        followed("spec.kubesphere.enabled", "KubeSphere is installed; kk addon remove kubesphere removes it"),
    ],
    ..NOTHING
};

/// Returns the chart values for an addon implied by the cluster file. `pages` controls access to the monitoring pages.
pub fn values(cluster: &Cluster, one: Implied, pages: Option<&MonitoringPages>) -> Option<SecretString> {
    match one {
        Implied::Cilium => Some(cilium::values(cluster)),
        Implied::Monitoring => Some(monitoring::monitoring(cluster, pages)),
        Implied::Logging => Some(monitoring::logging(cluster)),
        Implied::Multus | Implied::Storage | Implied::NodeFeatures | Implied::KubeSphere => None,
    }
}

fn refuses(cluster: &Cluster, found: &mut Refusals) {
    let (spec, kubesphere) = (&cluster.spec, &cluster.spec.kubesphere);
    for (index, addon) in spec.addons.iter().enumerate() {
        let path = YamlPath::of("spec.addons").index(index);
        // An addon that sets only values still refers to the one described in the bundle.
        let is_off = |name: &str, enabled: bool| !addon.has_source() && addon.name == name && !enabled;
        let has_values = addon.sources.yaml.as_ref().is_some_and(|yaml| !yaml.values.is_null());
        for (set, key, sentence) in [
            (addon.name.is_empty(), "name", "an addon needs a name, which its release gets."),
            (
                is_off("monitoring", spec.monitoring.enabled) || is_off("logging", spec.logging.enabled),
                "name",
                "it follows the cluster file: write `monitoring: {enabled: true}` or `logging: {enabled: true}`.",
            ),
            (
                is_off(monitoring::CONSOLE, spec.monitoring.enabled),
                "name",
                "it uses the address and the credentials of monitoring: write `monitoring: {enabled: true}`.",
            ),
            (has_values, "sources.yaml.values", "manifests have no values; turn them into a chart."),
        ] {
            if set {
                found.add(key.split('.').fold(path.clone(), |path, key| path.key(key)), sentence);
            }
        }
    }
    for (set, path, sentence) in [
        (
            spec.storage.openebs.base_path != Openebs::default().base_path,
            "spec.storage.openebs.basePath",
            "kk installs OpenEBS as an addon: name openebs in spec.addons, and basePath in its values.",
        ),
        (
            kubesphere.enabled && kubesphere.version.trim_start_matches('v').starts_with(['2', '3']),
            "spec.kubesphere.version",
            "kk installs KubeSphere 4, in the version of the bundle. Remove the field.",
        ),
        (
            kubesphere.enabled && !kubesphere.configurations.is_null(),
            "spec.kubesphere.configurations",
            "KubeSphere 4 has other settings: name kubesphere in spec.addons, with values for its chart ks-core.",
        ),
    ] {
        found.when(set, path, sentence);
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;
    use crate::plan::tests::cluster;

    /// Returns the validation errors for this addon, with or without monitoring.
    fn refused(monitoring: bool, addon: Value) -> Vec<String> {
        let mut cluster = cluster();
        cluster.spec.monitoring.enabled = monitoring;
        cluster.spec.addons = vec![serde_json::from_value(addon).unwrap()];
        crate::install::concerns::unsupported(&cluster).iter().map(ToString::to_string).collect()
    }

    #[test]
    fn headlamp_stands_behind_monitoring_unless_it_is_the_sites_own() {
        let with_values = json!({"name": "headlamp", "sources": {"chart": {"values": {"cluster": "east"}}}});
        for addon in [json!({"name": "headlamp"}), with_values] {
            let sentences = refused(false, addon.clone());
            assert!(
                sentences.len() == 1 && sentences[0].starts_with("spec.addons[0].name: it uses the address"),
                "{sentences:?}"
            );
            assert_eq!(refused(true, addon), Vec::<String>::new());
        }
        let own = json!({"name": "headlamp", "sources": {"chart": {"name": "headlamp", "version": "0.45.0"}}});
        assert_eq!(refused(false, own), Vec::<String>::new());
    }

    #[test]
    fn its_address_is_that_of_monitoring() {
        let mut cluster = cluster();
        cluster.spec.monitoring.enabled = true;
        let own = json!({"name": "headlamp", "sources": {"chart": {"name": "headlamp", "version": "0.45.0"}}});
        cluster.spec.addons = vec![serde_json::from_value(own).unwrap()];
        assert_eq!(monitoring::console_address(&cluster), None, "a chart of the site's own has another one");
        // The bundle supplies the chart of an addon that kk knows.
        cluster.spec.addons[0].known = true;
        assert_eq!(monitoring::console_address(&cluster).unwrap(), "https://192.0.2.11:30900/headlamp/");
        cluster.spec.addons = vec![serde_json::from_value(json!({"name": "headlamp"})).unwrap()];
        assert_eq!(monitoring::console_address(&cluster).unwrap(), "https://192.0.2.11:30900/headlamp/");
    }
}
