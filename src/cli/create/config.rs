//! `kk create config`

use std::path::PathBuf;

use crate::cli::{Context, OutputFormat};
use crate::error::JobError;
use crate::jobs::create::config;
use crate::ui;

/// Write a sample cluster file that explains every field
#[derive(clap::Args, Debug)]
pub struct Args {
    /// Name of the cluster
    #[arg(long, default_value = "sample")]
    name: String,
    /// File to write; - for standard output
    #[arg(short = 'f', long = "filename", value_name = "FILE", default_value = "config-sample.yaml")]
    filename: PathBuf,
    /// Kubernetes version; without it, the version in the bundle is installed
    #[arg(long, value_name = "VERSION")]
    with_kubernetes: Option<String>,
    /// Describe the running cluster of --kubeconfig
    #[arg(long, requires = "kubeconfig")]
    from_cluster: bool,
    /// Kubeconfig of the running cluster
    #[arg(long, value_name = "FILE", requires = "from_cluster")]
    kubeconfig: Option<PathBuf>,
    /// Replace an existing file
    #[arg(long)]
    overwrite: bool,
}

pub fn run(args: Args) -> Result<(), JobError> {
    let text = match &args.kubeconfig {
        Some(kubeconfig) => {
            let context = Context::new(OutputFormat::Text)?;
            context.runtime.block_on(config::from_cluster(&args.name, kubeconfig))?
        }
        None => config::text(&args.name, args.with_kubernetes.as_deref())?,
    };
    match args.filename.as_os_str() == "-" {
        true => ui::print_line(text.trim_end()),
        false => config::write(&args.filename, &text, args.overwrite),
    }
}
