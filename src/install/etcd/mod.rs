//! etcd as a systemd service with TLS, one member on each host with role `etcd`; snapshots and restore.

mod backup;
mod concern;
pub(crate) mod members;
pub mod membership;
pub mod moved;
pub mod path;
mod restore;
mod schedule;
mod status;

use std::collections::BTreeMap;
use std::time::Duration;

use serde_json::{Value, json};

use super::certs::Keys;
use super::folders;
use super::sources::source_of;
use super::templates::Templates;
use super::{Inputs, InstallError, config as settings_of_user, restart, shell};
use crate::bundle::inventory::Component;
use crate::cluster::{Cluster, EtcdKind, Host};
use crate::digest::Digest;
use crate::host::Step;
use crate::host::part::{Archive, Directory, Part};

pub use backup::{SnapshotName, Taken, path as snapshot_path, read_taken, snapshot, taken_script};
use members::CONFIG;

pub(crate) use backup::{pattern as snapshots_pattern, stamp};
pub use concern::{DATA, ETCD, of};
pub use restore::{
    Restore, put_back, reported, start_api, start_members, stop_api, stop_members, upload, wake_kubelet,
};
pub use schedule::schedule;
pub(crate) use schedule::script_path;
pub use status::{EtcdStatus, MemberStatus, Situation, SnapshotOnHost, read_member, report, status_script};

/// The directory where KubeKey users expect etcd's certificates.
pub const SSL: &str = "/etc/ssl/etcd/ssl";

/// The files a member loads at startup: its own certificate and key, which it reloads on every handshake, and the trusted CA.
pub const CERTIFICATES: &[&str] =
    &["/etc/ssl/etcd/ssl/member.pem", "/etc/ssl/etcd/ssl/member-key.pem", "/etc/ssl/etcd/ssl/ca.pem"];

/// How a member finds the others when its data directory is empty. Ignored once it has data.
pub enum EtcdStart<'a> {
    /// All members bootstrap together.
    New,
    /// The member was added to a running cluster. The list contains all members, including this one.
    Existing(&'a [&'a Host]),
}

/// The metrics-only port that Prometheus scrapes.
pub const METRICS_PORT: u16 = 2381;

/// etcdctl with this member's own certificate, for scripts on the host.
pub fn etcdctl(cluster: &Cluster) -> String {
    format!(
        "etcdctl --endpoints https://127.0.0.1:{} --cacert {SSL}/ca.pem --cert {SSL}/member.pem --key {SSL}/member-key.pem",
        cluster.spec.etcd.port
    )
}

/// Formats members for etcd as comma-separated `name=peer URL` pairs.
fn initial_cluster(cluster: &Cluster, members: &[&Host]) -> String {
    let members: Vec<String> =
        members.iter().map(|host| format!("{}={}", host.name, peer_url(cluster, host))).collect();
    members.join(",")
}

/// Returns the peer URL of the member on this host.
pub fn peer_url(cluster: &Cluster, host: &Host) -> String {
    format!("https://{}:{}", host.internal_ipv4(), cluster.spec.etcd.peer_port)
}

/// Returns the etcd endpoints for the API servers.
pub fn endpoints(cluster: &Cluster) -> Vec<String> {
    if cluster.spec.etcd.kind == EtcdKind::External {
        return cluster.spec.etcd.external.endpoints.clone();
    }
    let members = cluster.etcd_hosts();
    members.iter().map(|host| format!("https://{}:{}", host.internal_ipv4(), cluster.spec.etcd.port)).collect()
}

/// Ensures that the member has no v2 data, which would keep etcd 3.6 from starting.
pub fn without_v2_data(cluster: &Cluster) -> Step {
    let values = shell::values(&[("data", &cluster.spec.etcd.data_dir), ("config", CONFIG)]);
    let script = |call: &str| format!("{values}{}{call}", include_str!("v2_data.sh"));
    let title = "Check that etcd has no data of its version 2 API";
    let checked = Part::command(title, script("kk_has_no_v2_data"), script("kk_tell_v2_data"));
    Step::new("etcd/v2-data", title, vec![checked])
}

