//! Builds the page from the collected data. Pure.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::next;
use crate::cluster::Cluster;
use crate::install::kubernetes::KUBECTL;
use crate::jobs::app::list::AppRow;
use crate::jobs::report::model::{AcceptanceReport, ReportedCertificate, RunLine};
use crate::plan::expiry::CertificateValidity;

/// Maximum number of runs, of certificates and of alerts shown.
const MOST: usize = 12;

/// The data collected about a site.
pub struct SiteView {
    /// The cluster file's path, quoted for the shell.
    pub file: String,
    pub report: AcceptanceReport,
    /// `None` without monitoring.
    pub pages: Option<ClusterPages>,
    /// `None` if the cluster does not respond.
    pub applications: Option<Vec<AppRow>>,
    /// `None` without monitoring, or if Alertmanager does not respond.
    pub alerts: Option<Vec<FiringAlert>>,
    pub waiting: Vec<WaitingPlan>,
}

/// The page of a site.
#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct SitePage {
    pub cluster: String,
    pub made: String,
    pub kk: String,
    /// The last delivery, such as `base, release 7`.
    pub bundle: Option<String>,
    pub state: SiteState,
    /// The most urgent first.
    pub next: Vec<NextStep>,
    pub pages: Option<ClusterPages>,
    pub applications: Option<Vec<AppRow>>,
    /// `None` without web pages, or if Alertmanager does not respond.
    pub alerts: Option<Vec<FiringAlert>>,
    pub waiting: Vec<WaitingPlan>,
    pub hosts: Vec<HostRow>,
    pub disks: Vec<DiskRow>,
    /// The certificates that expire first.
    pub certificates: Vec<CertificateRow>,
    /// The newest first.
    pub runs: Vec<RunLine>,
}

/// The overall state of a site.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum SiteState {
    /// No cluster was installed from here.
    Empty,
    Healthy,
    /// Something needs attention.
    Trouble,
}

/// A suggested action for site staff.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct NextStep {
    /// The ID of its message: `next-disk`.
    pub topic: String,
    /// Hosts, applications or files.
    pub about: Vec<String>,
    /// The command to run; empty if there is none.
    pub command: String,
}

/// The cluster's web pages, on a node that responds.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct ClusterPages {
    /// `https://192.0.2.11:30900`
    pub address: String,
    pub logs: bool,
    /// Whether there is a web console.
    pub console: bool,
    /// The file with the password of `admin`.
    pub password: String,
}

/// A firing Alertmanager alert.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct FiringAlert {
    pub name: String,
    pub severity: String,
    pub since: String,
    pub summary: String,
    /// The suggested action; empty if the rule has none.
    pub action: String,
    /// Translated for kk's own rules; otherwise the English text.
    pub summary_zh: String,
    pub action_zh: String,
}

/// A saved plan that is not signed yet.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct WaitingPlan {
    pub file: String,
    /// "app deploy shop 2026.12.0".
    pub command: String,
}

/// A row of the host table.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct HostRow {
    pub name: String,
    pub roles: Vec<String>,
    pub addresses: Vec<String>,
    pub system: Option<String>,
    pub kubelet: Option<String>,
    /// `None` if the host was not inspected.
    pub well: Option<bool>,
    /// The host's problem, or its node status.
    pub detail: String,
}

/// Free disk space of a directory.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct DiskRow {
    pub hosts: Vec<String>,
    pub folders: Vec<String>,
    pub detail: String,
    pub well: bool,
}

/// Certificates that expire on the same day on the same hosts.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct CertificateRow {
    pub names: Vec<String>,
    /// Empty for certificates on the machine that runs kk.
    pub hosts: Vec<String>,
    /// `2027-11-25`; `None` if the certificate is unreadable.
    pub ends: Option<String>,
    pub days_left: Option<i64>,
    pub state: CertificateValidity,
}

pub fn page(view: SiteView) -> SitePage {
    let (state, next) = next::steps(&view);
    let SiteView { file: _, report, pages, applications, alerts, waiting } = view;
    let disks = report.checks.iter().filter(|check| check.name == "disk").flat_map(|check| &check.lines);
    let disks = disks.map(|line| DiskRow {
        hosts: line.hosts.clone(),
        folders: line.subjects.clone(),
        detail: line.detail.clone(),
        well: line.passed,
    });
    SitePage {
        hosts: hosts(&report),
        disks: disks.collect(),
        runs: report.runs.runs.iter().rev().take(MOST).cloned().collect(),
        certificates: certificates(report.certificates),
        cluster: report.cluster,
        made: report.made,
        kk: report.kk,
        bundle: report.delivery.map(|delivery| match delivery.release {
            Some(release) => format!("{} {release}", delivery.name),
            None => delivery.name,
        }),
        state,
        next,
        pages,
        applications,
        alerts,
        waiting,
    }
}

