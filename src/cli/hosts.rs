//! The flags of every command that reaches hosts.

use std::path::PathBuf;

use crate::cli::{OutputFlag, OutputFormat};
use crate::run::StopSignal;
use crate::site::{ChangeOptions, ConfigFile, ConnectOptions, Intent, PlanFile};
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

/// The flags of every command that changes hosts and can say beforehand what it would do.
#[derive(clap::Args, Clone, Debug)]
pub struct ChangeFlags {
    /// Show the plan, and change nothing
    #[arg(long)]
    pub dry_run: bool,
    /// Show the plan, save it in a file for approval, and change nothing
    #[arg(long, value_name = "FILE")]
    pub save_plan: Option<PathBuf>,
    /// Run only if the plan is the same as this saved plan
    #[arg(long, value_name = "FILE", conflicts_with_all = ["dry_run", "save_plan"])]
    pub plan: Option<PathBuf>,
    /// Answer yes to every question; failed checks still stop the command
    #[arg(short = 'y', long)]
    pub yes: bool,
    #[command(flatten)]
    pub hosts: HostFlags,
    #[command(flatten)]
    pub output: OutputFlag,
}

/// The flags of a command that changes a cluster and needs nothing else to be said.
#[derive(clap::Args, Clone, Debug)]
pub struct ClusterChangeFlags {
    /// Cluster file
    #[arg(short = 'f', long = "filename", value_name = "FILE")]
    pub filename: PathBuf,
    #[command(flatten)]
    pub change: ChangeFlags,
}

impl ChangeFlags {
    pub fn into_change(self) -> ChangeOptions {
        let intent = match (self.plan, self.save_plan, self.dry_run) {
            (Some(approved), _, _) => Intent::RunSaved(PlanFile::new(approved)),
            (None, Some(path), _) => Intent::Save(path),
            (None, None, true) => Intent::Show,
            (None, None, false) => Intent::Run,
        };
        ChangeOptions {
            intent,
            json: self.output.output == OutputFormat::Json,
            confirm: ui::confirmation(self.yes),
            connect: self.hosts.into_options(),
        }
    }
}

/// The flag of every command that brings files of a bundle to hosts.
#[derive(clap::Args, Clone, Copy, Debug)]
pub struct PeersFlag {
    /// Upload every file to every host from this machine; do not copy files between hosts
    #[arg(long)]
    pub no_peers: bool,
}

/// The flag of every command that can do without some of its hosts.
#[derive(clap::Args, Clone, Copy, Debug)]
pub struct SkipFlag {
    /// Continue without workers that fail or cannot be reached, and list them at the end
    #[arg(long)]
    pub skip_failed_hosts: bool,
}

impl PeersFlag {
    /// The change, with what this flag says.
    pub fn apply(self, change: ChangeOptions) -> ChangeOptions {
        ChangeOptions { connect: ConnectOptions { peers: !self.no_peers, ..change.connect }, ..change }
    }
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
