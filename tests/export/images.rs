//! Images that are not for all architectures of a bundle, or no images at all: from registries into a bundle and into another
//! registry.

use kk::digest::Digest;

use super::carried::{chart, push_chart};
use super::world::{World, failure, success};
use crate::common::images::{self, Blobs};

const HEAD: &str = "{apiVersion: kubekey.kubesphere.io/v1alpha2, kind: Manifest, metadata: {name: images}, spec: ";

fn manifest(world: &World, images: &str) {
    world.write("manifest.yaml", &format!("{HEAD}{{arches: [amd64, arm64], images: [{images}]}}}}\n"));
}

/// Of the index of `registry.test/team/app:v1`, which has both architectures.
fn app() -> Digest {
    images::indexed(&mut Blobs::default(), "x/y:z", 10, &["amd64", "arm64"], 200_000).digest
}

#[tokio::test(flavor = "multi_thread")]
async fn an_image_for_one_architecture_is_in_a_bundle_for_two() {
    let world = World::new().await;
    push_chart(&world, "charts/web", "1.0.0", chart("web", "1.0.0")).await;
    manifest(&world, "registry.test/team/app:v1, registry.test/team/other:v1");
    let (code, stderr) = failure(world.export(&["-o", "one.tar"]));
    assert_eq!(code, 6);
    let mend = "registry.test/team/other:v1 is not there for linux/arm64; it is there for linux/amd64. If that is enough, \
                write {name: registry.test/team/other:v1, arches: [amd64]}";
    assert!(stderr.contains(mend), "{stderr}");

    let other = "{name: registry.test/team/other:v1, arches: [amd64]}";
    manifest(&world, &format!("registry.test/team/app:v1, {other}, registry.test/charts/web:1.0.0"));
    success(world.export(&["-o", "one.tar"]));
    let listed = success(world.run(&["artifact", "images", "list", "-a", "one.tar"]));
    let line = |name: &str| listed.lines().find(|line| line.contains(name)).unwrap().to_owned();
    assert!(line("team/app:v1").contains("linux/amd64, linux/arm64"), "{listed}");
    assert!(line("team/other:v1").contains("linux/amd64 "), "{listed}");
    assert!(line("charts/web:1.0.0").contains("application/vnd.cncf.helm.config.v1+json"), "{listed}");
    // The lock holds, and gives the same bytes without a question to the registry.
    drop(success(world.export(&["-o", "two.tar"])));
    assert!(world.read("one.tar") == world.read("two.tar"));

    let to = format!("127.0.0.1:{}/mirror", world.registry.port);
    let push = ["artifact", "images", "push", "-a", "one.tar", "--plain-http", "--to", &to];
    assert!(success(world.run(&push)).contains("3 of 3 images pushed"));
    assert!(success(world.run(&push)).contains("has all 3 images"));
    // Docker loads images alone, and those of one platform.
    let output = world.run(&["artifact", "images", "export", "-a", "one.tar", "--platform", "arm64", "-o", "load.tar"]);
    let stderr = String::from_utf8_lossy(&output.stderr).into_owned();
    assert!(success(output).contains("1 images for linux/arm64"));
    assert!(stderr.contains("Not for linux/arm64, and left out: ") && stderr.contains("team/other:v1"), "{stderr}");
}

