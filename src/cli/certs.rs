//! `kk certs …`

use std::path::PathBuf;
use std::time::Duration;

use clap::Subcommand;

use super::change::ChangeFlags;
use super::hosts::LookFlags;
use super::{Context, OutputFormat};
use crate::change::Driver;
use crate::error::JobError;
use crate::install::certs::{Authority, CertificateName};
use crate::jobs::certs::{check, renew, rotate};
use crate::{event, quantity, ui};

/// Check and renew certificates, and replace CAs
#[derive(Subcommand, Debug)]
pub enum CertsCommand {
    CheckExpiration(CertsCheckExpirationArgs),
    Renew(CertsRenewArgs),
    RotateCa(CertsRotateCaArgs),
}

pub fn run(command: CertsCommand) -> Result<(), JobError> {
    match command {
        CertsCommand::CheckExpiration(args) => check_expiration(args),
        CertsCommand::Renew(args) => renew(args),
        CertsCommand::RotateCa(args) => rotate_ca(args),
    }
}

/// Show every certificate of a cluster: when it expires, and whether running services use it
///
/// Changes nothing. Exit code 11 if a certificate has expired or expires within the limit; otherwise 7 if a host or a
/// file could not be read.
#[derive(clap::Args, Debug)]
pub struct CertsCheckExpirationArgs {
    #[command(flatten)]
    pub look: LookFlags,
    /// Report certificates that expire within this time: 30d, 12h, 8w
    #[arg(long, value_name = "TIME", default_value = "30d", value_parser = quantity::parse_age)]
    pub within: Duration,
}

fn check_expiration(args: CertsCheckExpirationArgs) -> Result<(), JobError> {
    let context = Context::new(args.look.output.output)?;
    let options = check::CheckCertsOptions {
        cluster_file: args.look.filename,
        within: args.within,
        connect: args.look.hosts.into_options(),
    };
    // The result is one JSON object, and nothing else is.
    let events = if context.json() { event::silent() } else { context.events.clone() };
    let found = context.runtime.block_on(check::run(&options, &events))?;
    match args.look.output.output {
        OutputFormat::Json => ui::print_json(&found)?,
        OutputFormat::Text => ui::print_line(&ui::expiry(&found))?,
    }
    check::verdict(&found, &options.cluster_file)
}

/// Renew expired and soon expiring certificates on every host, and restart the services that use them
///
/// Works even if no API server answers. Safe to run again: it continues an interrupted run. Does not renew CAs.
#[derive(clap::Args, Debug)]
pub struct CertsRenewArgs {
    /// Cluster file
    #[arg(short = 'f', long = "filename", value_name = "FILE")]
    pub filename: PathBuf,
    /// Renew certificates that expire within this time: 180d, 26w
    #[arg(long, value_name = "TIME", default_value = "180d", value_parser = quantity::parse_age)]
    pub within: Duration,
    /// Renew all certificates, even if they are valid for longer
    #[arg(long, conflicts_with = "within")]
    pub all: bool,
    /// Only certificates of this name, as check-expiration shows it; may be repeated
    #[arg(long, value_name = "NAME", value_delimiter = ',')]
    pub only: Vec<CertificateName>,
    #[command(flatten)]
    pub change: ChangeFlags,
}

fn renew(args: CertsRenewArgs) -> Result<(), JobError> {
    let CertsRenewArgs { filename, within, all, only, change } = args;
    let options = renew::RenewCertsOptions { cluster_file: filename, within, all, only: only.into_iter().collect() };
    change.start()?.run_and_report(async |driver| renew::run(driver, &options).await, ui::expiry)
}

/// Replace the CAs while the cluster keeps running
///
/// Works in three passes: first everything trusts the old and the new CA, then the new CA signs all certificates, then
/// the old CA is removed. Run it again to continue an interrupted run. Other commands that change the site are refused
/// until it is done.
#[derive(clap::Args, Debug)]
pub struct CertsRotateCaArgs {
    /// Cluster file
    #[arg(short = 'f', long = "filename", value_name = "FILE")]
    pub filename: PathBuf,
    /// Only this CA, as check-expiration shows it; may be repeated
    #[arg(long, value_name = "NAME", value_delimiter = ',')]
    pub only: Vec<Authority>,
    /// Restart only the cluster's own pods, and stop after the first pass; restart your pods, then run the same command
    /// again
    #[arg(long)]
    pub leave_workloads: bool,
    #[command(flatten)]
    pub change: ChangeFlags,
}

fn rotate_ca(args: CertsRotateCaArgs) -> Result<(), JobError> {
    let CertsRotateCaArgs { filename, only, leave_workloads, change } = args;
    let options = rotate::RotateCaOptions { cluster_file: filename, only: only.into_iter().collect(), leave_workloads };
    let job = async |driver: &Driver| rotate::run(driver, &options).await;
    change.start()?.run_then(job, |after, context| after.map_or(Ok(()), |after| context.print(&after, ui::expiry)))
}
