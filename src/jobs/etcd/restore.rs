//! `kk etcd restore`: every member is recreated from a snapshot.

use std::fs;
use std::io;
use std::path::{Path, PathBuf};

use secrecy::SecretString;
use serde::{Deserialize, Serialize};
use time::OffsetDateTime;

use super::cluster_with_etcd;
use super::snapshot::{self, WholeSnapshot};
use super::status::look;
use crate::cluster::{Cluster, Role};
use crate::disk::{self, DocumentKind};
use crate::error::{JobError, Kind};
use crate::event::{Event, Events};
use crate::host::part::BundleFile;
use crate::install::etcd::{EtcdStatus, Restore, stamp};
use crate::language::Language;
use crate::plan;
use crate::quantity::bytes;
use crate::run::{Command, RunSummary};
use crate::site::{ChangeOptions, Claim, Site, Supplies, store};

/// What the command was asked to do.
pub struct EtcdRestoreOptions {
    pub snapshot: PathBuf,
    pub cluster_file: PathBuf,
    pub change: ChangeOptions,
}

/// What came of it.
pub struct EtcdRestoreOutcome {
    /// `None` after a dry run.
    pub run: Option<RunSummary>,
    /// The plan of a dry run, or what stands now.
    pub text: String,
}

/// Checks the snapshot, looks, says what will be lost, asks, restores.
pub async fn run(options: EtcdRestoreOptions, events: Events) -> Result<EtcdRestoreOutcome, JobError> {
    let cluster = cluster_with_etcd(&options.cluster_file)?;
    refuse_other_wal(&cluster)?;
    let whole = read(&options.snapshot).await?;
    if let Some(other) = whole.beside.as_ref().map(|beside| &beside.cluster).filter(|name| **name != cluster.name) {
        let message = format!("{} is of cluster {other}, and not of {}", whole.path.display(), cluster.name);
        return Err(JobError::new(Kind::File, message));
    }
    let site = Site::open(&cluster)?;
    let lock = site.lock(Command::EtcdRestore)?;
    let hosts = site.connect(&cluster, &options.change.connect, &events).await?;
    let connected = Claim::of(&cluster, &options.change).take(site, lock, hosts, &events).await?;
    let report = look(&cluster, &connected.hosts, &Default::default()).await;
    let record = RestoreRecord::open(&connected.site, &whole, &report)?;
    let restore = record.restore(&whole);
    let plan = plan::restore_etcd(&cluster, &restore);
    let changes = connected.would_change(&plan);
    if let Some(text) = options.change.shown(Command::EtcdRestore, &cluster, &[&plan], None, changes).await? {
        return Ok(EtcdRestoreOutcome { run: None, text });
    }
    options.change.agree(&question(&cluster, &whole, &record, &report))?;
    if record.continued {
        events.emit(Event::Note {
            message: format!("Continuing the restore that was started at {}.", record.kept.begun),
        });
    }
    record.keep(&connected.site)?;
    let supplies = Supplies::file(whole.path.clone());
    let run = connected.run(Command::EtcdRestore).with(supplies).execute(&plan).await?;
    RestoreRecord::forget(&connected.site)?;
    Ok(EtcdRestoreOutcome { run: Some(run), text: told(&cluster, &restore) })
}

/// The file is read on a thread of its own: it may be large.
async fn read(path: &Path) -> Result<WholeSnapshot, JobError> {
    let path = path.to_owned();
    tokio::task::spawn_blocking(move || snapshot::read(&path))
        .await
        .map_err(|source| JobError::internal("the check of the snapshot was cut off", source))?
}

/// A log of its own elsewhere would have to be moved and recreated too.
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