#[tokio::test(flavor = "multi_thread")]
async fn an_image_of_this_machine_comes_from_its_archive() {
    let world = World::new().await;
    manifest(&world, "registry.test/team/app:v1");
    success(world.export(&["-o", "one.tar"]));
    // As docker save writes it, but for one architecture.
    let save = ["artifact", "images", "export", "-a", "one.tar", "--platform", "amd64", "-o", "shop.tar"];
    success(world.run(&save));
    let shop = |more: &str| format!("{{name: 'example/shop:dev', localPath: shop.tar{more}}}");
    manifest(&world, &shop(""));
    let (code, stderr) = failure(world.export(&["-o", "two.tar"]));
    assert!(code == 6 && stderr.contains("docker.io/example/shop:dev is not there for linux/arm64"), "{code} {stderr}");
    manifest(&world, &shop(", arches: [amd64]"));
    success(world.export(&["-o", "two.tar"]));
    let to = format!("127.0.0.1:{}/mine", world.registry.port);
    success(world.run(&["artifact", "images", "push", "-a", "two.tar", "--plain-http", "--to", &to]));
    // What a registry has of it can be carried again.
    let pushed = "{name: 'registry.test/mine/docker.io/example/shop:dev', arches: [amd64]}";
    manifest(&world, pushed);
    success(world.export(&["-o", "three.tar"]));

    manifest(&world, "localhost/shop:dev");
    let (code, stderr) = failure(world.export(&["-o", "four.tar"]));
    assert!(
        code == 6 && stderr.contains("localhost/shop:dev is an image of this machine: podman save"),
        "{code} {stderr}"
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn a_part_of_a_pinned_index_keeps_no_other_image_from_a_registry() {
    let world = World::new().await;
    let pinned = format!("registry.test/team/app:v1@{}", app());
    let small = |images: &str| {
        world.write("manifest.yaml", &format!("{HEAD}{{arches: [amd64], images: [{images}]}}}}\n"));
    };
    small(&format!("'{pinned}', registry.test/team/other:v1"));
    success(world.export(&["-o", "one.tar"]));
    let to = format!("127.0.0.1:{}/mirror", world.registry.port);
    let push = |more: &[&str]| {
        let arguments = ["artifact", "images", "push", "-a", "one.tar", "--plain-http", "--to", &to];
        world.run(&[&arguments, more].concat())
    };
    let told = success(push(&["--dry-run"]));
    let reason = format!("{pinned}: its index also names linux/arm64, which the bundle lacks");
    assert!(told.contains(&reason) && told.contains("arches: [all]"), "{told}");
    let refused = || {
        let (code, stderr) = failure(push(&[]));
        assert_eq!(code, 6);
        let stderr = stderr.replace(&world.registry.port.to_string(), "PORT").replace(&app().to_string(), "DIGEST");
        stderr.split_once("error: ").unwrap().1.to_owned()
    };
    let error = refused();
    insta::assert_snapshot!(error, @"
    127.0.0.1:PORT rejected 1 of 2 images; it has all others
      registry.test/team/app:v1@DIGEST: the index of this digest names linux/arm64 too, which the bundle lacks
    hint: Name the image in the manifest as {name: IMAGE, arches: [all]}, or by its tag alone, and export again.
    ");
    assert_eq!(refused(), error);
    assert!(success(push(&["--dry-run"])).contains("1 of 2 images are not in"));

    small(&format!("{{name: '{pinned}', arches: [all]}}, registry.test/team/other:v1"));
    success(world.export(&["-o", "one.tar", "--yes"]));
    assert!(success(push(&[])).contains("1 of 2 images pushed"));
    assert!(success(push(&[])).contains("has all 2 images"));
}

#[tokio::test(flavor = "multi_thread")]
async fn a_foreign_layer_is_named_with_its_url() {
    let world = World::new().await;
    let config = r#"{"architecture":"amd64","os":"linux"}"#;
    let digest = |bytes: &str| Digest::of(bytes.as_bytes());
    let manifest = serde_json::json!({
        "schemaVersion": 2,
        "mediaType": "application/vnd.docker.distribution.manifest.v2+json",
        "config": { "mediaType": "application/vnd.docker.container.image.v1+json", "digest": digest(config), "size": config.len() },
        "layers": [{
            "mediaType": "application/vnd.docker.image.rootfs.foreign.diff.tar.gzip",
            "digest": digest("layer"),
            "size": 5,
            "urls": ["https://layers.example.com/base"],
        }],
    });
    // The real registry refuses such a manifest.
    world.files.put("/v2/", "{}");
    world.files.put("/v2/team/windows/manifests/v1", manifest.to_string());
    world.files.put(&format!("/v2/team/windows/blobs/{}", digest(config)), config);
    let head = "apiVersion: kubekey.kubesphere.io/v1alpha2\nkind: Manifest\nmetadata: {name: small}\n";
    world.write("manifest.yaml", &format!("{head}spec: {{arches: [amd64], images: ['other.test/team/windows:v1']}}\n"));
    let mut export = world.kk(&["artifact", "export", "-m", "manifest.yaml", "-o", "small.tar"]);
    let (_, stderr) = failure(export.env("KK_MIRROR", format!("other.test={}", world.files.base())).output().unwrap());
    assert!(stderr.contains("a foreign layer, which is at https://layers.example.com/base"), "{stderr}");
}
