//! node_exporter as a service on each host, and a timer that adds extra metrics: failed services, certificate expiry, and the time of the
//! newest etcd snapshot.

use minijinja::context;
use minijinja::value::Value;
use serde_json::json;

use super::concern::ConcernHosts;
use super::monitoring::{EXPORTER, FILES, FOLDER, PORT, TIMER};
use super::{Inputs, InstallError, concerns, config, etcd};
use crate::cluster::{Cluster, Host, Role};
use crate::digest::Digest;
use crate::host::part::{Absent, Archive, Part, Unit};
use crate::host::{Step, quote, quote_all};

/// Installs and starts the exporter and its timer.
pub fn install(inputs: &Inputs, host: &Host) -> Result<Step, InstallError> {
    let component = inputs.component("node-exporter", host)?;
    let (number, arch) = (component.version.trim_start_matches('v'), &component.arch);
    let source = inputs.source("node-exporter", host)?;
    let service = inputs
        .templates
        .render("node-exporter.service", json!({ "address": host.internal_ipv4(), "port": PORT, "folder": FOLDER }))?;
    let script = script(inputs, host)?;
    let run = inputs.templates.render("host-metrics.service", json!({}))?;
    let timer = inputs.templates.render("host-metrics.timer", json!({}))?;
    let version = Digest::of(format!("{service}{}", source.sha256).as_bytes()).hex();
    let timed = Digest::of(format!("{script}{run}{timer}").as_bytes()).hex();
    let parts = vec![
        Part::Archive(Archive {
            name: "node-exporter".into(),
            source,
            directory: "/usr/local/bin".into(),
            strip: 1,
            members: vec![format!("node_exporter-{number}.linux-{arch}/node_exporter")],
        }),
        Part::directory(FOLDER),
        Part::script("/usr/local/sbin/kk-host-metrics", script),
        config::unit("/etc/systemd/system/host-metrics.service", run),
        config::unit("/etc/systemd/system/host-metrics.timer", timer),
        Part::service(TIMER, timed),
        config::unit("/etc/systemd/system/node-exporter.service", service),
        Part::service(EXPORTER, version),
    ];
    Ok(Step::new("monitoring/host", "Install node_exporter", parts))
}

/// Removes the exporter and its timer from the host.
pub fn is_gone() -> Step {
    let stopped = [TIMER, EXPORTER].map(|name| {
        Part::Unit(Unit {
            name: name.into(),
            enabled: false,
            running: false,
            version: String::new(),
            timeout: std::time::Duration::from_secs(60),
        })
    });
    let files = FILES.iter().map(|path| Part::Absent(Absent { path: (*path).into() }));
    Step::new("monitoring/gone", "Remove node_exporter", stopped.into_iter().chain(files).collect())
}

/// Returns the services whose state is exported as a metric.
fn services() -> Vec<String> {
    let scopes = [ConcernHosts::Every, ConcernHosts::Nodes, ConcernHosts::Etcd, ConcernHosts::Registry];
    let mut names: Vec<&str> = scopes.into_iter().flat_map(concerns::services).collect();
    names.extend(["etcd-backup", "kk-renew-certs", "host-metrics"]);
    names.into_iter().map(|name| format!("{name}.service")).collect()
}

fn script(inputs: &Inputs, host: &Host) -> Result<String, InstallError> {
    let cluster = inputs.cluster;
    let places = concerns::certificates();
    let snapshots = match cluster.has_role(&host.name, Role::Etcd) && cluster.spec.etcd.backup_period > 0 {
        true => snapshots(cluster),
        false => String::new(),
    };
    inputs.templates.render(
        "host-metrics.sh",
        context! {
            folder => FOLDER,
            // Already shell-quoted.
            services => Value::from_safe_string(quote_all(services().iter().map(String::as_str))),
            certificates => Value::from_safe_string(quote_all(places.iter().map(|place| place.path))),
            snapshots => Value::from_safe_string(snapshots),
            period => u64::from(cluster.spec.etcd.backup_period) * 60,
        },
    )
}

/// Returns a shell pattern that matches the snapshots taken by the etcd timer.
fn snapshots(cluster: &Cluster) -> String {
    format!("{}/{}", quote(cluster.spec.etcd.backup_dir.trim_end_matches('/')), etcd::snapshots_pattern(cluster))
}
