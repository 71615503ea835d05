//! Firewalls, fapolicyd and kernel parameters of hardened hosts.

use super::{Finding, HostUnderCheck};
use crate::install::os::firewall::{Firewall, Handling, HostFirewall};
use crate::install::os::kernel::SWITCHES;

pub(super) fn check(look: &HostUnderCheck, findings: &mut Vec<Finding>) {
    firewall(look, findings);
    if look.facts.unit("fapolicyd.service").is_some_and(|unit| unit.active) {
        findings.push(look.error_if_new(
            "fapolicyd",
            "fapolicyd is running, and denies binaries that are not from a package",
            "Run systemctl disable --now fapolicyd. Or allow /usr/local/, /opt/cni/, /var/lib/kk/, /var/lib/kubelet/, \
             /var/lib/containerd/ and /run/containerd/ in /etc/fapolicyd/rules.d, and add fapolicyd to spec.preflight.ignore.",
        ));
    }
    let contradicting = look.facts.sysctls.iter().filter(|line| line.value == 0 && SWITCHES.contains(&&*line.key));
    for line in contradicting.filter(|_| look.is_node()) {
        findings.push(look.warning(
            "sysctl",
            format!("{} sets {} to 0, and pods need it to be 1", line.place, line.key),
            "Remove that line. If that file is applied again, as by sysctl -p, pods lose their network.",
        ));
    }
}

fn firewall(look: &HostUnderCheck, findings: &mut Vec<Finding>) {
    let found = HostFirewall::of(look.cluster, look.facts);
    for firewall in found.active.iter().filter(|one| found.handling(look.cluster, **one) == Handling::Leave) {
        let pods = &look.cluster.spec.network.kube_pods_cidr;
        let hint = match firewall {
            Firewall::Nftables => format!(
                "In its input and forward chains, accept the addresses of all hosts and {pods}. Or set spec.system.firewall to disable."
            ),
            _ => format!(
                "Set spec.system.firewall to configure, or allow all traffic from the other hosts and from {pods}."
            ),
        };
        let message = format!("{} is on, and may block connections between the hosts", firewall.name());
        findings.push(look.warning("firewall", message, hint));
    }
}
