//! Reading what the user wrote, and refusing early what cannot be acted upon.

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

/// Loads a cluster file; all its errors come at once.
pub fn cluster(path: &Path) -> Result<Cluster, JobError> {
    cluster::load(path).map_err(faulty)
}

/// Loads the cluster file of a command that installs. A cluster without a site is a new one, and held to more.
pub fn cluster_to_install(path: &Path) -> Result<Cluster, JobError> {
    let cluster = cluster(path)?;
    if Site::if_there(&cluster)?.is_none() {
        let source = yaml::read(path, DocumentKind::ClusterFile).map_err(faulty)?;
        let refuse = |diagnostics| faulty(LoadError::Faulty { path: path.to_owned(), diagnostics });
        cluster::read_new(&source).map_err(refuse)?;
    }
    Ok(cluster)
}

/// The cluster of a file that is not written yet: its text, and the place where it would be.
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

/// Where an output is written that the user names: a link is followed. What is no plain file is refused (a directory, a FIFO, a
/// device), and a place where nothing can be written.
pub fn look_at_output(path: &Path) -> Result<disk::OutputFile, JobError> {
    disk::find_output(path).map_err(|error| JobError::new(Kind::Usage, error.to_string()))
}

/// Where an output is written that the user names. Refuses to replace a file unless the user has agreed to that.
pub fn refuse_output(path: &Path, overwrite: bool) -> Result<PathBuf, JobError> {
    let output = look_at_output(path)?;
    match output.is_there && !overwrite {
        true => Err(JobError::new(Kind::Declined, format!("{} exists already", path.display()))
            .hint("Give another name with -o, or --yes to replace it.")),
        false => Ok(output.path),
    }
}

/// Refuses an output for which there is no room. `what` begins the sentence: "the bundle has".
pub fn refuse_full(path: &Path, what: &str, size: u64, hint: &str) -> Result<(), JobError> {
    let folder = path.parent().filter(|folder| !folder.as_os_str().is_empty()).unwrap_or(Path::new("."));
    // Where it cannot be told, the disk tells itself.
    let Ok(free) = fs4::available_space(folder) else { return Ok(()) };
    if free >= size {
        return Ok(());
    }
    let (size, free) = (quantity::bytes(size), quantity::bytes(free));
    Err(JobError::new(Kind::Internal, format!("{what} {size}, and {} has {free} left", folder.display())).hint(hint))
}

/// Writes a file that the user names, whole or not at all.
pub fn write_whole(path: &Path, bytes: &[u8], access: FileAccess) -> Result<(), JobError> {
    let path = look_at_output(path)?.path;
    disk::replace_synced(&path, bytes, access)
        .map_err(|source| JobError::internal(format!("{} cannot be written", path.display()), source))
}

/// Every error of a file, one a line.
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

/// What a cluster file asks for that `create cluster` does not do yet, with the place in the file.
pub fn unsupported(cluster: &Cluster) -> Vec<String> {
    concerns::unsupported(cluster).iter().map(ToString::to_string).collect()
}

/// Refuses a cluster file that asks for what `create cluster` does not do yet, with a sentence for each.
pub fn refuse_unsupported(cluster: &Cluster) -> Result<(), JobError> {
    refuse(&cluster.path, unsupported(cluster))
}

/// The refusal of a cluster file for these sentences, where there are any.
pub fn refuse(path: &Path, unsupported: Vec<String>) -> Result<(), JobError> {
    if unsupported.is_empty() {
        return Ok(());
    }
    let message = format!("{} has settings that this kk does not support; no host was touched", path.display());
    Err(JobError::new(Kind::File, message).details(unsupported))
}

/// The cluster file's Kubernetes version, or the only one that the bundle holds.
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
