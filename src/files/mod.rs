//! Reads the user's files, and rejects unsupported input early.

pub mod registry_tls;

use std::path::{Path, PathBuf};

use crate::bundle::Inventory;
use crate::cluster::{self, Cluster};
use crate::disk::{self, DocumentKind, FileAccess};
use crate::error::{JobError, Kind};
use crate::install::concerns;
use crate::quantity;
use crate::site::Site;
use crate::yaml::{self, LoadError};

/// Loads a cluster file and reports all its errors together.
pub fn cluster(path: &Path) -> Result<Cluster, JobError> {
    cluster::load(path).map_err(faulty)
}

/// Loads the cluster file for a command that installs. A cluster without a site is new, and gets stricter checks.
pub fn cluster_to_install(path: &Path) -> Result<Cluster, JobError> {
    let cluster = cluster(path)?;
    if Site::if_there(&cluster)?.is_none() {
        let source = yaml::read(path, DocumentKind::ClusterFile).map_err(faulty)?;
        let refuse = |diagnostics| faulty(LoadError::Faulty { path: path.to_owned(), diagnostics });
        cluster::read_new(&source).map_err(refuse)?;
    }
    Ok(cluster)
}

/// Loads a cluster from the text of a file that is not yet written to `path`.
pub fn drafted(path: &Path, text: &str) -> Result<Cluster, JobError> {
    let refuse = |diagnostics| faulty(LoadError::Faulty { path: path.to_owned(), diagnostics });
    let source = yaml::parse(&path.display().to_string(), text.as_bytes()).map_err(refuse)?;
    Ok(cluster::resolve(cluster::read(&source).map_err(refuse)?, path))
}

/// Loads a cluster file, and finds its lines that belong to this host.
pub fn cluster_with_lines(path: &Path, host: &str) -> Result<(Cluster, Vec<String>), JobError> {
    let source = yaml::read(path, DocumentKind::ClusterFile).map_err(faulty)?;
    let file = cluster::read(&source)
        .map_err(|diagnostics| faulty(LoadError::Faulty { path: path.to_owned(), diagnostics }))?;
    let lines = cluster::lines_to_take_out(&source, &file, host);
    Ok((cluster::resolve(file, path), lines))
}

/// Resolves an output path, following symlinks. Rejects an unwritable location and anything but a regular file, such as a directory, FIFO
/// or device.
pub fn look_at_output(path: &Path) -> Result<disk::OutputFile, JobError> {
    disk::find_output(path).map_err(|error| JobError::new(Kind::Usage, error.to_string()))
}

/// Resolves an output path. Refuses to replace an existing file unless `overwrite` is set.
pub fn refuse_output(path: &Path, overwrite: bool) -> Result<PathBuf, JobError> {
    let output = look_at_output(path)?;
    match output.is_there && !overwrite {
        true => Err(JobError::new(Kind::Declined, format!("{} exists already", path.display()))
            .hint("Give another name with -o, or --yes to replace it.")),
        false => Ok(output.path),
    }
}

/// Fails if there is not enough disk space for an output. `what` starts the message: "the bundle has".
pub fn refuse_full(path: &Path, what: &str, size: u64, hint: &str) -> Result<(), JobError> {
    let folder = path.parent().filter(|folder| !folder.as_os_str().is_empty()).unwrap_or(Path::new("."));
    // If the free space is unknown, a full disk shows up as a write error.
    let Ok(free) = fs4::available_space(folder) else { return Ok(()) };
    if free >= size {
        return Ok(());
    }
    let (size, free) = (quantity::bytes(size), quantity::bytes(free));
    Err(JobError::new(Kind::Internal, format!("{what} {size}, and {} has {free} left", folder.display())).hint(hint))
}

/// Writes a user-named file atomically.
pub fn write_whole(path: &Path, bytes: &[u8], access: FileAccess) -> Result<(), JobError> {
    let path = look_at_output(path)?.path;
    disk::replace_synced(&path, bytes, access)
        .map_err(|source| JobError::internal(format!("{} cannot be written", path.display()), source))
}

/// Converts a load error, with one line for each error in the file.
pub fn faulty(error: LoadError) -> JobError {
    match error {
        LoadError::Faulty { path, diagnostics } => {
            let count = diagnostics.0.len();
            let noun = if count == 1 { "error" } else { "errors" };
            JobError::new(Kind::File, format!("{} has {count} {noun}", path.display()))
                .details(diagnostics.0.iter().map(ToString::to_string))
        }
        LoadError::Read { path, source } => {
            JobError::new(Kind::File, format!("{} cannot be read", path.display())).because(source)
        }
    }
}

/// Lists the settings in a cluster file that `create cluster` does not support yet, with their paths.
pub fn unsupported(cluster: &Cluster) -> Vec<String> {
    concerns::unsupported(cluster).iter().map(ToString::to_string).collect()
}

/// Rejects a cluster file that has settings that `create cluster` does not support yet, with a message for each.
pub fn refuse_unsupported(cluster: &Cluster) -> Result<(), JobError> {
    refuse(&cluster.path, unsupported(cluster))
}

/// Rejects a cluster file with these messages, unless the list is empty.
pub fn refuse(path: &Path, unsupported: Vec<String>) -> Result<(), JobError> {
    if unsupported.is_empty() {
        return Ok(());
    }
    let message = format!("{} has settings that this kk does not support; no host was touched", path.display());
    Err(JobError::new(Kind::File, message).details(unsupported))
}

/// Uses the cluster file's Kubernetes version, or else the only one in the bundle.
pub fn settle_version(cluster: &mut Cluster, inventory: &Inventory) -> Result<(), JobError> {
    if !cluster.spec.kubernetes.version.is_empty() {
        return Ok(());
    }
    match inventory.versions("kubeadm").as_slice() {
        [only] => cluster.spec.kubernetes.version = (*only).to_owned(),
        [] => return Err(JobError::new(Kind::Bundle, "the bundle does not contain Kubernetes")),
        several => {
            let message = format!("the bundle contains several Kubernetes versions: {}", several.join(", "));
            return Err(JobError::new(Kind::File, message)
                .hint(format!("name one as spec.kubernetes.version in {}", cluster.path.display())));
        }
    }
    Ok(())
}
