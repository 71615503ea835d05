//! The flags that name an application and its cluster.

use std::path::PathBuf;

use crate::change::{Driver, Halt};
use crate::cli::OutputFlag;
use crate::cli::change::ChangeFlags;
use crate::cli::hosts::HostFlags;
use crate::error::JobError;
use crate::jobs::app::AppLookOptions;
use crate::jobs::other_cluster::WhichCluster;

/// One of kk's clusters, or any other.
#[derive(clap::Args, Clone, Debug)]
#[group(required = true, multiple = false)]
pub struct ClusterFlags {
    /// Cluster file
    #[arg(short = 'f', long = "filename", value_name = "FILE")]
    pub filename: Option<PathBuf>,
    /// Kubeconfig of a cluster that kk did not install, such as OpenShift or RKE2
    #[arg(long, value_name = "FILE")]
    pub kubeconfig: Option<PathBuf>,
}

impl ClusterFlags {
    pub fn into_cluster(self) -> WhichCluster {
        match self.kubeconfig {
            Some(path) => WhichCluster::Kubeconfig(path),
            None => WhichCluster::File(self.filename.unwrap_or_default()),
        }
    }
}

/// One application of a cluster, and how it is changed.
#[derive(clap::Args, Debug)]
pub struct WhichFlags {
    /// Name of the application
    #[arg(value_name = "NAME")]
    pub name: String,
    #[command(flatten)]
    pub cluster: ClusterFlags,
    #[command(flatten)]
    pub change: ChangeFlags,
}

impl WhichFlags {
    /// Runs a job with the cluster and the name of the application.
    pub fn run(self, job: impl AsyncFnOnce(&Driver, &WhichCluster, &str) -> Result<(), Halt>) -> Result<(), JobError> {
        self.change.start()?.run(async |driver| job(driver, &self.cluster.into_cluster(), &self.name).await)
    }
}

/// The flags of a command that only looks at applications.
#[derive(clap::Args, Clone, Debug)]
pub struct AppLookFlags {
    #[command(flatten)]
    pub cluster: ClusterFlags,
    #[command(flatten)]
    pub hosts: HostFlags,
    #[command(flatten)]
    pub output: OutputFlag,
}

/// What a command that only looks is asked to do.
pub fn options(look: AppLookFlags) -> AppLookOptions {
    AppLookOptions { cluster: look.cluster.into_cluster(), connect: look.hosts.into_options() }
}