/// Installs a member without starting it. Members of a new etcd wait for each other, so they are started in parallel.
pub fn install(inputs: &Inputs, host: &Host) -> Result<Step, InstallError> {
    install_release(inputs, host, inputs.component("etcd", host)?)
}

/// Upgrades a member to an intermediate release on the way to the bundle's; see [`path::through`].
pub fn go_through(inputs: &Inputs, host: &Host, version: &str) -> Result<Vec<Step>, InstallError> {
    let arch = &inputs.found(host)?.arch;
    let release = inputs
        .inventory
        .component_at("etcd", version, arch)
        .ok_or_else(|| InstallError::MissingComponent { component: format!("etcd {version}"), arch: arch.clone() })?;
    Ok(vec![install_release(inputs, host, release)?, start_release(inputs, host, release)?])
}

fn install_release(inputs: &Inputs, host: &Host, component: &Component) -> Result<Step, InstallError> {
    let folder = format!("etcd-{}-linux-{}", component.version, inputs.found(host)?.arch);
    let private = |path: &str| Part::Directory(Directory { path: path.into(), mode: 0o700, owner: "root".into() });
    let mut parts = vec![
        Part::Archive(Archive {
            name: "etcd".into(),
            source: source_of(component),
            directory: "/usr/local/bin".into(),
            strip: 1,
            members: ["etcd", "etcdctl", "etcdutl"].iter().map(|name| format!("{folder}/{name}")).collect(),
        }),
        private("/etc/ssl/etcd"),
        private(SSL),
        private("/etc/etcd"),
        private(&inputs.cluster.spec.etcd.data_dir),
        folders::marked(inputs.cluster, &DATA),
    ];
    parts.extend(files(inputs, host)?);
    match members::of(inputs) {
        // The others are running: this member is configured after it has been added to them.
        Some(members) if !members.is_known(host) => {}
        Some(_) => parts.extend(settings(inputs, host, &EtcdStart::Existing(&inputs.cluster.etcd_hosts()))?),
        None => parts.extend(settings(inputs, host, &EtcdStart::New)?),
    }
    Ok(Step::new("etcd/install", format!("Install etcd {}", component.version), parts))
}

/// Returns the files that a running member has loaded. They are also part of the start step, so that a changed file causes a restart.
fn files(inputs: &Inputs, host: &Host) -> Result<Vec<Part>, InstallError> {
    let mut parts = vec![Part::file(format!("{SSL}/ca.pem"), inputs.keys.etcd_ca.certificate.clone())];
    parts.extend(pair(inputs.keys, host)?);
    parts.push(settings_of_user::unit(
        "/etc/systemd/system/etcd.service",
        inputs.templates.render("etcd.service", json!({}))?,
    ));
    Ok(parts)
}

/// The member's certificate and its key.
pub fn pair(keys: &Keys, host: &Host) -> Result<Vec<Part>, InstallError> {
    let member = keys.etcd_member(&host.name)?;
    Ok(vec![
        Part::file(format!("{SSL}/member.pem"), member.certificate.clone()),
        Part::secret_file(format!("{SSL}/member-key.pem"), member.key.clone()),
    ])
}

/// Writes the member's configuration in a step that starts nothing. The member list changes whenever a host joins or leaves, and needs no
/// restart because a member reads it only once. If any other setting differs, the record of the last start is cleared, so that the start
/// step restarts the member.
fn settings(inputs: &Inputs, host: &Host, beginning: &EtcdStart) -> Result<[Part; 2], InstallError> {
    let config = config(inputs.cluster, inputs.templates, host, beginning)?;
    let read = Digest::of(what_runs(&config).as_bytes()).hex();
    let stamp = "/var/lib/kk/units/etcd.service";
    let noticed = Part::command(
        "Check for settings that etcd has not read yet",
        format!(
            "[ ! -e {stamp} ] || [ \"$(grep -v '^initial-cluster' {CONFIG} | sha256sum | cut -d' ' -f1)\" = {read} ]"
        ),
        format!("rm -f {stamp}"),
    );
    Ok([noticed, config_file(inputs.cluster, config)])
}

