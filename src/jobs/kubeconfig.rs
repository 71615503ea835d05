//! `kk kubeconfig`: the operator's access to a cluster.

use std::path::Path;

use secrecy::{ExposeSecret, SecretString};

use crate::disk::FileAccess;
use crate::error::{JobError, Kind};
use crate::files;
use crate::install::kubernetes;
use crate::site::Site;

/// Returns the kubeconfig, renewing its certificate if that expires within a week. Also updates the site's copy.
pub fn run(cluster_file: &Path) -> Result<SecretString, JobError> {
    let cluster = files::cluster(cluster_file)?;
    let site = Site::of_cluster(&cluster)?;
    let (authority, operator) = site.operators_keys()?;
    let content = kubernetes::kubeconfig(&cluster, &authority, &operator)
        .map_err(|source| JobError::new(Kind::Internal, "the kubeconfig cannot be written").because(source))?;
    write(&site.kubeconfig(), &content)?;
    Ok(content)
}

/// Writes the kubeconfig to a file with mode 0600.
pub fn write(path: &Path, content: &SecretString) -> Result<(), JobError> {
    files::write_whole(path, content.expose_secret().as_bytes(), FileAccess::Private)
}
