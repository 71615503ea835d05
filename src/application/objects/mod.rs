//! Generates the Kubernetes objects for the services and stores of an application. Pure: the same values give the same objects.

mod files;
mod network;
pub mod patch;
mod pod;

use std::collections::BTreeMap;

use serde_json::{Value, json};

use super::fill::KnownSettings;
use super::{Data, Migrate, PatchTarget, Service, Spread, VersionRecord};
pub use files::{has_secret, secret_item};
pub use network::{governing_service, node_service, tls_secret};

/// Where a pod mounts a backup volume.
pub const BACKUPS: &str = "/kk-backups";
/// The label on every object of an application. Its value is the application's name at the site.
pub const INSTANCE: &str = "app.kubernetes.io/instance";
pub const COMPONENT: &str = "app.kubernetes.io/name";

/// An application with the setting values of a site.
#[derive(Clone, Copy, Debug)]
pub struct ApplicationObjects<'a> {
    /// The application's name at the site, which is also its namespace.
    pub name: &'a str,
    pub record: &'a VersionRecord,
    pub known: &'a KnownSettings,
    /// The contents of the vendor's files, by path relative to the Application.
    pub files: &'a BTreeMap<String, String>,
    pub cluster: &'a ClusterFacts,
}

/// The cluster properties that affect the generated objects.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ClusterFacts {
    /// Major and minor version of Kubernetes.
    pub kubernetes: (u64, u64),
    /// The class for Ingress objects, if the cluster has no default class.
    pub ingress_class: Option<String>,
}

impl ApplicationObjects<'_> {
    /// Returns the objects for stores and external servers. A migration may need both.
    pub fn stores(&self) -> Vec<Value> {
        let mut objects = self.externals();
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
                        // Helm keeps this object when the application is removed.
                        "annotations": { "helm.sh/resource-policy": "keep" },
                    },
                    "spec": claim,
                }));
            }
            objects.extend(self.service(name, store, backup.is_some()));
        }
        objects
    }

    /// Returns the objects for the services that the site enables.
    pub fn services(&self) -> Vec<Value> {
        self.wanted(&self.record.application.services)
            .flat_map(|(name, service)| self.service(name, service, false))
            .collect()
    }

    /// Returns the Job named `job` that migrates data to this version, or rolls the migration back if `back` is set.
    pub fn migration(&self, migrate: &Migrate, job: &str, back: bool) -> Value {
        let service = Service {
            image: migrate.image.clone(),
            run: if back { migrate.back_run.clone() } else { migrate.run.clone() },
            args: if back { Vec::new() } else { migrate.args.clone() },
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
            // No retries: a migration that fails halfway must be inspected first.
            "spec": { "backoffLimit": 0, "template": template },
        })
    }

    fn wanted<'s>(&'s self, all: &'s BTreeMap<String, Service>) -> impl Iterator<Item = (&'s str, &'s Service)> {
        all.iter().filter(|(_, one)| self.known.is_wanted(&one.when)).map(|(name, one)| (name.as_str(), one))
    }

    fn labels(&self, name: &str) -> Value {
        json!({ COMPONENT: name, INSTANCE: self.name })
    }

    /// An object that belongs to the service `owner`.
    fn object(&self, (api, kind): (&str, &str), name: &str, owner: &str, fields: Value) -> Value {
        let metadata = json!({ "name": name, "labels": self.labels(owner) });
        with(json!({ "apiVersion": api, "kind": kind, "metadata": metadata }), fields)
    }

    /// All objects of one service or store.
    fn service(&self, name: &str, service: &Service, has_backups: bool) -> Vec<Value> {
        let mut template = self.pod(name, service, has_backups);
        if let Some(changes) = service.patch.get(PatchTarget::Pod.kind()) {
            patch::apply(&mut template, changes, self.known);
        }
        let mut objects = Vec::from_iter(self.config_map(name, service));
        objects.push(self.workload(name, service, template));
        if service.schedule.is_empty() {
            if service.replicas(self.known) > 1 {
                let spec = json!({ "maxUnavailable": 1, "selector": { "matchLabels": self.labels(name) } });
                objects.push(self.object(("policy/v1", "PodDisruptionBudget"), name, name, json!({ "spec": spec })));
            }
            objects.extend(self.network(name, service));
        }
        for object in objects.iter_mut().filter(|object| object["metadata"]["name"] == name) {
            if let Some(changes) = object["kind"].as_str().and_then(|kind| service.patch.get(kind)) {
                patch::apply(object, changes, self.known);
            }
        }
        objects
    }

    fn workload(&self, name: &str, service: &Service, mut template: Value) -> Value {
        let (replicas, selector) = (service.replicas(self.known), json!({ "matchLabels": self.labels(name) }));
        let (api, spec) = match service.workload() {
            PatchTarget::CronJob => {
                template["spec"] = with(template["spec"].take(), json!({ "restartPolicy": "Never" }));
                let job = json!({ "spec": { "backoffLimit": 2, "template": template } });
                let schedule = self.known.plainly(&service.schedule);
                ("batch/v1", json!({ "schedule": schedule, "concurrencyPolicy": "Forbid", "jobTemplate": job }))
            }
            PatchTarget::StatefulSet => {
                let mut spec = json!({
                    "serviceName": governing_service(name, service),
                    "replicas": replicas,
                    "selector": selector,
                    "template": template,
                });
                if let Some(data) = &service.data {
                    let claim = json!({ "metadata": { "name": "data" }, "spec": claim_spec(data, self.known) });
                    spec["volumeClaimTemplates"] = json!([claim]);
                }
                // Peers that wait for each other must start together.
                if service.stable_names {
                    spec["podManagementPolicy"] = json!("Parallel");
                }
                ("apps/v1", spec)
            }
            _ => {
                // Keep an old pod until its replacement is ready, unless the replacement may need the old pod's node.
                let surge = u8::from(service.spread != Some(Spread::SeparateHosts));
                let rolling = json!({ "maxUnavailable": 1 - surge, "maxSurge": surge });
                let strategy = json!({ "type": "RollingUpdate", "rollingUpdate": rolling });
                (
                    "apps/v1",
                    json!({ "replicas": replicas, "selector": selector, "strategy": strategy, "template": template }),
                )
            }
        };
        self.object((api, service.workload().kind()), name, name, json!({ "spec": spec }))
    }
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

