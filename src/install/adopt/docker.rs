//! Adoption of nodes that run Docker. Their containers keep running, and `kk`'s Docker takes them over with the same data directory and
//! containerd (Docker's live restore).

use super::{Obstacle, to_containerd};
use crate::cluster::Cluster;
use crate::host::part::Part;
use crate::install::runtime::docker::{ADOPTED, DATA, SETTINGS};
use crate::install::{folders, shell};
use crate::printable;

/// The state of Docker on a node.
#[derive(Debug, Default)]
pub struct AdoptedDocker {
    /// Empty if Docker does not respond.
    version: String,
    data: String,
    storage_driver: String,
    /// Docker started its own containerd, which stops together with it.
    own_containerd: bool,
    /// Running containers that do not belong to pods.
    others: String,
}

impl AdoptedDocker {
    /// Parses a line of `look.sh` output, with the `docker-` prefix removed from its key.
    pub(super) fn read(&mut self, key: &str, value: &str) {
        let value = printable::value(value.trim());
        match key {
            "version" => self.version = value,
            "data" => self.data = value,
            "storage-driver" => self.storage_driver = value,
            "own-containerd" => self.own_containerd = true,
            "others" => self.others = value,
            _ => {}
        }
    }

    /// Returns the reasons why Docker version `wanted` cannot take over the containers.
    pub fn obstacles(&self, cluster: &Cluster, wanted: &str) -> Vec<Obstacle> {
        let Self { version, data, storage_driver, others, .. } = self;
        if version.is_empty() {
            return vec![Obstacle { what: "its Docker does not answer".into(), hint: "start the service docker" }];
        }
        let mut found = Vec::new();
        let mut add = |what: String, hint| found.push(Obstacle { what, hint });
        // Docker supports live restore only between patch releases of one minor version.
        if !version.split('.').take(2).eq(wanted.split('.').take(2)) {
            let hint =
                "export a bundle with the running release of Docker: spec.components.containerRuntimes of the manifest";
            add(format!("it runs Docker {version}, but the bundle has {wanted}"), hint);
        }
        if data.trim_end_matches('/') != (DATA.path)(cluster).trim_end_matches('/') {
            add(format!("its Docker keeps its data in {data}"), "name that directory as spec.registry.dockerDataDir");
        }
        if storage_driver != "overlay2" {
            add(format!("its Docker has the storage driver {storage_driver}, not overlay2"), to_containerd());
        }
        if self.own_containerd {
            add("its Docker does not use containerd.service".into(), to_containerd());
        }
        if !others.is_empty() {
            let hint = "move these containers to another host: Docker on nodes will have no network of its own";
            add(format!("containers run in Docker that are not pods: {others}"), hint);
        }
        found
    }
}

fn script(call: &str) -> String {
    let values = shell::values(&[("settings", "/etc/docker/daemon.json")]);
    format!("{values}{}{call}", include_str!("docker.sh"))
}

/// Enables live restore, so that the node's containers survive when Docker stops.
pub(super) fn prepared(cluster: &Cluster) -> [Part; 3] {
    [
        Part::command("Let containers outlive their Docker", script("kk_restores"), script("kk_restore")),
        folders::adopted(cluster, &DATA),
        Part::command(
            "Record that the node has Docker",
            format!("[ -e {ADOPTED} ]"),
            format!("mkdir -p {SETTINGS}\n: >{ADOPTED}"),
        ),
    ]
}

#[cfg(test)]
mod tests {
    use std::process::Command;

    use serde_json::{Value, json};

    use super::*;
    use crate::plan::tests::cluster;

    fn obstacles(answer: &str, wanted: &str) -> Vec<String> {
        let docker = super::super::parse(answer).docker;
        docker.obstacles(&cluster(), wanted).into_iter().map(|obstacle| obstacle.what).collect()
    }

    #[test]
    fn only_containers_that_can_be_restored_are_taken_over() {
        let of_kubekey =
            "docker-version=24.0.9\ndocker-data=/var/lib/docker\ndocker-storage-driver=overlay2\ndocker-others=\n";
        assert_eq!(obstacles(of_kubekey, "24.0.7"), [""; 0]);
        assert_eq!(obstacles(of_kubekey, "26.0.2"), ["it runs Docker 24.0.9, but the bundle has 26.0.2"]);
        assert_eq!(obstacles("", "24.0.9"), ["its Docker does not answer"]);
        let other = "docker-version=26.1.5+dfsg1\ndocker-data=/data/docker\ndocker-storage-driver=btrfs\n\
                     docker-own-containerd=yes\ndocker-others=harbor-core nginx \n";
        insta::assert_snapshot!(obstacles(other, "26.1.5").join("\n"), @"
        its Docker keeps its data in /data/docker
        its Docker has the storage driver btrfs, not overlay2
        its Docker does not use containerd.service
        containers run in Docker that are not pods: harbor-core nginx
        ");
    }

    #[test]
    fn settings_get_live_restore_and_keep_the_rest() {
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join("daemon.json");
        let restoring = || -> Value {
            let script = script(&format!("kk_settings={}\nkk_restoring", file.display()));
            let output = Command::new("sh").args(["-ec", &script]).output().unwrap();
            serde_json::from_slice(&output.stdout).unwrap()
        };
        assert_eq!(restoring(), json!({ "live-restore": true }));
        for (before, rest) in [
            ("", json!({})),
            ("{\r\n}\r\n", json!({})),
            ("\n{\n  \"log-opts\": {\"max-size\": \"5m\"}\n}", json!({ "log-opts": { "max-size": "5m" } })),
            ("{\"debug\": false, \"live-restore\" : false}", json!({ "debug": false })),
            ("{\"live-restore\": true}", json!({})),
        ] {
            std::fs::write(&file, before).unwrap();
            let mut wanted = rest;
            wanted["live-restore"] = true.into();
            assert_eq!(restoring(), wanted, "{before:?}");
        }
    }
}
