//! `kk adopt`

use crate::cli::change::{ChangeFlags, PeersFlag};
use crate::cli::create::cluster::InstallFlags;
use crate::error::JobError;
use crate::jobs::adopt;
use crate::ui;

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
    let (change, options) =
        (args.change.start()?.peers(args.peers).skipping(args.what.how.skip), args.what.into_options());
    change.run_and_print(async |driver| adopt::run(driver, &options).await, |()| ui::outcome::adopted(&options))
}
