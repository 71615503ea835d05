//! A route to Services on hosts that have no default route.
//!
//! The kernel looks up a route before kube-proxy's rules see a packet, and an isolated network often has no gateway. Without a route, host
//! processes and host-network pods cannot reach a Service, yet network plugins reach the API through its Service. The route may use any
//! interface, since no packet leaves the host with a Service address.

use ipnet::IpNet;
use serde_json::{Value, json};

use super::kubernetes::service_address;
use super::{Inputs, InstallError};
use crate::cluster::{Cluster, Host, NetworkPlugin};
use crate::digest::Digest;
use crate::host::part::Part;
use crate::host::quote;

/// The unit that maintains the route, because network managers remove routes that they did not add.
pub const UNIT: &str = "kk-service-route.service";
/// The files installed on a host.
pub const FILES: [&str; 2] = ["/etc/systemd/system/kk-service-route.service", "/usr/local/sbin/kk-service-route"];
/// No host has this address. The kernel answers a pod's requests for it, but only if the host has a route to it.
const CALICO_GATEWAY: &str = "169.254.1.1/32";
/// The protocol number that marks these routes (linux/rtnetlink.h, rtm_protocol); unassigned in that list.
const PROTOCOL: u8 = 107;

/// Installs the unit on nodes that need it. Once installed it stays, and does nothing while another route exists.
pub fn parts(inputs: &Inputs, host: &Host) -> Result<Vec<Part>, InstallError> {
    let found = inputs.found(host)?;
    let routes = routes(inputs.cluster, host);
    let lacks = routes.iter().any(|(range, _)| match range {
        IpNet::V4(_) => found.unrouted.ipv4,
        IpNet::V6(_) => found.unrouted.ipv6,
    });
    let is_node = inputs.cluster.has_node(&host.name);
    if !is_node || !(lacks || found.service_route) {
        return Ok(Vec::new());
    }
    let values: Vec<Value> = routes
        .iter()
        .map(|(range, address)| {
            // The API's address, which is the first in the range, or the only address.
            let probe = service_address(*range, u32::from(range.prefix_len() < range.max_prefix_len()));
            json!({ "family": family(*range), "range": range.to_string(), "address": address, "probe": probe })
        })
        .collect();
    let script = inputs.templates.render("service-route.sh", json!({ "routes": values, "protocol": PROTOCOL }))?;
    let unit = inputs.templates.render("service-route.service", json!({ "script": FILES[1] }))?;
    let version = Digest::of(format!("{unit}{script}").as_bytes());
    Ok(vec![Part::script(FILES[1], script), Part::file(FILES[0], unit), Part::service(UNIT, version.hex())])
}

/// Removes the unit and its routes.
pub fn gone(cluster: &Cluster) -> Vec<Part> {
    let ranges: Vec<IpNet> = ranges(cluster).collect();
    let each = |verb: &str| {
        let words = |range: &IpNet| {
            format!("ip {} route {verb} exact {} proto {PROTOCOL}", family(*range), quote(&range.to_string()))
        };
        ranges.iter().map(words).collect::<Vec<_>>().join("\n")
    };
    let routes = Part::command(
        "Remove the route to Services",
        format!("[ -z \"$({{ {}\n}} 2>/dev/null)\" ]", each("show")),
        each("flush"),
    );
    vec![Part::stopped(UNIT), routes]
}

fn family(range: IpNet) -> &'static str {
    if matches!(range, IpNet::V4(_)) { "-4" } else { "-6" }
}

/// Returns the Service ranges, and the gateway that Calico gives to pods.
fn ranges(cluster: &Cluster) -> impl Iterator<Item = IpNet> + '_ {
    let network = &cluster.spec.network;
    let gateway = (network.plugin == NetworkPlugin::Calico).then_some(CALICO_GATEWAY);
    network.kube_service_cidr.split(',').chain(gateway).filter_map(|range| range.trim().parse().ok())
}

/// Returns the Service ranges, each with the host's own address of the same family.
fn routes(cluster: &Cluster, host: &Host) -> Vec<(IpNet, String)> {
    let own = |range: IpNet| match range {
        IpNet::V4(_) => Some((range, host.internal_ipv4().to_owned())),
        IpNet::V6(_) => host.internal_ipv6().map(|address| (range, address.to_owned())),
    };
    ranges(cluster).filter_map(own).collect()
}
