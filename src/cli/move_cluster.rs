//! `kk move`

use crate::cli::Context;
use crate::cli::hosts::ClusterChangeFlags;
use crate::error::JobError;
use crate::jobs::move_cluster;
use crate::run::Command;
use crate::ui;

/// Reconfigure a cluster after the IP addresses of its hosts have changed
///
/// For a cluster that was moved to another network, such as servers that were installed in one place and shipped to
/// another. Give the hosts their new addresses, write the same addresses into the cluster file, then run this command.
/// It updates etcd, certificates, control planes, kubelets, load balancers, the registry and the kubeconfig. All data
/// is kept. It works while the cluster does not answer, and needs no bundle. Safe to run again.
#[derive(clap::Args, Debug)]
pub struct Args {
    #[command(flatten)]
    pub flags: ClusterChangeFlags,
}

pub fn run(args: Args) -> Result<(), JobError> {
    let ClusterChangeFlags { filename: cluster_file, change } = args.flags;
    let context = Context::new(change.output.output)?;
    let options = move_cluster::MoveClusterOptions { cluster_file, change: change.into_change() };
    let outcome = context.runtime.block_on(move_cluster::run(options, context.events.clone()))?;
    if let Some(run) = &outcome.run {
        context.tell_run(Command::Move, run);
    }
    ui::print_line(outcome.text.trim_end())
}
