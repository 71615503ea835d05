//! Docker Engine for containers that run outside Kubernetes, namely Harbor.
//!
//! It shares no names with any other Docker installation: its binaries and configuration are in [`HOME`], and its services are [`UNIT`] and
//! [`CONTAINERD`]. So this containerd is separate from a node's, and removal deletes only what `kk` installed.
//!
//! containerd is a separate service, so that the containers of a killed Docker can be stopped before Docker starts again.

use std::net::Ipv4Addr;

use serde_json::json;

use super::concern::{Concern, ConcernHosts, FilledBy, FilledFolder, KernelFeature, Leftovers, NOTHING};
use super::fields::{MOUNT, MadeWith, fixed, followed};
use super::folders::{self, ProgramFolder};
use super::templates::embedded;
use super::{Inputs, InstallError, config};
use crate::cluster::{Cluster, ContainerManager, Host};
use crate::digest::Digest;
use crate::host::Step;
use crate::host::part::{Archive, Part};

/// The directory for its binaries and configuration.
pub const HOME: &str = "/usr/local/lib/kk/docker";

/// The systemd unit of this Docker.
pub const UNIT: &str = "harbor-docker.service";

/// The service that runs its containers.
const CONTAINERD: &str = "harbor-containerd.service";
const SOCKET: &str = "/run/harbor-containerd/containerd.sock";

/// The `PATH` for scripts and units, with these binaries first.
pub const PATH: &str = "/usr/local/lib/kk/docker/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

/// Differs from the data directory of any other Docker.
const USUAL_DATA: &str = "/var/lib/harbor-docker";

/// Docker's standard data directory, used on nodes.
pub const USUAL_DATA_OF_NODES: &str = "/var/lib/docker";

/// The directory for images and containers.
pub const DATA: ProgramFolder = ProgramFolder {
    name: "docker",
    field: "spec.registry.dockerDataDir",
    path: data_folder,
    settings: "/usr/local/lib/kk/docker/daemon.json",
    names: "buildkit containerd containers image network overlay2 plugins runtimes swarm tmp trust volumes engine-id",
};

/// Docker Engine and Compose.
pub const DOCKER: Concern = Concern {
    name: "docker",
    scope: ConcernHosts::Registry,
    fields: &[
        fixed(DATA.field, ("running containers would lose their images", MOUNT), MadeWith::Settings, data_on),
        followed("spec.registry.bridgeIP", "Docker and Harbor restart"),
    ],
    components: &["docker", "docker-compose"],
    commands: &[("iptables", "iptables", "iptables"), ("ps", "procps", "procps-ng")],
    kernel: |_| vec![KernelFeature::OVERLAY, KernelFeature::BRIDGES],
    room: |cluster| vec![FilledFolder { folder: data_folder(cluster).into(), with: FilledBy::Bytes(IMAGES) }],
    data: Some(&DATA),
    install: |inputs, host| install(inputs, host).map(Some),
    services: &["harbor-containerd", "harbor-docker"],
    support: |_, _| {
        let asked = "cat /usr/local/lib/kk/docker/daemon.json; docker version; docker info; docker ps -a; docker images; docker stats --no-stream";
        vec![("docker.txt", format!("PATH={PATH}\n{asked}"))]
    },
    leaves: Leftovers {
        paths: &[
            "/etc/systemd/system/harbor-docker.service",
            "/etc/systemd/system/harbor-containerd.service",
            "/run/harbor-containerd",
            "/run/harbor-docker",
            "/usr/local/lib/kk",
        ],
        ..Leftovers::NOTHING
    },
    templates: embedded!["harbor-containerd.service", "docker-containerd.toml", "harbor-docker.service", "docker.json"],
    ..NOTHING
};

/// Disk space for Harbor's unpacked images: about 1.6 GB, plus half of that while they are loaded.
const IMAGES: u64 = 2_400 << 20;

/// Returns the Docker concern if the cluster file needs an engine outside Kubernetes.
pub fn of(cluster: &Cluster) -> Option<&'static Concern> {
    (cluster.spec.registry.kind.is_harbor() && !cluster.registry_hosts().is_empty()).then_some(&DOCKER)
}

/// Returns the data directory of a host's Docker, which is either Harbor's or the node's.
pub fn data_on(cluster: &Cluster, host: &Host) -> String {
    let of_node =
        cluster.spec.kubernetes.container_manager == ContainerManager::Docker && ConcernHosts::Nodes.has(cluster, host);
    match cluster.spec.registry.docker_data_dir.as_str() {
        "" if of_node => USUAL_DATA_OF_NODES.to_owned(),
        _ => data_folder(cluster).to_owned(),
    }
}

fn data_folder(cluster: &Cluster) -> &str {
    match cluster.spec.registry.docker_data_dir.as_str() {
        "" => USUAL_DATA,
        folder => folder,
    }
}

