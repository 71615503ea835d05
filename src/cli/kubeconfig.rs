//! `kk kubeconfig`

use std::path::PathBuf;

use secrecy::ExposeSecret;

use crate::error::JobError;
use crate::jobs::kubeconfig;
use crate::ui;

/// Print the operator's kubeconfig, or write it to a file
///
/// kk renews its certificate when less than a week is left. Keep the file secret: its user is in the group
/// system:masters and may do everything in the cluster.
#[derive(clap::Args, Debug)]
pub struct Args {
    /// Cluster file
    #[arg(short = 'f', long = "filename", value_name = "FILE")]
    pub filename: PathBuf,
    /// Write to this file, with mode 0600, instead of printing
    #[arg(long, value_name = "FILE")]
    pub output_file: Option<PathBuf>,
}

pub fn run(args: Args) -> Result<(), JobError> {
    let content = kubeconfig::run(&args.filename)?;
    match &args.output_file {
        Some(path) => kubeconfig::write(path, &content),
        None => ui::print_bytes(content.expose_secret().as_bytes()),
    }
}
