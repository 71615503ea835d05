//! `kk init …`

use std::path::PathBuf;

use clap::Subcommand;

use super::SiteArtifactFlag;
use super::change::{ChangeFlags, PeersFlag, SkipFlag};
use crate::error::JobError;
use crate::jobs::init;
use crate::jobs::installation::InstallationOptions;
use crate::ui;

/// Run only a first stage of create cluster: operating systems, or the registry
#[derive(Subcommand, Debug)]
pub enum InitCommand {
    Os(InitOsArgs),
    Registry(InitRegistryArgs),
}

pub fn run(command: InitCommand) -> Result<(), JobError> {
    match command {
        InitCommand::Os(args) => os(args),
        InitCommand::Registry(args) => registry(args),
    }
}

/// For which cluster hosts are prepared, and from what.
#[derive(clap::Args, Debug)]
struct InitFlags {
    /// Cluster file
    #[arg(short = 'f', long = "filename", value_name = "FILE")]
    filename: PathBuf,
    #[command(flatten)]
    bundle: SiteArtifactFlag,
    /// Accept a bundle with a lower delivery number than this site has accepted before
    #[arg(long)]
    allow_downgrade: bool,
    /// Install missing packages, such as conntrack and socat, from the bundle
    #[arg(long)]
    with_packages: bool,
}

impl InitFlags {
    fn into_options(self, push_images: bool) -> InstallationOptions {
        InstallationOptions {
            cluster_file: self.filename,
            draft: None,
            bundle: self.bundle.artifact,
            push_images,
            allow_downgrade: self.allow_downgrade,
            with_packages: self.with_packages,
        }
    }
}

/// Prepare only the operating systems of all hosts
///
/// Sets host names, /etc/hosts, kernel modules, kernel settings and swap. kk create cluster skips what is done. Safe to
/// run again.
#[derive(clap::Args, Debug)]
pub struct InitOsArgs {
    #[command(flatten)]
    what: InitFlags,
    #[command(flatten)]
    skip: SkipFlag,
    #[command(flatten)]
    change: ChangeFlags,
}

fn os(args: InitOsArgs) -> Result<(), JobError> {
    let (change, options) = (args.change.start()?.skipping(args.skip), args.what.into_options(false));
    change.run_and_print(async |driver| init::os(driver, &options).await, |()| ui::outcome::hosts_prepared(&options))
}

/// Install only the registry, on the hosts of role registry
///
/// Prepares the operating systems of these hosts, makes the certificates, installs the registry, and waits until it
/// answers. Connects to other hosts only if the cluster already exists. kk create cluster skips what is done. Safe to
/// run again.
#[derive(clap::Args, Debug)]
pub struct InitRegistryArgs {
    #[command(flatten)]
    what: InitFlags,
    /// Also push the bundle's images; otherwise kk artifact images push or kk create cluster does it later
    #[arg(long)]
    push_images: bool,
    #[command(flatten)]
    peers: PeersFlag,
    #[command(flatten)]
    change: ChangeFlags,
}

pub(super) fn registry(args: InitRegistryArgs) -> Result<(), JobError> {
    let (change, options) = (args.change.start()?.peers(args.peers), args.what.into_options(args.push_images));
    change.run_and_print(
        async |driver| init::registry(driver, &options).await,
        |registry| ui::outcome::registry(&registry, &options),
    )
}
