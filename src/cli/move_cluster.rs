//! `kk move`

use crate::change::Driver;
use crate::cli::change::ClusterChangeFlags;
use crate::error::JobError;
use crate::jobs::move_cluster;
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
    let ClusterChangeFlags { filename, change } = args.flags;
    let job = async |driver: &Driver| move_cluster::run(driver, &filename).await;
    change.start()?.run_and_print(job, |(summary, addons)| ui::outcome::moved(&summary, &addons))
}
