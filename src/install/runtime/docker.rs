//! Docker, and cri-dockerd between it and the kubelet.
//!
//! Docker runs its containers in the containerd that every node has; see [`super::containerd`]. What is Docker's own has names that no
//! other Docker on the host has, as in [`crate::install::docker`], which is about Harbor's.
//!
//! containerd's mirrors are not Docker's: `kk` runs there as a proxy that asks them; see [`crate::image::docker`].

use std::collections::BTreeSet;

use serde_json::{Value, json};

use super::mirrors::CERTS;
use crate::cluster::{Cluster, ContainerManager, Host};
use crate::digest::Digest;
use crate::host::Step;
use crate::host::part::{Archive, Part};
use crate::install::concern::{Concern, ConcernHosts, FilledBy, FilledFolder, Leftovers, NOTHING, Port};
use crate::install::docker::{USUAL_DATA_OF_NODES, data_on};
use crate::install::fields::{MOUNT, MadeWith, fixed};
use crate::install::folders::{self, ProgramFolder};
use crate::install::templates::embedded;
use crate::install::unsupported::Refusals;
use crate::install::{Inputs, InstallError, config, shell};

/// Settings of the engine, and what the proxy keeps.
pub const SETTINGS: &str = "/etc/cri-docker";

/// There on a node that had Docker when it was adopted. It goes with the settings. Facts tell of it.
pub const ADOPTED: &str = "/etc/cri-docker/adopted";

/// Its programs. A client of somebody else's may lie among those of all users.
const PROGRAMS: &str = "/usr/local/libexec/cri-docker";
/// `kk` itself.
const PROXY: &str = "/usr/local/libexec/cri-docker/kk-registry-proxy";
const PROXY_PORT: u16 = 10244;

/// Where people find the client, as long as nobody else has put one there.
const CLIENT: &str = "/usr/local/bin/docker";

/// Its services, in the order in which they start.
pub const SERVICES: &[&str] = &["registry-proxy", "node-docker", "cri-docker"];

/// Where it keeps images and containers.
pub const DATA: ProgramFolder = ProgramFolder {
    name: "docker-engine",
    field: "spec.registry.dockerDataDir",
    path: |cluster| match cluster.spec.registry.docker_data_dir.as_str() {
        "" => USUAL_DATA_OF_NODES,
        folder => folder,
    },
    settings: "/etc/cri-docker/daemon.json",
    names: "buildkit containerd containers fuse-overlayfs image network overlay2 vfs plugins runtimes swarm tmp trust volumes engine-id",
};

pub const DOCKER: Concern = Concern {
    name: "runtime/docker",
    scope: ConcernHosts::Nodes,
    refuses,
    fields: &[fixed(DATA.field, ("running containers would lose their images", MOUNT), MadeWith::Settings, data_on)],
    components: &["docker", "cri-dockerd", "kk"],
    ports: |_, _| vec![Port::new(PROXY_PORT, "the registry proxy for Docker", "kk-registry-pro")],
    room: |cluster| vec![FilledFolder { folder: (DATA.path)(cluster).into(), with: FilledBy::PulledImages }],
    data: Some(&DATA),
    install: |inputs, host| install(inputs, host).map(Some),
    services: SERVICES,
    support: |_, _| {
        let asked = "cat /etc/cri-docker/daemon.json; docker version; docker info; docker ps -a; docker images";
        vec![("docker.txt", asked.into())]
    },
    leaves: Leftovers {
        paths: &[
            SETTINGS,
            PROGRAMS,
            "/etc/systemd/system/cri-docker.service",
            "/etc/systemd/system/node-docker.service",
            "/etc/systemd/system/registry-proxy.service",
            "/run/cri-dockerd.sock",
            "/var/lib/cri-dockerd",
        ],
        ..Leftovers::NOTHING
    },
    templates: embedded!["cri-docker.service", "node-docker.json", "node-docker.service", "registry-proxy.service"],
    ..NOTHING
};

/// The Docker that an adopted node had before runs no more. On other hosts nothing happens.
pub fn no_earlier_docker() -> Part {
    let values = shell::values(&[("mark", ADOPTED)]);
    let script = |call: &str| format!("{values}{}{call}", include_str!("earlier_docker.sh"));
    Part::command("Stop the Docker that kk did not start", script("kk_has_ended"), script("kk_end"))
}

/// The client is on the path no more, if it was ours.
pub fn no_client() -> Part {
    Part::command(
        "Take Docker's client off the path",
        format!("[ \"$(readlink {CLIENT})\" != {PROGRAMS}/docker ]"),
        format!("rm -f {CLIENT}"),
    )
}

