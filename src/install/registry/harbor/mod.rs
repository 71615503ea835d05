//! Harbor, run with Docker Compose. `kk` uses only the images from Harbor's offline installer.
//!
//! Nodes pull, and the operator pushes, with robot accounts ([`accounts`]); the administrator's password stays on the operator's machine
//! and the registry's host.

mod accounts;
mod peers;
mod settings;
#[cfg(test)]
mod tests;
mod trivy;

use std::collections::BTreeSet;
use std::time::Duration;

use secrecy::{ExposeSecret, SecretString};
use serde_json::json;

use super::service::listening;
use super::{RegistryAddress, certificate};
use crate::cluster::{Cluster, Host, PULL_PORT, RegistryKind};
use crate::digest::Digest;
use crate::host::part::{Archive, Content, Directory, File, Part};
use crate::host::{Step, quote};
use crate::install::certs::on_hosts::{CertificatePath, CertificateUser};
use crate::install::certs::{CertificateName, Keys};
use crate::install::concern::{Concern, ConcernHosts, FilledBy, FilledFolder, Leftovers, NOTHING, Port};
use crate::install::docker;
use crate::install::fields::{MOUNT, MadeWith, fixed, followed};
use crate::install::folders::{self, ProgramFolder};
use crate::install::templates::embedded;
use crate::install::unsupported::Refusals;
use crate::install::{Inputs, InstallError, config};
use crate::yaml::YamlPath;

pub use accounts::{ADMIN, ADMIN_FILE, NODES, OPERATOR, check_projects, fits as password_fits, wanted};
pub use peers::{peers, share_data};
pub use trivy::{JAVA, lacks_java};

/// The directory of the Compose project, the same as in KubeKey.
const HOME: &str = "/opt/harbor";
const UNIT: &str = "harbor.service";
/// The CA of the storage service, in a directory that `prepare` can read.
const S3_CA: &str = "/opt/harbor/ssl/storage-ca.crt";
const SCRIPT: &str = concat!(include_str!("host.sh"), include_str!("upgrade.sh"));

/// The characters that are safe in values that `prepare` writes unquoted into files of several formats.
const PLAIN: fn(char) -> bool = |letter| letter.is_ascii_alphanumeric() || "/._-".contains(letter);

/// The directory for Harbor's images, database and keys.
pub const DATA: ProgramFolder = ProgramFolder {
    name: "harbor",
    field: "spec.registry.registryDataDir",
    path: |cluster| &cluster.spec.registry.registry_data_dir,
    settings: "/opt/harbor/harbor.yml",
    names: "ca_download database database.before job_logs kk-places kk-release redis registry secret trivy-adapter",
};

