//! The executor's interface to a host: run a script as root, upload and download. One trait lets the engine run over SSH, a local shell, or
//! simulated hosts for large plans.

use std::io::{Read, Write};
use std::net::IpAddr;
use std::time::{Duration, Instant};

use futures::future::BoxFuture;
use secrecy::zeroize::Zeroize;
use secrecy::{ExposeSecret, SecretBox};
use tokio::io::{AsyncRead, AsyncWrite};

use super::part::script::RecordPaths;
use crate::digest::Digest;
use crate::redact;

/// The proxy variables, separated by spaces. Scripts unset them: a proxy cannot reach the site's hosts and registry, and kubeadm would pass
/// it on to the control plane pods.
pub const PROXIES: &str =
    "http_proxy https_proxy ftp_proxy all_proxy no_proxy HTTP_PROXY HTTPS_PROXY FTP_PROXY ALL_PROXY NO_PROXY";

/// A byte stream to a port.
pub trait PortStream: AsyncRead + AsyncWrite + Unpin + Send {}

impl<T: AsyncRead + AsyncWrite + Unpin + Send> PortStream for T {}

/// A host that scripts can be run on, as root.
pub trait Machine: Send + Sync {
    /// The host's name in the cluster file.
    fn name(&self) -> &str;

    /// Returns the address at which other hosts of the site reach this one, if known.
    fn peer_address(&self) -> Option<IpAddr> {
        None
    }

    /// Connects to a port of the host over the same route as the host connection. Returns `None` if this machine can connect directly.
    fn detour<'a>(&'a self, _port: u16) -> BoxFuture<'a, Result<Option<Box<dyn PortStream>>, MachineError>> {
        Box::pin(async { Ok(None) })
    }

    /// Runs a POSIX shell script as root. The script is sent on the shell's standard input, so it appears in no process list. Its own
    /// standard input is empty, and its locale is C.
    fn run<'a>(&'a self, script: &'a Script) -> BoxFuture<'a, Result<ScriptOutput, MachineError>>;

    /// Runs a script as root and streams its standard output to `output`. If `input` is given, the script reads it and is ended only by the
    /// end of that input, not by a lost connection.
    fn stream<'a>(
        &'a self,
        _script: &'a Script,
        _input: Option<Box<dyn Read + Send>>,
        _output: Box<dyn Write + Send>,
    ) -> BoxFuture<'a, Result<ScriptOutput, MachineError>> {
        let (host, source) = (self.name().to_owned(), std::io::ErrorKind::Unsupported.into());
        Box::pin(async { Err(MachineError::Stream { host, source }) })
    }

    /// Writes `source` to `path` on the host (owner root, mode 0600), replacing any existing file. Fails unless exactly `size` bytes
    /// arrive.
    fn upload<'a>(
        &'a self,
        source: Box<dyn Read + Send>,
        size: u64,
        path: &'a str,
    ) -> BoxFuture<'a, Result<(), MachineError>>;

    /// Returns the directory where uploads wait until root moves them into place, if one is used.
    fn waypoint<'a>(&'a self) -> BoxFuture<'a, Option<&'static str>> {
        Box::pin(async { None })
    }

    /// Streams the file at `path` on the host to `sink` with little buffering, and returns its digest. Fails unless exactly `size` bytes
    /// arrive; the caller must then discard what `sink` received.
    fn download<'a>(
        &'a self,
        path: &'a str,
        size: u64,
        sink: Box<dyn Write + Send>,
    ) -> BoxFuture<'a, Result<Digest, MachineError>>;
}

/// A shell script with its timeout.
#[derive(Debug)]
pub struct Script {
    /// Secret, because scripts contain file contents.
    text: SecretBox<ErasedText>,
    pub timeout: Duration,
}

impl Script {
    pub fn new(text: impl Into<String>, timeout: Duration) -> Self {
        Self { text: SecretBox::new(Box::new(ErasedText(text.into()))), timeout }
    }

    /// Returns the script text. Callers must keep it out of logs and messages.
    pub fn expose(&self) -> &str {
        &self.text.expose_secret().0
    }

    /// Creates a script that calls commands installed by kk, such as kubectl and etcdctl. On some distributions, sudo's search path omits
    /// their directory.
    pub fn calling(text: &str, timeout: Duration) -> Self {
        Self::new(format!("PATH={}\nexport PATH\nunset {PROXIES}\n{text}", RecordPaths::default().path), timeout)
    }
}

/// A string that is zeroed on drop. The string type of `secrecy` shrinks by copying and zeroes byte by byte, which for hundreds of hosts
/// takes longer than building the scripts.
struct ErasedText(String);

