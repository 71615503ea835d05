//! The alerts and dashboards of an application, and the files that Prometheus and the dashboard pages read. Pure.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use regex::Regex;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use super::fill::KnownSettings;
use super::{VersionRecord, duration};
use crate::digest::Digest;

/// The longest query, in bytes.
const LONGEST_QUERY: usize = 4096;

/// An alert rule.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
#[schemars(extend("x-hints" = {
    "alert": "did you mean \"name\"?",
    "annotations": "write severity, summary, cause and action directly in the alert",
    "labels": "write severity, summary, cause and action directly in the alert",
}))]
pub struct Alert {
    /// Letters, digits and `_`.
    pub name: String,
    /// A PromQL query. The alert fires while it has a result. Select your pods with `namespace="{{ application }}"`.
    pub expr: String,
    /// How long the query must have a result before the alert fires, such as `5m`.
    #[serde(rename = "for", skip_serializing_if = "String::is_empty")]
    pub pending: String,
    /// `warning` or `critical`.
    pub severity: AlertSeverity,
    /// What is wrong. It may have `{{ $labels.pod }}` and `{{ $value }}`.
    pub summary: String,
    /// The likely cause.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub cause: String,
    /// What the operator should do.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub action: String,
    /// `summary` in Chinese.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub summary_zh: String,
    /// `cause` in Chinese.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub cause_zh: String,
    /// `action` in Chinese.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub action_zh: String,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
#[schemars(inline)]
pub enum AlertSeverity {
    #[default]
    Warning,
    Critical,
}

/// A page of graphs.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct Dashboard {
    /// Title of the page.
    pub title: String,
    /// The graphs, two in a row.
    pub panels: Vec<Panel>,
}

/// A graph.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct Panel {
    /// Title of the graph.
    pub title: String,
    /// A PromQL query.
    pub query: String,
    /// Name of each line, with labels in braces: `{{pod}}`.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub legend: String,
    /// Unit of the values, such as `s`, `bytes` or `%`.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub unit: String,
}

impl Alert {
    /// Returns the non-empty texts of the alert, keyed by annotation name.
    pub fn annotations(&self) -> impl Iterator<Item = (&'static str, &String)> {
        let all = [
            ("summary", &self.summary),
            ("cause", &self.cause),
            ("action", &self.action),
            ("summary_zh", &self.summary_zh),
            ("cause_zh", &self.cause_zh),
            ("action_zh", &self.action_zh),
        ];
        all.into_iter().filter(|(_, text)| !text.is_empty())
    }
}

/// Returns why a query is invalid, or `None` if it is valid.
pub fn query_error(query: &str) -> Option<String> {
    use promql_parser::parser::value::ValueType;
    if query.len() > LONGEST_QUERY {
        return Some(format!("it is longer than {LONGEST_QUERY} bytes"));
    }
    match promql_parser::parser::parse(query).map(|expr| expr.value_type()) {
        Ok(ValueType::Vector | ValueType::Scalar) => None,
        Ok(_) => Some("its result is a range or a string".to_owned()),
        Err(reason) => Some(crate::printable::value(&reason)),
    }
}

/// Whether Prometheus accepts the text of an annotation. One invalid template would keep it from loading any rule, so only a label or
/// the value is allowed, with at most one function.
pub fn is_template(text: &str) -> bool {
    const ACTION: &str = r#"(?x) \{\{ \s* (\$value | \$labels\.[a-zA-Z_][a-zA-Z0-9_]*)
        ( \s* \| \s* (humanize(1024|Duration|Percentage|Timestamp)? | printf \s+ "[%.0-9a-z]+") )? \s* \}\}"#;
    static ACTIONS: LazyLock<Option<Regex>> = LazyLock::new(|| Regex::new(ACTION).ok());
    ACTIONS.as_ref().is_some_and(|actions| !actions.replace_all(text, "{}").contains("{{"))
}

/// Returns the name of an application's rule group.
pub fn group(name: &str) -> String {
    format!("application-{name}")
}

