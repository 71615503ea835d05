//! keepalived's configuration for a virtual IP shared by several hosts (VRRP, RFC 5798).
//!
//! The hosts use unicast, because many virtual machine networks do not carry multicast.

use serde_json::json;

use super::InstallError;
use super::templates::Templates;
use crate::cluster::Host;

/// The template name.
pub const SETTINGS: &str = "keepalived.conf";

/// A virtual IP that moves between hosts.
pub struct VirtualAddress<'a> {
    pub address: &'a str,
    /// The service behind it, for display: `API servers`.
    pub of: &'static str,
    /// A one-word name.
    pub name: &'static str,
    /// Where keepalived finds `interface.conf` and `check.sh`.
    pub folder: &'static str,
    /// All hosts that may have the address.
    pub hosts: Vec<&'a Host>,
}

impl VirtualAddress<'_> {
    /// `keepalived.conf` for one of the hosts.
    pub fn settings(&self, templates: &Templates, host: &Host) -> Result<String, InstallError> {
        let others = self.hosts.iter().filter(|other| other.name != host.name);
        let peers: Vec<&str> = others.map(|other| other.internal_ipv4()).collect();
        let values = json!({
            "of": self.of, "instance": self.name, "folder": self.folder,
            "name": host.name, "address": self.address, "source": host.internal_ipv4(), "peers": peers,
            // Both range from 1 to 255. The router ID distinguishes virtual IPs in a network; the priority distinguishes hosts.
            "router": last_number(self.address).max(1), "priority": 100 + last_number(host.internal_ipv4()) % 100,
        });
        templates.render(SETTINGS, values)
    }
}

/// Returns the file that sets the interface. It is separate so that the rest can be generated without querying the host.
pub fn interface(name: &str) -> String {
    format!("$INTERFACE={name}\n")
}

/// 9 in `192.0.2.9`.
fn last_number(address: &str) -> u8 {
    address.rsplit('.').next().and_then(|number| number.parse().ok()).unwrap_or_default()
}
