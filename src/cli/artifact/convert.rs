//! `kk artifact convert`

use std::path::PathBuf;

use crate::cli::{Context, OutputFlag};
use crate::error::JobError;
use crate::jobs::artifact::convert;
use crate::ui;

/// Use the content of a KubeKey artifact for a bundle
///
/// Writes a manifest and its lock, and keeps images and binaries in the cache. kk artifact export then downloads only what
/// the artifact does not have.
#[derive(clap::Args, Debug)]
pub struct Args {
    /// Artifact of KubeKey 3
    #[arg(short = 'a', long = "artifact", value_name = "FILE")]
    kubekey: PathBuf,
    /// Manifest to write
    #[arg(short = 'm', long, value_name = "FILE", default_value = "manifest-converted.yaml")]
    manifest: PathBuf,
    /// Name of the manifest
    #[arg(long, default_value = "converted")]
    name: String,
    /// Replace an existing file
    #[arg(long)]
    overwrite: bool,
    #[command(flatten)]
    output: OutputFlag,
}

pub fn run(args: Args) -> Result<(), JobError> {
    let context = Context::new(args.output.output)?;
    let options = convert::ConvertOptions {
        artifact: args.kubekey,
        manifest: args.manifest,
        name: args.name,
        overwrite: args.overwrite,
    };
    let converted = context.runtime.block_on(convert::run(&options, &context.events))?;
    if context.json() { ui::print_json(&converted) } else { ui::print_line(&ui::converted(&converted)) }
}
