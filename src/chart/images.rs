//! Finds the images that Kubernetes objects refer to in their YAML.
//!
//! Images appear in the containers of every workload kind, in custom resources, and in arguments and variables that tell a controller what
//! to start. A reference in an image field is certain. Text that only looks like an image, in a ConfigMap for example, is marked as
//! possible.

use std::collections::BTreeSet;

use serde_json::{Map, Value};

use super::documents::{self, ObjectDocument};
use super::downloads;
pub use super::references::in_list;
use super::references::{below_hub, in_parts, is_about_images, is_strong, plausible, with_name};
use crate::application::compose;
use crate::oci::Reference;
use crate::printable;

/// Maximum nesting depth. Kubernetes' own objects reach about twenty.
const DEEPEST: usize = 64;

/// The keys of drivers in the objects of NVIDIA's GPU Operator; `spec` is that of an NVIDIADriver.
const DRIVERS: [&str; 5] = ["driver", "gds", "gdrcopy", "vgpuManager", "spec"];

fn has_base_tag(driver: &Map<String, Value>) -> bool {
    with_name(driver).is_some_and(|image| image.digest().is_none())
}

/// An image that an object refers to.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct NamedImage {
    pub image: Reference,
    /// The object, such as `Deployment kube-system/coredns`, plus the field if it is not a container's image.
    pub place: String,
    /// Whether the image is certain to be pulled, rather than only possibly.
    pub certain: bool,
}

/// The result of searching a YAML stream.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct FoundImages {
    pub images: BTreeSet<NamedImage>,
    /// Parse errors, one line each.
    pub faults: Vec<String>,
    /// Warnings about things that will not work as the author expects, one sentence each.
    pub warnings: BTreeSet<String>,
}

/// Finds the images in a YAML stream. Parses each document separately, so that an invalid one does not hide the others.
pub fn in_yaml(text: &str) -> FoundImages {
    let mut found = FoundImages::default();
    for (index, text) in documents::split(text).into_iter().enumerate() {
        let number = index + 1;
        match documents::read(&text) {
            Err(_) if documents::is_blank(&text) => {}
            Err(reason) => found.faults.push(format!("document {number} cannot be read: {reason}")),
            Ok(ObjectDocument { value: Value::Null, .. }) => {}
            Ok(ObjectDocument { value, .. }) if !value.is_object() => {
                found.faults.push(format!("document {number} is not a Kubernetes object"));
            }
            Ok(ObjectDocument { value, .. }) if is_kustomization(&value) => {
                found.faults.push(format!("document {number} is for kustomize: use what kubectl kustomize prints"));
            }
            Ok(ObjectDocument { value, .. }) if compose::is_compose(&value) => in_compose(&value, &mut found),
            Ok(ObjectDocument { value, repeated }) => {
                if let Some(key) = repeated {
                    found
                        .warnings
                        .insert(format!("{} has the key {key} twice: the last value is used.", describe(&value)));
                }
                in_object(&value, &mut found);
            }
        }
    }
    found
}

fn in_compose(file: &Value, found: &mut FoundImages) {
    for (service, image) in compose::images(file) {
        let place = format!("services.{}", printable::value(service));
        match image.map(|image| image.parse().map_err(|_| image)) {
            Ok(Ok(image)) => drop(found.images.insert(NamedImage { image, place, certain: true })),
            Ok(Err(text)) => found.faults.push(format!("{place} has the invalid image {:?}", printable::value(&text))),
            Err(variable) => found
                .faults
                .push(format!("the image of {place} needs {}, which has no default", printable::value(&variable))),
        }
    }
}

/// Whether this is a kustomization file (`types.Kustomization`), which is not a cluster object.
fn is_kustomization(object: &Value) -> bool {
    let group = object.get("apiVersion").and_then(Value::as_str).unwrap_or_default();
    group.starts_with("kustomize.config.k8s.io/")
}

