//! Fields that behave differently than in KubeKey 3, for users who bring their existing files.
//!
//! The reference is generated from these rows. A test compares the defaults of both tools and requires a row for each difference.

use Replacement::{Default, Does, LeftOut, Refused};

/// Fields that KubeKey 3 and kk handle differently.
#[derive(Clone, Copy, Debug)]
pub struct Difference {
    /// Such as `spec.kubernetes.proxyMode`. A parent path covers all fields below it.
    pub paths: &'static [&'static str],
    /// KubeKey's default or behavior.
    pub kubekey: &'static str,
    pub here: Replacement,
    pub why: &'static str,
}

/// What kk does instead.
#[derive(Clone, Copy, Debug)]
pub enum Replacement {
    /// kk has a different default, given in the schema.
    Default,
    /// kk has no default. The text says what happens if the field is omitted.
    LeftOut(&'static str),
    /// kk has the same default. The text says how it behaves.
    Does(&'static str),
    /// kk rejects files that use the field, before it touches a host.
    Refused,
}

const NOT_YET: &str = "kk does not install it yet";

const fn row(
    paths: &'static [&'static str],
    kubekey: &'static str,
    here: Replacement,
    why: &'static str,
) -> Difference {
    Difference { paths, kubekey, here, why }
}

/// All differences, in the order of the cluster file.
pub const DIFFERENCES: &[Difference] = &[
    row(
        &["spec.hosts[].port"],
        "22",
        LeftOut("`Port` of `~/.ssh/config` for the host, else 22"),
        "hosts are reached as with OpenSSH",
    ),
    row(
        &["spec.hosts[].user"],
        "root",
        LeftOut("`User` of `~/.ssh/config` for the host, else root"),
        "hosts are reached as with OpenSSH",
    ),
    row(
        &["spec.hosts[].privateKeyPath"],
        "~/.ssh/id_rsa",
        LeftOut("`IdentityFile` of `~/.ssh/config`, else the usual keys, then the SSH agent's"),
        "most new keys are not RSA keys",
    ),
    row(
        &["spec.hosts[].arch"],
        "amd64",
        LeftOut("the architecture that the host reports"),
        "hosts of both kinds need no field",
    ),
    row(
        &["spec.controlPlaneEndpoint.address"],
        "several control planes without a load balancer get a warning",
        Does("they are refused"),
        "the cluster would stop with its first control plane",
    ),
    row(
        &["spec.controlPlaneEndpoint.kubevip.mode"],
        "ARP and BGP",
        Does("ARP; BGP is refused"),
        "the file has no field for the routers of BGP",
    ),
    row(
        &["spec.system.preInstall[].bash"],
        "runs before the checks of hosts, in each run",
        Does("runs after the checks, once for each text"),
        "a second run changes nothing",
    ),
    row(
        &[
            "spec.system.postClusterInstall[].bash",
            "spec.system.postInstall[].bash",
            "spec.addons[].preInstall[].bash",
            "spec.addons[].postInstall[].bash",
        ],
        "runs in each run",
        Does("runs once for each text"),
        "a second run changes nothing",
    ),
    row(
        &["spec.system.skipConfigureOS"],
        "`false` turns SELinux and firewalls off too; `true` changes nothing in the operating system",
        Does(
            "`false` does not change SELinux and firewalls, but checks report them; `true` only writes the names of \
             the endpoint and the registry, and `dns.nodeEtcHosts`, into `/etc/hosts`",
        ),
        "security settings belong to the site; without these names, nodes find neither the API nor images",
    ),
    row(&["spec.kubernetes.type"], "kubernetes, k3s and k8e", Does("kubernetes; the others are refused"), NOT_YET),
    row(
        &["spec.kubernetes.version"],
        "v1.23.17",
        LeftOut("the one version that the bundle holds"),
        "versions come only from the bundle",
    ),
    row(
        &["spec.kubernetes.proxyMode"],
        "ipvs",
        Default,
        "iptables needs no further kernel modules, and Kubernetes deprecates ipvs",
    ),
    row(
        &["spec.kubernetes.nodelocaldns"],
        "true",
        Default,
        "pods ask CoreDNS, which has a cache; `true` has no effect",
    ),
    row(
        &["spec.kubernetes.containerManager"],
        "docker",
        Default,
        "Kubernetes uses containerd directly; `docker` installs Docker and cri-dockerd",
    ),
    row(
        &["spec.kubernetes.containerRuntimeEndpoint"],
        "any socket",
        Does("the socket of the runtime that kk installs; others are refused"),
        "kk installs the runtime itself",
    ),
    row(
        &["spec.kubernetes.kata.enabled", "spec.network.kubeovn", "spec.network.hybridnet"],
        "acted upon",
        Refused,
        NOT_YET,
    ),
    row(
        &["spec.kubesphere.version", "spec.kubesphere.configurations"],
        "of KubeSphere 3 and its installer",
        Does("KubeSphere 4 in the version of the bundle"),
        "KubeSphere 3 does not run on the releases of Kubernetes that kk installs",
    ),
    row(
        &["spec.kubernetes.kubeProxyArgs"],
        "flags of kube-proxy",
        Refused,
        "kube-proxy takes no flags beside a file; `kubeProxyConfiguration` has all of its settings",
    ),
    row(
        &["spec.kubernetes.controllerManagerArgs"],
        "certificates of kubelets last ten years; metrics are open to the network",
        Does("kubeadm's defaults: one year, and metrics only for the host itself"),
        "kubelets renew their certificates by themselves",
    ),
    row(
        &["spec.kubernetes.schedulerArgs"],
        "metrics are open to the network",
        Does("kubeadm's default: metrics only for the host itself"),
        "to open them, set `bind-address`",
    ),
    row(
        &["spec.kubernetes.kubeletConfiguration"],
        "is merged over reservations and limits of KubeKey",
        Does("is merged over [fewer of them](#settings-of-kubelets)"),
        "amounts for large hosts take too much memory of small ones",
    ),
    row(
        &["spec.kubernetes.kubeProxyConfiguration"],
        "a group such as `iptables` replaces KubeKey's",
        Does("a group is merged key by key"),
        "`masqueradeAll` holds beside it",
    ),
    row(
        &["spec.kubernetes.audit.enabled"],
        "takes effect only together with `autoRenewCerts`",
        Does("takes effect by itself"),
        "the two settings are independent",
    ),
    row(
        &["spec.etcd.type"],
        "`kubeadm` is a pod on each control plane",
        Does("`kubeadm` is a service on each control plane"),
        "etcd is upgraded, backed up and restored in one way",
    ),
    row(
        &["spec.dns.nodelocaldns"],
        "zones that the cache on each node answers",
        Does("zones that CoreDNS answers"),
        "there is no such cache",
    ),
    row(&["spec.etcd.backupPeriod"], "0 is 1440", Does("0 is never"), "a site may have its own backup"),
    row(
        &["spec.network.plugin"],
        "cilium, kubeovn and hybridnet too",
        Does("calico, flannel, cilium or none; the others are refused"),
        NOT_YET,
    ),
    row(
        &["spec.network.calico.vxlanMode"],
        "BGP runs beside VXLAN",
        Does("BGP does not run where VXLAN does everything"),
        "a service that nobody uses needs no open port",
    ),
    row(
        &["spec.network.flannel.backendMode"],
        "ipsec and extension too",
        Does("ipsec and extension are refused"),
        NOT_YET,
    ),
    row(
        &["spec.storage.openebs.basePath"],
        "for `--with-local-storage`",
        Does("another directory is refused"),
        "OpenEBS is an addon, and the directory one of its values",
    ),
    row(
        &["spec.registry.type"],
        "`harbor-ha` installs the plain registry",
        Does("`harbor-ha` installs Harbor on two hosts"),
        "the field says so",
    ),
    row(
        &["spec.registry.privateRegistry"],
        "may have a path behind the host",
        Does("may have a path only for a registry that kk does not install"),
        "images in the registry of kk have the name of their own registry as the first directory",
    ),
    row(
        &["spec.registry.namespaceOverride", "spec.registry.namespaceRewrite"],
        "images have the other namespace in place of their own",
        Does("images have the other namespace besides their own"),
        "the image is found by either name",
    ),
    row(
        &["spec.registry.registryMirrors", "spec.registry.remoteMirrors"],
        "hosts pull from mirrors first",
        Does("hosts ask mirrors for images that the private registry does not have"),
        "the images of the bundle are complete and verified",
    ),
    row(
        &["spec.registry.bridgeIP", "spec.registry.dockerDataDir"],
        "for Docker on every host",
        Does("for the Docker that Harbor runs in, and for nodes with Docker; refused without either"),
        "other hosts have no Docker",
    ),
    row(
        &["spec.registry.registryDataDir"],
        "only for Harbor",
        Does("for the plain registry too"),
        "images need a large disk in either",
    ),
    row(
        &["spec.registry.auths.*.password"],
        "every node gets the account; default Harbor12345",
        Does("images are pushed with it, and nodes get an account that cannot push; default random"),
        "an account from a node cannot change images",
    ),
    row(
        &["spec.registry.auths.*.skipTLSVerify", "spec.registry.auths.*.plainHTTP"],
        "for the registry that it installs too",
        Does("refused for the registry that kk installs"),
        "every host checks its certificate",
    ),
    row(
        &[
            "spec.registry.auths.*.certsPath",
            "spec.registry.auths.*.caFile",
            "spec.registry.auths.*.certFile",
            "spec.registry.auths.*.keyFile",
        ],
        "hosts present the certificate, also to the registry that it installs",
        Does("the registry that kk installs presents the certificate"),
        "a site can use a certificate of its own CA",
    ),
    row(
        &["spec.addons[].sources.chart.repo"],
        "is used during the installation",
        Does("is not used: the chart comes from the bundle"),
        "nothing is downloaded inside the gap",
    ),
    row(&["spec.addons[].sources.yaml.values"], "are put into manifests", Refused, "a manifest with values is a chart"),
];
