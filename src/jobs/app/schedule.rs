//! Installs an application's backup schedule on the backup host, and runs it once to prove that the nightly backup will work.

use std::path::{Path, PathBuf};
use std::time::Duration;

use base64::Engine;
use base64::engine::general_purpose::STANDARD as BASE64;
use secrecy::{ExposeSecret, SecretString};
use serde_json::json;
use time::OffsetDateTime;

use super::destination::{Settings, read_from_host};
use super::reached::ReachedCluster;
use crate::apiserver::ApiAccess;
use crate::change::{Driver, Halt, Later, Proposal, Question, Supplies};
use crate::cluster::{Backups, Cluster, Host};
use crate::digest::Measured;
use crate::error::{JobError, Kind};
use crate::event::phase;
use crate::host::local::own_arch;
use crate::host::part::BundleFile;
use crate::host::{Machine, Script, Step};
use crate::install::application::schedule::{self, BINARIES, Schedule};
use crate::kube::{Application, ArchiveEntry};
use crate::plan::Plan;
use crate::plan::application::with_step;
use crate::{disk, printable, say};

fn backup_host(cluster: &Cluster) -> Option<&Host> {
    cluster
        .host(&cluster.spec.backups.host)
        .or(cluster.control_planes().first().copied())
        .filter(|_| cluster.spec.backups.is_set())
}

/// Returns the plan with the removal of the application's schedule as its first step.
pub fn removed_first(reached: &ReachedCluster, application: &Application, plan: Plan) -> Plan {
    let Some(host) = backup_host(&reached.cluster).filter(|host| reached.connected.hosts.contains_key(&host.name))
    else {
        return plan;
    };
    let step =
        Step::new("application/schedule", "Remove the backup schedule", schedule::remove(Some(application.name())));
    with_step(plan, "schedule", &host.name, step)
}

/// Installs or updates the schedule, and takes a backup on the backup host.
pub async fn install_and_run(
    driver: &Driver,
    reached: &ReachedCluster,
    application: &mut Application,
    settings: &Settings,
) -> Result<ArchiveEntry, Halt> {
    let (ReachedCluster { cluster, connected, .. }, name) = (reached, application.name().to_owned());
    let unreachable = || JobError::new(Kind::Host, "the backup host cannot be reached");
    let host = backup_host(cluster).ok_or_else(unreachable)?;
    let machine = connected.hosts.get(&host.name).ok_or_else(unreachable)?;
    if connected.facts.get(&host.name).is_some_and(|facts| facts.arch != own_arch()) {
        let message =
            format!("the backup host {} runs a copy of this kk, which is built for {}", host.name, own_arch());
        return Err(JobError::new(Kind::Preflight, message)
            .hint("run this command with a kk for the architecture of that host")
            .into());
    }
    let summary = |language| say!(in language, "This installs the backup schedule of {name} on {host}, and takes a backup there.\n", name, host = host.name);
    // The plan contains a token, which the cluster has yet to issue.
    let approval = driver
        .approve(connected, Proposal::new([], Question::None).about(&name).summary(summary).later(Later::Previewed))
        .await?;
    let recipient = super::backup::recipient(connected, Some(settings))?;
    let measured = disk::open(Path::new(disk::OWN_BINARY)).and_then(Measured::of_reader);
    let Measured { sha256, size, .. } =
        measured.map_err(|source| JobError::internal("kk cannot read its own binary", source))?;
    let step = schedule::install(Schedule {
        name: &name,
        backups: &settings.backups,
        binary: BundleFile { path: "kk".into(), sha256, size },
        kubeconfig: kubeconfig(reached, host, &name, &application.backup_token().await?)?,
        settings: settings_file(settings, host, &recipient.to_string())?,
        ca: settings.ca.clone(),
    });
    let mut plan = with_step(Plan { cluster: cluster.name.clone(), stages: Vec::new() }, "schedule", &host.name, step);
    // The cluster file may have specified another backup host before.
    for other in connected.hosts.keys().filter(|other| **other != host.name) {
        let step = Step::new("application/schedule", "Remove the backup schedule", schedule::remove(Some(&name)));
        plan.stages[0].tasks.push(crate::plan::Task::Host { host: other.clone(), steps: vec![step] });
    }
    approval.later(&plan)?.with(Supplies::file(PathBuf::from(disk::OWN_BINARY))).execute(connected).await?;
    if !cluster.has_node(&host.name) {
        copy_kubectl(application, machine.as_ref()).await?;
    }
    let (kubectl, now) = (application.kubectl.clone(), OffsetDateTime::now_utc().unix_timestamp());
    let period = schedule::period(&settings.backups);
    let stored = &mut application.stored;
    stored
        .update_archives(&kubectl, |log| (log.schedule, log.failure) = (period.map(|period| (now, period)), None))
        .await?;
    let before = stored.archives.entries.last().map(|entry| entry.id.clone());

    let unit = schedule::service(&name);
    let start = format!(
        "systemctl daemon-reload && systemctl start {unit} || {{ journalctl --no-pager --output cat --lines 15 --unit {unit} >&2; exit 1; }}"
    );
    let start = Script::new(start, Duration::from_secs(24 * 3600));
    let ended = phase("backup-host", "Take a backup on the backup host", &connected.events, machine.run(&start)).await;
    let ended = ended.map_err(|source| unreachable().because(source))?;
    stored.reload_archives(&kubectl).await?;
    let failed = JobError::new(Kind::Host, format!("the backup of {name} failed on {}", host.name));
    let entry =
        match (stored.archives.entries.last(), &stored.archives.failure) {
            (Some(entry), None) if ended.status == 0 && Some(&entry.id) != before.as_ref() => Ok(entry.clone()),
            (_, Some(failure)) => Err(failed
                .details([&failure.reason].into_iter().chain(&failure.details).map(|line| printable::message(line)))),
            _ => Err(failed.details([printable::message(&ended.complaint())])),
        };
    Ok(entry?)
}

