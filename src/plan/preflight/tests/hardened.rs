//! Tests with hosts on which a default bundle cannot work, based on their script output.

use super::*;
use crate::host::facts::parse;

fn with(plugin: NetworkPlugin, needs: PreflightNeeds, printed: &str) -> String {
    let mut cluster = cluster();
    cluster.spec.network.plugin = plugin;
    let (host, said) = (&cluster.spec.hosts[1], parse(printed));
    let mut facts = Facts {
        glibc: said.glibc,
        cpu_flags: said.cpu_flags,
        blacklisted: said.blacklisted,
        sysctls: said.sysctls,
        units: said.units,
        nftables_drops: said.nftables_drops,
        selinux_enforces_at_boot: said.selinux_enforces_at_boot,
        ..healthy(host)
    };
    facts.features.extend(said.features);
    facts.kernel = if said.kernel.is_empty() { facts.kernel } else { said.kernel };
    let findings = check(&cluster, &[(host.name.clone(), facts)].into(), &needs);
    findings.iter().map(|finding| format!("{:?}: {finding}\n", finding.severity)).collect()
}

fn of(printed: &str) -> String {
    with(NetworkPlugin::Flannel, needs(), printed)
}

fn active(unit: &str) -> String {
    format!("unit=Id={unit}.service\nunit=LoadState=loaded\nunit=ActiveState=active\n")
}

#[test]
fn a_dynamic_containerd_needs_a_new_glibc() {
    let old_bundle = || PreflightNeeds { dynamic_containerd: Some("v2.2.9".into()), ..needs() };
    insta::assert_snapshot!(with(NetworkPlugin::Flannel, old_bundle(), "glibc=glibc 2.28"), @"Error: worker: the bundle's containerd v2.2.9 needs glibc 2.34, and the host has 2.28 [glibc]");
    assert_eq!(with(NetworkPlugin::Flannel, old_bundle(), "glibc=glibc 2.34"), "");
    assert_eq!(of("glibc=glibc 2.28"), "");
}

#[test]
fn network_plugins_need_their_cpu_and_kernel() {
    let calico = |version: &str, printed| {
        with(NetworkPlugin::Calico, PreflightNeeds { calico: Some(version.into()), ..needs() }, printed)
    };
    let qemu64 = "cpu-flag=fpu\ncpu-flag=cx16\ncpu-flag=lahf_lm";
    insta::assert_snapshot!(calico("v3.31.7", qemu64), @"Error: worker: Calico needs an x86-64-v2 CPU, and this one lacks popcnt, sse4_1, sse4_2, ssse3 [cpu-level]");
    assert_eq!([calico("v3.28.5", qemu64), calico("v3.31.7", ""), of(qemu64)], ["", "", ""]);
    let kylin = "kernel=4.19.90-89.ky10.x86_64";
    assert!(with(NetworkPlugin::Cilium, needs(), kylin).starts_with("Error: worker: cilium needs kernel 5.10"));
    assert!(calico("v3.31.7", kylin).contains("Warning: worker: calico needs kernel 5.10"));
    assert!(!with(NetworkPlugin::Cilium, needs(), "kernel=4.18.0-553.el8_10.x86_64").contains("cilium"));
}

#[test]
fn a_forbidden_module_is_named_with_its_file() {
    let rule = |rule: &str| {
        of(&format!(
            "feature=bridge-netfilter loadable\nfeature=conntrack loadable\ncommand=modprobe\nmodprobe=/etc/modprobe.d/cis.conf:{rule}"
        ))
    };
    for (line, module) in [
        ("install\tbridge /bin/false", "bridge"),
        ("blacklist br-netfilter", "br_netfilter"),
        ("install nf_conntrack /usr/bin/true", "nf_conntrack"),
    ] {
        let expected = format!("Error: worker: /etc/modprobe.d/cis.conf forbids loading the kernel module {module},");
        assert!(rule(line).contains(&expected), "{}", rule(line));
    }
    for harmless in ["blacklist cramfs", "install nf_conntrack /sbin/modprobe --ignore-install nf_conntrack"] {
        assert!(!rule(harmless).contains("forbids"), "{harmless}");
    }
}

#[test]
fn hardening_that_stops_a_cluster_is_found() {
    let printed = format!(
        "sysctl=/etc/sysctl.conf:28:net/ipv4/ip_forward=0\nselinux-at-boot=enforcing\nnftables-drops=yes\n{}unit=\n{}",
        active("fapolicyd"),
        active("nftables")
    );
    insta::assert_snapshot!(of(&printed), @r"
    Error: worker: SELinux is enforcing, now or after a reboot, and kk cannot label its files without restorecon [selinux]
    Error: worker: fapolicyd is running, and denies binaries that are not from a package [fapolicyd]
    Warning: worker: nftables is on, and may block connections between the hosts [firewall]
    Warning: worker: /etc/sysctl.conf:28 sets net.ipv4.ip_forward to 0, and pods need it to be 1 [sysctl]
    ");
    assert_eq!(of(&active("firewalld")), "", "kk opens it");
}

#[test]
fn the_bundle_cannot_bring_what_unpacks_it() {
    let lacks_tar = found(|_, facts| {
        let (host, names) = (on(facts, "worker"), ["tar".to_owned()].into());
        let source =
            crate::host::part::BundleFile { path: String::new(), sha256: crate::digest::Digest::of(b""), size: 0 };
        host.commands.remove("tar");
        host.packages = Some(crate::host::facts::MissingPackages { names, source });
    });
    assert_eq!(lacks_tar, "Error: worker: it lacks the command tar [commands]\n");
}
