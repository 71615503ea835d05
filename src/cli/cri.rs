//! `kk cri …`

use std::time::Duration;

use clap::{Subcommand, ValueEnum};

use super::change::{ChangeFlags, PeersFlag};
use super::create::cluster::InstallFlags;
use crate::error::JobError;
use crate::jobs::cri;
use crate::plan::migrate::NodesToMigrate;
use crate::say;

/// Change the container runtime of nodes
#[derive(Subcommand, Debug)]
pub enum CriCommand {
    Migrate(CriMigrateArgs),
}

pub fn run(command: CriCommand) -> Result<(), JobError> {
    match command {
        CriCommand::Migrate(args) => migrate(args),
    }
}

/// Move nodes from Docker to containerd, one by one
///
/// Set spec.kubernetes.containerManager to containerd first. Each node is drained, gets containerd, and takes pods again.
/// Docker is removed with its images. To continue an interrupted run, run the same command again.
#[derive(clap::Args, Debug)]
pub struct CriMigrateArgs {
    #[command(flatten)]
    what: InstallFlags,
    /// Which nodes to move
    #[arg(long, value_enum, value_name = "ROLE", default_value_t = MigratedNodes::All)]
    role: MigratedNodes,
    /// The new runtime
    #[arg(long = "type", value_enum, value_name = "RUNTIME", default_value_t = Runtime::Containerd)]
    to: Runtime,
    /// Timeout for draining a node, in seconds
    #[arg(long, value_name = "SECONDS", default_value_t = 300, value_parser = clap::value_parser!(u64).range(1..=86_400))]
    timeout_drain: u64,
    /// Also delete pods that no controller would start again
    #[arg(long)]
    force: bool,
    #[command(flatten)]
    peers: PeersFlag,
    #[command(flatten)]
    change: ChangeFlags,
}

/// Nodes by their role, with KubeKey's names.
#[derive(ValueEnum, Clone, Copy, Debug)]
enum MigratedNodes {
    All,
    /// Control planes
    #[value(alias = "control-plane")]
    Master,
    Worker,
}

/// Runtimes that nodes can be moved to.
#[derive(ValueEnum, Clone, Copy, Debug)]
enum Runtime {
    Containerd,
}

impl From<MigratedNodes> for NodesToMigrate {
    fn from(role: MigratedNodes) -> Self {
        match role {
            MigratedNodes::All => Self::All,
            MigratedNodes::Master => Self::ControlPlanes,
            MigratedNodes::Worker => Self::Workers,
        }
    }
}

fn migrate(args: CriMigrateArgs) -> Result<(), JobError> {
    let Runtime::Containerd = args.to;
    let (change, options) =
        (args.change.start()?.peers(args.peers).skipping(args.what.how.skip), args.what.into_options());
    let migration =
        cri::Migration { which: args.role.into(), drain: Duration::from_secs(args.timeout_drain), force: args.force };
    let text = |()| say!("The chosen nodes now run their pods in containerd.");
    change.run_and_print(async |driver| cri::run(driver, migration, &options).await, text)
}
