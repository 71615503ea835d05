//! The registry that images are pushed to: given on the command line, or a cluster's own.

use std::io;
use std::path::{Path, PathBuf};

use super::target::Naming;
use crate::cluster::Cluster;
use crate::disk::{self, DocumentKind};
use crate::error::{JobError, Kind};
use crate::event::Events;
use crate::files;
use crate::image::{AllowedHost, Egress, RegistryAccess, harbor};
use crate::install::registry;
use crate::jobs::artifact::logins::Logins;
use crate::jobs::password;
use crate::oci::RegistryPath;
use crate::printable;
use crate::site::Site;

/// Where to push to.
#[derive(Clone, Debug)]
pub enum Destination {
    /// A registry by its name.
    Registry(NamedRegistry),
    /// The private registry of this cluster file.
    Cluster(PathBuf),
}

/// A registry specified by the user.
#[derive(Clone, Debug, Default)]
pub struct NamedRegistry {
    /// `host[:port][/path…]`
    pub to: String,
    pub username: Option<String>,
    /// A file that contains only the password.
    pub password_file: Option<PathBuf>,
    pub plain_http: bool,
    /// PEM of the CA that signed the registry's certificate.
    pub ca_cert: Option<PathBuf>,
    /// Skip certificate verification.
    pub insecure: bool,
    /// Other hosts that belong to the registry, such as its token server.
    pub allowed_hosts: Vec<String>,
}

impl Destination {
    /// Returns the access to the registry, one per host if a cluster runs it, and the naming scheme for its images.
    pub fn resolve(&self, flat: bool, events: &Events) -> Result<(Vec<RegistryAccess>, Naming), JobError> {
        match self {
            Self::Registry(registry) => registry.resolve(flat, events).map(|(access, naming)| (vec![access], naming)),
            Self::Cluster(path) => {
                let (cluster, all) = of_cluster(path)?;
                let registry = all.first().map(|access| access.host.clone()).unwrap_or_default();
                let settings = Some(cluster.spec.registry);
                Ok((all, Naming { registry, prefix: String::new(), flat, settings }))
            }
        }
    }

    /// Returns what each Harbor of a cluster needs before images are pushed to these paths; nothing for other registries.
    pub fn harbor<'a>(
        &self,
        places: impl Iterator<Item = &'a RegistryPath>,
    ) -> Result<Vec<(RegistryAccess, harbor::HarborSetup)>, JobError> {
        let Self::Cluster(path) = self else { return Ok(Vec::new()) };
        let cluster = files::cluster(path)?;
        let site = Site::open(&cluster)?;
        let accounts = site.registry_accounts(&cluster)?;
        if accounts.harbor.is_none() {
            return Ok(Vec::new());
        }
        let wanted = registry::harbor::wanted(&cluster, places, &accounts);
        let each = registry::administered(&cluster, &accounts, &site.keys(&cluster)?).into_iter();
        Ok(each.map(|instance| (instance.access, wanted.clone())).collect())
    }
}

impl NamedRegistry {
    /// Returns the access to the registry and the naming scheme for its images. Makes no requests.
    pub(in crate::jobs) fn resolve(&self, flat: bool, events: &Events) -> Result<(RegistryAccess, Naming), JobError> {
        let (host, prefix) = self.to.split_once('/').unwrap_or((&self.to, ""));
        let prefix = prefix.trim_matches('/');
        // The text may contain a password, so the error does not repeat it.
        if self.to.contains('@') {
            return Err(JobError::new(
                Kind::Usage,
                "a registry address must not contain credentials or a digest: it has an @",
            )
            .hint("--username and --password-file log in; so does docker login"));
        }
        if self.to.contains("://") || host.is_empty() {
            return Err(JobError::new(Kind::Usage, format!("{} is not a registry", printable::address(&self.to)))
                .hint("write HOST[:PORT][/PATH], without a scheme; --plain-http uses HTTP"));
        }
        let password = self.password_file.as_deref().map(password::of_account).transpose()?;
        let (username, password) = match &self.username {
            Some(username) => (Some(username.clone()), password),
            None => Logins::read(events).of(host).unzip(),
        };
        let access = RegistryAccess {
            host: host.to_owned(),
            plain_http: self.plain_http,
            skip_tls_verify: self.insecure,
            ca_pem: self.ca_cert.as_deref().map(certificates).transpose()?,
            username,
            password,
            egress: Egress::Inside {
                allowed: self.allowed_hosts.iter().map(AllowedHost::named).collect(),
                setting: "with --allow-host".into(),
            },
            ..RegistryAccess::default()
        };
        let naming = Naming { registry: host.to_owned(), prefix: prefix.to_owned(), flat, settings: None };
        Ok((access, naming))
    }
}

/// Returns the registry of a cluster file, with the site's own account and CA.
fn of_cluster(path: &Path) -> Result<(Cluster, Vec<RegistryAccess>), JobError> {
    let cluster = files::cluster(path)?;
    let site = Site::open(&cluster)?;
    let all = registry::instances(&cluster, &site.registry_accounts(&cluster)?, &site.keys(&cluster)?);
    if all.is_empty() {
        return Err(JobError::new(Kind::File, format!("{} names no registry", path.display()))
            .hint("name one in spec.registry.privateRegistry, or push with --to"));
    }
    Ok((cluster, all.into_iter().map(|instance| instance.access).collect()))
}

fn certificates(path: &Path) -> Result<String, JobError> {
    disk::read_text(path, DocumentKind::Certificates).map_err(unreadable(path))
}

fn unreadable(path: &Path) -> impl Fn(io::Error) -> JobError {
    move |source| JobError::new(Kind::File, format!("cannot read {}", path.display())).because(source)
}
