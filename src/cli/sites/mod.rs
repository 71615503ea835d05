//! `kk sites …`: what a vendor knows of closed sites.

mod add;
mod audit;
mod export;
mod find;
mod take;

use std::path::PathBuf;

use clap::Subcommand;

use super::report::Lang;
use super::{Context, OutputFlag};
use crate::error::JobError;
use crate::fleet::Records;
use crate::fleet::verdict::Tally;
use crate::jobs::fleet::{self, KnownSites, list, page};
use crate::ui;

/// List which sites have which release, from their receipts
///
/// For vendors, on the connected side. The records are plain files in a directory with the directories sites and releases; keep it in Git.
/// Exports add their releases, and kk sites take adds receipts and support bundles from sites.
#[derive(clap::Args, Debug)]
#[command(args_conflicts_with_subcommands = true)]
pub struct Args {
    #[command(subcommand)]
    command: Option<Command>,
    #[command(flatten)]
    records: SitesFlag,
    /// Write an HTML page instead of a table
    #[arg(short = 'o', long, value_name = "FILE")]
    output_file: Option<PathBuf>,
    /// Language of the page [default: that of the terminal]
    #[arg(long, value_enum, requires = "output_file")]
    lang: Option<Lang>,
    #[command(flatten)]
    output: OutputFlag,
}

#[derive(Subcommand, Debug)]
enum Command {
    Add(add::Args),
    Take(take::Args),
    Find(find::Args),
    Audit(audit::Args),
    Export(Box<export::Args>),
}

/// The directory of the records.
#[derive(clap::Args, Clone, Debug)]
pub struct SitesFlag {
    /// Directory with the records of your sites [default: the current directory]
    #[arg(long, value_name = "DIR", env = "KK_SITES")]
    pub sites: Option<PathBuf>,
}

/// Where advisories are looked up.
#[derive(clap::Args, Clone, Debug)]
struct AdvisoriesFlag {
    /// Directory, archive or file with OSV, CSAF or VEX advisories; may be repeated [default: advisories/ in the records]
    #[arg(long, value_name = "PATH")]
    advisories: Vec<PathBuf>,
}

impl AdvisoriesFlag {
    fn or_of(self, records: &Records) -> Vec<PathBuf> {
        if self.advisories.is_empty() { records.advisories().into_iter().collect() } else { self.advisories }
    }
}

/// Lets scripts tell the three results apart.
#[derive(clap::Args, Clone, Debug)]
pub(super) struct ExitCodeFlag {
    /// Exit with code 13 if anything is affected, otherwise with 14 if a result is unknown
    #[arg(long)]
    exit_code: bool,
}

impl ExitCodeFlag {
    pub(super) fn check(&self, tally: &Tally) -> Result<(), JobError> {
        if self.exit_code { fleet::find::require_not_affected(tally) } else { Ok(()) }
    }
}

pub fn run(args: Args) -> Result<(), JobError> {
    match args.command {
        Some(Command::Add(args)) => return add::run(args),
        Some(Command::Take(args)) => return take::run(args),
        Some(Command::Find(args)) => return find::run(args),
        Some(Command::Audit(args)) => return audit::run(args),
        Some(Command::Export(args)) => return export::run(*args),
        None => {}
    }
    let context = Context::new(args.output.output)?;
    let records = fleet::records(args.records.sites.as_ref())?;
    let known = KnownSites::read(&records, &context.events)?;
    if let Some(path) = args.output_file {
        let language = Lang::or_spoken(args.lang);
        let path = page::write(&records, &known, &path, language, &context.events)?;
        return ui::print_line(&path.display().to_string());
    }
    let rows = list::rows(&known);
    context.print(&rows, |rows| ui::sites(rows))
}
