//! The flags of every command that reaches hosts.

use std::path::PathBuf;

use crate::cli::OutputFlag;
use crate::run::StopSignal;
use crate::site::{ConfigFile, ConnectOptions};
use crate::ui;

/// How hosts are reached.
#[derive(clap::Args, Clone, Debug)]
pub struct HostFlags {
    /// Trust hosts that are not in a known-hosts file on the first connection, without asking
    #[arg(long)]
    pub accept_new_host_keys: bool,
    /// Known-hosts file to check hosts with, besides the cluster's own
    #[arg(long, value_name = "FILE")]
    pub known_hosts: Option<PathBuf>,
    /// OpenSSH configuration for settings that the cluster file omits, instead of ~/.ssh/config; "none" for none
    #[arg(long, value_name = "FILE")]
    pub ssh_config: Option<PathBuf>,
    /// Number of hosts to work on in parallel
    #[arg(long, value_name = "N", default_value_t = 10)]
    pub concurrency: usize,
}

/// The flags of every command that looks at the hosts of a cluster file and leaves them as they are.
#[derive(clap::Args, Clone, Debug)]
pub struct LookFlags {
    /// Cluster file
    #[arg(short = 'f', long = "filename", value_name = "FILE")]
    pub filename: PathBuf,
    #[command(flatten)]
    pub hosts: HostFlags,
    #[command(flatten)]
    pub output: OutputFlag,
}

impl HostFlags {
    pub fn into_options(self) -> ConnectOptions {
        ConnectOptions {
            accept_new_host_keys: self.accept_new_host_keys,
            known_hosts: self.known_hosts,
            ssh_config: match self.ssh_config {
                None => ConfigFile::Home,
                Some(path) if path.as_os_str() == "none" => ConfigFile::None,
                Some(path) => ConfigFile::Named(path),
            },
            ask: ui::host_keys(),
            concurrency: self.concurrency.max(1),
            moved: false,
            peers: false,
            stop: StopSignal::new(),
        }
    }
}
