//! Objects of Kubernetes for the services and stores of an application. Pure: the same answers make the same objects.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Map, Value, json};

use super::fill::{FilledValue, KnownSettings, variable};
use super::kind::{Data, Migrate, Resources, Service, Spread};
use super::{VersionRecord, duration};
use crate::digest::Digest;

/// Where a pod mounts a backup volume.
pub const BACKUPS: &str = "/kk-backups";
/// Label of everything that belongs to an application, with its name at the site.
pub const INSTANCE: &str = "app.kubernetes.io/instance";
pub const COMPONENT: &str = "app.kubernetes.io/name";

/// How long a pod that is to end goes on answering, so that nobody is sent to one that is gone.
const GOODBYE: u32 = 5;

/// An application with the answers of a site.
#[derive(Clone, Copy, Debug)]
pub struct ApplicationObjects<'a> {
    /// The application's name at the site, and that of its namespace.
    pub name: &'a str,
    pub record: &'a VersionRecord,
    pub known: &'a KnownSettings,
    /// Texts of the vendor's files, by their paths beside the Application.
    pub files: &'a BTreeMap<String, String>,
    pub cluster: &'a ClusterFacts,
}

/// What objects depend on in a cluster.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ClusterFacts {
    /// Major and minor version of Kubernetes.
    pub kubernetes: (u64, u64),
    /// The class of Ingress objects, where the cluster has no default one.
    pub ingress_class: Option<String>,
}

/// A file in a pod.
struct Mounted<'a> {
    path: &'a str,
    content: MountedContent,
}

/// Where the content of a file is.
enum MountedContent {
    /// In a ConfigMap of the service.
    Text(String),
    /// It is this secret answer.
    Answer(String),
    /// An item among the files with secret answers in them.
    Hidden(String),
}

