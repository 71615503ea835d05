//! One site: the directory next to the cluster file with its keys, known hosts and journal, and the sessions to its hosts.

mod applications;
mod backup_key;
mod connect;
mod deliveries;
pub(crate) mod drift;
pub(crate) mod facts;
mod identity;
mod installed;
pub(crate) mod leases;
pub(crate) mod live;
mod lock;
mod materials;
mod secrets;
pub(crate) mod skipped_hosts;
pub(crate) mod store;
pub(crate) mod summary;
pub(crate) mod supplied_certificates;
mod trust;

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

pub use backup_key::read_backup_keys;
pub use connect::Connected;
pub use connect::{ConfigFile, ConnectOptions, Hosts, reason};
pub use deliveries::{Delivery, PUBLIC_KEY as RECEIPT_KEY};
pub use lock::lock_store;
pub use secrets::password;
pub use skipped_hosts::FailedHosts;
pub use trust::TrustRecord;

use crate::cluster::Cluster;
use crate::disk::{self, DocumentKind};
use crate::error::{JobError, Kind};
use crate::install::RegistryAccounts;
use crate::install::certs::{Adopted, CertError, KeyStore, Keys, Pair, Renew, Rotation};
use crate::install::concerns;
use crate::install::monitoring::{MESSAGE, MonitoringPages};
use crate::install::templates::Templates;

/// The store's subdirectory in the site directory.
const STORE: &str = "store";

/// What happens to keys that are generated for a plan.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NewKeys {
    /// They are stored in the site directory before any host gets them.
    Keep,
    /// They are discarded, because the plan is only shown.
    Forget,
}

/// The directory of one site: `.kk/<cluster>/` next to the cluster file. Everything in it is private to the operator.
pub struct Site {
    folder: PathBuf,
}

impl Site {
    /// Opens the site directory, creating it if needed.
    pub fn open(cluster: &Cluster) -> Result<Self, JobError> {
        let site = Self { folder: Self::folder_of(cluster)? };
        // Handle each level in turn, because the owner of a directory can put anything into it.
        let around = site.folder.parent().map(Path::to_owned);
        for folder in around.into_iter().chain([site.folder.clone(), site.keys_folder(), site.journal()]) {
            store::private_folder(&folder).map_err(|source| {
                JobError::internal(format!("cannot make the directory {}", folder.display()), source)
            })?;
        }
        Ok(site)
    }

    /// Opens the directory of a site from which a cluster was installed.
    ///
    /// Fails if the site has no CAs, because a command for an existing cluster must not generate new ones.
    pub fn of_cluster(cluster: &Cluster) -> Result<Self, JobError> {
        let folder = Self::folder_of(cluster)?;
        let mut needed = vec!["sa.key".to_owned()];
        for authority in ["kubernetes-ca", "front-proxy-ca", "etcd-ca", "registry-ca"] {
            needed.extend([format!("{authority}.key"), format!("{authority}.crt")]);
        }
        needed.retain(|name| !folder.join("pki").join(name).is_file());
        if needed.is_empty() {
            return Self::open(cluster);
        }
        let message = format!("the keys of cluster {} are not in {}", cluster.name, folder.join("pki").display());
        let missing = format!("missing: {}", needed.join(", "));
        Err(JobError::new(Kind::File, message).details([missing]).hint(
            "run it on the machine that the cluster was installed from, or copy its .kk directory beside this cluster \
             file",
        ))
    }

    /// Returns the site whose store is this directory, if any.
    pub fn of_store(root: &Path) -> Option<Self> {
        let root = root.canonicalize().ok()?;
        let folder = root.parent().filter(|_| root.ends_with(STORE))?;
        // Any other parent of a directory with this name has neither of these.
        let is_site = folder.join("journal").is_dir() && folder.join("pki").is_dir();
        is_site.then(|| Self { folder: folder.to_owned() })
    }

    /// Returns this cluster's site if its directory exists. Creates nothing.
    pub fn if_there(cluster: &Cluster) -> Result<Option<Self>, JobError> {
        let folder = Self::folder_of(cluster)?;
        Ok(folder.is_dir().then_some(Self { folder }))
    }

