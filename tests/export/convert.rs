//! `kk artifact convert`: what an artifact of KubeKey has is not downloaded again.

use std::fs;
use std::path::Path;
use std::process::{Command, Output};

use super::world::World;

/// Nobody listens there.
const NOWHERE: &str = "*=http://127.0.0.1:9";

/// As the documentation shows them.
const CONVERT: &str = "kk artifact convert -a kubekey-artifact.tar.gz";
const EXPORT: &str = "kk artifact export -m manifest-converted.yaml -o bundle.tar.gz";

fn kk(world: &World, line: &str) -> Command {
    world.kk(&line.split(' ').skip(1).collect::<Vec<_>>())
}

fn ran(command: &mut Command) -> Output {
    let output = command.output().unwrap();
    assert!(output.status.success(), "{command:?}\n{}", String::from_utf8_lossy(&output.stderr));
    output
}

/// An artifact as KubeKey makes it: each architecture of an image is one of its own, copied by the same library.
fn artifact(world: &World, folder: &Path) {
    fs::create_dir_all(folder).unwrap();
    for arch in ["amd64", "arm64"] {
        let from = format!("docker://127.0.0.1:{}/team/app:v1", world.registry.port);
        let to = format!("oci:{}/images:registry.test/team/app:v1-{arch}", folder.display());
        ran(Command::new("skopeo")
            .args(["copy", "--quiet", "--src-tls-verify=false", "--override-os", "linux", "--override-arch", arch])
            .args([&from, &to]));
        for (program, file) in
            [("kube", "kubeadm"), ("kube", "kubelet"), ("kube", "kubectl"), ("runc", "runc.x"), ("helm", "helm")]
        {
            let version = if program == "kube" { "v1.35.4" } else { "v1.4.3" };
            let folder = folder.join(program).join(version).join(arch);
            fs::create_dir_all(&folder).unwrap();
            fs::write(folder.join(file), format!("{file} for {arch}")).unwrap();
        }
    }
    ran(Command::new("tar").arg("-C").arg(folder).args(["-czf"]).arg(world.path("kubekey-artifact.tar.gz")).arg("."));
}

#[tokio::test(flavor = "multi_thread")]
async fn what_an_artifact_of_kubekey_has_is_not_downloaded() {
    let world = World::new().await;
    artifact(&world, &world.path("artifact"));
    let converted = ran(kk(&world, CONVERT).env("KK_MIRROR", NOWHERE));
    let said = String::from_utf8(converted.stdout).unwrap();
    assert!(said.starts_with("1 images and 8 binaries of the artifact are in the cache.\n"), "{said}");
    assert!(said.contains("The export downloads: helm v1.4.3\n"), "{said}");

    let manifest = String::from_utf8(world.read("manifest-converted.yaml")).unwrap();
    world.write("manifest-converted.yaml", &manifest.replace("    helm: {version: v1.4.3}\n", ""));
    ran(kk(&world, EXPORT).env("KK_MIRROR", NOWHERE));
    ran(&mut world.kk(&["artifact", "verify", "-a", "bundle.tar.gz"]));
    let inventory = ran(&mut world.kk(&["artifact", "inspect", "-a", "bundle.tar.gz", "--output", "json"])).stdout;
    let inventory: serde_json::Value = serde_json::from_slice(&inventory).unwrap();
    let image = &inventory["images"][0];
    assert_eq!(image["reference"], "registry.test/team/app:v1");
    assert_eq!(image["platforms"].as_array().map(Vec::len), Some(2));
}

#[tokio::test(flavor = "multi_thread")]
async fn a_damaged_artifact_is_refused() {
    let world = World::new().await;
    let folder = world.path("artifact");
    artifact(&world, &folder);
    let blob = fs::read_dir(folder.join("images/blobs/sha256")).unwrap().next().unwrap().unwrap().path();
    fs::write(blob, "other bytes").unwrap();
    ran(Command::new("tar").arg("-C").arg(&folder).arg("-czf").arg(world.path("damaged.tar.gz")).arg("."));
    let refused = world.run(&["artifact", "convert", "-a", "damaged.tar.gz"]);
    let said = String::from_utf8(refused.stderr).unwrap();
    assert!(!refused.status.success() && said.contains("does not match its digest"), "{said}");
    assert!(!world.path("manifest-converted.yaml").exists());
}
