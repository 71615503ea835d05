//! What the executor needs of a host: run a script as root, bring bytes there and back. One trait, so that the engine runs over
//! SSH, over a shell of the machine that kk runs on, and over simulated hosts for large plans.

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

/// Variables by which programs find a proxy, with spaces between. Scripts on hosts unset them: a proxy does not lead to the hosts and
/// the registry of the site, and kubeadm would hand it on to the pods of the control plane.
pub const PROXIES: &str =
    "http_proxy https_proxy ftp_proxy all_proxy no_proxy HTTP_PROXY HTTPS_PROXY FTP_PROXY ALL_PROXY NO_PROXY";

/// Bytes to and from a port.
pub trait PortStream: AsyncRead + AsyncWrite + Unpin + Send {}

impl<T: AsyncRead + AsyncWrite + Unpin + Send> PortStream for T {}

/// A host that scripts can be run on, as root.
pub trait Machine: Send + Sync {
    /// The host's name in the cluster file.
    fn name(&self) -> &str;

    /// The address at which other hosts of the site reach this one; `None` where there is none that is known.
    fn peer_address(&self) -> Option<IpAddr> {
        None
    }

    /// Connects to a port of the host on the way on which the host itself is reached; `None` where this machine has a way
    /// of its own to it.
    fn detour<'a>(&'a self, _port: u16) -> BoxFuture<'a, Result<Option<Box<dyn PortStream>>, MachineError>> {
        Box::pin(async { Ok(None) })
    }

    /// Runs a POSIX shell script as root; it arrives on the shell's standard input and so in no process list. The
    /// script's own standard input is empty, its locale is C.
    fn run<'a>(&'a self, script: &'a Script) -> BoxFuture<'a, Result<ScriptOutput, MachineError>>;

    /// Runs a script as root, and writes its standard output to `output` as it arrives. The script reads `input`, if there is one; it
    /// is then ended by the end of its input alone, and not by a lost connection.
    fn stream<'a>(
        &'a self,
        _script: &'a Script,
        _input: Option<Box<dyn Read + Send>>,
        _output: Box<dyn Write + Send>,
    ) -> BoxFuture<'a, Result<ScriptOutput, MachineError>> {
        let (host, source) = (self.name().to_owned(), std::io::ErrorKind::Unsupported.into());
        Box::pin(async { Err(MachineError::Stream { host, source }) })
    }

    /// Writes `source` to `path` (root's, mode 0600) on the host, whatever was there before. Fails unless exactly
    /// `size` bytes arrived.
    fn upload<'a>(
        &'a self,
        source: Box<dyn Read + Send>,
        size: u64,
        path: &'a str,
    ) -> BoxFuture<'a, Result<(), MachineError>>;

    /// The directory that uploads are in until root takes them to their place, where there is one.
    fn waypoint<'a>(&'a self) -> BoxFuture<'a, Option<&'static str>> {
        Box::pin(async { None })
    }

    /// Writes the file at `path` on the host to `sink`, as it comes and with little of it in memory. Fails unless
    /// exactly `size` bytes arrived; what `sink` was given by then is the caller's to throw away. Returns the digest of
    /// what was written.
    fn download<'a>(
        &'a self,
        path: &'a str,
        size: u64,
        sink: Box<dyn Write + Send>,
    ) -> BoxFuture<'a, Result<Digest, MachineError>>;
}

/// A shell script and how long it may take.
#[derive(Debug)]
pub struct Script {
    /// Secret, because scripts carry the content of files.
    text: SecretBox<ErasedText>,
    pub timeout: Duration,
}

impl Script {
    /// A script that may take this long.
    pub fn new(text: impl Into<String>, timeout: Duration) -> Self {
        Self { text: SecretBox::new(Box::new(ErasedText(text.into()))), timeout }
    }

    /// The text itself. Callers keep it out of logs and messages.
    pub fn expose(&self) -> &str {
        &self.text.expose_secret().0
    }

    /// A script that calls commands which kk has installed, such as kubectl and etcdctl. sudo's own search path
    /// leaves out their directory on some distributions.
    pub fn calling(text: &str, timeout: Duration) -> Self {
        Self::new(format!("PATH={}\nexport PATH\nunset {PROXIES}\n{text}", RecordPaths::default().path), timeout)
    }
}

/// A text that is overwritten when it goes. A type of its own, because what `secrecy` has for texts copies them to the size
/// that they need and overwrites them byte by byte, which for the scripts of hundreds of hosts takes more time than making
/// them.
struct ErasedText(String);

impl Zeroize for ErasedText {
    fn zeroize(&mut self) {
        let mut bytes = std::mem::take(&mut self.0).into_bytes();
        bytes.fill(0);
        // Nobody reads the zeros, and they are to be written all the same.
        std::hint::black_box(&bytes);
    }
}

/// More standard output than this is an error of the session.
pub(super) const LARGEST_STDOUT: usize = 4 << 20;
/// So much of standard error is kept, from its end.
pub(super) const KEPT_STDERR: usize = 64 << 10;
/// More standard error than this is an error of the session, although little of it is kept: who writes for ever does not end.
pub(super) const LARGEST_STDERR: usize = 16 << 20;

/// What a script printed, bounded, and how it ended.
#[derive(Clone, Debug, Default)]
pub struct ScriptOutput {
    pub status: i32,
    /// At most 4 MiB; more is an error of the session.
    pub stdout: String,
    /// The last 64 KiB.
    pub stderr: String,
}

impl ScriptOutput {
    /// How many lines of a complaint are quoted.
    const QUOTED: usize = 40;

    /// What was complained of, as errors and journals may quote it: the last lines, without what looks like a secret.
    pub fn complaint(&self) -> String {
        let lines: Vec<&str> = self.stderr.trim().lines().collect();
        redact::clean(&lines[lines.len().saturating_sub(Self::QUOTED)..].join("\n"))
    }
}

/// Why a host could not do what was asked. Each carries the host's name.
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
        /// What a person can do about it.
        hint: Option<String>,
    },
    #[error("{host}: {message}")]
    HostKey { host: String, message: String, hint: Option<String> },
    #[error("{host}: {message}")]
    Sudo { host: String, message: String, hint: Option<String> },
    /// The jump hosts on the way are not to be found or passed.
    #[error("{host}: {message}")]
    Jump {
        host: String,
        /// With the name of the jump host.
        message: String,
        hint: Option<String>,
    },
    /// The cluster file takes the host for the machine on which `kk` runs.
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

    /// What a person can do about it, where something is known.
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

/// Puts on record what was asked of a host, how long it took and how it ended.
pub(super) fn log_call(host: &str, call: &str, begun: Instant, end: &str) {
    log::debug!("{host}: {call}, {:.3} s: {end}", begun.elapsed().as_secs_f64());
}

/// Puts on record how long a script took on a host and how it ended.
pub(super) fn log_script(host: &str, begun: Instant, outcome: &Result<ScriptOutput, MachineError>) {
    let end = match outcome {
        Ok(ScriptOutput { status: 0, .. }) => "done".to_owned(),
        Ok(output) => format!("status {}: {}", output.status, output.complaint()),
        Err(error) => error.chain(),
    };
    log_call(host, "script", begun, &end);
}
