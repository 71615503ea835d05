//! `kk sites take`

use std::path::PathBuf;

use super::SitesFlag;
use crate::cli::{Context, OutputFlag};
use crate::error::JobError;
use crate::jobs::fleet::{self, take};
use crate::ui;

/// File receipts and support bundles under the site whose key signed them
///
/// Also takes bundles from kk artifact export, for releases that were exported before there were records: keeps their inventory and
/// lists the packages in their images.
#[derive(clap::Args, Debug)]
pub struct Args {
    /// Receipts, support bundles, or bundles
    #[arg(value_name = "FILE", required = true)]
    files: Vec<PathBuf>,
    #[command(flatten)]
    records: SitesFlag,
    #[command(flatten)]
    output: OutputFlag,
}

pub fn run(args: Args) -> Result<(), JobError> {
    let context = Context::new(args.output.output)?;
    let records = fleet::records(args.records.sites.as_ref())?;
    let outcome = context.runtime.block_on(take::run(&records, &args.files, &context.events))?;
    match context.json() {
        true => ui::print_json(&outcome.taken)?,
        false => outcome.taken.iter().try_for_each(|taken| ui::print_line(&ui::taken(taken)))?,
    }
    outcome.verdict()
}