/// Adds the fields of `other` to `one`.
fn with(mut one: Value, other: Value) -> Value {
    if let (Value::Object(one), Value::Object(other)) = (&mut one, other) {
        one.extend(other);
    }
    one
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

    /// The objects of an Application with this spec.
    fn objects_of(spec: &str, answers: &[(&str, &str)]) -> Vec<Value> {
        let sample = sample::of(spec, answers);
        let record = VersionRecord { restricted: true, non_root: ["quiet:1".into()].into(), ..sample.record() };
        let objects = sample.objects(&record);
        [objects.stores(), objects.services()].concat()
    }

    #[test]
    fn the_gatekeeper_sample_needs_no_chart() {
        let text = include_str!("../../../manifests/samples/gatekeeper.yaml");
        assert!(text.lines().count() <= 60);
        let sample = sample::of_file(text, &[("domain", "example.com"), ("redis", "192.0.2.7:6380")]);
        let record = sample.record();
        let objects = [sample.objects(&record).stores(), sample.objects(&record).services()].concat();
        insta::assert_snapshot!(crate::yaml::to_string(&objects).unwrap());
    }

    #[test]
    fn a_port_without_a_node_port_is_not_opened_on_the_nodes() {
        let objects = objects_of(
            "services: {web: {image: 'a:1', ports: [9091, {port: 1700, protocol: udp, nodePort: 31700}]}}",
            &[],
        );
        assert_eq!(kinds(&objects), ["Deployment web", "Service web", "Service web-nodes"]);
        assert_eq!(objects[1]["spec"].get("type"), None);
        let udp =
            json!([{ "name": "udp-1700", "port": 1700, "targetPort": 1700, "protocol": "UDP", "nodePort": 31700 }]);
        assert_eq!(objects[2]["spec"]["ports"], udp);
    }

    #[test]
    fn an_external_host_name_becomes_an_alias() {
        let spec = "external: {db: {address: 'DB.example.com:5432', port: 5432}}, services: {web: {image: 'a:1'}}";
        assert_eq!(objects_of(spec, &[])[0]["spec"]["externalName"], "db.example.com");
    }

    #[test]
    fn only_an_image_that_is_not_root_is_restricted_without_a_user() {
        let objects = objects_of("services: {a: {image: 'quiet:1'}, b: {image: 'root:1'}}", &[]);
        let context = |index: usize| &objects[index]["spec"]["template"]["spec"]["containers"][0]["securityContext"];
        assert_eq!((&context(0)["runAsNonRoot"], context(1)), (&json!(true), &Value::Null));
    }

    #[test]
    fn a_patch_changes_only_what_it_names() {
        let spec = "settings: [{name: zone, default: north}], services: {web: {image: 'a:1', port: 80, env: {A: a}, patch: {
            Service: {metadata: {annotations: {zone: '{{ zone }}'}}},
            Pod: {spec: {enableServiceLinks: null, containers: [{name: web, env: [{name: B, value: b}]}, {name: side, image: 'b:1'}]}}}}}";
        let objects = objects_of(spec, &[]);
        let pod = &objects[0]["spec"]["template"]["spec"];
        assert_eq!(pod["containers"][0]["env"], json!([{ "name": "A", "value": "a" }, { "name": "B", "value": "b" }]));
        assert_eq!((&pod["containers"][0]["image"], &pod["containers"][1]["image"]), (&json!("a:1"), &json!("b:1")));
        assert_eq!(
            (pod.get("enableServiceLinks"), &objects[1]["metadata"]["annotations"]["zone"]),
            (None, &json!("north"))
        );
        let renamed = sample::of(spec, &[]).spec.with_images(|image| Some(format!("hub.example/{image}"))).unwrap();
        assert_eq!(renamed.services["web"].patch["Pod"]["spec"]["containers"][1]["image"], "hub.example/b:1");
    }

    #[test]
    fn a_binary_file_arrives_as_it_is() {
        let mut sample = sample::sample();
        sample.files.insert("orders.conf".into(), crate::application::binary::text_of(vec![0xfe, 0xed, 0xfe, 0xed]));
        let files = &sample.objects(&sample.record()).services()[5];
        assert_eq!((&files["binaryData"], files.get("data")), (&json!({ "file-1": "/u3+7Q==" }), None));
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