/// `Deployment shop/web`
fn describe(object: &Value) -> String {
    let text = |value: &Value, key: &str| value.get(key).and_then(Value::as_str).unwrap_or_default().to_owned();
    let metadata = object.get("metadata").unwrap_or(&Value::Null);
    let (namespace, name) = (text(metadata, "namespace"), text(metadata, "name"));
    let name = if namespace.is_empty() { name } else { format!("{namespace}/{name}") };
    format!("{} {name}", text(object, "kind")).trim().to_owned()
}

/// Collects the images of one object, or of each item of a list.
fn in_object(object: &Value, found: &mut FoundImages) {
    let text = |value: &Value, key: &str| value.get(key).and_then(Value::as_str).unwrap_or_default().to_owned();
    let kind = text(object, "kind");
    if let Some(items) = object.get("items").and_then(Value::as_array).filter(|_| kind.ends_with("List")) {
        items.iter().for_each(|item| in_object(item, found));
        return;
    }
    let hook = object.pointer("/metadata/annotations").map(|all| text(all, "helm.sh/hook")).unwrap_or_default();
    let mut search = ImageSearch {
        object: describe(object),
        // A document without a kind is not an object, and test hooks run only with `helm test`.
        certain: !kind.is_empty() && !hook.split(',').any(|one| one.trim().starts_with("test")),
        is_nvidia: text(object, "apiVersion").starts_with("nvidia.com/"),
        found,
    };
    match kind.as_str() {
        // CRDs only describe fields, and Secrets must not be quoted in messages.
        "CustomResourceDefinition" | "Secret" => {}
        "ConfigMap" => {
            for (key, value) in object.get("data").and_then(Value::as_object).into_iter().flatten() {
                search.file(key, value.as_str().unwrap_or_default());
            }
        }
        _ => search.value(object, 0),
    }
}

/// The search through one object.
struct ImageSearch<'a> {
    object: String,
    certain: bool,
    is_nvidia: bool,
    found: &'a mut FoundImages,
}

