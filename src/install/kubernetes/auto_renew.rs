//! `spec.kubernetes.autoRenewCerts`: a timer on control planes that renews kubeadm's certificates in their last month.

use serde_json::json;

use super::kubeadm::bind_port;
use crate::cluster::{Cluster, Host};
use crate::digest::Digest;
use crate::host::Step;
use crate::host::part::{Absent, Part, Unit};
use crate::install::InstallError;
use crate::install::kubekey;
use crate::install::templates::Templates;

const SCRIPT: &str = "/usr/local/sbin/kk-renew-certs";
pub const RENEWAL: &str = "/etc/systemd/system/kk-renew-certs.service";
const TIMER: &str = "/etc/systemd/system/kk-renew-certs.timer";
const UNIT: &str = "kk-renew-certs.timer";
/// systemd's record of when the timer last fired.
const STAMP: &str = "/var/lib/systemd/timers/stamp-kk-renew-certs.timer";

/// Installs or removes the timer, according to the cluster file.
pub fn auto_renew(cluster: &Cluster, templates: &Templates, host: &Host) -> Result<Step, InstallError> {
    let id = "kubernetes/auto-renew";
    if !cluster.spec.kubernetes.auto_renew_certs {
        return Ok(Step::new(id, "Remove the timer for certificate renewal", no_timer()));
    }
    let place = cluster.control_planes().iter().position(|one| one.name == host.name).unwrap_or_default();
    let script = templates.render(
        "renew-certs.sh",
        json!({ "name": host.name, "address": host.internal_ipv4(), "port": bind_port(cluster) }),
    )?;
    let timer = templates.render("renew-certs.timer", json!({ "hour": format!("{:02}", place % 24) }))?;
    let parts = vec![
        kubekey::no_renewal(),
        Part::script(SCRIPT, script),
        Part::file(RENEWAL, templates.render("renew-certs.service", json!({}))?),
        Part::file(TIMER, timer.clone()),
        Part::service(UNIT, Digest::of(timer.as_bytes()).hex()),
    ];
    Ok(Step::new(id, "Install the timer for certificate renewal", parts))
}

/// Removes the timer and its script.
pub fn no_timer() -> Vec<Part> {
    let stopped = Part::Unit(Unit {
        name: UNIT.into(),
        enabled: false,
        running: false,
        version: String::new(),
        timeout: std::time::Duration::from_secs(120),
    });
    let files = [TIMER, RENEWAL, SCRIPT, STAMP].map(|path| Part::Absent(Absent { path: path.into() }));
    std::iter::once(stopped).chain(files).collect()
}
