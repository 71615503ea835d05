//! `kk artifact …`: the file that crosses the gap.

mod audit;
mod check;
mod check_pins;
mod convert;
mod diff;
mod export;
mod images;
mod import;
mod inspect;
mod join;
mod packages;
mod sbom;
mod serve;
mod sign;
mod split;
mod store;
mod verify;

use clap::Subcommand;

use crate::error::JobError;

/// Make, check and inspect bundles
#[derive(Subcommand, Debug)]
pub enum ArtifactCommand {
    Audit(audit::Args),
    Check(check::Args),
    CheckPins(check_pins::Args),
    Convert(convert::Args),
    Diff(diff::Args),
    Export(export::Args),
    Import(import::Args),
    #[command(subcommand, alias = "image")]
    Images(images::ImagesCommand),
    Inspect(inspect::Args),
    Join(join::Args),
    #[command(subcommand)]
    Packages(packages::PackagesCommand),
    Sbom(sbom::Args),
    Serve(serve::Args),
    Sign(sign::Args),
    Split(split::Args),
    #[command(subcommand)]
    Store(store::StoreCommand),
    Verify(verify::Args),
}

pub fn run(command: ArtifactCommand) -> Result<(), JobError> {
    match command {
        ArtifactCommand::Audit(args) => audit::run(args),
        ArtifactCommand::Check(args) => check::run(args),
        ArtifactCommand::CheckPins(args) => check_pins::run(args),
        ArtifactCommand::Convert(args) => convert::run(args),
        ArtifactCommand::Diff(args) => diff::run(args),
        ArtifactCommand::Export(args) => export::run(args),
        ArtifactCommand::Import(args) => import::run(args),
        ArtifactCommand::Images(command) => images::run(command),
        ArtifactCommand::Inspect(args) => inspect::run(args),
        ArtifactCommand::Join(args) => join::run(args),
        ArtifactCommand::Packages(command) => packages::run(command),
        ArtifactCommand::Sbom(args) => sbom::run(args),
        ArtifactCommand::Serve(args) => serve::run(args),
        ArtifactCommand::Sign(args) => sign::run(args),
        ArtifactCommand::Split(args) => split::run(args),
        ArtifactCommand::Store(command) => store::run(command),
        ArtifactCommand::Verify(args) => verify::run(args),
    }
}