impl ImageSearch<'_> {
    fn add(&mut self, image: Reference, field: &str, certain: bool) {
        let place = if field.is_empty() { self.object.clone() } else { format!("{}, {field}", self.object) };
        self.found.images.insert(NamedImage { image, place, certain: certain && self.certain });
    }

    fn value(&mut self, value: &Value, depth: usize) {
        match value {
            _ if depth > DEEPEST => {}
            Value::Array(items) => items.iter().for_each(|item| self.value(item, depth + 1)),
            Value::Object(fields) => self.fields(fields, depth),
            _ => {}
        }
    }

    fn fields(&mut self, fields: &Map<String, Value>, depth: usize) {
        let certain = self.certain;
        // An operator starts nothing for a disabled component.
        self.certain &= fields.get("enabled") != Some(&Value::Bool(false));
        let named = with_name(fields);
        match named.clone() {
            Some(image) => self.add(image, "repository and image", true),
            None => in_parts(fields).into_iter().for_each(|image| self.add(image, "repository and tag", true)),
        }
        for (key, value) in fields {
            match (key.as_str(), value) {
                ("image" | "repository", Value::String(_)) if named.is_some() => {}
                (key, Value::Object(driver)) if self.is_nvidia && DRIVERS.contains(&key) && has_base_tag(driver) => {
                    self.driver(driver, depth);
                }
                ("containers" | "initContainers" | "ephemeralContainers", Value::Array(containers)) => {
                    containers.iter().for_each(|container| self.container(container, depth));
                }
                // An image that is mounted as a volume has its reference there (PodSpec, `volumes[].image`).
                ("image", Value::Object(image)) => {
                    match image.get("reference").and_then(Value::as_str).and_then(plausible) {
                        Some(reference) => self.add(reference, "image.reference", true),
                        None => self.fields(image, depth + 1),
                    }
                }
                ("image", Value::String(text)) => match (plausible(text), text.parse::<Reference>()) {
                    (Some(image), _) => self.add(image, "", true),
                    (None, Ok(_)) if self.certain => {
                        self.warn(&format!(
                            "names the image {text:?} without a registry or a tag, so kk cannot tell which it is"
                        ));
                    }
                    _ => {}
                },
                (key, Value::String(text)) if is_about_images(key) => {
                    if let Some(image) = plausible(text) {
                        self.add(image, key, is_strong(text));
                    }
                }
                (key, Value::String(text)) if key != "name" && is_strong(text) => {
                    plausible(text).into_iter().for_each(|image| self.add(image, key, false));
                }
                ("args" | "command", Value::Array(words)) => self.arguments(words),
                _ => self.value(value, depth + 1),
            }
        }
        self.certain = certain;
    }

    fn warn(&mut self, what: &str) {
        self.found.warnings.insert(format!("{} {what}.", self.object));
    }

    /// NVIDIA's operator appends the operating system of each node to the tag of a driver.
    fn driver(&mut self, fields: &Map<String, Value>, depth: usize) {
        if let Some(image) =
            with_name(fields).filter(|_| self.certain && fields.get("enabled") != Some(&Value::Bool(false)))
        {
            self.warn(&format!("needs {image}-OS for the operating system of each node, such as ubuntu24.04: list these images yourself"));
        }
        fields.values().filter(|value| !value.is_string()).for_each(|value| self.value(value, depth + 2));
    }

    fn container(&mut self, container: &Value, depth: usize) {
        match container.get("image").and_then(Value::as_str).map(|text| (text, text.parse())) {
            Some(("auto", _)) => {
                self.warn("has the placeholder auto, which an injector replaces with an image of its own")
            }
            Some((_, Ok(image))) => self.add(image, "", true),
            Some((text, Err(_))) if self.certain && !text.is_empty() => {
                self.found.faults.push(format!("{} has the invalid image {:?}", self.object, printable::value(text)));
            }
            _ => {}
        }
        let words = |key: &str| container.get(key).and_then(Value::as_array).into_iter().flatten().cloned();
        self.arguments(&words("command").chain(words("args")).collect::<Vec<_>>());
        for variable in container.get("env").and_then(Value::as_array).into_iter().flatten() {
            let text = |key: &str| variable.get(key).and_then(Value::as_str).unwrap_or_default();
            self.setting(text("name"), text("value"));
        }
        // Also search the other fields that an operator's container type may have.
        let known = ["image", "args", "command", "env"];
        for (key, value) in container.as_object().into_iter().flatten() {
            if !known.contains(&key.as_str()) {
                self.value(value, depth + 1);
            }
        }
    }

    /// `--foo-image=REFERENCE`, `--foo-image REFERENCE`, or a reference alone; also in the lines of a script.
    fn arguments(&mut self, words: &[Value]) {
        let words: Vec<&str> = words.iter().filter_map(Value::as_str).flat_map(str::split_whitespace).collect();
        for what in downloads::of(&words).into_iter().filter(|_| self.certain) {
            let warning =
                format!("{} downloads something when it starts, and fails inside the air gap: {what}.", self.object);
            self.found.warnings.insert(warning);
        }
        for (at, word) in words.iter().enumerate() {
            let word = word.trim_matches(['"', '\'', ';', ',']);
            match word.split_once('=') {
                Some((flag, value)) => self.setting(flag, value.trim_matches(['"', '\''])),
                None => {
                    let before = at.checked_sub(1).and_then(|before| words.get(before)).copied().unwrap_or_default();
                    self.setting(before, word);
                }
            }
        }
    }

    /// Checks the value of an argument or variable.
    fn setting(&mut self, name: &str, value: &str) {
        if let Some(image) = plausible(value) {
            let strong = is_strong(value);
            if strong || is_about_images(name) {
                self.add(image, name.trim_start_matches('-'), strong || is_about_images(name) && value.contains(':'));
            }
        } else if value.contains([',', ';', '=', '"', ' ', '\n']) {
            // A list of images, any of which may be started.
            self.free_text(name.trim_start_matches('-'), value, is_about_images(name));
        }
    }

    /// Searches a ConfigMap value. Its images are only possible: they may be examples or meant for another configuration.
    fn file(&mut self, key: &str, text: &str) {
        self.free_text(key, text, is_about_images(key));
        for line in text.lines() {
            // `image: busybox:1.36`, `HELPER_IMAGE=busybox:1.36`
            if let Some((_, value)) = line.split_once([':', '=']).filter(|(name, _)| is_about_images(name))
                && let Some(image) = plausible(value.trim_matches([' ', '"', '\'', ',', '\r']))
            {
                self.add(image, key, false);
            }
        }
        if text.contains("hub") {
            let values = documents::read(text).map(|document| below_hub(&document.value)).unwrap_or_default();
            values.into_iter().for_each(|image| self.add(image, key, false));
        }
        // The text may be a pod template that a controller starts, with the usual image fields.
        if !text.contains("containers") && !text.contains("Containers") {
            return;
        }
        for document in documents::split(text).iter().filter_map(|text| documents::read(text).ok()) {
            let object = format!("{}, {key}", self.object);
            ImageSearch { object, certain: false, is_nvidia: false, found: &mut *self.found }.value(&document.value, 0);
        }
    }

    /// Adds unmistakable references in free text as possible images. With `about_images`, adds every plausible reference.
    fn free_text(&mut self, key: &str, text: &str, about_images: bool) {
        let apart = |letter: char| letter.is_whitespace() || "\"'`,;=()[]{}<>|".contains(letter);
        for word in text.split(apart) {
            let word = word.trim_end_matches(['.', ':']);
            if (is_strong(word) || about_images && word.contains(':'))
                && let Some(image) = plausible(word)
            {
                self.add(image, key, false);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn shown(yaml: &str) -> String {
        let found = in_yaml(yaml);
        let mut lines: Vec<String> = found
            .images
            .into_iter()
            .map(|one| format!("{} {} ({})", if one.certain { "+" } else { "?" }, one.image, one.place))
            .collect();
        lines.extend(found.faults);
        lines.extend(found.warnings);
        lines.join("\n")
    }

    #[test]
    fn every_workload_kind_is_looked_into() {
        insta::assert_snapshot!(shown("
# a comment alone
---
kind: Deployment
metadata: {name: web, namespace: shop}
spec:
  template:
    spec:
      initContainers: [{name: init, image: busybox}]
      containers:
        - name: app
          image: registry.example.org:5000/shop/web@sha256:e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855
          imagePullPolicy: Always
      volumes: [{name: model, image: {reference: quay.io/models/small:1}}]
--- # with a note
kind: CronJob
metadata: {name: nightly}
spec: {jobTemplate: {spec: {template: {spec: {containers: [{name: a, image: 'quay.io/a/b:1'}]}}}}}
---
kind: Pod
metadata: {name: debugged}
spec: {containers: [], ephemeralContainers: [{name: shell, image: alpine:3}]}
---
apiVersion: v1
kind: List
items:
  - {kind: DaemonSet, metadata: {name: agent}, spec: {template: {spec: {containers: [{image: 'ghcr.io/x/agent:2'}]}}}}
---
kind: Job
metadata: {name: migrate, annotations: {helm.sh/hook: 'pre-upgrade,post-install'}}
spec: {template: {spec: {containers: [{image: 'ghcr.io/x/migrate:2'}]}}}
---
kind: Pod
metadata: {name: test, annotations: {helm.sh/hook: test-success}}
spec: {containers: [{image: 'ghcr.io/x/test:2'}]}
"), @"
        + docker.io/library/alpine:3 (Pod debugged)
        + docker.io/library/busybox:latest (Deployment shop/web)
        + ghcr.io/x/agent:2 (DaemonSet agent)
        + ghcr.io/x/migrate:2 (Job migrate)
        ? ghcr.io/x/test:2 (Pod test)
        + quay.io/a/b:1 (CronJob nightly)
        + quay.io/models/small:1 (Deployment shop/web, image.reference)
        + registry.example.org:5000/shop/web@sha256:e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855 (Deployment shop/web)
        ");
    }

    #[test]
    fn operators_are_told_their_images_in_many_ways() {
        insta::assert_snapshot!(shown("
kind: Deployment
metadata: {name: operator}
spec:
  template:
    spec:
      containers:
        - image: quay.io/op/operator:v1
          command: [/bin/sh, -c, 'exec operator --helper-image=quay.io/op/helper:v1 --listen=0.0.0.0:8080']
          args:
            - --prometheus-config-reloader=quay.io/op/reloader:v1
            - --sidecar-image
            - docker.io/op/sidecar:v1
            - --log=stdout:info
            - --url=https://example.org/x:1
            - --leader-election-namespace=shop/web
          env:
            - {name: RELATED_IMAGE_DB, value: 'docker.io/op/db:v1'}
            - {name: PROXY_IMAGE, value: 'op/proxy:v1'}
            - {name: BASE_IMAGE, value: op/base}
            - {name: ADDRESS, value: 'db:5432'}
---
kind: Prometheus
metadata: {name: main, namespace: mon}
spec:
  image: quay.io/prometheus/prometheus:v3
  baseImage: quay.io/prometheus/prometheus
  alerting: {image: {registry: quay.io, repository: prometheus/alertmanager, tag: 0.28}}
  thanos: {image: thanos}
  imagePullSecrets: [{name: registry.example.org/x:1}]
---
kind: ConfigMap
metadata: {name: settings}
data:
  proxy: |
    image: \"docker.io/istio/proxyv2:1.2\"
    upstream: http://example.org:80/x, example.org:80
---
kind: Secret
metadata: {name: secret}
stringData: {image: 'docker.io/x/secret:1'}
---
kind: CustomResourceDefinition
metadata: {name: crd}
spec: {default: {image: 'docker.io/x/crd:1'}}
"), @"
        ? docker.io/istio/proxyv2:1.2 (ConfigMap settings, proxy)
        ? docker.io/op/base:latest (Deployment operator, BASE_IMAGE)
        + docker.io/op/db:v1 (Deployment operator, RELATED_IMAGE_DB)
        + docker.io/op/proxy:v1 (Deployment operator, PROXY_IMAGE)
        + docker.io/op/sidecar:v1 (Deployment operator, sidecar-image)
        + quay.io/op/helper:v1 (Deployment operator, helper-image)
        + quay.io/op/operator:v1 (Deployment operator)
        + quay.io/op/reloader:v1 (Deployment operator, prometheus-config-reloader)
        + quay.io/prometheus/alertmanager:0.28 (Prometheus mon/main, repository and tag)
        ? quay.io/prometheus/prometheus:latest (Prometheus mon/main, baseImage)
        + quay.io/prometheus/prometheus:v3 (Prometheus mon/main)
        Prometheus mon/main names the image \"thanos\" without a registry or a tag, so kk cannot tell which it is.
        ");
    }

    #[test]
    fn names_are_put_together_and_never_invented() {
        insta::assert_snapshot!(shown(
            r#"
apiVersion: nvidia.com/v1
kind: ClusterPolicy
spec:
  agent: {repository: example.org/gpu, image: agent, version: v2}
  extra: {enabled: false, repository: example.org/gpu, image: extra, tag: 3}
  driver: {repository: example.org/gpu, image: driver, version: "580", manager: {repository: example.org/gpu, image: manager, version: v1}}
---
kind: Function
spec: {package: example.org/functions/patch:v1, docs: "https://example.org/a:1"}
---
kind: ConfigMap
data:
  values: '{"global": {"hub": "example.org/mesh", "tag": "1.2", "variant": "", "proxy": {"image": "proxy"}}, "pilot": {"image": "pilot", "tag": "1.3"}}'
---
kind: Pod
spec: {containers: [{image: auto}, {image: "${IMAGE}"}]}
---
services:
  a: {image: "example.org/a:${TAG:-4}"}
  b: {image: "example.org/b:${TAG}"}
"#
        ));
    }

    #[test]
    fn lists_of_images_are_taken_apart() {
        insta::assert_snapshot!(shown("
kind: Deployment
metadata: {name: operator}
spec:
  template:
    spec:
      containers:
        - image: quay.io/op/operator:v1
          env:
            - {name: SIDECARS, value: 'quay.io/op/a:1,quay.io/op/b:2'}
            - {name: DB_IMAGES, value: \"5.7=mysql:5.7\\n8.0=quay.io/op/mysql:8.0\\n\"}
            - {name: CONFIG, value: '{\"proxy\": \"quay.io/op/proxy:1\", \"address\": \"db:5432\"}'}
            - {name: HOSTS, value: 'db:5432,cache:6379'}
          args: ['--images=quay.io/op/c:1;quay.io/op/d:1', --extra, 'quay.io/op/e:1 quay.io/op/f:1']
"), @"
        ? docker.io/library/mysql:5.7 (Deployment operator, DB_IMAGES)
        ? quay.io/op/a:1 (Deployment operator, SIDECARS)
        ? quay.io/op/b:2 (Deployment operator, SIDECARS)
        ? quay.io/op/c:1 (Deployment operator, images)
        ? quay.io/op/d:1 (Deployment operator, images)
        + quay.io/op/e:1 (Deployment operator, extra)
        + quay.io/op/f:1 (Deployment operator, quay.io/op/e:1)
        ? quay.io/op/mysql:8.0 (Deployment operator, DB_IMAGES)
        + quay.io/op/operator:v1 (Deployment operator)
        ? quay.io/op/proxy:1 (Deployment operator, CONFIG)
        ");
    }

    #[test]
    fn pods_and_images_in_configmaps_are_possible() {
        insta::assert_snapshot!(shown("
kind: ConfigMap
metadata: {name: provisioner}
data:
  HELPER_IMAGE: busybox:1.36
  address: db:5432
  more.properties: |
    job.image=alpine:3.22
    job.name=x:y
  pod.yaml: |
    kind: Pod
    spec:
      containers: [{name: helper, image: busybox}]
"), @"
        ? docker.io/library/alpine:3.22 (ConfigMap provisioner, more.properties)
        ? docker.io/library/busybox:1.36 (ConfigMap provisioner, HELPER_IMAGE)
        ? docker.io/library/busybox:latest (ConfigMap provisioner, pod.yaml)
        ");
    }

    #[test]
    fn what_will_not_be_as_written_is_told() {
        insta::assert_snapshot!(shown("
kind: Job
metadata: {name: migrate, namespace: shop, labels: {a: x, a: y}}
spec:
  template:
    spec:
      containers:
        - image: quay.io/op/tools:1
          command: [sh, -c]
          args: ['curl -fsSL https://downloads.example.com/goose.tar.gz | tar xz']
          livenessProbe: {exec: {command: [curl, 'http://localhost/']}}
---
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [web.yaml]
---
only words
"), @"
        + quay.io/op/tools:1 (Job shop/migrate)
        document 2 is for kustomize: use what kubectl kustomize prints
        document 3 is not a Kubernetes object
        Job shop/migrate downloads something when it starts, and fails inside the air gap: https://downloads.example.com/goose.tar.gz.
        Job shop/migrate has the key a twice: the last value is used.
        ");
    }

    #[test]
    fn one_faulty_document_hides_no_other() {
        let text = shown(
            "kind: Pod\nspec: {containers: [{image: a:1}]}\n---\n{{ broken\n---\nspec: {containers: [{image: b:1}]}\n",
        );
        assert!(text.contains("docker.io/library/a:1") && text.contains("docker.io/library/b:1"), "{text}");
        assert!(text.contains("document 2 cannot be read: "), "{text}");
        let deep = format!("a: {}{}", "[".repeat(5_000), "]".repeat(5_000));
        assert!(shown(&deep).contains("cannot be read"));
        assert_eq!(shown(""), "");
    }
}
