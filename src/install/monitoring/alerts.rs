//! Alert routing: the configuration of Alertmanager, and of the relay that posts to chat bots.

use secrecy::{ExposeSecret, SecretString};
use serde_json::{Value, json};

use crate::cluster::{Language, MailTls, Receiver, ReceiverKind, Severity, Silence};

/// The relay's URL for Alertmanager; both run in the same namespace.
const RELAY: &str = "http://alert-relay:9095";

/// The null receiver: its alerts appear only on the monitoring pages.
const NONE: &str = "none";

/// Returns Alertmanager's configuration. A host that is down causes one notification, not one for everything that ran on it.
pub fn alertmanager(receivers: &[Receiver], silences: &[Silence]) -> Value {
    // Routing stops at the first matching route without `continue`.
    let routes: Vec<Value> = silences.iter().map(silence).chain(receivers.iter().map(route)).collect();
    let mut all = vec![json!({ "name": NONE })];
    all.extend(receivers.iter().map(receiver));
    json!({
        "route": {
            "receiver": NONE,
            "group_by": ["alertname"],
            "group_wait": "30s",
            "group_interval": "5m",
            "repeat_interval": "4h",
            "routes": routes,
        },
        "receivers": all,
        "inhibit_rules": [{
            "source_matchers": ["alertname=\"HostDown\""],
            "target_matchers": ["alertname!=\"HostDown\"", "node!=\"\""],
            "equal": ["node"],
        }],
    })
}

/// Returns the relay's configuration, including the bots' secrets: see [`crate::relay::RelayConfig`].
pub fn relay(receivers: &[Receiver], template: &str) -> Value {
    let robots = receivers.iter().filter(|receiver| is_robot(receiver.kind));
    let robots = robots.map(|robot| {
        json!({
            "name": robot.name,
            "type": robot.kind,
            "url": exposed(&robot.url),
            "secret": exposed(&robot.secret),
            "language": robot.language,
        })
    });
    json!({ "template": template, "robots": robots.collect::<Vec<_>>() })
}

fn is_robot(kind: ReceiverKind) -> bool {
    match kind {
        ReceiverKind::DingTalk | ReceiverKind::WeCom | ReceiverKind::Feishu => true,
        ReceiverKind::Webhook | ReceiverKind::Email => false,
    }
}

fn silence(silence: &Silence) -> Value {
    let labels = [("alertname", &silence.alert), ("node", &silence.host)];
    let matchers =
        labels.iter().filter(|(_, value)| !value.is_empty()).map(|(label, value)| format!("{label}=\"{value}\""));
    json!({ "receiver": NONE, "matchers": matchers.collect::<Vec<_>>() })
}

fn route(receiver: &Receiver) -> Value {
    let severities: Vec<&str> = match receiver.severities.as_slice() {
        [] => vec![Severity::Critical.name(), Severity::Warning.name()],
        some => some.iter().map(|severity| severity.name()).collect(),
    };
    let mut matchers = vec![format!("severity=~\"{}\"", severities.join("|"))];
    matchers.extend(receiver.matchers.iter().cloned());
    let mut route = json!({ "receiver": receiver.name, "matchers": matchers, "continue": true });
    if receiver.severities == [Severity::Watchdog] {
        // A heartbeat receiver times out within minutes. Alertmanager checks every five minutes and resends alerts older than this
        // interval; at exactly five minutes, it would skip every second check.
        route["repeat_interval"] = "4m".into();
    }
    route
}

fn receiver(receiver: &Receiver) -> Value {
    let config = match receiver.kind {
        ReceiverKind::Webhook => json!({ "webhook_configs": [{ "url": exposed(&receiver.url) }] }),
        ReceiverKind::Email => json!({ "email_configs": [mail(receiver)] }),
        ReceiverKind::DingTalk | ReceiverKind::WeCom | ReceiverKind::Feishu => {
            json!({ "webhook_configs": [{ "url": format!("{RELAY}/{}", receiver.name) }] })
        }
    };
    let mut all = json!({ "name": receiver.name });
    if let (Some(all), Value::Object(config)) = (all.as_object_mut(), config) {
        all.extend(config);
    }
    all
}

