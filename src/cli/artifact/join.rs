//! `kk artifact join`

use std::path::PathBuf;

use crate::cli::{ArtifactFlag, Context, OutputFormat};
use crate::error::JobError;
use crate::jobs::artifact::join;
use crate::{quantity, say, ui};

/// Join the parts of a bundle into one file
///
/// Rarely needed: every command reads the parts directly. Each part is checked while it is copied.
#[derive(clap::Args, Debug)]
pub struct Args {
    #[command(flatten)]
    pub bundle: ArtifactFlag,
    /// File to write; without it, the bundle's own name in the current directory
    #[arg(short = 'o', long, value_name = "FILE")]
    pub output: Option<PathBuf>,
    /// Answer yes to every question: replace the file if it exists
    #[arg(short = 'y', long)]
    pub yes: bool,
    #[arg(long = "result-format", env = "KK_OUTPUT", hide = true, value_enum, default_value_t = OutputFormat::Text)]
    pub format: OutputFormat,
}

pub fn run(args: Args) -> Result<(), JobError> {
    let context = Context::new(args.format)?;
    let options = join::JoinOptions { bundle: args.bundle.artifact, output: args.output, overwrite: args.yes };
    let joined = join::run(&options, &context.events)?;
    if context.json() {
        return ui::print_json(&joined);
    }
    let (path, size, took) = (joined.path.display(), quantity::bytes(joined.size), quantity::seconds(joined.seconds));
    let (parts, digest) = (joined.parts, &joined.digest);
    ui::print_line(&say!(
        "{path}: {size} of {parts} parts, in {took}\ndigest {digest}",
        path,
        size,
        parts,
        took,
        digest
    ))
}