/// Returns the configuration without the lines that matter only before a member has data.
fn what_runs(config: &str) -> String {
    let lines = config.lines().filter(|line| !line.starts_with("initial-cluster"));
    lines.flat_map(|line| [line, "\n"]).collect()
}

/// Ensures that the member runs with its current files. A run without a bundle may have renewed its certificate, so that file is compared
/// by modification time.
fn running(inputs: &Inputs, host: &Host, component: &Component) -> Result<[Part; 2], InstallError> {
    let text = format!(
        "{}{}{}",
        inputs.templates.render("etcd.service", json!({}))?,
        what_runs(&config(inputs.cluster, inputs.templates, host, &EtcdStart::New)?),
        component.entry.sha256,
    );
    let service = Part::service("etcd.service", Digest::of(text.as_bytes()).hex());
    Ok([service, restart::restart_unit("etcd.service", CERTIFICATES)])
}

/// Starts the member and waits until the whole cluster responds.
pub fn start(inputs: &Inputs, host: &Host) -> Result<Step, InstallError> {
    start_release(inputs, host, inputs.component("etcd", host)?)
}

fn start_release(inputs: &Inputs, host: &Host, component: &Component) -> Result<Step, InstallError> {
    let mut parts = files(inputs, host)?;
    parts.extend(running(inputs, host, component)?);
    parts.extend([healthy(inputs.cluster), members::recorded()]);
    Ok(Step::new("etcd/start", "Start etcd", parts))
}

/// Starts a member that was added as a learner, and waits until it has found the others.
pub fn start_learner(inputs: &Inputs, host: &Host, members: &[&Host]) -> Result<Step, InstallError> {
    Ok(Step::new("etcd/start-learner", "Start etcd as a learner", joined(inputs, host, members)?))
}

/// Starts the member at its new address, which the others already know, and waits until it has found them.
pub fn start_moved(inputs: &Inputs, host: &Host) -> Result<Step, InstallError> {
    let parts = joined(inputs, host, &inputs.cluster.etcd_hosts())?;
    Ok(Step::new("etcd/start-moved", "Start etcd at its new address", parts))
}

fn joined(inputs: &Inputs, host: &Host, members: &[&Host]) -> Result<Vec<Part>, InstallError> {
    let answers = Part::wait(
        "Wait until the member answers",
        format!("{} endpoint status >/dev/null 2>&1", etcdctl(inputs.cluster)),
        Duration::from_secs(120),
    );
    let mut parts = files(inputs, host)?;
    let config = config(inputs.cluster, inputs.templates, host, &EtcdStart::Existing(members))?;
    parts.push(config_file(inputs.cluster, config));
    parts.extend(running(inputs, host, inputs.component("etcd", host)?)?);
    parts.push(answers);
    Ok(parts)
}

/// Returns a command that succeeds if all voting members are healthy, and prints those that are not.
///
/// Learners are skipped because they do not answer health checks. `--cluster` would report etcd as unhealthy while a learner awaits
/// promotion, for example after a killed run.
pub fn health(cluster: &Cluster) -> String {
    let ctl = etcdctl(cluster);
    format!(
        "{{ voters=$({ctl} member list | awk -F', ' '$6 == \"false\" {{ if ($5 == \"\") {{ none = 1 }}; printf \"%s%s\", gap, $5; gap = \",\" }} END {{ exit (none || gap == \"\") }}') \
         && {ctl} --endpoints \"$voters\" endpoint health; }}"
    )
}

/// Waits until all members are healthy.
pub fn healthy(cluster: &Cluster) -> Part {
    Part::wait(
        "Wait until every etcd member is healthy",
        format!("{} >/dev/null 2>&1", health(cluster)),
        Duration::from_secs(120),
    )
}