impl ApplicationObjects<'_> {
    /// What keeps data.
    pub fn stores(&self) -> Vec<Value> {
        let mut objects = Vec::new();
        for (name, store) in self.wanted(&self.record.application.stores) {
            let backup = self.record.application.migrate.as_ref().and_then(|migrate| migrate.backup.as_ref());
            let backup = backup.filter(|backup| backup.store == name);
            if let Some(backup) = backup {
                let data = store.data.clone().unwrap_or_default();
                let size = if backup.size.is_empty() { data.size.clone() } else { backup.size.clone() };
                let claim = claim_spec(&Data { size, ..data }, self.known);
                objects.push(json!({
                    "apiVersion": "v1",
                    "kind": "PersistentVolumeClaim",
                    "metadata": {
                        "name": format!("{name}-backups"),
                        "labels": self.labels(name),
                        // Helm leaves it when the application is removed.
                        "annotations": { "helm.sh/resource-policy": "keep" },
                    },
                    "spec": claim,
                }));
            }
            objects.extend(self.service(name, store, backup.is_some()));
        }
        objects
    }

    /// The services that the site wants.
    pub fn services(&self) -> Vec<Value> {
        self.wanted(&self.record.application.services)
            .flat_map(|(name, service)| self.service(name, service, false))
            .collect()
    }

    /// The Job that brings data to this version, under this name; with `back`, the one that brings it back.
    pub fn migration(&self, migrate: &Migrate, job: &str, back: bool) -> Value {
        let service = Service {
            image: migrate.image.clone(),
            run: if back { migrate.back_run.clone() } else { migrate.run.clone() },
            env: migrate.env.clone(),
            resources: migrate.resources.clone(),
            user: migrate.user.or_else(|| {
                let mut alike = self.record.application.parts().filter(|(_, one)| one.image == migrate.image);
                alike.find_map(|(_, one)| one.user).filter(|_| self.record.restricted)
            }),
            ..Service::default()
        };
        let mut template = self.pod("migrate", &service, false);
        template["spec"]["restartPolicy"] = json!("Never");
        json!({
            "apiVersion": "batch/v1",
            "kind": "Job",
            "metadata": { "name": job, "labels": self.labels("migrate") },
            // A migration that fails half-way is looked at before it is tried again.
            "spec": { "backoffLimit": 0, "template": template },
        })
    }

    fn wanted<'s>(&'s self, all: &'s BTreeMap<String, Service>) -> impl Iterator<Item = (&'s str, &'s Service)> {
        all.iter().filter(|(_, one)| self.known.is_wanted(&one.when)).map(|(name, one)| (name.as_str(), one))
    }

    fn labels(&self, name: &str) -> Value {
        json!({ COMPONENT: name, INSTANCE: self.name })
    }

    /// All objects of one service or store.
    fn service(&self, name: &str, service: &Service, has_backups: bool) -> Vec<Value> {
        let metadata = || json!({ "name": name, "labels": self.labels(name) });
        let mut objects = Vec::new();
        let texts: Map<String, Value> = self
            .mounted(service)
            .into_iter()
            .enumerate()
            .filter_map(|(index, file)| match file.content {
                MountedContent::Text(text) => Some((item(index), Value::String(text))),
                MountedContent::Answer(_) | MountedContent::Hidden(_) => None,
            })
            .collect();
        if !texts.is_empty() {
            let metadata = json!({ "name": format!("{name}-files"), "labels": self.labels(name) });
            objects.push(json!({ "apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata, "data": texts }));
        }
        let template = self.pod(name, service, has_backups);
        if !service.schedule.is_empty() {
            let mut template = template;
            template["spec"]["restartPolicy"] = json!("Never");
            let job = json!({ "spec": { "backoffLimit": 2, "template": template } });
            let schedule = self.known.plainly(&service.schedule);
            let spec = json!({ "schedule": schedule, "concurrencyPolicy": "Forbid", "jobTemplate": job });
            objects.push(json!({ "apiVersion": "batch/v1", "kind": "CronJob", "metadata": metadata(), "spec": spec }));
            return objects;
        }
        let copies = self.copies(service);
        let selector = json!({ "matchLabels": self.labels(name) });
        if let Some(data) = &service.data {
            let claim = json!({ "metadata": { "name": "data" }, "spec": claim_spec(data, self.known) });
            let spec = json!({
                "serviceName": name,
                "replicas": copies,
                "selector": selector,
                "template": template,
                "volumeClaimTemplates": [claim],
            });
            objects
                .push(json!({ "apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": metadata(), "spec": spec }));
        } else {
            // A new pod is ready before an old one ends.
            let strategy = json!({ "type": "RollingUpdate", "rollingUpdate": { "maxUnavailable": 0, "maxSurge": 1 } });
            let spec = json!({ "replicas": copies, "selector": selector, "strategy": strategy, "template": template });
            objects
                .push(json!({ "apiVersion": "apps/v1", "kind": "Deployment", "metadata": metadata(), "spec": spec }));
        }
        if copies > 1 {
            let spec = json!({ "maxUnavailable": 1, "selector": selector });
            objects.push(json!({
                "apiVersion": "policy/v1", "kind": "PodDisruptionBudget", "metadata": metadata(), "spec": spec,
            }));
        }
        objects.extend(self.entrances(name, service));
        objects
    }

    /// Ways to the port of a service: for others in the cluster, and for clients outside.
    fn entrances(&self, name: &str, service: &Service) -> Vec<Value> {
        let Some(port) = service.port else { return Vec::new() };
        let metadata = || json!({ "name": name, "labels": self.labels(name) });
        let mut entry = json!({ "name": "main", "port": port, "targetPort": port });
        let mut spec = json!({ "selector": self.labels(name) });
        if let Ok(node_port) = self.known.plainly(&service.node_port).trim().parse::<u16>() {
            entry["nodePort"] = json!(node_port);
            spec["type"] = json!("NodePort");
        }
        spec["ports"] = json!([entry]);
        let mut objects = vec![json!({ "apiVersion": "v1", "kind": "Service", "metadata": metadata(), "spec": spec })];
        let address = self.known.plainly(&service.address).trim().to_owned();
        if !address.is_empty() {
            let backend = json!({ "service": { "name": name, "port": { "number": port } } });
            let paths = json!([{ "path": "/", "pathType": "Prefix", "backend": backend }]);
            let mut spec = json!({ "rules": [{ "host": address, "http": { "paths": paths } }] });
            if let Some(class) = &self.cluster.ingress_class {
                spec["ingressClassName"] = json!(class);
            }
            objects.push(json!({
                "apiVersion": "networking.k8s.io/v1", "kind": "Ingress", "metadata": metadata(), "spec": spec,
            }));
        }
        objects
    }

    fn copies(&self, service: &Service) -> u32 {
        self.known.plainly(&service.copies).trim().parse().unwrap_or(1)
    }

    /// The template of a service's pods.
    fn pod(&self, name: &str, service: &Service, has_backups: bool) -> Value {
        let mut container = json!({ "name": name, "image": service.image, "resources": resources(&service.resources) });
        let (record, is_store) = (self.record, self.record.application.stores.contains_key(name));
        let mut env = Variables { known: self.known, record, is_store, needed: BTreeSet::new(), own: Vec::new() };
        service.env.iter().for_each(|(name, text)| env.add(name, text));
        if !service.run.is_empty() {
            container["command"] = json!(service.run.iter().map(|text| env.argument(text)).collect::<Vec<_>>());
        }
        let env = env.all();
        if !env.is_empty() {
            container["env"] = Value::Array(env);
        }
        if let Some(port) = service.port {
            container["ports"] = json!([{ "containerPort": port }]);
            let page = |path: &str| json!({ "httpGet": { "path": path, "port": port } });
            let ready =
                if service.ready.is_empty() { json!({ "tcpSocket": { "port": port } }) } else { page(&service.ready) };
            container["readinessProbe"] = with(ready, json!({ "periodSeconds": 3, "timeoutSeconds": 3 }));
            if !service.alive.is_empty() {
                // A service that takes long to start is not started again meanwhile.
                let tries = (duration::or(&record.application.within, duration::START).as_secs() / 3).max(200);
                container["startupProbe"] =
                    with(page(&service.alive), json!({ "periodSeconds": 3, "failureThreshold": tries }));
                container["livenessProbe"] =
                    with(page(&service.alive), json!({ "periodSeconds": 10, "timeoutSeconds": 5 }));
            }
            // The action came with Kubernetes 1.30.
            if self.cluster.kubernetes >= (1, 30) && service.schedule.is_empty() {
                container["lifecycle"] = json!({ "preStop": { "sleep": { "seconds": GOODBYE } } });
            }
        }
        let (mut mounts, mut volumes, mut checksum) = (Vec::new(), Vec::new(), String::new());
        let mut sources: BTreeMap<&str, Value> = BTreeMap::new();
        for (index, file) in self.mounted(service).into_iter().enumerate() {
            let (volume, source, key) = match &file.content {
                MountedContent::Text(text) => {
                    checksum += &format!("{}\0{text}\0", file.path);
                    ("files", json!({ "configMap": { "name": format!("{name}-files") } }), item(index))
                }
                MountedContent::Answer(key) => {
                    ("secrets", json!({ "secret": { "secretName": record.secret } }), key.clone())
                }
                MountedContent::Hidden(key) => {
                    ("secret-files", json!({ "secret": { "secretName": record.secret_files } }), key.clone())
                }
            };
            sources.insert(volume, source);
            mounts.push(json!({ "name": volume, "mountPath": file.path, "subPath": key, "readOnly": true }));
        }
        volumes.extend(sources.into_iter().map(|(volume, source)| with(json!({ "name": volume }), source)));
        if let Some(data) = &service.data {
            mounts.push(json!({ "name": "data", "mountPath": data.path }));
        }
        if has_backups {
            mounts.push(json!({ "name": "backups", "mountPath": BACKUPS }));
            let claim = json!({ "claimName": format!("{name}-backups") });
            volumes.push(json!({ "name": "backups", "persistentVolumeClaim": claim }));
        }
        if !mounts.is_empty() {
            container["volumeMounts"] = Value::Array(mounts);
        }
        let mut spec = json!({
            "containers": [container],
            // Variables of all Services of a namespace may be taken for settings by a program.
            "enableServiceLinks": false,
            "automountServiceAccountToken": false,
        });
        if !volumes.is_empty() {
            spec["volumes"] = Value::Array(volumes);
        }
        if let Some(user) = service.user {
            spec["securityContext"] = json!({ "runAsUser": user, "runAsGroup": user, "fsGroup": user });
            if record.restricted && user != 0 {
                spec["securityContext"]["runAsNonRoot"] = json!(true);
                spec["securityContext"]["seccompProfile"] = json!({ "type": "RuntimeDefault" });
                // A binary with this file capability cannot be executed without it, and `restricted` allows it.
                let capabilities = json!({ "drop": ["ALL"], "add": ["NET_BIND_SERVICE"] });
                spec["containers"][0]["securityContext"] =
                    json!({ "allowPrivilegeEscalation": false, "capabilities": capabilities });
            }
        }
        if service.spread == Some(Spread::Hosts) {
            spec["topologySpreadConstraints"] = json!([{
                "maxSkew": 1,
                "topologyKey": "kubernetes.io/hostname",
                "whenUnsatisfiable": "ScheduleAnyway",
                "labelSelector": { "matchLabels": self.labels(name) },
            }]);
        }
        let mut metadata = json!({ "labels": self.labels(name) });
        if !checksum.is_empty() {
            // Pods read their files when they start: other files make other pods.
            metadata["annotations"] = json!({ "kk.dev/files": &Digest::of(checksum.as_bytes()).hex()[..16] });
        }
        json!({ "metadata": metadata, "spec": spec })
    }

    fn mounted<'s>(&self, service: &'s Service) -> Vec<Mounted<'s>> {
        let content = |source: &str| match self.known.fill(source) {
            FilledValue::Secret(name) => MountedContent::Answer(name),
            _ if !super::fill::named(source).is_empty() => MountedContent::Text(self.known.plainly(source)),
            _ => {
                let text = self.files.get(source).map(String::as_str).unwrap_or_default();
                match has_secret(text, self.known) {
                    true => MountedContent::Hidden(secret_item(source)),
                    false => MountedContent::Text(self.known.plainly(text)),
                }
            }
        };
        service.files.iter().map(|(path, source)| Mounted { path, content: content(source) }).collect()
    }
}

