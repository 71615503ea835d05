//! Work on the machine that runs `kk`: registry tasks, and files next to the cluster file.

use std::path::PathBuf;

use secrecy::SecretString;

use crate::image::harbor;
use crate::image::registry::RegistryAccess;
use crate::image::remove::UnneededImages;
use crate::install::registry::PlacedImage;
use crate::probe::ClusterProbe;

/// Work that runs on the operator's machine.
#[derive(Clone, Debug)]
pub enum OperatorWork {
    /// Copies images from the bundle to the registry, skipping those that exist.
    PushImages(Box<PushImages>),
    /// Other work in a registry, which needs no bundle.
    ManageRegistry(Box<ManageRegistry>),
    /// Writes a file next to the cluster file, such as the kubeconfig, with mode 0600.
    KeepFile { path: PathBuf, content: SecretString },
    /// One action of a change of an application.
    Application(ApplicationAction),
    /// Verifies that the cluster works for pods. Leaves nothing behind.
    Probe(ClusterProbe),
}

/// An action of a [`crate::ledger::Plan`], as it is shown and approved.
#[derive(Clone, Debug)]
pub struct ApplicationAction {
    /// Its position in that plan.
    pub index: usize,
    pub id: String,
    pub title: String,
    /// What it acts on, including digests: a saved plan is compared by this too.
    pub subject: String,
    /// False if the whole plan only checks.
    pub changes: bool,
}

/// Images that must be in the registry.
#[derive(Clone, Debug)]
pub struct PushImages {
    pub registry: RegistryAccess,
    /// The site host that runs the registry, and its port; `None` for an external registry.
    pub runs_on: Option<(String, u16)>,
    pub images: Vec<PlacedImage>,
    /// Check every blob, even of images whose manifests exist; see [`crate::image::Pusher::asking_for`].
    pub every_blob: bool,
}

/// A task in one registry.
#[derive(Clone, Debug)]
pub struct ManageRegistry {
    /// Includes an account with permission for the task.
    pub registry: RegistryAccess,
    /// As in [`PushImages`].
    pub runs_on: Option<(String, u16)>,
    pub task: RegistryTask,
}

#[derive(Clone, Debug)]
pub enum RegistryTask {
    /// Creates the projects and accounts that a Harbor needs before images are pushed.
    PrepareHarbor(harbor::HarborSetup),
    /// Sets up replication from a Harbor to the Harbor on another host.
    ReplicateHarbor(harbor::Peer),
    /// Removes images. Their blobs stay until garbage collection.
    RemoveImages(Vec<UnneededImages>),
    /// Runs Harbor's garbage collection, which frees unreferenced blobs.
    CollectHarborGarbage,
}

impl RegistryTask {
    /// Returns the journal name and the human-readable title.
    pub fn names(&self) -> (&'static str, &'static str) {
        match self {
            Self::PrepareHarbor(_) => ("prepare-harbor", "Create projects and accounts in Harbor"),
            Self::ReplicateHarbor(_) => ("replicate-harbor", "Set up replication to the other Harbor"),
            Self::RemoveImages(_) => ("remove-images", "Remove images"),
            Self::CollectHarborGarbage => ("collect-garbage", "Run Harbor's garbage collection"),
        }
    }

    /// Describes the task's effects, one per line.
    pub fn parts(&self) -> Vec<String> {
        match self {
            Self::PrepareHarbor(wanted) => {
                let projects = wanted.projects.keys().map(|name| format!("project {name}"));
                projects.chain(wanted.robots.iter().map(|robot| format!("account {}", robot.login))).collect()
            }
            Self::ReplicateHarbor(peer) => vec![format!("every push is also sent to {}", peer.host)],
            Self::RemoveImages(images) => images.iter().flat_map(|one| one.names.iter().cloned()).collect(),
            Self::CollectHarborGarbage => Vec::new(),
        }
    }
}
