//! The pod template of a service.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Map, Value, json};

use super::files::Content;
use super::{ApplicationObjects, BACKUPS, governing_service, with};
use crate::application::fill::{FilledValue, KnownSettings, variable};
use crate::application::{Probe, Resources, Service, Spread, VersionRecord, duration};
use crate::digest::Digest;

/// Seconds that a terminating pod keeps serving, so that no request goes to a pod that has stopped.
const GOODBYE: u32 = 5;
const HOSTNAME: &str = "kubernetes.io/hostname";

#[derive(Default)]
struct Mounts {
    mounts: Vec<Value>,
    volumes: Vec<Value>,
    /// The paths and contents of the plain files.
    contents: String,
}

impl ApplicationObjects<'_> {
    pub(super) fn pod(&self, name: &str, service: &Service, has_backups: bool) -> Value {
        let Mounts { mounts, volumes, contents } = self.mounts(name, service, has_backups);
        let mut container = self.container(name, service);
        if !mounts.is_empty() {
            container["volumeMounts"] = Value::Array(mounts);
        }
        let mut spec = json!({
            "containers": [container],
            // An application could mistake the Service link variables for its own settings.
            "enableServiceLinks": false,
            "automountServiceAccountToken": false,
        });
        if !volumes.is_empty() {
            spec["volumes"] = Value::Array(volumes);
        }
        self.secure(&mut spec, service);
        self.place(&mut spec, name, service);

        let mut annotations = Map::new();
        if !contents.is_empty() {
            // Pods read their files at startup, so a changed file must trigger a rollout.
            annotations.insert("kk.dev/files".into(), json!(Digest::of(contents.as_bytes()).hex()[..16]));
        }
        if service.stable_names {
            // A running pod gets its DNS name only when it is replaced.
            annotations.insert("kk.dev/subdomain".into(), json!(governing_service(name, service)));
        }
        if let Some(metrics) = &service.metrics {
            let port = metrics.port.or(service.first_tcp_port()).unwrap_or_default().to_string();
            let path = if metrics.path.is_empty() { "/metrics" } else { &metrics.path };
            let scrape = [("scrape", "true"), ("port", &port), ("path", path)];
            annotations.extend(scrape.map(|(key, value)| (format!("prometheus.io/{key}"), json!(value))));
        }
        let mut metadata = json!({ "labels": self.labels(name) });
        if !annotations.is_empty() {
            metadata["annotations"] = Value::Object(annotations);
        }
        json!({ "metadata": metadata, "spec": spec })
    }

    fn container(&self, name: &str, service: &Service) -> Value {
        let resources = resources(&service.resources, self.known);
        let mut container = json!({ "name": name, "image": service.image, "resources": resources });
        let (record, is_store) = (self.record, self.record.application.stores.contains_key(name));
        let mut env = Variables { known: self.known, record, is_store, needed: BTreeSet::new(), own: Vec::new() };
        service.env.iter().for_each(|(name, text)| env.add(name, text));
        for (field, words) in [("command", &service.run), ("args", &service.args)] {
            if !words.is_empty() {
                container[field] = words.iter().map(|text| env.argument(text)).collect();
            }
        }
        let env = env.all();
        if !env.is_empty() {
            container["env"] = Value::Array(env);
        }
        let ports = service.all_ports();
        if !ports.is_empty() {
            let ports = ports.iter().map(|one| match one.protocol.is_tcp() {
                true => json!({ "containerPort": one.port }),
                false => json!({ "containerPort": one.port, "protocol": one.protocol.name() }),
            });
            container["ports"] = ports.collect();
        }
        if let Some(ready) = self.probe(&service.ready.probe(), service) {
            container["readinessProbe"] = with(ready, json!({ "periodSeconds": 3, "timeoutSeconds": 3 }));
        }
        if let Some(alive) = self.probe(&service.alive.probe(), service).filter(|_| !service.alive.is_empty()) {
            // Do not restart a slow service while it is still starting.
            let tries = (duration::or(&record.application.within, duration::START).as_secs() / 3).max(200);
            let mut startup = with(alive.clone(), json!({ "periodSeconds": 3, "failureThreshold": tries }));
            if alive.get("exec").is_some() {
                startup["timeoutSeconds"] = json!(5);
            }
            container["startupProbe"] = startup;
            container["livenessProbe"] = with(alive, json!({ "periodSeconds": 10, "timeoutSeconds": 5 }));
        }
        // The `sleep` action needs Kubernetes 1.30.
        if !ports.is_empty() && self.cluster.kubernetes >= (1, 30) && service.schedule.is_empty() {
            container["lifecycle"] = json!({ "preStop": { "sleep": { "seconds": GOODBYE } } });
        }
        container
    }

    /// Returns `None` if the probe needs a TCP port and the service has none.
    fn probe(&self, probe: &Probe, service: &Service) -> Option<Value> {
        if !probe.run.is_empty() {
            let command: Vec<String> = probe.run.iter().map(|word| self.known.plainly(word)).collect();
            return Some(json!({ "exec": { "command": command } }));
        }
        let port = probe.port.or(service.first_tcp_port())?;
        Some(match probe.path.as_str() {
            "" => json!({ "tcpSocket": { "port": port } }),
            path => json!({ "httpGet": { "path": path, "port": port } }),
        })
    }

    fn mounts(&self, name: &str, service: &Service, has_backups: bool) -> Mounts {
        let (mut all, mut sources) = (Mounts::default(), BTreeMap::new());
        let secret = |name: &str| json!({ "secret": { "secretName": name } });
        for (path, content) in self.mounted(service) {
            let (volume, source, key) = match content {
                Content::Plain { key, text } => {
                    all.contents += &format!("{path}\0{text}\0");
                    ("files", json!({ "configMap": { "name": format!("{name}-files") } }), key)
                }
                Content::Answer(key) => ("secrets", secret(&self.record.secret), key),
                Content::Hidden(key) => ("secret-files", secret(&self.record.secret_files), key),
            };
            sources.insert(volume, source);
            all.mounts.push(json!({ "name": volume, "mountPath": path, "subPath": key, "readOnly": true }));
        }
        all.volumes.extend(sources.into_iter().map(|(volume, source)| with(json!({ "name": volume }), source)));
        if let Some(data) = &service.data {
            all.mounts.extend((!data.path.is_empty()).then(|| json!({ "name": "data", "mountPath": data.path })));
            let directories = data.paths.iter();
            all.mounts
                .extend(directories.map(|(own, path)| json!({ "name": "data", "mountPath": path, "subPath": own })));
        }
        for (index, (path, source)) in service.host_paths.iter().enumerate() {
            let (volume, source) = (format!("host-{index}"), self.known.word(source));
            let (source, read_only) = source.strip_suffix(":ro").map_or((source.as_str(), false), |path| (path, true));
            all.mounts.push(json!({ "name": volume, "mountPath": path, "readOnly": read_only }));
            all.volumes.push(json!({ "name": volume, "hostPath": { "path": source } }));
        }
        if has_backups {
            all.mounts.push(json!({ "name": "backups", "mountPath": BACKUPS }));
            let claim = json!({ "claimName": format!("{name}-backups") });
            all.volumes.push(json!({ "name": "backups", "persistentVolumeClaim": claim }));
        }
        all
    }

    /// Sets the user and, for a non-root user, the fields that the Pod Security level `restricted` requires.
    fn secure(&self, spec: &mut Value, service: &Service) {
        let non_root = json!({ "runAsNonRoot": true, "seccompProfile": { "type": "RuntimeDefault" } });
        // A binary with this file capability cannot be executed without it, and `restricted` allows it.
        let capabilities = json!({ "drop": ["ALL"], "add": ["NET_BIND_SERVICE"] });
        let confined = json!({ "allowPrivilegeEscalation": false, "capabilities": capabilities });
        match service.user {
            Some(user) => {
                spec["securityContext"] = json!({ "runAsUser": user, "runAsGroup": user, "fsGroup": user });
                if self.record.restricted && user != 0 {
                    spec["securityContext"] = with(spec["securityContext"].take(), non_root);
                    spec["containers"][0]["securityContext"] = confined;
                }
            }
            None if self.record.non_root.contains(&service.image) => {
                spec["containers"][0]["securityContext"] = with(confined, non_root);
            }
            None => {}
        }
    }

    /// Sets the scheduling constraints.
    fn place(&self, spec: &mut Value, name: &str, service: &Service) {
        let selector = json!({ "matchLabels": self.labels(name) });
        match service.spread {
            Some(Spread::Hosts) => {
                spec["topologySpreadConstraints"] = json!([{
                    "maxSkew": 1,
                    "topologyKey": HOSTNAME,
                    "whenUnsatisfiable": "ScheduleAnyway",
                    "labelSelector": selector,
                }]);
            }
            Some(Spread::SeparateHosts) => {
                let terms = json!([{ "topologyKey": HOSTNAME, "labelSelector": selector }]);
                spec["affinity"] =
                    json!({ "podAntiAffinity": { "requiredDuringSchedulingIgnoredDuringExecution": terms } });
            }
            None => {}
        }
        let labels = service.node_labels(self.known);
        if !labels.is_empty() {
            spec["nodeSelector"] = json!(labels);
        }
    }
}

