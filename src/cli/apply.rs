//! `kk apply`

use crate::cli::change::{ChangeFlags, PeersFlag};
use crate::cli::create::cluster::{InstallFlags, install};
use crate::error::JobError;
use crate::jobs::create::cluster::InstallVerb;

/// Apply the cluster file to a running cluster
///
/// Changes settings of Kubernetes, etcd and the hosts one host at a time; each host must be healthy before the next
/// one. --dry-run shows the differences first. kk refuses settings that a running cluster cannot change, and says why.
/// Without a cluster, it creates one, as kk create cluster does. Safe to run again.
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
    install(InstallVerb::Apply, args.what, args.peers, args.change)
}
