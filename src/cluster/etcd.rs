//! Settings of etcd.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{EtcdKind, EtcdLogLevel, EtcdMetrics};

/// Settings of etcd, which runs as a systemd service.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct Etcd {
    /// `kubekey`: on the hosts of role `etcd`; `kubeadm`: on the control planes; `external`: an existing etcd.
    #[serde(rename = "type")]
    pub kind: EtcdKind,
    /// Where etcd is, with type `external`.
    pub external: ExternalEtcd,
    /// Port for clients.
    pub port: u16,
    /// Port for the other members.
    pub peer_port: u16,
    /// `flag=value`, without the dashes.
    pub extra_args: Vec<String>,
    /// Directory on the members for snapshots.
    pub backup_dir: String,
    /// Minutes between two snapshots of the timer. 1440: every night at 2:00. 0: never.
    pub backup_period: u32,
    /// How many snapshots the timer keeps on a member.
    pub keep_backup_number: u32,
    /// Directory for the script of the timer.
    pub backup_script: String,
    /// Data directory of etcd.
    pub data_dir: String,
    /// Milliseconds.
    pub heartbeat_interval: u32,
    /// Milliseconds.
    pub election_timeout: u32,
    /// Changes between two snapshots.
    pub snapshot_count: u64,
    /// Hours.
    pub auto_compaction_retention: u32,
    /// `basic` or `extensive`.
    pub metrics: EtcdMetrics,
    /// Bytes.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub quota_backend_bytes: Option<u64>,
    /// Bytes.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub max_request_bytes: Option<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub max_snapshots: Option<u32>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub max_wals: Option<u32>,
    /// `debug`, `info`, `warn`, `error`, `panic` or `fatal`.
    pub log_level: EtcdLogLevel,
}

impl Default for Etcd {
    fn default() -> Self {
        Self {
            kind: EtcdKind::Kubekey,
            external: ExternalEtcd::default(),
            port: 2379,
            peer_port: 2380,
            extra_args: Vec::new(),
            backup_dir: "/var/backups/kube_etcd".into(),
            backup_period: 1440,
            keep_backup_number: 5,
            backup_script: "/usr/local/bin/kube-scripts".into(),
            data_dir: "/var/lib/etcd".into(),
            heartbeat_interval: 250,
            election_timeout: 5000,
            snapshot_count: 10_000,
            auto_compaction_retention: 8,
            metrics: EtcdMetrics::Basic,
            quota_backend_bytes: None,
            max_request_bytes: None,
            max_snapshots: None,
            max_wals: None,
            log_level: EtcdLogLevel::Info,
        }
    }
}

/// An existing etcd that kk does not manage.
#[derive(Clone, Debug, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct ExternalEtcd {
    /// Client URLs: `https://192.0.2.21:2379`.
    pub endpoints: Vec<String>,
    /// CA certificate of the members, on this machine.
    pub ca_file: String,
    /// Certificate that API servers show to etcd.
    pub cert_file: String,
    pub key_file: String,
}
