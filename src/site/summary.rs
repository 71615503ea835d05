//! The state of a cluster after an installation: its nodes and pods, and its web pages.

use std::path::PathBuf;
use std::time::Duration;

use super::{Connected, Site};
use crate::cluster::{Cluster, Role};
use crate::host::Script;
use crate::install::kubernetes::KUBECTL;
use crate::install::monitoring;

pub struct ClusterSummary {
    /// kubectl's tables of nodes and pods, or its error.
    pub tables: Result<String, String>,
    pub cluster_file: PathBuf,
    pub kubeconfig: PathBuf,
    pub pages: Option<WebPages>,
}

impl ClusterSummary {
    pub async fn of(cluster: &Cluster, Connected { hosts, site, .. }: &Connected) -> Self {
        let script = format!("{KUBECTL} get nodes -o wide\necho\n{KUBECTL} get pods --all-namespaces -o wide");
        let tables = match cluster.hosts_of(Role::ControlPlane).first().and_then(|host| hosts.get(&host.name)) {
            None => Ok(String::new()),
            Some(machine) => match machine.run(&Script::calling(&script, Duration::from_secs(60))).await {
                Ok(output) if output.status == 0 => Ok(output.stdout),
                Ok(output) => Err(output.complaint()),
                Err(error) => Err(error.to_string()),
            },
        };
        Self {
            tables,
            cluster_file: cluster.path.clone(),
            kubeconfig: site.kubeconfig(),
            pages: WebPages::of(cluster, site),
        }
    }
}

/// The addresses of a cluster's web pages, and the files that a login needs.
pub struct WebPages {
    pub monitoring: String,
    pub console: Option<String>,
    pub password: PathBuf,
    pub ca: PathBuf,
}

impl WebPages {
    pub fn of(cluster: &Cluster, site: &Site) -> Option<Self> {
        Some(Self {
            monitoring: monitoring::address(cluster).filter(|_| cluster.spec.monitoring.enabled)?,
            console: monitoring::console_address(cluster),
            password: site.monitoring_password(),
            ca: site.kept_certificate("registry-ca").0,
        })
    }
}
