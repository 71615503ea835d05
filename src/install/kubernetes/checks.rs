//! kubeadm preflight checks that fail on hosts where Kubernetes runs fine.

use crate::cluster::{Cluster, Host};
use crate::install::{HostFindings, Inputs};
use crate::version;

/// The check of the kernel, cgroups and their features.
pub const SYSTEM: &str = "SystemVerification";
/// Before an upgrade, kubeadm fails on any CoreDNS plugin that it does not know. Both kubeadm and CoreDNS leave such plugins unchanged.
const COREDNS: &str = "CoreDNSUnsupportedPlugins";
/// The kernel of Red Hat 8 and its derivatives, where Kubernetes runs fine. kubeadm 1.32 and 1.33 reject kernels before 4.19.
const RED_HAT_8: (u32, u32) = (4, 18);

/// kubeadm's verdict on a host's system.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SystemVerdict {
    Accepted,
    /// kubeadm rejects the host, and kk skips the check.
    PassedOver,
    /// kubeadm rejects the host, and Kubernetes may not run there.
    Refused,
}

/// Returns the verdict on the kernel. Since 1.34, kubeadm only warns about an old one.
pub fn of_kernel(version: &str, kernel: Option<(u32, u32)>) -> SystemVerdict {
    let refuses = !version::is_before(version, "1.32") && version::is_before(version, "1.34");
    match kernel.filter(|kernel| refuses && *kernel < (4, 19)) {
        None => SystemVerdict::Accepted,
        Some(kernel) if kernel >= RED_HAT_8 => SystemVerdict::PassedOver,
        Some(_) => SystemVerdict::Refused,
    }
}

/// Returns the verdict on cgroup v1. Since 1.35, kubeadm rejects it regardless of the kubelet's configuration.
fn of_cgroups(cluster: &Cluster, found: &HostFindings) -> SystemVerdict {
    let kubernetes = &cluster.spec.kubernetes;
    let accepted = kubernetes.kubelet_configuration.get("failCgroupV1").and_then(serde_json::Value::as_bool);
    match found.cgroup == 1 && accepted == Some(false) && !version::is_before(&kubernetes.version, "1.35") {
        true => SystemVerdict::PassedOver,
        false => SystemVerdict::Accepted,
    }
}

/// Returns the checks that kubeadm ignores when it makes a host a node.
pub fn ignored(inputs: &Inputs, host: &Host) -> Vec<String> {
    with(inputs, system(inputs, host))
}

/// Returns the checks that kubeadm ignores when it upgrades the cluster.
pub fn ignored_in_upgrade(inputs: &Inputs, host: &Host) -> Vec<String> {
    with(inputs, system(inputs, host).into_iter().chain([COREDNS]))
}

fn system(inputs: &Inputs, host: &Host) -> Option<&'static str> {
    let found = inputs.found(host).ok()?;
    let verdicts =
        [of_kernel(&inputs.cluster.spec.kubernetes.version, found.kernel), of_cgroups(inputs.cluster, found)];
    verdicts.contains(&SystemVerdict::PassedOver).then_some(SYSTEM)
}

/// Returns the checks from the cluster file plus `more`. kubeadm accepts no other name together with `all`.
fn with(inputs: &Inputs, more: impl IntoIterator<Item = &'static str>) -> Vec<String> {
    let mut names = inputs.cluster.spec.kubernetes.ignore_preflight_errors.clone();
    for name in more {
        if !names.iter().any(|known| known.eq_ignore_ascii_case(name) || known.eq_ignore_ascii_case("all")) {
            names.push(name.to_owned());
        }
    }
    names
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::plan::tests::{cluster, with_found, with_inputs};

    #[test]
    fn kubeadm_takes_hosts_that_the_kubelet_takes() {
        let mut cluster = cluster();
        let host = cluster.spec.hosts[0].clone();
        let names = |cluster: &Cluster, cgroup: u8, kernel: (u32, u32)| {
            let found = |_: &str| HostFindings { cgroup, kernel: Some(kernel), ..HostFindings::default() };
            with_found(cluster, found, |inputs| ignored(inputs, &host).join(" "))
        };
        cluster.spec.kubernetes.version = "v1.35.4".into();
        assert_eq!(names(&cluster, 1, (5, 10)), "", "the kubelet refuses it too");
        cluster.spec.kubernetes.kubelet_configuration = json!({"failCgroupV1": false}).as_object().cloned().unwrap();
        assert_eq!([names(&cluster, 1, (4, 18)), names(&cluster, 2, (4, 18))], [SYSTEM, ""]);
        cluster.spec.kubernetes.version = "v1.33.13".into();
        assert_eq!(
            [names(&cluster, 1, (4, 19)), names(&cluster, 1, (4, 18)), names(&cluster, 1, (3, 10))],
            ["", SYSTEM, ""]
        );
        cluster.spec.kubernetes.ignore_preflight_errors = vec!["systemverification".into()];
        assert_eq!(names(&cluster, 1, (4, 18)), "systemverification");
        cluster.spec.kubernetes.ignore_preflight_errors = vec!["all".into()];
        assert_eq!(names(&cluster, 1, (4, 18)), "all");
    }

    #[test]
    fn an_upgrade_does_not_stop_over_the_sites_plugins_of_coredns() {
        let cluster = cluster();
        let names = with_inputs(&cluster, |inputs| ignored_in_upgrade(inputs, &cluster.spec.hosts[0]));
        assert_eq!(names, [COREDNS]);
    }
}
