//! `kk receipt …`: which bundle a site has.

use std::path::PathBuf;

use clap::Subcommand;

use super::{Context, OutputFlag, OutputFormat, PassphraseFlag};
use crate::error::{JobError, Kind};
use crate::jobs::other_cluster::WhichCluster;
use crate::jobs::receipt::{self, check};
use crate::{quantity, say, ui};

/// Print a signed receipt: which bundle a site has
///
/// Prints a signed note about the newest delivery. It is short enough to type on the connected side, where kk receipt
/// check and kk artifact export --base read it. kk makes the site's key with the first receipt.
#[derive(clap::Args, Debug)]
#[command(args_conflicts_with_subcommands = true)]
pub struct Args {
    #[command(subcommand)]
    command: Option<ReceiptCommand>,
    /// Cluster file
    #[arg(short = 'f', long = "filename", value_name = "FILE", required_unless_present = "kubeconfig")]
    filename: Option<PathBuf>,
    /// Kubeconfig of a cluster that kk did not install, for an application
    #[arg(long, value_name = "FILE", conflicts_with = "filename", requires = "application")]
    kubeconfig: Option<PathBuf>,
    /// Print the receipt for this application instead of the platform
    #[arg(long, value_name = "NAME")]
    application: Option<String>,
    /// Print a receipt for the platform and for each application, one on each line
    #[arg(long, conflicts_with_all = ["application", "qr"])]
    all: bool,
    /// Sign with this key instead of the site's own
    #[arg(long, value_name = "FILE")]
    key: Option<PathBuf>,
    #[command(flatten)]
    passphrase: PassphraseFlag,
    /// Also print a QR code
    #[arg(long)]
    qr: bool,
    #[command(flatten)]
    hosts: super::hosts::HostFlags,
    #[command(flatten)]
    output: OutputFlag,
}

#[derive(Subcommand, Debug)]
enum ReceiptCommand {
    Check(ReceiptCheckArgs),
}

pub fn run(args: Args) -> Result<(), JobError> {
    if let Some(ReceiptCommand::Check(args)) = args.command {
        return check(args);
    }
    let cluster = match (args.kubeconfig, args.filename) {
        (Some(path), _) => WhichCluster::Kubeconfig(path),
        (None, Some(path)) => WhichCluster::File(path),
        (None, None) => return Err(JobError::new(Kind::Usage, "name the cluster file with -f")),
    };
    let context = Context::new(args.output.output)?;
    let (application, passphrase) = (args.application, args.passphrase.source());
    let options =
        receipt::ReceiptOptions { cluster, application, key: args.key, passphrase, connect: args.hosts.into_options() };
    if args.all {
        let all = receipt::all(&options, &context.events)?;
        let lines: Vec<&str> = all.iter().map(|one| one.receipt.as_str()).collect();
        return if context.json() { ui::print_json(&all) } else { ui::print_line(&lines.join("\n")) };
    }
    let told = context.runtime.block_on(receipt::run(&options, &context.events))?;
    if context.json() {
        return ui::print_json(&told);
    }
    let delivery = &told.delivery;
    let about = ui::labelled([
        ("site", told.site.clone()),
        ("bundle", delivery.name.clone()),
        ("digest", delivery.digest.to_string()),
        (delivery.result.as_str(), quantity::moment(delivery.seconds.into())),
    ]);
    let mut text = format!("{about}\n\n{}", told.signed.lines());
    if let Some(code) = args.qr.then(|| ui::qr(&told.receipt)).flatten() {
        text += &format!("\n{code}");
    }
    ui::print_line(text.trim_end_matches('\n'))
}

/// Check a receipt from a site
///
/// Reads a typed or scanned receipt, and names every line with a mistake. Then checks the signature with the site's
/// key.
#[derive(clap::Args, Debug)]
pub struct ReceiptCheckArgs {
    /// File with the receipt, or the receipt itself
    #[arg(value_name = "RECEIPT")]
    receipt: String,
    /// Public key of the site; may be repeated
    #[arg(long = "key", value_name = "FILE", required = true)]
    keys: Vec<PathBuf>,
    #[command(flatten)]
    output: OutputFlag,
}

fn check(args: ReceiptCheckArgs) -> Result<(), JobError> {
    let checked = check::run(&args.receipt, &args.keys)?;
    if args.output.output == OutputFormat::Json {
        return ui::print_json(&checked);
    }
    let elsewhere = || say!("not exported from this machine");
    let known = [
        ("site", checked.site),
        ("bundle", checked.bundle.unwrap_or_else(elsewhere)),
        ("digest", checked.digest.to_string()),
        (checked.result.as_str(), quantity::moment(checked.seconds.into())),
        ("signed by", checked.signer),
    ];
    let further = [
        ("signed", checked.signed.map(|seconds| quantity::moment(seconds.into()))),
        ("about", checked.application),
        ("journal", checked.journal.map(|head| head.to_string())),
    ];
    let further = further.into_iter().filter_map(|(name, value)| Some((name, value?)));
    ui::print_line(&ui::labelled(known.into_iter().chain(further)))
}
