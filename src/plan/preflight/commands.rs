//! Required commands, and the packages that provide them.

use super::{Finding, HostUnderCheck};
use crate::host::facts::Feature;
use crate::install::concern::Tool;
use crate::install::concerns;
use crate::install::os::kernel;
use crate::packages::bringing;

/// Commands that kk's own scripts call.
pub(super) const EVERYWHERE: &[Tool] = &[
    ("awk", "mawk", "gawk"),
    ("df", "coreutils", "coreutils"),
    ("find", "findutils", "findutils"),
    ("flock", "util-linux", "util-linux"),
    ("grep", "grep", "grep"),
    ("gzip", "gzip", "gzip"),
    ("hostname", "hostname", "hostname"),
    ("ip", "iproute2", "iproute"),
    ("mktemp", "coreutils", "coreutils"),
    ("sed", "sed", "sed"),
    ("sha256sum", "coreutils", "coreutils"),
    ("stat", "coreutils", "coreutils"),
    ("systemctl", "systemd", "systemd"),
    ("tar", "tar", "tar"),
    ("timeout", "coreutils", "coreutils"),
];
/// Commands that kubeadm and the kubelet call.
pub(super) const NODES: &[Tool] = &[
    ("cp", "coreutils", "coreutils"),
    ("losetup", "mount", "util-linux"),
    ("mount", "mount", "util-linux"),
    ("umount", "mount", "util-linux"),
];
/// Commands needed only later: for host ports of pods, and for deleting a cluster.
pub(super) const LATER: &[Tool] =
    &[("iptables", "iptables", "iptables"), ("pgrep", "procps", "procps-ng"), ("pkill", "procps", "procps-ng")];
/// Commands needed to install the bundle's packages, which therefore cannot provide them.
const TO_UNPACK: [&str; 7] = ["find", "flock", "gzip", "sha256sum", "stat", "tar", "timeout"];
/// Until this minor version kube-proxy called conntrack.
const CALLS_CONNTRACK: u32 = 31;

pub(super) fn check(look: &HostUnderCheck, findings: &mut Vec<Finding>) {
    // A host that lists no command at all did not respond to the query.
    if look.facts.commands.is_empty() {
        return;
    }
    if let Some((names, hint)) = missing(look, &tools(look)) {
        findings.push(look.error("commands", format!("it lacks {names}"), hint));
    }
    if look.is_node()
        && let Some((names, hint)) = missing(look, LATER)
    {
        findings.push(look.warning("commands", format!("it lacks {names}, needed later"), hint));
    }
}

/// Returns the commands that must exist before a host is changed.
pub(super) fn tools(look: &HostUnderCheck) -> Vec<Tool> {
    let mut needed = EVERYWHERE.to_vec();
    needed.extend(concerns::on(look.cluster, look.host).flat_map(|concern| concern.commands));
    let system = &look.cluster.spec.system;
    if !system.ntp_servers.is_empty() && !system.skip_configure_os {
        needed.push(("chronyd", "chrony", "chrony"));
    }
    if look.is_node() {
        needed.extend(NODES);
        if look.minor().is_some_and(|minor| minor <= CALLS_CONNTRACK) {
            needed.push(("conntrack", "conntrack", "conntrack-tools"));
        }
        if look.facts.swap_in_use() {
            needed.push(("swapoff", "mount", "util-linux"));
        }
    }
    let loads = look.facts.features.values().any(|feature| *feature == Feature::Loadable);
    if loads && !kernel::features(look.cluster, look.host).is_empty() {
        needed.push(("modprobe", "kmod", "kmod"));
    }
    needed
}

fn missing(look: &HostUnderCheck, tools: &[Tool]) -> Option<(String, String)> {
    // The bundle's packages are installed before anything else.
    let brought = look.facts.packages.as_ref().map(|packages| &packages.names);
    let comes = |tool: &&Tool| {
        let brought = brought.filter(|_| !TO_UNPACK.contains(&tool.0));
        brought.is_some_and(|names| [tool.1, tool.2].iter().any(|package| bringing(names, package).is_some()))
    };
    let missing = tools.iter().filter(|(name, ..)| !look.facts.commands.contains(*name));
    let missing: Vec<&Tool> = missing.filter(|tool| !comes(tool)).collect();
    if missing.is_empty() {
        return None;
    }
    let list = |items: Vec<&str>, between: &str| {
        let mut items = items;
        items.sort_unstable();
        items.dedup();
        items.join(between)
    };
    let names = list(missing.iter().map(|tool| tool.0).collect(), ", ");
    let debian = list(missing.iter().map(|tool| tool.1).collect(), " ");
    let red_hat = list(missing.iter().map(|tool| tool.2).collect(), " ");
    let plural = if missing.len() == 1 { "the command" } else { "the commands" };
    let hint = match missing.iter().any(|tool| TO_UNPACK.contains(&tool.0)) {
        true => format!(
            "Install {debian} (Debian, Ubuntu) or {red_hat} (Red Hat and its derivatives) from the installation media: \
             kk cannot unpack the bundle's packages yet."
        ),
        false => format!("Install {debian} (Debian, Ubuntu) or {red_hat} (Red Hat and its derivatives) on the host."),
    };
    Some((format!("{plural} {names}"), hint))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::host::facts::SCRIPT;

    #[test]
    fn hosts_are_asked_for_each_command_that_may_be_needed() {
        let (_, list) = SCRIPT.split_once("for kk_command in ").unwrap();
        let (list, _) = list.split_once("; do").unwrap();
        let asked: Vec<&str> = list.split_whitespace().filter(|word| *word != "\\").collect();
        let of_concerns = concerns::all().flat_map(|concern| concern.commands);
        let further = ["chronyd", "conntrack", "swapoff", "modprobe"];
        let every = EVERYWHERE.iter().chain(NODES).chain(LATER).chain(of_concerns).map(|tool| tool.0).chain(further);
        let not_asked: Vec<&str> = every.filter(|command| !asked.contains(command)).collect();
        assert_eq!(not_asked, [""; 0], "src/host/facts/script.sh does not look for them");
    }
}
