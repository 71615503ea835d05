//! `kk upgrade`

mod plan;

use std::path::PathBuf;
use std::time::Duration;

use clap::Subcommand;

use crate::cli::change::{ChangeFlags, PeersFlag, SkipFlag};
use crate::cli::{SiteArtifactFlag, init};
use crate::error::{JobError, Kind};
use crate::jobs::{installation, upgrade};
use crate::plan::upgrade::IgnorableCheck;
use crate::ui;

/// Upgrade a cluster to the Kubernetes release in its file, minor by minor
///
/// Needs one bundle with every release on the way. Before each release, it places the images on all nodes and fetches a
/// snapshot of etcd. Then it upgrades the control planes one by one, then the workers. It drains each node first. To
/// continue an interrupted or stopped run, run the same command again.
#[derive(clap::Args, Debug)]
#[command(args_conflicts_with_subcommands = true)]
pub struct Args {
    #[command(subcommand)]
    command: Option<Command>,
    /// Cluster file; spec.kubernetes.version is the target release
    #[arg(short = 'f', long = "filename", value_name = "FILE", required = true)]
    filename: Option<PathBuf>,
    #[command(flatten)]
    bundle: SiteArtifactFlag,
    /// Do not push images to the registry: it has them already
    #[arg(long)]
    skip_push_images: bool,
    /// Accept a bundle with a lower delivery number than this site has accepted before
    #[arg(long)]
    allow_downgrade: bool,
    /// How many workers to drain at a time
    #[arg(long, value_name = "N", default_value_t = 1, value_parser = clap::value_parser!(u16).range(1..))]
    max_unavailable: u16,
    /// Timeout for draining a node, in seconds
    #[arg(long, value_name = "SECONDS", default_value_t = 300, value_parser = clap::value_parser!(u64).range(1..=86_400))]
    timeout_drain: u64,
    /// Also delete pods that no controller would start again
    #[arg(long)]
    force: bool,
    /// Skip a check
    #[arg(long, value_enum, value_name = "CHECK", value_delimiter = ',')]
    ignore: Vec<SkippableCheck>,
    #[command(flatten)]
    skip: SkipFlag,
    #[command(flatten)]
    peers: PeersFlag,
    #[command(flatten)]
    change: ChangeFlags,
}

#[derive(Subcommand, Debug)]
enum Command {
    Plan(plan::Args),
    /// Upgrade only the registry, to the release in the bundle
    ///
    /// Does the same as kk init registry. Kubernetes and the nodes stay as they are.
    Registry(init::InitRegistryArgs),
}

/// Checks that can be skipped.
#[derive(clap::ValueEnum, Clone, Copy, Debug)]
enum SkippableCheck {
    /// Clients use API versions that the new release does not have
    RemovedApis,
    /// A PodDisruptionBudget allows no eviction
    Budgets,
    /// A certificate has expired
    Certificates,
}

impl From<SkippableCheck> for IgnorableCheck {
    fn from(check: SkippableCheck) -> Self {
        match check {
            SkippableCheck::RemovedApis => Self::RemovedApis,
            SkippableCheck::Budgets => Self::Budgets,
            SkippableCheck::Certificates => Self::Certificates,
        }
    }
}

pub fn run(args: Args) -> Result<(), JobError> {
    match args.command {
        Some(Command::Plan(args)) => return plan::run(args),
        Some(Command::Registry(args)) => return init::registry(args),
        None => {}
    }
    let cluster_file = args.filename.ok_or_else(|| JobError::new(Kind::Usage, "name the cluster file with -f"))?;
    let options = upgrade::UpgradeOptions {
        installation: installation::InstallationOptions {
            cluster_file,
            draft: None,
            bundle: args.bundle.artifact,
            push_images: !args.skip_push_images,
            allow_downgrade: args.allow_downgrade,
            with_packages: false,
        },
        max_unavailable: args.max_unavailable.into(),
        drain: Duration::from_secs(args.timeout_drain),
        force: args.force,
        ignore: args.ignore.into_iter().map(IgnorableCheck::from).collect(),
    };
    let change = args.change.start()?.peers(args.peers).skipping(args.skip);
    change.run_and_print(async |driver| upgrade::run(driver, &options).await, |summary| ui::outcome::cluster(&summary))
}
