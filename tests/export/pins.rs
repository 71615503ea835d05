//! Pinned versions: the catalog's digests, `KKZONE`, overrides, and `kk artifact check-pins`.

use kk::digest::Digest;

use super::world::{World, failure, inventory, success};

const RUNC: &str = "/github.com/opencontainers/runc/releases/download/v1.4.3";

fn write_manifest(world: &World, spec: &str) {
    let head = "apiVersion: kubekey.kubesphere.io/v1alpha2\nkind: Manifest\nmetadata: {name: pins}";
    world.write("manifest.yaml", &format!("{head}\nspec: {spec}\n"));
}

#[tokio::test(flavor = "multi_thread")]
async fn only_a_mirror_that_the_user_names_may_serve_another_build() {
    let world = World::new().await;
    world.files.put(&format!("{RUNC}/runc.amd64"), "other");
    world.files.put(&format!("{RUNC}/runc.sha256sum"), format!("{}  runc.amd64\n", Digest::of(b"other").hex()));
    write_manifest(&world, "{components: {runc: {version: v1.4.3}}}");
    let (built_in, _) = include_str!("../../manifests/catalog.yaml").split_once("\nzones:").unwrap();
    world.write("catalog.yaml", &format!("{built_in}\nzones: {{cn: ['*={}']}}\n", world.files.base()));
    let export = ["artifact", "export", "-m", "manifest.yaml", "-o", "a.tar", "--catalog", "catalog.yaml"];

    let (code, said) = failure(world.kk(&export).env_remove("KK_MIRROR").env("KKZONE", "cn").output().unwrap());
    assert!(code == 6 && said.contains("runc v1.4.3 for amd64 is not the published build"), "{said}");
    let named = world.run(&export);
    assert!(named.status.success() && String::from_utf8_lossy(&named.stderr).contains("not the published build"));
}

#[tokio::test(flavor = "multi_thread")]
async fn a_pin_that_is_gone_is_named_with_its_override() {
    let world = World::new().await;
    let docker_hub = format!("docker.io=http://127.0.0.1:{}", world.registry.port);
    let mirrors = ["--mirror", &docker_hub, "--mirror", &format!("*={}", world.files.base())];
    let export =
        || world.run(&[&["artifact", "export", "-m", "manifest.yaml", "-o", "a.tar", "--yes"], &mirrors[..]].concat());
    write_manifest(&world, "{components: {etcd: {version: v3.6.15}}, addons: [metrics-server, local-path]}");
    let (_, said) = failure(export());
    assert!(said.contains("write spec.components.etcd: {version: VERSION}"), "{said}");
    assert!(said.contains("write spec.addonImages: [docker.io/rancher/local-path-provisioner:TAG]"), "{said}");

    world.push("rancher/local-path-provisioner", "v9", 1, &["amd64"]).await;
    world.push("library/haproxy", "9", 2, &["amd64"]).await;
    let images = ["docker.io/library/haproxy:9", "docker.io/rancher/local-path-provisioner:v9"];
    write_manifest(&world, &format!("{{addons: [local-path], addonImages: [{}]}}", images.join(", ")));
    success(export());
    let packed = inventory(&world, "a.tar");
    let packed: Vec<_> = packed["images"].as_array().unwrap().iter().map(|image| &image["reference"]).collect();
    assert_eq!(packed, images);
    let chart = "tar -xOf a.tar --wildcards '*local-path*.tgz' | tar -xzO local-path/values.yaml";
    let values =
        std::process::Command::new("sh").args(["-c", chart]).current_dir(world.folder.path()).output().unwrap();
    assert!(images.iter().all(|image| String::from_utf8_lossy(&values.stdout).contains(image)), "{values:?}");

    write_manifest(&world, "{addons: [local-path], addonImages: [docker.io/library/nginx:1]}");
    assert!(failure(export()).1.contains("replaces no image of an addon"));
}

#[tokio::test(flavor = "multi_thread")]
async fn check_pins_asks_for_both_architectures_of_defaults_and_addons() {
    let world = World::new().await;
    world.files.put(&format!("{RUNC}/runc.amd64"), "other");
    let (code, said) = failure(world.run(&"kk artifact check-pins".split(' ').skip(1).collect::<Vec<_>>()));
    assert_eq!(code, 6, "{said}");
    for missing in ["runc v1.4.3 for arm64", "containerd-static-", "victoria-logs:", "calico/typha:", "istiod"] {
        assert!(said.contains(missing), "{missing}: {said}");
    }
    assert!(!said.contains("runc v1.4.3 for amd64:") && !said.contains("ks-core"), "{said}");
}
