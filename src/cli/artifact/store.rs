//! `kk artifact store …`

use std::path::PathBuf;

use clap::Subcommand;

use crate::cli::{Context, OutputFlag};
use crate::error::JobError;
use crate::jobs::artifact::import::TargetStore;
use crate::jobs::artifact::store;
use crate::{quantity, say, ui};

/// Show and prune the store of kk artifact import
#[derive(Subcommand, Debug)]
pub enum StoreCommand {
    List(ListArgs),
    Prune(PruneArgs),
}

/// Which store is meant.
#[derive(clap::Args, Clone, Debug)]
#[group(required = true, multiple = false)]
pub struct StoreFlags {
    /// Cluster file: use its site's store, .kk/<cluster>/store
    #[arg(short = 'f', long = "filename", value_name = "FILE")]
    pub filename: Option<PathBuf>,
    /// Directory of the store
    #[arg(long, value_name = "DIR")]
    pub store: Option<PathBuf>,
}

impl StoreFlags {
    pub fn into_place(self) -> TargetStore {
        match (self.filename, self.store) {
            (Some(file), _) => TargetStore::Site(file),
            (None, folder) => TargetStore::Folder(folder.unwrap_or_default()),
        }
    }
}

/// List the bundles in a store, the newest import last
#[derive(clap::Args, Debug)]
pub struct ListArgs {
    #[command(flatten)]
    pub store: StoreFlags,
    #[command(flatten)]
    pub output: OutputFlag,
}

/// Remove all bundles except the newest, and the content that only they need
///
/// Always keeps the bundle that the site's hosts run, and the one before it.
#[derive(clap::Args, Debug)]
pub struct PruneArgs {
    #[command(flatten)]
    pub store: StoreFlags,
    /// How many of the newest imports to keep
    #[arg(long, value_name = "N", default_value_t = 1)]
    pub keep: usize,
    /// Answer yes to every question
    #[arg(short = 'y', long)]
    pub yes: bool,
    #[command(flatten)]
    pub output: OutputFlag,
}

pub fn run(command: StoreCommand) -> Result<(), JobError> {
    match command {
        StoreCommand::List(args) => list(args),
        StoreCommand::Prune(args) => prune(args),
    }
}

fn list(args: ListArgs) -> Result<(), JobError> {
    let context = Context::new(args.output.output)?;
    let kept = store::list(&args.store.into_place())?;
    if context.json() {
        return ui::print_json(&kept);
    }
    let rows = kept.iter().map(|one| {
        let counts = [one.components, one.images].map(|count| count.to_string());
        let [components, images] = counts;
        [one.name.clone(), components, images, quantity::bytes(one.size), one.digest.to_string()]
    });
    ui::print_line(ui::table(&["bundle", "components", "images", "size", "digest"], rows).trim_end())
}

fn prune(args: PruneArgs) -> Result<(), JobError> {
    let context = Context::new(args.output.output)?;
    let removed = store::prune(&args.store.into_place(), args.keep, &ui::confirmation(args.yes))?;
    if context.json() {
        return ui::print_json(&removed);
    }
    let (bundles, contents, size) = (removed.bundles.len(), removed.contents, quantity::bytes(removed.bytes));
    ui::print_line(&say!("removed {bundles} bundles and {contents} contents ({size})", bundles, contents, size))
}
