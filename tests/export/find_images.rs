//! `kk manifest find-images`: charts from where they are published, rendered, and a manifest that gets what they ask for.

use std::fs;
use std::process::Stdio;

use kk::digest::Digest;
use serde_json::Value;

use super::carried::{push_chart, real_helm, tgz};
use super::world::{World, failure, success};

const MANIFEST: &str = "# What we deliver.
apiVersion: kubekey.kubesphere.io/v1alpha2
kind: Manifest
metadata: {name: small}
spec:
  arches: [amd64]
  images:
    # Our own.
    - registry.test/team/app:v1

  charts: # two
    - {name: web, version: 1.2.3, repo: 'https://charts.test/stable'}
    - {name: db, version: 2.0.0, repo: 'oci://registry.test/charts'}
";

const CLUSTER: &str = "
apiVersion: kubekey.kubesphere.io/v1alpha2
kind: Cluster
metadata: {name: site}
spec:
  hosts: [{name: node1, address: 198.51.100.11}]
  roleGroups: {etcd: [node1], control-plane: [node1], worker: [node1]}
  kubernetes: {version: v1.35.4}
  network: {plugin: none}
  addons:
    - {name: shop, namespace: shop, sources: {chart: {name: web, version: 1.2.3, values: {tag: v2}}}}
    - {name: plain, sources: {yaml: {path: [plain.yaml]}}}
";

