//! containerd's `hosts.toml` files, which make the private registry a mirror of every source registry.

use std::collections::BTreeSet;
use std::path::Path;

use base64::Engine;
use base64::engine::general_purpose::STANDARD as BASE64;
use secrecy::{ExposeSecret, SecretString};
use serde::Serialize;
use serde_json::{Value, json};

use crate::bundle::Inventory;
use crate::cluster::{Cluster, names};
use crate::host::Step;
use crate::host::part::{Content, Directory, File, Part};
use crate::image::registry::RegistryAccess;
use crate::image::tls::{Identity, RegistryTls};
use crate::install::certs::names_all;
use crate::install::{Inputs, InstallError, registry};

/// Contains one directory per registry.
pub(super) const CERTS: &str = "/etc/containerd/certs.d";

/// The registry that `spec.registry.registryMirrors` mirror.
const DOCKER_HUB: &str = "docker.io";

/// A registry host entry in `hosts.toml`.
#[derive(Clone, Debug, Default, Serialize)]
struct AskedRegistry {
    url: String,
    /// The URL includes the API path `/v2`; otherwise containerd appends it.
    api: bool,
    /// A path on the host, like those in `client`.
    ca: Option<String>,
    client: Option<ClientFiles>,
    skip_verify: bool,
    authorization: Option<String>,
}

#[derive(Clone, Debug, Serialize)]
struct ClientFiles {
    certificate: String,
    key: String,
}

/// Writes one `hosts.toml` per source registry of the bundle's images, one for the private registry's own name, and a default one, so that
/// unmirrored names are not looked up externally either.
///
/// containerd reads them on each pull. The registry must already serve nodes, because a node with pods may pull at any time.
pub fn mirrors(inputs: &Inputs) -> Result<Step, InstallError> {
    let parts = match registry::for_nodes(inputs.cluster, inputs.registry, inputs.keys) {
        Some(access) => mirrors_to(inputs, &access)?,
        None => Vec::new(),
    };
    Ok(Step::new("runtime/mirrors", "Configure nodes to pull from the private registry", parts))
}

/// Returns the registries in the names of a bundle's images. Each becomes a directory name.
fn sources_of(inventory: &Inventory) -> BTreeSet<&str> {
    let sources = inventory.images.iter().filter_map(|image| image.reference.split('/').next());
    sources.filter(|source| names::is_host_with_port(source)).collect()
}

fn is_asked_itself(cluster: &Cluster, source: &str) -> bool {
    let registry = &cluster.spec.registry;
    registry.auths.contains_key(source) || registry.insecure_registries.iter().any(|name| name == source)
}

/// Returns the source registries of an application bundle for which the platform bundle configured no mirror on the nodes.
pub fn unmirrored(cluster: &Cluster, application: &Inventory, platform: Option<&Inventory>) -> Vec<String> {
    let mut mirrored = platform.map(sources_of).unwrap_or_default();
    mirrored.extend(cluster.spec.registry.remote_mirrors.keys().map(String::as_str));
    let private = cluster.registry_name().unwrap_or_default();
    let is_new = |source: &&str| !mirrored.contains(source) && *source != private && !is_asked_itself(cluster, source);
    sources_of(application).into_iter().filter(is_new).map(str::to_owned).collect()
}

/// Like [`mirrors`], but writes only the files for these source registries.
pub fn mirrors_for(inputs: &Inputs, sources: &[String]) -> Result<Step, InstallError> {
    let mut step = mirrors(inputs)?;
    let is_wanted = |path: &str| sources.iter().any(|source| Path::new(path).starts_with(format!("{CERTS}/{source}")));
    step.parts.retain(|part| {
        matches!(part, Part::Directory(Directory { path, .. }) | Part::File(File { path, .. }) if is_wanted(path))
    });
    Ok(step)
}

fn mirrors_to(inputs: &Inputs, access: &RegistryAccess) -> Result<Vec<Part>, InstallError> {
    let cluster = inputs.cluster;
    let (private, below) = (cluster.registry_name().unwrap_or_default(), cluster.registry_folder());
    let mut parts: Vec<Part> = registry::answers_nodes(cluster).into_iter().collect();
    let ca = access.ca_pem.as_ref().map(|pem| {
        parts.push(Part::file(registry::CA_ON_HOSTS, pem.clone()));
        registry::CA_ON_HOSTS.to_owned()
    });
    let client = access.identity.as_ref().map(|identity| {
        let files = ClientFiles::at("/etc/containerd/registry-client");
        parts.extend(files.parts(identity));
        files
    });
    let server = AskedRegistry {
        url: format!("{}://{}", if access.plain_http { "http" } else { "https" }, access.host),
        api: true,
        ca,
        client,
        skip_verify: access.skip_tls_verify,
        authorization: match (&access.username, &access.password) {
            (Some(name), Some(password)) => Some(basic(name, password)),
            _ => None,
        },
    };
    let top = if below.is_empty() { "/v2".to_owned() } else { format!("/v2/{below}") };
    let of_applications = inputs.application_registries.iter().map(String::as_str);
    let of_applications = of_applications.filter(|source| !is_asked_itself(cluster, source));
    let mut sources = sources_of(inputs.inventory);
    sources.extend(of_applications.filter(|source| names::is_host_with_port(source)));
    sources.extend(cluster.spec.registry.remote_mirrors.keys().map(String::as_str));
    sources.remove(private.as_str());
    let mut folders: Vec<(String, String)> =
        sources.into_iter().map(|source| (source.to_owned(), format!("{top}/{}", registry::folder(source)))).collect();
    // Images named after the private registry already include its path prefix.
    folders.push((private, "/v2".into()));
    folders.push(("_default".into(), top));
    for (source, folder) in folders {
        let mirrors = mirrors_of(inputs, &source);
        let server = AskedRegistry { url: format!("{}{folder}", server.url), ..server.clone() };
        let mut each = on_each_host(inputs, &server, &folder);
        if each.is_empty() && !mirrors.is_empty() {
            each.push(server.clone());
        }
        let has_mirrors = !mirrors.is_empty();
        each.extend(mirrors);
        let values =
            json!({ "source": source, "private": true, "mirrors": has_mirrors, "server": server, "each": each });
        parts.extend(settings(&source, hosts_toml(inputs, &values)?));
    }
    parts.extend(others(inputs)?);
    Ok(parts)
}

