//! `kk move`: reconfigures a cluster whose hosts have new addresses.

mod hosts;
mod releases;

use std::collections::BTreeMap;
use std::path::Path;
use std::time::Duration;

use futures::future::join_all;
use time::OffsetDateTime;

use super::bundle::supplies::without_bundle;
use super::installation::{no_plan, refuse_fixed};
use crate::bundle::Inventory;
use crate::change::{Driver, Halt, Later, Proposal, Question, Reach};
use crate::cluster::Cluster;
use crate::error::{JobError, Kind};
use crate::host::Script;
use crate::install::certs::Renew;
use crate::install::etcd::moved::{self, EtcdMove};
use crate::install::etcd::stamp;
use crate::install::{EtcdState, HostFindings, NodeState, kubernetes};
use crate::jobs::names;
use crate::plan::{self, Order, Plan, Preview, Stage, Task};
use crate::run::Command;
use crate::site::summary::ClusterSummary;
use crate::site::{Connected, NewKeys, Site, facts, leases, live, supplied_certificates};
use crate::{files, say};

/// Timeout for reading a host's etcd data.
const LOOK: Duration = Duration::from_secs(300);
/// How long control planes are polled after they start.
const SETTLING: Duration = Duration::from_secs(300);

/// Identifies the hosts by their keys, brings the API server up at the new addresses, then applies the rest of the cluster file using the
/// site's record of the last installation. Also returns the addons that still use the old addresses.
pub async fn run(driver: &Driver, cluster_file: &Path) -> Result<(ClusterSummary, Vec<&'static str>), Halt> {
    let mut cluster = files::cluster(cluster_file)?;
    files::refuse_unsupported(&cluster)?;
    supplied_certificates::refuse_unfit(&cluster)?;
    let site = Site::of_cluster(&cluster)?;
    let inventory = installed(&site)?;
    files::settle_version(&mut cluster, &inventory)?;
    let mut connected = driver.connect(Command::Move, &cluster, site, Reach::Moved).await?;
    hosts::refuse_mistaken(&cluster, &connected).await?;

    let found = facts::all_found(&cluster, &inventory, &connected);
    let seen = look(&cluster, &connected).await?;
    let is_member = |host: &crate::cluster::Host| found.get(&host.name).is_some_and(|it| it.etcd == EtcdState::Member);
    let way = moved::way(&cluster, is_member, &seen).map_err(|source| {
        JobError::new(Kind::Host, "etcd cannot continue at the new addresses; nothing was changed").because(source).hint(
            "kk etcd status shows the state of each member; if their data is lost, restore a snapshot with kk etcd restore",
        )
    })?;
    let first_at = |time: &str| first_plan(&cluster, &inventory, &connected, way.as_ref(), driver.new_keys(), time);
    let (first, draft) = (first_at(&stamp(OffsetDateTime::now_utc()))?, first_at("TIME")?);
    // The second plan depends on the result of the first, so it can be shown only once the first has nothing left to do.
    let answers = driver.is_reviewed()
        && connected.survey(&draft).await?.count().1 == 0
        && live::look(&cluster, &connected, Duration::ZERO).await.is_some();
    let planned = if answers { Some(second_plan(&mut cluster.clone(), &inventory, &connected).await?) } else { None };
    let plans = [&first].into_iter().chain(planned.iter().map(|(second, _)| second));
    let shown = draft.clone();
    let changes = async {
        let preview = connected.would_change(&shown).await?;
        Ok(match &planned {
            Some((second, _)) => {
                preview.then("Then the rest of the cluster file is applied", connected.would_change(second).await?)
            }
            None => preview
                .then("The rest of the cluster file needs a plan of its own, once the API answers", Preview::default()),
        })
    };
    let proposal = Proposal::new(plans, question(&cluster, way.as_ref()))
        .compared_as(draft)
        .later(Later::Unknown)
        .preview(changes);
    let mut approval = driver.approve(&connected, proposal).await?;
    approval.next_plan()?.with(without_bundle(&connected)).execute(&connected).await?;

    let later;
    let (second, addons) = match &planned {
        Some((_, addons)) => (approval.next_plan()?, addons),
        None => {
            approval.allow_later()?;
            look_again(&mut connected).await?;
            later = second_plan(&mut cluster, &inventory, &connected).await?;
            (approval.later(&later.0)?, &later.1)
        }
    };
    second.with(without_bundle(&connected)).execute(&connected).await?;
    Ok((ClusterSummary::of(&cluster, &connected).await, addons.clone()))
}

/// Returns the inventory that was last installed on the hosts.
fn installed(site: &Site) -> Result<Inventory, JobError> {
    site.installed()?.ok_or_else(|| {
        JobError::new(Kind::File, "the .kk directory has no record of what was installed")
            .hint("copy the whole .kk directory from the machine that the cluster was installed from")
    })
}

