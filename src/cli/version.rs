//! `kk version`

use clap::ValueEnum;
use serde::Serialize;

use crate::catalog::Catalog;
use crate::error::JobError;
use crate::{bundle, ui, yaml};

/// Show the version of kk
#[derive(clap::Args, Debug)]
pub struct Args {
    /// Show the Kubernetes releases that kk has default component versions for
    #[arg(long = "show-supported-k8s")]
    kubernetes: bool,
    /// Output format: a sentence, the bare version, JSON or YAML
    #[arg(short = 'o', long, value_enum, default_value_t = VersionFormat::Text, env = "KK_OUTPUT")]
    output: VersionFormat,
}

#[derive(Clone, Copy, Debug, ValueEnum)]
enum VersionFormat {
    Text,
    Short,
    Json,
    Yaml,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct VersionInfo {
    version: &'static str,
    bundle_format: u32,
    /// One release of each minor.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    kubernetes: Vec<String>,
}

pub fn run(args: Args) -> Result<(), JobError> {
    let kubernetes = if args.kubernetes { releases()? } else { Vec::new() };
    let version =
        VersionInfo { version: env!("CARGO_PKG_VERSION"), bundle_format: bundle::inventory::FORMAT, kubernetes };
    match args.output {
        VersionFormat::Json => ui::print_json(&version),
        VersionFormat::Yaml => {
            let text = yaml::to_string(&version);
            ui::print_line(text.map_err(|source| JobError::internal("the version cannot be shown", source))?.trim_end())
        }
        VersionFormat::Text | VersionFormat::Short if args.kubernetes => {
            ui::print_line(&version.kubernetes.join("\n"))?;
            ui::note("Other patch releases of these minors can be installed too.".into());
            Ok(())
        }
        VersionFormat::Short => ui::print_line(version.version),
        VersionFormat::Text => {
            ui::print_line(&format!("kk {}, bundle format {}", version.version, version.bundle_format))
        }
    }
}

fn releases() -> Result<Vec<String>, JobError> {
    let catalog = Catalog::built_in().map_err(|source| JobError::internal("the catalog cannot be read", source))?;
    Ok(catalog.releases().into_iter().map(ToOwned::to_owned).collect())
}
