//! `kk artifact inspect`

use crate::cli::{ArtifactFlag, OutputFlag, OutputFormat};
use crate::error::JobError;
use crate::jobs::artifact::inspect;
use crate::ui;

/// Show the contents of a bundle
///
/// Reads only the inventory, so it is quick for any size. --output json prints the inventory unchanged.
#[derive(clap::Args, Debug)]
pub struct Args {
    #[command(flatten)]
    pub bundle: ArtifactFlag,
    #[command(flatten)]
    pub output: OutputFlag,
}

pub fn run(args: Args) -> Result<(), JobError> {
    let contents = inspect::run(&args.bundle.artifact)?;
    match args.output.output {
        OutputFormat::Json => ui::print_json(&contents.inventory),
        OutputFormat::Text => ui::print_line(&ui::contents(&contents)),
    }
}
