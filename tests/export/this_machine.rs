//! `kk create cluster` without a cluster file, up to the point where this machine would be changed: nobody answers the question.

use std::fs;
use std::os::unix::fs::PermissionsExt;

use kk::host::here::ThisMachine;

use super::programs::Mine;
use super::world::{failure, success};
use crate::common::sshd::running_as_root;

const CREATE: &str = "kk create cluster -a kubekey-artifact.tar.gz";

#[tokio::test(flavor = "multi_thread")]
async fn a_cluster_on_this_machine_is_prepared() {
    if !running_as_root() {
        return;
    }
    let mine = Mine::new().await;
    success(mine.kk("artifact export -m manifest.yaml -o kubekey-artifact.tar.gz --sbom none"));
    let own = ThisMachine::look().addresses.into_iter().find(|address| address.is_ipv4() && !address.is_loopback());
    let Some(own) = own else { return };
    let create = format!("{} --address {own}", CREATE.trim_start_matches("kk "));
    let file = mine.world.path("cluster.yaml");

    // Whoever has a cluster file for other hosts has forgotten to name it.
    let (code, told) = failure(mine.kk(&create));
    assert!(code == 2 && told.contains("this directory has cluster.yaml"), "{code} {told}");
    fs::rename(&file, mine.world.path("prod.yaml")).unwrap();
    let (code, told) = failure(mine.kk(&create));
    assert!(code == 2 && told.contains("this directory has prod.yaml"), "{code} {told}");
    fs::remove_file(mine.world.path("prod.yaml")).unwrap();

    // The checks stop it where this machine cannot become a node, and else the question that nobody answers.
    let stopped = |arguments: &str| {
        let (code, told) = failure(mine.kk(arguments));
        assert!(code == 5 || code == 8, "{code} {told}");
        told
    };
    let _ = mine.kk(&format!("{create} --dry-run"));
    assert!(!file.exists(), "a dry run writes no file");
    assert!(stopped(&create).contains("Wrote cluster.yaml"));
    assert_eq!(fs::metadata(&file).unwrap().permissions().mode() & 0o777, 0o600);
    let written = fs::read_to_string(&file).unwrap();
    assert!(written.contains(&format!("address: \"{own}\"")) && written.contains("plugin: flannel"), "{written}");
    assert!(!stopped(&create).contains("Wrote"), "the second run takes the file of the first");
    assert_eq!(fs::read_to_string(&file).unwrap(), written);

    let (code, told) = failure(mine.kk(&format!("{create} --with-kubernetes v1.34.3")));
    assert!(code == 2 && told.contains("spec.kubernetes.version is v1.35.4"), "{code} {told}");
    let (code, told) = failure(mine.kk(&format!("{create} -f cluster.yaml")));
    assert!(code == 2 && told.contains("--address is for a cluster without a cluster file"), "{code} {told}");

    // The same file on another machine.
    let line = written.lines().find(|line| line.contains("machineId:")).unwrap();
    fs::write(&file, written.replace(line, "        machineId: ffffffffffffffffffffffffffffffff")).unwrap();
    for command in ["create cluster", "create cluster -f cluster.yaml", "init os -f cluster.yaml --dry-run"] {
        let (code, told) = failure(mine.kk(&format!("{command} -a kubekey-artifact.tar.gz")));
        assert!(code == 7 && told.contains("this is another machine"), "{command}: {code} {told}");
    }
}
