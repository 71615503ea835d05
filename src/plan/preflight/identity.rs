//! Checks that each host is the one that the cluster file names, and that no two entries are the same machine.

use std::collections::BTreeSet;

use super::{Finding, HostUnderCheck};

pub(super) fn check(looks: &[HostUnderCheck], findings: &mut Vec<Finding>) {
    for look in looks {
        address(look, findings);
        hostname(look, findings);
    }
    for (index, look) in looks.iter().enumerate() {
        let same_id = |other: &&HostUnderCheck| {
            !look.facts.machine_id.is_empty() && other.facts.machine_id == look.facts.machine_id
        };
        let Some(other) = looks[..index].iter().find(same_id) else { continue };
        let (mine, theirs) = (addresses(look), addresses(other));
        findings.push(match !mine.is_empty() && mine == theirs {
            true => look.error(
                "same-machine",
                format!("it is the same machine as {}", other.host.name),
                "List each machine once under `hosts`; one host may have several roles.",
            ),
            false => look.warning(
                "machine-id",
                format!("it has the same machine-id as {}, as cloned machines do", other.host.name),
                "Give it a new one: `rm /etc/machine-id /var/lib/dbus/machine-id; systemd-machine-id-setup`.",
            ),
        });
    }
}

/// On Debian and derivatives, sudo resolves the hostname on every call. With an unreachable name server, each of kk's scripts then takes
/// seconds longer.
fn hostname(look: &HostUnderCheck, findings: &mut Vec<Finding>) {
    let name = &look.facts.hostname;
    if look.facts.resolves == Some(false) {
        findings.push(look.warning(
            "hostname",
            format!("it cannot resolve its own name {name}, so every sudo call may be slow"),
            format!("Put the line `127.0.1.1 {name}` into /etc/hosts on the host."),
        ));
    }
}

/// etcd members and nodes listen on their address. Other hosts may be behind NAT.
fn address(look: &HostUnderCheck, findings: &mut Vec<Finding>) {
    if look.facts.addresses.is_empty() {
        return;
    }
    let internal = look.host.internal_address.split(',').map(str::trim).filter(|address| !address.is_empty());
    for address in internal {
        if look.facts.addresses.iter().any(|found| found.address == address) {
            continue;
        }
        let message = format!("its internalAddress {address} is on none of its interfaces");
        let hint = format!("It has {}.", addresses(look).into_iter().collect::<Vec<_>>().join(", "));
        findings.push(match look.is_node() || look.runs_etcd() {
            true => look.error("address", message, hint),
            false => look.warning("address", message, hint),
        });
    }
}

/// Returns the addresses at which other hosts can reach this one.
fn addresses<'a>(look: &HostUnderCheck<'a>) -> BTreeSet<&'a str> {
    look.facts.outer_addresses().map(|address| address.address.as_str()).collect()
}
