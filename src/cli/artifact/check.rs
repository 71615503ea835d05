//! `kk artifact check`

use std::path::PathBuf;

use crate::cli::{ArtifactFlag, Context, OutputFlag};
use crate::error::JobError;
use crate::jobs::artifact::check;
use crate::ui;

/// Check whether a bundle has everything that a cluster file needs
///
/// Checks components, packages and images for every role and architecture: those of kubeadm, the network plugin, the
/// load balancer and addons, and those that charts name after rendering with the bundle's own helm. Lists what is
/// missing and what is not needed. Exit code 4 if something is missing.
#[derive(clap::Args, Debug)]
pub struct Args {
    #[command(flatten)]
    pub bundle: ArtifactFlag,
    /// Cluster file
    #[arg(short = 'f', long = "filename", value_name = "FILE")]
    pub filename: PathBuf,
    #[command(flatten)]
    pub output: OutputFlag,
}

pub fn run(args: Args) -> Result<(), JobError> {
    let context = Context::new(args.output.output)?;
    let options = check::ArtifactCheckOptions { bundle: args.bundle.artifact, cluster_file: args.filename };
    let checked = context.runtime.block_on(check::run(&options, &context.events))?;
    context.print(&checked, ui::sufficiency)?;
    checked.verdict()
}
