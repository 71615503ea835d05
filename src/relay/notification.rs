//! Alertmanager's notifications, and their rendering as messages.

use std::collections::BTreeMap;

use minijinja::{Environment, UndefinedBehavior, context};
use serde::Deserialize;

use super::AlertError;
use crate::cluster::Language;

/// The used fields of a notification (Prometheus, "Alerting configuration", `webhook_config`).
#[derive(Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Notification {
    pub alerts: Vec<Alert>,
    #[serde(default)]
    pub common_labels: BTreeMap<String, String>,
}

/// One alert.
#[derive(Debug, Deserialize)]
pub struct Alert {
    pub status: AlertStatus,
    #[serde(default)]
    pub labels: BTreeMap<String, String>,
    #[serde(default)]
    pub annotations: BTreeMap<String, String>,
}

/// Whether an alert is still firing.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum AlertStatus {
    Firing,
    Resolved,
}

/// Title and text of a message.
#[derive(Debug, PartialEq, Eq)]
pub struct Message {
    pub title: String,
    /// Markdown.
    pub text: String,
}

impl Notification {
    /// Parses a request body. Fails if it is not a notification, or has no alerts.
    pub fn read(body: &[u8]) -> Result<Self, AlertError> {
        let read: Self = serde_json::from_slice(body).map_err(|error| AlertError::Notification(error.to_string()))?;
        if read.alerts.is_empty() {
            return Err(AlertError::Notification("it has no alerts".into()));
        }
        Ok(read)
    }

    /// Renders the notification as a message.
    pub fn message(&self, template: &str, language: Language) -> Result<Message, AlertError> {
        let alerts: Vec<_> = self.alerts.iter().map(|alert| alert.told(language)).collect();
        let mut environment = Environment::new();
        environment.set_undefined_behavior(UndefinedBehavior::Lenient);
        let values = context! {
            alerts => alerts,
            language => if language == Language::Chinese { "zh" } else { "en" },
            cluster => self.common_labels.get("cluster"),
        };
        let text = environment.render_str(template, values).map_err(|error| AlertError::Template(error.to_string()))?;
        let title = self.alerts.iter().map(|alert| alert.text("summary", language)).next().unwrap_or_default();
        Ok(Message { title, text: text.trim().to_owned() })
    }
}

impl Alert {
    fn told(&self, language: Language) -> minijinja::Value {
        context! {
            name => self.labels.get("alertname"),
            resolved => self.status == AlertStatus::Resolved,
            summary => self.text("summary", language),
            cause => self.text("cause", language),
            action => self.text("action", language),
            labels => &self.labels,
        }
    }

    /// Returns an annotation in the bot's language. Falls back to English, then (for the summary) to the alert's name.
    fn text(&self, annotation: &str, language: Language) -> String {
        let own = (language == Language::Chinese).then(|| self.annotations.get(&format!("{annotation}_zh"))).flatten();
        let found = own.or_else(|| self.annotations.get(annotation)).cloned();
        let name = || if annotation == "summary" { self.labels.get("alertname").cloned() } else { None };
        found.or_else(name).unwrap_or_default()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const TEMPLATE: &str = include_str!("../../templates/alerts.md");

    fn notification() -> Notification {
        let body = r#"{"version":"4","status":"firing","commonLabels":{"cluster":"quickstart"},"alerts":[
            {"status":"firing","labels":{"alertname":"HostDown","node":"node1"},"annotations":
                {"summary":"node1 is down","cause":"It has no power.","action":"Look at it.","summary_zh":"node1 已停机"}},
            {"status":"resolved","labels":{"alertname":"HostDown"},"annotations":{}}]}"#;
        Notification::read(body.as_bytes()).unwrap()
    }

    #[test]
    fn people_read_what_it_is_and_what_to_do() {
        let message = notification().message(TEMPLATE, Language::English).unwrap();
        assert_eq!(message.title, "node1 is down");
        let english = "**FIRING: node1 is down**\n\nIt has no power.\n\nLook at it.\n\n**RESOLVED: HostDown**\n\nquickstart · HostDown";
        assert_eq!(message.text, english);
        let chinese = notification().message(TEMPLATE, Language::Chinese).unwrap();
        assert!(chinese.text.starts_with("**告警: node1 已停机**\n\nIt has no power."), "{}", chinese.text);
    }

    #[test]
    fn what_is_no_notification_is_refused() {
        assert!(matches!(Notification::read(b"{}"), Err(AlertError::Notification(_))));
        assert!(matches!(Notification::read(br#"{"alerts":[]}"#), Err(AlertError::Notification(_))));
        let broken = notification().message("{% for %}", Language::English);
        assert!(matches!(broken, Err(AlertError::Template(_))));
    }
}
