//! Checks the host's architecture, operating system and size.

use super::{Finding, HostUnderCheck};
use crate::cluster::SelinuxMode;

/// Minimum memory of a control plane, as kubeadm requires.
const CONTROL_PLANE_MIB: u64 = 1700;
/// Minimum memory of a worker: the kubelet, the runtime, and a few small pods.
const WORKER_MIB: u64 = 700;
/// Minimum CPUs of a control plane, as kubeadm requires.
const CONTROL_PLANE_CPUS: u32 = 2;

pub(super) fn check(look: &HostUnderCheck, findings: &mut Vec<Finding>) {
    arch(look, findings);
    system(look, findings);
    size(look, findings);
    route(look, findings);
}

fn arch(look: &HostUnderCheck, findings: &mut Vec<Finding>) {
    let arch = &look.facts.arch;
    match &look.host.arch {
        Some(declared) if declared != arch => findings.push(look.error(
            "arch",
            format!("the cluster file says arch: {declared}, but the host is {arch}"),
            "Correct or remove `arch` of the host.",
        )),
        _ if !look.needs.arches.is_empty() && !look.needs.arches.contains(arch) => findings.push(look.error(
            "arch",
            format!("the host is {arch}, but the bundle is for {}", look.needs.arches.join(", ")),
            format!("Add {arch} to `arches` of the manifest, export again, and bring the new bundle to the site."),
        )),
        _ => {}
    }
}

fn system(look: &HostUnderCheck, findings: &mut Vec<Finding>) {
    let facts = look.facts;
    if facts.system != "Linux" {
        findings.push(look.error("os", format!("the host runs {}, but kk installs only on Linux", facts.system), ""));
    }
    if facts.systemd.is_none() {
        findings.push(look.error(
            "systemd",
            format!("the host ({}) does not run systemd, which starts all that kk installs", facts.os.name),
            "Use a distribution with systemd, booted by it.",
        ));
    }
    let enforces = facts.selinux.as_deref() == Some("Enforcing") || facts.selinux_enforces_at_boot;
    let stays = look.cluster.spec.system.selinux == SelinuxMode::Unchanged;
    if enforces && stays && !facts.commands.is_empty() && !facts.commands.contains("restorecon") {
        findings.push(look.error_if_new(
            "selinux",
            "SELinux is enforcing, now or after a reboot, and kk cannot label its files without restorecon",
            "Install policycoreutils from the installation media, or set spec.system.selinux to permissive.",
        ));
    }
}

fn size(look: &HostUnderCheck, findings: &mut Vec<Finding>) {
    let mib = look.facts.memory >> 20;
    let (role, least) = match (look.is_control_plane(), look.is_node()) {
        (true, _) => ("control plane", CONTROL_PLANE_MIB),
        (false, true) => ("worker", WORKER_MIB),
        (false, false) => return,
    };
    if mib < least {
        findings.push(look.error(
            "memory",
            format!("a {role} needs {least} MiB of memory, and the host has {mib} MiB"),
            "",
        ));
    }
    if look.is_control_plane() && look.facts.cpus < CONTROL_PLANE_CPUS {
        findings.push(look.warning(
            "cpus",
            format!("a control plane should have {CONTROL_PLANE_CPUS} CPUs, and the host has {}", look.facts.cpus),
            "kubeadm refuses such a host unless `NumCPU` is in kubernetes.ignorePreflightErrors.",
        ));
    }
}

/// Without a default route, kk adds a route to Services, unless OS configuration is skipped.
fn route(look: &HostUnderCheck, findings: &mut Vec<Finding>) {
    if !look.is_node() || look.facts.default_interface.is_some() || !look.cluster.spec.system.skip_configure_os {
        return;
    }
    let range = look.cluster.spec.network.kube_service_cidr.split(',').next().unwrap_or_default();
    let own = look.facts.addresses.iter().find(|found| found.address == look.host.internal_ipv4());
    let interface = own.map_or("eth0", |own| &own.interface);
    findings.push(look.warning(
        "route",
        format!("the host has no default route, and may have none to Services ({range}), which network plugins need"),
        format!("If it has none, add one that is there after each boot: `ip route add {range} dev {interface}`."),
    ));
}