fn resources(resources: &Resources, known: &KnownSettings) -> Value {
    let limits = resources.limits.clone().unwrap_or_default();
    let memory_limit = if limits.memory.is_empty() { &resources.memory } else { &limits.memory };
    let mut all = Map::new();
    for (kind, cpu, memory) in [("limits", &limits.cpu, memory_limit), ("requests", &resources.cpu, &resources.memory)]
    {
        let values = [("cpu", known.word(cpu)), ("memory", known.word(memory))].into_iter();
        let values: Map<_, _> =
            values.filter(|(_, text)| !text.is_empty()).map(|(key, text)| (key.into(), json!(text))).collect();
        if !values.is_empty() {
            all.insert(kind.into(), Value::Object(values));
        }
    }
    Value::Object(all)
}

/// The environment variables of a container. Dependencies come first, because Kubernetes expands `$(NAME)` only for earlier variables.
struct Variables<'a> {
    known: &'a KnownSettings,
    record: &'a VersionRecord,
    is_store: bool,
    needed: BTreeSet<String>,
    own: Vec<Value>,
}

impl Variables<'_> {
    fn add(&mut self, name: &str, text: &str) {
        let variable = match self.known.fill(text) {
            FilledValue::Text(text) => json!({ "name": name, "value": text }),
            FilledValue::Secret(secret) => self.of_secret(name, &secret),
            FilledValue::WithSecrets { text, secrets } => {
                self.needed.extend(secrets);
                json!({ "name": name, "value": text })
            }
        };
        self.own.push(variable);
    }

    fn argument(&mut self, text: &str) -> String {
        match self.known.fill(text) {
            FilledValue::Text(text) => text,
            FilledValue::Secret(secret) => {
                let text = format!("$({})", variable(&secret));
                self.needed.insert(secret);
                text
            }
            FilledValue::WithSecrets { text, secrets } => {
                self.needed.extend(secrets);
                text
            }
        }
    }

    fn of_secret(&self, name: &str, secret: &str) -> Value {
        let source = self.record.store_secrets.get(secret).filter(|_| self.is_store).unwrap_or(&self.record.secret);
        json!({ "name": name, "valueFrom": { "secretKeyRef": { "name": source, "key": secret } } })
    }

    fn all(self) -> Vec<Value> {
        let needed = self.needed.iter().map(|secret| self.of_secret(&variable(secret), secret));
        let mut all: Vec<Value> = needed.collect();
        all.extend(self.own);
        all
    }
}
