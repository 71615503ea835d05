//! `kk delete …`

use std::path::PathBuf;
use std::time::Duration;

use clap::Subcommand;

use super::change::ChangeFlags;
use crate::error::JobError;
use crate::jobs::delete::{cluster, node, registry};
use crate::ui;

/// Delete a cluster, one of its nodes, or its registry
#[derive(Subcommand, Debug)]
pub enum DeleteCommand {
    Cluster(DeleteClusterArgs),
    Node(DeleteNodeArgs),
    Registry(DeleteRegistryArgs),
}

pub fn run(command: DeleteCommand) -> Result<(), JobError> {
    match command {
        DeleteCommand::Cluster(args) => cluster(args),
        DeleteCommand::Node(args) => node(args),
        DeleteCommand::Registry(args) => registry(args),
    }
}

/// Delete a cluster: stop and remove everything that kk installed
///
/// Lists what it removes, and asks first. Afterwards the hosts are ready for a new cluster.
#[derive(clap::Args, Debug)]
pub struct DeleteClusterArgs {
    /// Cluster file
    #[arg(short = 'f', long = "filename", value_name = "FILE")]
    pub filename: PathBuf,
    /// Also remove the registry with its images, and the snapshots of etcd
    #[arg(short = 'A', long)]
    pub all: bool,
    /// Delete the cluster even though its site directory, with the cluster's keys, is lost
    #[arg(long)]
    pub site_lost: bool,
    #[command(flatten)]
    pub change: ChangeFlags,
}

fn cluster(args: DeleteClusterArgs) -> Result<(), JobError> {
    args.change.start()?.run(async |driver| cluster::run(driver, &args.filename, args.all, args.site_lost).await)
}

/// Remove a host from its cluster: a worker, a control plane or an etcd member
///
/// Drains the node, removes it from etcd and Kubernetes, removes everything that kk installed on it, and updates the
/// other hosts. Refused if etcd would lose its quorum. Afterwards kk names the lines to remove from the cluster file.
#[derive(clap::Args, Debug)]
pub struct DeleteNodeArgs {
    /// The host's name in the cluster file
    pub name: String,
    /// Cluster file
    #[arg(short = 'f', long = "filename", value_name = "FILE")]
    pub filename: PathBuf,
    /// Timeout for draining the node, in seconds
    #[arg(long, value_name = "SECONDS", default_value_t = 300, value_parser = clap::value_parser!(u64).range(1..=86_400))]
    pub timeout_drain: u64,
    /// Also delete pods that no controller would start again
    #[arg(long)]
    pub force: bool,
    /// The host is lost permanently and cannot be reached: do nothing on it
    #[arg(long)]
    pub gone: bool,
    #[command(flatten)]
    pub change: ChangeFlags,
}

fn node(args: DeleteNodeArgs) -> Result<(), JobError> {
    let DeleteNodeArgs { name, filename, timeout_drain, force, gone, change } = args;
    let options = node::DeleteNodeOptions {
        name,
        cluster_file: filename,
        drain: Duration::from_secs(timeout_drain),
        force,
        gone,
    };
    let text = |lines: Vec<String>| ui::outcome::node_deleted(&options.name, &options.cluster_file, &lines, gone);
    change.start()?.run_and_print(async |driver| node::run(driver, &options).await, text)
}

/// Remove the registry that kk installed, and keep the cluster
///
/// Images stay on the disk unless --with-data is given. kk init registry uses them again.
#[derive(clap::Args, Debug)]
pub struct DeleteRegistryArgs {
    /// Cluster file
    #[arg(short = 'f', long = "filename", value_name = "FILE")]
    pub filename: PathBuf,
    /// Also remove all images, accounts and settings of the registry
    #[arg(long)]
    pub with_data: bool,
    #[command(flatten)]
    pub change: ChangeFlags,
}

fn registry(args: DeleteRegistryArgs) -> Result<(), JobError> {
    args.change.start()?.run(async |driver| registry::run(driver, &args.filename, args.with_data).await)
}