pub const HARBOR: Concern = Concern {
    name: "registry/harbor",
    scope: ConcernHosts::Registry,
    refuses,
    fields: &[
        fixed(DATA.field, ("the new directory would not have its images", MOUNT), MadeWith::Settings, |cluster, _| {
            (DATA.path)(cluster).to_owned()
        }),
        followed("spec.registry.harbor.trivy", "Harbor restarts, with Trivy or without"),
        followed("spec.registry.harbor.projects", "projects are created and changed; none is removed"),
        followed("spec.registry.harbor.database.host", MOVES),
        followed("spec.registry.harbor.database.port", MOVES),
        followed("spec.registry.harbor.database.name", MOVES),
        followed("spec.registry.harbor.database.username", RESTARTS),
        followed("spec.registry.harbor.database.password", RESTARTS),
        followed("spec.registry.harbor.database.sslMode", RESTARTS),
        followed("spec.registry.harbor.redis.address", RESTARTS),
        followed("spec.registry.harbor.redis.username", RESTARTS),
        followed("spec.registry.harbor.redis.password", RESTARTS),
        followed("spec.registry.harbor.redis.sentinelMaster", RESTARTS),
        followed("spec.registry.harbor.s3.endpoint", MOVES),
        followed("spec.registry.harbor.s3.bucket", MOVES),
        followed("spec.registry.harbor.s3.region", RESTARTS),
        followed("spec.registry.harbor.s3.accessKey", RESTARTS),
        followed("spec.registry.harbor.s3.secretKey", RESTARTS),
        followed("spec.registry.harbor.s3.folder", MOVES),
        followed("spec.registry.harbor.s3.caFile", RESTARTS),
    ],
    components: &["harbor"],
    ports: |cluster, _| {
        RegistryAddress::of(cluster).map(|at| Port::new(at.port, "Harbor", "docker-proxy")).into_iter().collect()
    },
    room: |cluster| {
        let data = FilledFolder { folder: (DATA.path)(cluster).into(), with: FilledBy::AllImages };
        vec![data, FilledFolder { folder: HOME.into(), with: FilledBy::Bytes(INSTALLER) }]
    },
    data: Some(&DATA),
    install: |inputs, host| install(inputs, host).map(Some),
    services: &["harbor"],
    support: |cluster, _| {
        let data = quote((DATA.path)(cluster));
        let asked =
            format!("cd {HOME} && {{ docker-compose ps -a; cat docker-compose.yml docker-compose.override.yml; }}");
        let logs = format!("tail -n 2000 {LOGS}/*.log");
        vec![
            ("harbor.txt", format!("PATH={}\n{asked}; ls -l {HOME}; du -sh {data}/*", docker::PATH)),
            ("harbor-logs.txt", logs),
        ]
    },
    leaves: Leftovers { paths: &[HOME, LOGS, "/etc/systemd/system/harbor.service"], ..Leftovers::NOTHING },
    certificates: &[CertificatePath::of(
        CertificateName::Registry,
        "/opt/harbor/ssl/harbor.crt",
        CertificateUser::Nobody,
    )],
    templates: embedded!["harbor.yaml", "harbor-compose.yaml", "harbor.service"],
    ..NOTHING
};

const LOGS: &str = "/var/log/harbor";

const RESTARTS: &str = "Harbor restarts with it";
const MOVES: &str = "`kk` stops before it changes a Harbor that has its data elsewhere: data does not move by itself";

/// Disk space for the archive of Harbor's images, which is kept, plus the same again during unpacking.
const INSTALLER: u64 = 1_600 << 20;

fn refuses(cluster: &Cluster, found: &mut Refusals) {
    let registry = &cluster.spec.registry;
    let hosts = cluster.registry_hosts();
    if hosts.len() > 2 {
        found.add(YamlPath::of("spec.roleGroups.registry"), "kk installs Harbor on one host or on two.");
    }
    found.when(
        registry.kind == RegistryKind::HarborHa && hosts.len() == 1,
        "spec.registry.type",
        "harbor-ha is Harbor on two hosts; give two hosts the role registry, or write harbor.",
    );
    let own = &registry.harbor;
    for (is_set, key) in [
        (own.external_database().is_some(), "database"),
        (own.external_redis().is_some(), "redis"),
        (own.bucket().is_some(), "s3"),
    ] {
        found.when(
            is_set && hosts.len() > 1 && !own.keeps_nothing(),
            &format!("spec.registry.harbor.{key}"),
            "two Harbors share all of their data or none: name database, redis and s3, or none of them.",
        );
    }
    found.when(
        !registry.registry_data_dir.chars().all(PLAIN),
        "spec.registry.registryDataDir",
        "Harbor needs a directory name with only ASCII letters, digits, dots, dashes and underscores.",
    );
    found.when(
        registry.pull.port != PULL_PORT || !registry.pull.username.is_empty(),
        "spec.registry.pull",
        "nodes pull from Harbor at its own port, with a robot account that kk creates.",
    );
    certificate::refuses(cluster, found);
    let Some(name) = cluster.registry_name() else { return };
    let Some(auth) = registry.auths.get(&name) else { return };
    let path = YamlPath::of("spec.registry.auths").key(&name);
    if !["", ADMIN].contains(&auth.username.as_str()) {
        found
            .add(path.clone().key("username"), "this is the account of Harbor's administrator, which is called admin.");
    }
    if auth.password.as_ref().is_some_and(|password| !password_fits(password.expose_secret())) {
        found.add(path.key("password"), accounts::RULE);
    }
}

