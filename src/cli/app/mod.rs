//! `kk app …`

mod backup;
mod config;
mod deploy;
mod operate;
mod registry;
mod which;

use clap::Subcommand;

use super::Context;
use crate::error::JobError;
use crate::jobs::app::{history, list, remove, rollback};
use crate::ui;
use which::{AppLookFlags, WhichFlags, options};

/// Deploy, operate, roll back, back up, restore and remove applications of a vendor
#[derive(Subcommand, Debug)]
pub enum AppCommand {
    Config(config::Args),
    Deploy(Box<deploy::Args>),
    List(AppListArgs),
    Status(operate::StatusArgs),
    Logs(operate::LogsArgs),
    Restart(operate::RestartArgs),
    Set(operate::SetArgs),
    History(AppHistoryArgs),
    Rollback(AppRollbackArgs),
    Backup(backup::BackupArgs),
    Backups(backup::BackupsArgs),
    Restore(Box<backup::RestoreArgs>),
    Remove(AppRemoveArgs),
}

pub fn run(command: AppCommand) -> Result<(), JobError> {
    match command {
        AppCommand::Config(args) => config::run(args),
        AppCommand::Deploy(args) => deploy::run(*args),
        AppCommand::List(args) => list(args),
        AppCommand::Status(args) => operate::status(args),
        AppCommand::Logs(args) => operate::logs(args),
        AppCommand::Restart(args) => operate::restart(args),
        AppCommand::Set(args) => operate::set(args),
        AppCommand::History(args) => history(args),
        AppCommand::Rollback(args) => rollback(args),
        AppCommand::Backup(args) => backup::backup(args),
        AppCommand::Backups(args) => backup::backups(args),
        AppCommand::Restore(args) => backup::restore(*args),
        AppCommand::Remove(args) => remove(args),
    }
}

/// List the applications of a cluster, with version, state and address
///
/// Changes nothing.
#[derive(clap::Args, Debug)]
pub struct AppListArgs {
    #[command(flatten)]
    pub look: AppLookFlags,
}

fn list(args: AppListArgs) -> Result<(), JobError> {
    let context = Context::new(args.look.output.output)?;
    let rows = context.runtime.block_on(list::run(&options(args.look)))?;
    context.print(&rows, |rows| ui::applications(rows))
}

/// List the deployments, rollbacks and restores of an application
///
/// Changes nothing. `kk history` has the runs of kk, with who started each.
#[derive(clap::Args, Debug)]
pub struct AppHistoryArgs {
    /// Name of the application
    #[arg(value_name = "NAME")]
    pub name: String,
    #[command(flatten)]
    pub look: AppLookFlags,
}

fn history(args: AppHistoryArgs) -> Result<(), JobError> {
    let context = Context::new(args.look.output.output)?;
    let rows = context.runtime.block_on(history::run(&options(args.look), &args.name))?;
    context.print(&rows, |rows| ui::versions(rows))
}

/// Roll an application back to the version before, with its data
///
/// Needs no bundle: the cluster and its registry have what is needed. It undoes an unfinished change, or else the last deployment. kk says
/// what happens to the data before it asks, and takes a safety copy before it replaces any.
#[derive(clap::Args, Debug)]
pub struct AppRollbackArgs {
    #[command(flatten)]
    pub which: WhichFlags,
}

fn rollback(args: AppRollbackArgs) -> Result<(), JobError> {
    args.which.run(rollback::run)
}

/// Remove an application
///
/// Its volumes stay, with their data, unless --data is given: `kk app deploy` finds them again.
#[derive(clap::Args, Debug)]
pub struct AppRemoveArgs {
    #[command(flatten)]
    pub which: WhichFlags,
    /// Also delete its volumes and backups, and everything else in its namespace
    #[arg(long)]
    pub data: bool,
}

fn remove(args: AppRemoveArgs) -> Result<(), JobError> {
    args.which.run(async |driver, cluster, name| remove::run(driver, cluster, name, args.data).await)
}
