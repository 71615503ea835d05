//! Checks that the endpoint's virtual IP is unused, and in the network of the control planes.

use super::{Finding, HostUnderCheck};
use crate::host::facts::Neighbour;

pub(super) fn check(look: &HostUnderCheck, findings: &mut Vec<Finding>) {
    let address = &look.cluster.spec.control_plane_endpoint.address;
    findings.extend(look.facts.neighbour.as_ref().map(|neighbour| match neighbour {
        Neighbour::Machine(machine) => look.error(
            "endpoint",
            format!("the virtual IP {address} is in use by another machine ({machine})"),
            "Set controlPlaneEndpoint.address to a free address of the same network.",
        ),
        Neighbour::Router(router) => look.error(
            "endpoint",
            format!("the virtual IP {address} is in another network, behind {router}"),
            "Set controlPlaneEndpoint.address to a free address of the control planes' own network, or use a load balancer of the site.",
        ),
    }));
}
