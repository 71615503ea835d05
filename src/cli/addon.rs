//! `kk addon …`

use clap::Subcommand;

use super::change::{ChangeFlags, ClusterChangeFlags};
use super::create::cluster::InstallFlags;
use super::hosts::LookFlags;
use super::{Context, OutputFlag};
use crate::change::Driver;
use crate::error::JobError;
use crate::jobs::addon::{apply, list, remove_rollback};
use crate::{preset, ui};

/// Install, compare, roll back and remove addons
#[derive(Subcommand, Debug)]
pub enum AddonCommand {
    List(AddonListArgs),
    Catalogue(AddonCatalogueArgs),
    Diff(AddonDiffArgs),
    Apply(AddonApplyArgs),
    Rollback(AddonRollbackArgs),
    Remove(AddonRemoveArgs),
}

pub fn run(command: AddonCommand) -> Result<(), JobError> {
    match command {
        AddonCommand::List(args) => list(args),
        AddonCommand::Catalogue(args) => catalogue(args),
        AddonCommand::Diff(args) => diff(args),
        AddonCommand::Apply(args) => apply(args),
        AddonCommand::Rollback(args) => rollback(args),
        AddonCommand::Remove(args) => remove(args),
    }
}

/// List the addons of a cluster and their installed releases
///
/// Changes nothing. Also lists releases that others installed with Helm.
#[derive(clap::Args, Debug)]
pub struct AddonListArgs {
    #[command(flatten)]
    pub look: LookFlags,
}

fn list(args: AddonListArgs) -> Result<(), JobError> {
    let context = Context::new(args.look.output.output)?;
    let options = list::AddonListOptions { cluster_file: args.look.filename, connect: args.look.hosts.into_options() };
    let rows = context.runtime.block_on(list::run(&options))?;
    context.print(&rows, |rows| ui::addons(rows))
}

/// List the addons that kk can install by name
///
/// Write these names into spec.addons of the manifest and of the cluster file. Monitoring and logging have their own
/// fields in the cluster file.
#[derive(clap::Args, Debug)]
pub struct AddonCatalogueArgs {
    #[command(flatten)]
    pub output: OutputFlag,
}

fn catalogue(args: AddonCatalogueArgs) -> Result<(), JobError> {
    let context = Context::new(args.output.output)?;
    let presets = preset::with_needs(preset::names())
        .map_err(|error| JobError::internal("the addons that kk is built with cannot be read", error))?;
    match context.json() {
        true => ui::print_json(&presets.into_iter().collect::<std::collections::BTreeMap<_, _>>()),
        false => ui::print_line(&ui::catalogue(&presets)),
    }
}

/// Show what `kk addon apply` would change in the cluster
///
/// Changes nothing. Also shows changes made by hand. Hides the data of Secrets.
#[derive(clap::Args, Debug)]
pub struct AddonDiffArgs {
    #[command(flatten)]
    pub which: AddonFlags,
}

fn diff(args: AddonDiffArgs) -> Result<(), JobError> {
    let AddonFlags { names, what, change } = args.which;
    let (change, options) = (change.start()?.skipping(what.how.skip), what.into_options());
    change.run_and_print(
        async |driver| apply::diff(driver, &options, &names).await,
        |found| ui::addon_differences(&found),
    )
}

/// Install or update the addons of the cluster file
///
/// Runs only the addon part of `kk create cluster`: pushes images to the registry, then installs the releases. Addons
/// that are up to date stay unchanged.
#[derive(clap::Args, Debug)]
pub struct AddonApplyArgs {
    #[command(flatten)]
    pub which: AddonFlags,
}

/// Addons of a cluster file, and the bundle that they are to be made from.
#[derive(clap::Args, Debug)]
pub struct AddonFlags {
    /// Names of addons; without one, all addons of the cluster file
    #[arg(value_name = "NAME")]
    pub names: Vec<String>,
    #[command(flatten)]
    pub what: InstallFlags,
    #[command(flatten)]
    pub change: ChangeFlags,
}

fn apply(args: AddonApplyArgs) -> Result<(), JobError> {
    let AddonFlags { names, what, change } = args.which;
    let (change, options) = (change.start()?.skipping(what.how.skip), what.into_options());
    let job = async |driver: &Driver| apply::run(driver, &options, &names).await;
    change.run_and_print(job, |pages| pages.as_ref().map(ui::outcome::web_pages).unwrap_or_default())
}

/// Roll an addon back to its previous release
///
/// The next `kk create cluster` again installs what the cluster file and its bundle name.
#[derive(clap::Args, Debug)]
pub struct AddonRollbackArgs {
    #[command(flatten)]
    pub which: ReleaseFlags,
    /// Revision to roll back to, as `helm history` shows it; without it, the previous one
    #[arg(long, value_name = "REVISION")]
    pub to: Option<u32>,
}

fn rollback(args: AddonRollbackArgs) -> Result<(), JobError> {
    let ReleaseFlags { name, cluster: ClusterChangeFlags { filename, change } } = args.which;
    change.start()?.run(async |driver| remove_rollback::rollback(driver, &filename, &name, args.to).await)
}

/// Remove an addon and all its objects
///
/// PersistentVolumeClaims that a StatefulSet made stay, with their data.
#[derive(clap::Args, Debug)]
pub struct AddonRemoveArgs {
    #[command(flatten)]
    pub which: ReleaseFlags,
}

/// One release of a cluster, and how it is changed.
#[derive(clap::Args, Debug)]
pub struct ReleaseFlags {
    /// Name of the addon, or of another Helm release
    #[arg(value_name = "NAME")]
    pub name: String,
    #[command(flatten)]
    pub cluster: ClusterChangeFlags,
}

fn remove(args: AddonRemoveArgs) -> Result<(), JobError> {
    let ReleaseFlags { name, cluster: ClusterChangeFlags { filename, change } } = args.which;
    change.start()?.run(async |driver| remove_rollback::remove(driver, &filename, &name).await)
}
