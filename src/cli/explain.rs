//! `kk explain`

use super::{OutputFlag, OutputFormat};
use crate::error::JobError;
use crate::jobs::config::explain;
use crate::ui;

/// Explain a field of the cluster file, the manifest or an Application
///
/// Shows its purpose, type, default, allowed values, the effect of a change on a running cluster, and the fields below
/// it. Lists need no index: spec.hosts.address.
#[derive(clap::Args, Debug)]
pub struct Args {
    /// The field, such as spec.network.calico; of other files, manifest.spec.images or application.spec.services
    #[arg(default_value = "cluster")]
    field: String,
    /// Show the fields of all levels below, not only of the next one
    #[arg(long)]
    recursive: bool,
    #[command(flatten)]
    output: OutputFlag,
}

pub fn run(args: Args) -> Result<(), JobError> {
    let explained = explain::run(&args.field)?;
    if args.output.output == OutputFormat::Json {
        return ui::print_json(&explained);
    }
    ui::print_line(&ui::explained(&explained, args.recursive))
}
