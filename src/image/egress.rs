//! Controls where a registry client may connect, and which hosts see the registry's credentials.
//!
//! Registries often point to other URLs: their token server, their blob store, an upload location. Every request passes [`super::gate`]
//! before a connection is made.

use std::fmt;
use std::net::IpAddr;
use std::sync::Arc;

use reqwest::Url;

/// The hosts that may be contacted if a registry points to them.
#[derive(Clone, Debug)]
pub enum Egress {
    /// Inside the air gap: only the registry and these hosts. Proxies from the environment are not used.
    Inside {
        allowed: Vec<AllowedHost>,
        /// How the user can allow another host, for messages: "with --allow-host", "in spec.…".
        setting: String,
    },
    /// On the connected side: any host, using the proxies from the environment. `trusted` lists the hosts that the user declares as the
    /// registry's own.
    Connected { trusted: Vec<AllowedHost> },
}

impl Default for Egress {
    fn default() -> Self {
        Self::Inside { allowed: Vec::new(), setting: String::new() }
    }
}

impl Egress {
    /// The connected side, with no additional trusted hosts.
    pub fn connected() -> Self {
        Self::Connected { trusted: Vec::new() }
    }

    pub fn is_connected(&self) -> bool {
        matches!(self, Self::Connected { .. })
    }

    /// Returns the hosts that the user listed, with any fixed addresses.
    pub fn hosts(&self) -> &[AllowedHost] {
        match self {
            Self::Inside { allowed, .. } => allowed,
            Self::Connected { trusted } => trusted,
        }
    }
}

/// A host that a registry may point to, on any port.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AllowedHost {
    /// A name, or an address.
    pub name: String,
    /// A fixed address for the name, which bypasses DNS.
    pub address: Option<IpAddr>,
}

impl AllowedHost {
    /// A host without a fixed address.
    pub fn named(name: impl Into<String>) -> Self {
        Self { name: name.into(), address: None }
    }

    /// Returns the host as the HTTP library writes it in URLs.
    fn spelled(&self) -> Option<String> {
        let name = match self.name.parse() {
            Ok(IpAddr::V6(address)) => format!("[{address}]"),
            _ => self.name.clone(),
        };
        Url::parse(&format!("http://{name}/")).ok()?.host_str().map(str::to_owned)
    }
}

/// The additional hosts of a registry, as the HTTP library writes them in URLs.
#[derive(Clone, Debug)]
pub(super) struct RegistryHosts(Arc<[String]>);

impl RegistryHosts {
    /// Skips invalid host names.
    pub fn new(allowed: &[AllowedHost]) -> Self {
        Self(allowed.iter().filter_map(AllowedHost::spelled).collect())
    }

    /// Whether `registry` may point to `url`. Allows its own host, other hosts in its domain, and these hosts, on any port.
    pub fn may_lead(&self, registry: &Url, url: &Url) -> bool {
        let (Some(own), Some(host)) = (registry.host_str(), url.host_str()) else { return false };
        own == host || of_one_domain(own, host) || self.0.iter().any(|known| known == host)
    }
}

/// Whether a host is in the registry's domain, as `auth.corp.example` is for `registry.corp.example`.
fn of_one_domain(registry: &str, host: &str) -> bool {
    let Some((_, domain)) = registry.split_once('.').filter(|_| registry.parse::<IpAddr>().is_err()) else {
        return false;
    };
    // Domains under a public suffix such as `co.uk` have different owners.
    let labels: Vec<&str> = domain.rsplit('.').collect();
    let least =
        if matches!(labels.as_slice(), [top, second, ..] if top.len() == 2 && second.len() <= 3) { 3 } else { 2 };
    labels.len() >= least && host.strip_suffix(domain).is_some_and(|rest| rest.is_empty() || rest.ends_with('.'))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_registry_may_lead_to_its_own_domain() {
        for (registry, host, may) in [
            ("registry.corp.example", "auth.corp.example", true),
            ("registry.corp.example", "corp.example", true),
            ("registry-1.docker.io", "auth.docker.io", true),
            ("hub.kubekey.local", "token.sso.kubekey.local", true),
            ("registry.corp.example", "corp.example.evil.example", false),
            ("registry.corp.example", "evilcorp.example", false),
            ("corp.example", "evil.example", false),
            ("corp.co.uk", "evil.co.uk", false),
            ("registry.corp.co.uk", "auth.corp.co.uk", true),
            ("192.0.2.10", "198.51.2.10", false),
            ("registry", "auth", false),
        ] {
            let url = |host: &str| Url::parse(&format!("https://{host}/")).unwrap();
            assert_eq!(RegistryHosts::new(&[]).may_lead(&url(registry), &url(host)), may, "{registry} to {host}");
        }
    }
}

/// Why a URL that a registry pointed to is blocked.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Barred {
    /// The user has not allowed this host. `setting` says how to allow it, and may be empty.
    Host { setting: String },
    /// The registry is behind a jump host, and the tunnel leads only to the registry.
    Jump,
    /// The user name and password would be sent without TLS.
    PlainPassword,
}

impl fmt::Display for Barred {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Host { setting } if setting.is_empty() => {
                formatter.write_str("kk does not connect to it inside the air gap")
            }
            Self::Host { setting } => {
                write!(formatter, "if that host belongs to the registry, allow it {setting}")
            }
            Self::Jump => formatter.write_str("through the jump host only the registry itself can be reached"),
            Self::PlainPassword => formatter.write_str("it would get the password over plain HTTP"),
        }
    }
}
