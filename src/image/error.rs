//! Registry errors.

use std::error::Error;
use std::fmt;

use crate::digest::Digest;
use crate::pace::TooSlow;
use crate::printable;
use crate::quantity;

use super::egress::Barred;
use super::manifest::DocumentError;
use super::tls::TlsError;

/// The operation that failed, for messages.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct FailedAction {
    /// The registry host, as written in image references.
    pub host: String,
    /// The repository; empty for requests to the registry as a whole.
    pub repository: String,
    /// "reading manifest v1.2", "uploading blob sha256:…".
    pub action: String,
    /// Host and port of the proxy used for the registry.
    pub proxy: Option<String>,
}

impl fmt::Display for FailedAction {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.repository.is_empty() {
            write!(formatter, "{}", self.action)
        } else {
            write!(formatter, "{} of {}", self.action, self.repository)
        }?;
        match &self.proxy {
            Some(proxy) => write!(formatter, ", through the proxy {proxy}"),
            None => Ok(()),
        }
    }
}

/// The reason that the registry gave (distribution specification, "Error Codes"). Both fields may be empty.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RegistryReason {
    /// `MANIFEST_UNKNOWN`, `DENIED`, …
    pub code: String,
    /// The registry's message, truncated.
    pub message: String,
}

impl fmt::Display for RegistryReason {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match (self.code.is_empty(), self.message.is_empty()) {
            (true, true) => Ok(()),
            (false, true) => write!(formatter, ": {}", self.code),
            (true, false) => write!(formatter, ": {}", self.message),
            (false, false) => write!(formatter, ": {}: {}", self.code, self.message),
        }
    }
}

/// The problem with a registry's certificate, as far as it can be determined.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CertificateProblem {
    /// Signed by an untrusted CA.
    UnknownIssuer,
    /// Issued for other names.
    OtherName,
    /// Outside its validity period, or a clock is wrong.
    Expired,
    /// The server does not speak TLS, usually because it speaks plain HTTP.
    NotTls,
    /// The server requires a client certificate, which was missing or rejected.
    Client,
    Other,
}

impl fmt::Display for CertificateProblem {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(match self {
            Self::UnknownIssuer => "its certificate is not signed by a trusted CA",
            Self::OtherName => "its certificate is made for another name",
            Self::Expired => "its certificate is not valid at this time; check the clocks on both sides too",
            Self::NotTls => "it does not answer in TLS; it may speak plain HTTP only",
            Self::Client => "it accepts only clients with a certificate that it trusts",
            Self::Other => "the TLS handshake failed",
        })
    }
}

/// A failed registry operation. Never contains credentials or the query of a URL.
#[derive(Debug, thiserror::Error)]
pub enum RegistryError {
    /// The registry's name or address cannot be used.
    #[error("\"{host}\" cannot be used as a registry: {reason}")]
    Address { host: String, reason: String },

    /// The TLS trust settings could not be set up.
    #[error("TLS for registry {host} could not be set up")]
    TlsSetup {
        host: String,
        #[source]
        source: TlsError,
    },

    /// Harbor accepts images only into existing projects, and this account may not create one.
    #[error("Harbor {host} has no project {project}, and this account may not create it")]
    NoProject {
        host: String,
        project: String,
        #[source]
        source: Box<RegistryError>,
    },

    /// No connection: DNS, routing, a closed port.
    #[error("cannot connect to registry {} ({subject})", subject.host)]
    Connect {
        subject: Box<FailedAction>,
        #[source]
        source: Box<dyn Error + Send + Sync>,
    },

    /// The TLS handshake failed.
    #[error("cannot trust registry {host}: {problem}")]
    Certificate {
        host: String,
        problem: CertificateProblem,
        #[source]
        source: Box<dyn Error + Send + Sync>,
    },

    /// The registry sent nothing for too long.
    #[error("registry {} did not answer for {seconds} s ({subject})", subject.host)]
    Timeout { subject: Box<FailedAction>, seconds: u64 },

    /// The transfer was too slow.
    #[error("registry {} is too slow ({subject}): {slow}", subject.host)]
    Slow { subject: Box<FailedAction>, slow: TooSlow },

    /// The registry pointed to a URL that must not be contacted, or not with the credentials.
    #[error("registry {} named another address, at host {named}, and kk did not connect to it ({subject}): {barred}", subject.host)]
    Barred { subject: Box<FailedAction>, named: String, barred: Box<Barred> },

    /// The connection broke during the transfer.
    #[error("the connection to registry {} broke ({subject})", subject.host)]
    Transport {
        subject: Box<FailedAction>,
        #[source]
        source: Box<dyn Error + Send + Sync>,
    },

    /// 401: credentials are missing or wrong.
    #[error("registry {} {} ({subject}){said}", subject.host, if *credentials { "refuses the user name and password" } else { "requires credentials" })]
    Unauthorized { subject: Box<FailedAction>, credentials: bool, said: Box<RegistryReason> },

    /// 403: the credentials are valid but lack permission.
    #[error("registry {} does not allow this ({subject}){said}", subject.host)]
    Forbidden { subject: Box<FailedAction>, said: Box<RegistryReason> },

    /// 404: no such repository, manifest or blob.
    #[error("registry {} does not have it ({subject}){said}", subject.host)]
    NotFound { subject: Box<FailedAction>, said: Box<RegistryReason> },

