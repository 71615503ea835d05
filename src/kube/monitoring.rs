//! Publishes an application's alerts and dashboards to the monitoring that `kk` installed.
//!
//! The monitoring pods mount three ConfigMaps that belong to no release. Each application owns the keys that begin with its name and a dot.

use std::collections::BTreeMap;

use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};
use serde::Serialize;
use serde_json::{Map, Value, json};

use super::kubectl::is_status;
use super::objects::items;
use super::{Application, Kubectl};
use crate::application::VersionRecord;
use crate::application::monitoring::{MonitoringFiles, group};
use crate::event::Event;
use crate::ledger::{Failure, Ledger};
use crate::printable;

const NAMESPACE: &str = "monitoring";
const RULES: &str = "application-rules";
const DASHBOARDS: &str = "application-dashboards";
const GRAFANA: &str = "application-grafana";
const API: &str = "/api/v1/namespaces/monitoring/services/prometheus:9090/proxy/prometheus/api/v1";

/// An alert, as the cluster's monitoring reports it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct AlertStatus {
    pub name: String,
    pub state: AlertState,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum AlertState {
    Inactive,
    Pending,
    Firing,
    /// Its query fails.
    Failing,
    /// Monitoring does not have the rule. It loads a new one within two minutes.
    NotLoaded,
    /// Monitoring does not answer, or the cluster has none.
    Unknown,
}

fn has_files(record: &VersionRecord) -> bool {
    !(record.application.alerts.is_empty() && record.application.dashboards.is_empty())
}

/// Returns the merge patch that gives an application exactly these keys, or `None` if nothing changes.
fn changes(name: &str, data: &Value, files: &BTreeMap<String, String>) -> Option<Value> {
    let own = data.as_object().into_iter().flat_map(Map::keys).filter(|key| key.split('.').next() == Some(name));
    let gone = own.filter(|key| !files.contains_key(*key)).map(|key| (key.clone(), Value::Null));
    let new = files.iter().filter(|(key, text)| data[key] != **text).map(|(key, text)| (key.clone(), json!(text)));
    Some(gone.chain(new).collect::<Map<_, _>>()).filter(|all| !all.is_empty()).map(|all| json!({ "data": all }))
}

impl Application {
    /// Installs a version's alerts and dashboards, or removes them if `record` is `None`. The services run either way, so a failure is a
    /// warning.
    pub(super) async fn publish(&self, record: Option<&VersionRecord>, ledger: &Ledger) -> bool {
        if !record.is_some_and(has_files) && !ledger.versions().any(|version| has_files(&version.record)) {
            return false;
        }
        self.try_to_publish(record).await.unwrap_or_else(|failure| {
            let message = format!("The alerts and dashboards of {} are not up to date: {failure}.", self.name());
            self.events.emit(Event::Warning { message });
            false
        })
    }

    async fn try_to_publish(&self, record: Option<&VersionRecord>) -> Result<bool, Failure> {
        let (name, kubectl) = (self.name(), self.kubectl.in_namespace(NAMESPACE));
        let files = record.map(|record| MonitoringFiles::of(name, record)).unwrap_or_default();
        let objects: Option<Vec<Value>> = kubectl.list_if_allowed(&["statefulsets,configmaps"]).await?;
        let objects = objects.unwrap_or_default();
        let mut volumes = objects.iter().flat_map(|object| items(&object["spec"]["template"]["spec"]["volumes"]));
        if record.is_some_and(has_files) && !volumes.any(|volume| volume["configMap"]["name"] == RULES) {
            return Err(Failure::new("the cluster has no monitoring by kk, or one from an older platform bundle"));
        }
        let mut changed = false;
        for (config_map, files) in [(RULES, &files.rules), (DASHBOARDS, &files.dashboards), (GRAFANA, &files.grafana)] {
            let found = objects.iter().find(|one| one["kind"] == "ConfigMap" && one["metadata"]["name"] == config_map);
            let Some(patch) = changes(name, found.map_or(&Value::Null, |found| &found["data"]), files) else {
                continue;
            };
            if let Some(record) = record.filter(|_| config_map == RULES) {
                refuse_invalid(&kubectl, name, record).await?;
            }
            if found.is_none() {
                let object = json!({ "apiVersion": "v1", "kind": "ConfigMap", "metadata": { "name": config_map } });
                kubectl.create(&object.to_string()).await?;
            }
            kubectl.patch(&format!("configmap/{config_map}"), &patch).await?;
            changed = true;
        }
        Ok(changed)
    }

