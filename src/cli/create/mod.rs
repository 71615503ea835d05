//! `kk create …`

mod application;
pub mod cluster;
mod config;
pub mod manifest;

use clap::Subcommand;

use crate::error::JobError;

/// Create a cluster, a cluster file, a manifest or an Application
#[derive(Subcommand, Debug)]
pub enum CreateCommand {
    Cluster(cluster::Args),
    Config(config::Args),
    Manifest(manifest::Args),
    Application(application::Args),
}

pub fn run(command: CreateCommand) -> Result<(), JobError> {
    match command {
        CreateCommand::Cluster(args) => cluster::run(args),
        CreateCommand::Config(args) => config::run(args),
        CreateCommand::Application(args) => application::run(args),
        CreateCommand::Manifest(args) => manifest::run(args),
    }
}
