//! Connection settings for a registry.

use std::net::IpAddr;
use std::path::PathBuf;
use std::time::Duration;

use secrecy::SecretString;

use super::egress::Egress;
use super::tls::Identity;
use crate::pace::LeastRate;

/// The connection settings of one registry client: host, TLS and credentials.
#[derive(Clone, Debug, Default)]
pub struct RegistryAccess {
    /// `host` or `host:port`, as in references.
    pub host: String,
    /// Connect to this address instead of resolving `host`. Inside the air gap, the operator's machine may be unable to resolve it.
    pub address: Option<IpAddr>,
    /// Connect to the registry through this Unix socket instead of TCP.
    pub socket: Option<PathBuf>,
    /// Use HTTP without TLS.
    pub plain_http: bool,
    /// Skip certificate verification. Set only on the user's explicit request.
    pub skip_tls_verify: bool,
    /// The PEM of the CA that signed the registry's certificate, if the CA is private.
    pub ca_pem: Option<String>,
    /// The client certificate, if the registry requires one.
    pub identity: Option<Identity>,
    pub username: Option<String>,
    pub password: Option<SecretString>,
    /// Which other hosts the registry may redirect to, and whether the environment's proxies apply.
    pub egress: Egress,
    pub patience: Patience,
}

/// Timeouts and retry settings for a registry.
#[derive(Clone, Copy, Debug)]
pub struct Patience {
    /// Timeout for the TCP connection and its TLS handshake.
    pub connect: Duration,
    /// Timeout for a response to start, and for each further `least` bytes sent or received.
    pub silence: Duration,
    /// The minimum number of bytes per `silence` period. Slower transfers are aborted.
    pub least: u64,
    /// Timeout after the last byte of an upload, while the registry verifies the digest and stores the blob.
    pub commit: Duration,
    /// The total number of attempts for a call that fails with transient errors.
    pub attempts: u32,
    /// The delay before the second attempt; doubled for each further attempt.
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
    /// Returns the minimum transfer rate in either direction.
    pub fn rate(&self) -> LeastRate {
        LeastRate { bytes: self.least, window: self.silence }
    }
}
