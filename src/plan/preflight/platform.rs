//! Whether the bundle's binaries and network plugin can run on a host's C library, CPU and kernel.

use super::{Finding, HostUnderCheck};
use crate::cluster::NetworkPlugin;
use crate::version;

/// The glibc version that containerd's dynamically linked archives need, from 2.0 on.
const CONTAINERD_GLIBC: (u32, u32) = (2, 34);
/// From this release on, Calico's images are built on UBI 9.
const CALICO_ON_UBI_9: &str = "3.31";
/// x86-64-v2, as /proc/cpuinfo names it.
const X86_64_V2: [&str; 6] = ["cx16", "lahf_lm", "popcnt", "sse4_1", "sse4_2", "ssse3"];
/// The minimum kernel of Cilium and of Calico. Both also accept the kernel of RHEL 8.
const PLUGIN_KERNEL: (u32, u32) = (5, 10);

pub(super) fn check(look: &HostUnderCheck, findings: &mut Vec<Finding>) {
    if !look.is_node() {
        return;
    }
    let (facts, plugin) = (look.facts, look.cluster.spec.network.plugin);
    if let (Some(containerd), Some(glibc)) = (&look.needs.dynamic_containerd, facts.glibc)
        && glibc < CONTAINERD_GLIBC
    {
        let [found, needed] = [glibc, CONTAINERD_GLIBC].map(|(major, minor)| format!("{major}.{minor}"));
        findings.push(look.error_if_new(
            "glibc",
            format!("the bundle's containerd {containerd} needs glibc {needed}, and the host has {found}"),
            "Use a newer operating system, or a bundle with containerd 2.3 or later, which is static.",
        ));
    }
    let missing: Vec<&str> = X86_64_V2.into_iter().filter(|flag| !facts.cpu_flags.contains(*flag)).collect();
    let needs_v2 = look.needs.calico.as_ref().is_some_and(|calico| !version::is_before(calico, CALICO_ON_UBI_9));
    if plugin == NetworkPlugin::Calico && needs_v2 && !facts.cpu_flags.is_empty() && !missing.is_empty() {
        findings.push(look.error(
            "cpu-level",
            format!("Calico needs an x86-64-v2 CPU, and this one lacks {}", missing.join(", ")),
            "Give the virtual machine the CPU model of its hypervisor instead of qemu64 or kvm64, or set network.plugin to flannel.",
        ));
    }
    let is_old = facts.kernel_version().is_some_and(|kernel| kernel < PLUGIN_KERNEL) && !facts.kernel.contains(".el8");
    let message = || format!("{plugin} needs kernel 5.10 or that of RHEL 8, and the host has {}", facts.kernel);
    let hint = "Install a newer kernel, or set network.plugin to flannel.";
    match plugin {
        NetworkPlugin::Cilium if is_old => findings.push(look.error_if_new("kernel", message(), hint)),
        NetworkPlugin::Calico if is_old => findings.push(look.warning("kernel", message(), hint)),
        _ => {}
    }
}
