//! `kk plan`

use std::path::PathBuf;

use crate::cli::OutputFlag;
use crate::cli::change::{ChangeFlags, PeersFlag};
use crate::cli::create::cluster::{InstallFlags, install};
use crate::cli::hosts::HostFlags;
use crate::error::JobError;
use crate::jobs::create::cluster::InstallVerb;

/// Show what kk create cluster would change on each host, and change nothing
///
/// With --save, the plan is kept in a file. kk create cluster --plan FILE runs it if the site has not changed since.
/// The other commands that change hosts have --save-plan.
#[derive(clap::Args, Debug)]
pub struct Args {
    #[command(flatten)]
    what: InstallFlags,
    /// Save the plan in this file, for approval
    #[arg(long, value_name = "FILE")]
    save: Option<PathBuf>,
    #[command(flatten)]
    hosts: HostFlags,
    #[command(flatten)]
    output: OutputFlag,
}

pub fn run(args: Args) -> Result<(), JobError> {
    let Args { what, save, hosts, output } = args;
    let change = ChangeFlags { dry_run: true, save_plan: save, plan: None, yes: false, hosts, output };
    // Nothing is brought to any host.
    install(InstallVerb::CreateCluster, what, PeersFlag { no_peers: true }, change)
}
