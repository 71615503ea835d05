//! `kk status`

use crate::cli::hosts::LookFlags;
use crate::cli::{Context, OutputFormat};
use crate::error::JobError;
use crate::event;
use crate::jobs::status;
use crate::ui;

/// Show the state of a cluster: hosts, nodes, etcd, registry, certificates, disks, drift
///
/// Asks each host over SSH, and changes nothing. Prints first what is not healthy, then a line for each component.
/// Exit code 12 if something is not healthy.
#[derive(clap::Args, Debug)]
pub struct Args {
    #[command(flatten)]
    pub look: LookFlags,
    /// Show every check on every host; JSON output always has all of them
    #[arg(long)]
    pub all: bool,
    /// Also run a pod on each node for a few seconds, and check that it reaches another node, a Service, DNS and the API server
    #[arg(long)]
    pub probe: bool,
}

pub fn run(args: Args) -> Result<(), JobError> {
    let context = Context::new(args.look.output.output)?;
    let options = status::StatusOptions {
        cluster_file: args.look.filename,
        connect: args.look.hosts.into_options(),
        probe: args.probe,
    };
    // The result is one JSON object, and nothing else is.
    let events = if context.json() { event::silent() } else { context.events.clone() };
    let found = context.runtime.block_on(status::run(&options, &events))?;
    match args.look.output.output {
        OutputFormat::Json => ui::print_json(&found)?,
        OutputFormat::Text if args.all => ui::print_line(&ui::status_in_full(&found))?,
        OutputFormat::Text => {
            ui::print_line(&ui::status_in_short(&found))?;
            ui::note("kk status --all shows every check.".to_owned());
        }
    }
    status::verdict(&found)
}
