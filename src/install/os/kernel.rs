//! Kernel modules and parameters, on hosts that run containers.

use std::collections::BTreeMap;

use crate::cluster::{Cluster, Host};
use crate::host::facts::SysctlLine;
use crate::host::part::{Absent, Part};
use crate::host::quote;
use crate::install::concern::KernelFeature;
use crate::install::{Inputs, InstallError, concerns};

pub const MODULES_FILE: &str = "/etc/modules-load.d/kk.conf";
/// Sorts after `99-sysctl.conf`, the link to `/etc/sysctl.conf`.
pub const SYSCTL_FILE: &str = "/etc/sysctl.d/zz-kk.conf";
/// The file's name in earlier kk releases.
pub const OLD_SYSCTL_FILE: &str = "/etc/sysctl.d/99-kk.conf";

/// Parameters that must be 1 on a node.
pub const SWITCHES: [&str; 2] = ["net.ipv4.ip_forward", "net.bridge.bridge-nf-call-iptables"];

/// Modules that the kernel does not load on demand, each with a test that also works for a built-in module.
const MODULES: [(&str, &str); 4] = [
    ("overlay", "grep -qw overlay /proc/filesystems"),
    ("br_netfilter", "[ -e /proc/sys/net/bridge/bridge-nf-call-iptables ]"),
    ("nf_conntrack", "[ -e /proc/sys/net/netfilter/nf_conntrack_max ]"),
    ("ip_vs", "[ -e /proc/net/ip_vs ]"),
];

/// Returns the kernel features that a host's roles need; none if it runs only etcd or a plain registry.
pub fn features(cluster: &Cluster, host: &Host) -> Vec<KernelFeature> {
    let mut features: Vec<KernelFeature> = Vec::new();
    for feature in concerns::on(cluster, host).flat_map(|concern| (concern.kernel)(cluster)) {
        if features.iter().all(|known| known.name != feature.name) {
            features.push(feature);
        }
    }
    features
}

pub(super) fn parts(inputs: &Inputs, host: &Host) -> Result<Vec<Part>, InstallError> {
    let features = features(inputs.cluster, host);
    if features.is_empty() {
        return Ok(Vec::new());
    }
    let modules = || MODULES.iter().filter(|(module, _)| features.iter().any(|feature| feature.module == *module));
    let values = serde_json::json!({ "ipv6": inputs.cluster.spec.network.is_dual_stack() });
    let settings = keep_higher(&inputs.templates.render("sysctl.conf", values)?, &inputs.found(host)?.sysctls);
    let (check, apply) = scripts(&settings);
    Ok(vec![
        Part::file(MODULES_FILE, modules().map(|(module, _)| format!("{module}\n")).collect::<String>()),
        Part::file(SYSCTL_FILE, settings),
        Part::Absent(Absent { path: OLD_SYSCTL_FILE.into() }),
        Part::command(
            "Load kernel modules",
            modules().map(|(_, test)| format!("{test}\n")).collect::<String>(),
            modules().map(|(module, test)| format!("{test} || modprobe {module}\n")).collect::<String>(),
        ),
        Part::command("Set kernel parameters", check, apply),
    ])
}

/// Returns the numeric parameters set in the host's own files, using the highest of several values.
pub fn configured(lines: &[SysctlLine]) -> BTreeMap<String, i64> {
    let mut highest = BTreeMap::new();
    for line in lines {
        let known = highest.entry(line.key.clone()).or_insert(line.value);
        *known = line.value.max(*known);
    }
    highest
}

/// Parses `key = value`, and whether the parameter may be missing, which sysctl.d(5) marks with a dash.
fn setting(line: &str) -> Option<(&str, &str, bool)> {
    let (key, value) = line.split_once('=').filter(|_| !line.trim_start().starts_with('#'))?;
    let key = key.trim();
    Some((key.trim_start_matches('-'), value.trim(), key.starts_with('-')))
}

