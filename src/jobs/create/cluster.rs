//! `kk create cluster`: turns bare hosts into a cluster. `kk apply` and `kk add nodes` do the same for an existing cluster.

use std::collections::BTreeMap;

use super::newcomers;
use crate::change::{Driver, Halt};
use crate::cluster::Cluster;
use crate::error::{JobError, Kind};
use crate::host::facts::Facts;
use crate::install::etcd::path::is_other_minor;
use crate::install::kubernetes;
use crate::install::release::Release;
use crate::jobs::installation::{Installation, InstallationOptions};
use crate::plan::{self, InstallExtent, OperatorWork, Order, Plan, Stage, Task};
use crate::site::summary::ClusterSummary;

pub use super::newcomers::InstallVerb;

/// Installs a cluster, or reconciles a running one with its file and joins new hosts. Verifies, checks, plans, asks for confirmation, and
/// runs.
pub async fn install(
    driver: &Driver,
    verb: InstallVerb,
    options: &InstallationOptions,
) -> Result<ClusterSummary, Halt> {
    let mut installation = Installation::begin(driver, verb.command(), InstallExtent::Cluster, options).await?;
    refuse_other_release(&installation.cluster, &installation.connected.facts)?;
    refuse_other_etcd(installation.etcd_version(), &installation.connected.facts)?;
    installation.ask_for_settings().await;
    installation.refuse_fixed(&[])?;
    installation.preflight()?;
    installation.refuse_replaced_members().await?;
    let question = newcomers::question(verb, &installation.cluster, &installation.found(), &driver.events)?;
    let releases = installation.releases().await?;
    let mut plan = make_plan(&installation, options.push_images, &releases)?;
    let silent = installation.is_silent();
    let approval = installation.install(driver, &mut plan, question).await?;
    if silent {
        let plan = |installation: &Installation| {
            installation.refuse_fixed(&[])?;
            make_plan(installation, options.push_images, &releases)
        };
        installation.install_rest(plan, &approval).await?;
    }
    Ok(ClusterSummary::of(&installation.cluster, &installation.connected).await)
}

/// Rejects nodes whose version differs from the cluster file's. That change is either an upgrade, which has its own checks, or a downgrade,
/// which is not supported.
fn refuse_other_release(cluster: &Cluster, facts: &BTreeMap<String, Facts>) -> Result<(), JobError> {
    let wanted = &cluster.spec.kubernetes.version;
    let others = running(facts, |facts| facts.kubelet.clone().filter(|found| found != wanted));
    if others.is_empty() {
        return Ok(());
    }
    let message = format!(
        "the cluster does not run Kubernetes {wanted}, which {} names; no host was changed",
        cluster.path.display()
    );
    Err(JobError::new(Kind::Preflight, message)
        .details(others)
        .hint("for a newer release use kk upgrade; otherwise set spec.kubernetes.version to the running release"))
}

/// Rejects members whose etcd minor version differs from the bundle's. All members must move to the next minor version together, one at a
/// time.
fn refuse_other_etcd(wanted: Option<&str>, facts: &BTreeMap<String, Facts>) -> Result<(), JobError> {
    let Some(wanted) = wanted else { return Ok(()) };
    let others = running(facts, |facts| {
        let found = facts.etcd_version.as_ref().filter(|found| is_other_minor(found, wanted))?;
        Some(format!("etcd {found}"))
    });
    if others.is_empty() {
        return Ok(());
    }
    let message = format!("the bundle has etcd {wanted}, but members run another minor release; no host was changed");
    Err(JobError::new(Kind::Preflight, message)
        .details(others)
        .hint("upgrade etcd with kk upgrade, or use the bundle that the cluster was installed from"))
}

/// Returns "node1 runs v1.35.4" for each host for which `pick` returns a value.
fn running(facts: &BTreeMap<String, Facts>, pick: impl Fn(&Facts) -> Option<String>) -> Vec<String> {
    facts.iter().filter_map(|(host, facts)| Some(format!("{host} runs {}", pick(facts)?))).collect()
}

fn make_plan(installation: &Installation, push_images: bool, releases: &[Release]) -> Result<Plan, JobError> {
    let path = installation.connected.site.kubeconfig();
    let scripts = installation.scripts()?;
    installation.with_inputs(|inputs| {
        let mut plan = plan::create(inputs, push_images)?;
        plan::scripts_before(&mut plan, inputs.cluster, &scripts.pre_install);
        plan::scripts_after(&mut plan, inputs.cluster, &scripts.post_cluster_install);
        plan::release(&mut plan, inputs, releases)?;
        plan::scripts_after(&mut plan, inputs.cluster, &scripts.post_install);
        let content = kubernetes::kubeconfig(inputs.cluster, &inputs.keys.kubernetes_ca, &inputs.keys.operator)?;
        plan.stages.push(Stage {
            name: "kubeconfig".into(),
            title: "Write the kubeconfig".into(),
            after: vec!["init".into()],
            order: Order::Parallel,
            tasks: vec![Task::Operator(OperatorWork::KeepFile { path, content })],
        });
        Ok(plan)
    })
}
