//! A route to Services on hosts that have no default route.
//!
//! The kernel looks for a route before the rules of kube-proxy see a packet. A sealed network often has no gateway. Programs of a host
//! there, and pods in the network of the host, cannot reach a Service unless there is a route to its address, and network plugins ask
//! the API by its Service. The route may lead over any interface, since no packet leaves the host with the address of a Service.

use ipnet::IpNet;
use serde_json::{Value, json};

use super::kubernetes::service_address;
use super::{Inputs, InstallError};
use crate::cluster::{Cluster, Host, NetworkPlugin};
use crate::digest::Digest;
use crate::host::part::Part;
use crate::host::quote;

/// The unit that keeps the route: whoever configures the network of a host removes what others have added.
pub const UNIT: &str = "kk-service-route.service";
/// What it leaves on a host.
pub const FILES: [&str; 2] = ["/etc/systemd/system/kk-service-route.service", "/usr/local/sbin/kk-service-route"];
/// No host has this address. The kernel answers for it to a pod, but only where it has a route there itself.
const CALICO_GATEWAY: &str = "169.254.1.1/32";
/// By which the kernel marks its routes (linux/rtnetlink.h, rtm_protocol): a number that no program of that list has.
const PROTOCOL: u8 = 107;

/// The unit, on nodes that need it. It stays where it was installed, and does nothing as long as there is another route.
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
            // The API's, which is the first; or the one address that there is.
            let probe = service_address(*range, u32::from(range.prefix_len() < range.max_prefix_len()));
            json!({ "family": family(*range), "range": range.to_string(), "address": address, "probe": probe })
        })
        .collect();
    let script = inputs.templates.render("service-route.sh", json!({ "routes": values, "protocol": PROTOCOL }))?;
    let unit = inputs.templates.render("service-route.service", json!({ "script": FILES[1] }))?;
    let version = Digest::of(format!("{unit}{script}").as_bytes());
    Ok(vec![Part::script(FILES[1], script), Part::file(FILES[0], unit), Part::service(UNIT, version.hex())])
}

/// Neither the unit nor its routes are there.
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

/// Those of Services, and the gateway that Calico gives to pods.
fn ranges(cluster: &Cluster) -> impl Iterator<Item = IpNet> + '_ {
    let network = &cluster.spec.network;
    let gateway = (network.plugin == NetworkPlugin::Calico).then_some(CALICO_GATEWAY);
    network.kube_service_cidr.split(',').chain(gateway).filter_map(|range| range.trim().parse().ok())
}

/// The ranges of Services, each with the host's own address of its family.
fn routes(cluster: &Cluster, host: &Host) -> Vec<(IpNet, String)> {
    let own = |range: IpNet| match range {
        IpNet::V4(_) => Some((range, host.internal_ipv4().to_owned())),
        IpNet::V6(_) => host.internal_ipv6().map(|address| (range, address.to_owned())),
    };
    ranges(cluster).filter_map(own).collect()
}
