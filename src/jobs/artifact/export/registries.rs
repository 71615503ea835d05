//! The source registries of images: one client per host, with the user's credentials for it.

use std::collections::BTreeMap;
use std::path::Path;
use std::sync::Mutex;

use crate::cluster::RegistryAuth;
use crate::error::{JobError, Kind};
use crate::event::Events;
use crate::fetch::mirror::MirrorRules;
use crate::files::registry_tls;
use crate::image::tls::RegistryTls;
use crate::image::{AllowedHost, Egress, RegistryAccess, RegistryClient, RegistryError};
use crate::jobs::artifact::logins::Logins;
use crate::manifest::ManifestFile;
use crate::oci::Reference;

/// The registries of one export.
pub(super) struct Registries {
    mirrors: MirrorRules,
    /// By host: `auths` of the manifest.
    own: BTreeMap<String, RegistryAccess>,
    /// Credentials stored by other tools.
    logins: Logins,
    clients: Mutex<BTreeMap<String, RegistryClient>>,
}

impl Registries {
    pub fn new(
        manifest: &ManifestFile,
        folder: &Path,
        mirrors: MirrorRules,
        events: &Events,
    ) -> Result<Self, JobError> {
        let mut mistakes = Vec::new();
        let mut own = BTreeMap::new();
        for (host, auth) in &manifest.spec.registry.auths {
            match access(host, auth, folder) {
                Ok(access) => {
                    own.insert(host.clone(), access);
                }
                Err(mistake) => mistakes.push(format!("registry.auths of {host}: {mistake}")),
            }
        }
        if !mistakes.is_empty() {
            return Err(JobError::new(Kind::File, "the manifest's registries cannot be used").details(mistakes));
        }
        Ok(Self { mirrors, own, logins: Logins::read(events), clients: Mutex::default() })
    }

    /// Returns the client and repository for an image, using its mirror if it has one.
    pub fn client(&self, reference: &Reference) -> Result<(RegistryClient, String), RegistryError> {
        let (host, plain_http, repository) = match self.mirrors.image(reference.host(), reference.repository()) {
            Some(mirror) => (mirror.host, mirror.plain_http, mirror.repository),
            None => (reference.host().to_owned(), false, reference.repository().to_owned()),
        };
        let mut clients = self.clients.lock().unwrap_or_else(|poisoned| poisoned.into_inner());
        if let Some(client) = clients.get(&host) {
            return Ok((client.clone(), repository));
        }
        let mut access = self.own.get(&host).cloned().unwrap_or_default();
        if access.username.is_none()
            && let Some((username, password)) = self.logins.of(&host)
        {
            (access.username, access.password) = (Some(username), Some(password));
        }
        access.host = host.clone();
        access.plain_http |= plain_http;
        access.egress = Egress::Connected { trusted: access.egress.hosts().to_vec() };
        let client = RegistryClient::new(&access)?;
        clients.insert(host, client.clone());
        Ok((client, repository))
    }
}

fn access(host: &str, auth: &RegistryAuth, folder: &Path) -> Result<RegistryAccess, String> {
    let RegistryTls { ca_pem, identity } = registry_tls::read(auth, folder)?;
    Ok(RegistryAccess {
        host: host.to_owned(),
        plain_http: auth.plain_http,
        skip_tls_verify: auth.skip_tls_verify,
        ca_pem,
        identity,
        username: Some(auth.username.clone()).filter(|name| !name.is_empty()),
        password: auth.password.clone(),
        egress: Egress::Connected { trusted: auth.allowed_hosts.iter().map(AllowedHost::named).collect() },
        ..RegistryAccess::default()
    })
}