    /// Returns the path of this cluster's site directory, which may not exist yet.
    fn folder_of(cluster: &Cluster) -> Result<PathBuf, JobError> {
        let beside = cluster.path.parent().filter(|path| !path.as_os_str().is_empty()).unwrap_or(Path::new("."));
        let beside = beside.canonicalize().map_err(|source| {
            JobError::internal(format!("cannot find the directory of {}", cluster.path.display()), source)
        })?;
        Ok(beside.join(".kk").join(&cluster.name))
    }

    /// `.kk/<cluster>/`
    pub fn folder(&self) -> &Path {
        &self.folder
    }

    /// Returns the directory with one journal file per run.
    pub fn journal(&self) -> PathBuf {
        self.folder.join("journal")
    }

    /// Returns the path of a cluster's journal directory, without creating it.
    pub fn journal_of(cluster: &Cluster) -> Result<PathBuf, JobError> {
        Ok(Self::folder_of(cluster)?.join("journal"))
    }

    /// Returns the file of hosts that were trusted on first use.
    pub fn known_hosts(&self) -> PathBuf {
        self.folder.join("known_hosts")
    }

    /// The kubeconfig for the operator.
    pub fn kubeconfig(&self) -> PathBuf {
        self.folder.join("kubeconfig")
    }

    /// Returns the path of a cluster's bundle store, without creating it.
    pub fn bundle_store_of(cluster: &Cluster) -> Result<PathBuf, JobError> {
        Ok(Self::folder_of(cluster)?.join(STORE))
    }

    /// Returns the store of delivered content, addressed by digest.
    pub fn bundle_store(&self) -> PathBuf {
        self.folder.join(STORE)
    }

    /// Removes the operator's kubeconfig after its cluster was deleted.
    pub fn forget_kubeconfig(&self) -> Result<(), JobError> {
        let path = self.kubeconfig();
        match std::fs::remove_file(&path) {
            Err(source) if source.kind() != std::io::ErrorKind::NotFound => {
                Err(JobError::internal(format!("cannot remove {}", path.display()), source))
            }
            _ => Ok(()),
        }
    }

    /// kubectl and Helm for a cluster that `kk` did not install.
    pub fn programs(&self) -> PathBuf {
        self.folder.join("programs")
    }

    /// Returns the directory with Helm's files and the release sources, for a cluster that `kk` did not install.
    pub fn helm_folder(&self) -> Result<PathBuf, JobError> {
        let folder = self.folder.join("applications");
        store::private_folder(&folder)
            .map_err(|source| JobError::internal(format!("cannot make the directory {}", folder.display()), source))?;
        Ok(folder)
    }

    /// Snapshots of etcd that were fetched.
    pub fn etcd_backups(&self) -> PathBuf {
        self.folder.join("etcd-backups")
    }

    fn keys_folder(&self) -> PathBuf {
        self.folder.join("pki")
    }

    /// Returns all keys of the site, generating and storing any that are missing.
    pub fn keys(&self, cluster: &Cluster) -> Result<Keys, JobError> {
        self.renewed_keys(cluster, &Renew::default(), NewKeys::Keep)
    }

    /// Stores the CAs of a cluster that `kk` did not install as the site's own.
    pub fn adopt(&self, authorities: Adopted) -> Result<(), JobError> {
        authorities.keep(&store::SecretFolder(self.keys_folder())).map_err(|source| {
            JobError::new(Kind::Preflight, "the cluster's CAs cannot be adopted; no host was changed")
                .because(source)
                .hint("a site has one cluster: use a separate directory for each")
        })
    }

    /// Returns all keys of the site, recreating those that `renew` names.
    pub fn renewed_keys(&self, cluster: &Cluster, renew: &Renew, new: NewKeys) -> Result<Keys, JobError> {
        self.prepared_keys(cluster, new, |store| Keys::renewed(cluster, store, renew))
    }

    fn prepared_keys(
        &self,
        cluster: &Cluster,
        new: NewKeys,
        prepare: impl Fn(&dyn KeyStore) -> Result<Keys, CertError>,
    ) -> Result<Keys, JobError> {
        let folder = store::SecretFolder(self.keys_folder());
        let keys = match new {
            NewKeys::Keep => prepare(&folder),
            NewKeys::Forget => prepare(&store::FolderDraft::over(folder)),
        };
        let mut keys = keys.map_err(no_keys)?;
        supplied_certificates::add(&mut keys, cluster)?;
        Ok(keys)
    }

    /// Returns the CA rotation in progress, if any.
    pub fn rotation(&self) -> Result<Option<Rotation>, JobError> {
        Rotation::load(&store::SecretFolder(self.keys_folder())).map_err(no_keys)
    }