/// Renders `hosts.toml`. Site templates derived from the first version of the template expect a single server, with unprefixed field names.
fn hosts_toml(inputs: &Inputs, values: &Value) -> Result<String, InstallError> {
    let source = inputs.templates.source("hosts.toml").unwrap_or_default();
    let is_former = !source.contains("server.url") && source.contains("server");
    let mut values = values.clone();
    if let (true, Some(server)) = (is_former, values["server"].as_object().cloned()) {
        values["server"] = server.get("url").cloned().unwrap_or_default();
        for name in ["ca", "skip_verify", "authorization"] {
            values[name] = server.get(name).cloned().unwrap_or_default();
        }
    }
    inputs.templates.render("hosts.toml", values)
}

/// The registry's name resolves to its first host. With several hosts, each is tried by address, in order, unless a certificate from the
/// cluster file does not cover their addresses.
fn on_each_host(inputs: &Inputs, server: &AskedRegistry, folder: &str) -> Vec<AskedRegistry> {
    let (hosts, port) = (inputs.cluster.registry_hosts(), registry::port_for_nodes(inputs.cluster));
    let addresses: Vec<&str> = hosts.iter().map(|host| host.internal_ipv4()).collect();
    if hosts.len() < 2 || inputs.keys.registry().is_ok_and(|pair| !names_all(&pair.certificate, &addresses)) {
        return Vec::new();
    }
    let at = |address: &str| AskedRegistry { url: format!("https://{address}:{port}{folder}"), ..server.clone() };
    addresses.into_iter().map(at).collect()
}

/// Returns the cluster file's mirrors for a source registry. They are the fallback for images that the private registry lacks.
fn mirrors_of(inputs: &Inputs, source: &str) -> Vec<AskedRegistry> {
    let registry = &inputs.cluster.spec.registry;
    let of_hub = registry.registry_mirrors.iter().filter(|_| source == DOCKER_HUB);
    let named = registry.remote_mirrors.get(source).into_iter().flat_map(|mirror| &mirror.endpoint);
    let urls: Vec<&String> = of_hub.chain(named).collect();
    let asked = urls.into_iter().map(|url| {
        let host = url.split_once("://").map_or(url.as_str(), |(_, rest)| rest).split('/').next().unwrap_or_default();
        AskedRegistry { url: url.trim_end_matches('/').to_owned(), api: false, ..besides(inputs, host) }
    });
    asked.collect()
}

/// Configures the site's other registries, which are contacted directly.
fn others(inputs: &Inputs) -> Result<Vec<Part>, InstallError> {
    let registry = &inputs.cluster.spec.registry;
    let private = inputs.cluster.registry_name().unwrap_or_default();
    let mut names: BTreeSet<&String> = registry.insecure_registries.iter().chain(registry.auths.keys()).collect();
    names.remove(&private);
    let mut parts = certificates(inputs);
    for name in names {
        let plain =
            registry.insecure_registries.contains(name) || registry.auths.get(name).is_some_and(|auth| auth.plain_http);
        let server = besides(inputs, name);
        let server =
            AskedRegistry { url: format!("{}://{name}/v2", if plain { "http" } else { "https" }), api: true, ..server };
        let none: [AskedRegistry; 0] = [];
        let values = json!({ "source": name, "private": false, "mirrors": false, "server": server, "each": none });
        parts.extend(settings(name, hosts_toml(inputs, &values)?));
    }
    Ok(parts)
}

