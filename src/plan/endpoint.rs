//! The stages that point hosts to the API endpoint.

use super::Order;
use super::stages::{StageId, Stages};
use crate::cluster::Host;
use crate::install::{Inputs, InstallError, endpoint};

/// Points these hosts to the endpoint. A virtual IP is brought up before any host uses it.
pub(super) fn endpoint(
    stages: &mut Stages,
    inputs: &Inputs,
    hosts: &[&Host],
    after: &[StageId],
    order: Order,
) -> Result<StageId, InstallError> {
    let control_planes = inputs.cluster.control_planes().into_iter();
    let raised = stages
        .stage("virtual-address", "Start the virtual IP")
        .after(after)
        .order(order)
        .try_each(control_planes.filter(|host| hosts.iter().any(|led| led.name == host.name)), |host| {
            endpoint::raise(inputs, host)
        })?;
    stages
        .stage("endpoint", "Point hosts to the endpoint")
        .after(after)
        .after(&[raised])
        .order(order)
        .try_each(hosts.iter().copied(), |host| endpoint::install(inputs, host).map(Some))
}
