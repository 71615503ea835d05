//! What the export of an Application refuses, so that no site has to.

use std::fs;

use super::carried::real_helm;
use super::find_images::publish_helm;
use super::world::{World, failure, success};

const APPLICATION: &str = "apiVersion: kubekey.kubesphere.io/v1alpha2
kind: Application
metadata: {name: shop}
spec:
  version: 1.0.0
  helm: v4.2.4
  kubectl: v1.34.3
";

const CHART: &str = "  settings:
    - {name: withCache, ask: Install the cache?, default: false}
  charts:
    - {name: shop, version: 1.0.0, path: shop, values: values.yaml}
  images:
    - registry.test/team/app:v1
";

const PODS: &str = "kind: Pod
apiVersion: v1
metadata: {name: web}
spec:
  containers:
    - {name: web, image: '{{ .Values.web }}'}
{{- if .Values.withCache }}
    - {name: cache, image: 'registry.test/team/other:v1'}
{{- end }}
";

const EXPORT: [&str; 6] = ["artifact", "export", "-m", "application.yaml", "-o", "shop.tar"];

async fn world(helm: &[u8], spec: &str) -> World {
    let world = World::new().await;
    publish_helm(&world, helm);
    let kubectl = "/dl.k8s.io/release/v1.34.3/bin/linux/amd64/kubectl";
    world.files.put(kubectl, "kubectl");
    world.files.put(&format!("{kubectl}.sha256"), kk::digest::Digest::of(b"kubectl").hex().to_string());
    world.write("application.yaml", &format!("{APPLICATION}{spec}"));
    world
}

async fn world_with_chart(template: &str) -> Option<World> {
    let world = world(&fs::read(real_helm()?).unwrap(), CHART).await;
    fs::create_dir_all(world.path("shop/templates")).unwrap();
    world.write("shop/Chart.yaml", "apiVersion: v2\nname: shop\nversion: 1.0.0\n");
    world.write("shop/values.yaml", "web: registry.test/team/app:dev\n");
    world.write("shop/templates/pod.yaml", template);
    world.write("values.yaml", "web: '{{ registry }}registry.test/team/app:v1'\nwithCache: {{ withCache }}\n");
    Some(world)
}

#[tokio::test(flavor = "multi_thread")]
async fn an_image_that_only_another_answer_needs_stops_the_export() {
    let Some(world) = world_with_chart(PODS).await else { return };
    let (code, stderr) = failure(world.run(&EXPORT));
    assert!(code == 3 && stderr.contains("registry.test/team/other:v1") && stderr.contains("withCache"), "{stderr}");
    assert!(!stderr.contains("app:dev") && !world.path("shop.tar").exists(), "{stderr}");

    success(world.run(&["manifest", "find-images", "-m", "application.yaml", "--write"]));
    success(world.run(&EXPORT));
    let images = success(world.run(&["artifact", "images", "list", "-a", "shop.tar"]));
    assert!(images.contains("team/other:v1") && !images.contains("app:dev"), "{images}");
}

#[tokio::test(flavor = "multi_thread")]
async fn a_chart_that_does_not_render_is_exported_only_on_request() {
    let Some(world) = world_with_chart("{{ fail \"needs a cluster\" }}").await else { return };
    let (_, stderr) = failure(world.run(&EXPORT));
    assert!(stderr.contains("needs a cluster") && stderr.contains("--skip-chart-check"), "{stderr}");
    success(world.run(&[&EXPORT[..], &["--skip-chart-check"]].concat()));
}

#[tokio::test(flavor = "multi_thread")]
async fn a_binary_file_is_delivered_unless_kubernetes_cannot_hold_it() {
    let service = "  services:\n    web: {image: 'registry.test/team/app:v1', files: {/etc/trust.jks: trust.jks}}\n";
    let world = world(b"helm", service).await;
    fs::write(world.path("trust.jks"), crate::common::images::noise(1, 900_000)).unwrap();
    let (code, stderr) = failure(world.run(&EXPORT));
    assert!(code == 3 && stderr.contains("which holds 1 MiB"), "{stderr}");

    fs::write(world.path("trust.jks"), [0xfe, 0xed, 0xfe, 0xed, 0]).unwrap();
    success(world.run(&EXPORT));
    success(world.run(&["create", "config", "-f", "cluster.yaml"]));
    success(world.run(&["app", "config", "-a", "shop.tar", "-f", "cluster.yaml", "--yes"]));
}

#[tokio::test(flavor = "multi_thread")]
async fn a_missing_binary_names_the_field_of_an_application() {
    let world = World::new().await;
    world.write(
        "application.yaml",
        &format!("{APPLICATION}  services: {{web: {{image: 'registry.test/team/app:v1'}}}}\n"),
    );
    let (_, stderr) = failure(world.run(&EXPORT));
    assert!(stderr.contains("write spec.helm: VERSION") && stderr.contains("write spec.kubectl: VERSION"), "{stderr}");
}

#[tokio::test(flavor = "multi_thread")]
async fn a_compose_file_becomes_an_application_that_exports() {
    let world = world(b"helm", "").await;
    let run = |command: &str| world.run(&command.split(' ').skip(1).collect::<Vec<_>>());
    fs::remove_file(world.path("application.yaml")).unwrap();
    success(run("kk create application"));
    let compose = "services:\n  web: {image: 'registry.test/team/app:v1', ports: ['80:8080'], cap_add: [NET_ADMIN]}\n";
    world.write("compose.yaml", compose);
    failure(run("kk create application --from compose.yaml"));

    fs::remove_file(world.path("application.yaml")).unwrap();
    success(run("kk create application --from compose.yaml"));
    let converted = String::from_utf8(world.read("application.yaml")).unwrap();
    assert!(converted.starts_with("# To do: services.web.cap_add: ") && !converted.contains("[]"), "{converted}");
    world.write("application.yaml", &format!("{converted}  helm: v4.2.4\n  kubectl: v1.34.3\n"));
    success(world.run(&EXPORT));
}
