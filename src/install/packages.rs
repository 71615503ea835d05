//! Installs operating system packages from the bundle. The host's own repositories are neither used nor changed.

use std::collections::BTreeSet;
use std::time::Duration;

use super::concern::Tool;
use super::{Inputs, InstallError, shell};
use crate::cluster::{Cluster, Host};
use crate::host::part::{Archive, Part};
use crate::host::{Facts, Step};
use crate::packages::Manager;

/// The directory where a host unpacks the package repository during installation.
const REPOSITORY: &str = "/var/lib/kk/packages";

/// Optional tools for nodes: kubeadm and network plugins call some of them, and KubeKey installs them. chrony is installed only if the
/// cluster file lists time servers: on Debian and Ubuntu it replaces the host's time service and uses servers that no site can reach.
pub const USEFUL: &[Tool] = &[
    ("conntrack", "conntrack", "conntrack-tools"),
    ("ebtables", "ebtables", "ebtables"),
    ("ethtool", "ethtool", "ethtool"),
    ("ipset", "ipset", "ipset"),
    ("socat", "socat", "socat"),
];

/// Returns the package that provides a command.
pub fn package(tool: &Tool, manager: Manager) -> &'static str {
    match manager {
        Manager::Apt => tool.1,
        Manager::Dnf => tool.2,
    }
}

/// The packages that the cluster file names for this package manager.
pub fn named(cluster: &Cluster, manager: Manager) -> &[String] {
    match manager {
        Manager::Apt => &cluster.spec.system.debs,
        Manager::Dnf => &cluster.spec.system.rpms,
    }
}

/// Returns the packages of those required and optional tools that a host lacks.
pub fn of_missing_tools(tools: &[Tool], facts: &Facts, manager: Manager) -> BTreeSet<String> {
    let missing = tools.iter().chain(USEFUL).filter(|(command, ..)| !facts.commands.contains(*command));
    missing.map(|tool| package(tool, manager).to_owned()).collect()
}

/// Returns a script that prints those of these packages that are not installed, one per line.
pub fn missing_script(names: &[String]) -> String {
    format!("{}kk_missing_packages", script(names))
}

fn script<'a>(names: impl IntoIterator<Item = &'a String>) -> String {
    let names: Vec<&str> = names.into_iter().map(String::as_str).collect();
    let values = shell::values(&[("packages", &names.join(" ")), ("repository", REPOSITORY)]);
    format!("{values}{}", include_str!("packages.sh"))
}

/// Installs the missing packages, then deletes the unpacked files, including those of an interrupted run.
pub fn install(inputs: &Inputs, host: &Host) -> Result<Option<Step>, InstallError> {
    let Some(missing) = &inputs.found(host)?.packages else { return Ok(None) };
    let names: Vec<&str> = missing.names.iter().map(String::as_str).collect();
    let script = |call: &str| format!("{}{call}", script(&missing.names));
    let parts = vec![
        Part::Archive(Archive {
            name: "packages".into(),
            source: missing.source.clone(),
            directory: REPOSITORY.into(),
            strip: 0,
            members: Vec::new(),
        }),
        Part::command(
            format!("Install {}", names.join(", ")),
            script("[ -z \"$(kk_missing_packages)\" ]"),
            script("kk_install_packages"),
        )
        .within(Duration::from_secs(1800)),
        // A command, because commands are checked again after earlier parts have changed something.
        Part::command("Remove its unpacked files", script("kk_packages_are_gone"), script("kk_remove_packages")),
    ];
    Ok(Some(Step::new("os/packages", "Install packages of the operating system", parts)))
}

#[cfg(test)]
mod tests {
    use std::process::Command;

    use super::*;

    #[test]
    fn the_time_service_of_a_host_stays() {
        for manager in [Manager::Apt, Manager::Dnf] {
            assert!(!of_missing_tools(&[], &Facts::default(), manager).contains("chrony"));
        }
    }

    /// Returns whether the unfinished packages get configured, and the number of dpkg calls, if dpkg fails twice with this error.
    fn configured(error: &str) -> (bool, usize) {
        let folder = tempfile::tempdir().unwrap();
        let asked = folder.path().join("asked");
        let others = format!(
            "sleep() {{ :; }}\ndpkg() {{ echo >>{0}; [ \"$(wc -l <{0})\" -gt 2 ] || {{ echo 'dpkg: error: {error}' >&2; return 2; }}; }}\n",
            asked.display()
        );
        let script = format!("{}{others}kk_configure", include_str!("packages.sh"));
        let done = Command::new("sh").args(["-ec", &script]).output().unwrap().status.success();
        (done, std::fs::read_to_string(asked).unwrap().lines().count())
    }

    #[test]
    fn another_package_manager_is_waited_for() {
        assert_eq!(configured("dpkg frontend lock was locked by another process with pid 7"), (true, 3));
        assert_eq!(configured("unrecoverable fatal error, aborting"), (false, 1));
    }
}
