//! `kk sites audit`

use super::{AdvisoriesFlag, ExitCodeFlag, SitesFlag};
use crate::cli::{Context, OutputFlag};
use crate::error::JobError;
use crate::jobs::fleet::survey::Survey;
use crate::jobs::fleet::{self, KnownSites, audit, question};
use crate::ui;

/// List the advisories that affect each site, by severity
///
/// Checks every advisory against every site, with the same three results as kk sites find. At a site, use kk artifact audit.
#[derive(clap::Args, Debug)]
pub struct Args {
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
    let database = question::load(&args.advisories.or_of(&records), &context.events)?;
    let known = KnownSites::read(&records, &context.events)?;
    let audit = audit::audit(&Survey::of(&known, &database, &context.events));
    context.print(&audit, ui::audit_of_sites)?;
    args.exit.check(&audit.tally)
}
