//! `kk artifact import`

use crate::cli::artifact::store::StoreFlags;
use crate::cli::{ArtifactFlag, Context, OutputFlag};
use crate::error::JobError;
use crate::jobs::artifact::import;
use crate::{quantity, say, ui};

/// Import a bundle into a site's store
///
/// A store keeps content that bundles share only once. It is an OCI image layout that skopeo and oras read. The store
/// completes a delta bundle. Every byte is checked while it is written. To continue an interrupted import, run it
/// again.
#[derive(clap::Args, Debug)]
pub struct Args {
    #[command(flatten)]
    pub bundle: ArtifactFlag,
    #[command(flatten)]
    pub store: StoreFlags,
    /// Accept a bundle with a lower delivery number than this site has accepted before
    #[arg(long)]
    pub allow_downgrade: bool,
    #[command(flatten)]
    pub output: OutputFlag,
}

pub fn run(args: Args) -> Result<(), JobError> {
    let context = Context::new(args.output.output)?;
    let options = import::ImportOptions {
        bundle: args.bundle.artifact,
        place: args.store.into_place(),
        allow_downgrade: args.allow_downgrade,
    };
    let imported = import::run(&options, &context.events)?;
    if context.json() {
        return ui::print_json(&imported);
    }
    let import::Imported { name, written, found, digest, .. } = &imported;
    let (store, size, took) =
        (imported.store.display(), quantity::bytes(imported.bytes), quantity::seconds(imported.seconds));
    ui::print_line(&say!(
        "{name} is in {store}: {written} contents written ({size}), {found} existed, in {took}\ndigest {digest}",
        name,
        store,
        written,
        size,
        found,
        took,
        digest
    ))
}
