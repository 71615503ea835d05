//! Tests of a machine's properties and resources.

use super::*;

#[test]
fn machines() {
    insta::assert_snapshot!(found(|cluster, facts| {
        cluster.spec.hosts[0].arch = Some("arm64".into());
        on(facts, "worker").arch = "arm64".into();
        on(facts, "store").systemd = None;
        on(facts, "store").memory = 100 << 20;
        on(facts, "master").cpus = 1;
        on(facts, "master").memory = 1699 << 20;
        on(facts, "worker").memory = 512 << 20;
        on(facts, "worker").selinux = Some("Enforcing".into());
    }), @r"
    Error: master: the cluster file says arch: arm64, but the host is amd64 [arch]
    Error: master: a control plane needs 1700 MiB of memory, and the host has 1699 MiB [memory]
    Error: worker: the host is arm64, but the bundle is for amd64 [arch]
    Error: worker: SELinux is enforcing, now or after a reboot, and kk cannot label its files without restorecon [selinux]
    Error: worker: a worker needs 700 MiB of memory, and the host has 512 MiB [memory]
    Error: store: the host (Debian GNU/Linux 12 (bookworm)) does not run systemd, which starts all that kk installs [systemd]
    Warning: master: a control plane should have 2 CPUs, and the host has 1 [cpus]
    ");
}

#[test]
fn a_route_to_services() {
    assert_eq!(found(|_, facts| on(facts, "worker").default_interface = None), "", "kk adds it");
    insta::assert_snapshot!(found(|cluster, facts| {
        cluster.spec.system.skip_configure_os = true;
        on(facts, "worker").default_interface = None;
        on(facts, "store").default_interface = None;
    }), @"Warning: worker: the host has no default route, and may have none to Services (10.233.0.0/18), which network plugins need [route]");
}

#[test]
fn disks_for_etcd() {
    insta::assert_snapshot!(found(|_, facts| {
        on(facts, "master").sync_seconds = Some(0.0234);
        on(facts, "worker").sync_seconds = Some(0.5);
    }), @"Warning: master: the disk of /var/lib/etcd needs 23.4 ms for a small synchronous write, and etcd needs 10 ms at most [etcd-disk]");
    assert_eq!(found(|_, facts| on(facts, "master").sync_seconds = Some(0.009)), "");
}

#[test]
fn kernels() {
    insta::assert_snapshot!(found(|_, facts| {
        on(facts, "master").features.insert("overlay".into(), Feature::Missing);
        on(facts, "master").features.insert("vxlan".into(), Feature::Loadable);
        on(facts, "worker").features.insert("vxlan".into(), Feature::Missing);
        on(facts, "worker").kernel = "3.10.0-1160.el7.x86_64".into();
        on(facts, "worker").controllers.remove("memory");
        on(facts, "store").features.clear();
        on(facts, "store").cgroup = 1;
    }), @r"
    Error: master: the kernel 6.1.0-26-amd64 has no overlay, and containerd keeps images in overlay file systems [kernel]
    Error: master: it lacks the command modprobe [commands]
    Error: worker: the kernel 3.10.0-1160.el7.x86_64 has no vxlan, and flannel's backend is vxlan [kernel]
    Error: worker: the cgroup controllers memory are disabled [cgroups]
    Warning: worker: the kernel is 3.10.0-1160.el7.x86_64, and Kubernetes is tested from 5.4 on [kernel]
    ");
}

#[test]
fn a_kernel_without_calicos_tunnel_and_the_setting_that_does_without() {
    let mut cluster = cluster();
    cluster.spec.network.plugin = NetworkPlugin::Calico;
    let mut facts: BTreeMap<_, _> = cluster.spec.hosts.iter().map(|host| (host.name.clone(), healthy(host))).collect();
    on(&mut facts, "worker").features.insert("ipip".into(), Feature::Missing);
    let findings = check(&cluster, &facts, &needs());
    let [finding] = &findings[..] else { panic!("{findings:?}") };
    insta::assert_snapshot!(format!("{finding}\n{}", finding.hint.as_deref().unwrap()), @r"
    worker: the kernel 6.1.0-26-amd64 has no ipip, and Calico uses it unless network.calico.ipipMode is Never [kernel]
    Install the module ipip from the installation media (kernel-modules-extra in the RHEL family, linux-modules-extra on Ubuntu), or set network.calico.ipipMode to Never and network.calico.vxlanMode to Always.
    ");
}

#[test]
fn control_groups_of_version_1() {
    let old = |facts: &mut BTreeMap<String, Facts>| on(facts, "worker").cgroup = 1;
    insta::assert_snapshot!(found(|_, facts| old(facts)), @"Error: worker: the host uses cgroup v1, which the kubelet of v1.35 refuses [cgroups]");
    insta::assert_snapshot!(found(|cluster, facts| {
        old(facts);
        cluster.spec.kubernetes.kubelet_configuration.insert("failCgroupV1".into(), false.into());
    }), @"Warning: worker: the host uses cgroup v1, which Kubernetes will stop supporting [cgroups]");
    insta::assert_snapshot!(found(|cluster, facts| {
        old(facts);
        cluster.spec.kubernetes.version = "v1.34.1".into();
    }), @"Warning: worker: the host uses cgroup v1, which Kubernetes will stop supporting [cgroups]");
}

#[test]
fn swap() {
    let on = |facts: &mut BTreeMap<String, Facts>| {
        on(facts, "worker").swap = vec![Swap { path: "/dev/vda2".into(), size: GIB }];
        on(facts, "store").swap = vec![Swap { path: "/swapfile".into(), size: GIB }];
        facts.get_mut("worker").unwrap().commands.insert("swapoff".into());
    };
    insta::assert_snapshot!(found(|_, facts| on(facts)), @"Warning: worker: swap is on (/dev/vda2); kk turns it off, now and for later boots [swap]");
    insta::assert_snapshot!(found(|cluster, facts| {
        on(facts);
        cluster.spec.system.skip_configure_os = true;
    }), @"Error: worker: swap is on (/dev/vda2), the kubelet refuses that, and skipConfigureOS keeps kk from turning it off [swap]");
    assert_eq!(
        found(|cluster, facts| {
            on(facts);
            cluster.spec.kubernetes.kubelet_configuration.insert("failSwapOn".into(), false.into());
        }),
        ""
    );
}

#[test]
fn a_folder_that_files_pass_on_their_way() {
    let small = |facts: &mut BTreeMap<String, Facts>, waypoint: Option<&str>| {
        let worker = on(facts, "worker");
        worker.waypoint = waypoint.map(str::to_owned);
        worker.mounts.push(Mount { path: "/var/tmp".into(), size: 64 << 20, free: 60 << 20 });
    };
    insta::assert_snapshot!(found(|_, facts| small(facts, Some("/var/tmp"))), @"Error: worker: /var/tmp has 60 MiB free, and 100 MiB are needed there for /var/tmp [disk]");
    assert_eq!(found(|_, facts| small(facts, None)), "", "the login is root's, or sudo asks for nothing");
}

#[test]
fn disks() {
    insta::assert_snapshot!(found(|_, facts| {
        on(facts, "master").mounts[0].free = 2 * GIB;
        on(facts, "worker").mounts[0].free = 5 * GIB;
        on(facts, "store").mounts.push(Mount { path: "/mnt/registry".into(), size: 5 * GIB, free: 3 * GIB });
    }), @r"
    Error: master: / has 2.0 GiB free, and 3.0 GiB are needed there for /usr/local, /var/lib/containerd [disk]
    Error: store: /mnt/registry has 3.0 GiB free, and 4.0 GiB are needed there for /mnt/registry [disk]
    Warning: worker: / will have less than 15 % of its 40.0 GiB free, and the kubelet then evicts pods [disk]
    ");
    // Files from an earlier kk run already exist.
    insta::assert_snapshot!(found(|_, facts| {
        on(facts, "master").mounts[0].free = 2 * GIB;
        on(facts, "master").kk = true;
        let worker = on(facts, "worker");
        worker.mounts[0].free = GIB;
        worker.mounts[0].size = GIB;
        worker.links.insert("/var/lib/containerd".into(), "/data/containerd".into());
    }), @r"
    Warning: master: / has 2.0 GiB free, and 3.0 GiB are needed there for /usr/local, /var/lib/containerd [disk]
    Warning: worker: / will have less than 15 % of its 1.0 GiB free, and the kubelet then evicts pods [disk]
    ");
}

#[test]
fn systems_alone_take_no_room() {
    let inventory = crate::plan::tests::inventory();
    let bytes = |extent| PreflightNeeds::within(extent, &crate::plan::tests::cluster(), &inventory).bytes;
    assert!(bytes(InstallExtent::Os).is_empty());
    assert_eq!(bytes(InstallExtent::Registry), bytes(InstallExtent::Cluster));
    assert!(!bytes(InstallExtent::Cluster).is_empty());
}

#[test]
fn commands_and_their_packages() {
    let lacking = |cluster: &mut Cluster, facts: &mut BTreeMap<String, Facts>| {
        cluster.spec.kubernetes.version = "v1.30.0".into();
        for command in ["tar", "ip", "losetup", "iptables"] {
            on(facts, "worker").commands.remove(command);
        }
        on(facts, "store").commands.remove("iptables");
        on(facts, "master").commands.insert("conntrack".into());
    };
    insta::assert_snapshot!(found(lacking), @r"
    Error: worker: it lacks the commands conntrack, ip, losetup, tar [commands]
    Warning: worker: it lacks the command iptables, needed later [commands]
    ");
    let mut cluster = cluster();
    let mut facts = cluster.spec.hosts.iter().map(|host| (host.name.clone(), healthy(host))).collect();
    lacking(&mut cluster, &mut facts);
    let hint = check(&cluster, &facts, &needs())[0].hint.clone().unwrap();
    insta::assert_snapshot!(hint, @"Install conntrack iproute2 mount tar (Debian, Ubuntu) or conntrack-tools iproute tar util-linux (Red Hat and its derivatives) from the installation media: kk cannot unpack the bundle's packages yet.");
}

#[test]
fn clocks() {
    insta::assert_snapshot!(found(|_, facts| {
        on(facts, "master").clock_ahead = Some(3600.4);
        on(facts, "worker").clock_ahead = Some(-7.0);
        on(facts, "store").clock_ahead = Some(4.9);
    }), @r"
    Error: master: its clock is 1 h 0 min ahead of this machine's [clock]
    Warning: worker: its clock is 7 s behind this machine's [clock]
    ");
    insta::assert_snapshot!(found(|_, facts| {
        for facts in facts.values_mut() {
            facts.clock_ahead = Some(-90_000.0);
        }
    }), @"Error: compared with all hosts, the clock of this machine is 1 d 1 h ahead [clock]");
}
