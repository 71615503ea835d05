//! `kk etcd backup`: takes a snapshot on one member, verifies it there, and downloads it.

use std::path::{Path, PathBuf};
use std::time::Duration;
use std::{fs, io};

use secrecy::SecretString;
use serde::Serialize;
use time::OffsetDateTime;

use super::cluster_with_etcd;
use super::snapshot::{SnapshotNote, beside};
use super::status::look;
use crate::change::{AllowedHosts, Approval, Driver, Halt, Later, Proposal, Question, Reach};
use crate::cluster::{Cluster, Role};
use crate::disk::{self, FileAccess};
use crate::error::{JobError, Kind};
use crate::event::{Event, Events};
use crate::host::{Machine, Script};
use crate::install::etcd::{self, EtcdStatus, MemberStatus, SnapshotName, Taken};
use crate::plan;
use crate::run::Command;
use crate::site::{Connected, Site, store};

/// The timeout for a host to read its snapshot twice.
const SLOWEST: Duration = Duration::from_secs(1800);

/// The result of `kk etcd backup`.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct EtcdBackupOutcome {
    /// The snapshot on the operator's machine.
    pub file: PathBuf,
    /// The snapshot's path on the member's host.
    pub on_host: String,
    #[serde(flatten)]
    pub beside: SnapshotNote,
}

/// Takes a snapshot and downloads it to `to`, or to the site directory.
pub async fn run(driver: &Driver, cluster_file: &Path, to: Option<&Path>) -> Result<EtcdBackupOutcome, Halt> {
    let cluster = cluster_with_etcd(cluster_file)?;
    let locked = driver.lock(Command::EtcdBackup, &cluster, Site::open(&cluster)?)?;
    if driver.may_change() {
        // Fail before any host is contacted.
        snapshot_directory(&cluster, &locked.site, to)?;
    }
    let connected = locked.connect(&cluster, Reach::Shared(cluster.hosts_of(Role::Etcd)), AllowedHosts::Own).await?;
    if !driver.may_change() {
        // Show no plan for a snapshot that cannot be taken.
        choose(&look(&cluster, &connected.hosts, &connected.unreached).await)?;
    }
    // The member is chosen when the plan runs; the first reachable host is a placeholder for it.
    let host = connected.hosts.keys().next().map(String::as_str);
    let draft = host.map(|host| plan::snapshot_etcd(&cluster, host, &SnapshotName::draft(&cluster)));
    let approval = driver.approve(&connected, Proposal::new(&draft, Question::None).later(Later::Previewed)).await?;
    Ok(take(&cluster, &connected, &approval, to).await?)
}

/// Takes a snapshot on the member with the newest revision, verifies it, and fetches it.
pub(in crate::jobs) async fn take(
    cluster: &Cluster,
    connected: &Connected,
    approval: &Approval<'_>,
    to: Option<&Path>,
) -> Result<EtcdBackupOutcome, JobError> {
    let Connected { site, hosts, unreached, events, .. } = connected;
    let directory = snapshot_directory(cluster, site, to)?;
    let report = look(cluster, hosts, unreached).await;
    let member = choose(&report)?;
    for sick in report.members.iter().filter(|member| !member.healthy) {
        let trouble = sick.trouble.as_deref().unwrap_or("not healthy");
        events.emit(Event::Warning { message: format!("The member on {} is not healthy: {trouble}.", sick.host) });
    }
    let machine = hosts
        .get(&member.host)
        .cloned()
        .ok_or_else(|| JobError::new(Kind::Internal, format!("there is no session to {}", member.host)))?;
    let now = OffsetDateTime::now_utc();
    let name = SnapshotName::new(cluster, now);
    let plan = plan::snapshot_etcd(cluster, &member.host, &name);
    approval.later(&plan)?.named(Command::EtcdBackup).execute(connected).await?;
    let taken = read(cluster, &name, machine.as_ref()).await?;
    let beside = SnapshotNote::new(cluster, member, now, taken);
    let file = directory.join(name.as_str());
    fetch(cluster, &name, machine.as_ref(), &beside, &file, events).await?;
    let on_host = format!("{}:{}", member.host, etcd::snapshot_path(cluster, &name));
    Ok(EtcdBackupOutcome { file, on_host, beside })
}

/// Returns the healthy member with the highest revision.
fn choose(report: &EtcdStatus) -> Result<&MemberStatus, JobError> {
    let healthy = report.members.iter().filter(|member| member.healthy && !member.learner);
    // On equal revisions, take the first host in the cluster file.
    healthy.rev().max_by_key(|member| member.revision).ok_or_else(|| {
        let details = report
            .members
            .iter()
            .map(|member| format!("{}: {}", member.host, member.trouble.as_deref().unwrap_or("not healthy")));
        JobError::new(Kind::Host, "no etcd member is healthy, so no snapshot can be taken")
            .details(details.collect::<Vec<_>>())
            .hint("kk etcd status shows their state, and the snapshots on their hosts")
    })
}

