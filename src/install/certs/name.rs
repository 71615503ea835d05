//! The names of a site's certificates, as used in command arguments and tables.

use std::fmt;
use std::str::FromStr;

/// A renewable certificate. CAs are not included: replacing one means reissuing everything, which [`super::rotation`] does.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum CertificateName {
    /// The serving certificate of the API servers.
    Apiserver,
    ApiserverKubeletClient,
    ApiserverEtcdClient,
    FrontProxyClient,
    AdminConf,
    SuperAdminConf,
    ControllerManagerConf,
    SchedulerConf,
    /// The kubelets' client certificate for the API servers.
    Kubelet,
    /// The kubelets' serving certificate.
    KubeletServing,
    /// The peer and serving certificate of etcd members.
    Etcd,
    Registry,
    /// The certificate in the operator's kubeconfig.
    Operator,
}

impl CertificateName {
    pub const ALL: [Self; 13] = [
        Self::Apiserver,
        Self::ApiserverKubeletClient,
        Self::ApiserverEtcdClient,
        Self::FrontProxyClient,
        Self::AdminConf,
        Self::SuperAdminConf,
        Self::ControllerManagerConf,
        Self::SchedulerConf,
        Self::Kubelet,
        Self::KubeletServing,
        Self::Etcd,
        Self::Registry,
        Self::Operator,
    ];

    /// Returns the name; certificates issued by kubeadm use kubeadm's names.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Apiserver => "apiserver",
            Self::ApiserverKubeletClient => "apiserver-kubelet-client",
            Self::ApiserverEtcdClient => "apiserver-etcd-client",
            Self::FrontProxyClient => "front-proxy-client",
            Self::AdminConf => "admin.conf",
            Self::SuperAdminConf => "super-admin.conf",
            Self::ControllerManagerConf => "controller-manager.conf",
            Self::SchedulerConf => "scheduler.conf",
            Self::Kubelet => "kubelet",
            Self::KubeletServing => "kubelet-serving",
            Self::Etcd => "etcd",
            Self::Registry => "registry",
            Self::Operator => "operator",
        }
    }

    /// Whether kubeadm issues it, using the CA key on the control planes.
    pub fn is_kubeadms(self) -> bool {
        matches!(
            self,
            Self::Apiserver
                | Self::ApiserverKubeletClient
                | Self::FrontProxyClient
                | Self::AdminConf
                | Self::SuperAdminConf
                | Self::ControllerManagerConf
                | Self::SchedulerConf
        )
    }

    /// Whether it is issued on the operator's machine and stored in the site directory.
    pub fn is_kept(self) -> bool {
        matches!(self, Self::ApiserverEtcdClient | Self::Etcd | Self::Registry | Self::Operator)
    }
}

impl fmt::Display for CertificateName {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(self.as_str())
    }
}

impl FromStr for CertificateName {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let found = Self::ALL.into_iter().find(|name| name.as_str() == text);
        found.ok_or_else(|| match text.ends_with("-ca") {
            true => "it is a CA: replace it with kk certs rotate-ca, which also replaces the certificates that it \
                     signed"
                .into(),
            false => format!("it is one of {}", Self::ALL.map(Self::as_str).join(", ")),
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_are_read_as_they_are_written() {
        for name in CertificateName::ALL {
            assert_eq!(name.to_string().parse(), Ok(name));
        }
        assert!("kubernetes-ca".parse::<CertificateName>().unwrap_err().contains("rotate-ca"));
        assert!("api".parse::<CertificateName>().unwrap_err().contains("apiserver, "));
    }
}
