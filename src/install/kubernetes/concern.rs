//! The concern of Kubernetes itself: what it needs on its hosts.

use super::{api_server_url, bind_port, everywhere, proxy_mode};
use crate::cluster::{Cluster, Distribution, Host, ProxyMode, Role};
use crate::install::certs::CertificateName;
use crate::install::certs::on_hosts::{
    APISERVER, CONTROLLER_MANAGER, CertificatePath, CertificateUser, KUBELET, KUBELET_SERVING, KUBELET_SIGNED,
    SCHEDULER,
};
use crate::install::concern::{Concern, ConcernHosts, FilledBy, FilledFolder, KernelFeature, Leftovers, NOTHING, Port};
use crate::install::needed::Needed;
use crate::install::templates::embedded;
use crate::install::unsupported::Refusals;
use crate::yaml::YamlPath;

/// The kubelet's own files, and volumes of pods.
const KUBELET_DATA: &str = "/var/lib/kubelet";
/// The disk space used while a node starts: logs, the kubelet's files, and pod volumes.
const KUBELET_ROOM: u64 = 512 << 20;
/// The first release whose kubeadm reads the configuration that kk writes (kubeadm's API v1beta4).
pub const OLDEST: semver::Version = semver::Version::new(1, 31, 0);

pub const KUBERNETES: Concern = Concern {
    name: "kubernetes",
    scope: ConcernHosts::Nodes,
    refuses,
    fields: super::fields::FIELDS,
    components: &["kubeadm", "kubelet", "kubectl"],
    images,
    ports,
    kernel,
    room: |_| vec![FilledFolder { folder: KUBELET_DATA.into(), with: FilledBy::Bytes(KUBELET_ROOM) }],
    ready: |cluster| match cluster.spec.kubernetes.disable_kube_proxy {
        true => Vec::new(),
        false => {
            vec![everywhere::daemon_runs("kube-proxy", cluster, "kube-system", "kube-proxy", "-l k8s-app=kube-proxy")]
        }
    },
    services: &["kubelet"],
    status,
    support,
    leaves: Leftovers {
        paths: &[
            "/etc/kubernetes",
            KUBELET_DATA,
            "/var/log/pods",
            "/var/log/containers",
            "/etc/systemd/system/kubelet.service",
            "/etc/systemd/system/kubelet.service.d",
            "/usr/local/bin/kubeadm",
            "/usr/local/bin/kubelet",
            "/usr/local/bin/kubectl",
        ],
        chains: &["KUBE-"],
        // Used by kube-proxy in ipvs mode.
        sets: &["KUBE-"],
        tables: &["ip kube-proxy", "ip6 kube-proxy"],
        links: &["kube-ipvs0"],
        ..Leftovers::NOTHING
    },
    certificates: &[
        // API servers reload these without a restart.
        CertificatePath::of(CertificateName::Apiserver, "/etc/kubernetes/pki/apiserver.crt", CertificateUser::Nobody),
        CertificatePath::of(
            CertificateName::ApiserverKubeletClient,
            "/etc/kubernetes/pki/apiserver-kubelet-client.crt",
            CertificateUser::Container(APISERVER),
        ),
        CertificatePath::of(
            CertificateName::ApiserverEtcdClient,
            "/etc/kubernetes/pki/apiserver-etcd-client.crt",
            CertificateUser::Container(APISERVER),
        ),
        CertificatePath::of(
            CertificateName::FrontProxyClient,
            "/etc/kubernetes/pki/front-proxy-client.crt",
            CertificateUser::Container(APISERVER),
        ),
        CertificatePath::of(CertificateName::AdminConf, "/etc/kubernetes/admin.conf", CertificateUser::Nobody),
        CertificatePath::of(
            CertificateName::SuperAdminConf,
            "/etc/kubernetes/super-admin.conf",
            CertificateUser::Nobody,
        ),
        CertificatePath::of(
            CertificateName::ControllerManagerConf,
            "/etc/kubernetes/controller-manager.conf",
            CertificateUser::Container(CONTROLLER_MANAGER),
        ),
        CertificatePath::of(
            CertificateName::SchedulerConf,
            "/etc/kubernetes/scheduler.conf",
            CertificateUser::Container(SCHEDULER),
        ),
        CertificatePath::of(CertificateName::Kubelet, KUBELET, CertificateUser::Nobody),
        // Only until the kubelet has a file of its own.
        CertificatePath::of(CertificateName::Kubelet, "/etc/kubernetes/kubelet.conf", CertificateUser::Nobody),
        CertificatePath::of(CertificateName::KubeletServing, KUBELET_SERVING, CertificateUser::Nobody),
        // Signed by the cluster at the request of the kubelet, which renews it automatically.
        CertificatePath {
            path: KUBELET_SIGNED,
            name: "kubelet-serving",
            renewable: None,
            reader: CertificateUser::Nobody,
        },
        CertificatePath::authority("kubernetes-ca", "/etc/kubernetes/pki/ca.crt"),
        CertificatePath::authority("front-proxy-ca", "/etc/kubernetes/pki/front-proxy-ca.crt"),
        CertificatePath::authority("etcd-ca", "/etc/kubernetes/pki/etcd/ca.crt"),
    ],
    templates: embedded![
        "10-kubeadm.conf",
        "audit-policy.yaml",
        "kubelet.service",
        "renew-certs.service",
        "renew-certs.sh",
        "renew-certs.timer",
    ],
    ..NOTHING
};

