//! Work on the machine that runs `kk`: writing files next to the cluster file, and pushing images to the registry.

use std::error::Error;
use std::io;
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};

use futures::future::BoxFuture;
use secrecy::{ExposeSecret, SecretString};

use crate::disk::{self, DocumentKind, FileAccess};
use crate::event::Events;
use crate::plan::{ManageRegistry, OperatorWork, PushImages};

/// Performs the work of the operator's machine.
pub trait OperatorActions: Send + Sync {
    /// Performs the work and returns the number of changes. Idempotent.
    fn perform<'a>(&'a self, work: &'a OperatorWork, events: Events) -> BoxFuture<'a, Result<usize, OperatorError>>;
}

/// Why the operator's machine could not do its work.
#[derive(Debug, thiserror::Error)]
pub enum OperatorError {
    #[error("cannot write {}", path.display())]
    File {
        path: PathBuf,
        #[source]
        source: io::Error,
    },
    #[error("{task} failed in {registry}")]
    Manage {
        /// "Remove images".
        task: &'static str,
        registry: String,
        #[source]
        source: Box<dyn Error + Send + Sync>,
    },
    #[error("{reason}")]
    Application { reason: String },
    #[error("cannot push the images to {registry}")]
    Push {
        registry: String,
        #[source]
        source: Box<dyn Error + Send + Sync>,
    },
}

/// Work in a registry.
pub enum RegistryWork {
    Push(PushImages),
    Manage(ManageRegistry),
}

#[cfg(test)]
impl RegistryWork {
    /// Returns the number of changes for an empty registry.
    pub fn count(&self) -> usize {
        match self {
            Self::Push(work) => work.images.len(),
            Self::Manage(work) => work.task.parts().len(),
        }
    }
}

/// Performs registry work and returns the number of items that the registry did not have yet.
pub type RegistryFunction =
    Box<dyn Fn(RegistryWork, Events) -> BoxFuture<'static, Result<usize, Box<dyn Error + Send + Sync>>> + Send + Sync>;

/// The machine that runs `kk`.
pub struct Operator {
    pub registry: RegistryFunction,
}

impl OperatorActions for Operator {
    fn perform<'a>(&'a self, work: &'a OperatorWork, events: Events) -> BoxFuture<'a, Result<usize, OperatorError>> {
        Box::pin(async move {
            match work {
                OperatorWork::PushImages(images) => {
                    let registry = images.registry.host.clone();
                    (self.registry)(RegistryWork::Push(images.as_ref().clone()), events)
                        .await
                        .map_err(|source| OperatorError::Push { registry, source })
                }
                OperatorWork::ManageRegistry(work) => {
                    let (registry, task) = (work.registry.host.clone(), work.task.names().1);
                    (self.registry)(RegistryWork::Manage(work.as_ref().clone()), events)
                        .await
                        .map_err(|source| OperatorError::Manage { task, registry, source })
                }
                OperatorWork::Application(action) => Err(OperatorError::Application { reason: action.title.clone() }),
                // The probe needs the hosts, so the executor runs it.
                OperatorWork::Probe(_) => Ok(0),
                OperatorWork::KeepFile { path, content } => keep_file(path, content)
                    .map(usize::from)
                    .map_err(|source| OperatorError::File { path: path.clone(), source }),
            }
        })
    }
}

/// Carries out the action at an index of an application's plan, and returns whether it changed anything.
pub type ActionFunction = Box<dyn Fn(usize) -> BoxFuture<'static, Result<bool, String>> + Send + Sync>;

/// An [`Operator`] that also changes an application.
pub struct ApplicationOperator(pub Operator, pub ActionFunction);

impl OperatorActions for ApplicationOperator {
    fn perform<'a>(&'a self, work: &'a OperatorWork, events: Events) -> BoxFuture<'a, Result<usize, OperatorError>> {
        let OperatorWork::Application(action) = work else { return self.0.perform(work, events) };
        let done = (self.1)(action.index);
        Box::pin(async { done.await.map(usize::from).map_err(|reason| OperatorError::Application { reason }) })
    }
}

/// Whether the file has this content and is private.
pub(super) fn is_kept(path: &Path, content: &SecretString) -> bool {
    let wanted = content.expose_secret().as_bytes();
    path.symlink_metadata().is_ok_and(|found| {
        found.is_file()
            && found.len() == wanted.len() as u64
            && found.permissions().mode() & 0o7777 == 0o600
            && disk::read(path, DocumentKind::Note).is_ok_and(|content| content == wanted)
    })
}

/// Writes the file if needed, and returns whether it changed.
fn keep_file(path: &Path, content: &SecretString) -> io::Result<bool> {
    let wanted = content.expose_secret().as_bytes();
    if is_kept(path, content) {
        return Ok(false);
    }
    disk::make_folders(path.parent().unwrap_or(Path::new("")), FileAccess::Private)?;
    disk::replace_synced(path, wanted, FileAccess::Private)?;
    Ok(true)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_kept_file_is_private_and_written_once() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("new/kubeconfig");
        let content = SecretString::from("token".to_owned());
        assert!(keep_file(&path, &content).unwrap());
        assert!(!keep_file(&path, &content).unwrap());
        assert_eq!(std::fs::metadata(&path).unwrap().permissions().mode() & 0o7777, 0o600);
        std::fs::set_permissions(&path, std::fs::Permissions::from_mode(0o644)).unwrap();
        assert!(keep_file(&path, &content).unwrap());
        assert_eq!(std::fs::read_to_string(&path).unwrap(), "token");
    }
}
