//! Validates the user's charts and manifests.

use serde_json::Value;

use super::{Problems, system};
use crate::cluster::set_values::mapping;
use crate::cluster::{Addon, ClusterSpec, names};
use crate::yaml::{Problem, YamlPath};

/// The longest name of a release (Helm, `validate_name.go`, `maxReleaseNameLen`).
const LONGEST_NAME: usize = 53;

/// The suffix for the release with an addon's manifests, if the addon also has a chart.
const MANIFESTS: &str = "-manifests";

pub fn check(spec: &ClusterSpec, problems: &mut Problems) {
    let mut seen: Vec<(&str, &str)> = Vec::new();
    for (index, addon) in spec.addons.iter().enumerate() {
        let path = YamlPath::of("spec.addons").index(index);
        if addon.name.is_empty() {
            problems.add(path.clone(), format!("{path} has no name"));
        } else if seen.contains(&place(addon)) {
            let hint = "install the same chart twice under two names, or in two namespaces";
            let message = format!("another addon has the name {:?} in the same namespace", addon.name);
            problems.push(Problem::new(path.key("name"), message).hint(hint));
        }
        seen.push(place(addon));
        release(addon, &path, problems);
        pairs(addon, &path, problems);
        system::scripts(&path.key("preInstall"), &addon.pre_install, spec, problems);
        system::scripts(&path.key("postInstall"), &addon.post_install, spec, problems);
    }
}

/// Returns the name and namespace, which together identify a Helm release.
fn place(addon: &Addon) -> (&str, &str) {
    (&addon.name, if addon.namespace.is_empty() { "default" } else { &addon.namespace })
}

/// Checks early what Helm and Kubernetes would reject once the cluster is up.
fn release(addon: &Addon, path: &YamlPath, problems: &mut Problems) {
    let with_manifests = addon.sources.chart.is_some() && addon.sources.yaml.is_some();
    let longest = LONGEST_NAME - if with_manifests { MANIFESTS.len() } else { 0 };
    let (name, namespace) = (&addon.name, &addon.namespace);
    let fits = names::is_dns_name(name) && name.len() <= longest;
    if !name.is_empty() && !fits {
        let message = format!("{name:?} cannot be the name of an addon");
        let hint = format!("lower-case letters, digits and \"-\", at most {longest} of them");
        problems.push(Problem::new(path.key("name"), message).hint(hint));
    }
    if !namespace.is_empty() && (namespace.contains('.') || !names::is_dns_name(namespace)) {
        let message = format!("{namespace:?} cannot be the name of a namespace");
        let hint = "lower-case letters, digits and \"-\", at most 63 of them";
        problems.push(Problem::new(path.key("namespace"), message).hint(hint));
    }
}

/// Checks values given as pairs. Their order and the lists in values files do not matter here.
fn pairs(addon: &Addon, path: &YamlPath, problems: &mut Problems) {
    let Some(Value::Array(pairs)) = addon.sources.chart.as_ref().map(|chart| &chart.values) else { return };
    let path = path.key("sources").key("chart").key("values");
    for (index, pair) in pairs.iter().enumerate() {
        let path = path.index(index);
        match pair.as_str().map(|pair| mapping(&[pair.to_owned()], &Value::Null)) {
            Some(Ok(_)) => {}
            Some(Err(error)) => {
                problems.add(path.clone(), format!("{path}: {error}")).hint = Some(PAIR.into());
            }
            None => {
                problems.add(path.clone(), format!("{path} is not a pair")).hint = Some(PAIR.into());
            }
        }
    }
}

const PAIR: &str = "write service.port=80, or all values as a mapping: {service: {port: 80}}";

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn what_helm_would_refuse_is_found_before() {
        let long = "a".repeat(50);
        let spec = serde_json::from_value(json!({ "addons": [
            {"name": "My_Web", "namespace": "Shop"},
            {"name": "web.2", "namespace": "shop.north"},
            {"name": long.clone(), "sources": {"chart": {"name": "a"}, "yaml": {"path": ["b"]}}},
            {"name": format!("{long}b"), "sources": {"chart": {"name": "a", "values": [
                "service.port=80", "ingress.hosts[0].host=a", "secret", "a[x]=1", {"service": 80},
            ]}}},
        ]}));
        let mut problems = Problems::default();
        check(&spec.unwrap(), &mut problems);
        let told = problems.0.iter().map(|problem| format!("{}: {}\n", problem.path, problem.message));
        insta::assert_snapshot!(told.collect::<String>().replace(&long, "LONG"), @r#"
        spec.addons[0].name: "My_Web" cannot be the name of an addon
        spec.addons[0].namespace: "Shop" cannot be the name of a namespace
        spec.addons[1].namespace: "shop.north" cannot be the name of a namespace
        spec.addons[2].name: "LONG" cannot be the name of an addon
        spec.addons[3].sources.chart.values[2]: spec.addons[3].sources.chart.values[2]: a pair has no =
        spec.addons[3].sources.chart.values[3]: spec.addons[3].sources.chart.values[3]: a[x] needs a list index between [ and ]
        spec.addons[3].sources.chart.values[4]: spec.addons[3].sources.chart.values[4] is not a pair
        "#);
    }
}
