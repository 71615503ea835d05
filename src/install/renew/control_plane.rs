//! Control planes: kubeadm's certificates and kubeconfigs, renewed by kubeadm with the authority's key on the host, and
//! static pods that use them.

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

/// Authorities whom the API server and the controller manager trust, which they read when they begin.
const TRUSTED: &[&str] =
    &["/etc/kubernetes/pki/ca.crt", "/etc/kubernetes/pki/front-proxy-ca.crt", "/etc/kubernetes/pki/etcd/ca.crt"];

/// What is due on the host.
pub fn renew(renewal: &Renewal, host: &Host) -> Step {
    let mut parts = Vec::new();
    if renewal.names.contains(&CertificateName::ApiserverEtcdClient) {
        parts.extend(etcd_client(renewal.keys));
    }
    let due = renewal.due_on(&host.name).iter().filter(|due| due.name.is_kubeadms());
    parts.extend(due.map(|due| kubeadm(renewal, host, due)));
    Step::new("renew/control-plane", "Renew the certificates of the control plane", parts)
}

/// One certificate, renewed by kubeadm.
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

/// The static pods use what is there, and the API server shows it.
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
        // It reads the administrator's credentials once, when it starts.
        parts.push(restart_container("kube-vip", &["/etc/kubernetes/admin.conf"]));
    }
    Step::new("renew/restart", "Restart the control plane", parts)
}

/// The API server answers, with that very certificate: it is the only one that is trusted here. Go's TLS takes a
/// certificate for trusted that is itself among the trusted ones.
fn answers(renewal: &Renewal, host: &Host) -> Part {
    let ask = format!(
        "--server https://{}:{} --certificate-authority /etc/kubernetes/pki/apiserver.crt get --raw /readyz",
        host.internal_ipv4(),
        bind_port(renewal.cluster)
    );
    let part = Part::command(
        "Wait until the API server uses its new certificate",
        // The administrator's own certificate may not be among those that are renewed. Whoever shows none may ask this too;
        // kubectl wants a name then, which API servers pass over.
        format!(
            "{KUBECTL} {ask} >/dev/null 2>&1 || \
             kubectl --kubeconfig /dev/null --request-timeout 10s --username nobody --password nobody {ask} >/dev/null 2>&1"
        ),
        ":",
    );
    part.settling(Duration::from_secs(300))
}
