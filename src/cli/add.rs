//! `kk add …`

use clap::Subcommand;

use super::change::{ChangeFlags, PeersFlag};
use super::create::cluster::{InstallFlags, install};
use crate::error::JobError;
use crate::jobs::create::cluster::InstallVerb;

/// Add hosts to a cluster
#[derive(Subcommand, Debug)]
pub enum AddCommand {
    Nodes(AddNodesArgs),
}

pub fn run(command: AddCommand) -> Result<(), JobError> {
    match command {
        AddCommand::Nodes(args) => nodes(args),
    }
}

/// Add the hosts that are new in the cluster file
///
/// Adds workers, control planes and etcd members. Updates the hosts already in the cluster one by one, and only where
/// needed. Safe to run again: it continues an interrupted run.
#[derive(clap::Args, Debug)]
pub struct AddNodesArgs {
    #[command(flatten)]
    what: InstallFlags,
    #[command(flatten)]
    peers: PeersFlag,
    #[command(flatten)]
    change: ChangeFlags,
}

fn nodes(args: AddNodesArgs) -> Result<(), JobError> {
    install(InstallVerb::AddNodes, args.what, args.peers, args.change)
}
