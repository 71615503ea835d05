//! The virtual IP that moves between control planes: bringing it up, and checking it beforehand.

use super::{after_join, of};
use crate::cluster::{Cluster, Host, Role};
use crate::host::facts::Neighbour;
use crate::host::part::Part;
use crate::host::{Step, quote};
use crate::install::{Inputs, InstallError};

pub(super) fn runs_on(cluster: &Cluster, host: &Host) -> bool {
    cluster.has_role(&host.name, Role::ControlPlane)
}

/// Installs the service that brings up the virtual IP, before any worker is pointed at it. `None` if the endpoint has no virtual IP.
pub fn raise(inputs: &Inputs, host: &Host) -> Result<Option<Step>, InstallError> {
    let balancer = inputs.cluster.spec.control_plane_endpoint.internal_loadbalancer;
    if !balancer.is_virtual() {
        return Ok(None);
    }
    let Some(mut step) = (of(balancer).install)(inputs, host)? else { return Ok(None) };
    // The pod copies the host's `/etc/hosts` when it starts.
    let name = after_join(inputs.cluster, host).into_iter();
    step.parts = name.chain(step.parts).collect();
    Ok(Some(step))
}

/// Removes the virtual IP from the host; a killed pod leaves it behind.
pub fn address_gone(cluster: &Cluster) -> Option<Part> {
    let endpoint = &cluster.spec.control_plane_endpoint;
    endpoint.internal_loadbalancer.is_virtual().then(|| {
        let address = quote(&format!("{}/32", endpoint.address));
        Part::command(
            "Remove the virtual IP",
            format!("[ -z \"$(ip -o -4 address show to {address})\" ]"),
            format!(
                "ip -o -4 address show to {address} | while read -r _ kk_link _; do ip address delete {address} dev \"$kk_link\"; done"
            ),
        )
    })
}

/// Returns a script that probes the virtual IP from a host; [`neighbour`] parses its output. `None` if the endpoint has no virtual IP.
pub fn neighbour_script(cluster: &Cluster) -> Option<String> {
    let endpoint = &cluster.spec.control_plane_endpoint;
    endpoint
        .internal_loadbalancer
        .is_virtual()
        .then(|| format!("kk_address={}\n{}", quote(&endpoint.address), include_str!("neighbour.sh")))
}

/// Returns `None` if the address is free or the host could not determine it.
pub fn neighbour(answer: &str) -> Option<Neighbour> {
    let value = |key: &str| answer.lines().find_map(|line| Some(crate::printable::value(line.strip_prefix(key)?)));
    value("router=").map(Neighbour::Router).or_else(|| value("machine=").map(Neighbour::Machine))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_router_says_more_than_who_answers_behind_it() {
        assert_eq!(neighbour(""), None);
        assert_eq!(neighbour("machine=02:42:c6:12:06:0b\n"), Some(Neighbour::Machine("02:42:c6:12:06:0b".into())));
        assert_eq!(neighbour("machine=x\nrouter=192.0.2.1\n"), Some(Neighbour::Router("192.0.2.1".into())));
    }
}