/// A script in place of helm: a chart's templates, in which TAG is what the values say.
const HELM: &str = "#!/bin/sh
tag=default before=
for word; do
    [ \"$before\" != --values ] || tag=$(sed 's/.*\"tag\":\"\\([^\"]*\\)\".*/\\1/' \"$word\")
    before=$word
done
tar -xzO -f \"$3\" --wildcards '*/templates/*' | sed \"s/TAG/$tag/\"
";

fn pod(name: &str, image: &str) -> String {
    format!("kind: Pod\nmetadata: {{name: {name}}}\nspec: {{containers: [{{image: '{image}'}}]}}\n---\n")
}

fn chart(name: &str, version: &str, template: &str) -> Vec<u8> {
    let metadata = format!("name: {name}\nversion: {version}\n");
    tgz(&[(&format!("{name}/Chart.yaml"), &metadata), (&format!("{name}/templates/a.yaml"), template)])
}

pub fn publish_helm(world: &World, archive: &[u8]) {
    for arch in ["amd64", "arm64"] {
        let name = format!("helm-v4.2.4-linux-{arch}.tar.gz");
        world.files.put(&format!("/get.helm.sh/{name}"), archive.to_vec());
        world.files.put(&format!("/get.helm.sh/{name}.sha256sum"), format!("{}  {name}\n", Digest::of(archive).hex()));
    }
}

async fn world() -> World {
    let world = World::new().await;
    publish_helm(&world, &tgz(&[("linux-amd64/helm", HELM)]));
    let settings = "kind: ConfigMap\nmetadata: {name: more}\ndata: {image: 'registry.test/team/maybe:v1'}\n";
    let web = chart("web", "1.2.3", &format!("{}{settings}", pod("web", "registry.test/team/web:TAG")));
    world.files.put("/charts.test/stable/web-1.2.3.tgz", web);
    world.files.put("/charts.test/stable/index.yaml", "entries: {web: [{version: 1.2.3, urls: [web-1.2.3.tgz]}]}");
    push_chart(&world, "charts/db", "2.0.0", chart("db", "2.0.0", &pod("db", "registry.test/team/db"))).await;
    world.write("manifest.yaml", MANIFEST);
    world.write("cluster.yaml", CLUSTER);
    world.write("plain.yaml", &pod("plain", "registry.test/team/app:v1"));
    world
}

/// A command as a page shows it.
fn words(command: &str) -> Vec<&str> {
    command.split(' ').skip(1).collect()
}

#[tokio::test(flavor = "multi_thread")]
async fn a_manifest_gets_the_images_of_its_charts() {
    let world = world().await;
    let shown = success(world.run(&["manifest", "find-images", "-m", "manifest.yaml"]));
    insta::assert_snapshot!(shown);
    assert_eq!(world.read("manifest.yaml"), MANIFEST.as_bytes());

    let command = "kk manifest find-images -m manifest.yaml -f cluster.yaml --write";
    let shown = success(world.run(&words(command)));
    assert!(shown.contains("registry.test/team/web:v2     added        addon shop: Pod web"), "{shown}");
    let written = String::from_utf8(world.read("manifest.yaml")).unwrap();
    let new = "    # chart db 2.0.0
    - registry.test/team/db:latest
    # addon shop
    - registry.test/team/web:v2
";
    assert_eq!(written, MANIFEST.replace("team/app:v1\n", &format!("team/app:v1\n{new}")));
    assert!(!world.path("manifest.lock").exists());

    // All is there now, and the file stays as it is.
    let told = success(world.run(&[&words(command)[..], &["--output", "json"]].concat()));
    let told: Value = serde_json::from_str(told.lines().last().unwrap()).unwrap();
    let states: Vec<&str> =
        told["images"].as_array().unwrap().iter().map(|one| one["manifest"].as_str().unwrap()).collect();
    assert_eq!(states, ["listed"; 3]);
    assert_eq!(told["guesses"][0]["namedBy"][0]["place"], "ConfigMap more, image");
    assert_eq!(String::from_utf8(world.read("manifest.yaml")).unwrap(), written);
}

#[tokio::test(flavor = "multi_thread")]
async fn charts_and_files_are_searched_where_they_lie() {
    let world = world().await;
    fs::create_dir_all(world.path("charts/shop/templates")).unwrap();
    fs::create_dir_all(world.path("deploy/more")).unwrap();
    world.write("charts/shop/Chart.yaml", "name: shop\nversion: 1.0.0\n");
    world.write("charts/shop/templates/a.yaml", &pod("shop", "registry.test/team/shop:TAG"));
    world.write("deploy/more/web.yaml", &pod("web", "registry.test/team/web:v3"));
    let command = "kk manifest find-images charts/shop deploy";
    insta::assert_snapshot!(success(world.run(&words(command))));

    // Files need neither helm nor a network.
    world.files.take_log();
    let input = fs::File::open(world.path("deploy/more/web.yaml")).unwrap();
    let piped = world.kk(&["manifest", "find-images", "-"]).stdin(Stdio::from(input)).output().unwrap();
    assert!(success(piped).contains("registry.test/team/web:v3  standard input: Pod web"));
    assert!(world.files.take_log().is_empty());

    // What cannot be read is told after what could.
    world.write("deploy/wrong.yaml", "{{ broken");
    world.write("cluster.yaml", &CLUSTER.replace("version: 1.2.3", "version: 9.9.9"));
    let output = world.run(&["manifest", "find-images", "deploy", "-f", "cluster.yaml"]);
    assert!(String::from_utf8_lossy(&output.stdout).contains("registry.test/team/web:v3"));
    let told = String::from_utf8_lossy(&output.stderr);
    assert_eq!(output.status.code(), Some(3), "{told}");
    assert!(told.contains("2 things could not be read") && told.contains("chart web 9.9.9 (addon shop)"), "{told}");

    let (code, told) = failure(world.run(&["manifest", "find-images", "manifest.yaml"]));
    assert!(code == 2 && told.contains("name a manifest with -m"), "{code} {told}");
}

/// The exit code tells scripts that the list is not whole.
#[tokio::test(flavor = "multi_thread")]
async fn what_cannot_be_rendered_is_an_error() {
    let world = world().await;
    let script = "#!/bin/sh\ncase $2 in db) echo 'Error: values are missing' >&2; exit 1 ;; esac\n".to_owned();
    publish_helm(&world, &tgz(&[("linux-amd64/helm", &format!("{script}{}", HELM.split_once('\n').unwrap().1))]));
    let output = world.run(&["manifest", "find-images", "-m", "manifest.yaml"]);
    assert!(String::from_utf8_lossy(&output.stdout).contains("registry.test/team/web:default"));
    let (code, told) = failure(output);
    let reason =
        "it cannot be rendered with its default values: helm cannot render it: values are missing (chart db 2.0.0)";
    assert!(code == 3 && told.contains(reason), "{code} {told}");
}

#[tokio::test(flavor = "multi_thread")]
async fn a_manifest_gets_the_charts_of_addons() {
    let world = world().await;
    let api = chart("api", "1.10.0", &pod("api", "registry.test/team/api:v1"));
    world.files.put("/charts.test/stable/api-1.10.0.tgz", api);
    let index = "entries: {api: [{version: 2.0.0-rc.1, urls: [x.tgz]}, {version: 1.9.0, urls: [x.tgz]}, {version: 1.10.0, urls: [api-1.10.0.tgz]}]}";
    world.files.put("/charts.test/stable/index.yaml", index);
    world.write(
        "manifest.yaml",
        &MANIFEST.replace("    - {name: web, version: 1.2.3, repo: 'https://charts.test/stable'}\n", ""),
    );
    let addons = "addons: [{name: api, sources: {chart: {name: api, repo: 'https://charts.test/stable'}}}]\n";
    world.write("cluster.yaml", &format!("{}{addons}", CLUSTER.split("addons:").next().unwrap()));
    let command = ["manifest", "find-images", "-m", "manifest.yaml", "-f", "cluster.yaml", "--write"];
    success(world.run(&command));
    let written = String::from_utf8(world.read("manifest.yaml")).unwrap();
    let line = "    # addon api\n    - {name: api, version: 1.10.0, repo: \"https://charts.test/stable\"}\n";
    assert!(written.contains(line) && written.contains("    - registry.test/team/api:v1\n"), "{written}");
    assert!(!success(world.run(&command)).contains("lacks"));
    assert_eq!(String::from_utf8(world.read("manifest.yaml")).unwrap(), written);
}

/// The letters of a file are those that are installed, or none.
#[tokio::test(flavor = "multi_thread")]
async fn files_of_addons_are_named_where_they_are_wrong() {
    let world = world().await;
    let told = |addon: &str| {
        world.write("cluster.yaml", &format!("{}addons: [{addon}]\n", CLUSTER.split("addons:").next().unwrap()));
        failure(world.run(&["manifest", "find-images", "-m", "manifest.yaml", "-f", "cluster.yaml"]))
    };
    let with_values =
        "{name: shop, sources: {chart: {name: web, version: 1.2.3, valuesFile: [values.yaml, own.yaml]}}}";
    world.write("values.yaml", "tag: v1\n");
    fs::write(world.path("own.yaml"), b"title: \xc9\xcc\xb3\xc7\n").unwrap();
    let (code, error) = told(with_values);
    assert!(
        code == 3 && error.contains("own.yaml cannot be read") && error.contains("iconv -f GBK -t UTF-8"),
        "{error}"
    );
    world.write("own.yaml", "title: shop\nimage:\n\ttag: v2\n");
    let (code, error) = told(with_values);
    assert!(code == 3 && error.contains("own.yaml:3:") && error.contains("YAML allows no tab here"), "{error}");

    fs::create_dir(world.path("deploy")).unwrap();
    world.write("deploy/kustomization.yaml", "resources: [web.yaml]\n");
    let (code, error) = told("{name: web, sources: {yaml: {path: [deploy]}}}");
    assert!(code == 3 && error.contains("kubectl kustomize deploy > objects.yaml"), "{error}");
}

/// With a real Helm: the addons that kk knows list all that their charts ask for.
#[tokio::test(flavor = "multi_thread")]
async fn addons_list_the_images_of_their_charts() {
    let Some(archive) = real_helm() else { return };
    let world = World::new().await;
    publish_helm(&world, &fs::read(archive).unwrap());
    let addons = "addons: [monitoring, logging, metrics-server, node-problem-detector]";
    world.write("manifest.yaml", &format!("{}  {addons}\n", MANIFEST.split("  charts:").next().unwrap()));
    let shop = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/fixtures/charts/shop");
    let told = success(world.run(&["manifest", "find-images", "-m", "manifest.yaml", shop, "--output", "json"]));
    let told: Value = serde_json::from_str(told.lines().last().unwrap()).unwrap();
    let images = told["images"].as_array().unwrap();
    let missing: Vec<&Value> =
        images.iter().filter(|one| one["manifest"] != "listed").map(|one| &one["image"]).collect();
    assert_eq!(missing, ["docker.io/library/nginx:1.22.1"], "{told:#}");
    assert!(images.len() > 8, "{told:#}");
}
