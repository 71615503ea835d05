//! An Application with a site's setting values: everything that a rollback needs without the bundle.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use super::answers::Answers;
use super::fill::{KnownSettings, named};
use super::{ApplicationSpec, Service, StoreBackup};

/// The inputs that a version was installed from. Contains no secrets.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct VersionRecord {
    /// The vendor's name for the application. The name at the site may differ.
    pub product: String,
    pub application: ApplicationSpec,
    /// The values of the settings that are not secret.
    pub answers: BTreeMap<String, String>,
    /// The Secret with the values of the secret settings.
    pub secret: String,
    /// The Secret with the files that contain secret values; empty if there are none.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub secret_files: String,
    /// For each secret setting of a store, the oldest Secret with its value. A store is not restarted when another setting changes.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub store_secrets: BTreeMap<String, String>,
    /// Pods with a `user` meet the Pod Security level `restricted`.
    #[serde(default)]
    pub restricted: bool,
    /// The images that declare a numeric non-root user. Their containers meet `restricted` without a `user`.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub non_root: BTreeSet<String>,
}

impl VersionRecord {
    /// Returns the template values for the application installed as `name`.
    pub fn known(&self, name: &str) -> KnownSettings {
        let secret = self.application.settings.iter().filter(|one| one.secret).map(|one| (one.name.clone(), None));
        Answers { plain: self.answers.clone(), secret: secret.collect() }.known(name)
    }

    /// The host names that are served over HTTPS.
    pub fn secured_addresses(&self, name: &str) -> BTreeSet<String> {
        let known = self.known(name);
        let ports = self.application.wanted(&known).flat_map(|(_, one)| one.all_ports());
        let addresses = ports.map(|port| known.word(&port.address));
        addresses.filter(|address| !address.is_empty() && self.application.uses_https(&known)).collect()
    }
}

impl ApplicationSpec {
    /// Returns the services and stores that the site enables.
    pub fn wanted<'a>(&'a self, known: &'a KnownSettings) -> impl Iterator<Item = (&'a String, &'a Service)> {
        self.parts().filter(|(_, one)| known.is_wanted(&one.when))
    }

    pub fn uses_https(&self, known: &KnownSettings) -> bool {
        !self.https.is_empty() && known.is_wanted(&self.https)
    }

    /// The port of the check.
    pub fn check_port(&self) -> Option<u16> {
        let check = self.check.as_ref()?;
        check.port.or_else(|| self.services.get(&check.service)?.first_tcp_port())
    }

    /// The commands that back up stores.
    pub fn store_backups(&self) -> impl Iterator<Item = &StoreBackup> {
        self.migrate.iter().filter_map(|migrate| migrate.backup.as_ref()).chain(&self.backups)
    }

    /// The secret settings that stores use. A chart gets the whole Secret, so it may use any.
    pub fn secrets_of_stores(&self, known: &KnownSettings) -> BTreeSet<&str> {
        let stores = self.stores.values().filter(|store| known.is_wanted(&store.when));
        let texts = stores
            .flat_map(|store| store.env.values().chain(&store.run).chain(&store.args).chain(store.files.values()));
        let used: BTreeSet<&str> = texts.flat_map(|text| named(text)).collect();
        let any = self.charts.iter().any(|chart| chart.store.is_some() && known.is_wanted(&chart.when));
        let secrets = self.settings.iter().filter(|one| one.secret);
        secrets.filter(|one| any || one.change.is_some() || used.contains(&*one.name)).map(|one| &*one.name).collect()
    }
}
