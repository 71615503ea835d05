//! How a registry is reached.

use std::net::IpAddr;
use std::path::PathBuf;
use std::time::Duration;

use secrecy::SecretString;

use super::egress::Egress;
use super::tls::Identity;
use crate::pace::LeastRate;

/// How a registry is reached: name, TLS, credentials. One of these is one client.
#[derive(Clone, Debug, Default)]
pub struct RegistryAccess {
    /// `host` or `host:port`, as in references.
    pub host: String,
    /// Connects here instead of asking DNS for `host`; inside the gap the operator's machine may not resolve it.
    pub address: Option<IpAddr>,
    /// Connects to this Unix socket instead of any address; the registry is behind it.
    pub socket: Option<PathBuf>,
    /// Speak HTTP without TLS.
    pub plain_http: bool,
    /// Do not check the certificate. Only where the user said so in as many words.
    pub skip_tls_verify: bool,
    /// PEM of the CA that signed the registry's certificate, where it is a private one.
    pub ca_pem: Option<String>,
    /// For a registry that asks clients for a certificate.
    pub identity: Option<Identity>,
    pub username: Option<String>,
    pub password: Option<SecretString>,
    /// Which other hosts the registry may lead to, and whether the environment's proxies apply.
    pub egress: Egress,
    pub patience: Patience,
}

/// How long a registry is waited for, and how often it is asked again.
#[derive(Clone, Copy, Debug)]
pub struct Patience {
    /// For a TCP connection and its TLS handshake.
    pub connect: Duration,
    /// For an answer to begin, and for the next `least` bytes of what is sent or received.
    pub silence: Duration,
    /// Bytes that must move in `silence`: a registry that is slower is given up.
    pub least: u64,
    /// After the last byte of an upload: the registry checks the digest and moves the blob to its store.
    pub commit: Duration,
    /// How often a call is made in all, while what fails may pass.
    pub attempts: u32,
    /// Before the second attempt; doubled before each further one.
    pub first_pause: Duration,
}

impl Default for Patience {
    fn default() -> Self {
        Self {
            connect: Duration::from_secs(10),
            silence: LeastRate::WINDOW,
            least: LeastRate::BYTES,
            commit: Duration::from_secs(600),
            attempts: crate::retry::ATTEMPTS,
            first_pause: Duration::from_millis(500),
        }
    }
}

impl Patience {
    /// What must move in either direction.
    pub fn rate(&self) -> LeastRate {
        LeastRate { bytes: self.least, window: self.silence }
    }
}
