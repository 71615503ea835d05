//! An address that moves between the control planes: where it is raised, and what is known of it before.

use super::{after_join, of};
use crate::cluster::{Cluster, Host, Role};
use crate::host::facts::Neighbour;
use crate::host::part::Part;
use crate::host::{Step, quote};
use crate::install::{Inputs, InstallError};

pub(super) fn runs_on(cluster: &Cluster, host: &Host) -> bool {
    cluster.has_role(&host.name, Role::ControlPlane)
}

/// Installs what raises the address. It comes before any worker is led there; `None` where the endpoint has no such address.
pub fn raise(inputs: &Inputs, host: &Host) -> Result<Option<Step>, InstallError> {
    let balancer = inputs.cluster.spec.control_plane_endpoint.internal_loadbalancer;
    if !balancer.is_virtual() {
        return Ok(None);
    }
    let Some(mut step) = (of(balancer).install)(inputs, host)? else { return Ok(None) };
    // The pod takes its names from the host's `/etc/hosts` when it starts.
    let name = after_join(inputs.cluster, host).into_iter();
    step.parts = name.chain(step.parts).collect();
    Ok(Some(step))
}

/// The host has the address no more: a pod that was killed leaves it behind.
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

/// Asks a host for it; [`neighbour`] reads the answer. `None` where the endpoint has no such address.
pub fn neighbour_script(cluster: &Cluster) -> Option<String> {
    let endpoint = &cluster.spec.control_plane_endpoint;
    endpoint
        .internal_loadbalancer
        .is_virtual()
        .then(|| format!("kk_address={}\n{}", quote(&endpoint.address), include_str!("neighbour.sh")))
}

/// `None`: the address is free, or the host could not tell.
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