    /// Returns all keys of the site for the current pass of a rotation.
    pub fn rotated_keys(&self, cluster: &Cluster, rotation: &Rotation, new: NewKeys) -> Result<Keys, JobError> {
        self.prepared_keys(cluster, new, |store| {
            rotation.keep(store)?;
            Keys::prepare(cluster, store)
        })
    }

    /// Removes the leftovers of an earlier rotation before a new one starts.
    pub fn clear_rotation(&self, rotation: &Rotation) -> Result<(), JobError> {
        rotation.clear(&store::SecretFolder(self.keys_folder())).map_err(no_keys)
    }

    /// Abandons the rotation in progress, because its hosts are bare.
    pub fn abandon_rotation(&self) -> Result<(), JobError> {
        match self.rotation()? {
            Some(rotation) => rotation.abandon(&store::SecretFolder(self.keys_folder())).map_err(no_keys),
            None => Ok(()),
        }
    }

    /// Ends a rotation after all hosts have completed its last pass.
    pub fn end_rotation(&self, rotation: &Rotation) -> Result<(), JobError> {
        rotation.end(&store::SecretFolder(self.keys_folder())).map_err(no_keys)
    }

    /// Returns the Kubernetes CA and the operator's own key pair, which is renewed if it expires within a week.
    pub fn operators_keys(&self) -> Result<(Pair, Pair), JobError> {
        Keys::operators(&store::SecretFolder(self.keys_folder()))
            .map_err(|source| JobError::new(Kind::Internal, "cannot prepare the operator's keys").because(source))
    }

    /// Returns the stored certificate with this name, such as `etcd-ca`, and its path.
    pub fn kept_certificate(&self, name: &str) -> (PathBuf, std::io::Result<String>) {
        let path = self.keys_folder().join(format!("{name}.crt"));
        let text = disk::read_text(&path, DocumentKind::Certificates);
        (path, text)
    }

    /// Returns the registry's accounts: from the cluster file, or generated once and stored.
    pub fn registry_accounts(&self, cluster: &Cluster) -> Result<RegistryAccounts, JobError> {
        secrets::registry_accounts(cluster, &store::SecretFolder(self.keys_folder()))
    }

    /// Returns the accounts and the certificate of the monitoring UI.
    pub fn pages(&self, cluster: &Cluster) -> Result<MonitoringPages, JobError> {
        let store = store::SecretFolder(self.keys_folder());
        let [admin, viewer] = secrets::pages(&store)?;
        let message = self.templates()?.source(MESSAGE).unwrap_or_default();
        Ok(MonitoringPages { admin, viewer, pair: Keys::pages(cluster, &store).map_err(no_keys)?, message })
    }

    /// The certificate for these addresses of an application.
    pub fn application_certificate(
        &self,
        application: &str,
        names: Vec<String>,
        new: NewKeys,
    ) -> Result<Pair, JobError> {
        let directory = store::SecretFolder(self.keys_folder());
        let pair = match new {
            NewKeys::Keep => Keys::application(&directory, application, names),
            NewKeys::Forget => Keys::application(&store::FolderDraft::over(directory), application, names),
        };
        pair.map_err(no_keys)
    }

    /// Returns the path of the password file for the monitoring UI's `admin` account.
    pub fn monitoring_password(&self) -> PathBuf {
        self.keys_folder().join("monitoring.password")
    }

    /// The templates: built in, or replaced by files in `.kk/<cluster>/templates/`.
    pub fn templates(&self) -> Result<Templates, JobError> {
        let mut overrides = BTreeMap::new();
        for (name, _) in concerns::built_in_templates() {
            let path = self.folder.join("templates").join(name);
            match disk::read_text(&path, DocumentKind::Template) {
                Ok(text) => {
                    overrides.insert((*name).to_owned(), text);
                }
                Err(error) if error.kind() == std::io::ErrorKind::NotFound => {}
                Err(source) => {
                    let message = format!("cannot read the template {}", path.display());
                    return Err(JobError::new(Kind::File, message).because(source));
                }
            }
        }
        concerns::templates(&overrides)
            .map_err(|source| JobError::new(Kind::File, "a template of the site is invalid").because(source))
    }
}

fn no_keys(source: CertError) -> JobError {
    JobError::new(Kind::Internal, "cannot prepare the site's keys").because(source)
}
