//! Tests for software that is already on a host.

use super::*;

#[test]
fn ports() {
    insta::assert_snapshot!(found(|_, facts| {
        on(facts, "master").listening.extend([listen(6443, Some("haproxy")), listen(2379, None)]);
        on(facts, "worker").listening.extend([
            listen(10250, Some("kubelet")),
            listen(10261, Some("exporter")),
            listen(2379, Some("etcd")),
        ]);
        on(facts, "store").listening.extend([listen(443, Some("nginx"))]);
    }), @r"
    Error: master: port 6443 is for the API server, and the process haproxy listens there [ports]
    Error: master: port 2379 is for etcd's clients, and something listens there [ports]
    Error: worker: port 10250 is for the kubelet, and the process kubelet listens there [ports]
    Error: worker: port 10261 is for flannel's health, and the process exporter listens there [ports]
    Error: store: port 443 is for the registry, and the process nginx listens there [ports]
    ");
    // An unfinished kk run.
    assert_eq!(
        found(|_, facts| {
            let master = on(facts, "master");
            master.kk = true;
            master.listening.extend(
                [
                    (6443, "kube-apiserver"),
                    (10257, "kube-controller"),
                    (10259, "kube-scheduler"),
                    (2379, "etcd"),
                    (2380, "etcd"),
                ]
                .map(|(port, process)| listen(port, Some(process))),
            );
            let worker = on(facts, "worker");
            worker.kk = true;
            worker.listening.extend([
                listen(6443, Some("haproxy")),
                listen(10250, Some("kubelet")),
                listen(10256, None),
                listen(10261, Some("flanneld")),
            ]);
            on(facts, "store").kk = true;
            on(facts, "store").listening.push(listen(443, Some("registry")));
        }),
        ""
    );
    insta::assert_snapshot!(found(|cluster, facts| {
        cluster.spec.registry.private_registry = "registry.local:5000".into();
        on(facts, "store").kk = true;
        on(facts, "store").listening.extend([listen(443, Some("nginx")), listen(5000, Some("docker-proxy"))]);
    }), @"Error: store: port 5000 is for the registry, and the process docker-proxy listens there [ports]");
}

#[test]
fn what_a_removal_that_was_cut_off_has_left() {
    insta::assert_snapshot!(found(|_, facts| {
        on(facts, "master").clearing = Some(Clearing::Node);
        on(facts, "worker").clearing = Some(Clearing::Cluster);
    }), @r"
    Error: master: a kk delete node master was interrupted there, and files that an installation needs are gone [clearing]
    Error: worker: a kk delete cluster was interrupted there, and files that an installation needs are gone [clearing]
    ");
    // A host that was offline when the last cluster was deleted is no reason to delete this one.
    let hint = |stands: bool| {
        let cluster = cluster();
        let mut facts = cluster.spec.hosts.iter().map(|host| (host.name.clone(), healthy(host))).collect();
        on(&mut facts, "master").joined = stands;
        on(&mut facts, "worker").clearing = Some(Clearing::Cluster);
        check(&cluster, &facts, &needs()).into_iter().find(|finding| finding.check == "clearing")?.hint
    };
    assert!(hint(false).is_some_and(|hint| hint.starts_with("Run `kk delete cluster` again until it finishes")));
    assert!(hint(true).is_some_and(|hint| hint.contains("`kk delete node worker` clears only this host")));
}

#[test]
fn what_others_installed() {
    insta::assert_snapshot!(found(|_, facts| {
        let master = on(facts, "master");
        master.kubelet_conf = true;
        master.cluster = Some("https://10.9.9.9:6443".into());
        master.etcd_data = true;
        master.cni = vec!["10-calico.conflist".into()];
        let worker = on(facts, "worker");
        worker.units = vec![unit("containerd.service", true), unit("docker.service", true), unit("k3s.service", false)];
        let store = on(facts, "store");
        store.units = vec![unit("docker.service", true), unit("firewalld.service", true)];
    }), @r"
    Error: master: it is a node of the cluster at https://10.9.9.9:6443, which kk did not create [cluster]
    Error: worker: k3s is installed there [cluster]
    Error: worker: Docker runs there (/lib/systemd/system/docker.service), but kk did not install it [runtime]
    Error: worker: containerd runs there (/lib/systemd/system/containerd.service), but kk did not install it [runtime]
    ");
    insta::assert_snapshot!(found(|_, facts| {
        let master = on(facts, "master");
        master.etcd_data = true;
        master.cni = vec!["10-calico.conflist".into()];
    }), @r"
    Error: master: /var/lib/etcd contains data of an etcd that kk did not install [etcd]
    Warning: master: /etc/cni/net.d contains 10-calico.conflist, and the runtime uses the first file by name [cni]
    ");
    insta::assert_snapshot!(found(|_, facts| {
        let master = on(facts, "master");
        master.kk = true;
        master.kubelet_conf = true;
        master.etcd_data = true;
        master.cluster = Some("https://lb.other.example:6443".into());
        master.cni = vec!["10-flannel.conflist".into()];
        master.units = vec![unit("containerd.service", true), unit("etcd.service", true), unit("kubelet.service", true)];
        on(facts, "worker").units = vec![unit("kubelet.service", false), unit("containerd.service", false)];
    }), @r"
    Error: master: it is a node of another cluster, at https://lb.other.example:6443 [cluster]
    Warning: worker: a kubelet is installed there, but not by kk [cluster]
    Warning: worker: containerd is installed there (/lib/systemd/system/containerd.service), but not by kk [runtime]
    ");
    // The cluster's hosts have moved, and resetting them would destroy it.
    let mut facts: BTreeMap<_, _> =
        cluster().spec.hosts.iter().map(|host| (host.name.clone(), healthy(host))).collect();
    let master = on(&mut facts, "master");
    (master.kk, master.kubelet_conf, master.joined, master.admin_conf) = (true, true, true, true);
    master.cluster = Some("https://10.0.9.1:6443".into());
    master.belongs.cluster = Some("test".into());
    let findings = check(&cluster(), &facts, &needs());
    let [finding] = &findings[..] else { panic!("{findings:?}") };
    insta::assert_snapshot!(finding, @"master: it is a node of this cluster, but asks the API server at https://10.0.9.1:6443, and no host of the cluster file has that address [cluster]");
    let hint = finding.hint.as_ref().unwrap();
    assert!(hint.contains("kk move") && !hint.contains("kubeadm reset"), "{hint}");
    on(&mut facts, "master").cluster = Some("https://lb.kubesphere.local:6443".into());
    on(&mut facts, "master").kubelet_settings.flags = "KUBELET_KUBEADM_ARGS=\"--node-ip=10.0.9.1,fd00::1\"\n".into();
    let findings = check(&cluster(), &facts, &needs());
    let [finding] = &findings[..] else { panic!("{findings:?}") };
    insta::assert_snapshot!(finding, @"master: Kubernetes knows the host at 10.0.9.1, but the cluster file has 10.0.0.1 [cluster]");
    for server in ["https://lb.kubesphere.local:6443", "https://10.0.0.1:6443", "https://127.0.0.1:6443"] {
        assert_eq!(
            found(|_, facts| {
                let worker = on(facts, "worker");
                worker.kk = true;
                worker.kubelet_conf = true;
                worker.cluster = Some(server.into());
                worker.units = vec![unit("containerd.service", true), unit("kubelet.service", true)];
            }),
            ""
        );
    }
}

#[test]
fn who_is_who() {
    insta::assert_snapshot!(found(|_, facts| {
        let same = on(facts, "master").clone();
        *on(facts, "worker") = same;
        on(facts, "store").resolves = Some(false);
        on(facts, "store").machine_id = "id-of-master".into();
        on(facts, "store").addresses[1].address = "192.168.0.9".into();
    }), @r"
    Error: worker: its internalAddress 10.0.0.2 is on none of its interfaces [address]
    Error: worker: it is the same machine as master [same-machine]
    Warning: store: its internalAddress 10.0.0.3 is on none of its interfaces [address]
    Warning: store: it cannot resolve its own name srv, so every sudo call may be slow [hostname]
    Warning: store: it has the same machine-id as master, as cloned machines do [machine-id]
    ");
}

#[test]
fn a_node_keeps_its_kind() {
    insta::assert_snapshot!(found(|_, facts| {
        for name in ["master", "worker"] {
            let facts = on(facts, name);
            (facts.kk, facts.joined, facts.kubelet_conf) = (true, true, true);
            facts.cluster = Some("https://lb.kubesphere.local:6443".into());
        }
        on(facts, "worker").admin_conf = true;
    }), @r"
    Error: master: it has joined as a worker, and the cluster file names it as a control plane [cluster]
    Error: worker: it has joined as a control plane, and the cluster file names it as a worker [cluster]
    ");
}

#[test]
fn data_folders_are_nobody_elses() {
    let folder = |field, real: &str, holds: &[&str]| DataFolder {
        field,
        real: real.into(),
        holds: holds.iter().map(|name| (*name).to_owned()).collect(),
        in_use: false,
    };
    let told = found(|_, facts| {
        on(facts, "master").data_folders = vec![
            folder("spec.registry.containerdDataDir", "/data/containerd", &[]),
            folder("spec.etcd.dataDir", "/data/containerd/etcd", &[]),
        ];
        on(facts, "worker").data_folders = vec![folder("spec.registry.containerdDataDir", "/usr/share", &["doc"])];
        on(facts, "store").data_folders = vec![folder("spec.registry.registryDataDir", "/mnt/registry", &["a b", "c"])];
    });
    insta::assert_snapshot!(told, @"
    Error: master: spec.etcd.dataDir resolves to /data/containerd/etcd, and spec.registry.containerdDataDir to /data/containerd [folders]
    Error: worker: spec.registry.containerdDataDir resolves to /usr/share: it belongs to the operating system [folders]
    Error: store: /mnt/registry contains files that are not kk's: a b, c [folders]
    ");
}

#[test]
fn the_docker_of_an_adopted_node() {
    let with = |manager, active| {
        found(|cluster, facts| {
            cluster.spec.kubernetes.container_manager = manager;
            let worker = on(facts, "worker");
            (worker.kk, worker.docker_adopted, worker.units) = (true, true, vec![unit("docker.service", active)]);
        })
    };
    let (docker, containerd) = (crate::cluster::ContainerManager::Docker, crate::cluster::ContainerManager::Containerd);
    assert_eq!([with(docker, true), with(docker, false), with(containerd, false)], [""; 3]);
    assert_eq!(with(containerd, true), "Error: worker: it still runs the Docker that it was adopted with [runtime]\n");
}
