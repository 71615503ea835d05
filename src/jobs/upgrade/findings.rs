//! Facts that an upgrade gathers before it starts.

use std::collections::BTreeMap;
use std::time::{Duration, Instant};

use futures::future::join_all;
use time::OffsetDateTime;

use crate::bundle::Inventory;
use crate::cluster::{Cluster, Role};
use crate::error::{JobError, Kind};
use crate::event::{Event, Events};
use crate::host::{Facts, Script};
use crate::install::etcd::path::{NoPath, through};
use crate::install::upgrade_facts::{self, UpgradeFacts};
use crate::install::{HostFindings, NodeState};
use crate::jobs::installation::Installation;
use crate::jobs::{certs, etcd};
use crate::plan::expiry::{self, CertificateValidity};
use crate::plan::upgrade::{self, IgnorableCheck, KubernetesRelease, RunningVersions, UpgradeObstacle, findings};
use crate::site::{Connected, Hosts};

/// Timeout for a host: two API server requests of 20 seconds each, plus the steps before them.
const PATIENCE: Duration = Duration::from_secs(90);

/// How long etcd is polled while a member is unhealthy. A host that just rejoined the network needs a moment to reach its peers.
const SETTLING: Duration = Duration::from_secs(30);

/// How long nodes that are not Ready are polled. A kubelet that reconnects to its API server reports with its next heartbeat (every ten
/// seconds). Until then it retries with backoff.
const HEARTBEATS: Duration = Duration::from_secs(60);

pub(super) struct UpgradeFindings {
    facts: BTreeMap<String, UpgradeFacts>,
    pub running: RunningVersions,
    sick_members: Vec<String>,
    expired: Vec<String>,
    etcd: Result<Vec<String>, NoPath>,
}

impl UpgradeFindings {
    /// Queries all hosts and etcd, and inspects certificates.
    pub async fn gather(installation: &Installation) -> Self {
        let cluster = &installation.cluster;
        let Connected { site, hosts, left_out, connect, events, .. } = &installation.connected;
        let left_out = left_out.names();
        let facts = wait_until_well(HEARTBEATS, "nodes to be ready", events, async || {
            let facts = facts(cluster, hosts).await;
            let not_ready = upgrade::not_ready_yet(cluster, &facts, &left_out);
            (facts, not_ready)
        })
        .await;
        let running = running(&facts);
        let sick_members = wait_until_well(SETTLING, "etcd", events, async || {
            let sick = sick_members(cluster, hosts).await;
            (sick.clone(), sick)
        })
        .await;
        let certificates = certs::site_certificates::hosts(cluster, hosts, &BTreeMap::new(), connect).await;
        let now = OffsetDateTime::now_utc().unix_timestamp();
        let expiry = expiry::expiry(&cluster.name, certs::site_certificates::own(cluster, site), &certificates, now, 0);
        let expired = expiry
            .certificates
            .iter()
            .filter(|row| row.state == CertificateValidity::Expired)
            .map(|row| format!("{} ({})", row.name, row.host.as_deref().unwrap_or(&row.file)))
            .collect();
        let etcd = etcd_through(cluster, &installation.connected.facts, installation.bundle.inventory());
        Self { facts, running, sick_members, expired, etcd }
    }
}

/// Polls until there are no problems or the timeout expires. Reports once what it is waiting for.
async fn wait_until_well<T>(
    limit: Duration,
    what: &str,
    events: &Events,
    look: impl AsyncFn() -> (T, Vec<String>),
) -> T {
    let begun = Instant::now();
    let mut told = false;
    loop {
        let (found, amiss) = look().await;
        if amiss.is_empty() || begun.elapsed() > limit {
            return found;
        }
        if !told {
            events.emit(Event::Note { message: format!("Waiting for {what}: {}.", amiss.join("; ")) });
            told = true;
        }
        tokio::time::sleep(Duration::from_secs(3)).await;
    }
}

/// Returns the unhealthy etcd members.
async fn sick_members(cluster: &Cluster, hosts: &Hosts) -> Vec<String> {
    let members = etcd::look(cluster, hosts, &BTreeMap::new()).await.members;
    let sick = members.iter().filter(|member| !member.healthy);
    sick.map(|one| format!("{}: {}", one.host, one.trouble.as_deref().unwrap_or("not healthy"))).collect()
}

/// Returns the etcd versions that the members step through to reach the bundle's.
fn etcd_through(
    cluster: &Cluster,
    facts: &BTreeMap<String, Facts>,
    inventory: &Inventory,
) -> Result<Vec<String>, NoPath> {
    let mut running = Vec::new();
    for host in cluster.etcd_hosts() {
        let Some(facts) = facts.get(&host.name) else { continue };
        match &facts.etcd_version {
            Some(version) => running.push(version.as_str()),
            None if facts.etcd_member || facts.kk_units.contains("etcd.service") => {
                return Err(NoPath::Unknown { host: host.name.clone() });
            }
            // The host is not a member yet.
            None => {}
        }
    }
    let carried = inventory.versions("etcd");
    carried.last().map_or(Ok(Vec::new()), |target| through(&running, target, &carried))
}

