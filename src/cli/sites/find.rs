//! `kk sites find`

use super::{AdvisoriesFlag, ExitCodeFlag, SitesFlag};
use crate::cli::{Context, OutputFlag};
use crate::error::JobError;
use crate::jobs::fleet::survey::Survey;
use crate::jobs::fleet::{self, KnownSites, find, question};
use crate::ui;

/// Find the sites that a package, an image or an advisory affects
///
/// Each site is affected, not affected, or unknown with the reason. A site is not affected only if its receipts cover all its products
/// and the package type was cataloged in every image and binary of its releases.
#[derive(clap::Args, Debug)]
pub struct Args {
    /// NAME, NAME@VERSION or 'NAME@>=2.0,<2.15'; a package URL; an image; a SHA-256; a CVE or GHSA ID; or an OSV, CSAF or VEX file
    #[arg(value_name = "PACKAGE")]
    package: String,
    /// Print a text for each affected or unknown site, in the language of the site
    #[arg(long)]
    advisory: bool,
    #[command(flatten)]
    advisories: AdvisoriesFlag,
    #[command(flatten)]
    exit: ExitCodeFlag,
    #[command(flatten)]
    records: SitesFlag,
    #[command(flatten)]
    output: OutputFlag,
}

pub fn run(args: Args) -> Result<(), JobError> {
    let context = Context::new(args.output.output)?;
    let records = fleet::records(args.records.sites.as_ref())?;
    let database = question::read(&args.package, &args.advisories.or_of(&records), &context.events)?;
    let known = KnownSites::read(&records, &context.events)?;
    let found = find::found(&Survey::of(&known, &database, &context.events));
    match (args.advisory, context.json()) {
        (true, true) => ui::print_json(&ui::notices_of(&found, &known))?,
        (true, false) => ui::print_line(&ui::notices(&ui::notices_of(&found, &known), &found.tally))?,
        (false, true) => ui::print_json(&found)?,
        (false, false) => ui::print_line(&ui::found_at_sites(&found))?,
    }
    args.exit.check(&found.tally)
}
