//! Settings for metrics, alerts, dashboards and logs. All are specific to kk.

use schemars::JsonSchema;
use secrecy::SecretString;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::{Language, MailTls, MetricsEngine, ReceiverKind, Severity, expose};

/// Metrics, alerts and dashboards of the cluster and of all its hosts. (kk)
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct Monitoring {
    /// Install Prometheus, Alertmanager, rules and dashboards, and an exporter on every host.
    pub enabled: bool,
    /// `prometheus`, or `victoriametrics` for large sites. Both have the same targets, rules and dashboards.
    pub engine: MetricsEngine,
    /// How long metrics are kept.
    pub retention: String,
    /// Size of the volume of each Prometheus or VictoriaMetrics.
    pub size: String,
    /// Default: `local`, directories on nodes. kk installs this class too.
    pub storage_class: String,
    /// Port of the web pages, on every node.
    pub port: u16,
    /// Receivers of alerts. Without one, alerts are only on the web pages.
    pub receivers: Vec<Receiver>,
    /// Alerts that no receiver gets. They stay on the web pages.
    pub silences: Vec<Silence>,
    /// Merged over the values of the chart.
    pub values: Value,
}

impl Default for Monitoring {
    fn default() -> Self {
        Self {
            enabled: false,
            engine: MetricsEngine::Prometheus,
            retention: "15d".into(),
            size: "20Gi".into(),
            storage_class: String::new(),
            port: 30900,
            receivers: Vec::new(),
            silences: Vec::new(),
            values: Value::Null,
        }
    }
}

/// A receiver of alerts.
#[derive(Clone, Debug, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct Receiver {
    pub name: String,
    /// `webhook`, `email`, `dingtalk`, `wecom` or `feishu`.
    #[serde(rename = "type")]
    pub kind: ReceiverKind,
    /// URL that alerts are sent to. For chat groups, it contains the token.
    #[serde(skip_serializing_if = "Option::is_none", serialize_with = "expose::hidden")]
    #[schemars(with = "Option<String>", extend("writeOnly" = true))]
    pub url: Option<SecretString>,
    /// Secret that signs messages to DingTalk and Feishu.
    #[serde(skip_serializing_if = "Option::is_none", serialize_with = "expose::hidden")]
    #[schemars(with = "Option<String>", extend("writeOnly" = true))]
    pub secret: Option<SecretString>,
    /// For email: recipients.
    pub to: Vec<String>,
    /// For email: sender.
    pub from: String,
    /// For email: SMTP server and port.
    pub server: String,
    /// For email: user name on the server.
    pub username: String,
    /// For email: password of this user.
    #[serde(skip_serializing_if = "Option::is_none", serialize_with = "expose::hidden")]
    #[schemars(with = "Option<String>", extend("writeOnly" = true))]
    pub password: Option<SecretString>,
    /// For email: `required`, or `none` for a server without TLS.
    pub tls: MailTls,
    /// For email: CA certificate in PEM format, if a private CA signed the certificate of the server.
    pub ca: String,
    /// Only alerts of these severities. Default: `critical` and `warning`.
    pub severities: Vec<Severity>,
    /// Only alerts with these labels, as Alertmanager writes matchers: `alertname=~"Etcd.*"`, `node="node5"`.
    pub matchers: Vec<String>,
    /// `en` or `zh`.
    pub language: Language,
}

/// Alerts that nobody is told of, such as those of a host under repair.
#[derive(Clone, Debug, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct Silence {
    /// Name of the alert, such as `DiskFull`. Default: all.
    pub alert: String,
    /// Host of the cluster file. Default: all.
    pub host: String,
}

/// Logs of all pods, and a page to search them. (kk)
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct Logging {
    /// Install VictoriaLogs, and an agent on every node.
    pub enabled: bool,
    /// How long logs are kept.
    pub retention: String,
    /// Size of the volume with the logs.
    pub size: String,
    /// Default: `local`, directories on nodes. kk installs this class too.
    pub storage_class: String,
}

impl Default for Logging {
    fn default() -> Self {
        Self { enabled: false, retention: "15d".into(), size: "20Gi".into(), storage_class: String::new() }
    }
}
