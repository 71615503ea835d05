//! `kk create config`: generates a starter cluster file.

mod from_cluster;
mod from_kubekey;

use std::io::{ErrorKind, Write};
use std::path::Path;

use crate::cluster::{self, names};
use crate::disk::{self, FileAccess};
use crate::error::{JobError, Kind};
use crate::files;

pub use from_cluster::text as from_cluster;
pub use from_kubekey::is_of_kubekey;

/// An annotated cluster file.
pub fn text(name: &str, version: Option<&str>) -> Result<String, JobError> {
    check_name(name)?;
    version.map_or(Ok(()), check_version)?;
    Ok(cluster::sample(name, version))
}

/// Rejects an invalid cluster or manifest name.
pub fn check_name(name: &str) -> Result<(), JobError> {
    match names::is_object_name(name) {
        true => Ok(()),
        false => Err(JobError::new(Kind::Usage, format!("{name:?} cannot be a name"))
            .hint("letters, digits, \"-\", \"_\" and \".\", at most 63 of them, a letter or digit first and last")),
    }
}

/// Rejects an invalid Kubernetes version.
pub fn check_version(version: &str) -> Result<(), JobError> {
    match names::version_trouble(version) {
        None => Ok(()),
        Some(hint) => Err(JobError::new(Kind::Usage, format!("{version:?} is not a version of Kubernetes")).hint(hint)),
    }
}

/// Writes a file that only the user can read, because passwords will be added to it.
pub fn write(path: &Path, text: &str, overwrite: bool) -> Result<(), JobError> {
    if overwrite {
        return files::write_whole(path, text.as_bytes(), FileAccess::Private);
    }
    let written = disk::create_new(path, FileAccess::Private).and_then(|mut file| file.write_all(text.as_bytes()));
    written.map_err(|source| match source.kind() {
        ErrorKind::AlreadyExists => JobError::new(Kind::Usage, format!("{} exists already", path.display()))
            .hint("name another file with -f, or replace this one with --overwrite"),
        _ => JobError::internal(format!("cannot write {}", path.display()), source),
    })
}