/// Asks every etcd member for the member list. If one cannot list the members, reads the revision of its data instead.
async fn look(cluster: &Cluster, connected: &Connected) -> Result<BTreeMap<String, moved::SeenMember>, JobError> {
    let script = Script::calling(&moved::look_script(cluster), LOOK);
    let asked = cluster.etcd_hosts().into_iter().filter_map(|host| {
        let (machine, script) = (connected.hosts.get(&host.name)?, &script);
        Some(async move { (host.name.clone(), machine.run(script).await) })
    });
    let mut seen = BTreeMap::new();
    for (host, answer) in join_all(asked).await {
        let answer = answer.map_err(|source| {
            JobError::new(Kind::Host, format!("the state of etcd on {host} cannot be read; nothing was changed"))
                .because(source)
        })?;
        seen.insert(host, moved::read(&answer.stdout));
    }
    Ok(seen)
}

/// Plans the steps up to a responding API server.
fn first_plan(
    cluster: &Cluster,
    inventory: &Inventory,
    connected: &Connected,
    way: Option<&EtcdMove>,
    new: NewKeys,
    time: &str,
) -> Result<Plan, JobError> {
    let mut found = facts::all_found(cluster, inventory, connected);
    for host in way.iter().flat_map(|way| &way.again) {
        if let Some(found) = found.get_mut(&host.name) {
            (found.etcd, found.etcd_runs) = (EtcdState::Absent, false);
        }
    }
    let site = &connected.site;
    let materials = site.materials_with(cluster, site.renewed_keys(cluster, &Renew::default(), new)?)?;
    // `kk delete cluster` recognizes directories with this name.
    let aside = format!("before-restore-{time}");
    let plan = materials.with_inputs(cluster, inventory, &found, None, |inputs| plan::moved(inputs, way, &aside))?;
    plan.map_err(no_plan)
}

/// Reads the facts of the hosts again, after the first plan.
async fn look_again(connected: &mut Connected) -> Result<(), JobError> {
    let (facts, failures) = leases::ask(&connected.hosts, "").await;
    if !failures.is_empty() {
        return Err(JobError::new(Kind::Host, "the state of some hosts cannot be read")
            .details(failures.values().map(ToString::to_string))
            .hint("run the same command again: it continues here"));
    }
    connected.facts = facts;
    Ok(())
}

/// Plans an installation of this cluster file without a bundle. Also returns the addons that need a bundle.
async fn second_plan(
    cluster: &mut Cluster,
    inventory: &Inventory,
    connected: &Connected,
) -> Result<(Plan, Vec<&'static str>), JobError> {
    let live = live::look(cluster, connected, SETTLING).await.ok_or_else(|| {
        JobError::new(Kind::Host, "the cluster's settings cannot be read from any control plane")
            .hint("run the same command again when the API answers")
    })?;
    live.settle(cluster);
    refuse_fixed(cluster, &live, &[], || {
        format!(
            "the cluster answers at its new addresses, but {} also changes settings that a running cluster cannot change",
            cluster.path.display()
        )
    })?;
    let (site, found) = (&connected.site, facts::all_found(cluster, inventory, connected));
    let materials = site.materials(cluster)?;
    let lead = cluster.control_planes().into_iter().find(|host| found.get(&host.name).is_some_and(is_node));
    let (releases, left) = releases::of(cluster, connected, lead.map_or("", |lead| lead.name.as_str())).await?;
    let path = site.kubeconfig();
    let plan = materials.with_inputs(cluster, inventory, &found, Some(&live), |inputs| {
        let mut plan = plan::create(inputs, false)?;
        plan::release(&mut plan, inputs, &releases)?;
        let content = kubernetes::kubeconfig(cluster, &inputs.keys.kubernetes_ca, &inputs.keys.operator)?;
        plan.stages.push(Stage {
            name: "kubeconfig".into(),
            title: "Write the kubeconfig".into(),
            after: vec!["init".into()],
            order: Order::Parallel,
            tasks: vec![Task::Operator(plan::OperatorWork::KeepFile { path, content })],
        });
        Ok(plan)
    })?;
    Ok((plan.map_err(no_plan)?, left))
}

fn is_node(found: &HostFindings) -> bool {
    found.node == NodeState::Joined
}

fn question(cluster: &Cluster, etcd: Option<&EtcdMove>) -> Question {
    let etcd = etcd.filter(|etcd| !etcd.again.is_empty()).map_or_else(String::new, |etcd| {
        say!( "etcd continues with the data of {lead}, which is the newest; {others} join it again, and their former data is kept.\n",
            lead = etcd.lead.name, others = names(&etcd.again)
        )
    });
    let (name, file, count) = (&cluster.name, cluster.path.display(), cluster.spec.hosts.len());
    Question::Required(say!(
        "This gives cluster {name} the addresses that {file} has for its {count} hosts.\n{etcd}Control planes, kubelets and pods in \
         the network of the hosts restart. All data is kept.\nContinue?",
        name,
        file,
        count,
        etcd
    ))
}