fn kubeconfig(
    reached: &ReachedCluster,
    host: &Host,
    name: &str,
    token: &SecretString,
) -> Result<SecretString, JobError> {
    let (cluster, path) = (&reached.cluster, reached.connected.site.kubeconfig());
    let unusable =
        |source| JobError::new(Kind::File, format!("the kubeconfig {} cannot be used", path.display())).because(source);
    let (access, endpoint) = (ApiAccess::read(&path).map_err(unusable)?, &cluster.spec.control_plane_endpoint);
    // A node uses the same endpoint as its kubelet, which works even if a control plane is down.
    let server = if cluster.has_node(&host.name) {
        format!("https://{}:{}", endpoint.domain, endpoint.port)
    } else {
        access.server
    };
    let place = json!({ "server": server, "tls-server-name": endpoint.domain, "certificate-authority-data": BASE64.encode(access.ca_pem) });
    let config = json!({
        "apiVersion": "v1",
        "kind": "Config",
        "current-context": "backup",
        "clusters": [{ "name": "backup", "cluster": place }],
        "users": [{ "name": "backup", "user": { "token": token.expose_secret() } }],
        "contexts": [{ "name": "backup", "context": { "cluster": "backup", "user": "backup", "namespace": name } }],
    });
    Ok(SecretString::from(config.to_string()))
}

/// Returns the settings file for the backup host. The host gets only the public key, so it cannot read its own backups.
fn settings_file(settings: &Settings, host: &Host, recipient: &str) -> Result<SecretString, JobError> {
    let mut backups = Backups { host: host.name.clone(), recipient: recipient.to_owned(), ..settings.backups.clone() };
    backups.s3.ca_file = settings.ca.as_ref().map(|_| "ca.crt".to_owned()).unwrap_or_default();
    let mut file = serde_json::to_value(&backups)
        .map_err(|source| JobError::internal("the settings cannot be written", source))?;
    if let Some(secret) = &backups.s3.secret_access_key {
        file["s3"]["secretAccessKey"] = json!(secret.expose_secret());
    }
    Ok(SecretString::from(file.to_string()))
}

/// Copies kubectl to a backup host that is not a node and so lacks it.
async fn copy_kubectl(application: &Application, machine: &dyn Machine) -> Result<(), JobError> {
    let failed = || JobError::new(Kind::Host, format!("kubectl cannot be copied to {}", machine.name()));
    let source = read_from_host(
        application.kubectl.machine.clone(),
        "/usr/local/bin/kubectl",
        &tokio::runtime::Handle::current(),
    );
    let script = format!(
        "cd {BINARIES} && cat >kubectl.part && chmod 755 kubectl.part && ./kubectl.part version --client && mv kubectl.part kubectl"
    );
    let (script, source) =
        (Script::calling(&script, Duration::from_secs(900)), source.map_err(|source| failed().because(source))?);
    let ended = machine
        .stream(&script, Some(source), Box::new(std::io::sink()))
        .await
        .map_err(|source| failed().because(source))?;
    if ended.status == 0 { Ok(()) } else { Err(failed().details([ended.complaint()])) }
}