/// Installs and starts Docker.
fn install(inputs: &Inputs, host: &Host) -> Result<Step, InstallError> {
    let component = inputs.component("docker", host)?;
    let (data, networks) = (data_folder(inputs.cluster), Networks::of(inputs.cluster));
    let render = |name: &str| {
        let values = json!({
            "home": HOME, "path": PATH, "socket": SOCKET, "data": data,
            "root": format!("{data}/containerd"), "opt": format!("{data}/containerd/opt"),
            "bridge": networks.bridge, "pool": networks.pool,
        });
        inputs.templates.render(name, values)
    };
    let source = inputs.source("docker", host)?;
    let [containerd, runs_containers] = [render("docker-containerd.toml")?, render("harbor-containerd.service")?];
    let [docker, unit] = [render("docker.json")?, render("harbor-docker.service")?];
    let version = |texts: [&str; 2]| Digest::of(format!("{}{}", texts.concat(), source.sha256).as_bytes()).hex();
    let versions = [version([&containerd, &runs_containers]), version([&docker, &unit])];
    let unit_file = |name: &str, text: String| config::unit(&format!("/etc/systemd/system/{name}"), text);
    let parts = vec![
        Part::Archive(Archive {
            name: "docker".into(),
            source: source.clone(),
            directory: format!("{HOME}/bin"),
            strip: 1,
            members: Vec::new(),
        }),
        Part::binary(format!("{HOME}/bin/docker-compose"), inputs.source("docker-compose", host)?),
        folders::marked(inputs.cluster, &DATA),
        Part::file(format!("{HOME}/containerd.toml"), containerd),
        unit_file(CONTAINERD, runs_containers),
        Part::service(CONTAINERD, &versions[0]),
        Part::file(format!("{HOME}/daemon.json"), docker),
        unit_file(UNIT, unit),
        Part::service(UNIT, &versions[1]),
    ];
    Ok(Step::new("docker/install", format!("Install Docker {}", component.version), parts))
}

/// Removes the bridges and rules that a stopped Docker leaves in the kernel. Those of another Docker installation are kept.
pub(super) fn no_network() -> Part {
    const NETWORK: &str = include_str!("remove_docker_network.sh");
    let script = |call: &str| format!("kk_home={HOME}\n{NETWORK}{call}");
    Part::command("Remove Docker's network", script("kk_is_gone"), script("kk_remove"))
}

/// Docker's networks. By default Docker takes the first range unused by the host's interfaces, which the site may route elsewhere. So kk
/// picks ranges that overlap nothing in the cluster file.
#[derive(Debug, PartialEq, Eq)]
struct Networks {
    /// The bridge address, with its prefix length.
    bridge: String,
    /// The address pool for Compose networks.
    pool: String,
    /// The first three octets of the addresses of Harbor's containers.
    harbor: String,
}

/// Returns the first three octets of the addresses of Harbor's containers: `172.31.64`.
pub fn network_of_harbor(cluster: &Cluster) -> String {
    Networks::of(cluster).harbor
}

impl Networks {
    fn of(cluster: &Cluster) -> Self {
        let spec = &cluster.spec;
        let hosts = spec.hosts.iter().flat_map(|host| host.internal_address.split(',').chain([host.address.as_str()]));
        let ranges = [&spec.network.kube_pods_cidr, &spec.network.kube_service_cidr, &spec.registry.bridge_ip];
        let named = hosts.chain(ranges.into_iter().flat_map(|range| range.split(',')));
        let taken: Vec<(u32, u32)> = named.filter_map(range).collect();
        // RFC 1918 has sixteen such ranges; a site may well use the first one.
        let free = (17..32).rev().find(|second| {
            let (first, last) =
                (u32::from(Ipv4Addr::new(172, *second, 0, 0)), u32::from(Ipv4Addr::new(172, *second, 255, 255)));
            !taken.iter().any(|(from, to)| *from <= last && first <= *to)
        });
        let second = free.unwrap_or(17);
        let bridge = match spec.registry.bridge_ip.as_str() {
            "" => format!("172.{second}.0.1/24"),
            given => given.to_owned(),
        };
        Self { bridge, pool: format!("172.{second}.128.0/17"), harbor: format!("172.{second}.64") }
    }
}

/// Returns the first and last address of a CIDR such as `198.51.100.0/24`, or of a single address; `None` for anything but IPv4.
fn range(text: &str) -> Option<(u32, u32)> {
    let (address, bits) = text.trim().split_once('/').unwrap_or((text.trim(), "32"));
    let (address, bits) = (u32::from(address.parse::<Ipv4Addr>().ok()?), bits.parse::<u32>().ok()?);
    let rest = u32::MAX.checked_shr(bits).unwrap_or(0);
    Some((address & !rest, address | rest))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::plan::tests::cluster;

    #[test]
    fn its_networks_are_away_from_the_clusters() {
        let mut cluster = cluster();
        let networks = |cluster: &Cluster| Networks::of(cluster);
        assert_eq!(networks(&cluster).bridge, "172.31.0.1/24");
        cluster.spec.network.kube_pods_cidr = "172.24.0.0/13".into();
        assert_eq!(
            networks(&cluster),
            Networks { bridge: "172.23.0.1/24".into(), pool: "172.23.128.0/17".into(), harbor: "172.23.64".into() }
        );
        cluster.spec.hosts[0].internal_address = "172.23.4.5,2001:db8::5".into();
        assert_eq!(networks(&cluster).pool, "172.22.128.0/17");
        cluster.spec.registry.bridge_ip = "192.0.2.1/24".into();
        assert_eq!(networks(&cluster).bridge, "192.0.2.1/24");
    }

    #[test]
    fn ranges_are_read() {
        let ends = |text| {
            range(text).map(|(first, last)| (Ipv4Addr::from(first).to_string(), Ipv4Addr::from(last).to_string()))
        };
        assert_eq!(ends("198.51.100.7/24"), Some(("198.51.100.0".into(), "198.51.100.255".into())));
        assert_eq!(ends(" 198.51.100.7"), Some(("198.51.100.7".into(), "198.51.100.7".into())));
        assert_eq!(ends("0.0.0.0/0"), Some(("0.0.0.0".into(), "255.255.255.255".into())));
        assert_eq!(ends("2001:db8::/32"), None);
    }
}
