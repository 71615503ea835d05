//! Operating system configuration: hostname, name resolution, kernel settings.

pub mod etc_hosts;
pub mod firewall;
pub mod kernel;
mod no_proxy;

use super::concern::{Concern, Leftovers, NOTHING};
use super::fields::{ClusterField, MOVE, MadeWith, NODE_AGAIN, elsewhere, fixed, followed};
use super::kubernetes::node_ip;
use super::templates::embedded;
use super::unsupported::Refusals;
use super::{Inputs, InstallError, clock, endpoint, kubekey, service_route, shell};
use crate::cluster::{Cluster, Host, SelinuxMode};
use crate::host::part::Part;
use crate::host::{Step, quote};
use crate::yaml::YamlPath;

/// The directory for kk's own state on hosts.
pub const STATE: &str = "/var/lib/kk";

/// The file with the host's original hostname, which `kk delete cluster` restores.
pub const NAME_BEFORE: &str = "/var/lib/kk/hostname-before";

/// Exists while the kubelet needs a restart, because it runs with an outdated hostname or environment.
const KUBELET_STALE: &str = "/run/kk/kubelet-stale";

/// Written if cloud-init is installed.
const CLOUD_INIT: &str = "/etc/cloud/cloud.cfg.d/99-kk.cfg";

/// Written on nodes where NetworkManager is installed.
const NETWORK_MANAGER: &str = "/etc/NetworkManager/conf.d/zz-kk.conf";

/// Written on nodes where systemd-networkd is installed.
const NETWORKD: &str = "/etc/systemd/networkd.conf.d/zz-kk.conf";

/// Records which cluster the host belongs to, and which site created that cluster.
const BELONGS: &str = "/var/lib/kk/site";

pub const SYSTEM: Concern = Concern {
    name: "os",
    refuses,
    fields: FIELDS,
    support: |_, _| {
        [
            ("system.txt", "uname -a; cat /etc/os-release; uptime; free -m; nproc; date -u; timedatectl 2>/dev/null; cat /proc/cmdline"),
            ("disks.txt", "df -h; df -i; cat /proc/mounts"),
            ("network.txt", "ip address; ip route; ip rule; ss -lntu; cat /etc/hosts /etc/resolv.conf"),
            ("rules.txt", "iptables-save; nft list ruleset"),
            ("kernel.txt", "sysctl -a | grep -E '^(net\\.(ipv4|ipv6|bridge|netfilter)|vm|fs|kernel)\\.'; lsmod; dmesg -T | tail -n 500"),
            ("processes.txt", "ps -eo pid,ppid,user,stat,lstart,rss,comm --sort=pid"),
            ("units.txt", "systemctl --failed --no-pager; systemctl list-timers --all --no-pager; systemctl list-units --no-pager --type=service"),
            ("kk.txt", "find /var/lib/kk -xdev -printf '%M %u %s %t %p\\n'"),
        ]
        .map(|(path, commands)| (path, commands.to_owned()))
        .into()
    },
    leaves: Leftovers {
        paths: &[
            kernel::MODULES_FILE,
            kernel::SYSCTL_FILE,
            kernel::OLD_SYSCTL_FILE,
            service_route::FILES[0],
            service_route::FILES[1],
            CLOUD_INIT,
            NETWORK_MANAGER,
            NETWORKD,
        ],
        ..Leftovers::NOTHING
    },
    templates: embedded!["service-route.service", "service-route.sh", "sysctl.conf"],
    ..NOTHING
};

const SSH: &str = "only `kk` uses it, to connect to the host";
const BACKUPS: &str = "`kk app backup` applies it";
const BUNDLES: &str = "only for the check of bundles";

const SCRIPTS: &str = "new and changed scripts run; the others do not run again";

const PACKAGES: &str = "for packages of hosts: each installation adds missing packages, and removes none";