/// The network namespaces of Docker are mounted no more; those of another Docker stay.
pub(super) fn no_mounts() -> Part {
    let mounts = "awk '$5 ~ \"^/run/docker/\" { print $5 }' /proc/self/mountinfo";
    Part::command(
        "Unmount Docker's network namespaces",
        format!("[ ! -e {SETTINGS} ] || [ -z \"$({mounts})\" ]"),
        format!("{mounts} | sort -r | xargs -r umount -l\nrm -rf --one-file-system /run/docker"),
    )
}

fn refuses(cluster: &Cluster, found: &mut Refusals) {
    let harbor = cluster.spec.registry.kind.is_harbor();
    let shared = cluster.registry_hosts().into_iter().find(|host| harbor && ConcernHosts::Nodes.has(cluster, host));
    if let Some(host) = shared {
        found.when(
            true,
            "spec.kubernetes.containerManager",
            &format!(
                "Harbor needs a dedicated Docker: give {} no other role, or set containerManager to containerd.",
                host.name
            ),
        );
    }
    // Docker writes them in a form and to a place of its own.
    found.when(
        cluster.spec.logging.enabled,
        "spec.logging.enabled",
        "kk collects logs only from containerd. Set containerManager to containerd, or remove the field.",
    );
}

/// Whether Docker needs no network but its proxy. Settings of a site may have it send logs to another host.
fn has_local_logs(settings: &str) -> bool {
    let settings: Value = serde_json::from_str(settings).unwrap_or_default();
    matches!(settings["log-driver"].as_str(), None | Some("json-file" | "local" | "journald"))
}

/// Docker, its proxy and the adapter, running.
fn install(inputs: &Inputs, host: &Host) -> Result<Step, InstallError> {
    let cluster = inputs.cluster;
    let allowed: BTreeSet<&String> =
        cluster.spec.registry.auths.values().flat_map(|auth| &auth.allowed_hosts).collect();
    let mut values = json!({
        "settings": SETTINGS, "data": (DATA.path)(cluster), "hosts": CERTS,
        "programs": PROGRAMS, "program": PROXY, "port": PROXY_PORT, "socket": ContainerManager::Docker.socket(),
        "systemd": super::has_systemd_cgroups(cluster), "dual_stack": cluster.spec.network.is_dual_stack(),
        "allowed": allowed, "sandbox": inputs.image_of_release("registry.k8s.io/pause")?,
    });
    let settings = inputs.templates.render("node-docker.json", &values)?;
    values["local_logs"] = has_local_logs(&settings).into();
    let render = |name: &str| inputs.templates.render(name, &values);
    let [program, engine, adapter] =
        [inputs.source("kk", host)?, inputs.source("docker", host)?, inputs.source("cri-dockerd", host)?];
    let proxy = render("registry-proxy.service")?;
    let [docker, cri] = [render("node-docker.service")?, render("cri-docker.service")?];
    let version = |texts: &str, sha256: &Digest| Digest::of(format!("{texts}{sha256}").as_bytes()).hex();
    let versions = [
        version(&proxy, &program.sha256),
        version(&format!("{settings}{docker}"), &engine.sha256),
        version(&cri, &adapter.sha256),
    ];
    let unit = |name: &str, text: String| config::unit(&format!("/etc/systemd/system/{name}"), text);
    let members = ["docker", "dockerd", "docker-init", "docker-proxy"].map(|name| format!("docker/{name}"));
    let archive = |name: &str, source, members: Vec<String>| {
        Part::Archive(Archive { name: name.into(), source, directory: PROGRAMS.into(), strip: 1, members })
    };
    let parts = vec![
        Part::directory(PROGRAMS),
        Part::binary(PROXY, program),
        Part::directory(SETTINGS),
        unit("registry-proxy.service", proxy),
        Part::service("registry-proxy.service", &versions[0]),
        archive(DATA.name, engine, members.into()),
        Part::command(
            "Put Docker's client on the path",
            format!("[ -e {CLIENT} ]"),
            format!("ln -sfT {PROGRAMS}/docker {CLIENT}"),
        ),
        Part::file(format!("{SETTINGS}/daemon.json"), settings),
        folders::marked(cluster, &DATA),
        unit("node-docker.service", docker),
        no_earlier_docker(),
        Part::service("node-docker.service", &versions[1]),
        archive("cri-dockerd", adapter, vec!["cri-dockerd/cri-dockerd".into()]),
        unit("cri-docker.service", cri),
        Part::service("cri-docker.service", &versions[2]),
    ];
    Ok(Step::new("runtime/docker", format!("Install Docker {}", inputs.component("docker", host)?.version), parts))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_docker_that_sends_logs_keeps_its_network() {
        assert!(has_local_logs(r#"{"log-driver": "json-file"}"#) && has_local_logs("{}"));
        assert!(!has_local_logs(r#"{"log-driver": "syslog", "log-opts": {"syslog-address": "udp://192.0.2.9:514"}}"#));
    }
}
