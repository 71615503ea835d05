//! Renewal on control planes: kubeadm renews its certificates and kubeconfigs with the CA key on the host, and the static pods that use
//! them are restarted.

use std::time::Duration;

use super::{DueCertificate, Renewal};
use crate::cluster::{Host, LoadBalancer};
use crate::host::Step;
use crate::host::part::Part;
use crate::install::certs::CertificateName;
use crate::install::certs::on_hosts::{APISERVER, CONTROLLER_MANAGER, CertificateUser, SCHEDULER};
use crate::install::kubernetes::{KUBECTL, KUBERNETES, bind_port, etcd_client};
use crate::install::restart::restart_container;
use crate::install::shell;

/// The CAs that the API server and the controller manager trust, and load at startup.
const TRUSTED: &[&str] =
    &["/etc/kubernetes/pki/ca.crt", "/etc/kubernetes/pki/front-proxy-ca.crt", "/etc/kubernetes/pki/etcd/ca.crt"];

/// Renews the certificates that are due on the host.
pub fn renew(renewal: &Renewal, host: &Host) -> Step {
    let mut parts = Vec::new();
    if renewal.names.contains(&CertificateName::ApiserverEtcdClient) {
        parts.extend(etcd_client(renewal.keys));
    }
    let due = renewal.due_on(&host.name).iter().filter(|due| due.name.is_kubeadms());
    parts.extend(due.map(|due| kubeadm(renewal, host, due)));
    Step::new("renew/control-plane", "Renew the certificates of the control plane", parts)
}

/// Renews one certificate with kubeadm.
fn kubeadm(renewal: &Renewal, host: &Host, due: &DueCertificate) -> Part {
    let values = shell::values(&[
        ("certificate", due.name.as_str()),
        ("node", &host.name),
        ("address", host.internal_ipv4()),
        ("port", &bind_port(renewal.cluster).to_string()),
    ]);
    let script = format!("{values}{}", include_str!("kubeadm.sh"));
    Part::command(format!("Renew {}", due.name), due.is_replaced(), script)
}

/// Makes the static pods use the current certificates, and checks that the API server presents the new one.
pub fn restart(renewal: &Renewal, host: &Host) -> Step {
    let mut parts: Vec<Part> = [(APISERVER, TRUSTED), (CONTROLLER_MANAGER, TRUSTED), (SCHEDULER, &[])]
        .iter()
        .map(|(name, trusted)| {
            let read = KUBERNETES.certificates.iter().filter(|place| place.reader == CertificateUser::Container(name));
            let files: Vec<&str> = read.map(|place| place.path).chain(trusted.iter().copied()).collect();
            restart_container(name, &files)
        })
        .collect();
    parts.insert(1, answers(renewal, host));
    if renewal.cluster.spec.control_plane_endpoint.internal_loadbalancer == LoadBalancer::KubeVip {
        // kube-vip reads the administrator's credentials only at startup.
        parts.push(restart_container("kube-vip", &["/etc/kubernetes/admin.conf"]));
    }
    Step::new("renew/restart", "Restart the control plane", parts)
}

/// Waits until the API server presents exactly this certificate, the only one trusted here. Go's TLS accepts a certificate that is itself
/// in the trust pool.
fn answers(renewal: &Renewal, host: &Host) -> Part {
    let ask = format!(
        "--server https://{}:{} --certificate-authority /etc/kubernetes/pki/apiserver.crt get --raw /readyz",
        host.internal_ipv4(),
        bind_port(renewal.cluster)
    );
    let part = Part::command(
        "Wait until the API server uses its new certificate",
        // The administrator's certificate may not have been renewed, so fall back to an anonymous request. kubectl then requires a user
        // name, which API servers ignore.
        format!(
            "{KUBECTL} {ask} >/dev/null 2>&1 || \
             kubectl --kubeconfig /dev/null --request-timeout 10s --username nobody --password nobody {ask} >/dev/null 2>&1"
        ),
        ":",
    );
    part.settling(Duration::from_secs(300))
}
