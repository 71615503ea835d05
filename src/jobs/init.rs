//! `kk init os` and `kk init registry`: partial installations. A later installation skips what they have done.

use std::path::PathBuf;

use super::installation::{Installation, InstallationOptions};
use super::registry::reach::open_tunnel;
use crate::change::{Driver, Halt};
use crate::error::{JobError, Kind};
use crate::image::{RegistryAccess, RegistryClient};
use crate::install::registry::{self, Instance};
use crate::jobs::names;
use crate::plan::{self, InstallExtent};
use crate::run::Command;
use crate::say;

/// Prepares the operating systems of all hosts.
pub async fn os(driver: &Driver, options: &InstallationOptions) -> Result<(), Halt> {
    let mut installation = Installation::begin(driver, Command::InitOs, InstallExtent::Os, options).await?;
    installation.preflight()?;
    let mut plan = installation.with_inputs(plan::init_os)?;
    plan::scripts_before(&mut plan, &installation.cluster, &installation.scripts()?.pre_install);
    let question =
        say!("Prepare the operating systems of all hosts of cluster {name}?", name = installation.cluster.name);
    installation.install(driver, &mut plan, question).await.map(drop)
}

pub struct InstalledRegistry {
    pub instances: Vec<RegistryAccess>,
    pub ca: PathBuf,
    pub node_port: u16,
}

/// Installs the registry, and pushes the images if the options say so.
pub async fn registry(driver: &Driver, options: &InstallationOptions) -> Result<InstalledRegistry, Halt> {
    let mut installation = Installation::begin(driver, Command::InitRegistry, InstallExtent::Registry, options).await?;
    installation.preflight()?;
    let (mut plan, instances) = installation.with_inputs(|inputs| {
        let plan = plan::init_registry(inputs, options.push_images)?;
        Ok((plan, registry::instances(inputs.cluster, inputs.registry, inputs.keys)))
    })?;
    let (name, hosts) = (&installation.cluster.name, names(&installation.cluster.registry_hosts()));
    let question = match options.push_images {
        true => say!(
            "Install the registry of cluster {name} on {hosts}, and push the bundle's images into it?",
            name,
            hosts
        ),
        false => say!("Install the registry of cluster {name} on {hosts}?", name, hosts),
    };
    installation.install(driver, &mut plan, question).await?;
    for instance in &instances {
        refuse_silence(instance.clone(), &installation).await?;
    }
    Ok(InstalledRegistry {
        instances: instances.into_iter().map(|instance| instance.access).collect(),
        ca: installation.connected.site.kept_certificate("registry-ca").0,
        node_port: registry::port_for_nodes(&installation.cluster),
    })
}

/// The registry already listens on its host. Checks that it accepts the site's account from this machine, as a push requires.
async fn refuse_silence(instance: Instance, installation: &Installation) -> Result<(), JobError> {
    let Instance { mut access, runs_on } = instance;
    let message = format!("the registry {} runs, but cannot be used from this machine", access.host);
    let failed = || {
        JobError::new(Kind::Host, message.clone())
            .hint("check the firewalls between this machine and the registry's port, then run the same command again")
    };
    let relay = open_tunnel(&mut access, runs_on.as_ref(), &installation.connected.hosts).await;
    let _relay = relay.map_err(|source| failed().because(source))?;
    let client = RegistryClient::new(&access).map_err(|source| failed().because(source))?;
    client.login().await.map_err(|source| failed().because(source))
}
