//! `kk precheck`

use crate::cli::hosts::LookFlags;
use crate::cli::{Context, OutputFormat};
use crate::error::JobError;
use crate::event;
use crate::jobs::precheck;
use crate::ui;

/// Check whether the hosts of a cluster file meet the requirements, without a bundle
///
/// Runs the checks of kk create cluster that need no bundle, and measures the speed of etcd's disks with a small file
/// that it removes again. Changes nothing else. Exit code 5 if a check fails.
#[derive(clap::Args, Debug)]
pub struct Args {
    #[command(flatten)]
    look: LookFlags,
}

pub fn run(args: Args) -> Result<(), JobError> {
    let context = Context::new(args.look.output.output)?;
    let options =
        precheck::PrecheckOptions { cluster_file: args.look.filename, connect: args.look.hosts.into_options() };
    // The result is one JSON object, and nothing else is.
    let events = if context.json() { event::silent() } else { context.events.clone() };
    let found = context.runtime.block_on(precheck::run(&options, &events))?;
    match args.look.output.output {
        OutputFormat::Json => ui::print_json(&found)?,
        OutputFormat::Text => ui::print_line(&ui::precheck(&found))?,
    }
    precheck::verdict(&found)
}
