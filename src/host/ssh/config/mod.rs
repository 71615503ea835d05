//! Host settings from `~/.ssh/config`: address, port, user, keys and jump hosts. The format and rules follow ssh_config(5).
//!
//! Supports `Host` with patterns, `Include` and `Match all`. Any other `Match` block matches no host. The first value of a setting wins,
//! except that all `IdentityFile` values are used.

mod lines;
mod load;
mod tokens;
mod words;

use std::path::{Path, PathBuf};

use lines::{Condition, SshConfigBlock, SshConfigSetting};
pub(super) use tokens::{Tokens, expand};

use super::glob::glob_matches;

/// Maximum number of keys per host. Servers disconnect after fewer failures.
const MOST_KEYS: usize = 8;

/// The user's parsed SSH configuration; empty if there is no file.
#[derive(Clone, Debug, Default)]
pub struct SshConfig {
    blocks: Vec<SshConfigBlock>,
}

/// Why a configuration file cannot be used.
#[derive(Debug, thiserror::Error)]
pub enum SshConfigError {
    #[error("cannot read the SSH configuration {}: {source}", path.display())]
    Read { path: PathBuf, source: std::io::Error },
    #[error("{} line {line}: {reason}", path.display())]
    Line { path: PathBuf, line: usize, reason: String },
}

/// The names of a host to match against `Host` patterns.
#[derive(Clone, Copy, Debug)]
pub(super) struct HostNames<'a> {
    /// The destination that a user would pass to `ssh`.
    pub address: &'a str,
    /// A second name.
    pub name: Option<&'a str>,
    /// Whether a match on the second name may also change the address.
    pub address_open: bool,
}

/// The settings for one host, before tokens such as `%h` are expanded.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct SshHostSettings {
    pub host_name: Option<String>,
    pub port: Option<u16>,
    pub user: Option<String>,
    pub identity_files: Vec<String>,
    pub proxy_jump: Option<String>,
}

impl SshConfig {
    /// Reads a file that must exist. `home` is the value of `~`.
    pub fn read(path: &Path, home: Option<&Path>) -> Result<Self, SshConfigError> {
        load::SshConfigReader::read(path, home)
    }

    /// Reads `.ssh/config` in this home directory. A missing file gives an empty configuration.
    pub fn of_home(home: &Path) -> Result<Self, SshConfigError> {
        match Self::read(&home.join(".ssh/config"), Some(home)) {
            Err(SshConfigError::Read { source, .. }) if source.kind() == std::io::ErrorKind::NotFound => {
                Ok(Self::default())
            }
            read => read,
        }
    }

    /// Returns the settings for a host.
    pub(super) fn settings(&self, called: HostNames<'_>) -> SshHostSettings {
        let mut settings = SshHostSettings::default();
        for block in &self.blocks {
            let reach = block.conditions.iter().map(|condition| condition.reach(called)).min();
            let reach = reach.unwrap_or(Reach::Address);
            if reach == Reach::None {
                continue;
            }
            for entry in &block.entries {
                match entry {
                    SshConfigSetting::HostName(name) if reach == Reach::Address || called.address_open => {
                        settings.host_name.get_or_insert_with(|| name.clone());
                    }
                    SshConfigSetting::HostName(_) => {}
                    SshConfigSetting::Port(port) => {
                        settings.port.get_or_insert(*port);
                    }
                    SshConfigSetting::User(user) => {
                        settings.user.get_or_insert_with(|| user.clone());
                    }
                    SshConfigSetting::ProxyJump(jump) => {
                        settings.proxy_jump.get_or_insert_with(|| jump.clone());
                    }
                    SshConfigSetting::IdentityFile(path) => {
                        if settings.identity_files.len() < MOST_KEYS && !settings.identity_files.contains(path) {
                            settings.identity_files.push(path.clone());
                        }
                    }
                }
            }
        }
        settings
    }
}

/// How a block matches a host.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Reach {
    None,
    /// Matches only the host's second name.
    Name,
    Address,
}

impl Condition {
    fn reach(&self, called: HostNames<'_>) -> Reach {
        let Condition::Host(patterns) = self else { return Reach::None };
        let mut reach = Reach::None;
        for pattern in patterns.iter() {
            let (negated, pattern) = match pattern.strip_prefix('!') {
                Some(pattern) => (true, pattern),
                None => (false, pattern.as_str()),
            };
            let by_address = glob_matches(pattern, called.address);
            let by_name = called.name.is_some_and(|name| glob_matches(pattern, name));
            match (negated, by_address, by_name) {
                (_, false, false) => {}
                (true, _, _) => return Reach::None,
                (false, true, _) => reach = Reach::Address,
                (false, false, true) => reach = reach.max(Reach::Name),
            }
        }
        reach
    }
}

#[cfg(test)]
mod tests;