    /// The state of each alert of a version.
    pub async fn alerts(&self, record: &VersionRecord) -> Vec<AlertStatus> {
        if record.application.alerts.is_empty() {
            return Vec::new();
        }
        let answer = self.kubectl.call(&["get", "--raw", &format!("{API}/rules?type=alert")]).await;
        let answer: Option<Value> = answer.ok().and_then(|text| serde_json::from_str(&text).ok());
        let status = |name: &String| AlertStatus {
            name: printable::value(name),
            state: answer.as_ref().map_or(AlertState::Unknown, |answer| state(answer, &group(self.name()), name)),
        };
        record.application.alerts.iter().map(|alert| status(&alert.name)).collect()
    }
}

/// Validates the rules with this cluster's Prometheus too, because it does not start with a rule that it cannot parse. If it does not
/// respond, the check at export time suffices.
async fn refuse_invalid(kubectl: &Kubectl, name: &str, record: &VersionRecord) -> Result<(), Failure> {
    let (known, kubectl) = (record.known(name), kubectl.impatient());
    for alert in &record.application.alerts {
        let query = known.plainly(&alert.expr);
        // No series existed at that time, so nothing is computed.
        let path = format!("{API}/query?time=1000000000&query={}", utf8_percent_encode(&query, NON_ALPHANUMERIC));
        match kubectl.call(&["get", "--raw", &path]).await {
            Err(failure) if is_status(&failure, "BadRequest") || is_status(&failure, "Invalid") => {
                return Err(Failure::new(format!("Prometheus refuses the query of the alert {}", alert.name)));
            }
            Err(_) => break,
            Ok(_) => {}
        }
    }
    Ok(())
}

fn state(answer: &Value, group: &str, alert: &str) -> AlertState {
    let groups = items(&answer["data"]["groups"]).iter().filter(|one| one["name"] == group);
    let Some(rule) = groups.flat_map(|group| items(&group["rules"])).find(|rule| rule["name"] == alert) else {
        return if answer["status"] == "success" { AlertState::NotLoaded } else { AlertState::Unknown };
    };
    match (rule["health"].as_str(), rule["state"].as_str()) {
        (Some("err"), _) => AlertState::Failing,
        (_, Some("firing")) => AlertState::Firing,
        (_, Some("pending")) => AlertState::Pending,
        (Some("ok"), Some("inactive")) => AlertState::Inactive,
        _ => AlertState::Unknown,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_application_changes_only_its_own_keys() {
        let data = json!({ "shop.0.json": "a", "shop.1.json": "b", "shop-test.0.json": "c" });
        let files = BTreeMap::from([("shop.0.json".to_owned(), "a".to_owned())]);
        assert_eq!(changes("shop", &data, &files), Some(json!({ "data": { "shop.1.json": null } })));
        assert_eq!(changes("shop", &json!({ "shop.0.json": "a" }), &files), None);
        assert_eq!(changes("other", &Value::Null, &BTreeMap::new()), None);
    }

    #[test]
    fn a_rule_that_was_not_evaluated_is_not_inactive() {
        let rules = json!([
            { "name": "New", "health": "unknown", "state": "inactive" },
            { "name": "Quiet", "health": "ok", "state": "inactive" },
        ]);
        let answer = json!({ "status": "success", "data": { "groups": [{ "name": "own", "rules": rules }] } });
        let states = ["New", "Quiet", "Other"].map(|alert| state(&answer, "own", alert));
        assert_eq!(states, [AlertState::Unknown, AlertState::Inactive, AlertState::NotLoaded]);
    }
}