/// Installs Harbor and waits until it is healthy.
fn install(inputs: &Inputs, host: &Host) -> Result<Step, InstallError> {
    let cluster = inputs.cluster;
    let component = inputs.component("harbor", host)?;
    peers::check_release(cluster, &component.version)?;
    let source = inputs.source("harbor", host)?;
    let compose = compose(inputs)?;
    let network = docker::network_of_harbor(cluster);
    let unit = json!({ "home": HOME, "docker": docker::HOME, "path": docker::PATH, "network": network });
    let unit = inputs.templates.render("harbor.service", unit)?;
    let HarborYml { text, stamp } = configuration(inputs)?;
    let version = Digest::of(format!("{unit}{stamp}{compose}{}", source.sha256).as_bytes()).hex();
    let installer = source.sha256.hex();
    let script = |call: &str| script(cluster, &component.version, &installer, &version, call);
    let data = (DATA.path)(cluster);
    let mut parts = vec![
        Part::command("Check which Harbor runs", script("kk_follows"), script("kk_refuse_older")),
        Part::command("Check where Harbor has its data", script("kk_stays"), script("kk_refuse_move")),
        Part::Archive(Archive {
            name: "harbor".into(),
            source,
            directory: HOME.into(),
            strip: 1,
            members: vec![format!("harbor/harbor.{}.tar.gz", component.version)],
        }),
        Part::command("Load Harbor's images", script("kk_loaded"), script("kk_load")).within(Duration::from_secs(1200)),
        Part::command("Keep the data that the previous Harbor needs", script("kk_kept"), script("kk_keep"))
            .within(Duration::from_secs(1800)),
        Part::Directory(Directory { path: format!("{HOME}/ssl"), mode: 0o700, owner: "root".into() }),
    ];
    parts.extend(pair(inputs.keys)?);
    parts.extend(inputs.keys.storage_ca.as_ref().map(|pem| Part::file(S3_CA, pem.clone())));
    parts.extend([
        Part::File(File {
            path: format!("{HOME}/harbor.yml"),
            content: Content::Secret(text),
            mode: 0o600,
            owner: "root".into(),
        }),
        Part::file(format!("{HOME}/docker-compose.override.yml"), compose),
        folders::marked(cluster, &DATA),
    ]);
    if let Some(key) = peers::shared_key(inputs.registry).filter(|_| peers::share_data(cluster)) {
        parts.push(Part::secret_file(format!("{HOME}/secretkey"), key));
    }
    parts.extend([Part::command("Write Harbor's configuration", script("kk_prepared"), script("kk_prepare"))]);
    if cluster.spec.registry.harbor.trivy {
        parts.extend(trivy::databases(inputs, data)?);
    }
    let port = port(cluster);
    parts.extend([
        config::unit(&format!("/etc/systemd/system/{UNIT}"), unit),
        Part::service(UNIT, version.clone()),
        Part::command("Wait until Harbor is healthy", script("kk_settled"), script("kk_settle"))
            .within(Duration::from_secs(1200)),
        listening(port),
        certificate_shown(script("kk_shown"), script("kk_show")),
    ]);
    Ok(Step::new("registry/install", format!("Install Harbor {}", component.version), parts))
}

/// `harbor.yml`.
struct HarborYml {
    text: SecretString,
    /// Changes whenever Harbor must restart. Excludes the passwords that are used only once.
    stamp: String,
}

