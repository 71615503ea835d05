//! The top-level error type: its kind, its cause, and what to do next.

use std::error::Error;
use std::fmt;

/// The kind of error. Each has its own exit code, documented in docs/reference/exit-codes.md.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// Something that should not happen, or the operator's machine failed. Exit code 1.
    Internal,
    /// The command line is invalid. Exit code 2, as in clap.
    Usage,
    /// A cluster file, manifest or other user file is invalid, or asks for something unsupported. Exit code 3.
    File,
    /// The bundle is damaged, lacks what the cluster file needs, or lacks a required signature. Exit code 4.
    Bundle,
    /// Preflight checks failed; no host was changed. Exit code 5.
    Preflight,
    /// A download or a registry failed. Exit code 6.
    Network,
    /// A host could not be reached, or a step failed on it. Exit code 7.
    Host,
    /// The user answered no. Exit code 8.
    Declined,
    /// `kk etcd status` found an unhealthy member. Exit code 9.
    Unwell,
    /// `kk artifact diff --exit-code` found a difference. Exit code 10.
    Different,
    /// `kk certs check-expiration` found a certificate that has expired, or will within the limit. Exit code 11.
    Expiring,
    /// `kk status` or `kk registry check` found something unhealthy. Exit code 12.
    Degraded,
    /// A vulnerability search with `--exit-code` found a vulnerability. Exit code 13.
    Affected,
    /// A vulnerability search with `--exit-code` found none, but a result is unknown. Exit code 14.
    Undecided,
    /// Interrupted by a signal. Exit code 130.
    Interrupted,
}

impl Kind {
    /// All kinds, by exit code. docs/reference/exit-codes.md is made from this list.
    pub const ALL: [Self; 15] = [
        Self::Internal,
        Self::Usage,
        Self::File,
        Self::Bundle,
        Self::Preflight,
        Self::Network,
        Self::Host,
        Self::Declined,
        Self::Unwell,
        Self::Different,
        Self::Expiring,
        Self::Degraded,
        Self::Affected,
        Self::Undecided,
        Self::Interrupted,
    ];

    /// Returns the process exit code for this kind.
    pub fn exit_code(self) -> u8 {
        match self {
            Self::Internal => 1,
            Self::Usage => 2,
            Self::File => 3,
            Self::Bundle => 4,
            Self::Preflight => 5,
            Self::Network => 6,
            Self::Host => 7,
            Self::Declined => 8,
            Self::Unwell => 9,
            Self::Different => 10,
            Self::Expiring => 11,
            Self::Degraded => 12,
            Self::Affected => 13,
            Self::Undecided => 14,
            Self::Interrupted => 130,
        }
    }

    /// Returns a sentence or two for the reference: what the kind means, and whether hosts were changed.
    pub fn meaning(self) -> &'static str {
        match self {
            Self::Internal => "kk itself failed, or the machine that it runs on, as with a full disk.",
            Self::Usage => "The command line is wrong, or names an output that cannot be written. Nothing was changed.",
            Self::File => {
                "A cluster file, a manifest or another file of yours is wrong, or has settings that kk does not \
                 support. No host was touched."
            }
            Self::Bundle => {
                "The bundle is damaged, lacks what the cluster file needs, or is not signed by a trusted key. No host was changed."
            }
            Self::Preflight => "A check before the installation failed. No host was changed.",
            Self::Network => "A download failed, or a registry could not be read on the connected side.",
            Self::Host => {
                "A host could not be reached, a step failed, or another kk works on the site. Remove the cause, then \
                 run the same command again."
            }
            Self::Declined => {
                "A question was answered with no, or there was no terminal to answer it. Nothing was changed."
            }
            Self::Unwell => {
                "`kk etcd status` found a member that is not healthy: it is down, cannot be reached, or raises an \
                 alarm. Nothing was changed."
            }
            Self::Different => "The command found a difference, and a flag asked for this exit code.",
            Self::Expiring => {
                "`kk certs check-expiration` found a certificate that has expired or expires within the limit. It has \
                 priority over exit code 7: some hosts may be unreachable too."
            }
            Self::Degraded => {
                "`kk status` found a part of the cluster that is not healthy, such as a host that does not answer; or \
                 `kk registry check` found incomplete images."
            }
            Self::Affected => {
                "With `--exit-code`: `kk sites find`, `kk sites audit` or `kk artifact audit` found an affected site or bundle."
            }
            Self::Undecided => "With `--exit-code`: the same commands found nothing affected, but a result is unknown.",
            Self::Interrupted => {
                "Ctrl-C or SIGTERM. Running steps were finished, unless it was pressed twice. Run the same command \
                 again to continue."
            }
        }
    }
}

/// Why a command failed.
#[derive(Debug)]
pub struct JobError {
    pub kind: Kind,
    /// What failed, and where; a sentence without a full stop.
    pub message: String,
    /// The underlying error.
    pub source: Option<Box<dyn Error + Send + Sync>>,
    /// One line per finding, such as each error in a file or each bad object in a bundle.
    pub details: Vec<String>,
    /// What to do next; printed separately from the error.
    pub hints: Vec<String>,
}

impl JobError {
    pub fn new(kind: Kind, message: impl Into<String>) -> Self {
        Self { kind, message: message.into(), source: None, details: Vec::new(), hints: Vec::new() }
    }

    /// An error on the operator's machine, such as a file that cannot be written or a thread that cannot be started.
    pub fn internal(message: impl Into<String>, source: impl Error + Send + Sync + 'static) -> Self {
        Self::new(Kind::Internal, message).because(source)
    }

    /// Sets the cause.
    pub fn because(mut self, source: impl Error + Send + Sync + 'static) -> Self {
        self.source = Some(Box::new(source));
        self
    }

    /// Adds a hint on what to do next.
    pub fn hint(mut self, hint: impl Into<String>) -> Self {
        self.hints.push(hint.into());
        self
    }

    /// Adds detail lines.
    pub fn details(mut self, details: impl IntoIterator<Item = String>) -> Self {
        self.details.extend(details);
        self
    }

    /// The exit code of the process.
    pub fn exit_code(&self) -> u8 {
        self.kind.exit_code()
    }
}

impl fmt::Display for JobError {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(&self.message)
    }
}

impl Error for JobError {
    fn source(&self) -> Option<&(dyn Error + 'static)> {
        self.source.as_deref().map(|source| source as &(dyn Error + 'static))
    }
}
