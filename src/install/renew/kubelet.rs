//! Renewal of kubelet certificates. A kubelet renews its own certificate while it is valid, but API servers reject an expired one. So the
//! operator signs a new one with the CA key.

use std::time::Duration;

use secrecy::{ExposeSecret, SecretString};

use super::{DueCertificate, Renewal};
use crate::cluster::Host;
use crate::host::Step;
use crate::host::part::{Part, Symlink};
use crate::install::certs::on_hosts::{KUBELET, KUBELET_SERVING, KUBELET_SIGNED};
use crate::install::certs::{CertificateName, Pair};
use crate::install::restart::unit_began;

/// The prefix of files written by kk rather than by the kubelet.
const OURS: &str = "/var/lib/kubelet/pki/kubelet-client-kk-";
const CONF: &str = "/etc/kubernetes/kubelet.conf";

/// Renews the certificates that are due on the node, and makes the kubelet use them.
pub fn renew(renewal: &Renewal, host: &Host) -> Step {
    let due = renewal.due_on(&host.name);
    let mut parts = Vec::new();
    if let Some(pair) = renewal.kubelets.get(&host.name)
        && due.iter().any(|due| due.name == CertificateName::Kubelet)
    {
        parts.extend(client(pair, renewal.stamp));
    }
    parts.push(restart());
    parts.extend(due.iter().filter(|due| due.path == KUBELET_SERVING).map(serving));
    Step::new("renew/kubelet", "Renew the certificates of the kubelet", parts)
}

/// Writes the pair in the kubelet's own layout: key and certificate in one file, and a symlink to the newest.
fn client(pair: &Pair, stamp: &str) -> Vec<Part> {
    let file = format!("{OURS}{stamp}.pem");
    let both = SecretString::from(format!("{}{}", pair.certificate, pair.key.expose_secret()));
    vec![
        Part::secret_file(file.clone(), both),
        Part::Symlink(Symlink { path: KUBELET.into(), target: file }),
        Part::command(
            "Point kubelet.conf to the kubelet's certificate",
            format!("! grep -qE '^ *client-(certificate|key)-data:' {CONF}"),
            format!(
                "sed -i -E 's|^( *)client-certificate-data:.*|\\1client-certificate: {KUBELET}|; \
                 s|^( *)client-key-data:.*|\\1client-key: {KUBELET}|' {CONF}"
            ),
        ),
    ]
}

/// Restarts the kubelet if needed. It already uses a file that it wrote itself, even if the file is newer than its process.
fn restart() -> Part {
    let part = Part::command(
        "Restart kubelet if it started before its certificate was installed",
        format!(
            "{}case $(readlink {KUBELET}) in\n\
             {OURS}*) [ \"$kk_began\" -ge \"$(stat -L -c %Y {KUBELET})\" ] || exit 1 ;;\nesac\n",
            unit_began("kubelet.service")
        ),
        "systemctl reset-failed kubelet.service 2>/dev/null || :\nsystemctl restart kubelet.service",
    );
    part.settling(Duration::from_secs(60))
}

/// The kubelet self-signs a new serving certificate at startup if there is none.
fn serving(due: &DueCertificate) -> Part {
    let part = Part::command(
        "Renew the kubelet's serving certificate",
        // If the cluster signs it (`serverTLSBootstrap`), the kubelet does not replace an old self-signed one.
        format!("{{ [ -e {KUBELET_SIGNED} ] && [ ! -e {KUBELET_SERVING} ]; }} || {{ {}; }}", due.is_replaced()),
        format!("rm -f {KUBELET_SERVING} /var/lib/kubelet/pki/kubelet.key\nsystemctl restart kubelet.service"),
    );
    part.settling(Duration::from_secs(60))
}