/// kk's file is read last at boot, so it must repeat the limits that the host's own files set higher.
fn keep_higher(settings: &str, configured: &BTreeMap<String, i64>) -> String {
    let raised = |line: &str| {
        let (key, value, _) = setting(line)?;
        let limit = value.parse::<i64>().ok().filter(|value| *value > 1)?;
        let higher = configured.get(key).filter(|other| **other > limit)?;
        Some(format!("{}= {higher}", line.split_once('=')?.0))
    };
    settings.lines().map(|line| raised(line).unwrap_or_else(|| line.to_owned()) + "\n").collect()
}

/// Returns the check, and the command that applies the parameters immediately.
fn scripts(settings: &str) -> (String, String) {
    let (mut check, mut apply) = (String::new(), String::new());
    for (key, value, optional) in settings.lines().filter_map(setting) {
        let path = quote(&format!("/proc/sys/{}", key.replace('.', "/")));
        let (test, value) = match value.parse::<i64>() {
            Ok(0) => (format!("[ \"$(cat {path})\" -eq 0 ]"), "0".to_owned()),
            // A limit may be higher already.
            Ok(number) => (format!("[ \"$(cat {path})\" -ge {number} ]"), number.to_string()),
            // Text, or several numbers, which the kernel separates by tabs.
            Err(_) => {
                let value = quote(&value.split_whitespace().collect::<Vec<_>>().join(" "));
                (format!("[ \"$(tr -s '\\t' ' ' <{path})\" = {value} ]"), value)
            }
        };
        let test = if optional { format!("{{ [ ! -e {path} ] || {test}; }}") } else { test };
        check.push_str(&format!("{test}\n"));
        apply.push_str(&format!("{test} || printf '%s\\n' {value} > {path}\n"));
    }
    (check, apply)
}

#[cfg(test)]
mod tests {
    use std::process::Command;

    use super::*;
    use crate::cluster::ProxyMode;
    use crate::host::part::Content;
    use crate::plan::tests::{cluster, with_inputs};

    #[test]
    fn a_parameter_after_a_dash_may_be_missing() {
        let succeeds = |script: &str| Command::new("sh").args(["-ec", script]).output().unwrap().status.success();
        let (optional, required) = (scripts("-no.such = 5\n"), scripts("no.such = 5\n"));
        assert!(succeeds(&optional.0) && succeeds(&optional.1));
        assert!(!succeeds(&required.0) && !succeeds(&required.1));
    }

    #[test]
    fn a_higher_limit_of_the_host_survives_a_reboot() {
        let configured = [("a", 0), ("b", 9000), ("c", 7), ("d", 2)].map(|(key, value)| (key.to_owned(), value)).into();
        let settings = keep_higher("# b = 2\na = 1\n-b = 8\nc = 8\nd = 1\n", &configured);
        assert_eq!(settings, "# b = 2\na = 1\n-b = 9000\nc = 8\nd = 1\n");
        assert!(SYSCTL_FILE > "/etc/sysctl.d/99-sysctl.conf");
    }

    #[test]
    fn nodes_load_what_kube_proxy_needs_and_other_hosts_nothing() {
        let mut cluster = cluster();
        let loaded = |cluster: &Cluster, host: &Host| match with_inputs(cluster, |inputs| parts(inputs, host))
            .unwrap()
            .first()
        {
            Some(Part::File(crate::host::part::File { content: Content::Plain(text), .. })) => text.replace('\n', " "),
            _ => String::new(),
        };
        cluster.spec.kubernetes.proxy_mode = ProxyMode::Iptables;
        assert_eq!(loaded(&cluster, cluster.nodes()[0]), "overlay br_netfilter nf_conntrack ");
        cluster.spec.kubernetes.kube_proxy_configuration.insert("mode".into(), "ipvs".into());
        assert_eq!(loaded(&cluster, cluster.nodes()[0]), "overlay br_netfilter nf_conntrack ip_vs ");
        assert_eq!(loaded(&cluster, cluster.registry_hosts()[0]), "");
    }
}