/// Ensures that the directory for the file exists. If kk creates it, only the operator can access it.
fn snapshot_directory(cluster: &Cluster, site: &Site, to: Option<&Path>) -> Result<PathBuf, JobError> {
    let directory = to.map_or_else(|| site.etcd_backups(), Path::to_path_buf);
    if !directory.is_dir() || to.is_none() {
        store::private_folder(&directory).map_err(|source| {
            JobError::internal(format!("cannot make the directory {}", directory.display()), source)
        })?;
    }
    // Only one kk works here at a time, so partial downloads come from a killed run and can be removed.
    for entry in fs::read_dir(&directory).into_iter().flatten().flatten() {
        let name = entry.file_name().to_string_lossy().into_owned();
        if name.starts_with(&format!("{}-", cluster.name)) && name.ends_with(".db.part") {
            let _ = fs::remove_file(entry.path());
        }
    }
    Ok(directory)
}

/// Returns etcdutl's status and the digest of the snapshot on its host.
async fn read(cluster: &Cluster, name: &SnapshotName, machine: &dyn Machine) -> Result<Taken, JobError> {
    let host = machine.name();
    let script = Script::calling(&etcd::taken_script(cluster, name), SLOWEST);
    let output = machine
        .run(&script)
        .await
        .map_err(|source| JobError::new(Kind::Host, format!("cannot check the snapshot on {host}")).because(source))?;
    etcd::read_taken(&output.stdout).filter(|_| output.status == 0).ok_or_else(|| {
        JobError::new(Kind::Host, format!("etcdutl on {host} cannot read the snapshot that was taken there"))
            .details(output.complaint().lines().rev().take(5).collect::<Vec<_>>().into_iter().rev().map(str::to_owned))
    })
}

/// Downloads to a temporary file, verifies it, and then renames it into place.
async fn fetch(
    cluster: &Cluster,
    name: &SnapshotName,
    machine: &dyn Machine,
    beside_it: &SnapshotNote,
    file: &Path,
    events: &Events,
) -> Result<(), JobError> {
    let host = machine.name();
    let title = format!("Fetch the snapshot from {host}");
    let started = std::time::Instant::now();
    events.emit(Event::PhaseStarted { name: "fetch-snapshot".into(), title: title.clone() });
    events.emit(Event::BytesTotal { total: beside_it.snapshot.size });
    let part = file.with_extension("db.part");
    let opened = disk::create(&part, FileAccess::Private)
        .map_err(|source| JobError::internal(format!("cannot write {}", part.display()), source))?;
    let sink = Box::new(WatchedFile { file: opened, events: events.clone() });
    let path = etcd::snapshot_path(cluster, name);
    let fetched = machine.download(&path, beside_it.snapshot.size, sink).await;
    let result = match fetched {
        Ok(digest) if digest == beside_it.snapshot.sha256 => finish(&part, file, beside_it),
        Ok(_) => Err(JobError::new(Kind::Host, format!("the snapshot was corrupted in transfer from {host}"))
            .hint("run the command again; if it happens again, check the disks of both machines")),
        Err(source) => Err(JobError::new(Kind::Host, format!("cannot fetch the snapshot from {host}"))
            .because(source)
            .hint(format!("the snapshot on {host} is undamaged: {path}"))),
    };
    if result.is_err() {
        // Remove the partial download, and report the earlier error.
        let _ = fs::remove_file(&part);
    }
    result?;
    events.emit(Event::PhaseDone { name: "fetch-snapshot".into(), title, seconds: started.elapsed().as_secs_f64() });
    Ok(())
}

/// Writes the metadata first: a snapshot without it would be indistinguishable from one copied there by hand.
fn finish(part: &Path, file: &Path, described: &SnapshotNote) -> Result<(), JobError> {
    let failed = |source| JobError::internal(format!("cannot write {}", file.display()), source);
    let text = serde_json::to_string_pretty(described)
        .map_err(|source| JobError::internal("cannot describe the snapshot", source))?;
    disk::sync(part).map_err(failed)?;
    store::write_private(&beside(file), &SecretString::from(text + "\n")).map_err(failed)?;
    fs::rename(part, file).map_err(failed)
}

/// A file that reports its write progress.
struct WatchedFile {
    file: fs::File,
    events: Events,
}

impl io::Write for WatchedFile {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        let count = self.file.write(bytes)?;
        self.events.emit(Event::BytesMoved { bytes: count as u64 });
        Ok(count)
    }

    fn flush(&mut self) -> io::Result<()> {
        self.file.flush()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_member_that_has_seen_most_is_chosen() {
        let member = |host: &str, healthy, revision| MemberStatus {
            host: host.into(),
            healthy,
            revision: Some(revision),
            ..MemberStatus::default()
        };
        let report = |members| EtcdStatus { cluster: "sample".into(), healthy: true, members };
        let three = report(vec![member("node1", true, 7), member("node2", true, 8), member("node3", false, 9)]);
        assert_eq!(choose(&three).unwrap().host, "node2");
        let alike = report(vec![member("node1", true, 8), member("node2", true, 8)]);
        assert_eq!(choose(&alike).unwrap().host, "node1");
        assert_eq!(choose(&report(vec![member("node1", false, 1)])).unwrap_err().kind, Kind::Host);
    }
}
