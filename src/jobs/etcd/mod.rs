//! `kk etcd …`: status, backup and restore of etcd.

pub mod backup;
pub mod restore;
mod snapshot;
pub mod status;

pub(super) use status::look;

use crate::cluster::{Cluster, EtcdKind};
use crate::error::{JobError, Kind};
use crate::files;

/// Loads a cluster file whose etcd is managed by kk.
fn cluster_with_etcd(path: &std::path::Path) -> Result<Cluster, JobError> {
    let cluster = files::cluster(path)?;
    let kind = cluster.spec.etcd.kind;
    if kind == EtcdKind::External {
        let message = format!("{} has etcd of type {kind}, which kk does not run", path.display());
        return Err(JobError::new(Kind::File, message).hint("check it and take its snapshots with its own tools"));
    }
    Ok(cluster)
}