/// Waits until etcd has a quorum, even if some members are down.
pub fn decides(cluster: &Cluster) -> Part {
    Part::wait(
        "Wait until etcd has quorum",
        format!("{} endpoint health >/dev/null 2>&1", etcdctl(cluster)),
        Duration::from_secs(120),
    )
}

/// Returns the file for this configuration.
pub fn config_file(cluster: &Cluster, config: String) -> Part {
    settings_of_user::file(CONFIG, config, &[json!(cluster.spec.etcd.extra_args)])
}

/// Parses a user setting: `auto-compaction-mode=revision`, or an etcd environment variable as used in KubeKey files.
fn setting(arg: &str) -> (String, Value) {
    let (key, value) = arg.trim_start_matches("--").split_once('=').unwrap_or((arg, "true"));
    let key = match key.strip_prefix("ETCD_") {
        Some(name) => name.to_lowercase().replace('_', "-"),
        None => key.to_owned(),
    };
    // etcd parses its file strictly, so numbers, booleans and lists keep their type. Everything else is a string.
    let typed = |value: &Value| value.is_number() || value.is_boolean() || value.is_array();
    let value = match serde_json::from_str(value).ok().filter(typed) {
        Some(value) => value,
        None if key == "cipher-suites" => value.split(',').map(str::trim).collect(),
        None => value.into(),
    };
    (key, value)
}

/// `etcd.yaml` of a member.
pub fn config(
    cluster: &Cluster,
    templates: &Templates,
    host: &Host,
    beginning: &EtcdStart,
) -> Result<String, InstallError> {
    let etcd = &cluster.spec.etcd;
    let all = cluster.etcd_hosts();
    let (members, state) = match beginning {
        EtcdStart::New => (all.as_slice(), "new"),
        EtcdStart::Existing(members) => (*members, "existing"),
    };
    let mut optional: BTreeMap<String, Value> = BTreeMap::new();
    let mut set = |key: &str, value: Option<u64>| {
        if let Some(value) = value {
            optional.insert(key.to_owned(), value.into());
        }
    };
    set("quota-backend-bytes", etcd.quota_backend_bytes);
    set("max-request-bytes", etcd.max_request_bytes);
    set("max-snapshots", etcd.max_snapshots.map(u64::from));
    set("max-wals", etcd.max_wals.map(u64::from));
    if cluster.spec.monitoring.enabled {
        // The client port serves metrics only to etcd clients, which can read all cluster data.
        optional.insert("listen-metrics-urls".into(), format!("http://{}:{METRICS_PORT}", host.internal_ipv4()).into());
    }
    optional.extend(etcd.extra_args.iter().map(|arg| setting(arg)));
    templates.render(
        "etcd.yaml",
        json!({
            "name": host.name,
            "address": host.internal_ipv4(),
            "port": etcd.port,
            "peer_port": etcd.peer_port,
            "data_dir": etcd.data_dir,
            "initial_cluster": initial_cluster(cluster, members),
            "state": state,
            "token": cluster.name,
            "optional": optional,
            "etcd": {
                "heartbeatInterval": etcd.heartbeat_interval,
                "electionTimeout": etcd.election_timeout,
                "snapshotCount": etcd.snapshot_count,
                "autoCompactionRetention": etcd.auto_compaction_retention.to_string(),
                "metrics": etcd.metrics,
                "logLevel": etcd.log_level,
            },
        }),
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn settings_are_read_in_both_forms() {
        assert_eq!(setting("--max-txn-ops=256"), ("max-txn-ops".into(), json!(256)));
        assert_eq!(setting("ETCD_CIPHER_SUITES=TLS_A,TLS_B"), ("cipher-suites".into(), json!(["TLS_A", "TLS_B"])));
        assert_eq!(setting("cipher-suites=[\"TLS_A\"]"), ("cipher-suites".into(), json!(["TLS_A"])));
        assert_eq!(setting("strict-reconfig-check"), ("strict-reconfig-check".into(), json!(true)));
    }
}
