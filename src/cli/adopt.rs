//! `kk adopt`

use crate::cli::Context;
use crate::cli::create::cluster::{InstallFlags, tell};
use crate::cli::hosts::{ChangeFlags, PeersFlag};
use crate::error::JobError;
use crate::jobs::adopt;
use crate::run::Command;

/// Adopt a cluster that kubeadm or KubeKey made
///
/// Copies the keys of the cluster's CAs to the site's directory, and turns etcd into a service of kk, one member at a
/// time. Pods keep running. The bundle must have the release that the cluster runs. kk create config --from-cluster
/// writes the cluster file. Afterwards kk apply, kk add nodes, kk upgrade, kk certs and kk etcd work on the cluster.
/// Safe to run again.
#[derive(clap::Args, Debug)]
pub struct Args {
    #[command(flatten)]
    what: InstallFlags,
    #[command(flatten)]
    peers: PeersFlag,
    #[command(flatten)]
    change: ChangeFlags,
}

pub fn run(args: Args) -> Result<(), JobError> {
    let context = Context::new(args.change.output.output)?;
    let options = args.what.into_options(args.peers.apply(args.change.into_change()));
    let outcome = context.runtime.block_on(adopt::run(options, context.events.clone()))?;
    tell(&context, Command::Adopt, &outcome)
}
