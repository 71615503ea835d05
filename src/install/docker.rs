//! Docker's engine, for what runs in containers beside Kubernetes: Harbor.
//!
//! Nothing of it has a name that another Docker's things have: its programs and settings are in [`HOME`], and its services are
//! [`UNIT`] and [`CONTAINERD`]. So this containerd is no node's, and a removal takes away what `kk` has brought alone.
//!
//! containerd is a service of its own, so that containers of a Docker that was killed can be ended before the next one starts.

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

/// Where its programs and its settings are.
pub const HOME: &str = "/usr/local/lib/kk/docker";

/// Its service.
pub const UNIT: &str = "harbor-docker.service";

/// The service that runs its containers.
const CONTAINERD: &str = "harbor-containerd.service";
const SOCKET: &str = "/run/harbor-containerd/containerd.sock";

/// The programs before all others, for scripts and units.
pub const PATH: &str = "/usr/local/lib/kk/docker/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

/// Not where another Docker has it.
const USUAL_DATA: &str = "/var/lib/harbor-docker";

/// Where nodes have theirs, as everywhere.
pub const USUAL_DATA_OF_NODES: &str = "/var/lib/docker";

/// Where it keeps images and containers.
pub const DATA: ProgramFolder = ProgramFolder {
    name: "docker",
    field: "spec.registry.dockerDataDir",
    path: data_folder,
    settings: "/usr/local/lib/kk/docker/daemon.json",
    names: "buildkit containerd containers image network overlay2 plugins runtimes swarm tmp trust volumes engine-id",
};

/// The engine and its Compose.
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

/// Harbor's images, unpacked; about 1.6 GB, and half as much while they are loaded.
const IMAGES: u64 = 2_400 << 20;

/// The engine that a cluster file needs beside Kubernetes.
pub fn of(cluster: &Cluster) -> Option<&'static Concern> {
    (cluster.spec.registry.kind.is_harbor() && !cluster.registry_hosts().is_empty()).then_some(&DOCKER)
}

/// The directory of the Docker on a host, which is Harbor's or that of a node.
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

/// Docker, running.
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

/// What Docker leaves in the kernel when it stops: bridges, and rules that lead to them. A Docker of somebody else's keeps its own.
pub(super) fn no_network() -> Part {
    const NETWORK: &str = include_str!("remove_docker_network.sh");
    let script = |call: &str| format!("kk_home={HOME}\n{NETWORK}{call}");
    Part::command("Remove Docker's network", script("kk_is_gone"), script("kk_remove"))
}

/// Docker's own networks. It takes the first range that no interface of the host has, which may be one that the site routes
/// elsewhere; so they are chosen here, away from all that the cluster file names.
#[derive(Debug, PartialEq, Eq)]
struct Networks {
    /// Address of the bridge, with its prefix.
    bridge: String,
    /// What networks of Compose are cut from.
    pool: String,
    /// The first three numbers of the addresses of Harbor's containers.
    harbor: String,
}

/// The first three numbers of the addresses of Harbor's containers: `172.31.64`.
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
        // RFC 1918 has sixteen such ranges; the first is as likely as any to be a site's own.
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

/// First and last address of `198.51.100.0/24`, or of an address alone; `None` for IPv6 and everything else.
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
