//! The site's inputs for building steps: keys, accounts, templates.

use std::collections::BTreeMap;

use super::Site;
use super::secrets::bootstrap_token;
use crate::bundle::Inventory;
use crate::cluster::Cluster;
use crate::error::JobError;
use crate::install::certs::Keys;
use crate::install::kubernetes::running_settings::LiveCluster;
use crate::install::templates::Templates;
use crate::install::{HostFindings, Inputs, RegistryAccounts};

pub struct Materials {
    keys: Keys,
    accounts: RegistryAccounts,
    templates: Templates,
    application_registries: Vec<String>,
}

impl Site {
    /// Loads the materials with all of the site's keys, generating and storing any that are missing.
    pub fn materials(&self, cluster: &Cluster) -> Result<Materials, JobError> {
        self.materials_with(cluster, self.keys(cluster)?)
    }

    /// Loads the materials with these keys.
    pub fn materials_with(&self, cluster: &Cluster, keys: Keys) -> Result<Materials, JobError> {
        Ok(Materials {
            keys,
            accounts: self.registry_accounts(cluster)?,
            templates: self.templates()?,
            application_registries: self.application_registries()?,
        })
    }
}

impl Materials {
    /// Builds the step inputs from the cluster file, an inventory, the host findings and the live settings, and passes them to a callback.
    /// Each call uses a new bootstrap token.
    pub fn with_inputs<T>(
        &self,
        cluster: &Cluster,
        inventory: &Inventory,
        hosts: &BTreeMap<String, HostFindings>,
        live: Option<&LiveCluster>,
        make: impl FnOnce(&Inputs) -> T,
    ) -> Result<T, JobError> {
        let Self { keys, accounts: registry, templates, application_registries } = self;
        let bootstrap_token = &bootstrap_token()?;
        Ok(make(&Inputs {
            cluster,
            inventory,
            hosts,
            keys,
            registry,
            bootstrap_token,
            templates,
            live,
            application_registries,
        }))
    }
}
