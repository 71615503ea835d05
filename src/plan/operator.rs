//! What the machine does where `kk` runs: work in registries, and files beside the cluster file.

use std::path::PathBuf;

use secrecy::SecretString;

use crate::image::harbor;
use crate::image::registry::RegistryAccess;
use crate::image::remove::UnneededImages;
use crate::install::registry::PlacedImage;
use crate::probe::ClusterProbe;

/// What the operator's machine does itself.
#[derive(Clone, Debug)]
pub enum OperatorWork {
    /// Copies images from the bundle to the registry; what is there is skipped.
    PushImages(Box<PushImages>),
    /// Other work in a registry, which needs no bundle.
    ManageRegistry(Box<ManageRegistry>),
    /// Keeps a file beside the cluster file, such as the kubeconfig; mode 0600.
    KeepFile { path: PathBuf, content: SecretString },
    /// One action of a change of an application.
    Application(ApplicationAction),
    /// Proves that the cluster works for pods. It leaves nothing behind.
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
    /// False where the whole plan only checks.
    pub changes: bool,
}

/// Images that must be in the registry.
#[derive(Clone, Debug)]
pub struct PushImages {
    pub registry: RegistryAccess,
    /// The host of the site that the registry runs on, and its port; `None` where the registry is somebody else's.
    pub runs_on: Option<(String, u16)>,
    pub images: Vec<PlacedImage>,
    /// Ask for each blob, also of images whose manifests are there; see [`crate::image::Pusher::asking_for`].
    pub every_blob: bool,
}

/// A task in one registry.
#[derive(Clone, Debug)]
pub struct ManageRegistry {
    /// With an account that may do it.
    pub registry: RegistryAccess,
    /// As in [`PushImages`].
    pub runs_on: Option<(String, u16)>,
    pub task: RegistryTask,
}

/// What is to be done in a registry.
#[derive(Clone, Debug)]
pub enum RegistryTask {
    /// Makes the projects and accounts that a Harbor must have before images come.
    PrepareHarbor(harbor::HarborSetup),
    /// Lets a Harbor send on what it gets to the Harbor of another host.
    ReplicateHarbor(harbor::Peer),
    /// Removes images; their bytes stay until garbage is collected.
    RemoveImages(Vec<UnneededImages>),
    /// Lets a Harbor free the space of what nothing names any more.
    CollectHarborGarbage,
}

impl RegistryTask {
    /// Name in a journal, and for people.
    pub fn names(&self) -> (&'static str, &'static str) {
        match self {
            Self::PrepareHarbor(_) => ("prepare-harbor", "Create projects and accounts in Harbor"),
            Self::ReplicateHarbor(_) => ("replicate-harbor", "Set up replication to the other Harbor"),
            Self::RemoveImages(_) => ("remove-images", "Remove images"),
            Self::CollectHarborGarbage => ("collect-garbage", "Run Harbor's garbage collection"),
        }
    }

    /// What it brings about, in a line for each thing.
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
