//! Kernel requirements: cgroups, features, no swap.

use super::{Finding, HostUnderCheck, Severity};
use crate::host::facts::Feature;
use crate::install::concern::KernelFeature;
use crate::install::kubernetes::{SYSTEM, SystemVerdict, of_kernel};
use crate::install::os::kernel;

/// The cgroup controllers that the kubelet requires.
const CONTROLLERS: &[&str] = &["cpu", "cpuset", "memory", "pids"];
/// The oldest kernels that Kubernetes is tested on: up to 1.33, and from 1.34 on.
const OLDEST: [(u32, u32); 2] = [(4, 19), (5, 4)];
/// From this minor version on, the second entry of `OLDEST` applies.
const TESTED_ON_NEWER: u32 = 34;
/// The first kernel on which Kubernetes supports cgroup v2.
const CGROUP_2: (u32, u32) = (5, 8);
/// From this minor version on, the kubelet refuses cgroup v1 by default.
const REFUSES_CGROUP_1: u32 = 35;

pub(super) fn check(look: &HostUnderCheck, findings: &mut Vec<Finding>) {
    if look.is_node() {
        version(look, findings);
    }
    features(look, findings);
    if !look.is_node() {
        return;
    }
    cgroups(look, findings);
    swap(look, findings);
}

fn version(look: &HostUnderCheck, findings: &mut Vec<Finding>) {
    let newer = look.minor().is_some_and(|minor| minor >= TESTED_ON_NEWER);
    let (kernel, oldest) = (look.facts.kernel_version(), OLDEST[usize::from(newer)]);
    let kubernetes = &look.cluster.spec.kubernetes;
    let names_check = kubernetes
        .ignore_preflight_errors
        .iter()
        .any(|name| [SYSTEM, "all"].iter().any(|one| name.eq_ignore_ascii_case(one)));
    if of_kernel(&kubernetes.version, kernel) == SystemVerdict::Refused && !names_check && !look.facts.joined {
        findings.push(look.error(
            "kernel",
            format!("the kernel is {}, which kubeadm {} refuses", look.facts.kernel, kubernetes.version),
            format!("Use a newer operating system, or set kubernetes.ignorePreflightErrors to [{SYSTEM}]."),
        ));
    } else if kernel.is_some_and(|kernel| kernel < oldest) {
        findings.push(look.warning(
            "kernel",
            format!("the kernel is {}, and Kubernetes is tested from {}.{} on", look.facts.kernel, oldest.0, oldest.1),
            "",
        ));
    }
}

fn features(look: &HostUnderCheck, findings: &mut Vec<Finding>) {
    let facts = look.facts;
    for KernelFeature { name: feature, module, because, instead } in kernel::features(look.cluster, look.host) {
        let instead = instead.map(|setting| format!(", or {setting}")).unwrap_or_default();
        // modprobe loads these first.
        let needs =
            [("br_netfilter", "bridge"), ("ip_vs", "nf_conntrack"), ("vxlan", "udp_tunnel"), ("ipip", "tunnel4")];
        let modules = needs.into_iter().filter(|(of, _)| *of == module).map(|(_, needed)| needed).chain([module]);
        let blacklisted = modules.filter_map(|module| facts.blacklisted.get_key_value(module)).next();
        match (facts.features.get(feature), blacklisted) {
            (Some(Feature::Missing), _) => findings.push(look.error(
                "kernel",
                format!("the kernel {} has no {feature}, and {because}", facts.kernel),
                format!(
                    "Install the module {module} from the installation media (kernel-modules-extra in the RHEL family, \
                     linux-modules-extra on Ubuntu){instead}."
                ),
            )),
            (Some(state), Some((module, file))) => {
                let message = format!("{file} forbids loading the kernel module {module}, and {because}");
                let hint = format!("Remove the lines for {module} from that file{instead}.");
                // A loaded module works until the next reboot, and a built-in one always does.
                let severity = if *state == Feature::Present { Severity::Warning } else { Severity::Error };
                findings.push(look.finding("kernel", severity, message, hint));
            }
            (Some(_), None) | (None, _) => {}
        }
    }
}

fn cgroups(look: &HostUnderCheck, findings: &mut Vec<Finding>) {
    let facts = look.facts;
    if facts.cgroup == 1 {
        let says = "the host uses cgroup v1";
        let boot = match facts.kernel_version() {
            Some(kernel) if kernel < CGROUP_2 => "use an operating system with kernel 5.8 or later",
            _ => "boot the host with systemd.unified_cgroup_hierarchy=1 on the kernel's command line",
        };
        match (look.minor(), look.kubelet_switch("failCgroupV1")) {
            (Some(minor), None | Some(true)) if minor >= REFUSES_CGROUP_1 => findings.push(look.error(
                "cgroups",
                format!("{says}, which the kubelet of v1.{minor} refuses"),
                format!("Set kubernetes.kubeletConfiguration.failCgroupV1 to false, or {boot}."),
            )),
            _ => findings.push(look.warning(
                "cgroups",
                format!("{says}, which Kubernetes will stop supporting"),
                format!("When convenient, {boot}."),
            )),
        }
    }
    let missing: Vec<&str> =
        CONTROLLERS.iter().copied().filter(|controller| !facts.controllers.contains(*controller)).collect();
    if !facts.controllers.is_empty() && !missing.is_empty() {
        findings.push(look.error(
            "cgroups",
            format!("the cgroup controllers {} are disabled", missing.join(", ")),
            "Remove the option that disables them from the kernel's command line, such as cgroup_disable=memory.",
        ));
    }
}

fn swap(look: &HostUnderCheck, findings: &mut Vec<Finding>) {
    if !look.facts.swap_in_use() || look.kubelet_switch("failSwapOn") == Some(false) {
        return;
    }
    let names: Vec<&str> = look.facts.swap.iter().map(|swap| swap.path.as_str()).collect();
    let names = names.join(", ");
    findings.push(match look.cluster.spec.system.skip_configure_os {
        true => look.error(
            "swap",
            format!("swap is on ({names}), the kubelet refuses that, and skipConfigureOS keeps kk from turning it off"),
            "Run `swapoff -a` and remove the swap from /etc/fstab, or set \
             kubernetes.kubeletConfiguration.failSwapOn to false.",
        ),
        false => look.warning(
            "swap",
            format!("swap is on ({names}); kk turns it off, now and for later boots"),
            "To keep it, set kubernetes.kubeletConfiguration.failSwapOn to false.",
        ),
    });
}
