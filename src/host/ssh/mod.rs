//! A host over SSH: routing (configuration, jump hosts), host key checks, login, and running scripts and transfers as root.

mod agent;
mod config;
mod connection;
mod download;
mod exec;
mod failure;
mod forward;
mod glob;
mod host_key;
mod jumps;
mod known_hosts;
mod known_hosts_line;
mod login;
mod login_failure;
mod machine;
mod private_key;
mod route;
mod session;
mod stream;
mod sudo;
mod target;
mod transport;
mod upload;

pub use config::{SshConfig, SshConfigError};
pub use jumps::Jumps;
pub use known_hosts::{AskHostKey, HostKeyPolicy, HostKeyQuestion, KnownHosts};
pub use route::Routes;
pub use session::Session;
pub use target::SshOptions;
pub use target::SshTarget;
