//! Checks that a host in the cluster file is the machine where `kk` runs, so that a copied file cannot act on the wrong machine.

use std::io::Read;
use std::net::{IpAddr, Ipv4Addr, Ipv6Addr};
use std::path::Path;

use super::MachineError;
use super::local::LocalShell;
use crate::cluster::Host;
use crate::disk;

/// Read limit in bytes. Even a full Internet routing table is a fraction of this.
const LONGEST: u64 = 256 << 20;

/// The identity of this machine.
#[derive(Clone, Debug, Default)]
pub struct ThisMachine {
    pub root: bool,
    /// Empty if the machine has none.
    pub machine_id: String,
    /// Empty if the kernel does not report them.
    pub addresses: Vec<IpAddr>,
}

impl ThisMachine {
    /// Reads the identity of this machine.
    pub fn look() -> Self {
        let mut addresses = local_ipv4(&read("/proc/net/fib_trie"));
        addresses.extend(local_ipv6(&read("/proc/net/if_inet6")));
        Self {
            root: rustix::process::geteuid().is_root(),
            machine_id: read("/etc/machine-id").trim().to_owned(),
            addresses,
        }
    }

    /// Returns a local shell for the host. Fails if the host is another machine or `kk` may not change it.
    pub fn shell(&self, host: &Host) -> Result<LocalShell, MachineError> {
        if let Some(difference) = self.difference(host) {
            return Err(MachineError::Elsewhere { host: host.name.clone(), difference });
        }
        if !self.root {
            return Err(MachineError::Sudo {
                host: host.name.clone(),
                message: "kk must run as root to work on its own machine".into(),
                hint: Some("run the same command with sudo".into()),
            });
        }
        Ok(LocalShell { address: host.internal_ipv4().parse().ok(), ..LocalShell::new(&host.name) })
    }

    /// Returns how this machine differs from the host, if it does.
    fn difference(&self, host: &Host) -> Option<String> {
        let wanted = &host.connector.machine_id;
        if !wanted.is_empty() && *wanted != self.machine_id {
            return Some(format!("its machine-id is {wanted}, and not {}", self.machine_id));
        }
        // Check the address too, because clones of a machine share its machine-id.
        let address: IpAddr = host.internal_ipv4().parse().ok()?;
        let has = self.addresses.is_empty() || self.addresses.contains(&address);
        (!has).then(|| format!("its address {address} is on no interface here"))
    }
}

/// Whether this machine is a system container. systemd writes the name of the container manager into this file when it boots in one.
pub fn is_container() -> bool {
    !read("/run/systemd/container").is_empty()
}

/// Reads a system file. Empty if it cannot be read.
fn read(path: &str) -> String {
    let mut text = String::new();
    let reading = disk::open(Path::new(path)).and_then(|file| file.take(LONGEST).read_to_string(&mut text));
    reading.map_or_else(|_| String::new(), |_| text)
}

/// Parses the local addresses from `/proc/net/fib_trie`: a leaf has the address, and a following line marks it as local.
fn local_ipv4(trie: &str) -> Vec<IpAddr> {
    let (mut found, mut leaf) = (Vec::new(), None);
    for line in trie.lines().map(str::trim) {
        if let Some(address) = line.strip_prefix("|-- ") {
            leaf = address.parse::<Ipv4Addr>().ok().map(IpAddr::V4);
        } else if line.split_whitespace().next_back() == Some("LOCAL")
            && let Some(address) = leaf.filter(|address| !found.contains(address))
        {
            found.push(address);
        }
    }
    found
}

/// Parses the addresses from `/proc/net/if_inet6`. Each line starts with 32 hex digits.
fn local_ipv6(table: &str) -> Vec<IpAddr> {
    let address = |line: &str| u128::from_str_radix(line.split_whitespace().next()?, 16).ok();
    table.lines().filter_map(address).map(|bits| IpAddr::V6(Ipv6Addr::from(bits))).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::{Connector, ConnectorKind};

    const TRIE: &str = "\
Main:
  +-- 0.0.0.0/0 3 0 5
     |-- 0.0.0.0
        /0 universe UNICAST
     +-- 192.0.2.0/24 2 0 2
        |-- 192.0.2.0
           /24 link UNICAST
        |-- 192.0.2.11
           /32 host LOCAL
        |-- 192.0.2.255
           /32 link BROADCAST
Local:
        |-- 192.0.2.11
           /32 host LOCAL
        |-- 127.0.0.1
           /32 host LOCAL
";

    #[test]
    fn own_addresses_are_those_that_the_kernel_takes_for_local() {
        assert_eq!(local_ipv4(TRIE), [IpAddr::from([192, 0, 2, 11]), IpAddr::from([127, 0, 0, 1])]);
        let table =
            "20010db8000000000000000000000011 02 40 00 80 eth0\n00000000000000000000000000000001 01 80 10 80 lo\n";
        assert_eq!(local_ipv6(table), ["2001:db8::11".parse::<IpAddr>().unwrap(), "::1".parse().unwrap()]);
        assert!(ThisMachine::look().addresses.contains(&IpAddr::from([127, 0, 0, 1])));
    }

    #[test]
    fn a_copied_file_does_not_act_upon_another_machine() {
        let here = ThisMachine { root: true, machine_id: "aa11".into(), addresses: local_ipv4(TRIE) };
        let host = |machine_id: &str, address: &str| Host {
            name: "node1".into(),
            internal_address: address.into(),
            connector: Connector { kind: ConnectorKind::Local, machine_id: machine_id.into() },
            ..Host::default()
        };
        let said = |here: &ThisMachine, host: Host| here.shell(&host).map(|_| ()).map_err(|error| error.to_string());
        for machine_id in ["", "aa11"] {
            assert_eq!(said(&here, host(machine_id, "192.0.2.11")), Ok(()));
        }
        let error = said(&here, host("bb22", "192.0.2.11")).unwrap_err();
        assert!(error.ends_with("its machine-id is bb22, and not aa11"), "{error}");
        let error = said(&here, host("aa11", "192.0.2.12")).unwrap_err();
        assert!(error.ends_with("its address 192.0.2.12 is on no interface here"), "{error}");
        let user = ThisMachine { root: false, ..here };
        assert!(said(&user, host("aa11", "192.0.2.11")).unwrap_err().contains("must run as root"));
    }
}
