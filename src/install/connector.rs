//! The settings for how `kk` connects to hosts. Nothing on the hosts depends on them.

use super::concern::{Concern, NOTHING};
use super::fields::{ClusterField, elsewhere};

const REACHED: &str = "only `kk` uses it, to connect to the host";

/// The connection settings, which install nothing on any host.
pub const CONNECTOR: Concern = Concern { name: "connector", fields: FIELDS, ..NOTHING };

const FIELDS: &[ClusterField] =
    &[elsewhere("spec.hosts[].connector.type", REACHED), elsewhere("spec.hosts[].connector.machineId", REACHED)];
