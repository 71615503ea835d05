//! `kk app backup`, `kk app backups` and `kk app restore`

use std::path::PathBuf;

use super::registry::RegistryFlags;
use super::which::{ClusterFlags, WhichFlags};
use crate::change::Driver;
use crate::cli::Context;
use crate::cli::change::ChangeFlags;
use crate::error::JobError;
use crate::jobs::app::{AppLookOptions, backup, backups, deploy, restore};
use crate::jobs::installation;
use crate::ui;

/// The destination of backups, where no cluster file names it.
#[derive(clap::Args, Debug)]
pub struct DestinationFlag {
    /// File with the fields of spec.backups, instead of those of the cluster file; its directory is on this machine
    #[arg(long, value_name = "FILE")]
    pub backups: Option<PathBuf>,
}

/// Back up the stores and volumes of an application
///
/// With spec.backups in the cluster file, installs the schedule and takes the backup on the backup host. Without it and without --to,
/// the backup stays on the application's own nodes. Volumes that are left out are named.
#[derive(clap::Args, Debug)]
pub struct BackupArgs {
    #[command(flatten)]
    pub which: WhichFlags,
    /// Write an encrypted backup to this file or directory on this machine
    #[arg(long, value_name = "PATH")]
    pub to: Option<PathBuf>,
    /// Stop the services during the backup, and also copy the files of stores that have no backup command
    #[arg(long)]
    pub stop: bool,
    #[command(flatten)]
    pub destination: DestinationFlag,
}

pub fn backup(args: BackupArgs) -> Result<(), JobError> {
    let WhichFlags { name, cluster, change } = args.which;
    let (cluster, settings) = (cluster.into_cluster(), args.destination.backups);
    let options = backup::AppBackupOptions { cluster, name, to: args.to, settings, stop: args.stop };
    let job = async |driver: &Driver| backup::run(driver, options).await;
    change.start()?.run_and_report(job, |row| ui::application_backups(std::slice::from_ref(row)))
}

/// List the backups of an application, or delete one
///
/// Lists those on the application's backup volumes and those outside the cluster, newest first.
#[derive(clap::Args, Debug)]
pub struct BackupsArgs {
    #[command(flatten)]
    pub which: WhichFlags,
    /// Delete the backup with this ID
    #[arg(long, value_name = "ID")]
    pub delete: Option<String>,
    #[command(flatten)]
    pub destination: DestinationFlag,
}

pub fn backups(args: BackupsArgs) -> Result<(), JobError> {
    let settings = args.destination.backups.as_deref();
    if let Some(id) = &args.delete {
        return args
            .which
            .run(async |driver, cluster, name| backups::delete(driver, cluster, name, id, settings).await);
    }
    let WhichFlags { name, cluster, change } = args.which;
    let (context, connect) = (Context::new(change.output.output)?, change.hosts.into_options());
    let look = AppLookOptions { cluster: cluster.into_cluster(), connect };
    let rows = context.runtime.block_on(backups::list(&look, &name, settings, &context.events))?;
    context.print(&rows, |rows| ui::application_backups(rows))
}

/// Replace the data of an application by a backup
///
/// Verifies the backup, stops the services, and takes a safety copy of the current data first. Volumes of a lost node are replaced. With
/// -a, an application that is not deployed is deployed first, with the settings and secrets of the backup.
#[derive(clap::Args, Debug)]
pub struct RestoreArgs {
    /// Name of the application
    #[arg(value_name = "NAME")]
    pub name: String,
    /// ID from kk app backups, a file, or "latest" for the newest one at the destination of spec.backups
    #[arg(value_name = "BACKUP")]
    pub backup: String,
    #[command(flatten)]
    pub cluster: ClusterFlags,
    /// Bundle of the application, for a cluster on which it is not deployed
    #[arg(short = 'a', long, value_name = "PATH")]
    pub artifact: Vec<PathBuf>,
    /// Restore into an application of this name, such as shop-test, and leave the original as it is
    #[arg(long = "as", value_name = "NAME")]
    pub other: Option<String>,
    /// Key that decrypts the backup, instead of backup.key in the .kk directory
    #[arg(long, value_name = "FILE")]
    pub backup_key: Option<PathBuf>,
    #[command(flatten)]
    pub destination: DestinationFlag,
    /// With --kubeconfig: accept only a bundle that this key has signed; may be repeated
    #[arg(long = "key", value_name = "FILE", requires = "kubeconfig")]
    pub keys: Vec<PathBuf>,
    #[command(flatten)]
    pub registry: RegistryFlags,
    /// Do not push images to the registry: it has them already
    #[arg(long)]
    pub skip_push_images: bool,
    #[command(flatten)]
    pub change: ChangeFlags,
}

pub fn restore(args: RestoreArgs) -> Result<(), JobError> {
    let cluster = args.cluster.into_cluster();
    let install = installation::InstallationOptions {
        cluster_file: cluster.path().to_owned(),
        draft: None,
        bundle: args.artifact,
        push_images: !args.skip_push_images,
        allow_downgrade: false,
        with_packages: false,
    };
    let (name, registry) = (Some(args.other.unwrap_or_else(|| args.name.clone())), args.registry.into_options());
    let deploy = deploy::AppDeployOptions {
        cluster,
        keys: args.keys,
        registry,
        install,
        name,
        settings: None,
        allowed: Default::default(),
    };
    let (key, settings) = (args.backup_key, args.destination.backups);
    let options = restore::AppRestoreOptions { name: args.name, backup: args.backup, key, settings, deploy };
    args.change.start()?.run(async |driver| restore::run(driver, &options).await)
}
