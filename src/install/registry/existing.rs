//! An external registry: `kk` pushes to it and configures nodes to pull from it, but installs nothing.

use crate::cluster::{Cluster, PULL_PORT};
use crate::install::concern::{Concern, ConcernHosts, NOTHING};
use crate::install::unsupported::Refusals;

pub const EXISTING: Concern = Concern { name: "registry/existing", scope: ConcernHosts::Registry, refuses, ..NOTHING };

fn refuses(cluster: &Cluster, found: &mut Refusals) {
    let registry = &cluster.spec.registry;
    found.when(
        cluster.registry_name().is_none(),
        "spec.roleGroups",
        "kk needs a host of role registry, or the name of the site's own in spec.registry.privateRegistry.",
    );
    found.when(
        registry.pull.port != PULL_PORT,
        "spec.registry.pull.port",
        "only the registry that kk installs has a port for nodes; name that of another one in spec.registry.privateRegistry.",
    );
}
