//! `kk etcd restore`: every member is recreated from a snapshot.

use std::path::{Path, PathBuf};
use std::{fs, io};

use secrecy::SecretString;
use serde::{Deserialize, Serialize};
use time::OffsetDateTime;

use super::cluster_with_etcd;
use super::snapshot::{self, SnapshotNote, WholeSnapshot};
use super::status::look;
use crate::change::{Driver, Halt, Proposal, Question, Reach, Supplies};
use crate::cluster::{Cluster, Role};
use crate::disk::{self, DocumentKind};
use crate::error::{JobError, Kind};
use crate::event::Event;
use crate::host::part::BundleFile;
use crate::install::etcd::{EtcdStatus, Restore, stamp};
use crate::jobs::names;
use crate::quantity::bytes;
use crate::run::Command;
use crate::site::{Site, store};
use crate::{plan, say};

/// The location of the data from before the restore.
pub struct RestoredEtcd {
    /// etcd's data directory.
    pub data: String,
    /// The suffix of the old data's directory.
    pub time: String,
}

/// Verifies the snapshot, and recreates every member from it.
pub async fn run(driver: &Driver, cluster_file: &Path, snapshot: &Path) -> Result<RestoredEtcd, Halt> {
    let cluster = cluster_with_etcd(cluster_file)?;
    refuse_other_wal(&cluster)?;
    let whole = read(snapshot).await?;
    if let Some(other) = whole.beside.as_ref().map(|beside| &beside.cluster).filter(|name| **name != cluster.name) {
        let message = format!("{} is of cluster {other}, and not of {}", whole.path.display(), cluster.name);
        return Err(JobError::new(Kind::File, message).into());
    }
    let connected = driver.connect(Command::EtcdRestore, &cluster, Site::open(&cluster)?, Reach::All).await?;
    let report = look(&cluster, &connected.hosts, &connected.unreached).await;
    let record = RestoreRecord::open(&connected.site, &whole, &report)?;
    let data = cluster.spec.etcd.data_dir.trim_end_matches('/').to_owned();
    let restored = RestoredEtcd { data, time: record.kept.begun.clone() };
    let plan_at = |time| plan::restore_etcd(&cluster, &restore(&whole, time));
    let (plan, draft) = (plan_at(&restored.time), plan_at(if record.continued { &restored.time } else { "TIME" }));
    let proposal = Proposal::new([&plan], question(&cluster, &whole, &restored, &report)).compared_as(draft);
    let mut approval = driver.approve(&connected, proposal).await?;
    if record.continued {
        let message = format!("Continuing the restore that was started at {}.", restored.time);
        driver.events.emit(Event::Note { message });
    }
    record.keep(&connected.site)?;
    approval.next_plan()?.with(Supplies::file(whole.path.clone())).execute(&connected).await?;
    RestoreRecord::forget(&connected.site)?;
    Ok(restored)
}

fn restore(whole: &WholeSnapshot, time: &str) -> Restore {
    let path = whole.path.file_name().map(|name| name.to_string_lossy().into_owned()).unwrap_or_default();
    Restore {
        name: format!("{time}-{}", whole.sha256.hex().get(..12).unwrap_or_default()),
        begun: time.to_owned(),
        snapshot: BundleFile { path, sha256: whole.sha256, size: whole.size },
        hash: whole.beside.as_ref().map(|beside| beside.snapshot.hash.clone()),
    }
}

/// Reads the snapshot on its own thread, because it may be large.
async fn read(path: &Path) -> Result<WholeSnapshot, JobError> {
    let path = path.to_owned();
    tokio::task::spawn_blocking(move || snapshot::read(&path))
        .await
        .map_err(|source| JobError::internal("the check of the snapshot was cut off", source))?
}

/// Rejects a separate WAL directory, which would have to be moved and recreated too.
fn refuse_other_wal(cluster: &Cluster) -> Result<(), JobError> {
    let own = cluster.spec.etcd.extra_args.iter().any(|arg| arg.trim_start_matches('-').starts_with("wal-dir="));
    if own {
        let message = format!(
            "{} sets a separate wal-dir for etcd, which kk etcd restore does not support",
            cluster.path.display()
        );
        return Err(JobError::new(Kind::File, message));
    }
    Ok(())
}

