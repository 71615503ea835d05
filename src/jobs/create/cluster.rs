//! `kk create cluster`: from bare hosts to a cluster. `kk apply` and `kk add nodes` do the same for a cluster that stands.

use std::collections::BTreeMap;

use super::newcomers;
pub use super::newcomers::InstallVerb;
use crate::cluster::Cluster;
use crate::error::{JobError, Kind};
use crate::event::Events;
use crate::host::facts::Facts;
use crate::install::etcd::path::is_other_minor;
use crate::install::kubernetes;
use crate::install::release::Release;
use crate::jobs::installation::Installation;
pub use crate::jobs::installation::{InstallationOptions, InstallationOutcome};
use crate::language::Language;
use crate::plan::{self, InstallExtent, OperatorWork, Order, Plan, Stage, Task};
use crate::site::summary;

/// Installs a cluster, or brings one that runs to what its file says; hosts that are new there join it. Verifies, checks, plans,
/// asks, runs.
pub async fn install(
    verb: InstallVerb,
    options: InstallationOptions,
    events: Events,
) -> Result<InstallationOutcome, JobError> {
    let mut installation = Installation::begin(verb.command(), InstallExtent::Cluster, &options, &events).await?;
    refuse_other_release(&installation.cluster, &installation.connected.facts)?;
    refuse_other_etcd(installation.etcd_version(), &installation.connected.facts)?;
    installation.ask_for_settings().await;
    installation.refuse_fixed(&[])?;
    installation.preflight()?;
    installation.refuse_replaced_members().await?;
    let question = newcomers::question(verb, &installation.cluster, &installation.found(), &events)?;
    let releases = installation.releases().await?;
    let plan = make_plan(&installation, options.push_images, &releases)?;
    let silent = installation.is_silent();
    let mut outcome = installation.carry_out(plan, &question, &options.change).await?;
    if let (Some(run), true) = (&mut outcome.run, silent) {
        let plan = |installation: &Installation| {
            installation.refuse_fixed(&[])?;
            make_plan(installation, options.push_images, &releases)
        };
        run.add(installation.go_on(plan, &options.change).await?);
    }
    if outcome.run.is_some() {
        outcome.text = describe(&installation, &options).await;
    }
    Ok(outcome)
}

/// Nodes that run another release than the cluster file names are not changed in passing: that is an upgrade, with all that
/// goes before one, or a way back that does not exist.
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

/// Members that run another minor release of etcd than the bundle has are not changed in passing: all members go from one to the next
/// together, one after the other.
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

/// "node1 runs v1.35.4", for each host of which something is picked.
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

/// The cluster as it is now, where things are, and the next commands.
async fn describe(installation: &Installation, options: &InstallationOptions) -> String {
    let (file, kubeconfig) = (options.cluster_file.display(), installation.connected.site.kubeconfig());
    let mut text = summary::of(&installation.cluster, &installation.connected.hosts).await;
    if Language::spoken() == Language::Chinese {
        return text + &next_commands_in_chinese(installation, options);
    }
    text.push_str(&format!("\nkubeconfig   {}\n", kubeconfig.display()));
    text.push_str(&format!("show nodes   kubectl --kubeconfig {} get nodes\n", kubeconfig.display()));
    text.push_str(&summary::pages(&installation.cluster, &installation.connected.site));
    text.push_str(&format!("show state   kk status -f {file}\n"));
    text
}

fn next_commands_in_chinese(installation: &Installation, options: &InstallationOptions) -> String {
    let (cluster, site) = (&installation.cluster, &installation.connected.site);
    let kubeconfig = site.kubeconfig();
    let kubeconfig = kubeconfig.display();
    let mut text = format!("\nkubeconfig  {kubeconfig}\n查看节点    kubectl --kubeconfig {kubeconfig} get nodes\n");
    text.push_str(&summary::pages(cluster, site));
    text + &format!("查看状态    kk status -f {}\n", options.cluster_file.display())
}
