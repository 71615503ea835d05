//! `kk artifact audit`

use std::path::PathBuf;

use crate::cli::sites::ExitCodeFlag;
use crate::cli::{Context, OutputFlag};
use crate::error::JobError;
use crate::jobs::artifact::audit;
use crate::jobs::fleet::question;
use crate::ui;

/// List the advisories that affect a bundle or a site, by severity
///
/// Reads the packages in the images and binaries of a bundle, and checks them against advisories that you provide. With only a cluster
/// file, it checks the platform and the applications of that site. It needs no network and connects to no host.
#[derive(clap::Args, Debug)]
pub struct Args {
    /// Bundle from kk artifact export, or any of its parts
    #[arg(short = 'a', long, value_name = "PATH", required_unless_present = "filename")]
    artifact: Vec<PathBuf>,
    /// Cluster file of the site
    #[arg(short = 'f', long = "filename", value_name = "FILE")]
    filename: Option<PathBuf>,
    /// Directory, archive or file with OSV, CSAF or VEX advisories; may be repeated
    #[arg(long, value_name = "PATH", required = true)]
    advisories: Vec<PathBuf>,
    #[command(flatten)]
    exit: ExitCodeFlag,
    #[command(flatten)]
    output: OutputFlag,
}

pub fn run(args: Args) -> Result<(), JobError> {
    let context = Context::new(args.output.output)?;
    let database = question::load(&args.advisories, &context.events)?;
    let audit =
        context.runtime.block_on(audit::run(&args.artifact, args.filename.as_deref(), &database, &context.events))?;
    context.print(&audit, ui::audit_of_bundles)?;
    args.exit.check(&audit.tally)
}
