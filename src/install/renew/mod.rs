//! Replaces certificates and makes the services use the new ones. Works without a reachable cluster, because the certificates may have
//! expired long ago.

mod control_plane;
mod kubelet;

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use super::certs::{CertificateName, Keys, Pair};
use super::restart::restart_unit;
use super::{InstallError, etcd, registry};
use crate::cluster::{Cluster, Host};
use crate::digest::Digest;
use crate::host::Step;
pub use control_plane::{renew as control_plane, restart as restart_control_plane};
pub use kubelet::renew as kubelet;

/// The certificates to renew, and the keys to use.
pub struct Renewal<'a> {
    pub cluster: &'a Cluster,
    /// The site's keys, with the new pairs already stored.
    pub keys: &'a Keys,
    /// The selected certificates; others are left alone.
    pub names: &'a BTreeSet<CertificateName>,
    /// The certificates to reissue, by host.
    pub due: &'a BTreeMap<String, Vec<DueCertificate>>,
    /// The new kubelet pair of each host.
    pub kubelets: &'a BTreeMap<String, Pair>,
    /// The time of planning, in the kubelet's file name format: `2026-11-25-21-56-18`.
    pub stamp: &'a str,
}

/// A file on a host whose certificate must be reissued.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DueCertificate {
    pub name: CertificateName,
    pub path: &'static str,
    /// The digest of the file before renewal. Renewal is done once it differs.
    pub digest: Digest,
}

impl Renewal<'_> {
    /// Returns the certificates that are due on a host.
    fn due_on(&self, host: &str) -> &[DueCertificate] {
        self.due.get(host).map(Vec::as_slice).unwrap_or_default()
    }

    /// Whether any of these certificates is selected.
    pub fn any(&self, names: impl IntoIterator<Item = CertificateName>) -> bool {
        names.into_iter().any(|name| self.names.contains(&name))
    }
}

impl DueCertificate {
    /// Returns shell code that succeeds once the file has been replaced.
    fn is_replaced(&self) -> String {
        format!(
            "[ -s {0} ] && kk_now=$(sha256sum <{0}) && [ \"${{kk_now%% *}}\" != {1} ]",
            self.path,
            self.digest.hex()
        )
    }
}

/// Writes the new pair of an etcd member. Members reload their files on every handshake, so all get new pairs before the first restart: if
/// all have expired, no member could be healthy alone.
pub fn etcd_files(renewal: &Renewal, host: &Host) -> Result<Step, InstallError> {
    let parts = etcd::pair(renewal.keys, host)?;
    Ok(Step::new("renew/etcd-files", "Install the certificate of etcd", parts))
}

/// Restarts a member with its new pair, and waits until all members are healthy.
pub fn restart_etcd(renewal: &Renewal) -> Step {
    let healthy = etcd::healthy(renewal.cluster).settling(Duration::from_secs(180));
    let parts = vec![restart_unit("etcd.service", etcd::CERTIFICATES), healthy];
    Step::new("renew/etcd", "Restart etcd", parts)
}

/// Writes the new pair of the registry that kk installed, and restarts it.
pub fn registry(renewal: &Renewal) -> Result<Step, InstallError> {
    let parts = registry::renewed(renewal.cluster, renewal.keys)?;
    Ok(Step::new("renew/registry", "Renew the certificate of the registry", parts))
}
