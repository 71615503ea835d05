//! `kk cache …`: what exports keep for the next one.

use std::time::Duration;

use clap::Subcommand;

use super::{Context, OutputFlag, OutputFormat};
use crate::error::JobError;
use crate::fetch::CacheLimits;
use crate::jobs::cache;
use crate::{quantity, say, ui};

/// Show and prune the cache of downloads
#[derive(Subcommand, Debug)]
pub enum CacheCommand {
    #[command(visible_alias = "show")]
    List(CacheListArgs),
    Prune(CachePruneArgs),
    Path(CachePathArgs),
}

pub fn run(command: CacheCommand) -> Result<(), JobError> {
    match command {
        CacheCommand::List(args) => list(args),
        CacheCommand::Prune(args) => prune(args),
        CacheCommand::Path(args) => path(args),
    }
}

/// List the files in the cache: size, last use and purpose
#[derive(clap::Args, Debug)]
pub struct CacheListArgs {
    #[command(flatten)]
    pub output: OutputFlag,
}

fn list(args: CacheListArgs) -> Result<(), JobError> {
    let listing = cache::list()?;
    match args.output.output {
        OutputFormat::Json => ui::print_json(&listing),
        OutputFormat::Text => ui::print_line(&ui::cache(&listing)),
    }
}

/// Remove files from the cache; without limits, all files
///
/// Waits for running exports, and never removes files that they use. Records of exports stay: they are small, and delta
/// bundles need them.
#[derive(clap::Args, Debug)]
pub struct CachePruneArgs {
    /// Remove files that no export has used for this time: 30d, 12h, 8w
    #[arg(long, value_name = "AGE", value_parser = quantity::parse_age)]
    pub older_than: Option<Duration>,
    /// Remove the least recently used files until the cache is no larger than this: 20G, 500M
    #[arg(long, value_name = "SIZE", value_parser = quantity::parse_bytes)]
    pub max_size: Option<u64>,
    /// Show what would be removed, and remove nothing
    #[arg(long)]
    pub dry_run: bool,
    /// Answer yes to every question
    #[arg(short = 'y', long)]
    pub yes: bool,
    #[command(flatten)]
    pub output: OutputFlag,
}

fn prune(args: CachePruneArgs) -> Result<(), JobError> {
    let context = Context::new(args.output.output)?;
    let prune = cache::Prune {
        limits: CacheLimits { older_than: args.older_than, max_size: args.max_size },
        dry_run: args.dry_run,
        confirm: ui::confirmation(args.yes),
    };
    let pruned = context.runtime.block_on(cache::prune(&prune, &context.events))?;
    if context.json() {
        return ui::print_json(&pruned);
    }
    let (files, unfinished, kept) = (pruned.files, pruned.unfinished, quantity::bytes(pruned.kept));
    let size = quantity::bytes(pruned.freed.saturating_add(pruned.in_outputs));
    ui::print_line(&match pruned.dry_run {
        true => say!(
            "would remove {files} files and {unfinished} unfinished downloads, {size}; {kept} would stay",
            files,
            unfinished,
            size,
            kept
        ),
        false => say!(
            "removed {files} files and {unfinished} unfinished downloads, {size}; {kept} stay",
            files,
            unfinished,
            size,
            kept
        ),
    })?;
    if pruned.in_outputs > 0 {
        let size = quantity::bytes(pruned.in_outputs);
        ui::print_line(&say!("{size} of that becomes free once you delete the exported bundles that hold it", size))?;
    }
    Ok(())
}

/// Print the directory of the cache
#[derive(clap::Args, Debug)]
pub struct CachePathArgs {}

fn path(_args: CachePathArgs) -> Result<(), JobError> {
    ui::print_line(&cache::path()?.display().to_string())
}