/// Returns the facts of each host that responds.
pub(super) async fn facts(cluster: &Cluster, hosts: &Hosts) -> BTreeMap<String, UpgradeFacts> {
    let nodes = cluster.nodes();
    let asked = nodes.iter().filter_map(|host| {
        let machine = hosts.get(&host.name)?;
        // Every control plane lists the nodes, because any of them may be down.
        let lead = cluster.has_role(&host.name, Role::ControlPlane);
        let script = upgrade_facts::script(cluster, host, lead);
        Some(async move {
            let output = machine.run(&Script::calling(&script, PATIENCE)).await.ok()?;
            Some((host.name.clone(), upgrade_facts::parse(&output.stdout)?))
        })
    });
    let mut found: BTreeMap<String, UpgradeFacts> = join_all(asked).await.into_iter().flatten().collect();
    // Keep only the first node list; the others are duplicates.
    let mut listed = false;
    for host in &nodes {
        if let Some(facts) = found.get_mut(&host.name) {
            if listed {
                facts.nodes.clear();
                facts.budgets.clear();
            }
            listed = listed || !facts.nodes.is_empty();
        }
    }
    found
}

/// Returns the running versions. Omits hosts that report none, such as a host that is not a node yet.
fn running(facts: &BTreeMap<String, UpgradeFacts>) -> RunningVersions {
    let of = |pick: &dyn Fn(&UpgradeFacts) -> Option<&String>| {
        let versions = facts.iter().filter_map(|(host, facts)| Some((host, pick(facts)?)));
        versions.filter_map(|(host, text)| Some((host.clone(), KubernetesRelease::parse(text)?))).collect()
    };
    let mut running = RunningVersions {
        api_servers: of(&|facts| facts.api_server.as_ref()),
        kubelets: of(&|facts| facts.kubelet.as_ref()),
    };
    // For hosts that do not respond, use the last version known to the API server.
    for node in facts.values().flat_map(|facts| &facts.nodes) {
        let Some(release) = KubernetesRelease::parse(&node.kubelet) else { continue };
        running.kubelets.entry(node.name.clone()).or_insert(release);
    }
    running
}

/// Returns the first control plane whose API server responds. The upgrade operates from there.
pub(super) fn answering<'a>(
    cluster: &'a Cluster,
    found: &BTreeMap<String, HostFindings>,
    facts: &BTreeMap<String, UpgradeFacts>,
) -> Option<&'a str> {
    let answers = |name: &str| facts.get(name).is_some_and(|facts| !facts.nodes.is_empty());
    let is_node = |name: &str| found.get(name).is_some_and(|found| found.node == NodeState::Joined);
    cluster.control_planes().into_iter().map(|host| host.name.as_str()).find(|name| is_node(name) && answers(name))
}

impl UpgradeFindings {
    /// Returns the upgrade path to the cluster file's version. If that already runs, returns one hop to it, which applies the rest of the
    /// bundle.
    pub fn hops(&self, cluster: &Cluster, inventory: &Inventory) -> Result<Vec<KubernetesRelease>, JobError> {
        let version = &cluster.spec.kubernetes.version;
        let target = KubernetesRelease::parse(version).ok_or_else(|| {
            JobError::new(Kind::File, format!("{version:?} is not a Kubernetes release that kk can upgrade to"))
                .hint(format!("spec.kubernetes.version in {} names the release", cluster.path.display()))
        })?;
        let carried: Vec<KubernetesRelease> =
            inventory.versions("kubeadm").into_iter().filter_map(KubernetesRelease::parse).collect();
        let hops = upgrade::hops(&self.running, &target, &carried)
            .map_err(|no| JobError::new(Kind::Preflight, format!("{no}; nothing was changed")).hint(no.hint()))?;
        Ok(if hops.is_empty() { vec![target] } else { hops })
    }

    /// Returns the etcd versions that the members step through. Empty if there is no upgrade path, which [`Self::refuse`] rejects.
    pub fn etcd_through(&self) -> &[String] {
        self.etcd.as_deref().unwrap_or_default()
    }

    /// Fails if a check forbids the upgrade, unless the user named it in `--ignore`.
    pub fn refuse(
        &self,
        installation: &Installation,
        hops: &[KubernetesRelease],
        ignore: &[IgnorableCheck],
    ) -> Result<(), JobError> {
        let Some(target) = hops.last() else { return Ok(()) };
        let Connected { left_out, events, .. } = &installation.connected;
        let (cluster, left_out, etcd) = (&installation.cluster, &left_out.names(), self.etcd.as_ref().err());
        let (facts, sick_members, expired) = (&self.facts, &self.sick_members, &self.expired);
        let found =
            findings(&upgrade::ClusterToUpgrade { cluster, facts, target, sick_members, etcd, expired, left_out });
        // A disruption budget may be waiting for nodes that an earlier run left drained. Resuming the upgrade fixes that.
        let goes_on = facts.values().flat_map(|facts| &facts.nodes).any(|node| node.cordoned && node.by_kk);
        let passed = |finding: &UpgradeObstacle| {
            finding.soft.is_some_and(|soft| ignore.contains(&soft) || (soft == IgnorableCheck::Budgets && goes_on))
        };
        let (ignored, errors): (Vec<_>, Vec<_>) = found.into_iter().partition(passed);
        for finding in ignored {
            events.emit(Event::Warning { message: finding.message });
        }
        if errors.is_empty() {
            return Ok(());
        }
        let count = errors.len();
        let mut report = JobError::new(
            Kind::Preflight,
            format!(
                "{count} {} the upgrade; nothing was changed",
                if count == 1 { "problem blocks" } else { "problems block" }
            ),
        )
        .details(errors.iter().map(|finding| finding.message.clone()));
        for hint in errors.iter().map(|finding| &finding.hint) {
            if !report.hints.contains(hint) {
                report.hints.push(hint.clone());
            }
        }
        if errors.iter().any(|finding| finding.soft.is_some()) {
            report =
                report.hint("skip a check that does not apply with --ignore removed-apis, budgets or certificates");
        }
        Err(report)
    }
}