/// An application's files for cluster monitoring. Each file name starts with the application name and a dot.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct MonitoringFiles {
    pub rules: BTreeMap<String, String>,
    /// For the VictoriaMetrics UI.
    pub dashboards: BTreeMap<String, String>,
    pub grafana: BTreeMap<String, String>,
}

impl MonitoringFiles {
    pub fn of(name: &str, record: &VersionRecord) -> Self {
        let (spec, known, mut files) = (&record.application, record.known(name), Self::default());
        if !spec.alerts.is_empty() {
            let rules: Vec<Value> = spec.alerts.iter().map(|alert| rule(name, alert, &known)).collect();
            let groups = json!({ "groups": [{ "name": group(name), "rules": rules }] });
            files.rules.insert(format!("{name}.yaml"), groups.to_string());
        }
        for (index, dashboard) in spec.dashboards.iter().enumerate() {
            let (file, title) = (format!("{name}.{index}.json"), format!("{name}: {}", dashboard.title));
            files.dashboards.insert(file.clone(), vmui(&title, dashboard, &known).to_string());
            files.grafana.insert(file.clone(), grafana(&file, &title, dashboard, &known).to_string());
        }
        files
    }
}

fn rule(name: &str, alert: &Alert, known: &KnownSettings) -> Value {
    let annotations: BTreeMap<_, _> = alert.annotations().map(|(key, text)| (key, known.plainly(text))).collect();
    let pending = duration::parse(&known.word(&alert.pending)).unwrap_or_default();
    json!({
        "alert": alert.name,
        "expr": known.plainly(&alert.expr),
        "for": format!("{}s", pending.as_secs()),
        "labels": { "severity": alert.severity, "application": name },
        "annotations": annotations,
    })
}

fn vmui(title: &str, dashboard: &Dashboard, known: &KnownSettings) -> Value {
    let panel = |panel: &Panel| {
        let (expr, alias) = ([known.plainly(&panel.query)], [&panel.legend]);
        json!({ "title": panel.title, "unit": panel.unit, "width": 6, "expr": expr, "alias": alias, "showLegend": true })
    };
    json!({ "title": title, "rows": [{ "panels": dashboard.panels.iter().map(panel).collect::<Vec<_>>() }] })
}

fn grafana(file: &str, title: &str, dashboard: &Dashboard, known: &KnownSettings) -> Value {
    let source = json!({ "type": "prometheus", "uid": "prometheus" });
    let panel = |(index, panel): (usize, &Panel)| {
        let unit = match panel.unit.as_str() {
            "%" => "percent",
            "bytes/s" => "Bps",
            "" => "short",
            unit => unit,
        };
        json!({
            "type": "timeseries",
            "title": panel.title,
            "datasource": source,
            "targets": [{ "refId": "A", "expr": known.plainly(&panel.query), "legendFormat": panel.legend }],
            "gridPos": { "x": index % 2 * 12, "y": index / 2 * 8, "w": 12, "h": 8 },
            "fieldConfig": { "defaults": { "unit": unit }, "overrides": [] },
        })
    };
    let panels: Vec<Value> = dashboard.panels.iter().enumerate().map(panel).collect();
    json!({ "uid": &Digest::of(file.as_bytes()).hex()[..32], "title": title, "schemaVersion": 39, "panels": panels })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_templates_that_prometheus_loads_are_accepted() {
        for text in ["plain }}", "{{ $labels.pod }} has {{$value | humanize}}", r#"{{ $value | printf "%.1f" }}"#] {
            assert!(is_template(text), "{text}");
        }
        for text in ["{{ $label.pod }}", "{{ pod }}", "{{ $value", "{{ $value | humanise }}", "{{{ $value }}"] {
            assert!(!is_template(text), "{text}");
        }
    }

    #[test]
    fn a_query_must_give_a_value_for_each_series() {
        assert_eq!(query_error("sum(rate(requests_total{code=~\"5..\"}[5m])) > 1"), None);
        for query in ["", "rate(requests_total) > 1", "requests_total[5m]", "sum(up", &"(".repeat(5000)] {
            assert!(query_error(query).is_some(), "{query}");
        }
    }
}