fn question(cluster: &Cluster, whole: &WholeSnapshot, restored: &RestoredEtcd, report: &EtcdStatus) -> Question {
    let origin = match &whole.beside {
        Some(SnapshotNote { time, member, snapshot, .. }) => say!(
            "of {time} from {member}, revision {revision}, {keys} keys",
            time,
            member,
            revision = snapshot.revision,
            keys = snapshot.total_keys
        ),
        None => say!("of an unknown time: it has no description beside it"),
    };
    let healthy: Vec<&str> =
        report.members.iter().filter(|member| member.healthy).map(|member| member.host.as_str()).collect();
    let revision = report.members.iter().filter_map(|member| member.revision).max().unwrap_or_default();
    let now = match healthy.is_empty() {
        true => say!("No etcd member is healthy now."),
        false => say!("etcd WORKS now on {hosts}, at revision {revision}.", revision, hosts = healthy.join(", ")),
    };
    let (control, members) = (names(&cluster.hosts_of(Role::ControlPlane)), names(&cluster.hosts_of(Role::Etcd)));
    let (name, file, size, RestoredEtcd { data, time }) =
        (&cluster.name, whole.path.display(), bytes(whole.size), restored);
    Question::Required(say!(
        "This restores cluster {name} from the snapshot {file}\n  {origin}, {size}\n\
         All changes in Kubernetes since then are lost: objects, their status, Secrets, signed certificates.\n  {now}\n\
         The control plane on {control} and etcd on {members} are down during the restore; pods keep running.\n\
         The old data is kept on the hosts, as {data}.before-restore-{time}, or within it where it is a mount point.\nRestore it?",
        name,
        file,
        origin,
        size,
        now,
        control,
        members,
        data,
        time
    ))
}

/// The restore in progress at this site. Hosts record their progress under its name, so the name must stay the same after a killed run, and
/// differ for the next restore.
struct RestoreRecord {
    kept: KeptRestore,
    /// An earlier run started this restore.
    continued: bool,
}

#[derive(Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
struct KeptRestore {
    sha256: crate::digest::Digest,
    begun: String,
}

impl RestoreRecord {
    fn path(site: &Site) -> PathBuf {
        site.folder().join("etcd-restore.json")
    }

    /// Returns the unfinished restore of this snapshot, or a new one. If all members are healthy, the earlier restore has applied its
    /// snapshot and the data may have changed since, so applying it again is a new restore.
    fn open(site: &Site, whole: &WholeSnapshot, report: &EtcdStatus) -> Result<Self, JobError> {
        let path = Self::path(site);
        let found: Option<KeptRestore> = match disk::read_text(&path, DocumentKind::Note) {
            // An unparsable record was either altered or left by a run that had changed nothing yet, so start over.
            Ok(text) => serde_json::from_str(&text).ok(),
            Err(error) if error.kind() == io::ErrorKind::NotFound => None,
            Err(source) => return Err(JobError::internal(format!("cannot read {}", path.display()), source)),
        };
        // The value becomes part of paths and commands on hosts.
        let found = found.filter(|kept| kept.begun.bytes().all(|byte| byte.is_ascii_alphanumeric()));
        let works = !report.members.is_empty() && report.members.iter().all(|member| member.healthy);
        Ok(match found.filter(|kept| kept.sha256 == whole.sha256 && !works) {
            Some(kept) => Self { kept, continued: true },
            None => Self {
                kept: KeptRestore { sha256: whole.sha256, begun: stamp(OffsetDateTime::now_utc()) },
                continued: false,
            },
        })
    }

    fn keep(&self, site: &Site) -> Result<(), JobError> {
        let path = Self::path(site);
        let text = serde_json::to_string(&self.kept)
            .map_err(|source| JobError::internal("cannot record the restore", source))?;
        store::write_private(&path, &SecretString::from(text + "\n"))
            .map_err(|source| JobError::internal(format!("cannot write {}", path.display()), source))
    }

    fn forget(site: &Site) -> Result<(), JobError> {
        let path = Self::path(site);
        fs::remove_file(&path).map_err(|source| JobError::internal(format!("cannot remove {}", path.display()), source))
    }
}