    /// 429, and waiting did not help.
    #[error("registry {} limits the request rate ({subject}){said}", subject.host)]
    TooManyRequests { subject: Box<FailedAction>, said: Box<RegistryReason> },

    /// 5xx, and retries did not help.
    #[error("registry {} failed with HTTP {status} ({subject}){said}", subject.host)]
    Server { subject: Box<FailedAction>, status: u16, said: Box<RegistryReason> },

    /// 413: a proxy in front of the registry rejects uploads of this size.
    #[error(
        "registry {} refuses requests of this size ({}): a proxy in front of it limits them (nginx: client_max_body_size 0)",
        subject.host, quantity::bytes(*size)
    )]
    TooLarge { subject: Box<FailedAction>, size: u64 },

    /// Any other status.
    #[error("registry {} refused with HTTP {status} ({subject}){said}", subject.host)]
    Refused { subject: Box<FailedAction>, status: u16, said: Box<RegistryReason> },

    /// A response that violates the distribution specification.
    #[error("registry {} gave an answer that cannot be used ({subject}): {reason}", subject.host)]
    Protocol { subject: Box<FailedAction>, reason: String },

    /// A manifest or index that cannot be parsed.
    #[error("the manifest of {image} cannot be read")]
    Manifest {
        image: String,
        #[source]
        source: DocumentError,
    },

    /// The image is not available for every requested architecture.
    #[error("{image} is not there for {}; it is there for {}", missing.join(", "), if available.is_empty() { "no platform".to_string() } else { available.join(", ") })]
    MissingPlatform { image: String, missing: Vec<String>, available: Vec<String> },

    /// Content that does not match its digest.
    #[error("registry {} sent wrong data ({subject}): expected {expected}, got {found}", subject.host)]
    Digest { subject: Box<FailedAction>, expected: Digest, found: Digest },

    /// The content to push could not be read locally.
    #[error("blob {digest} of {image} could not be read")]
    Source {
        image: String,
        digest: Digest,
        #[source]
        source: std::io::Error,
    },

    /// The registry rejects an index with missing platforms, and the image is referenced by the digest of that index.
    #[error(
        "registry {host} rejects an incomplete index: that of {image} also names {}, and an image that is named by \
         digest cannot be reduced{said}",
        few(lacking)
    )]
    SparseIndex {
        host: String,
        image: String,
        /// The entries of the index that are not available here.
        lacking: Vec<String>,
        said: Box<RegistryReason>,
    },
}

/// Whether the response is invalid HTTP, such as a header with control characters. A retry would get the same.
pub fn is_no_http(error: &(dyn Error + 'static)) -> bool {
    let mut cause = Some(error);
    while let Some(error) = cause {
        if error.downcast_ref::<hyper::Error>().is_some_and(hyper::Error::is_parse) {
            return true;
        }
        cause = error.source();
    }
    false
}

/// Lists the first few names and counts the rest.
pub fn few(names: &[String]) -> String {
    const FEW: usize = 5;
    match names.len().checked_sub(FEW) {
        None | Some(0 | 1) => names.join(", "),
        Some(more) => format!("{} and {more} more", names[..FEW].join(", ")),
    }
}

impl RegistryError {
    /// Whether the error concerns one image rather than the registry, so that other images can still be pushed.
    pub fn is_of_image(&self) -> bool {
        match self {
            Self::SparseIndex { .. }
            | Self::Manifest { .. }
            | Self::Digest { .. }
            | Self::Forbidden { .. }
            | Self::TooLarge { .. } => true,
            Self::Refused { .. } => !self.is_transient(),
            _ => false,
        }
    }

    pub fn is_not_found(&self) -> bool {
        matches!(self, Self::NotFound { .. })
    }

    pub fn is_unauthorized(&self) -> bool {
        matches!(self, Self::Unauthorized { .. })
    }

    /// Describes a failure of the whole registry, the same for all its images. Returns `None` if the error concerns one item.
    pub fn of_registry(&self) -> Option<String> {
        match self {
            Self::Unauthorized { subject, credentials: true, .. } => {
                Some(format!("registry {} refuses the user name and password", subject.host))
            }
            Self::Unauthorized { subject, .. } => Some(format!("registry {} requires credentials", subject.host)),
            Self::Connect { subject, source } => {
                let proxy = subject.proxy.as_ref().map(|proxy| format!(" through the proxy {proxy}"));
                let (proxy, why) = (proxy.unwrap_or_default(), printable::chain(source.as_ref()));
                Some(format!("cannot connect to registry {}{proxy}: {why}", subject.host))
            }
            Self::Timeout { subject, seconds } => {
                Some(format!("registry {} did not answer for {seconds} s", subject.host))
            }
            Self::Certificate { .. } | Self::TlsSetup { .. } | Self::Address { .. } => Some(printable::chain(self)),
            _ => None,
        }
    }

    /// Whether a retry may succeed.
    pub fn is_transient(&self) -> bool {
        match self {
            Self::Connect { .. } | Self::Timeout { .. } | Self::Slow { .. } | Self::Transport { .. } => true,
            Self::TooManyRequests { .. } | Self::Server { .. } => true,
            Self::Refused { status, .. } => *status == 408,
            _ => false,
        }
    }
}
