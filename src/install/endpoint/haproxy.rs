//! HAProxy in front of the API servers: a static pod on every worker, so that no node depends on one control plane.

use serde_json::{Map, Value, json};

use super::is_only_worker;
use super::static_pod::StaticPod;
use crate::cluster::{Cluster, Host};
use crate::host::Step;
use crate::host::part::Part;
use crate::install::concern::{Concern, ConcernHosts, NOTHING, Port};
use crate::install::needed::Needed;
use crate::install::templates::{Templates, embedded};
use crate::install::{Inputs, InstallError};

pub(super) const POD: StaticPod =
    StaticPod { name: "haproxy", image: "docker.io/library/haproxy", folder: "/etc/kubekey/haproxy" };

pub const HAPROXY: Concern = Concern {
    name: "endpoint/haproxy",
    scope: ConcernHosts::Nodes,
    images: |cluster, host| {
        let image = is_only_worker(cluster, host).then(|| Needed::any(POD.image, "internalLoadbalancer: haproxy"));
        image.into_iter().collect()
    },
    ports: |cluster, host| {
        let port = cluster.spec.control_plane_endpoint.port;
        let port = Port::new(port, "the load balancer of the API servers", "haproxy");
        is_only_worker(cluster, host).then_some(port).into_iter().collect()
    },
    install,
    templates: embedded!["haproxy.cfg", "haproxy.yaml"],
    ..NOTHING
};

fn install(inputs: &Inputs, host: &Host) -> Result<Option<Step>, InstallError> {
    if !is_only_worker(inputs.cluster, host) {
        return Ok(None);
    }
    let mut parts =
        POD.runs(inputs, vec![settings(inputs.cluster, inputs.templates, host)?], values(inputs.cluster))?;
    parts.push(super::answers(inputs.cluster, "127.0.0.1"));
    Ok(Some(Step::new("endpoint/haproxy", "Install HAProxy", parts)))
}

/// Only root can bind ports below this one.
const UNPRIVILEGED: u16 = 1024;

/// The image runs as a non-root user, which cannot bind privileged ports.
fn values(cluster: &Cluster) -> Map<String, Value> {
    let needs_root = cluster.spec.control_plane_endpoint.port < UNPRIVILEGED;
    needs_root.then(|| ("root".to_owned(), Value::from(true))).into_iter().collect()
}

/// Points HAProxy at the remaining control planes; needs no bundle. `None` on hosts without HAProxy.
pub fn follow(cluster: &Cluster, templates: &Templates, host: &Host) -> Result<Option<Step>, InstallError> {
    if !is_only_worker(cluster, host) {
        return Ok(None);
    }
    let mut parts = POD.follows(vec![settings(cluster, templates, host)?], &values(cluster));
    parts.push(super::answers(cluster, "127.0.0.1"));
    Ok(Some(Step::new("loadbalancer/follow", "Configure HAProxy for the control planes", parts)))
}

/// `haproxy.cfg` of a worker.
fn settings(cluster: &Cluster, templates: &Templates, host: &Host) -> Result<Part, InstallError> {
    let port = cluster.spec.control_plane_endpoint.port;
    let servers: Vec<_> = cluster
        .control_planes()
        .iter()
        .map(|server| json!({ "name": server.name, "address": server.internal_ipv4() }))
        .collect();
    let settings = templates.render(
        "haproxy.cfg",
        json!({
            "binds": ["127.0.0.1", host.internal_ipv4()], "port": port, "backend_port": port, "servers": servers,
        }),
    )?;
    Ok(Part::file(format!("{}/haproxy.cfg", POD.folder), settings))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::plan::tests::{cluster, with_inputs};

    #[test]
    fn only_a_port_of_root_needs_root() {
        let mut cluster = cluster();
        for (port, needs_root) in [(443, true), (6443, false)] {
            cluster.spec.control_plane_endpoint.port = port;
            let step = with_inputs(&cluster, |inputs| install(inputs, inputs.cluster.host("node4").unwrap())).unwrap();
            let pod = step.unwrap().parts.into_iter().find_map(|part| match part {
                Part::File(file) if file.path.ends_with("/haproxy.yaml") => Some(file.content.expose().to_owned()),
                _ => None,
            });
            assert_eq!(pod.unwrap().contains("runAsUser: 0"), needs_root, "{port}");
        }
    }
}
