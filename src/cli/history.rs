//! `kk history`

use std::path::PathBuf;

use clap::Subcommand;

use super::{OutputFlag, OutputFormat};
use crate::error::JobError;
use crate::jobs::history;
use crate::jobs::other_cluster::WhichCluster;
use crate::quantity::machine_zone;
use crate::ui;

/// List the runs on a cluster: time, command, bundle and result
///
/// Each line of a journal names the digest of the line before, and receipts and reports name the last one. --verify checks all of
/// them, and exits with 10 if a journal was modified.
#[derive(clap::Args, Debug)]
#[command(args_conflicts_with_subcommands = true, subcommand_negates_reqs = true)]
pub struct Args {
    /// Cluster file
    #[arg(short = 'f', long = "filename", value_name = "FILE", required_unless_present = "kubeconfig")]
    pub filename: Option<PathBuf>,
    /// Show the steps of the last run as bars over time
    #[arg(long)]
    pub timeline: bool,
    /// Check that nobody has changed the journals
    #[arg(long)]
    pub verify: bool,
    /// With --verify: check that the journals still have what this receipt saw; may be repeated
    #[arg(long, value_name = "FILE", requires = "verify")]
    pub receipt: Vec<PathBuf>,
    /// Kubeconfig of a cluster that kk did not install
    #[arg(long, value_name = "FILE", conflicts_with = "filename")]
    pub kubeconfig: Option<PathBuf>,
    #[command(flatten)]
    pub output: OutputFlag,
    #[command(subcommand)]
    pub command: Option<HistoryCommand>,
}

#[derive(Subcommand, Debug)]
pub enum HistoryCommand {
    Show(HistoryShowArgs),
}

pub fn run(args: Args) -> Result<(), JobError> {
    let cluster = match (args.command, args.kubeconfig) {
        (Some(HistoryCommand::Show(args)), _) => return show(args),
        (None, Some(path)) => WhichCluster::Kubeconfig(path),
        (None, None) => WhichCluster::File(args.filename.unwrap_or_default()),
    };
    if args.timeline {
        let timeline = history::timeline(&cluster)?;
        return match args.output.output {
            OutputFormat::Json => ui::print_json(&timeline),
            OutputFormat::Text => ui::print_line(&ui::timeline(&timeline)),
        };
    }
    if args.verify {
        let check = history::verify(&cluster, &args.receipt)?;
        match args.output.output {
            OutputFormat::Json => ui::print_json(&check)?,
            OutputFormat::Text => ui::print_line(&ui::history_check(&check))?,
        }
        return check.verdict();
    }
    let runs = history::list(&cluster)?;
    match args.output.output {
        OutputFormat::Json => runs.iter().try_for_each(ui::print_json),
        OutputFormat::Text => ui::print_line(&ui::history(&runs, machine_zone())),
    }
}

/// Show the steps of one run on each host, and what failed
#[derive(clap::Args, Debug)]
pub struct HistoryShowArgs {
    /// Number of the run, as kk history shows it
    pub run: u32,
    /// Cluster file
    #[arg(short = 'f', long = "filename", value_name = "FILE", required_unless_present = "kubeconfig")]
    pub filename: Option<PathBuf>,
    /// Kubeconfig of a cluster that kk did not install
    #[arg(long, value_name = "FILE", conflicts_with = "filename")]
    pub kubeconfig: Option<PathBuf>,
    #[command(flatten)]
    pub output: OutputFlag,
}

fn show(args: HistoryShowArgs) -> Result<(), JobError> {
    let cluster = match args.kubeconfig {
        Some(path) => WhichCluster::Kubeconfig(path),
        None => WhichCluster::File(args.filename.unwrap_or_default()),
    };
    let run = history::show(&cluster, args.run)?;
    match args.output.output {
        OutputFormat::Json => ui::print_json(&run),
        OutputFormat::Text => ui::print_line(&ui::run_shown(&run, machine_zone())),
    }
}
