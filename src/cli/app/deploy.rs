//! `kk app deploy`

use super::config::AtSiteFlags;
use super::registry::RegistryFlags;
use crate::cli::change::ChangeFlags;
use crate::error::JobError;
use crate::jobs::app::deploy;
use crate::jobs::installation;
use crate::ledger::plan::DeployOptions;

/// Install or upgrade an application from a bundle
///
/// Backs up and migrates its data, then upgrades all services. If a step fails, kk rolls back to the previous version, with
/// its data. Safe to run again: it continues an interrupted change, and changes nothing if all is as it should be.
#[derive(clap::Args, Debug)]
pub struct Args {
    #[command(flatten)]
    pub site: AtSiteFlags,
    #[command(flatten)]
    pub registry: RegistryFlags,
    /// Do not push images to the registry: it has them already
    #[arg(long)]
    pub skip_push_images: bool,
    /// Accept a bundle with a lower delivery number than this site has accepted before
    #[arg(long)]
    pub allow_downgrade: bool,
    /// Take no backup before the change, such as when the store does not start; a migration may then have no rollback
    #[arg(long)]
    pub skip_backup: bool,
    /// The store already has the new value of this secret setting; may be repeated
    #[arg(long, value_name = "SETTING")]
    pub secret_applied: Vec<String>,
    #[command(flatten)]
    pub change: ChangeFlags,
}

pub fn run(args: Args) -> Result<(), JobError> {
    let cluster = args.site.cluster.into_cluster();
    let install = installation::InstallationOptions {
        cluster_file: cluster.path().to_owned(),
        draft: None,
        bundle: args.site.bundle.artifact,
        push_images: !args.skip_push_images,
        allow_downgrade: args.allow_downgrade,
        with_packages: false,
    };
    let options = deploy::AppDeployOptions {
        cluster,
        keys: args.site.keys,
        registry: args.registry.into_options(),
        install,
        name: args.site.name,
        settings: args.site.settings,
        allowed: DeployOptions {
            allow_downgrade: args.allow_downgrade,
            skip_backup: args.skip_backup,
            applied_secrets: args.secret_applied,
        },
    };
    args.change.start()?.run(async |driver| deploy::run(driver, &options, None).await)
}