const FIELDS: &[ClusterField] = &[
    fixed(
        "spec.hosts[].name",
        ("a node keeps its name", NODE_AGAIN),
        MadeWith::Host(|host| host.node.clone()),
        |_, host| host.name.clone(),
    ),
    followed("spec.hosts[].address", "it is added to the certificates of API servers, and the kubeconfig uses it"),
    fixed(
        "spec.hosts[].internalAddress",
        ("nodes and etcd members connect by it", MOVE),
        MadeWith::Host(|host| host.flag("node-ip")),
        node_ip,
    ),
    elsewhere("spec.hosts[].port", SSH),
    elsewhere("spec.hosts[].user", SSH),
    elsewhere("spec.hosts[].proxyJump", SSH),
    elsewhere("spec.hosts[].password", SSH),
    elsewhere("spec.hosts[].privateKey", SSH),
    elsewhere("spec.hosts[].privateKeyPath", SSH),
    elsewhere("spec.hosts[].privateKeyPassphrase", SSH),
    elsewhere("spec.hosts[].arch", BUNDLES),
    elsewhere("spec.hosts[].timeout", SSH),
    followed("spec.hosts[].labels", "labels are added to the node, and removed if the file no longer has them"),
    followed("spec.roleGroups", "new hosts are added; the taint is removed from a control plane that is also a worker"),
    followed("spec.system.skipConfigureOS", "names, kernel settings, swap and clock are managed, or no longer managed"),
    followed("spec.system.firewall", "rules are added, or the firewall is disabled; `unchanged` undoes neither"),
    followed("spec.system.selinux", "`permissive` turns enforcement off; `unchanged` does not turn it on again"),
    followed("spec.system.timezone", "the time zone of all hosts changes"),
    followed("spec.system.ntpServers", "chrony uses the new servers"),
    elsewhere("spec.system.debs", PACKAGES),
    elsewhere("spec.system.rpms", PACKAGES),
    followed("spec.system.preInstall", SCRIPTS),
    followed("spec.system.postClusterInstall", SCRIPTS),
    followed("spec.system.postInstall", SCRIPTS),
    followed("spec.dns.nodeEtcHosts", "`/etc/hosts` of all hosts is updated"),
    elsewhere("spec.preflight.ignore", "only for the checks before hosts are changed"),
    elsewhere("spec.artifact.trustedKeys", BUNDLES),
    elsewhere("spec.artifact.revokedKeys", BUNDLES),
    elsewhere("spec.approval.keys", "only for changes of applications"),
    elsewhere("spec.backups.host", BACKUPS),
    elsewhere("spec.backups.directory", BACKUPS),
    elsewhere("spec.backups.s3.endpoint", BACKUPS),
    elsewhere("spec.backups.s3.bucket", BACKUPS),
    elsewhere("spec.backups.s3.prefix", BACKUPS),
    elsewhere("spec.backups.s3.region", BACKUPS),
    elsewhere("spec.backups.s3.accessKeyId", BACKUPS),
    elsewhere("spec.backups.s3.secretAccessKey", BACKUPS),
    elsewhere("spec.backups.s3.caFile", BACKUPS),
    elsewhere("spec.backups.every", BACKUPS),
    elsewhere("spec.backups.at", BACKUPS),
    elsewhere("spec.backups.keep", BACKUPS),
    elsewhere("spec.backups.stop", BACKUPS),
    elsewhere("spec.backups.recipient", BACKUPS),
];

fn refuses(cluster: &Cluster, found: &mut Refusals) {
    for (index, host) in cluster.spec.hosts.iter().enumerate() {
        let path = YamlPath::of("spec.hosts").index(index).key("internalAddress");
        if host.internal_ipv4().contains(':') {
            found.add(path, "kk does not support IPv6-only clusters. Write the IPv4 address too, before the IPv6 one.");
        } else if cluster.spec.network.is_dual_stack() && host.internal_ipv6().is_none() {
            found.add(path, "a dual-stack cluster needs an IPv6 address too: 192.0.2.11,2001:db8::11.");
        }
    }
}

/// Configures the hostname, `/etc/hosts` and kernel settings. `names` is [`etc_hosts::all`] of the cluster, which is the same on every
/// host.
pub fn configure(inputs: &Inputs, names: &Part, host: &Host) -> Result<Step, InstallError> {
    let configures = !inputs.cluster.spec.system.skip_configure_os;
    let mut parts: Vec<Part> = if configures { vec![hostname(host), names_stay()] } else { Vec::new() };
    parts.extend([belongs(inputs), names.clone()]);
    parts.extend(endpoint::before_join(inputs, host)?);
    parts.push(kubekey::no_names());
    parts.extend(inputs.found(host)?.firewall.parts(inputs.cluster, host));
    parts.extend((inputs.cluster.spec.system.selinux == SelinuxMode::Permissive).then(selinux_permissive));
    if configures {
        parts.extend(kernel::parts(inputs, host)?);
        if inputs.cluster.has_node(&host.name) {
            parts.extend([interfaces_left_alone(), routes_left_alone()]);
            parts.extend(swap_off(inputs.cluster));
        }
        parts.extend(service_route::parts(inputs, host)?);
        parts.extend(clock::parts(inputs.cluster, host));
    }
    parts.extend([no_proxy::part(inputs, host), kubelet_current()]);
    Ok(Step::new("os/configure", "Configure the operating system", parts))
}