/// Returns the `spec.registry.auths` settings for a registry other than the private one.
fn besides(inputs: &Inputs, name: &str) -> AskedRegistry {
    let Some(auth) = inputs.cluster.spec.registry.auths.get(name) else { return AskedRegistry::default() };
    let tls = inputs.keys.registries.get(name);
    let account = auth.password.as_ref().filter(|_| !auth.username.is_empty());
    AskedRegistry {
        ca: tls.and_then(|tls| tls.ca_pem.as_ref()).map(|_| format!("{CERTS}/{name}/ca.crt")),
        client: tls.and_then(|tls| tls.identity.as_ref()).map(|_| ClientFiles::at(&format!("{CERTS}/{name}/client"))),
        skip_verify: auth.skip_tls_verify,
        authorization: account.map(|password| basic(&auth.username, password)),
        ..AskedRegistry::default()
    }
}

/// Returns the certificate files that [`besides`] refers to.
fn certificates(inputs: &Inputs) -> Vec<Part> {
    let private = inputs.cluster.registry_name();
    let mut parts = Vec::new();
    for (name, RegistryTls { ca_pem, identity }) in &inputs.keys.registries {
        if private.as_ref() == Some(name) || ca_pem.is_none() && identity.is_none() {
            continue;
        }
        parts.push(private_folder(&format!("{CERTS}/{name}")));
        parts.extend(ca_pem.as_ref().map(|pem| Part::file(format!("{CERTS}/{name}/ca.crt"), pem.clone())));
        if let Some(identity) = identity {
            parts.extend(ClientFiles::at(&format!("{CERTS}/{name}/client")).parts(identity));
        }
    }
    parts
}

impl ClientFiles {
    /// `PATH.cert` and `PATH.key`.
    fn at(path: &str) -> Self {
        Self { certificate: format!("{path}.cert"), key: format!("{path}.key") }
    }

    fn parts(&self, identity: &Identity) -> [Part; 2] {
        [
            Part::file(self.certificate.clone(), identity.certificate.clone()),
            Part::secret_file(self.key.clone(), identity.key.clone()),
        ]
    }
}

/// Returns the directory and `hosts.toml` for a registry. The file may contain a password.
fn settings(source: &str, text: String) -> [Part; 2] {
    [
        private_folder(&format!("{CERTS}/{source}")),
        Part::File(File {
            path: format!("{CERTS}/{source}/hosts.toml"),
            content: Content::Secret(SecretString::from(text)),
            mode: 0o600,
            owner: "root".into(),
        }),
    ]
}

fn private_folder(path: &str) -> Part {
    Part::Directory(Directory { path: path.into(), mode: 0o700, owner: "root".into() })
}

/// Encodes credentials for HTTP Basic authentication (RFC 7617).
fn basic(username: &str, password: &SecretString) -> String {
    format!("Basic {}", BASE64.encode(format!("{username}:{}", password.expose_secret())))
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use super::*;
    use crate::install::concerns;
    use crate::plan::tests::{cluster, with_inputs};

    fn files(step: Step) -> Vec<String> {
        step.parts
            .into_iter()
            .filter_map(|part| if let Part::File(file) = part { Some(file.path) } else { None })
            .collect()
    }

    #[test]
    fn the_registry_of_a_vendor_gets_a_mirror_on_present_and_later_nodes() {
        let (mut cluster, platform) = (cluster(), crate::plan::tests::inventory());
        cluster.spec.registry.insecure_registries.push("site.example".into());
        let image = |name| crate::oci::Image::new(name, crate::digest::Digest::of(b""), "", Vec::new());
        let names = ["vendor.example:5000/shop:1", "registry.k8s.io/pause:3", "site.example/own:1"];
        let application = Inventory { images: names.map(image).into(), ..platform.clone() };
        let sources = unmirrored(&cluster, &application, Some(&platform));
        let wanted = format!("{CERTS}/vendor.example:5000/hosts.toml");
        with_inputs(&cluster, |inputs| {
            let deploying = Inputs { inventory: &application, ..*inputs };
            assert_eq!(files(mirrors_for(&deploying, &sources).unwrap()), [wanted.as_str()]);
            assert!(files(mirrors(&Inputs { application_registries: &sources, ..*inputs }).unwrap()).contains(&wanted));
        });
    }

    #[test]
    fn a_template_of_the_first_release_is_rendered() {
        let former = include_str!("../../../tests/fixtures/hosts-toml-of-the-first-release").to_owned();
        let templates = concerns::templates(&BTreeMap::from([("hosts.toml".to_owned(), former)])).unwrap();
        let asked =
            AskedRegistry { url: "https://hub.example:5002/v2/quay.io".into(), api: true, ..AskedRegistry::default() };
        let asked = AskedRegistry { authorization: Some("Basic eA==".into()), ca: Some("/etc/ca.crt".into()), ..asked };
        let none: [AskedRegistry; 0] = [];
        let values = json!({ "source": "quay.io", "private": true, "mirrors": false, "server": asked, "each": none });
        let text = with_inputs(&cluster(), |inputs| hosts_toml(&Inputs { templates: &templates, ..*inputs }, &values));
        let read: toml::Table = text.unwrap().parse().unwrap();
        assert_eq!(read["server"].as_str(), Some("https://hub.example:5002/v2/quay.io"));
        assert_eq!(read["ca"].as_str(), Some("/etc/ca.crt"));
        assert_eq!(read["header"]["authorization"].as_str(), Some("Basic eA=="));
        assert!(read.get("skip_verify").is_none());
    }
}