/// Builds the page for a cluster file from whose directory nothing was installed. `made` is the time, `file` as in [`SiteView`].
pub fn page_of_nothing(cluster: &Cluster, made: String, file: &str) -> SitePage {
    let host = |host: &crate::cluster::Host| HostRow {
        name: host.name.clone(),
        roles: cluster.roles_of(&host.name).into_iter().map(str::to_owned).collect(),
        addresses: vec![host.address.clone()],
        system: None,
        kubelet: None,
        well: None,
        detail: String::new(),
    };
    SitePage {
        cluster: cluster.name.clone(),
        made,
        kk: env!("CARGO_PKG_VERSION").into(),
        bundle: None,
        state: SiteState::Empty,
        next: next::first_steps(file),
        pages: None,
        applications: None,
        alerts: None,
        waiting: Vec::new(),
        hosts: cluster.spec.hosts.iter().map(host).collect(),
        disks: Vec::new(),
        certificates: Vec::new(),
        runs: Vec::new(),
    }
}

/// Groups certificates, because most of a host's are issued together and expire together.
fn certificates(all: Vec<ReportedCertificate>) -> Vec<CertificateRow> {
    let mut rows: Vec<CertificateRow> = Vec::new();
    for mut one in all {
        one.hosts.sort_unstable();
        let same = |row: &&mut CertificateRow| {
            row.hosts == one.hosts && row.ends == one.ends && row.days_left == one.days_left && row.state == one.state
        };
        match rows.iter_mut().find(same) {
            Some(row) => row.names.push(one.name),
            None => rows.push(CertificateRow {
                names: vec![one.name],
                hosts: one.hosts,
                ends: one.ends,
                days_left: one.days_left,
                state: one.state,
            }),
        }
    }
    rows.truncate(MOST);
    rows
}

fn hosts(report: &AcceptanceReport) -> Vec<HostRow> {
    // Later checks say more about a node than that it is reachable.
    let mut said: BTreeMap<&str, (bool, &str)> = BTreeMap::new();
    for check in report.checks.iter().filter(|check| ["hosts", "nodes"].contains(&check.name)) {
        for line in &check.lines {
            for host in &line.hosts {
                let known = said.entry(host).or_insert((true, ""));
                if known.0 {
                    *known = (line.passed, &line.detail);
                }
            }
        }
    }
    let rows = report.hosts.iter().flat_map(|group| {
        group.hosts.iter().map(|host| {
            let (well, detail) = said.get(host.name.as_str()).copied().unwrap_or((true, ""));
            HostRow {
                name: host.name.clone(),
                roles: group.roles.clone(),
                addresses: host.addresses.clone(),
                system: host.system.clone(),
                kubelet: host.kubelet.clone(),
                well: Some(well && host.problem.is_none()),
                detail: detail.to_owned(),
            }
        })
    });
    rows.collect()
}

/// Returns a script for a control plane, whose API server reaches every Alertmanager. Each is queried separately, because one on a lost
/// node stays Ready for a while.
pub fn ask_for_alerts() -> String {
    // Alertmanager is served under a path prefix of the web pages, so all its paths include that prefix.
    let path = "proxy/alertmanager/api/v2/alerts?active=true&silenced=false&inhibited=false";
    format!(
        "for one in pods/alertmanager-0 pods/alertmanager-1 services/alertmanager; do\n{KUBECTL} get --request-timeout 5s --raw \
         \"/api/v1/namespaces/monitoring/$one:9093/{path}\" 2>/dev/null && exit 0\ndone\nexit 1"
    )
}

/// Parses Alertmanager's response to `GET /api/v2/alerts` (`gettableAlerts` in its api/v2/openapi.yaml). `None` if it is invalid.
pub fn alerts(answer: &str) -> Option<Vec<FiringAlert>> {
    #[derive(Deserialize)]
    #[serde(rename_all = "camelCase")]
    struct Gettable {
        labels: BTreeMap<String, String>,
        #[serde(default)]
        annotations: BTreeMap<String, String>,
        #[serde(default)]
        starts_at: String,
    }
    let all: Vec<Gettable> = serde_json::from_str(answer).ok()?;
    let mut alerts: Vec<FiringAlert> = all
        .into_iter()
        .map(|mut one| {
            let mut label = |name: &str| one.labels.remove(name).unwrap_or_default();
            let (name, severity) = (label("alertname"), label("severity"));
            let mut both = |name: &str, chinese: &str| {
                let english = one.annotations.remove(name).unwrap_or_default();
                let chinese = one.annotations.remove(chinese).unwrap_or_else(|| english.clone());
                (english, chinese)
            };
            let ((summary, summary_zh), (action, action_zh)) =
                (both("summary", "summary_zh"), both("action", "action_zh"));
            // `2026-12-24T03:00:00.000Z`
            let since = one.starts_at.split(['.', 'Z']).next().unwrap_or_default().replace('T', " ") + " UTC";
            FiringAlert { name, severity, since, summary, action, summary_zh, action_zh }
        })
        // Watchdog always fires, so that its absence is noticed.
        .filter(|alert| alert.name != "Watchdog")
        .collect();
    alerts.sort_by(|one, other| {
        (one.severity != "critical", &one.since).cmp(&(other.severity != "critical", &other.since))
    });
    alerts.truncate(MOST);
    Some(alerts)
}