/// Sets the hostname persistently. In containers the file is a mount, so it is written in place. A running kubelet keeps the old name.
fn hostname(host: &Host) -> Part {
    let name = quote(&host.name);
    Part::command(
        format!("Set the host's name to {}", host.name),
        format!("[ \"$(cat /proc/sys/kernel/hostname)\" = {name} ] && [ \"$(cat /etc/hostname)\" = {name} ]"),
        format!(
            "mkdir -p {STATE}\n[ -s {NAME_BEFORE} ] || cat /proc/sys/kernel/hostname > {NAME_BEFORE}\n\
             mkdir -p -m 0700 /run/kk\n: > {KUBELET_STALE}\n\
             printf '%s\\n' {name} > /etc/hostname && hostname {name}"
        ),
    )
}

/// Makes the names that kk sets survive a reboot.
fn names_stay() -> Part {
    let script = |call: &str| format!("{}{call}", include_str!("names.sh"));
    Part::command("Keep cloud-init from changing names", script("kk_names_stay"), script("kk_keep_names"))
}

/// Keeps NetworkManager from managing the interfaces of network plugins.
fn interfaces_left_alone() -> Part {
    let script = |call: &str| format!("{}{call}", include_str!("network_manager.sh"));
    Part::command(
        "Keep NetworkManager from managing the interfaces of pods",
        script("kk_are_left_alone"),
        script("kk_leave_alone"),
    )
}

/// Keeps systemd-networkd from managing the routes of network plugins.
fn routes_left_alone() -> Part {
    let script = |call: &str| format!("{}{call}", include_str!("networkd.sh"));
    Part::command(
        "Keep systemd-networkd from removing routes of network plugins",
        script("kk_routes_stay"),
        script("kk_keep_routes"),
    )
}

/// Restarts the kubelet if an earlier part requested it. Does nothing if no kubelet runs.
fn kubelet_current() -> Part {
    Part::command(
        "Restart the kubelet if its environment has changed",
        format!("[ ! -e {KUBELET_STALE} ]"),
        format!("systemctl try-restart kubelet.service 2>/dev/null || :\nrm -f {KUBELET_STALE}"),
    )
}

/// Removes the drop-ins of units that no longer exist.
pub fn forgotten() -> Part {
    no_proxy::forgotten()
}

/// Records the host's cluster and site, so that other clusters that list this host are rejected.
fn belongs(inputs: &Inputs) -> Part {
    Part::file(BELONGS, format!("cluster {}\nsite {}\n", inputs.cluster.name, inputs.keys.service_account.id()))
}

fn selinux_permissive() -> Part {
    Part::command(
        "Set SELinux to permissive",
        "[ \"$(cat /sys/fs/selinux/enforce 2>/dev/null)\" != 1 ] && ! grep -qs '^SELINUX=enforcing' /etc/selinux/config",
        "[ ! -e /sys/fs/selinux/enforce ] || setenforce 0\n\
         [ ! -e /etc/selinux/config ] || sed -i 's/^SELINUX=enforcing/SELINUX=permissive/' /etc/selinux/config",
    )
}

/// Kubelets refuse to start with swap enabled, unless configured otherwise.
fn swap_off(cluster: &Cluster) -> Option<Part> {
    let refused = cluster.spec.kubernetes.kubelet_configuration.get("failSwapOn") != Some(&false.into());
    let script = |call: &str| format!("{}{call}", include_str!("swap.sh"));
    refused.then(|| Part::command("Turn swap off, now and after a reboot", script("kk_is_off"), script("kk_turn_off")))
}

#[cfg(test)]
mod tests {
    use std::path::Path;
    use std::process::Command;

    /// Runs the script, asserts that its check then passes, and returns the resulting file.
    fn kept_from(folder: &Path) -> String {
        let run = |call: &str| {
            let places = format!("kk_cloud={0} kk_instance={0}/instance\n", folder.display());
            let script = format!("{places}{}{call}", include_str!("names.sh"));
            Command::new("sh").args(["-ec", &script]).status().unwrap().success()
        };
        assert!(!run("kk_names_stay"));
        assert!(run("kk_keep_names") && run("kk_names_stay"));
        std::fs::read_to_string(folder.join("cloud.cfg.d/99-kk.cfg")).unwrap()
    }