fn mail(receiver: &Receiver) -> Value {
    let (suffix, fires, over) = match receiver.language {
        Language::English => ("", "FIRING", "RESOLVED"),
        Language::Chinese => ("_zh", "告警", "已恢复"),
    };
    let state = format!("{{{{ if eq .Status \"firing\" }}}}{fires}{{{{ else }}}}{over}{{{{ end }}}}");
    let text = format!(
        "{{{{ range .Alerts }}}}{state}: {{{{ .Annotations.summary{suffix} }}}}\n{{{{ .Annotations.cause{suffix} }}}}\n\
         {{{{ .Annotations.action{suffix} }}}}\n\n{{{{ end }}}}"
    );
    let mut mail = json!({
        "to": receiver.to.join(", "),
        "from": receiver.from,
        "smarthost": receiver.server,
        "auth_username": receiver.username,
        "auth_password": exposed(&receiver.password),
        "send_resolved": true,
        "headers": { "Subject": format!("{state}: {{{{ .CommonLabels.alertname }}}} ({{{{ .CommonLabels.cluster }}}})") },
        "html": "",
        "text": text,
    });
    // Omit Alertmanager's defaults, so that the configuration of existing sites does not change.
    if receiver.tls == MailTls::None {
        mail["require_tls"] = false.into();
    }
    if !receiver.ca.is_empty() {
        mail["tls_config"] = json!({ "ca": receiver.ca });
    }
    mail
}

fn exposed(secret: &Option<SecretString>) -> &str {
    secret.as_ref().map_or("", |secret| secret.expose_secret())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn robot(name: &str, kind: ReceiverKind) -> Receiver {
        let url = Some(SecretString::from(format!("https://robots.example.org/{name}?token=t")));
        Receiver { name: name.into(), kind, url, ..Receiver::default() }
    }

    #[test]
    fn robots_are_reached_by_the_relay_and_others_directly() {
        let ops = Receiver { severities: vec![Severity::Critical], ..robot("ops", ReceiverKind::DingTalk) };
        let receivers = [ops, robot("gateway", ReceiverKind::Webhook)];
        let config = alertmanager(&receivers, &[]);
        assert_eq!(config["route"]["routes"][0]["matchers"], json!(["severity=~\"critical\""]));
        assert_eq!(config["receivers"][1]["webhook_configs"][0]["url"], json!("http://alert-relay:9095/ops"));
        assert_eq!(
            config["receivers"][2]["webhook_configs"][0]["url"],
            json!("https://robots.example.org/gateway?token=t")
        );
        let relay = relay(&receivers, "{{ cluster }}");
        let told: crate::relay::RelayConfig = serde_json::from_value(relay).unwrap();
        assert_eq!((told.robots[0].kind, told.robots.len()), (ReceiverKind::DingTalk, 1));
    }

    #[test]
    fn a_sign_of_life_comes_at_every_look() {
        let watchdog = Receiver { severities: vec![Severity::Watchdog], ..robot("watchdog", ReceiverKind::Webhook) };
        let route = alertmanager(&[watchdog], &[])["route"].clone();
        let minutes = |value: &Value| value.as_str().unwrap().strip_suffix('m').unwrap().parse::<u32>().unwrap();
        // With equal intervals, an alert sent at one check is too recent to resend at the next.
        assert!(minutes(&route["routes"][0]["repeat_interval"]) < minutes(&route["group_interval"]));
    }

    #[test]
    fn mail_goes_to_servers_inside_a_gap() {
        let mail = |receiver: Receiver| {
            let config = alertmanager(&[Receiver { kind: ReceiverKind::Email, ..receiver }], &[]);
            config["receivers"][1]["email_configs"][0].clone()
        };
        let plain = mail(Receiver { tls: MailTls::None, ..Receiver::default() });
        assert_eq!((&plain["require_tls"], &plain["tls_config"]), (&json!(false), &Value::Null));
        let own = mail(Receiver { ca: "PEM".into(), ..Receiver::default() });
        assert_eq!((&own["require_tls"], &own["tls_config"]["ca"]), (&Value::Null, &json!("PEM")));
    }

    #[test]
    fn silenced_alerts_go_to_nobody_and_labels_choose_receivers() {
        let etcd = Receiver { matchers: vec!["alertname=~\"Etcd.*\"".into()], ..robot("etcd", ReceiverKind::Webhook) };
        let silences = [Silence { alert: "DiskFull".into(), host: "node4".into() }];
        let routes = alertmanager(&[etcd], &silences)["route"]["routes"].clone();
        assert_eq!(routes[0], json!({"receiver": "none", "matchers": ["alertname=\"DiskFull\"", "node=\"node4\""]}));
        assert_eq!(routes[1]["matchers"], json!(["severity=~\"critical|warning\"", "alertname=~\"Etcd.*\""]));
    }
}
