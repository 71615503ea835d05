//! The registry service for nodes: a second, read-only service for the same images, on its own port, that accepts only the nodes' account.
//!
//! The distribution registry has accounts but no permissions. With a single service, anyone who could read a node's credentials could push
//! images for all nodes.

use secrecy::{ExposeSecret, SecretString};
use serde_json::json;

use super::RegistryAddress;
use super::service::{CERTIFICATES, listening};
use crate::cluster::{Cluster, Host};
use crate::digest::Digest;
use crate::host::part::{Content, File, GuardedCommand, Part};
use crate::host::quote;
use crate::install::{Inputs, InstallError, config, restart};

/// The service from which nodes pull.
pub const UNIT: &str = "registry-pull.service";
const UNIT_FILE: &str = "/etc/systemd/system/registry-pull.service";

/// Installs and starts the service. It shares its binary, certificate and images with the main registry.
pub(super) fn service(inputs: &Inputs, host: &Host) -> Result<Vec<Part>, InstallError> {
    let (account, port) = (&inputs.registry.nodes, inputs.cluster.spec.registry.pull.port);
    let unit = inputs.templates.render("registry-pull.service", json!({}))?;
    let secret = Digest::of(account.htpasswd.expose_secret().as_bytes()).hex();
    let data = &inputs.cluster.spec.registry.registry_data_dir;
    let settings =
        inputs.templates.render("registry-pull.yaml", json!({ "data": data, "port": port, "secret": secret }))?;
    let version = Digest::of(format!("{unit}{settings}{}", inputs.source("docker-registry", host)?.sha256).as_bytes());
    Ok(vec![
        Part::secret_file("/etc/registry/pull.htpasswd", account.htpasswd.clone()),
        Part::File(File {
            path: "/etc/registry/pull.yml".into(),
            content: Content::Secret(SecretString::from(settings)),
            mode: 0o600,
            owner: "root".into(),
        }),
        config::unit(UNIT_FILE, unit),
        Part::service(UNIT, version.hex()),
        restart::restart_unit(UNIT, CERTIFICATES),
        listening(port),
    ])
}

/// Makes the service use the current certificate. A registry installed by an older kk may not have this service yet.
pub fn renewed(cluster: &Cluster) -> Vec<Part> {
    let parts = [restart::restart_unit(UNIT, CERTIFICATES), listening(cluster.spec.registry.pull.port)];
    let where_installed = |part| match part {
        Part::Command(command) => Part::Command(GuardedCommand {
            check: format!("[ -e {UNIT_FILE} ] || exit 0\n{}", command.check),
            ..command
        }),
        part => part,
    };
    parts.into_iter().map(where_installed).collect()
}

/// Checks that the port responds before nodes are pointed at it: a firewall in between may allow only the other port.
pub fn answers(cluster: &Cluster) -> Option<Part> {
    let address = RegistryAddress::of(cluster).filter(RegistryAddress::is_ours)?;
    let (host, port) = (address.name.trim_matches(['[', ']']), super::port_for_nodes(cluster));
    Some(Part::wait(
        format!("Wait until port {port} of the registry answers"),
        format!("timeout 5 bash -c 'exec 3<>\"/dev/tcp/$0/$1\"' {} {port} 2>/dev/null", quote(host)),
        std::time::Duration::from_secs(30),
    ))
}
