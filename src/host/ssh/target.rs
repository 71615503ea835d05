//! SSH targets, and the state that all sessions of a site share: the operator's keys and the jump host connections.

use std::net::IpAddr;
use std::path::{Path, PathBuf};
use std::time::Duration;

use secrecy::SecretString;

use super::jumps::Jumps;
use crate::cluster::Host;

/// The SSH connection settings of a host.
#[derive(Clone, Debug)]
pub struct SshTarget {
    /// The name in the cluster file, used in all messages.
    pub name: String,
    /// Name or address.
    pub address: String,
    pub port: u16,
    /// The host's internal address within the site.
    pub internal: Option<IpAddr>,
    /// Anyone but root needs sudo.
    pub user: String,
    /// For the login and for sudo.
    pub password: Option<SecretString>,
    /// A private key in OpenSSH's or one of the PEM formats.
    pub private_key: Option<SecretString>,
    /// A file with a private key.
    pub private_key_path: Option<PathBuf>,
    pub private_key_passphrase: Option<SecretString>,
    /// Private key files from `~/.ssh/config`. Those that exist and are readable are tried.
    pub identity_files: Vec<PathBuf>,
    /// The jump hosts in order, starting from this machine. They have no `via` of their own.
    pub via: Vec<SshTarget>,
    /// Timeout for connecting, and separately for logging in.
    pub timeout: Duration,
}

impl Default for SshTarget {
    /// No host: port 22, user root, 30 s timeout.
    fn default() -> Self {
        Self::of(&Host::default(), None)
    }
}

impl SshTarget {
    /// Builds a target from the cluster file alone. `~/` in the key path expands to `home`.
    pub fn of(host: &Host, home: Option<&Path>) -> Self {
        Self {
            name: host.name.clone(),
            address: match host.address.is_empty() {
                true => host.internal_ipv4().to_string(),
                false => host.address.clone(),
            },
            port: host.port.unwrap_or(22),
            internal: host.internal_ipv4().parse().ok(),
            user: host.user.clone().unwrap_or_else(|| "root".into()),
            password: host.password.clone(),
            private_key: host.private_key.clone(),
            private_key_path: host.private_key_path.as_deref().filter(|path| !path.is_empty()).map(|path| {
                match (path.strip_prefix("~/"), home) {
                    (Some(rest), Some(home)) => home.join(rest),
                    _ => PathBuf::from(path),
                }
            }),
            private_key_passphrase: host.private_key_passphrase.clone(),
            identity_files: Vec::new(),
            via: Vec::new(),
            timeout: Duration::from_secs(host.timeout.max(1)),
        }
    }

    /// Formats the address and port: `10.0.0.1:22`, `[fd00::1]:22`.
    pub fn endpoint(&self) -> String {
        match self.address.contains(':') {
            true => format!("[{}]:{}", self.address, self.port),
            false => format!("{}:{}", self.address, self.port),
        }
    }

    /// Formats the address, port and jump hosts: `10.0.0.1:22 through bastion`.
    pub fn endpoint_and_way(&self) -> String {
        match self.via.is_empty() {
            true => self.endpoint(),
            false => format!("{} through {}", self.endpoint(), self.way()),
        }
    }

    /// The names of the jump hosts: `outer, inner`.
    pub(super) fn way(&self) -> String {
        self.via.iter().map(|hop| hop.name.as_str()).collect::<Vec<_>>().join(", ")
    }
}

/// The credentials from the operator's machine.
#[derive(Clone, Copy, Debug)]
pub(super) struct LocalKeys<'a> {
    /// Socket of an SSH agent.
    pub agent: Option<&'a Path>,
    /// Private keys for hosts that name neither a key nor a password.
    pub default_keys: &'a [PathBuf],
}

/// The operator's credentials and the state that sessions share. Clones share it too.
#[derive(Clone, Debug, Default)]
pub struct SshOptions {
    /// Socket of an SSH agent.
    pub agent: Option<PathBuf>,
    /// Private keys for hosts that name neither a key nor a password; those that exist are tried in this order.
    pub default_keys: Vec<PathBuf>,
    /// The connections to jump hosts.
    pub jumps: Jumps,
}

impl SshOptions {
    /// Uses the defaults of OpenSSH's client: `SSH_AUTH_SOCK` and the usual key files in `~/.ssh`.
    pub fn from_env() -> Self {
        let home = std::env::home_dir();
        Self {
            agent: std::env::var_os("SSH_AUTH_SOCK").filter(|socket| !socket.is_empty()).map(PathBuf::from),
            default_keys: home
                .iter()
                .flat_map(|home| ["id_ed25519", "id_ecdsa", "id_rsa"].map(|name| home.join(".ssh").join(name)))
                .collect(),
            jumps: Jumps::default(),
        }
    }

    /// Returns the credentials for logins.
    pub(super) fn lent(&self) -> LocalKeys<'_> {
        LocalKeys { agent: self.agent.as_deref(), default_keys: &self.default_keys }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_host_of_a_cluster_file() {
        let host = Host {
            name: "node1".into(),
            internal_address: "10.0.0.1,fd00::1".into(),
            private_key_path: Some("~/.ssh/id".into()),
            timeout: 0,
            ..Host::default()
        };
        let target = SshTarget::of(&host, Some(Path::new("/home/ann")));
        assert_eq!(target.address, "10.0.0.1");
        assert_eq!(target.endpoint(), "10.0.0.1:22");
        assert_eq!(target.internal, Some(IpAddr::from([10, 0, 0, 1])));
        assert_eq!(target.private_key_path, Some(PathBuf::from("/home/ann/.ssh/id")));
        assert_eq!(target.timeout, Duration::from_secs(1));
    }
}