/// The item of a ConfigMap that has the file at this place of the list.
fn item(index: usize) -> String {
    format!("file-{index}")
}

/// The item of the Secret with files that has this one.
pub fn secret_item(source: &str) -> String {
    format!("file-{}", &Digest::of(source.as_bytes()).hex()[..16])
}

/// Whether a text has places for secret answers.
pub fn has_secret(text: &str, known: &KnownSettings) -> bool {
    super::fill::named(text).into_iter().any(|name| known.secret.iter().any(|secret| secret == name))
}

fn claim_spec(data: &Data, known: &KnownSettings) -> Value {
    let mut spec = json!({
        "accessModes": ["ReadWriteOnce"],
        "resources": { "requests": { "storage": known.plainly(&data.size) } },
    });
    let class = known.plainly(&data.storage_class);
    if !class.is_empty() {
        spec["storageClassName"] = json!(class);
    }
    spec
}

fn resources(resources: &Resources) -> Value {
    let mut requests = Map::new();
    let named = [("cpu", &resources.cpu), ("memory", &resources.memory)];
    requests
        .extend(named.into_iter().filter(|(_, text)| !text.is_empty()).map(|(name, text)| (name.into(), json!(text))));
    let mut all = Map::new();
    if !resources.memory.is_empty() {
        all.insert("limits".into(), json!({ "memory": resources.memory }));
    }
    if !requests.is_empty() {
        all.insert("requests".into(), Value::Object(requests));
    }
    Value::Object(all)
}

