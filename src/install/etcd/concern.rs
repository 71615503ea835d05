//! The concerns of etcd: what it needs on its hosts.

use super::{METRICS_PORT, etcdctl};
use crate::cluster::EtcdKind;
use crate::install::certs::CertificateName;
use crate::install::certs::on_hosts::{CertificatePath, CertificateUser};
use crate::install::concern::{Concern, ConcernHosts, FilledBy, FilledFolder, Leftovers, NOTHING, Port};
use crate::install::fields::{AGAIN, ClusterField, MOUNT, MadeWith, elsewhere, fixed, followed};
use crate::install::folders::ProgramFolder;
use crate::install::templates::embedded;

/// The initial disk space for etcd: two preallocated write-ahead logs, then snapshots.
const ROOM: u64 = 512 << 20;

/// Where a member keeps its data.
pub const DATA: ProgramFolder = ProgramFolder {
    name: "etcd",
    field: "spec.etcd.dataDir",
    path: |cluster| &cluster.spec.etcd.data_dir,
    settings: "/etc/etcd/etcd.yaml",
    names: "member proxy .touch .kk-restore 'before-restore-[0-9]*'",
};

/// The etcd of a cluster file.
pub fn of(kind: EtcdKind) -> &'static Concern {
    match kind {
        EtcdKind::Kubekey | EtcdKind::Kubeadm => &SERVICE,
        EtcdKind::External => &NOTHING,
    }
}

/// What all kinds of etcd have in common.
pub const ETCD: Concern = Concern { name: "etcd", scope: ConcernHosts::Etcd, fields: FIELDS, ..NOTHING };

const EXTERNAL: &str = "for an etcd of type `external`";
const MEMBERS: &str = "etcd members restart one by one";
const SNAPSHOTS: &str = "the timer for etcd snapshots is updated";

/// Who runs etcd, which cannot change on a running cluster.
const fn runner(external: bool) -> &'static str {
    if external { "external" } else { "kk's own" }
}

const FIELDS: &[ClusterField] = &[
    fixed(
        "spec.etcd.type",
        ("all data of the cluster is in its etcd", AGAIN),
        MadeWith::Cluster(|live| {
            let own = live.hosts.values().any(|host| host.made_with.contains_key("spec.etcd.port"));
            Some(runner(!own).to_owned())
        }),
        |cluster, _| runner(cluster.spec.etcd.kind == EtcdKind::External).to_owned(),
    ),
    elsewhere("spec.etcd.external.endpoints", EXTERNAL),
    elsewhere("spec.etcd.external.caFile", EXTERNAL),
    elsewhere("spec.etcd.external.certFile", EXTERNAL),
    elsewhere("spec.etcd.external.keyFile", EXTERNAL),
    fixed("spec.etcd.port", ("API servers and etcd members connect by it", AGAIN), MadeWith::Settings, |cluster, _| {
        cluster.spec.etcd.port.to_string()
    }),
    fixed("spec.etcd.peerPort", ("etcd members connect by it", AGAIN), MadeWith::Settings, |cluster, _| {
        cluster.spec.etcd.peer_port.to_string()
    }),
    followed("spec.etcd.extraArgs", MEMBERS),
    followed("spec.etcd.backupDir", SNAPSHOTS),
    followed("spec.etcd.backupPeriod", SNAPSHOTS),
    followed("spec.etcd.keepBackupNumber", SNAPSHOTS),
    followed("spec.etcd.backupScript", SNAPSHOTS),
    fixed(DATA.field, ("the new directory would not have its data", MOUNT), MadeWith::Settings, |cluster, _| {
        (DATA.path)(cluster).to_owned()
    }),
    followed("spec.etcd.heartbeatInterval", MEMBERS),
    followed("spec.etcd.electionTimeout", MEMBERS),
    followed("spec.etcd.snapshotCount", MEMBERS),
    followed("spec.etcd.autoCompactionRetention", MEMBERS),
    followed("spec.etcd.metrics", MEMBERS),
    followed("spec.etcd.quotaBackendBytes", MEMBERS),
    followed("spec.etcd.maxRequestBytes", MEMBERS),
    followed("spec.etcd.maxSnapshots", MEMBERS),
    followed("spec.etcd.maxWals", MEMBERS),
    followed("spec.etcd.logLevel", MEMBERS),
];

/// A systemd service on each host with role `etcd`.
pub const SERVICE: Concern = Concern {
    name: "etcd/service",
    scope: ConcernHosts::Etcd,
    components: &["etcd"],
    ports: |cluster, _| {
        let etcd = &cluster.spec.etcd;
        let metrics = cluster.spec.monitoring.enabled.then_some(Port::new(METRICS_PORT, "etcd's metrics", "etcd"));
        let own = [Port::new(etcd.port, "etcd's clients", "etcd"), Port::new(etcd.peer_port, "etcd's peers", "etcd")];
        own.into_iter().chain(metrics).collect()
    },
    room: |cluster| vec![FilledFolder { folder: (DATA.path)(cluster).into(), with: FilledBy::Bytes(ROOM) }],
    data: Some(&DATA),
    services: &["etcd"],
    status: |cluster, _| format!("kk_ask etcd '' {} endpoint health\n", etcdctl(cluster)),
    support: |cluster, _| {
        let (ask, data) = (etcdctl(cluster), crate::host::quote((DATA.path)(cluster)));
        let asked = format!(
            "{ask} member list -w table; {ask} endpoint status --cluster -w table; {ask} endpoint health --cluster; \
             {ask} alarm list; cat /etc/etcd/etcd.yaml; ls -l {data}"
        );
        vec![("etcd.txt", asked)]
    },
    leaves: Leftovers {
        paths: &[
            "/etc/etcd",
            "/etc/ssl/etcd",
            "/etc/systemd/system/etcd.service",
            "/etc/systemd/system/etcd-backup.service",
            "/etc/systemd/system/etcd-backup.timer",
            // systemd's record of when the timer last fired.
            "/var/lib/systemd/timers/stamp-etcd-backup.timer",
            "/var/lib/kk/etcd-restore",
            "/usr/local/bin/etcd",
            "/usr/local/bin/etcdctl",
            "/usr/local/bin/etcdutl",
        ],
        ..Leftovers::NOTHING
    },
    certificates: &[
        CertificatePath::of(
            CertificateName::Etcd,
            "/etc/ssl/etcd/ssl/member.pem",
            CertificateUser::Unit("etcd.service"),
        ),
        CertificatePath::authority("etcd-ca", "/etc/ssl/etcd/ssl/ca.pem"),
    ],
    templates: embedded!["etcd.service", "etcd.yaml", "etcd-backup.service", "etcd-backup.sh", "etcd-backup.timer"],
    ..NOTHING
};
