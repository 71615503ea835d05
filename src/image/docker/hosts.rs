//! containerd's `hosts.toml`: the servers and settings for pulling the images of a registry (containerd, `docs/hosts.md`).

use std::collections::BTreeMap;
use std::io;
use std::path::{Path, PathBuf};

use secrecy::SecretString;
use serde::Deserialize;

use crate::cluster::names;
use crate::disk::{self, DocumentKind};

/// A server to pull from.
#[derive(Clone, Debug)]
pub struct MirrorServer {
    /// The URL prefix before the repository name: `https://registry.local:5443/v2/registry.k8s.io`.
    pub url: String,
    /// PEM file of the CA that signed its certificate.
    pub ca: Option<PathBuf>,
    /// PEM files of the client's certificate and of its key.
    pub client: Option<(PathBuf, PathBuf)>,
    pub skip_verify: bool,
    /// The `authorization` header.
    pub authorization: Option<SecretString>,
}

/// Why the servers for a registry cannot be determined.
#[derive(Debug, thiserror::Error)]
pub enum HostsError {
    #[error("{0:?} is not the name of a registry")]
    Name(String),
    #[error("cannot read {path}")]
    Read {
        path: PathBuf,
        #[source]
        source: io::Error,
    },
    #[error("{path} is not a hosts.toml as containerd has it")]
    Parse {
        path: PathBuf,
        #[source]
        source: toml::de::Error,
    },
}

#[derive(Deserialize)]
struct HostsToml {
    server: Option<String>,
    #[serde(flatten)]
    settings: MirrorSettings,
    #[serde(default)]
    host: toml::Table,
}

#[derive(Default, Deserialize)]
struct MirrorSettings {
    /// The URL already includes the API path `/v2`. Otherwise containerd appends it.
    #[serde(default)]
    override_path: bool,
    ca: Option<PathBuf>,
    #[serde(default)]
    client: Vec<(PathBuf, PathBuf)>,
    #[serde(default)]
    skip_verify: bool,
    #[serde(default)]
    header: BTreeMap<String, SecretString>,
}

/// Returns the servers for a registry (`registry.k8s.io`, `192.0.2.15:5000`) in order, from the files in containerd's directory.
pub fn servers(folder: &Path, registry: &str) -> Result<Vec<MirrorServer>, HostsError> {
    // The name is used as a directory name.
    if !names::is_host_with_port(registry) {
        return Err(HostsError::Name(registry.chars().take(100).collect()));
    }
    // Docker uses a different host name for the Docker Hub API.
    let registry = if registry == "registry-1.docker.io" { "docker.io" } else { registry };
    let own = folder.join(registry).join("hosts.toml");
    let path = if own.exists() { own } else { folder.join("_default/hosts.toml") };
    let text =
        disk::read(&path, DocumentKind::Note).map_err(|source| HostsError::Read { path: path.clone(), source })?;
    parse(&String::from_utf8_lossy(&text)).map_err(|source| HostsError::Parse { path, source })
}

fn parse(text: &str) -> Result<Vec<MirrorServer>, toml::de::Error> {
    let file: HostsToml = toml::from_str(text)?;
    let mut servers = Vec::new();
    for (url, settings) in file.host {
        servers.push(server(&url, settings.try_into()?));
    }
    // containerd tries the `server` entry last.
    servers.extend(file.server.map(|url| server(&url, file.settings)));
    Ok(servers)
}

fn server(url: &str, settings: MirrorSettings) -> MirrorServer {
    let url = url.trim_end_matches('/');
    let MirrorSettings { override_path, ca, client, skip_verify, header } = settings;
    MirrorServer {
        url: if override_path { url.to_owned() } else { format!("{url}/v2") },
        ca,
        client: client.into_iter().next(),
        skip_verify,
        authorization: header
            .into_iter()
            .find(|(name, _)| name.eq_ignore_ascii_case("authorization"))
            .map(|(_, it)| it),
    }
}

#[cfg(test)]
mod tests {
    use secrecy::ExposeSecret;

    use super::*;

    const FILE: &str = r#"
server = "https://reg.local:5443/v2/quay.io"
capabilities = ["pull", "resolve"]
override_path = true
ca = "/etc/containerd/registry-ca.crt"

[header]
  authorization = "Basic bm9kZXM6eA=="

[host."https://192.0.2.16:5443/v2/quay.io"]
override_path = true
dial_timeout = "2s"

[host."http://192.0.2.15:5000"]
client = [["/a.crt", "/a.key"]]
"#;

    #[test]
    fn mirrors_are_asked_in_their_order_and_the_server_last() {
        let found = parse(FILE).unwrap();
        let urls: Vec<&str> = found.iter().map(|server| server.url.as_str()).collect();
        assert_eq!(
            urls,
            ["https://192.0.2.16:5443/v2/quay.io", "http://192.0.2.15:5000/v2", "https://reg.local:5443/v2/quay.io"]
        );
        let last = &found[2];
        assert_eq!(last.authorization.as_ref().unwrap().expose_secret(), "Basic bm9kZXM6eA==");
        assert_eq!(last.ca.as_deref(), Some(Path::new("/etc/containerd/registry-ca.crt")));
        assert!(found[0].authorization.is_none() && found[1].client.is_some());
    }

    #[test]
    fn a_registry_without_a_file_has_that_of_all_others() {
        let folder = tempfile::tempdir().unwrap();
        for name in ["_default", "docker.io"] {
            std::fs::create_dir(folder.path().join(name)).unwrap();
            std::fs::write(folder.path().join(name).join("hosts.toml"), format!("server = \"https://{name}\""))
                .unwrap();
        }
        let url = |registry: &str| servers(folder.path(), registry).unwrap().remove(0).url;
        assert_eq!(url("registry-1.docker.io"), "https://docker.io/v2");
        assert_eq!(url("ghcr.io"), "https://_default/v2");
        for odd in ["..", "../x", "a/b", ""] {
            assert!(matches!(servers(folder.path(), odd), Err(HostsError::Name(_))), "{odd}");
        }
    }
}