/// An object with the fields of another one.
fn with(mut one: Value, other: Value) -> Value {
    if let (Value::Object(one), Value::Object(other)) = (&mut one, other) {
        one.extend(other);
    }
    one
}

/// Environment variables of a container, with those that others need before them: Kubernetes expands `$(NAME)` only for these.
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

#[cfg(test)]
mod tests {
    use super::super::sample;
    use super::*;

    fn kinds(objects: &[Value]) -> Vec<String> {
        objects.iter().map(|one| format!("{} {}", one["kind"], one["metadata"]["name"]).replace('"', "")).collect()
    }

    #[test]
    fn each_service_becomes_what_kubernetes_runs() {
        let sample = sample::sample();
        let record = sample.record();
        let objects = sample.objects(&record);
        assert_eq!(kinds(&objects.stores()), ["PersistentVolumeClaim db-backups", "StatefulSet db", "Service db"]);
        let services = objects.services();
        assert_eq!(
            kinds(&services),
            [
                "Deployment gateway",
                "PodDisruptionBudget gateway",
                "Service gateway",
                "Ingress gateway",
                "CronJob nightly",
                "ConfigMap orders-files",
                "StatefulSet orders",
                "Service orders",
            ]
        );
        insta::assert_snapshot!(format!("{:#}", services[6]["spec"]["template"]));
        insta::assert_snapshot!(format!("{:#}", services[0]["spec"]));
    }

    #[test]
    fn no_secret_answer_is_in_an_object() {
        let sample = sample::sample();
        let record = sample.record();
        let objects = sample.objects(&record);
        let migrate = sample.spec.migrate.as_ref().unwrap();
        let mut all = [objects.stores(), objects.services()].concat();
        all.extend([objects.migration(migrate, "job", false), objects.migration(migrate, "job", true)]);
        let text = Value::Array(all).to_string();
        assert!(text.contains("$(KK_dbPassword)") && !text.contains(sample::SECRET), "{text}");
    }

    #[test]
    fn older_clusters_get_no_field_that_they_do_not_know() {
        let mut sample = sample::sample();
        let has = |sample: &sample::SampleApplication| {
            Value::Array(sample.objects(&sample.record()).services()).to_string().contains("preStop")
        };
        assert!(has(&sample));
        sample.cluster.kubernetes = (1, 29);
        assert!(!has(&sample));
    }
}
