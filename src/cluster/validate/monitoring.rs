//! Monitoring and logs.

use secrecy::ExposeSecret;

use super::Problems;
use crate::cluster::{ClusterSpec, MetricsEngine, Monitoring, Receiver, ReceiverKind, names};
use crate::quantity::parse_quantity;
use crate::yaml::{Problem, YamlPath};

/// The default NodePort range (API server, `--service-node-port-range`).
const NODE_PORTS: std::ops::RangeInclusive<u16> = 30000..=32767;

pub fn check(spec: &ClusterSpec, problems: &mut Problems) {
    let (monitoring, logging) = (&spec.monitoring, &spec.logging);
    for (part, retention, size) in
        [("monitoring", &monitoring.retention, &monitoring.size), ("logging", &logging.retention, &logging.size)]
    {
        let path = YamlPath::of("spec").key(part);
        if !is_age(retention) {
            let message = format!("{retention:?} is not a retention time");
            problems.push(Problem::new(path.key("retention"), message).hint("write 15d, or 36h"));
        }
        if parse_quantity(size).is_none_or(|bytes| bytes < 1 << 20) {
            let message = format!("{size:?} is not a volume size");
            problems.push(Problem::new(path.key("size"), message).hint("write 20Gi"));
        }
    }
    if monitoring.engine == MetricsEngine::VictoriaMetrics {
        victoriametrics(monitoring, problems);
    }
    if !NODE_PORTS.contains(&monitoring.port) {
        let message = format!("spec.monitoring.port must be between {} and {}", NODE_PORTS.start(), NODE_PORTS.end());
        problems.add(YamlPath::of("spec.monitoring.port"), message);
    }
    let mut seen: Vec<&str> = Vec::new();
    for (index, receiver) in monitoring.receivers.iter().enumerate() {
        let path = YamlPath::of("spec.monitoring.receivers").index(index);
        // The name becomes part of an address.
        if !names::is_label_value(&receiver.name) || ["", "none"].contains(&receiver.name.as_str()) {
            problems.add(path.key("name"), format!("{:?} cannot be the name of a receiver", receiver.name));
        } else if seen.contains(&receiver.name.as_str()) {
            problems.add(path.key("name"), format!("another receiver has the name {:?}", receiver.name));
        }
        seen.push(&receiver.name);
        complete(&path, receiver, problems);
        for (index, matcher) in receiver.matchers.iter().enumerate().filter(|(_, matcher)| !is_matcher(matcher)) {
            let message = format!("{matcher:?} does not match labels");
            let problem = Problem::new(path.key("matchers").index(index), message);
            problems.push(problem.hint("write node=\"node5\", or alertname=~\"Etcd.*\""));
        }
    }
    for (index, silence) in monitoring.silences.iter().enumerate() {
        let path = YamlPath::of("spec.monitoring.silences").index(index);
        if silence.alert.is_empty() && silence.host.is_empty() {
            problems.add(path.clone(), format!("{path} would silence every alert: name an alert or a host"));
        }
        if !silence.host.is_empty() && !spec.hosts.iter().any(|host| host.name == silence.host) {
            problems.add(path.key("host"), format!("{path}.host is not in spec.hosts: {:?}", silence.host));
        }
        if !silence.alert.chars().all(|letter| letter.is_ascii_alphanumeric() || letter == '_') {
            problems.add(path.key("alert"), format!("{:?} is not the name of an alert", silence.alert));
        }
    }
}

/// Reports settings that Prometheus supports and VictoriaMetrics does not.
fn victoriametrics(monitoring: &Monitoring, problems: &mut Problems) {
    let path = YamlPath::of("spec.monitoring");
    let hours = monitoring.retention.strip_suffix('h').and_then(|hours| hours.parse::<u32>().ok());
    if hours.is_some_and(|hours| hours < 24) {
        problems.add(path.clone().key("retention"), "VictoriaMetrics keeps metrics for a day at least");
    }
    let remote = monitoring.values.pointer("/prometheus/remoteWrite").and_then(|remote| remote.as_array());
    if remote.is_some_and(|remote| !remote.is_empty()) {
        let message = "VictoriaMetrics does not send samples to another system";
        problems.push(Problem::new(path.key("values"), message).hint("remove remoteWrite, or set engine: prometheus"));
    }
}

