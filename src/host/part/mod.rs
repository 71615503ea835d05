//! The primitives that steps are made of. Each defines a desired state, how to check it, and how to apply it.

mod absent;
mod apply;
mod archive;
mod block;
mod bundle_file;
mod check;
mod command;
mod directory;
mod file;
pub mod file_changes;
pub mod script;
mod symlink;
#[cfg(test)]
mod tests;
mod unit;

use std::sync::Arc;
use std::time::Duration;

use secrecy::SecretString;

pub use absent::REMOVE;
pub use check::NO_ANSWER;

use crate::digest::Digest;
use file_changes::FileChange;

/// One piece of desired state on a host.
#[derive(Clone, Debug)]
pub enum Part {
    Directory(Directory),
    File(File),
    Block(FileBlock),
    Absent(Absent),
    Symlink(Symlink),
    Artifact(PlacedFile),
    Archive(Archive),
    Unit(Unit),
    Command(GuardedCommand),
}

/// A directory with a mode and an owner. Missing parents are created with mode 0755.
#[derive(Clone, Debug)]
pub struct Directory {
    pub path: String,
    /// Permission bits, such as `0o755`.
    pub mode: u32,
    /// `user` or `user:group`.
    pub owner: String,
}

/// A small file whose content is in the plan.
#[derive(Clone, Debug)]
pub struct File {
    pub path: String,
    pub content: Content,
    pub mode: u32,
    pub owner: String,
}

/// The content of a file.
#[derive(Clone, Debug)]
pub enum Content {
    /// Shown in a plan's diff.
    Plain(String),
    /// Never shown, logged or journalled; keys, passwords, tokens.
    Secret(SecretString),
}

/// Lines that `kk` keeps between two marker comments in a file that others also edit, such as `/etc/hosts`.
///
/// The file is rewritten in place (same inode), because in containers `/etc/hosts` is a separate mount.
#[derive(Clone, Debug)]
pub struct FileBlock {
    pub path: String,
    /// Name in the marker comments: `# BEGIN kk <marker>` … `# END kk <marker>`.
    pub marker: String,
    /// Newline-terminated lines. If empty, the block is removed. Shared, because a thousand hosts may have the same thousand lines.
    pub content: Arc<str>,
}

/// A file or directory that must not exist. Directories are removed recursively.
#[derive(Clone, Debug)]
pub struct Absent {
    pub path: String,
}

/// A symbolic link.
#[derive(Clone, Debug)]
pub struct Symlink {
    pub path: String,
    pub target: String,
}

/// A bundle file that a host needs: an inventory entry.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BundleFile {
    /// Path of the entry in the bundle.
    pub path: String,
    pub sha256: Digest,
    /// Bytes, uncompressed.
    pub size: u64,
}

/// A bundle file that is placed unchanged, such as a binary.
#[derive(Clone, Debug)]
pub struct PlacedFile {
    pub path: String,
    pub source: BundleFile,
    pub mode: u32,
    pub owner: String,
}

/// A `.tar.gz` from the bundle that is unpacked on the host.
#[derive(Clone, Debug)]
pub struct Archive {
    /// Name for the record of what was unpacked: `containerd`.
    pub name: String,
    pub source: BundleFile,
    /// Directory that the members are unpacked into.
    pub directory: String,
    /// Leading path components that are dropped, as `tar --strip-components`.
    pub strip: u32,
    /// Members to unpack, as they are named in the archive; all when empty.
    pub members: Vec<String>,
}

/// A systemd unit and the state it must be in.
#[derive(Clone, Debug)]
pub struct Unit {
    /// `containerd.service`.
    pub name: String,
    pub enabled: bool,
    /// Running, or stopped.
    pub running: bool,
    /// A digest of everything that the running service must have read. The unit is restarted if `kk` last started it with another digest,
    /// so the next run repairs a run that was killed between writing a file and restarting.
    pub version: String,
    /// Timeout for starting.
    pub timeout: Duration,
}

/// A command with a guard, for state that has no file to compare.
#[derive(Clone, Debug)]
pub struct GuardedCommand {
    /// What it does, in the imperative, for a plan: "Initialise the first control plane".
    pub title: String,
    /// Shell text that exits with 0 if the desired state is reached. It must change nothing. It runs again after `apply` and must then
    /// succeed. It runs with `set -e` and fails after a minute.
    pub check: String,
    /// Shell text that applies the change. It must be safe to run after an earlier run was killed halfway. It runs with `set -e` and empty
    /// standard input.
    pub apply: String,
    /// Timeout for `apply`.
    pub timeout: Duration,
    /// How long the check may keep failing after `apply`, for state that is reached some time after the command returns.
    pub settle: Duration,
    /// A document that `check` and `apply` can read by calling `kk_input`. Secrets belong here, not in the shell texts.
    pub input: Option<Content>,
    /// The change to show, if it was known at planning time and may be shown.
    pub change: Option<FileChange>,
    /// Set if the part only waits for a condition.
    pub waits: Option<Waits>,
}

