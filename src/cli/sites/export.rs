//! `kk sites export`

use std::path::PathBuf;

use clap::ValueEnum;

use super::SitesFlag;
use crate::cli::{Context, ExecutablesFlag, OutputFlag, PassphraseFlag};
use crate::error::JobError;
use crate::jobs::artifact::export::{self, ExportInputs};
use crate::jobs::artifact::sign::Signing;
use crate::jobs::fleet;
use crate::sbom::Depth;
use crate::ui;

/// Export a new release once for each group of sites that have the same, as a delta
///
/// Finds in the records what each site has. The bundles of earlier releases are not needed, nor the machine that exported them.
#[derive(clap::Args, Debug)]
pub struct Args {
    /// Manifest or Application of the new release
    #[arg(short = 'm', long, value_name = "FILE")]
    manifest: PathBuf,
    /// Directory for the bundles
    #[arg(short = 'o', long, value_name = "DIR", default_value = "deltas")]
    output_folder: PathBuf,
    /// Format of the bundles
    #[arg(long, value_enum, default_value_t = Format::TarGz)]
    format: Format,
    /// Export for this site only, a full bundle if it has nothing yet; may be repeated
    #[arg(long = "site", value_name = "NAME")]
    only: Vec<String>,
    /// Number of parallel downloads
    #[arg(long, value_name = "N", default_value_t = 6)]
    concurrency: usize,
    /// Download from a mirror: HOST=URL for one host, '*=URL' for all; may be repeated
    #[arg(long = "mirror", value_name = "RULE", env = "KK_MIRROR")]
    mirrors: Vec<String>,
    /// Catalog of components to use instead of the built-in one
    #[arg(long, value_name = "FILE")]
    catalog: Option<PathBuf>,
    /// Do not render the charts of an Application to check that it lists all their images
    #[arg(long)]
    skip_chart_check: bool,
    #[command(flatten)]
    executables: ExecutablesFlag,
    /// Sign the bundles with this key, as kk artifact sign does
    #[arg(long, value_name = "FILE")]
    sign_key: Option<PathBuf>,
    #[command(flatten)]
    passphrase: PassphraseFlag,
    /// Answer yes to every question: replace bundles that exist
    #[arg(short = 'y', long)]
    yes: bool,
    #[command(flatten)]
    records: SitesFlag,
    #[command(flatten)]
    output: OutputFlag,
}

/// Formats of a bundle.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
enum Format {
    Tar,
    #[value(name = "tar.gz")]
    TarGz,
    #[value(name = "tar.zst")]
    TarZst,
}

impl Format {
    fn ending(self) -> &'static str {
        match self {
            Self::Tar => "tar",
            Self::TarGz => "tar.gz",
            Self::TarZst => "tar.zst",
        }
    }
}

pub fn run(args: Args) -> Result<(), JobError> {
    let context = Context::new(args.output.output)?;
    let records = fleet::records(args.records.sites.as_ref())?;
    let inputs = ExportInputs {
        manifest: args.manifest,
        concurrency: args.concurrency,
        mirrors: args.mirrors,
        update_lock: false,
        catalog: args.catalog,
        executables: args.executables.by_arch(),
        cache: None,
    };
    let export = export::ExportOptions {
        inputs,
        output: PathBuf::new(),
        overwrite: args.yes,
        base: Vec::new(),
        cluster_file: None,
        skip_chart_check: args.skip_chart_check,
        no_cache: false,
        sync: false,
        signing: args.sign_key.map(|key| Signing { key, passphrase: args.passphrase.source() }),
        sbom: Some(Depth::Images),
        records: None,
    };
    let ending = args.format.ending().to_owned();
    let options = fleet::export::SitesExportOptions { export, folder: args.output_folder, ending, sites: args.only };
    let groups = context.runtime.block_on(fleet::export::run(&records, &options, &context.events))?;
    context.print(&groups, |groups| ui::site_groups(groups))
}
