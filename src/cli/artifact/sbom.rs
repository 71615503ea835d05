//! `kk artifact sbom`

use std::path::PathBuf;

use clap::ValueEnum;

use crate::cli::{ArtifactFlag, Context, OutputFormat};
use crate::error::JobError;
use crate::jobs::artifact::sbom::{self, BillFormat};
use crate::sbom::Depth;
use crate::ui;

/// Print the SBOM of a bundle and its images, in CycloneDX format or as a page
///
/// Checks the bundle and prints its SBOM: every component, image, chart and file by digest. It includes the packages
/// inside images if kk artifact export was asked to read them. --recompute makes a new SBOM from the bundle's content.
/// With -o FILE.html it is a page to read, search and print, which needs no network.
#[derive(clap::Args, Debug)]
pub struct Args {
    #[command(flatten)]
    pub bundle: ArtifactFlag,
    /// File to write, instead of standard output: CycloneDX, or a page if its name ends with .html
    #[arg(short = 'o', long, value_name = "FILE")]
    pub output: Option<PathBuf>,
    /// Make a new SBOM: from the layers of all images, or only from the inventory
    #[arg(long, value_enum, value_name = "DEPTH", num_args = 0..=1, require_equals = true, default_missing_value = "packages")]
    pub recompute: Option<SbomDepth>,
}

/// The detail of an SBOM.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub enum SbomDepth {
    /// All content of the bundle, and the packages inside its images; decompresses every layer
    Packages,
    /// All content of the bundle
    Images,
}

impl From<SbomDepth> for Depth {
    fn from(depth: SbomDepth) -> Self {
        match depth {
            SbomDepth::Packages => Self::Packages,
            SbomDepth::Images => Self::Images,
        }
    }
}

pub fn run(args: Args) -> Result<(), JobError> {
    // Events go to standard error: standard output is the document's.
    let context = Context::new(OutputFormat::Text)?;
    let depth = args.recompute.map(Depth::from);
    let form = args.output.as_deref().map_or(BillFormat::Document, BillFormat::of_name);
    let document = context.runtime.block_on(sbom::run(&args.bundle.artifact, depth, form, &context.events))?;
    match args.output {
        Some(path) => sbom::write(&path, &document),
        None => ui::print_bytes(&document),
    }
}