/// Additional data for a part that only waits.
#[derive(Clone, Debug, Default)]
pub struct Waits {
    /// Shell text that prints why the check still fails after the timeout. Its output is included in the error.
    pub reason: String,
}

impl Part {
    /// A directory owned by root, with mode 0755.
    pub fn directory(path: impl Into<String>) -> Self {
        Self::Directory(Directory { path: path.into(), mode: 0o755, owner: "root".into() })
    }

    /// A file owned by root, with mode 0644.
    pub fn file(path: impl Into<String>, content: impl Into<String>) -> Self {
        Self::File(File {
            path: path.into(),
            content: Content::Plain(content.into()),
            mode: 0o644,
            owner: "root".into(),
        })
    }

    /// A script owned by root, with mode 0755.
    pub fn script(path: impl Into<String>, content: impl Into<String>) -> Self {
        Self::File(File {
            path: path.into(),
            content: Content::Plain(content.into()),
            mode: 0o755,
            owner: "root".into(),
        })
    }

    /// A file owned by root, with mode 0600, whose content is never shown.
    pub fn secret_file(path: impl Into<String>, content: SecretString) -> Self {
        Self::File(File { path: path.into(), content: Content::Secret(content), mode: 0o600, owner: "root".into() })
    }

    /// A binary from the bundle, owned by root, with mode 0755.
    pub fn binary(path: impl Into<String>, source: BundleFile) -> Self {
        Self::Artifact(PlacedFile { path: path.into(), source, mode: 0o755, owner: "root".into() })
    }

    /// A service that is enabled and runs with this configuration.
    pub fn service(name: impl Into<String>, version: impl Into<String>) -> Self {
        Self::Unit(Unit {
            name: name.into(),
            enabled: true,
            running: true,
            version: version.into(),
            timeout: Duration::from_secs(120),
        })
    }

    /// A unit that is stopped and disabled.
    pub fn stopped(name: impl Into<String>) -> Self {
        Self::Unit(Unit {
            name: name.into(),
            enabled: false,
            running: false,
            version: String::new(),
            timeout: Duration::from_secs(120),
        })
    }

    /// A command with a guard and a timeout of five minutes.
    pub fn command(title: impl Into<String>, check: impl Into<String>, apply: impl Into<String>) -> Self {
        Self::Command(GuardedCommand {
            title: title.into(),
            check: check.into(),
            apply: apply.into(),
            timeout: Duration::from_secs(300),
            settle: Duration::ZERO,
            input: None,
            change: None,
            waits: None,
        })
    }

    /// Waits up to `limit` for a condition, without changing anything.
    pub fn wait(title: impl Into<String>, check: impl Into<String>, limit: Duration) -> Self {
        // `:` is the shell's no-op.
        Self::wait_after(":", title, check, "", limit)
    }

    /// Runs `first` to remove anything that would delay a condition, then waits for it. `reason` prints why it is not met.
    pub fn wait_after(
        first: impl Into<String>,
        title: impl Into<String>,
        check: impl Into<String>,
        reason: impl Into<String>,
        limit: Duration,
    ) -> Self {
        let mut part = Self::command(title, check, first).settling(limit);
        if let Self::Command(command) = &mut part {
            command.waits = Some(Waits { reason: reason.into() });
        }
        part
    }

    /// Whether applying the part changes the host. A part that only waits never does.
    pub fn changes(&self) -> bool {
        !matches!(self, Self::Command(GuardedCommand { waits: Some(_), .. }))
    }

    /// Sets how long a command's check may keep failing after it runs. No effect on other parts.
    pub fn settling(mut self, settle: Duration) -> Self {
        if let Self::Command(command) = &mut self {
            command.settle = settle;
        }
        self
    }

    /// Sets the timeout of a command. No effect on other parts.
    pub fn within(mut self, timeout: Duration) -> Self {
        if let Self::Command(command) = &mut self {
            command.timeout = timeout;
        }
        self
    }

    /// Sets the input document of a command. No effect on other parts.
    pub fn reading(mut self, input: Content) -> Self {
        if let Self::Command(command) = &mut self {
            command.input = Some(input);
        }
        self
    }

    /// Sets the change that a dry run shows for a command. No effect on other parts.
    pub fn showing(mut self, change: Option<FileChange>) -> Self {
        if let Self::Command(command) = &mut self {
            command.change = change;
        }
        self
    }

    /// Describes the part for plans and messages: "file /etc/containerd/config.toml".
    pub fn describe(&self) -> String {
        match self {
            Part::Directory(part) => format!("directory {}", part.path),
            Part::File(part) => format!("file {}", part.path),
            Part::Block(part) => format!("lines \"{}\" in {}", part.marker, part.path),
            Part::Absent(part) => format!("no {}", part.path),
            Part::Symlink(part) => format!("link {} to {}", part.path, part.target),
            Part::Artifact(part) => format!("file {}", part.path),
            Part::Archive(part) => format!("{} unpacked in {}", part.name, part.directory),
            Part::Unit(part) => format!("unit {}", part.name),
            Part::Command(part) => part.title.clone(),
        }
    }
}
