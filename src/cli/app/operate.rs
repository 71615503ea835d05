//! `kk app status`, `kk app logs`, `kk app restart` and `kk app set`

use std::path::PathBuf;
use std::time::Duration;

use super::which::{AppLookFlags, ClusterFlags, WhichFlags, options};
use crate::cli::hosts::HostFlags;
use crate::cli::{Context, OutputFormat};
use crate::error::{JobError, Kind};
use crate::jobs::app::{AppLookOptions, logs, restart, set, status};
use crate::kube::LogOptions;
use crate::ledger::plan::DeployOptions;
use crate::{quantity, ui};

/// Show the pods, addresses and alerts of an application
///
/// Gives the reason for each pod that is not ready. Changes nothing. The exit code is 12 if something needs attention.
#[derive(clap::Args, Debug)]
pub struct StatusArgs {
    /// Name of the application
    #[arg(value_name = "NAME")]
    pub name: String,
    #[command(flatten)]
    pub look: AppLookFlags,
}

pub fn status(args: StatusArgs) -> Result<(), JobError> {
    let context = Context::new(args.look.output.output)?;
    let status = context.runtime.block_on(status::run(&options(args.look), &args.name))?;
    if context.json() { ui::print_json(&status) } else { ui::print_line(&ui::application_status(&status)) }?;
    status.verdict()
}

/// Print the logs of an application's pods
///
/// Each line begins with its pod and container. The values of secret settings are hidden.
#[derive(clap::Args, Debug)]
pub struct LogsArgs {
    /// Name of the application
    #[arg(value_name = "NAME")]
    pub name: String,
    /// Services or stores; without any, all of them
    #[arg(value_name = "SERVICE")]
    pub services: Vec<String>,
    /// Number of lines from the end of each log
    #[arg(long, value_name = "N", default_value_t = 200)]
    pub tail: u32,
    /// Only lines newer than this, such as 10m or 2h
    #[arg(long, value_name = "AGE", value_parser = quantity::parse_age)]
    pub since: Option<Duration>,
    /// Print what the containers logged before their last restart
    #[arg(long, conflicts_with = "follow")]
    pub previous: bool,
    /// Keep printing new lines until Ctrl-C
    #[arg(long)]
    pub follow: bool,
    #[command(flatten)]
    pub cluster: ClusterFlags,
    #[command(flatten)]
    pub hosts: HostFlags,
}

pub fn logs(args: LogsArgs) -> Result<(), JobError> {
    let context = Context::new(OutputFormat::Text)?;
    let look = AppLookOptions { cluster: args.cluster.into_cluster(), connect: args.hosts.into_options() };
    let options = LogOptions { tail: args.tail, since: args.since, previous: args.previous, follow: args.follow };
    context.runtime.block_on(logs::run(&look, &args.name, &args.services, &options, ui::print_log_line))
}

/// Restart the pods of an application
///
/// Replaces them one after the other, and waits until they are ready.
#[derive(clap::Args, Debug)]
pub struct RestartArgs {
    #[command(flatten)]
    pub which: WhichFlags,
    /// Services or stores; without any, all services and no store
    #[arg(value_name = "SERVICE")]
    pub services: Vec<String>,
}

pub fn restart(args: RestartArgs) -> Result<(), JobError> {
    args.which.run(async |driver, cluster, name| restart::run(driver, cluster, name, &args.services).await)
}

/// Change settings of an application, without its bundle
///
/// Deploys the running version with the new values, and then writes them into NAME.settings.yaml. Without values, applies that file
/// as it is and renews a certificate that expires soon. If the pods do not get ready, kk rolls back.
#[derive(clap::Args, Debug)]
pub struct SetArgs {
    #[command(flatten)]
    pub which: WhichFlags,
    /// New values; for a secret or a file, write SETTING=@FILE
    #[arg(value_name = "SETTING=VALUE")]
    pub values: Vec<String>,
    /// File with the site's settings, instead of NAME.settings.yaml beside the cluster file or the kubeconfig
    #[arg(long, value_name = "FILE")]
    pub settings: Option<PathBuf>,
    /// The store already has the new value of this secret setting; may be repeated
    #[arg(long, value_name = "SETTING")]
    pub secret_applied: Vec<String>,
}

pub fn set(args: SetArgs) -> Result<(), JobError> {
    // The error does not repeat the argument, which may be a password.
    let pair = |text: &String| text.split_once('=').map(|(name, value)| (name.to_owned(), value.to_owned()));
    let values = args.values.iter().map(pair).collect::<Option<_>>();
    let values = values.ok_or_else(|| JobError::new(Kind::Usage, "write each value as SETTING=VALUE"))?;
    let allowed = DeployOptions { applied_secrets: args.secret_applied, ..DeployOptions::default() };
    let options = set::AppSetOptions { values, settings: args.settings, allowed };
    args.which.run(async |driver, cluster, name| set::run(driver, cluster, name, options).await)
}
