//! Collects the page's data from the cluster and from files next to the cluster file.

use time::OffsetDateTime;

use super::model::{self, ClusterPages, SitePage, SiteView, WaitingPlan};
use super::{SitePageOptions, next};
use crate::cluster::Cluster;
use crate::disk::{self, DocumentKind};
use crate::error::JobError;
use crate::event::Events;
use crate::files;
use crate::install::monitoring;
use crate::jobs::app::list;
use crate::jobs::app::reached::Seen;
use crate::jobs::other_cluster::WhichCluster;
use crate::jobs::report;
use crate::jobs::report::model::AcceptanceReport;
use crate::plan::SavedPlan;
use crate::quantity;
use crate::site::Site;

/// Maximum number of files next to the cluster file that are checked for saved plans.
const MOST_FILES: usize = 1000;

/// Inspects the cluster. Anything that does not respond is omitted from the page.
pub async fn look(options: &SitePageOptions, events: &Events) -> Result<SitePage, JobError> {
    let cluster = files::cluster(&options.cluster_file)?;
    let file = next::word(&options.cluster_file.to_string_lossy());
    // An installation generates the cluster's keys before anything else.
    let Some(site) = Site::if_there(&cluster)?.filter(|site| site.kept_certificate("kubernetes-ca").1.is_ok()) else {
        let now = quantity::moment(OffsetDateTime::now_utc().unix_timestamp());
        return Ok(model::page_of_nothing(&cluster, now, &file));
    };
    let report = report::look(&cluster, &options.connect, events).await?;
    // One connection serves both.
    let seen = Seen::by(&WhichCluster::File(options.cluster_file.clone()), &options.connect).await.ok();
    let (mut applications, mut alerts) = (None, None);
    if let Some(seen) = &seen {
        applications = list::of(seen.api()).await.ok();
        if cluster.spec.monitoring.enabled {
            alerts = seen
                .api()
                .ask("default", async |kubectl| kubectl.run(&model::ask_for_alerts()).await)
                .await
                .ok()
                .and_then(|answer| model::alerts(&answer));
        }
    }
    let (pages, waiting) = (pages(&cluster, &site, &report), waiting(&cluster));
    Ok(model::page(SiteView { file, report, pages, applications, alerts, waiting }))
}

/// Every node serves the web pages, so this picks one that responds.
fn pages(cluster: &Cluster, site: &Site, report: &AcceptanceReport) -> Option<ClusterPages> {
    let hosts = || report.hosts.iter().flat_map(|group| &group.hosts);
    let answers = |name: &str| hosts().any(|host| host.name == name && host.problem.is_none());
    let nodes = cluster.nodes();
    let node = nodes.iter().find(|node| answers(&node.name)).or(nodes.first())?;
    cluster.spec.monitoring.enabled.then(|| ClusterPages {
        address: monitoring::address_at(cluster, node),
        logs: cluster.spec.logging.enabled,
        console: monitoring::has_console(cluster),
        password: site.monitoring_password().display().to_string(),
    })
}

/// Returns the unsigned saved plans next to the cluster file. Empty if the site requires no approval.
fn waiting(cluster: &Cluster) -> Vec<WaitingPlan> {
    if cluster.spec.approval.keys.is_empty() {
        return Vec::new();
    }
    let folder = cluster.path.parent().filter(|folder| !folder.as_os_str().is_empty());
    let Ok(entries) = std::fs::read_dir(folder.unwrap_or_else(|| ".".as_ref())) else { return Vec::new() };
    let plans = entries.take(MOST_FILES).filter_map(|entry| {
        let path = entry.ok()?.path();
        let name = path.file_name()?.to_str()?.to_owned();
        if !name.ends_with(".json") || path.with_file_name(format!("{name}.sig")).exists() {
            return None;
        }
        let text = disk::read(&path, DocumentKind::SavedPlan).ok()?;
        let plan: SavedPlan = serde_json::from_slice(&text).ok()?;
        (plan.cluster == cluster.name).then_some(WaitingPlan { file: name, command: plan.command })
    });
    let mut plans: Vec<WaitingPlan> = plans.collect();
    plans.sort_by(|one, other| one.file.cmp(&other.file));
    plans
}