fn refuses(cluster: &Cluster, found: &mut Refusals) {
    let (all, kubernetes) = (YamlPath::of("spec.kubernetes"), &cluster.spec.kubernetes);
    if kubernetes.distribution != Distribution::Kubernetes {
        found.choice("spec.kubernetes.type", kubernetes.distribution.name(), &[Distribution::Kubernetes.name()]);
    } else if let Ok(version) = semver::Version::parse(kubernetes.version.trim_start_matches('v'))
        && version < OLDEST
    {
        found.add(all.key("version"), format!("kk installs Kubernetes v{OLDEST} and later only."));
    }
    for (set, key, sentence) in [(
        !kubernetes.kube_proxy_args.is_empty(),
        "kubeProxyArgs",
        "kk does not support arguments for kube-proxy; spec.kubernetes.kubeProxyConfiguration has all of its settings.",
    )] {
        if set {
            found.add(all.key(key), sentence);
        }
    }
}

fn images(cluster: &Cluster, host: &Host) -> Vec<Needed> {
    let version = cluster.spec.kubernetes.version.as_str();
    let mut images = vec![Needed::of_release("registry.k8s.io/pause", version, "the sandbox of every pod")];
    if !cluster.spec.kubernetes.disable_kube_proxy {
        images.push(Needed::tagged("registry.k8s.io/kube-proxy", version, "services on every node"));
    }
    if cluster.has_role(&host.name, Role::ControlPlane) {
        let pods = ["kube-apiserver", "kube-controller-manager", "kube-scheduler"];
        images
            .extend(pods.map(|name| Needed::tagged(&format!("registry.k8s.io/{name}"), version, "the control plane")));
    }
    images
}

fn ports(cluster: &Cluster, host: &Host) -> Vec<Port> {
    let mut ports = Vec::new();
    if cluster.has_role(&host.name, Role::ControlPlane) {
        ports.extend([
            Port::new(bind_port(cluster), "the API server", "kube-apiserver"),
            Port::new(10257, "the controller manager", "kube-controller"),
            Port::new(10259, "the scheduler", "kube-scheduler"),
        ]);
    }
    ports.extend([Port::new(10250, "the kubelet", "kubelet"), Port::new(10248, "the kubelet's own health", "kubelet")]);
    if !cluster.spec.kubernetes.disable_kube_proxy {
        ports.extend([
            Port::new(10256, "kube-proxy's health", "kube-proxy"),
            Port::new(10249, "kube-proxy's metrics", "kube-proxy"),
        ]);
    }
    ports
}

fn kernel(cluster: &Cluster) -> Vec<KernelFeature> {
    const IPTABLES: &str = "set kubernetes.proxyMode to iptables";
    const NFTABLES: &str = "set kubernetes.proxyMode to nftables";
    let conntrack = KernelFeature {
        name: "conntrack",
        module: "nf_conntrack",
        because: "Services need connection tracking",
        instead: None,
    };
    let mode = ProxyMode::ALL.iter().find(|mode| mode.name() == proxy_mode(cluster));
    let (name, module, because, instead) = match mode {
        _ if cluster.spec.kubernetes.disable_kube_proxy => return vec![KernelFeature::BRIDGES, conntrack],
        Some(ProxyMode::Ipvs) => ("ipvs", "ip_vs", "proxyMode is ipvs", IPTABLES),
        Some(ProxyMode::Nftables) => ("nftables", "nf_tables", "proxyMode is nftables", IPTABLES),
        Some(ProxyMode::Iptables) | None => ("iptables-nat", "iptable_nat", "proxyMode is iptables", NFTABLES),
    };
    vec![KernelFeature::BRIDGES, conntrack, KernelFeature { name, module, because, instead: Some(instead) }]
}

fn status(cluster: &Cluster, host: &Host) -> String {
    let asked = "--request-timeout 10s get --raw /readyz";
    let mut lines = format!("kk_ask endpoint '' kubectl --kubeconfig /etc/kubernetes/kubelet.conf {asked}\n");
    if cluster.has_role(&host.name, Role::ControlPlane) {
        lines.push_str(&format!(
            "kk_ask control-plane '' kubectl --kubeconfig /etc/kubernetes/admin.conf --cache-dir /var/lib/kk/kubectl \
             --server {} {asked}\nkk_nodes\nkk_releases\n",
            api_server_url(cluster, host)
        ));
    }
    lines
}

fn support(cluster: &Cluster, host: &Host) -> Vec<(&'static str, String)> {
    let mut files = vec![
        ("kubelet/config.yaml", "cat /var/lib/kubelet/config.yaml".to_owned()),
        (
            "pods.log",
            "for log in /var/log/pods/kube-system_*/*/*.log; do echo \"==> $log <==\"; tail -n 300 \"$log\"; done"
                .into(),
        ),
    ];
    if cluster.has_role(&host.name, Role::ControlPlane) {
        let ask =
            "kubectl --kubeconfig /etc/kubernetes/admin.conf --cache-dir /var/lib/kk/kubectl --request-timeout 20s";
        let kinds = "nodes 'pods -A' 'services -A' 'endpointslices -A' 'deployments,daemonsets,statefulsets -A' \
                     'pdb -A' 'pv,pvc -A' leases\\ -A";
        files.extend([
            ("manifests.yaml", "tail -n +1 /etc/kubernetes/manifests/*.yaml".into()),
            (
                "cluster.txt",
                format!(
                    "for what in {kinds}; do echo \"==> $what <==\"; {ask} get $what -o wide; done; {ask} describe nodes"
                ),
            ),
            ("events.txt", format!("{ask} get events -A --sort-by=.lastTimestamp -o wide")),
            (
                "configmaps.yaml",
                format!("{ask} -n kube-system get configmap kubeadm-config kubelet-config kube-proxy coredns -o yaml"),
            ),
        ]);
    }
    files
}