fn configuration(inputs: &Inputs) -> Result<HarborYml, InstallError> {
    let cluster = inputs.cluster;
    let Some(secrets) = &inputs.registry.harbor else {
        return Err(InstallError::MissingSecret { what: "Harbor" });
    };
    let render = |admin: &str, own_database: &str, written: settings::PasswordFormat| {
        let values = json!({
            "name": RegistryAddress::of(cluster).map(|address| address.name), "port": port(cluster), "home": HOME,
            "data": (DATA.path)(cluster), "logs": LOGS, "admin": admin, "own_database": own_database,
            "trivy": cluster.spec.registry.harbor.trivy, "services": settings::services(cluster, S3_CA, written),
        });
        inputs.templates.render("harbor.yaml", values)
    };
    let text = render(secrets.admin.expose_secret(), secrets.database.expose_secret(), &settings::plain)?;
    let key = &inputs.registry.operator.password;
    let stamp = render("", "", &|secret| settings::digest(key, secret))?;
    Ok(HarborYml { text: SecretString::from(text), stamp })
}

fn compose(inputs: &Inputs) -> Result<String, InstallError> {
    inputs.templates.render(
        "harbor-compose.yaml",
        json!({ "port": port(inputs.cluster), "network": docker::network_of_harbor(inputs.cluster) }),
    )
}

fn port(cluster: &Cluster) -> u16 {
    RegistryAddress::of(cluster).map_or(super::HTTPS, |address| address.port)
}

/// Returns the certificate and key files that `prepare` reads.
fn pair(keys: &Keys) -> Result<[Part; 2], InstallError> {
    let pair = keys.registry()?;
    Ok([
        Part::file(format!("{HOME}/ssl/harbor.crt"), pair.certificate.clone()),
        Part::secret_file(format!("{HOME}/ssl/harbor.key"), pair.key.clone()),
    ])
}

/// Makes Harbor use the new certificate without a restart.
pub(super) fn renewed(cluster: &Cluster, keys: &Keys) -> Result<Vec<Part>, InstallError> {
    let script = |call: &str| script(cluster, "", "", "", call);
    let mut parts = Vec::from(pair(keys)?);
    let healthy = Part::wait("Wait until Harbor is healthy", script("kk_healthy"), Duration::from_secs(120));
    parts.extend([certificate_shown(script("kk_shown"), script("kk_show")), healthy]);
    Ok(parts)
}

/// Drops these blobs from the registry's cache, so that it checks its storage for them.
pub(super) fn forgotten(cluster: &Cluster, blobs: &BTreeSet<Digest>) -> Part {
    let all: Vec<String> = blobs.iter().map(Digest::to_string).collect();
    let script = |call: &str| script(cluster, "", "", "", &format!("{call} {}", all.join(" ")));
    Part::command("Remove blobs from the registry's records", script("kk_forgotten"), script("kk_forget"))
}

fn script(cluster: &Cluster, version: &str, installer: &str, settings: &str, call: &str) -> String {
    let (data, path) = (quote((DATA.path)(cluster).trim_end_matches('/')), docker::PATH);
    let harbor = &cluster.spec.registry.harbor;
    let (places, trivy) = (quote(&settings::places(cluster)), if harbor.trivy { "yes" } else { "" });
    let own_database = if harbor.external_database().is_none() { "yes" } else { "" };
    format!(
        "PATH={path} kk_home={HOME} kk_version={version} kk_installer={installer} kk_settings={settings} kk_data={data}\n\
         kk_places={places} kk_trivy={trivy} kk_own_database={own_database}\n\
         {SCRIPT}{call}"
    )
}

/// Returns the shell functions that back up Harbor's settings: see [`super::backup`].
pub(super) fn backup(cluster: &Cluster) -> String {
    script(cluster, "", "", "", include_str!("backup.sh"))
}

fn certificate_shown(check: String, apply: String) -> Part {
    Part::command("Load the certificate into Harbor", check, apply)
}
