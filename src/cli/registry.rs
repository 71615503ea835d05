//! `kk registry …`

use std::path::PathBuf;

use clap::Subcommand;

use super::change::{ChangeFlags, ClusterChangeFlags};
use super::hosts::LookFlags;
use super::{ArtifactFlag, Context};
use crate::change::Driver;
use crate::error::JobError;
use crate::jobs::registry::backup::{self, CopyDirection};
use crate::jobs::registry::{check, gc, list, repair, status};
use crate::ui;

/// Show, check, repair and back up the private registry, and free its space
#[derive(Subcommand, Debug)]
pub enum RegistryCommand {
    Status(RegistryStatusArgs),
    List(RegistryListArgs),
    Check(RegistryCheckArgs),
    Repair(RegistryRepairArgs),
    Gc(RegistryGcArgs),
    Backup(RegistryBackupArgs),
    Restore(RegistryRestoreArgs),
}

pub fn run(command: RegistryCommand) -> Result<(), JobError> {
    match command {
        RegistryCommand::Status(args) => status(args),
        RegistryCommand::List(args) => list(args),
        RegistryCommand::Check(args) => check(args),
        RegistryCommand::Repair(args) => repair(args),
        RegistryCommand::Gc(args) => gc(args),
        RegistryCommand::Backup(args) => backup(args),
        RegistryCommand::Restore(args) => restore(args),
    }
}

/// Show the state of the private registry on each of its hosts
///
/// Counts the complete images of the installed bundle, and shows the free disk space. Changes nothing.
#[derive(clap::Args, Debug)]
pub struct RegistryStatusArgs {
    #[command(flatten)]
    pub look: LookFlags,
}

fn status(args: RegistryStatusArgs) -> Result<(), JobError> {
    let context = Context::new(args.look.output.output)?;
    let options =
        status::RegistryStatusOptions { cluster_file: args.look.filename, connect: args.look.hosts.into_options() };
    let report = context.runtime.block_on(status::run(&options))?;
    context.print(&report, ui::registry_status)?;
    status::verdict(&report)
}

/// List all images of the private registry, and the bundle of each
///
/// Changes nothing.
#[derive(clap::Args, Debug)]
pub struct RegistryListArgs {
    #[command(flatten)]
    pub look: LookFlags,
}

fn list(args: RegistryListArgs) -> Result<(), JobError> {
    let context = Context::new(args.look.output.output)?;
    let options =
        list::RegistryListOptions { cluster_file: args.look.filename, connect: args.look.hosts.into_options() };
    let images = context.runtime.block_on(list::run(&options))?;
    context.print(&images, |images| ui::registry_list(images))
}

/// Check that nodes can pull every image of the installed bundle completely
///
/// Asks the registry for every manifest, config and layer, with the account of the nodes. Changes nothing. Exit code 12
/// if something is missing or damaged.
#[derive(clap::Args, Debug)]
pub struct RegistryCheckArgs {
    #[command(flatten)]
    pub look: LookFlags,
    /// Read every byte and compare digests; finds damage on disks, and takes as long as pulling all images
    #[arg(long)]
    pub read: bool,
}

fn check(args: RegistryCheckArgs) -> Result<(), JobError> {
    let context = Context::new(args.look.output.output)?;
    let options = check::RegistryCheckOptions {
        cluster_file: args.look.filename,
        read: args.read,
        connect: args.look.hosts.into_options(),
    };
    let report = context.runtime.block_on(check::run(&options))?;
    context.print(&report, ui::registry_report)?;
    check::verdict(&report, &options.cluster_file)
}

/// Push missing and damaged images of the installed bundle to the private registry again
///
/// Checks as kk registry check does, pushes exactly what is missing or damaged, and checks again. Nodes can pull
/// meanwhile.
#[derive(clap::Args, Debug)]
pub struct RegistryRepairArgs {
    #[command(flatten)]
    pub flags: ClusterChangeFlags,
    #[command(flatten)]
    pub artifact: ArtifactFlag,
    /// Read every byte and compare digests; finds damage on disks, and takes as long as pulling all images
    #[arg(long)]
    pub read: bool,
}

fn repair(args: RegistryRepairArgs) -> Result<(), JobError> {
    let ClusterChangeFlags { filename, change } = args.flags;
    let job = async |driver: &Driver| repair::run(driver, &filename, &args.artifact.artifact, args.read).await;
    change.start()?.run_and_report(job, ui::registry_repaired)
}

/// Remove unused images of older bundles, and free their space
///
/// Keeps the images of the installed bundle and of the one before it, images that workloads name, and images that
/// others pushed. Nodes can pull meanwhile; pushes to the registry wait.
#[derive(clap::Args, Debug)]
pub struct RegistryGcArgs {
    #[command(flatten)]
    pub flags: ClusterChangeFlags,
}

fn gc(args: RegistryGcArgs) -> Result<(), JobError> {
    args.flags.change.start()?.run(async |driver| gc::run(driver, &args.flags.filename).await)
}

/// Copy the private registry to a directory on its host
///
/// The copy contains all images and, for Harbor, its projects, accounts and keys. Use a directory on another disk, such as a
/// mounted share. Run the command again with the same directory to update the copy: only new images are copied. Nodes can
/// pull and others can push meanwhile.
#[derive(clap::Args, Debug)]
pub struct RegistryBackupArgs {
    /// Cluster file
    #[arg(short = 'f', long = "filename", value_name = "FILE")]
    pub filename: PathBuf,
    /// Directory on the registry host, empty or with a copy of the same registry
    #[arg(long, value_name = "DIR")]
    pub to: String,
    /// Registry host, if there are several; default: the first
    #[arg(long, value_name = "HOST")]
    pub host: Option<String>,
    #[command(flatten)]
    pub change: ChangeFlags,
}

fn backup(args: RegistryBackupArgs) -> Result<(), JobError> {
    let RegistryBackupArgs { filename, to, host, change } = args;
    change
        .start()?
        .run(async |driver| backup::run(driver, &filename, CopyDirection::BackUp, &to, host.as_deref()).await)
}

/// Replace the private registry by a copy from kk registry backup
///
/// The registry must be installed, in the release that the copy has: after the loss of its host, run kk init registry first.
/// Images, projects and accounts that came after the copy are lost. Then run kk create cluster, which updates the accounts
/// of nodes.
#[derive(clap::Args, Debug)]
pub struct RegistryRestoreArgs {
    /// Cluster file
    #[arg(short = 'f', long = "filename", value_name = "FILE")]
    pub filename: PathBuf,
    /// Directory with the copy on the registry host
    #[arg(long, value_name = "DIR")]
    pub from: String,
    /// Registry host, if there are several; default: the first
    #[arg(long, value_name = "HOST")]
    pub host: Option<String>,
    #[command(flatten)]
    pub change: ChangeFlags,
}

fn restore(args: RegistryRestoreArgs) -> Result<(), JobError> {
    let RegistryRestoreArgs { filename, from, host, change } = args;
    change
        .start()?
        .run(async |driver| backup::run(driver, &filename, CopyDirection::Restore, &from, host.as_deref()).await)
}
