//! `kk artifact diff`

use std::path::PathBuf;

use crate::cli::{OutputFlag, OutputFormat};
use crate::error::{JobError, Kind};
use crate::jobs::artifact::diff;
use crate::ui;

/// Show the differences between two bundles
///
/// Compares only the inventories, so it is quick for any size. Lists added, removed and changed components, images,
/// charts, packages and files, and the bytes that were added, removed and kept. Also shows what a delta bundle would carry to
/// a site that has the old one.
#[derive(clap::Args, Debug)]
pub struct Args {
    /// Bundle that the site has; for a split bundle, any of its parts or their directory
    #[arg(value_name = "OLD")]
    pub old: PathBuf,
    /// New bundle
    #[arg(value_name = "NEW")]
    pub new: PathBuf,
    /// Exit code 10 if the bundles differ
    #[arg(long)]
    pub exit_code: bool,
    #[command(flatten)]
    pub output: OutputFlag,
}

pub fn run(args: Args) -> Result<(), JobError> {
    let compared = diff::run(&args.old, &args.new)?;
    match args.output.output {
        OutputFormat::Json => ui::print_json(&compared)?,
        OutputFormat::Text => ui::print_line(&ui::changes(&compared))?,
    }
    if args.exit_code && !compared.diff.is_empty() {
        let message = format!("{} and {} differ", args.old.display(), args.new.display());
        return Err(JobError::new(Kind::Different, message));
    }
    Ok(())
}