/// What will be lost, by name.
fn question(cluster: &Cluster, whole: &WholeSnapshot, record: &RestoreRecord, report: &EtcdStatus) -> String {
    let names =
        |hosts: Vec<&crate::cluster::Host>| hosts.iter().map(|host| host.name.as_str()).collect::<Vec<_>>().join(", ");
    if Language::spoken() == Language::Chinese {
        let (control, members) = (names(cluster.hosts_of(Role::ControlPlane)), names(cluster.hosts_of(Role::Etcd)));
        let taken = whole.beside.as_ref().map_or_else(
            || "创建时间未知".to_owned(),
            |beside| format!("{} 取自 {}，revision {}", beside.time, beside.member, beside.snapshot.revision),
        );
        let healthy = report.members.iter().filter(|member| member.healthy).map(|member| member.host.as_str());
        let healthy: Vec<&str> = healthy.collect();
        let now = match healthy.is_empty() {
            true => "目前没有健康的 etcd 成员。".to_owned(),
            false => format!("注意：{} 上的 etcd 目前工作正常。", healthy.join(", ")),
        };
        return format!(
            "将把集群 {} 恢复到快照 {}\n  {taken}，{}\n快照之后 Kubernetes 的所有改动都会丢失，包括对象、Secret 和已签发的证书。\n  {now}\n\
             恢复期间，{control} 上的控制平面和 {members} 上的 etcd 停止服务，Pod 继续运行。旧数据保留在主机的 {}.before-restore-{}；\
             如果数据目录是挂载点，则保留在它里面。\n确定恢复吗？",
            cluster.name,
            whole.path.display(),
            bytes(whole.size),
            cluster.spec.etcd.data_dir.trim_end_matches('/'),
            record.kept.begun,
        );
    }
    let of = match &whole.beside {
        Some(beside) => {
            format!(
                "of {} from {}, revision {}, {} keys",
                beside.time, beside.member, beside.snapshot.revision, beside.snapshot.total_keys
            )
        }
        None => "of an unknown time: it has no description beside it".to_owned(),
    };
    let mut text = format!(
        "This restores cluster {} from the snapshot {}\n  {of}, {}\nAll changes in Kubernetes since then are lost: \
         objects, their status, Secrets, signed certificates.\n",
        cluster.name,
        whole.path.display(),
        bytes(whole.size),
    );
    let healthy: Vec<&str> =
        report.members.iter().filter(|member| member.healthy).map(|member| member.host.as_str()).collect();
    if healthy.is_empty() {
        text.push_str("  No etcd member is healthy now.\n");
    } else {
        let revision = report.members.iter().filter_map(|member| member.revision).max().unwrap_or_default();
        text.push_str(&format!("  etcd WORKS now on {}, at revision {revision}.\n", healthy.join(", ")));
    }
    text.push_str(&format!(
        "The control plane on {} and etcd on {} are down during the restore; pods keep running.\n\
         The old data is kept on the hosts, as {}.before-restore-{}, or within it where it is a mount point.\n\
         Restore it?",
        names(cluster.hosts_of(Role::ControlPlane)),
        names(cluster.hosts_of(Role::Etcd)),
        cluster.spec.etcd.data_dir.trim_end_matches('/'),
        record.kept.begun,
    ));
    text
}

fn told(cluster: &Cluster, restore: &Restore) -> String {
    let data = cluster.spec.etcd.data_dir.trim_end_matches('/');
    format!(
        "etcd is restored, and the cluster is ready.\nThe old data is on the members' hosts as \
         {data}.before-restore-{0}, or as before-restore-{0} in {data} where that is a mount point. \
         Remove it when you no longer need it.",
        restore.begun
    )
}

/// The restoration that is under way at this site. Hosts record how far they are under its name, so it must be the same
/// one after a run that was killed, and another one after that.
struct RestoreRecord {
    kept: KeptRestore,
    /// An earlier run began it.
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

    /// The one of this snapshot that an earlier run did not end, or a new one. Where all members are well, that one has put
    /// its snapshot back, and what they hold now may be anything: putting it back once more is a restoration of its own.
    fn open(site: &Site, whole: &WholeSnapshot, report: &EtcdStatus) -> Result<Self, JobError> {
        let path = Self::path(site);
        let found: Option<KeptRestore> = match disk::read_text(&path, DocumentKind::Note) {
            // One that cannot be read is of a run that had changed nothing yet, or was altered: begin again.
            Ok(text) => serde_json::from_str(&text).ok(),
            Err(error) if error.kind() == io::ErrorKind::NotFound => None,
            Err(source) => return Err(JobError::internal(format!("cannot read {}", path.display()), source)),
        };
        // It becomes part of paths and commands on hosts.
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

    fn restore(&self, whole: &WholeSnapshot) -> Restore {
        let digits = whole.sha256.hex();
        let path = whole.path.file_name().map(|name| name.to_string_lossy().into_owned()).unwrap_or_default();
        Restore {
            name: format!("{}-{}", self.kept.begun, digits.get(..12).unwrap_or_default()),
            begun: self.kept.begun.clone(),
            snapshot: BundleFile { path, sha256: whole.sha256, size: whole.size },
            hash: whole.beside.as_ref().map(|beside| beside.snapshot.hash.clone()),
        }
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
