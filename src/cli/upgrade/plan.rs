//! `kk upgrade plan`

use std::path::PathBuf;

use crate::cli::create::manifest::PackFlags;
use crate::cli::{Context, OutputFlag};
use crate::error::JobError;
use crate::jobs::create::config;
use crate::jobs::upgrade::path;
use crate::ui;

/// List the releases that an upgrade goes through, and write a manifest with all of them
///
/// Run it on the connected side, or with --kubeconfig inside the air gap. kubeadm cannot skip a minor release. The
/// manifest has what each release on the way needs, so kk upgrade needs only one bundle.
#[derive(clap::Args, Debug)]
pub struct Args {
    /// Release that the cluster runs
    #[arg(long, value_name = "VERSION")]
    from: String,
    /// Target release
    #[arg(long, value_name = "VERSION")]
    to: String,
    /// Intermediate release, instead of the newest of its minor that kk knows; may be repeated
    #[arg(long, value_name = "VERSION")]
    via: Vec<String>,
    /// Name of the manifest
    #[arg(long, default_value = "upgrade")]
    name: String,
    /// File to write; - for standard output
    #[arg(short = 'm', long = "manifest", value_name = "FILE", default_value = "manifest-upgrade.yaml")]
    manifest: PathBuf,
    #[command(flatten)]
    pack: PackFlags,
    /// Also pack the images that the cluster of this kubeconfig runs
    #[arg(long, value_name = "FILE")]
    kubeconfig: Option<PathBuf>,
    /// Replace an existing file
    #[arg(long)]
    overwrite: bool,
    #[command(flatten)]
    output: OutputFlag,
}

pub fn run(args: Args) -> Result<(), JobError> {
    let context = Context::new(args.output.output)?;
    let options = path::UpgradePathOptions {
        from: args.from,
        to: args.to,
        via: args.via,
        manifest: args.pack.into_options(args.name, Vec::new(), args.kubeconfig),
    };
    let path = context.runtime.block_on(path::run(&options, &context.events))?;
    if args.manifest.as_os_str() == "-" {
        return ui::print_line(path.manifest.trim_end());
    }
    config::write(&args.manifest, &path.manifest, args.overwrite)?;
    match context.json() {
        true => ui::print_json(&path),
        false => {
            let mut lines = vec![format!("{} runs", path.from)];
            lines.extend(path.hops.iter().enumerate().map(|(at, hop)| format!("{}. {hop}", at + 1)));
            lines.push(format!("{} carries all of them", args.manifest.display()));
            ui::print_line(&lines.join("\n"))
        }
    }
}
