//! `kk etcd …`

use std::path::PathBuf;

use clap::Subcommand;

use super::Context;
use super::change::{ChangeFlags, ClusterChangeFlags};
use super::hosts::LookFlags;
use crate::change::Driver;
use crate::error::JobError;
use crate::jobs::etcd::{backup, restore, status};
use crate::ui;

/// Show the state of etcd, take a snapshot, or restore one
#[derive(Subcommand, Debug)]
pub enum EtcdCommand {
    Backup(EtcdBackupArgs),
    Restore(EtcdRestoreArgs),
    Status(EtcdStatusArgs),
}

pub fn run(command: EtcdCommand) -> Result<(), JobError> {
    match command {
        EtcdCommand::Backup(args) => backup(args),
        EtcdCommand::Restore(args) => restore(args),
        EtcdCommand::Status(args) => status(args),
    }
}

/// Take a snapshot of etcd and fetch it
///
/// A healthy member writes the snapshot to spec.etcd.backupDir on its host, and etcdutl verifies it. kk then fetches it
/// to .kk/<cluster>/etcd-backups/ beside the cluster file, compares its SHA-256, and writes a JSON file that describes
/// it. Keep snapshots secret: they contain every Secret of the cluster.
#[derive(clap::Args, Debug)]
pub struct EtcdBackupArgs {
    #[command(flatten)]
    pub flags: ClusterChangeFlags,
    /// Directory for the snapshot instead of .kk/<cluster>/etcd-backups/
    #[arg(long, value_name = "DIR")]
    pub to: Option<PathBuf>,
}

fn backup(args: EtcdBackupArgs) -> Result<(), JobError> {
    let ClusterChangeFlags { filename, change } = args.flags;
    change
        .start()?
        .run_and_report(async |driver| backup::run(driver, &filename, args.to.as_deref()).await, ui::etcd_backup)
}

/// Restore every etcd member from a snapshot
///
/// For a cluster whose etcd members are lost or hold wrong data. All changes since the snapshot are lost. The control
/// plane is down during the restore; pods keep running. The old data is moved aside on the hosts, not deleted. To
/// continue an interrupted run, run the command again with the same snapshot.
#[derive(clap::Args, Debug)]
pub struct EtcdRestoreArgs {
    /// Snapshot file, such as one from kk etcd backup
    #[arg(value_name = "SNAPSHOT")]
    pub snapshot: PathBuf,
    /// Cluster file
    #[arg(short = 'f', long = "filename", value_name = "FILE")]
    pub filename: PathBuf,
    #[command(flatten)]
    pub change: ChangeFlags,
}

fn restore(args: EtcdRestoreArgs) -> Result<(), JobError> {
    let job = async |driver: &Driver| restore::run(driver, &args.filename, &args.snapshot).await;
    args.change.start()?.run_and_print(job, |restored| ui::outcome::etcd_restored(&restored))
}

/// Show the state of every etcd member
///
/// Asks each member on its own host: version, leader, size, raft, alarms, and the newest snapshot on its disk. A host
/// that cannot be reached has a line too. Exit code 9 if a member is not healthy, for monitoring.
#[derive(clap::Args, Debug)]
pub struct EtcdStatusArgs {
    #[command(flatten)]
    pub look: LookFlags,
}

fn status(args: EtcdStatusArgs) -> Result<(), JobError> {
    let context = Context::new(args.look.output.output)?;
    let options =
        status::EtcdStatusOptions { cluster_file: args.look.filename, connect: args.look.hosts.into_options() };
    let report = context.runtime.block_on(status::run(&options))?;
    context.print(&report, ui::etcd_members)?;
    status::verdict(&report)
}
