//! Tests the plans for certificate renewal.

use std::collections::{BTreeMap, BTreeSet};

use secrecy::{ExposeSecret, SecretString};

use super::{Forgetful, cluster, render};
use crate::cluster::{Cluster, LoadBalancer};
use crate::digest::Digest;
use crate::install::certs::{CertificateName, Keys};
use crate::install::renew::{DueCertificate, Renewal};
use crate::plan::{Plan, renew};

/// The plan that renews these names, with `due` on node1.
fn planned(names: &[CertificateName], due: &[(CertificateName, &'static str)]) -> Plan {
    planned_for(&cluster(), names, due)
}

fn planned_for(cluster: &Cluster, names: &[CertificateName], due: &[(CertificateName, &'static str)]) -> Plan {
    let keys = Keys::prepare(cluster, &Forgetful).expect("keys can be made");
    let due = due.iter().map(|(name, path)| DueCertificate { name: *name, path, digest: Digest::of(b"old") }).collect();
    let renewal = Renewal {
        cluster,
        keys: &keys,
        names: &names.iter().copied().collect::<BTreeSet<_>>(),
        due: &BTreeMap::from([("node1".to_owned(), due)]),
        kubelets: &BTreeMap::from([("node1".to_owned(), keys.kubelet("node1").expect("it is signed"))]),
        stamp: "2026-11-25-21-56-18",
    };
    let kubeconfig = names
        .contains(&CertificateName::Operator)
        .then(|| ("kubeconfig".into(), SecretString::from("hush".to_owned())));
    let plan = renew(&renewal, kubeconfig).expect("a plan can be made");
    let text = render(&plan);
    for pair in [&keys.kubernetes_ca, &keys.operator, &renewal.kubelets["node1"]] {
        let secret = pair.key.expose_secret().lines().nth(1).expect("a key has lines").to_owned();
        assert!(!text.contains(&secret) && !format!("{plan:?}").contains(&secret));
    }
    plan
}

#[test]
fn everything_is_renewed_in_an_order_in_which_nothing_waits_for_what_has_run_out() {
    let due = [
        (CertificateName::Apiserver, "/etc/kubernetes/pki/apiserver.crt"),
        (CertificateName::AdminConf, "/etc/kubernetes/admin.conf"),
        (CertificateName::Kubelet, "/var/lib/kubelet/pki/kubelet-client-current.pem"),
        (CertificateName::KubeletServing, "/var/lib/kubelet/pki/kubelet.crt"),
    ];
    insta::assert_snapshot!(render(&planned(&CertificateName::ALL, &due)), @"
    Plan for cluster sample: 7 stages, 18 steps on 5 hosts

    1. Install the certificates of etcd [etcd-files]
       node1, node2, node3
         Install the certificate of etcd [renew/etcd-files]
           - file /etc/ssl/etcd/ssl/member.pem
           - file /etc/ssl/etcd/ssl/member-key.pem

    2. Restart etcd [etcd] (after etcd-files; one host at a time)
       node1, node2, node3
         Restart etcd [renew/etcd]
           - Restart etcd if it started before its certificate was written
           - Wait until every etcd member is healthy

    3. Renew the certificate of the registry [registry]
       node5
         Renew the certificate of the registry [renew/registry]
           - file /etc/registry/ssl/registry.crt
           - file /etc/registry/ssl/registry.key
           - Restart registry if it started before its certificate was written
           - Wait until the registry listens on port 443
           - Restart registry-pull if it started before its certificate was written
           - Wait until the registry listens on port 5002

    4. Renew the certificates of kubelets [kubelets]
       node1
         Renew the certificates of the kubelet [renew/kubelet]
           - file /var/lib/kubelet/pki/kubelet-client-kk-2026-11-25-21-56-18.pem
           - link /var/lib/kubelet/pki/kubelet-client-current.pem to /var/lib/kubelet/pki/kubelet-client-kk-2026-11-25-21-56-18.pem
           - Point kubelet.conf to the kubelet's certificate
           - Restart kubelet if it started before its certificate was installed
           - Renew the kubelet's serving certificate
       node2, node3, node4
         Renew the certificates of the kubelet [renew/kubelet]
           - Restart kubelet if it started before its certificate was installed

    5. Renew the control planes [control-planes] (after etcd, kubelets; one host at a time)
       node1
         Renew the certificates of the control plane [renew/control-plane]
           - file /etc/kubernetes/pki/apiserver-etcd-client.crt
           - file /etc/kubernetes/pki/apiserver-etcd-client.key
           - Renew apiserver
           - Renew admin.conf
         Restart the control plane [renew/restart]
           - Restart kube-apiserver if it started before its certificates were written
           - Wait until the API server uses its new certificate
           - Restart kube-controller-manager if it started before its certificates were written
           - Restart kube-scheduler if it started before its certificates were written
       node2, node3
         Renew the certificates of the control plane [renew/control-plane]
           - file /etc/kubernetes/pki/apiserver-etcd-client.crt
           - file /etc/kubernetes/pki/apiserver-etcd-client.key
         Restart the control plane [renew/restart]
           - Restart kube-apiserver if it started before its certificates were written
           - Wait until the API server uses its new certificate
           - Restart kube-controller-manager if it started before its certificates were written
           - Restart kube-scheduler if it started before its certificates were written

    6. Write the kubeconfig [kubeconfig]
       this machine
         Write kubeconfig

    7. Wait for the cluster [ready] (after control-planes, kubelets)
       node1
         Wait for the cluster [renew/ready]
           - Wait until 4 nodes are ready
    ");
}

#[test]
fn what_is_not_named_is_left_alone() {
    insta::assert_snapshot!(render(&planned(&[CertificateName::Registry], &[])), @"
    Plan for cluster sample: 1 stages, 1 steps on 1 hosts

    1. Renew the certificate of the registry [registry]
       node5
         Renew the certificate of the registry [renew/registry]
           - file /etc/registry/ssl/registry.crt
           - file /etc/registry/ssl/registry.key
           - Restart registry if it started before its certificate was written
           - Wait until the registry listens on port 443
           - Restart registry-pull if it started before its certificate was written
           - Wait until the registry listens on port 5002
    ");
    insta::assert_snapshot!(render(&planned(&[CertificateName::Operator], &[])), @"
    Plan for cluster sample: 1 stages, 0 steps on 0 hosts

    1. Write the kubeconfig [kubeconfig]
       this machine
         Write kubeconfig
    ");
}

#[test]
fn kube_vip_gets_the_new_credentials() {
    let mut cluster = cluster();
    let restarts = |cluster: &Cluster| {
        let due = [(CertificateName::AdminConf, "/etc/kubernetes/admin.conf")];
        render(&planned_for(cluster, &[CertificateName::AdminConf], &due))
            .contains("Restart kube-vip if it started before")
    };
    assert!(!restarts(&cluster));
    cluster.spec.control_plane_endpoint.internal_loadbalancer = LoadBalancer::KubeVip;
    assert!(restarts(&cluster));
}
