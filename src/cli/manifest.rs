//! `kk manifest …`: what is to be carried.

use std::path::PathBuf;

use clap::Subcommand;

use super::{Context, ExecutablesFlag, OutputFlag};
use crate::error::JobError;
use crate::jobs::artifact::export::{ExportInputs, find_images, lock};
use crate::{say, ui};

/// Work with manifests
#[derive(Subcommand, Debug)]
pub enum ManifestCommand {
    FindImages(ManifestFindImagesArgs),
    Lock(ManifestLockArgs),
}

pub fn run(command: ManifestCommand) -> Result<(), JobError> {
    match command {
        ManifestCommand::FindImages(args) => find_images(args),
        ManifestCommand::Lock(args) => lock(args),
    }
}

/// Find the images that charts and YAML files need, and add them to a manifest
///
/// Renders charts with Helm, and reads workloads, custom resources, arguments and variables. Searches the charts and
/// addons of the manifest, the addons of the cluster file with their values, and every PATH. Downloads charts and Helm
/// as kk artifact export does. Images that only seem to be named, for example in a ConfigMap, are listed apart and never
/// added. Exit code 3 if something could not be read.
#[derive(clap::Args, Debug)]
pub struct ManifestFindImagesArgs {
    /// Chart (directory or .tgz), YAML file, or directory with them; - for standard input
    #[arg(value_name = "PATH", required_unless_present_any = ["manifest", "filename"])]
    pub paths: Vec<PathBuf>,
    /// Manifest file
    #[arg(short = 'm', long, value_name = "FILE")]
    pub manifest: Option<PathBuf>,
    /// Cluster file
    #[arg(short = 'f', long = "filename", value_name = "FILE")]
    pub filename: Option<PathBuf>,
    /// Add missing images to spec.images of the manifest; the rest of the file stays unchanged
    #[arg(long, requires = "manifest")]
    pub write: bool,
    /// Download from a mirror: HOST=URL for one host, '*=URL' for all; may be repeated
    #[arg(long = "mirror", value_name = "RULE", env = "KK_MIRROR")]
    pub mirrors: Vec<String>,
    #[command(flatten)]
    pub output: OutputFlag,
}

fn find_images(args: ManifestFindImagesArgs) -> Result<(), JobError> {
    let context = Context::new(args.output.output)?;
    let options = find_images::FindImagesOptions {
        paths: args.paths,
        manifest: args.manifest,
        cluster_file: args.filename,
        write: args.write,
        mirrors: args.mirrors,
    };
    let outcome = context.runtime.block_on(find_images::run(&options, &context.events))?;
    context.print(&outcome, ui::found_images)?;
    outcome.verdict()
}

/// Write the lock file of a manifest, for review before an export
///
/// Resolves every tag to a digest, and every component and file to a SHA-256 and a size. Does not download images, nor
/// files with a published checksum. Downloads other files, and keeps them in the cache for the export.
#[derive(clap::Args, Debug)]
pub struct ManifestLockArgs {
    /// Manifest file; the lock is written beside it
    #[arg(short = 'm', long, value_name = "FILE")]
    pub manifest: PathBuf,
    /// Resolve everything again, and ignore the existing lock
    #[arg(long)]
    pub update_lock: bool,
    /// Write nothing; fail and show the difference if upstream no longer matches the lock
    #[arg(long, conflicts_with = "update_lock")]
    pub check: bool,
    /// Number of parallel downloads
    #[arg(long, value_name = "N", default_value_t = 8)]
    pub concurrency: usize,
    /// Download from a mirror: HOST=URL for one host, '*=URL' for all; may be repeated
    #[arg(long = "mirror", value_name = "RULE", env = "KK_MIRROR")]
    pub mirrors: Vec<String>,
    /// Catalog of components to use instead of the built-in one
    #[arg(long, value_name = "FILE")]
    pub catalog: Option<PathBuf>,
    #[command(flatten)]
    pub executables: ExecutablesFlag,
    #[command(flatten)]
    pub output: OutputFlag,
}

fn lock(args: ManifestLockArgs) -> Result<(), JobError> {
    let context = Context::new(args.output.output)?;
    let inputs = ExportInputs {
        manifest: args.manifest,
        concurrency: args.concurrency,
        mirrors: args.mirrors,
        update_lock: args.update_lock,
        catalog: args.catalog,
        executables: args.executables.by_arch(),
        cache: None,
    };
    let options = lock::LockOptions { inputs, check: args.check };
    let outcome = context.runtime.block_on(lock::run(&options, &context.events))?;
    if context.json() {
        return ui::print_json(&outcome);
    }
    let state = match (args.check, outcome.changes.is_empty()) {
        (true, _) => say!("matches upstream"),
        (false, true) => say!("is unchanged"),
        (false, false) => say!("is written"),
    };
    let lock::LockOutcome { components, images, blobs, files, .. } = outcome;
    let path = outcome.path.display();
    let mut lines = outcome.changes;
    lines.push(say!(
        "{path} {state}: {components} components, {images} images ({blobs} blobs), {files} files",
        path,
        state,
        components,
        images,
        blobs,
        files
    ));
    ui::print_line(&lines.join("\n"))
}
