//! Where certificates are on hosts, and which programs use them.

use super::CertificateName;

/// A file on hosts with a certificate in it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CertificatePath {
    pub path: &'static str,
    /// What it is called; authorities are named as in the site's directory.
    pub name: &'static str,
    /// `None`: it is not renewed.
    pub renewable: Option<CertificateName>,
    pub reader: CertificateUser,
}

/// Who has read a file when it began.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CertificateUser {
    /// Nobody keeps it: it is read again each time, or its bearer replaces it by itself.
    Nobody,
    /// A systemd unit.
    Unit(&'static str),
    /// A container of a static pod.
    Container(&'static str),
}

/// What the kubelet shows to API servers: a link to the newest of several files, each with certificate and key.
pub const KUBELET: &str = "/var/lib/kubelet/pki/kubelet-client-current.pem";
/// What the kubelet signs itself when it is not there.
pub const KUBELET_SERVING: &str = "/var/lib/kubelet/pki/kubelet.crt";
/// What the cluster signed for the kubelet to show, where it is told to (`serverTLSBootstrap`).
pub const KUBELET_SIGNED: &str = "/var/lib/kubelet/pki/kubelet-server-current.pem";

pub const APISERVER: &str = "kube-apiserver";
pub const CONTROLLER_MANAGER: &str = "kube-controller-manager";
pub const SCHEDULER: &str = "kube-scheduler";

impl CertificatePath {
    /// A certificate that can be renewed.
    pub const fn of(name: CertificateName, path: &'static str, reader: CertificateUser) -> Self {
        Self { path, name: name.as_str(), renewable: Some(name), reader }
    }

    /// An authority, which its readers look at again each time.
    pub const fn authority(name: &'static str, path: &'static str) -> Self {
        Self { path, name, renewable: None, reader: CertificateUser::Nobody }
    }
}
