//! Distinguishes the hosts of this site's cluster from those of another.

use std::io;

use super::{Site, no_keys, store};
use crate::cluster::Cluster;
use crate::disk::{self, DocumentKind};
use crate::error::JobError;
use crate::install::certs::{ServiceAccount, fingerprints};
use crate::plan::ownership::SiteIdentity;

/// The Kubernetes and etcd CA certificates that hosts may trust, including during a rotation.
const AUTHORITIES: [&str; 6] = [
    "kubernetes-ca.crt",
    "kubernetes-ca.successor.crt",
    "kubernetes-ca.previous.crt",
    "etcd-ca.crt",
    "etcd-ca.successor.crt",
    "etcd-ca.previous.crt",
];

impl Site {
    pub fn owner(&self, cluster: &Cluster) -> Result<SiteIdentity, JobError> {
        let mut owner = SiteIdentity {
            cluster: cluster.name.clone(),
            site: ServiceAccount::kept_id(&store::SecretFolder(self.keys_folder())).map_err(no_keys)?,
            ..SiteIdentity::default()
        };
        for name in AUTHORITIES {
            match disk::read_text(&self.keys_folder().join(name), DocumentKind::Certificates) {
                Ok(text) => owner.authorities.extend(fingerprints(&text)),
                Err(error) if error.kind() == io::ErrorKind::NotFound => {}
                Err(source) => return Err(JobError::internal(format!("cannot read the site's {name}"), source)),
            }
        }
        Ok(owner)
    }
}
