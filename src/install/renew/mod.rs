//! New certificates in the place of old ones, and programs that use them. Works without a cluster that answers: what is
//! renewed may have run out long ago.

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

/// What is renewed, and with what.
pub struct Renewal<'a> {
    pub cluster: &'a Cluster,
    /// With new pairs in the place of old ones, kept already.
    pub keys: &'a Keys,
    /// The certificates that are looked after; others are left alone.
    pub names: &'a BTreeSet<CertificateName>,
    /// Host → what is recreated there.
    pub due: &'a BTreeMap<String, Vec<DueCertificate>>,
    /// Host → the new pair of its kubelet.
    pub kubelets: &'a BTreeMap<String, Pair>,
    /// When it was planned, as kubelets write it into names of files: `2026-11-25-21-56-18`.
    pub stamp: &'a str,
}

/// A file on a host whose certificate is recreated.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DueCertificate {
    pub name: CertificateName,
    pub path: &'static str,
    /// The file as it was found: once it is another one, the work is done.
    pub digest: Digest,
}

impl Renewal<'_> {
    /// What is due on a host.
    fn due_on(&self, host: &str) -> &[DueCertificate] {
        self.due.get(host).map(Vec::as_slice).unwrap_or_default()
    }

    /// Whether any of these is looked after.
    pub fn any(&self, names: impl IntoIterator<Item = CertificateName>) -> bool {
        names.into_iter().any(|name| self.names.contains(&name))
    }
}

impl DueCertificate {
    /// Shell text that succeeds once the file is another one than was found.
    fn is_replaced(&self) -> String {
        format!(
            "[ -s {0} ] && kk_now=$(sha256sum <{0}) && [ \"${{kk_now%% *}}\" != {1} ]",
            self.path,
            self.digest.hex()
        )
    }
}

/// Places the new pair of a member of etcd. Members read their files at every handshake, so all of them get new pairs before the first is
/// restarted: where all have run out, none could be healthy alone.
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

/// Places the new pair of the registry that kk installed, and restarts it.
pub fn registry(renewal: &Renewal) -> Result<Step, InstallError> {
    let parts = registry::renewed(renewal.cluster, renewal.keys)?;
    Ok(Step::new("renew/registry", "Renew the certificate of the registry", parts))
}