    #[test]
    fn cloud_init_writes_no_names_whoever_asks_for_them() {
        let folder = tempfile::tempdir().unwrap();
        let write = |name: &str, text: &str| std::fs::write(folder.path().join(name), text).unwrap();
        let modules = "users:\n  - default\ncloud_init_modules:\n  - migrator\n  # names\n  - [set_hostname, always]\n  \
                       - update_hostname\n\n  - update_etc_hosts\n  - ssh\ncloud_config_modules:\n  - locale\n";
        write("cloud.cfg", modules);
        let settings = kept_from(folder.path());
        assert!(settings.ends_with("\npreserve_hostname: true\nmanage_etc_hosts: false\n"), "{settings}");

        // An instance's user data takes precedence over the directory's files.
        std::fs::create_dir(folder.path().join("instance")).unwrap();
        write("instance/cloud-config.txt", "#cloud-config\nhostname: vm1\nmanage_etc_hosts: true\n");
        let settings = kept_from(folder.path());
        assert!(
            settings.ends_with("manage_etc_hosts: false\ncloud_init_modules:\n  - migrator\n  - ssh\n"),
            "{settings}"
        );
    }

    #[test]
    fn network_manager_is_told_where_it_is() {
        let folder = tempfile::tempdir().unwrap();
        let run = |folder: &Path, call: &str| {
            let script = include_str!("network_manager.sh");
            let script = format!("systemctl() {{ :; }}\nkk_folder={}\n{script}{call}", folder.display());
            Command::new("sh").args(["-ec", &script]).status().unwrap().success()
        };
        assert!(run(&folder.path().join("missing"), "kk_are_left_alone"));
        assert!(!run(folder.path(), "kk_are_left_alone"));
        assert!(run(folder.path(), "kk_leave_alone") && run(folder.path(), "kk_are_left_alone"));
        let text = std::fs::read_to_string(folder.path().join("zz-kk.conf")).unwrap();
        assert!(
            text.contains("\n[keyfile]\nunmanaged-devices+=interface-name:cali*;") && text.ends_with(";\n"),
            "{text}"
        );
    }

    #[test]
    fn networkd_is_told_where_it_is() {
        let folder = tempfile::tempdir().unwrap();
        let run = |call: &str| {
            let script = format!("kk_root={}\n{}{call}", folder.path().display(), include_str!("networkd.sh"));
            Command::new("sh").args(["-ec", &script]).status().unwrap().success()
        };
        assert!(run("kk_routes_stay"), "it is not installed");
        std::fs::create_dir_all(folder.path().join("usr/lib/systemd")).unwrap();
        std::fs::write(folder.path().join("usr/lib/systemd/systemd-networkd"), "").unwrap();
        assert!(!run("kk_routes_stay"));
        assert!(run("kk_keep_routes") && run("kk_routes_stay"));
        let text = std::fs::read_to_string(folder.path().join("etc/systemd/networkd.conf.d/zz-kk.conf")).unwrap();
        assert!(text.ends_with("\n[Network]\nManageForeignRoutes=no\nManageForeignRoutingPolicyRules=no\n"), "{text}");
    }

    #[test]
    fn units_that_turn_swap_on_are_masked() {
        let folder = tempfile::tempdir().unwrap();
        let log = folder.path().join("log");
        let run = |units: &str, call: &str| {
            let _ = std::fs::remove_file(&log);
            // A unit whose own file is in /etc cannot be masked.
            let systemctl = format!(
                "systemctl() {{ case $1 in list-unit-files) printf '{units}' ;; is-enabled) echo enabled ;;\n\
                 *) echo \"$*\" >>{}; [ \"$*\" != 'mask data.swap' ] ;; esac; }}\nswapoff() {{ :; }}\n",
                log.display()
            );
            let script = include_str!("swap.sh").replace("/etc/fstab", "/nowhere").replace("/proc/swaps", "/dev/null");
            let status = Command::new("sh").args(["-ec", &format!("{systemctl}{script}{call}")]).status().unwrap();
            (status.success(), std::fs::read_to_string(&log).unwrap_or_default())
        };
        for harmless in ["", "data.swap disabled enabled\\n", "dev-zram0.swap masked\\n"] {
            assert_eq!(run(harmless, "kk_is_off"), (true, String::new()), "{harmless}");
        }
        let units = "dev-sda3.swap generated -\\ndata.swap enabled enabled\\n";
        assert!(!run(units, "kk_is_off").0);
        let expected = "mask dev-sda3.swap\nmask data.swap\ndisable data.swap\nmask swap.target\n";
        assert_eq!(run(units, "kk_turn_off"), (true, expected.to_owned()));
    }
}
