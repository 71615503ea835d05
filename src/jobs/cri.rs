//! `kk cri migrate`: nodes with Docker get containerd.

use std::time::Duration;

use super::installation::{Installation, InstallationOptions, InstallationOutcome};
use crate::cluster::{Cluster, ContainerManager};
use crate::error::{JobError, Kind};
use crate::event::Events;
use crate::language::Language;
use crate::plan::InstallExtent;
use crate::plan::migrate::{NodesToMigrate, migrate};
use crate::run::Command;

/// Which nodes move, and how long emptying one may take.
pub struct Migration {
    pub which: NodesToMigrate,
    pub drain: Duration,
    /// Delete pods too that nothing starts again elsewhere.
    pub force: bool,
}

/// Verifies, checks, plans, asks, runs.
pub async fn run(
    migration: Migration,
    options: InstallationOptions,
    events: Events,
) -> Result<InstallationOutcome, JobError> {
    let mut installation = Installation::begin(Command::CriMigrate, InstallExtent::Cluster, &options, &events).await?;
    refuse_other_runtimes(&installation.cluster)?;
    installation.ask_for_settings().await;
    if installation.is_silent() {
        let message = "the API does not answer, so no node can be drained; no host was changed";
        return Err(JobError::new(Kind::Host, message).hint("kk status shows what is down"));
    }
    installation.refuse_fixed(&["spec.kubernetes.containerManager", "spec.registry.dockerDataDir"])?;
    installation.preflight()?;
    let Migration { which, drain, force } = migration;
    let plan = installation.with_inputs(|inputs| migrate(inputs, which, drain, force))?;
    let question = question(&installation.cluster, which);
    let mut outcome = installation.carry_out(plan, &question, &options.change).await?;
    if outcome.run.is_some() {
        outcome.text = "Every chosen node runs its pods in containerd.".into();
    }
    Ok(outcome)
}

fn refuse_other_runtimes(cluster: &Cluster) -> Result<(), JobError> {
    if cluster.spec.kubernetes.container_manager == ContainerManager::Containerd {
        return Ok(());
    }
    let message = format!("{} does not name containerd as the runtime; no host was changed", cluster.path.display());
    Err(JobError::new(Kind::File, message)
        .hint("set spec.kubernetes.containerManager to containerd, then run it again"))
}

fn question(cluster: &Cluster, which: NodesToMigrate) -> String {
    let names: Vec<&str> = which.nodes(cluster).iter().map(|host| host.name.as_str()).collect();
    if Language::spoken() == Language::Chinese {
        return format!(
            "将把这些节点逐台从 Docker 迁移到 containerd：{}\n  每个节点会先排空，它的容器会重新创建，Docker 和其中的镜像会被删除\n确定迁移吗？",
            names.join("、")
        );
    }
    format!(
        "This moves these nodes from Docker to containerd, one by one: {}\n  each node is drained, and its pods are created \
         again\n  Docker is removed with its images\nMigrate them?",
        names.join(", ")
    )
}
