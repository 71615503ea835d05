//! `kk cri migrate`: migrates nodes from Docker to containerd.

use std::time::Duration;

use super::installation::{Installation, InstallationOptions};
use crate::change::{Driver, Halt};
use crate::cluster::{Cluster, ContainerManager};
use crate::error::{JobError, Kind};
use crate::jobs::names;
use crate::plan::InstallExtent;
use crate::plan::migrate::{NodesToMigrate, migrate};
use crate::run::Command;
use crate::say;

/// The nodes to migrate, and the drain timeout.
pub struct Migration {
    pub which: NodesToMigrate,
    pub drain: Duration,
    /// Also delete pods that have no controller.
    pub force: bool,
}

/// Drains and migrates the nodes one by one.
pub async fn run(driver: &Driver, migration: Migration, options: &InstallationOptions) -> Result<(), Halt> {
    let mut installation = Installation::begin(driver, Command::CriMigrate, InstallExtent::Cluster, options).await?;
    refuse_other_runtimes(&installation.cluster)?;
    installation.ask_for_settings().await;
    if installation.is_silent() {
        let message = "the API does not answer, so no node can be drained; no host was changed";
        return Err(JobError::new(Kind::Host, message).hint("kk status shows what is down").into());
    }
    installation.refuse_fixed(&["spec.kubernetes.containerManager", "spec.registry.dockerDataDir"])?;
    installation.preflight()?;
    let Migration { which, drain, force } = migration;
    let mut plan = installation.with_inputs(|inputs| migrate(inputs, which, drain, force))?;
    let question = say!(
        "This moves these nodes from Docker to containerd, one by one: {nodes}\n  each node is drained, and its pods are created \
         again\n  Docker is removed with its images\nMigrate them?",
        nodes = names(&which.nodes(&installation.cluster))
    );
    installation.install(driver, &mut plan, question).await.map(drop)
}

fn refuse_other_runtimes(cluster: &Cluster) -> Result<(), JobError> {
    if cluster.spec.kubernetes.container_manager == ContainerManager::Containerd {
        return Ok(());
    }
    let message = format!("{} does not name containerd as the runtime; no host was changed", cluster.path.display());
    Err(JobError::new(Kind::File, message)
        .hint("set spec.kubernetes.containerManager to containerd, then run it again"))
}
