//! `kk artifact export`

use std::path::PathBuf;

use clap::ValueEnum;

use crate::cli::{Context, ExecutablesFlag, OutputFormat, PassphraseFlag};
use crate::error::JobError;
use crate::jobs::artifact::export;
use crate::jobs::artifact::sign::Signing;
use crate::sbom::Depth;
use crate::{quantity, say, ui};

/// Pack everything that a manifest names into one bundle file
///
/// Resolves tags and versions to digests, and records them in manifest.lock beside the manifest. Downloads images and
/// components in parallel, checks every byte, and writes the bundle. The same lock always gives the same bytes. To
/// continue an interrupted export, run it again.
///
/// Uses HTTP_PROXY, HTTPS_PROXY and NO_PROXY. KK_OUTPUT=json writes one JSON object per line.
#[derive(clap::Args, Debug)]
pub struct Args {
    /// Manifest file
    #[arg(short = 'm', long, value_name = "FILE")]
    pub manifest: PathBuf,
    /// Bundle to write; its name ends with .tar, .tar.gz or .tar.zst
    #[arg(short = 'o', long, value_name = "FILE", default_value = "kubekey-artifact.tar.gz")]
    pub output: PathBuf,
    /// Write a delta bundle with only what this base lacks: an earlier bundle (or a part of it, or its directory), an
    /// inventory from kk artifact inspect --output json, or a site's receipt
    #[arg(long, value_name = "PATH")]
    pub base: Vec<PathBuf>,
    /// Number of parallel downloads
    #[arg(long, value_name = "N", default_value_t = 6)]
    pub concurrency: usize,
    /// Download from a mirror: HOST=URL for one host, '*=URL' for all; may be repeated
    #[arg(long = "mirror", value_name = "RULE", env = "KK_MIRROR")]
    pub mirrors: Vec<String>,
    /// Resolve everything again, and ignore the existing lock
    #[arg(long)]
    pub update_lock: bool,
    /// Catalog of components to use instead of the built-in one
    #[arg(long, value_name = "FILE")]
    pub catalog: Option<PathBuf>,
    /// Content of the SBOM in the bundle (sbom.cdx.json)
    #[arg(long, value_enum, value_name = "DEPTH", default_value_t = ExportSbom::Images)]
    pub sbom: ExportSbom,
    /// Run kk artifact check for this cluster file before anything is written
    #[arg(short = 'f', long = "filename", value_name = "FILE")]
    pub filename: Option<PathBuf>,
    /// Do not render the charts of an Application to check that it lists all their images
    #[arg(long)]
    pub skip_chart_check: bool,
    #[command(flatten)]
    pub executables: ExecutablesFlag,
    /// Sign the bundle with this key, as kk artifact sign does
    #[arg(long, value_name = "FILE")]
    pub sign_key: Option<PathBuf>,
    #[command(flatten)]
    pub passphrase: PassphraseFlag,
    /// Keep inventory and packages of this release in this directory, for kk sites [default: the manifest's directory, if it has
    /// the directories sites and releases]
    #[arg(long, value_name = "DIR", env = "KK_SITES")]
    pub sites: Option<PathBuf>,
    /// Use no cache: never need more disk space than the bundle itself, beside the output
    #[arg(long)]
    pub no_cache: bool,
    /// Show what would be packed and downloaded, and the disk space that it needs; only resolve names
    #[arg(long)]
    pub dry_run: bool,
    /// Exit only when the bundle is completely written to its medium; otherwise the operating system writes it later
    #[arg(long)]
    pub sync: bool,
    /// Answer yes to every question: replace the output if it exists
    #[arg(short = 'y', long)]
    pub yes: bool,
    #[arg(long = "result-format", env = "KK_OUTPUT", hide = true, value_enum, default_value_t = OutputFormat::Text)]
    pub format: OutputFormat,
}

/// The detail of the SBOM in the bundle.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub enum ExportSbom {
    /// All content of the bundle, and the packages inside its images; decompresses every layer
    Packages,
    /// All content of the bundle
    Images,
    /// No SBOM
    None,
}

impl From<ExportSbom> for Option<Depth> {
    fn from(sbom: ExportSbom) -> Self {
        match sbom {
            ExportSbom::Packages => Some(Depth::Packages),
            ExportSbom::Images => Some(Depth::Images),
            ExportSbom::None => None,
        }
    }
}

pub fn run(args: Args) -> Result<(), JobError> {
    let context = Context::new(args.format)?;
    let question = || format!("{} exists. Replace it?", args.output.display());
    let overwrite = args.yes || args.dry_run || (args.output.is_file() && ui::can_ask() && ui::confirm(&question()));
    let inputs = export::ExportInputs {
        manifest: args.manifest,
        concurrency: args.concurrency,
        mirrors: args.mirrors,
        update_lock: args.update_lock,
        catalog: args.catalog,
        executables: args.executables.by_arch(),
        cache: None,
    };
    let options = export::ExportOptions {
        inputs,
        output: args.output,
        overwrite,
        base: args.base,
        cluster_file: args.filename,
        skip_chart_check: args.skip_chart_check,
        no_cache: args.no_cache,
        sync: args.sync,
        signing: args.sign_key.map(|key| Signing { key, passphrase: args.passphrase.source() }),
        sbom: args.sbom.into(),
        records: args.sites,
    };
    if args.dry_run {
        let forecast = context.runtime.block_on(export::dry_run(&options, &context.events))?;
        return context.print(&forecast, ui::forecast);
    }
    let summary = context.runtime.block_on(export::run(&options, &context.events))?;
    if context.json() {
        return ui::print_json(&summary);
    }
    let export::ExportSummary { components, images, blobs, digest, .. } = &summary;
    let (path, size, took) =
        (summary.path.display(), quantity::bytes(summary.size), quantity::seconds(summary.seconds));
    ui::print_line(&say!(
        "{path}: {size}, {components} components, {images} images ({blobs} blobs), in {took}\ndigest {digest}",
        path,
        size,
        components,
        images,
        blobs,
        took,
        digest
    ))
}
