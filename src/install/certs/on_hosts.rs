//! The paths of certificates on hosts, and the services that use them.

use super::CertificateName;

/// A certificate file on hosts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CertificatePath {
    pub path: &'static str,
    /// The display name; CAs are named as in the site directory.
    pub name: &'static str,
    /// `None` if the certificate is not renewed.
    pub renewable: Option<CertificateName>,
    pub reader: CertificateUser,
}

/// The process that loads a certificate file at startup.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CertificateUser {
    /// No process caches the file: it is read on each use, or its owner rotates it.
    Nobody,
    /// A systemd unit.
    Unit(&'static str),
    /// A container of a static pod.
    Container(&'static str),
}

/// The kubelet's client certificate: a symlink to the newest of several files, each with a certificate and key.
pub const KUBELET: &str = "/var/lib/kubelet/pki/kubelet-client-current.pem";
/// The serving certificate that the kubelet self-signs if it is missing.
pub const KUBELET_SERVING: &str = "/var/lib/kubelet/pki/kubelet.crt";
/// The kubelet's serving certificate signed by the cluster, if `serverTLSBootstrap` is enabled.
pub const KUBELET_SIGNED: &str = "/var/lib/kubelet/pki/kubelet-server-current.pem";

pub const APISERVER: &str = "kube-apiserver";
pub const CONTROLLER_MANAGER: &str = "kube-controller-manager";
pub const SCHEDULER: &str = "kube-scheduler";

impl CertificatePath {
    /// A certificate that can be renewed.
    pub const fn of(name: CertificateName, path: &'static str, reader: CertificateUser) -> Self {
        Self { path, name: name.as_str(), renewable: Some(name), reader }
    }

    /// A CA certificate, which its users read again on each use.
    pub const fn authority(name: &'static str, path: &'static str) -> Self {
        Self { path, name, renewable: None, reader: CertificateUser::Nobody }
    }
}
