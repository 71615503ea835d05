//! No plugin from `kk`: the site installs its own, as an addon in the cluster file.

use crate::install::concern::{Concern, ConcernHosts, Leftovers, NOTHING};

pub const NONE: Concern = Concern {
    name: "network/none",
    scope: ConcernHosts::Nodes,
    // What kube-router leaves in the kernel after its pods are gone (v2.1.0, pkg/controllers). Its chains have the same prefix as
    // kube-proxy's.
    leaves: Leftovers {
        links: &["kube-bridge"],
        // Its rules in built-in chains mention a set, the bridge, or this comment.
        chains: &["kube-router-", "kube-bridge", "allow outbound node port traffic on node interface"],
        sets: &["kube-router-", "inet6:kube-router-", "inet6:KUBE-"],
        // zebraRouteOriginator
        routes: &["17"],
        ..Leftovers::NOTHING
    },
    ..NOTHING
};
