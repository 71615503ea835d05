//! A virtual IP in front of the registry's hosts, for clients that know only its name. Nodes use each host's own address.
//!
//! keepalived comes from the operating system, because registry hosts may have no container runtime.

use std::time::Duration;

use serde_json::json;

use super::address::{HTTPS, RegistryAddress};
use crate::cluster::{Cluster, Host};
use crate::digest::Digest;
use crate::host::Step;
use crate::host::part::{Absent, Part, Unit};
use crate::install::concern::{Concern, ConcernHosts, Leftovers, NOTHING};
use crate::install::templates::embedded;
use crate::install::vrrp::{self, VirtualAddress};
use crate::install::{Inputs, InstallError, config, docker};

const FOLDER: &str = "/etc/registry-address";
const UNIT: &str = "registry-address.service";
const UNIT_FILE: &str = "/etc/systemd/system/registry-address.service";

pub const VIRTUAL_ADDRESS: Concern = Concern {
    name: "registry/address",
    scope: ConcernHosts::Registry,
    commands: &[("keepalived", "keepalived", "keepalived")],
    install: |inputs, host| install(inputs, host).map(Some),
    services: &["registry-address"],
    leaves: Leftovers { paths: &[FOLDER, UNIT_FILE], ..Leftovers::NOTHING },
    templates: embedded!["registry-address.service", "registry-address-check.sh"],
    ..NOTHING
};

/// Returns the concern if the cluster file specifies a virtual IP for the registry.
pub fn of(cluster: &Cluster) -> Option<&'static Concern> {
    let is_wanted = !cluster.spec.registry.virtual_address.is_empty() && !cluster.registry_hosts().is_empty();
    is_wanted.then_some(&VIRTUAL_ADDRESS)
}

fn install(inputs: &Inputs, host: &Host) -> Result<Step, InstallError> {
    let (cluster, templates) = (inputs.cluster, inputs.templates);
    let address = VirtualAddress {
        address: &cluster.spec.registry.virtual_address,
        of: "registry",
        name: "registry",
        folder: FOLDER,
        hosts: cluster.registry_hosts(),
    };
    // Check the port used by clients that connect by name. The port for nodes may respond while this one does not.
    let port = RegistryAddress::of(cluster).map_or(HTTPS, |address| address.port);
    let values = json!({
        "port": port, "harbor": cluster.spec.registry.kind.is_harbor(), "path": docker::PATH,
    });
    let files = [
        ("interface.conf", vrrp::interface(inputs.interface(host)?)),
        (vrrp::SETTINGS, address.settings(templates, host)?),
        ("check.sh", templates.render("registry-address-check.sh", values)?),
    ];
    let unit = templates.render("registry-address.service", json!({ "folder": FOLDER }))?;
    let all: String = files.iter().map(|(_, text)| text.as_str()).chain([unit.as_str()]).collect();
    let mut parts = vec![Part::directory(FOLDER)];
    parts.extend(files.into_iter().map(|(name, text)| match name.ends_with(".sh") {
        true => Part::script(format!("{FOLDER}/{name}"), text),
        false => Part::file(format!("{FOLDER}/{name}"), text),
    }));
    parts.extend([config::unit(UNIT_FILE, unit), Part::service(UNIT, Digest::of(all.as_bytes()).hex())]);
    Ok(Step::new("registry/address", "Install keepalived for the registry", parts))
}

/// Removes keepalived from a host whose registry no longer has a virtual IP.
pub fn gone() -> Step {
    let stopped = Unit {
        name: UNIT.into(),
        enabled: false,
        running: false,
        version: String::new(),
        timeout: Duration::from_secs(60),
    };
    let files = [UNIT_FILE, FOLDER].map(|path| Part::Absent(Absent { path: path.into() }));
    let parts = std::iter::once(Part::Unit(stopped)).chain(files).collect();
    Step::new("registry/address-gone", "Remove keepalived of the registry", parts)
}
