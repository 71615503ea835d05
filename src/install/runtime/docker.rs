//! Docker, with cri-dockerd between it and the kubelet.
//!
//! Docker runs its containers in the containerd that every node has; see [`super::containerd`]. Its own files and services share no names
//! with any other Docker on the host, as with Harbor's Docker in [`crate::install::docker`].
//!
//! Docker does not use containerd's mirrors, so `kk` runs on the node as a proxy for them; see [`crate::image::docker`].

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

/// The directory for the engine's configuration and the proxy's state.
pub const SETTINGS: &str = "/etc/cri-docker";

/// Marks a node that had Docker when it was adopted. It is removed with the configuration, and reported in the host facts.
pub const ADOPTED: &str = "/etc/cri-docker/adopted";

/// The directory for Docker's binaries. The system-wide directory may contain another Docker client.
const PROGRAMS: &str = "/usr/local/libexec/cri-docker";
/// A copy of the `kk` binary.
const PROXY: &str = "/usr/local/libexec/cri-docker/kk-registry-proxy";
const PROXY_PORT: u16 = 10244;

/// The path of the client for users, unless another client is already there.
const CLIENT: &str = "/usr/local/bin/docker";

/// The services, in start order.
pub const SERVICES: &[&str] = &["registry-proxy", "node-docker", "cri-docker"];

/// The directory for images and containers.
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

/// Stops the previous Docker of an adopted node. Does nothing on other hosts.
pub fn no_earlier_docker() -> Part {
    let values = shell::values(&[("mark", ADOPTED)]);
    let script = |call: &str| format!("{values}{}{call}", include_str!("earlier_docker.sh"));
    Part::command("Stop the Docker that kk did not start", script("kk_has_ended"), script("kk_end"))
}

/// Removes the client from the path if kk installed it.
pub fn no_client() -> Part {
    Part::command(
        "Take Docker's client off the path",
        format!("[ \"$(readlink {CLIENT})\" != {PROGRAMS}/docker ]"),
        format!("rm -f {CLIENT}"),
    )
}

/// Unmounts Docker's network namespaces, but not those of another Docker.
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
    // Docker writes container logs in its own format and location.
    found.when(
        cluster.spec.logging.enabled,
        "spec.logging.enabled",
        "kk collects logs only from containerd. Set containerManager to containerd, or remove the field.",
    );
}

/// Whether Docker needs no network access except its proxy. A site's configuration may send logs to another host.
fn has_local_logs(settings: &str) -> bool {
    let settings: Value = serde_json::from_str(settings).unwrap_or_default();
    matches!(settings["log-driver"].as_str(), None | Some("json-file" | "local" | "journald"))
}

/// Installs and starts Docker, its proxy and cri-dockerd.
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