impl Zeroize for ErasedText {
    fn zeroize(&mut self) {
        let mut bytes = std::mem::take(&mut self.0).into_bytes();
        bytes.fill(0);
        // Keep the compiler from removing the write of zeros that are never read.
        std::hint::black_box(&bytes);
    }
}

/// Maximum standard output. More is a session error.
pub(super) const LARGEST_STDOUT: usize = 4 << 20;
/// How much of the end of standard error is kept.
pub(super) const KEPT_STDERR: usize = 64 << 10;
/// Maximum standard error, although little of it is kept. More is a session error, which stops a script that writes forever.
pub(super) const LARGEST_STDERR: usize = 16 << 20;

/// The bounded output and exit status of a script.
#[derive(Clone, Debug, Default)]
pub struct ScriptOutput {
    pub status: i32,
    /// At most 4 MiB; more is a session error.
    pub stdout: String,
    /// The last 64 KiB.
    pub stderr: String,
}

impl ScriptOutput {
    /// Maximum number of standard error lines to quote.
    const QUOTED: usize = 40;

    /// Returns the last lines of standard error for errors and journals, with likely secrets redacted.
    pub fn complaint(&self) -> String {
        let lines: Vec<&str> = self.stderr.trim().lines().collect();
        redact::clean(&lines[lines.len().saturating_sub(Self::QUOTED)..].join("\n"))
    }
}

/// An error on a host. Every variant has the host's name.
#[derive(Debug, thiserror::Error)]
pub enum MachineError {
    #[error("{host}: cannot connect to {address}")]
    Connect {
        host: String,
        address: String,
        #[source]
        source: Box<dyn std::error::Error + Send + Sync>,
    },
    #[error("{host}: {message}")]
    Login {
        host: String,
        message: String,
        /// What the user can do about it.
        hint: Option<String>,
    },
    #[error("{host}: {message}")]
    HostKey { host: String, message: String, hint: Option<String> },
    #[error("{host}: {message}")]
    Sudo { host: String, message: String, hint: Option<String> },
    /// A jump host cannot be resolved or passed.
    #[error("{host}: {message}")]
    Jump {
        host: String,
        /// Includes the name of the jump host.
        message: String,
        hint: Option<String>,
    },
    /// The cluster file marks the host as local, but `kk` runs on another machine.
    #[error(
        "{host}: the cluster file names this host as the machine where kk runs, and this is another machine: {difference}"
    )]
    Elsewhere { host: String, difference: String },
    #[error("{host}: the connection was lost: {reason}")]
    Lost { host: String, reason: String },
    #[error("{host}: no answer within {} s", after.as_secs())]
    Timeout { host: String, after: Duration },
    #[error("{host}: writing {path} failed: {reason}")]
    Upload { host: String, path: String, reason: String },
    #[error("{host}: reading {path} failed: {reason}")]
    Download { host: String, path: String, reason: String },
    #[error("{host}: {message}")]
    Output { host: String, message: String },
    /// The source or the destination on this machine failed.
    #[error("{host}: the transfer failed")]
    Stream {
        host: String,
        #[source]
        source: std::io::Error,
    },
}

impl MachineError {
    /// The error with its causes, on one line.
    pub fn chain(&self) -> String {
        crate::printable::chain(self)
    }

    /// Returns a hint for the user, if there is one.
    pub fn hint(&self) -> Option<&str> {
        match self {
            Self::Login { hint, .. }
            | Self::HostKey { hint, .. }
            | Self::Sudo { hint, .. }
            | Self::Jump { hint, .. } => hint.as_deref(),
            Self::Elsewhere { .. } => Some(
                "run kk on that host; to reach it from here over SSH, remove its connector from the cluster file, and copy \
                 the .kk directory too",
            ),
            _ => None,
        }
    }
}

/// Logs a call to a host with its duration and outcome.
pub(super) fn log_call(host: &str, call: &str, begun: Instant, end: &str) {
    log::debug!("{host}: {call}, {:.3} s: {end}", begun.elapsed().as_secs_f64());
}

/// Logs the duration and outcome of a script on a host.
pub(super) fn log_script(host: &str, begun: Instant, outcome: &Result<ScriptOutput, MachineError>) {
    let end = match outcome {
        Ok(ScriptOutput { status: 0, .. }) => "done".to_owned(),
        Ok(output) => format!("status {}: {}", output.status, output.complaint()),
        Err(error) => error.chain(),
    };
    log_call(host, "script", begun, &end);
}
