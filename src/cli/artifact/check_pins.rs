//! `kk artifact check-pins`

use std::path::PathBuf;

use crate::cli::{Context, OutputFlag};
use crate::error::JobError;
use crate::jobs::artifact::export::{ExportInputs, pins};
use crate::{say, ui};

/// Check that every default version and every addon is still published
///
/// Asks for each binary, image and chart that kk pins, for amd64 and arm64, and downloads none of them. Exit code 6 if
/// one is not available.
#[derive(clap::Args, Debug)]
pub struct Args {
    /// Download from a mirror: HOST=URL for one host, '*=URL' for all; may be repeated
    #[arg(long = "mirror", value_name = "RULE", env = "KK_MIRROR")]
    pub mirrors: Vec<String>,
    /// Catalog of components to use instead of the built-in one
    #[arg(long, value_name = "FILE")]
    pub catalog: Option<PathBuf>,
    #[command(flatten)]
    pub output: OutputFlag,
}

pub fn run(args: Args) -> Result<(), JobError> {
    let context = Context::new(args.output.output)?;
    let inputs = ExportInputs {
        manifest: PathBuf::new(),
        concurrency: 16,
        mirrors: args.mirrors,
        update_lock: true,
        catalog: args.catalog,
        executables: Default::default(),
        cache: None,
    };
    let found = context.runtime.block_on(pins::check(&inputs, &context.events))?;
    if context.json() {
        return ui::print_json(&found);
    }
    let (components, images, charts, skipped) =
        (found.components, found.images, found.charts, found.skipped.join(", "));
    ui::print_line(&say!(
        "{components} downloads, {images} images and {charts} charts are published. Not checked: {skipped}",
        components,
        images,
        charts,
        skipped
    ))
}
