//! What stands after an installation: nodes and pods, as the cluster itself says, and the web pages.

use std::time::Duration;

use super::{Hosts, Site};
use crate::cluster::{Cluster, Role};
use crate::host::Script;
use crate::install::kubernetes::KUBECTL;
use crate::install::monitoring;
use crate::language::Language;

/// Nodes and pods; a sentence where they cannot be asked for.
pub async fn of(cluster: &Cluster, hosts: &Hosts) -> String {
    let first = cluster.hosts_of(Role::ControlPlane).first().and_then(|host| hosts.get(&host.name)).cloned();
    let Some(machine) = first else { return String::new() };
    let script = format!("{KUBECTL} get nodes -o wide\necho\n{KUBECTL} get pods --all-namespaces -o wide");
    match machine.run(&Script::calling(&script, Duration::from_secs(60))).await {
        Ok(output) if output.status == 0 => output.stdout,
        Ok(output) => format!("nodes cannot be listed: {}\n", output.complaint()),
        Err(error) => format!("nodes cannot be listed: {error}\n"),
    }
}

/// Where the web pages of the cluster are, and how to log in there. Empty where it has none.
pub fn pages(cluster: &Cluster, site: &Site) -> String {
    let Some(address) = monitoring::address(cluster).filter(|_| cluster.spec.monitoring.enabled) else {
        return String::new();
    };
    let (password, console) = (site.monitoring_password(), monitoring::console_address(cluster));
    let (password, authority) = (password.display(), site.kept_certificate("registry-ca").0);
    let authority = authority.display();
    match Language::spoken() {
        Language::English => {
            let console = console.map(|at| format!("web console  {at}, with the same login\n")).unwrap_or_default();
            format!(
                "monitoring   {address}, as admin with the password in {password}\n{console}\
                 to read      as viewer, with the password in monitoring-viewer.password beside it\n\
                 certificate  browsers warn of it until they trust {authority}\n"
            )
        }
        Language::Chinese => {
            let console = console
                .map(|at| format!("管理界面    {at}{} （用户名和密码同监控）\n", monitoring::CONSOLE_IN_CHINESE));
            let console = console.unwrap_or_default();
            format!(
                "监控        {address} （用户名 admin，密码在 {password}）\n{console}\
                 只读用户    viewer，密码在同一目录的 monitoring-viewer.password\n\
                 证书        浏览器会提示证书不受信任，导入 {authority} 后不再提示\n"
            )
        }
    }
}
