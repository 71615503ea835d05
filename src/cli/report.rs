//! `kk report`

use std::path::PathBuf;

use clap::ValueEnum;

use crate::cli::hosts::LookFlags;
use crate::cli::{Context, PassphraseFlag};
use crate::error::{JobError, Kind};
use crate::event;
use crate::jobs::artifact::sign::Signing;
use crate::jobs::report::{self, ReportOutput};
use crate::language::Language;
use crate::ui;

/// Write a report for acceptance on site: one HTML page to print and sign
///
/// Lists the delivered bundle, hosts, the checks of kk status, certificates, runs, and differences from the cluster file.
/// Changes nothing on hosts. Exits with 12 if a check fails, and still writes the page. --output json prints the
/// content as JSON, and writes a page only if -o names one.
#[derive(clap::Args, Debug)]
pub struct Args {
    #[command(flatten)]
    pub look: LookFlags,
    /// The page to write [default: report-<cluster>-<time>.html in the current directory]
    #[arg(short = 'o', long, value_name = "FILE")]
    pub output_file: Option<PathBuf>,
    /// Language of the page [default: that of the terminal]
    #[arg(long, value_enum)]
    pub lang: Option<Lang>,
    /// Sign the page with this key; the signature is written beside it, with .sig at its end
    #[arg(long, value_name = "KEY")]
    pub sign: Option<PathBuf>,
    #[command(flatten)]
    pub passphrase: PassphraseFlag,
}

/// Language of the page.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub enum Lang {
    /// English
    En,
    /// Chinese
    Zh,
}

impl Lang {
    /// The language that was named, else that of the terminal.
    pub fn or_spoken(named: Option<Self>) -> Language {
        named.map_or_else(Language::spoken, Language::from)
    }
}

impl From<Lang> for Language {
    fn from(lang: Lang) -> Self {
        match lang {
            Lang::En => Self::English,
            Lang::Zh => Self::Chinese,
        }
    }
}

pub fn run(args: Args) -> Result<(), JobError> {
    let context = Context::new(args.look.output.output)?;
    let output = match (args.output_file, context.json()) {
        (Some(path), _) => ReportOutput::File(path),
        (None, false) => ReportOutput::Named,
        (None, true) if args.sign.is_some() => {
            return Err(JobError::new(Kind::Usage, "there is no page to sign").hint("name one with -o"));
        }
        (None, true) => ReportOutput::None,
    };
    let passphrase = args.passphrase.source();
    let options = report::ReportOptions {
        cluster_file: args.look.filename,
        output,
        language: Lang::or_spoken(args.lang),
        signing: args.sign.map(|key| Signing { key, passphrase }),
        connect: args.look.hosts.into_options(),
    };
    // The result is one JSON object, and nothing else is.
    let events = if context.json() { event::silent() } else { context.events.clone() };
    let outcome = context.runtime.block_on(report::run(&options, &events))?;
    if context.json() {
        ui::print_json(&outcome.report)?;
    } else {
        for path in &outcome.written {
            ui::print_line(&path.display().to_string())?;
        }
    }
    outcome.verdict()
}
