//! How changes to Kubernetes settings are handled on a running cluster.

use crate::install::fields::{AGAIN, ClusterField, MadeWith, elsewhere, fixed, followed};

const CONTROL_PLANES: &str = "static pods are replaced on control planes, one host at a time";
const KUBELETS: &str = "kubelets restart: control planes and a first worker one by one, then the others";
const KUBE_PROXY: &str = "kube-proxy pods are replaced, 10 % at a time";

pub const FIELDS: &[ClusterField] = &[
    fixed(
        "spec.kubernetes.version",
        ("another release needs an upgrade", "upgrade to a newer release with kk upgrade"),
        MadeWith::Record("/kubernetesVersion"),
        |cluster, _| cluster.spec.kubernetes.version.clone(),
    ),
    fixed(
        "spec.kubernetes.clusterName",
        ("hosts, kubeconfigs and Services use it in their names", AGAIN),
        MadeWith::Record("/clusterName"),
        |cluster, _| cluster.spec.kubernetes.cluster_name.clone(),
    ),
    fixed(
        "spec.kubernetes.dnsDomain",
        ("names of Services, certificates and tokens contain it", AGAIN),
        MadeWith::Record("/networking/dnsDomain"),
        |cluster, _| super::kubeadm::dns_domain(cluster).to_owned(),
    ),
    fixed(
        "spec.kubernetes.disableKubeProxy",
        ("no Service could be reached until another program replaces it", AGAIN),
        MadeWith::Cluster(|live| Some((!live.maps.contains_key("kube-proxy")).to_string())),
        |cluster, _| cluster.spec.kubernetes.disable_kube_proxy.to_string(),
    ),
    followed("spec.kubernetes.audit.enabled", CONTROL_PLANES),
    followed("spec.kubernetes.masqueradeAll", KUBE_PROXY),
    followed("spec.kubernetes.maxPods", KUBELETS),
    followed("spec.kubernetes.podPidsLimit", KUBELETS),
    followed("spec.kubernetes.nodeCidrMaskSize", "applies to new nodes; existing nodes keep their ranges"),
    elsewhere("spec.kubernetes.nodeCidrMaskSizeIPv6", "for dual-stack clusters, where it works like nodeCidrMaskSize"),
    followed("spec.kubernetes.apiserverCertExtraSans", "they are added to the certificates of API servers"),
    followed("spec.kubernetes.proxyMode", KUBE_PROXY),
    followed("spec.kubernetes.autoRenewCerts", "the timer on control planes is installed or removed"),
    followed("spec.kubernetes.apiserverArgs", CONTROL_PLANES),
    followed("spec.kubernetes.controllerManagerArgs", CONTROL_PLANES),
    followed("spec.kubernetes.schedulerArgs", CONTROL_PLANES),
    followed("spec.kubernetes.kubeletArgs", KUBELETS),
    followed(
        "spec.kubernetes.featureGates",
        "control planes, kubelets and kube-proxy are updated in this order, each as above",
    ),
    followed("spec.kubernetes.kubeletConfiguration", KUBELETS),
    followed("spec.kubernetes.kubeProxyConfiguration", KUBE_PROXY),
    elsewhere("spec.kubernetes.ignorePreflightErrors", "for kubeadm, before a host joins or is upgraded"),
];
