//! The distribution registry as a systemd service with TLS and a password. Nodes pull from a separate service, [`pull`].

use std::time::Duration;

use secrecy::{ExposeSecret, SecretString};
use serde_json::json;

use super::service::{CERTIFICATES, listening, pair};
use super::{RegistryAddress, certificate, pull};
use crate::cluster::{Cluster, Host};
use crate::digest::Digest;
use crate::host::Step;
use crate::host::part::{Archive, Content, Directory, File, Part};
use crate::install::certs::on_hosts::{CertificatePath, CertificateUser};
use crate::install::certs::{CertificateName, Keys};
use crate::install::concern::{Concern, ConcernHosts, FilledBy, FilledFolder, Leftovers, NOTHING, Port};
use crate::install::fields::{MOUNT, MadeWith, fixed};
use crate::install::folders::{self, ProgramFolder};
use crate::install::templates::embedded;
use crate::install::{Inputs, InstallError, config, restart};

/// The directory for the registry's blobs.
pub const DATA: ProgramFolder = ProgramFolder {
    name: "registry",
    field: "spec.registry.registryDataDir",
    path: |cluster| &cluster.spec.registry.registry_data_dir,
    settings: "/etc/registry/config.yml",
    names: "docker scheduler-state.json",
};

pub const DISTRIBUTION: Concern = Concern {
    name: "registry/distribution",
    scope: ConcernHosts::Registry,
    refuses: certificate::refuses,
    fields: &[fixed(
        DATA.field,
        ("the new directory would not have its images", MOUNT),
        MadeWith::Settings,
        |cluster, _| (DATA.path)(cluster).to_owned(),
    )],
    components: &["docker-registry"],
    ports: |cluster, _| {
        let own = RegistryAddress::of(cluster).map(|address| Port::new(address.port, "the registry", "registry"));
        let pull = Port::new(cluster.spec.registry.pull.port, "nodes that pull from the registry", "registry");
        own.into_iter().chain([pull]).collect()
    },
    room: |cluster| vec![FilledFolder { folder: (DATA.path)(cluster).into(), with: FilledBy::AllImages }],
    data: Some(&DATA),
    install: |inputs, host| install(inputs, host).map(Some),
    services: &["registry", "registry-pull"],
    support: |cluster, _| {
        let data = crate::host::quote((DATA.path)(cluster));
        let asked = format!("cat /etc/registry/config.yml /etc/registry/pull.yml; ls -l /etc/registry; du -sh {data}");
        vec![("registry.txt", asked)]
    },
    leaves: Leftovers {
        paths: &[
            "/etc/registry",
            "/etc/systemd/system/registry.service",
            "/etc/systemd/system/registry-pull.service",
            "/usr/local/bin/registry",
        ],
        ..Leftovers::NOTHING
    },
    certificates: &[CertificatePath::of(
        CertificateName::Registry,
        "/etc/registry/ssl/registry.crt",
        CertificateUser::Unit("registry.service"),
    )],
    templates: embedded!["registry.service", "registry.yaml", "registry-pull.service", "registry-pull.yaml"],
    ..NOTHING
};

/// Installs and starts the distribution registry.
fn install(inputs: &Inputs, host: &Host) -> Result<Step, InstallError> {
    let component = inputs.component("docker-registry", host)?;
    let data = (DATA.path)(inputs.cluster);
    let port = RegistryAddress::of(inputs.cluster).map_or(super::HTTPS, |address| address.port);
    let unit = inputs.templates.render("registry.service", json!({}))?;
    // Signs upload sessions; any stable, unguessable string will do.
    let secret = Digest::of(inputs.registry.operator.htpasswd.expose_secret().as_bytes()).hex();
    let settings = inputs.templates.render("registry.yaml", json!({ "data": data, "port": port, "secret": secret }))?;
    let version = Digest::of(format!("{unit}{settings}{}", inputs.source("docker-registry", host)?.sha256).as_bytes());
    let private = |path: &str| Part::Directory(Directory { path: path.into(), mode: 0o700, owner: "root".into() });
    let mut parts = vec![
        Part::Archive(Archive {
            name: "registry".into(),
            source: inputs.source("docker-registry", host)?,
            directory: "/usr/local/bin".into(),
            strip: 0,
            members: vec!["registry".into()],
        }),
        private("/etc/registry"),
        private("/etc/registry/ssl"),
    ];
    parts.extend(pair(inputs.keys)?);
    parts.extend([
        Part::secret_file("/etc/registry/htpasswd", inputs.registry.operator.htpasswd.clone()),
        Part::File(File {
            path: "/etc/registry/config.yml".into(),
            content: Content::Secret(SecretString::from(settings)),
            mode: 0o600,
            owner: "root".into(),
        }),
        Part::directory(data),
        folders::marked(inputs.cluster, &DATA),
        config::unit("/etc/systemd/system/registry.service", unit),
        Part::service("registry.service", version.hex()),
        restart::restart_unit("registry.service", CERTIFICATES),
        listening(port),
    ]);
    parts.extend(pull::service(inputs, host)?);
    Ok(Step::new("registry/install", format!("Install the registry {}", component.version), parts))
}

/// Garbage-collects unreferenced blobs. Nodes keep pulling from their own service; pushes have to wait.
pub(super) fn collected(cluster: &Cluster) -> Step {
    const GARBAGE: &str = include_str!("garbage.sh");
    let port = RegistryAddress::of(cluster).map_or(super::HTTPS, |address| address.port);
    let script = |call: &str| format!("{GARBAGE}{call}");
    let parts = vec![
        Part::command("Free the space of deleted images", script("kk_is_clean"), script("kk_clean"))
            .within(Duration::from_secs(12 * 3600)),
        // After an interrupted run, the registry is still stopped.
        Part::command(
            "Start the registry again",
            "systemctl is-active --quiet registry.service",
            "systemctl start registry.service",
        ),
        listening(port),
    ];
    Step::new("registry/garbage", "Free the space of deleted images", parts)
}

/// Makes the registry use its new certificate.
pub(super) fn renewed(cluster: &Cluster, keys: &Keys) -> Result<Vec<Part>, InstallError> {
    let port = RegistryAddress::of(cluster).map_or(super::HTTPS, |address| address.port);
    let mut parts = pair(keys)?;
    parts.extend([restart::restart_unit("registry.service", CERTIFICATES), listening(port)]);
    parts.extend(pull::renewed(cluster));
    Ok(parts)
}
