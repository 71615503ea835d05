//! Releases whose values contain host addresses, such as monitoring. They are rebuilt from the chart and values stored on the control
//! plane, so no bundle is needed.

use std::collections::BTreeMap;
use std::time::Duration;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use secrecy::{ExposeSecret, SecretString};
use serde_json::{Map, Value};

use crate::cluster::{Addon, Cluster, Implied};
use crate::error::{JobError, Kind};
use crate::host::Script;
use crate::install::addons;
use crate::install::release::{self, HelmHome, Release, Tools};
use crate::preset;
use crate::site::Connected;

const LIMIT: Duration = Duration::from_secs(60);

/// Returns the releases with the cluster file's values, and the names of those that need a bundle. `lead` is the control plane from which
/// they were installed.
pub async fn of(
    cluster: &Cluster,
    connected: &Connected,
    lead: &str,
) -> Result<(Vec<Release>, Vec<&'static str>), JobError> {
    let pages = match cluster.spec.monitoring.enabled {
        true => Some(connected.site.pages(cluster)?),
        false => None,
    };
    let (mut releases, mut left) = (Vec::new(), Vec::new());
    let Some(machine) = connected.hosts.get(lead) else { return Ok((releases, left)) };
    for one in Implied::of(&cluster.spec) {
        let Some(values) = addons::values(cluster, one, pages.as_ref()) else { continue };
        let answer =
            machine.run(&Script::calling(&release::made_from_script(one.name()), LIMIT)).await.map_err(|source| {
                JobError::new(Kind::Host, format!("the values of {} cannot be read on {lead}", one.name()))
                    .because(source)
            })?;
        match again(cluster, one, &values, &answer.stdout) {
            Some(release) => releases.push(release),
            None => left.push(one.name()),
        }
    }
    Ok((releases, left))
}

/// Rebuilds the release, replacing the values derived from the cluster file with `values`. `None` if those cannot be identified.
fn again(cluster: &Cluster, one: Implied, values: &SecretString, made_from: &str) -> Option<Release> {
    let named = cluster.spec.addons.iter().find(|addon| addon.name == one.name());
    let addon = named.cloned().unwrap_or_default();
    if addon.sources.chart.as_ref().is_some_and(|chart| !chart.name.is_empty() || !chart.path.is_empty()) {
        return None;
    }
    let files: BTreeMap<&str, String> = made_from.lines().filter_map(file).collect();
    let chart = STANDARD.decode(files.get("chart.base64")?.trim()).ok()?;
    let wanted = fields(values.expose_secret())?;
    let mut replaced = 0;
    let former = (0..).map_while(|index| files.get(format!("values-{index}.yaml").as_str()));
    let values = former.map(|text| match fields(text) {
        Some(found) if found.keys().eq(wanted.keys()) => {
            replaced += 1;
            values.clone()
        }
        _ => SecretString::from(text.clone()),
    });
    let values: Vec<SecretString> = values.collect();
    (replaced == 1).then(|| Release {
        name: one.name().to_owned(),
        key: one.name().to_owned(),
        tools: Tools::on_control_plane(HelmHome::Platform),
        namespace: namespace(one, &addon),
        chart,
        values,
        wait: true,
        tries: addon.retries + 1,
        pause: Duration::from_secs(addon.delay.into()),
        timeout: Duration::from_secs(addon.timeout.max(1).into()),
        before: Vec::new(),
        after: Vec::new(),
    })
}

fn namespace(one: Implied, addon: &Addon) -> String {
    let usual = || Some(preset::read(one.name(), preset::text(one.name()).ok()?).ok()?.namespace);
    let named = Some(addon.namespace.clone()).filter(|name| !name.is_empty());
    named.or_else(usual).filter(|name| !name.is_empty()).unwrap_or_else(|| "default".into())
}

/// Parses a line of [`release::made_from_script`]: a name, and the content as base64.
fn file(line: &str) -> Option<(&str, String)> {
    let (name, content) = line.split_once(' ')?;
    Some((name, String::from_utf8(STANDARD.decode(content).ok()?).ok()?))
}

/// kk writes its values as JSON, which is valid YAML.
fn fields(text: &str) -> Option<Map<String, Value>> {
    serde_json::from_str(text).ok()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::plan::tests::cluster;

    #[test]
    fn only_the_values_of_the_cluster_file_change() {
        let mut cluster = cluster();
        cluster.spec.monitoring.enabled = true;
        let values = addons::values(&cluster, Implied::Monitoring, None).unwrap();
        let former = values.expose_secret().replace("192.0.2.", "198.51.100.");
        let made_from = |texts: &[&str]| {
            let files = texts.iter().enumerate().map(|(index, text)| (format!("values-{index}.yaml"), *text));
            let files = files.chain([("chart.base64".to_owned(), "Y2hhcnQ=")]);
            files.map(|(name, text)| format!("{name} {}\n", STANDARD.encode(text))).collect::<String>()
        };
        let release =
            again(&cluster, Implied::Monitoring, &values, &made_from(&["{\"a\":1}", &former, "b: 2"])).unwrap();
        assert_eq!(
            (release.namespace.as_str(), release.chart.as_slice(), release.wait),
            ("monitoring", &b"chart"[..], true)
        );
        let texts: Vec<&str> = release.values.iter().map(|text| text.expose_secret()).collect();
        assert_eq!(texts, ["{\"a\":1}", values.expose_secret(), "b: 2"]);
        // Written by another kk version, or missing.
        for nothing in [made_from(&["{\"a\":1}"]), made_from(&[]), String::new(), "values-0.yaml\nx y z\n".into()] {
            assert!(again(&cluster, Implied::Monitoring, &values, &nothing).is_none());
        }
    }
}