/// Whether `text` is an Alertmanager matcher: a label, an operator and a quoted value ("Matcher").
fn is_matcher(text: &str) -> bool {
    let label = text.find(|letter: char| !letter.is_ascii_alphanumeric() && letter != '_').unwrap_or(text.len());
    let rest = &text[label..];
    let value = ["=~", "!~", "!=", "="].iter().find_map(|operator| rest.strip_prefix(operator));
    let quoted = value.and_then(|value| value.strip_prefix('"')?.strip_suffix('"'));
    label > 0 && quoted.is_some_and(|value| !value.contains(['"', '\n']))
}

fn complete(path: &YamlPath, receiver: &Receiver, problems: &mut Problems) {
    if receiver.kind == ReceiverKind::Email {
        for (key, missing) in [
            ("to", receiver.to.is_empty()),
            ("from", receiver.from.is_empty()),
            ("server", !receiver.server.contains(':')),
        ] {
            if missing {
                problems.add(path.key(key), format!("mail needs {path}.{key}"));
            }
        }
        if !receiver.ca.is_empty() && !receiver.ca.contains("-----BEGIN CERTIFICATE-----") {
            let problem = Problem::new(path.key("ca"), format!("{path}.ca is not a certificate in PEM format"));
            problems.push(problem.hint("write the lines from BEGIN CERTIFICATE to END CERTIFICATE after `ca: |`"));
        }
        return;
    }
    let url = receiver.url.as_ref().map_or("", |url| url.expose_secret());
    if !url.starts_with("https://") && !url.starts_with("http://") {
        problems.add(path.key("url"), format!("{path}.url must begin with https:// or http://"));
    }
}

/// Whether `text` is a Prometheus duration in whole hours, days, weeks or years.
fn is_age(text: &str) -> bool {
    text.strip_suffix(['h', 'd', 'w', 'y']).is_some_and(|number| number.parse::<u32>().is_ok_and(|number| number > 0))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn what_monitoring_could_not_do_is_refused() {
        let spec = json!({
            "hosts": [{"name": "node1"}],
            "monitoring": {
                "engine": "victoriametrics", "retention": "12h", "size": "some", "port": 9090,
                "values": {"prometheus": {"remoteWrite": [{"url": "http://192.0.2.81/api/v1/write"}]}},
                "receivers": [{"name": "none", "type": "webhook", "url": "ftp://192.0.2.82", "matchers": ["node5"]}],
                "silences": [{}, {"host": "node9"}],
            },
            "logging": {"retention": "7"},
        });
        let mut problems = Problems::default();
        check(&serde_json::from_value(spec).unwrap(), &mut problems);
        let told: String =
            problems.0.iter().map(|problem| format!("{}: {}\n", problem.path, problem.message)).collect();
        insta::assert_snapshot!(told, @r#"
        spec.monitoring.size: "some" is not a volume size
        spec.logging.retention: "7" is not a retention time
        spec.monitoring.retention: VictoriaMetrics keeps metrics for a day at least
        spec.monitoring.values: VictoriaMetrics does not send samples to another system
        spec.monitoring.port: spec.monitoring.port must be between 30000 and 32767
        spec.monitoring.receivers[0].name: "none" cannot be the name of a receiver
        spec.monitoring.receivers[0].url: spec.monitoring.receivers[0].url must begin with https:// or http://
        spec.monitoring.receivers[0].matchers[0]: "node5" does not match labels
        spec.monitoring.silences[0]: spec.monitoring.silences[0] would silence every alert: name an alert or a host
        spec.monitoring.silences[1].host: spec.monitoring.silences[1].host is not in spec.hosts: "node9"
        "#);
        let mut problems = Problems::default();
        let spec = json!({"monitoring": {"engine": "victoriametrics", "retention": "24h"}});
        check(&serde_json::from_value(spec).unwrap(), &mut problems);
        assert!(problems.0.is_empty());
    }
}
