//! Registry credentials stored on this machine by `docker login` and `podman login`, including credential helpers.

use std::collections::{BTreeMap, BTreeSet};
use std::env;
use std::io;
use std::path::PathBuf;
use std::sync::{Mutex, PoisonError};

use base64::Engine;
use secrecy::{ExposeSecret, SecretString};
use serde::Deserialize;

use super::credential_helper::{HelperAnswer, HelperLogin, ask};
use crate::disk::{self, DocumentKind};
use crate::event::{Event, Events};
use crate::image::IDENTITY_TOKEN;

/// Docker Hub, as Docker names it in its configuration.
const DOCKER_HUB: &str = "https://index.docker.io/v1/";

/// The credential sources found on this machine.
pub(super) struct Logins {
    configs: Vec<DockerConfig>,
    events: Events,
    /// The warnings already emitted, so that each cause is reported once and not per registry.
    told: Mutex<BTreeSet<String>>,
}

/// Docker's `config.json`, and podman's `auth.json`, which has the same form.
#[derive(Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct DockerConfig {
    #[serde(skip)]
    path: PathBuf,
    auths: BTreeMap<String, LoginEntry>,
    /// Helpers by registry.
    cred_helpers: BTreeMap<String, String>,
    /// The helper for all other registries.
    creds_store: String,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct LoginEntry {
    /// `user:password` in base64; empty if a helper stores it.
    auth: String,
    /// The token that some registries issue instead of the password, which is then missing from `auth`.
    identitytoken: Option<SecretString>,
}

impl Logins {
    /// Reads the existing files. Warns about an unusable one, because the user expects its credentials to apply.
    pub fn read(events: &Events) -> Self {
        Self::of_files(files(), events)
    }

    fn of_files(paths: Vec<PathBuf>, events: &Events) -> Self {
        let logins = Self { configs: Vec::new(), events: events.clone(), told: Mutex::default() };
        let read = |path: PathBuf| match disk::read(&path, DocumentKind::DockerConfig) {
            Ok(bytes) if bytes.trim_ascii().is_empty() => None,
            Ok(bytes) => match serde_json::from_slice::<DockerConfig>(&bytes) {
                Ok(config) => Some(DockerConfig { path, ..config }),
                // The parser's message may quote a password.
                Err(error) => {
                    let (line, column) = (error.line(), error.column());
                    logins.warn(format!("{}:{line}:{column} cannot be understood", path.display()));
                    None
                }
            },
            Err(error) if matches!(error.kind(), io::ErrorKind::NotFound | io::ErrorKind::NotADirectory) => None,
            Err(error) => {
                logins.warn(format!("{} cannot be read: {error}", path.display()));
                None
            }
        };
        let configs = paths.into_iter().filter_map(read).collect();
        Self { configs, ..logins }
    }

    /// Returns the credentials for a registry, if any. Runs credential helpers, which may block while the user unlocks a keyring.
    pub fn of(&self, host: &str) -> Option<HelperLogin> {
        self.configs.iter().find_map(|config| self.of_config(config, host))
    }

    /// Follows Docker's order: the registry's own helper, the default helper, then the file.
    fn of_config(&self, config: &DockerConfig, host: &str) -> Option<HelperLogin> {
        let key = if host == "docker.io" { DOCKER_HUB } else { host };
        let own = config.cred_helpers.get(host).or_else(|| config.cred_helpers.get(key));
        let store = Some(&config.creds_store).filter(|store| !store.is_empty());
        if let Some(helper) = own.or(store) {
            match ask(helper, key) {
                HelperAnswer::Login(login) => return Some(login),
                HelperAnswer::Unknown => {}
                HelperAnswer::Failed(reason) => {
                    self.warn(format!("{} names docker-credential-{helper}, which {reason}", config.path.display()))
                }
            }
        }
        // Podman also stores credentials for paths within a registry; prefer those for the whole registry.
        let entries = config.auths.iter().filter(|(key, _)| host_of(key) == host);
        let (_, entry) = entries.min_by_key(|(key, _)| key.len())?;
        if let Some(token) = entry.identitytoken.as_ref().filter(|token| !token.expose_secret().is_empty()) {
            return Some((IDENTITY_TOKEN.to_owned(), token.clone()));
        }
        let bytes = base64::engine::general_purpose::STANDARD.decode(entry.auth.trim()).ok()?;
        let text = String::from_utf8(bytes).ok()?;
        let (username, password) = text.trim_end_matches('\0').split_once(':')?;
        Some((username.to_owned(), SecretString::from(password)))
    }

    fn warn(&self, what: String) {
        if self.told.lock().unwrap_or_else(PoisonError::into_inner).insert(what.clone()) {
            self.events.emit(Event::Warning { message: format!("{what}. Its credentials are not used.") });
        }
    }
}

/// Returns the credential files in lookup order.
fn files() -> Vec<PathBuf> {
    let set = |name| env::var_os(name).filter(|value| !value.is_empty()).map(PathBuf::from);
    let home = env::home_dir();
    let below = |folder: &str| home.as_ref().map(|home| home.join(folder));
    let docker = set("DOCKER_CONFIG").or_else(|| below(".docker")).map(|folder| folder.join("config.json"));
    let podman = [set("XDG_RUNTIME_DIR"), set("XDG_CONFIG_HOME").or_else(|| below(".config"))];
    let podman = podman.into_iter().flatten().map(|folder| folder.join("containers/auth.json"));
    set("REGISTRY_AUTH_FILE").into_iter().chain(docker).chain(podman).collect()
}

/// Returns the registry of an entry; `https://index.docker.io/v1/` is Docker Hub.
fn host_of(key: &str) -> &str {
    let bare = key.trim_start_matches("https://").trim_start_matches("http://");
    match bare.split('/').next().unwrap_or_default() {
        "index.docker.io" | "registry-1.docker.io" => "docker.io",
        host => host,
    }
}

#[cfg(test)]
mod tests {
    use std::fs;
    use std::sync::Arc;

    use super::*;
    use crate::event::{Sink, silent};

    #[derive(Default)]
    struct Warnings(Mutex<Vec<String>>);

    impl Sink for Warnings {
        fn emit(&self, event: Event) {
            if let Event::Warning { message } = event {
                self.0.lock().unwrap().push(message);
            }
        }
    }

    fn of_file(path: &std::path::Path, events: &Events) -> Logins {
        Logins::of_files(vec![path.to_owned()], events)
    }

    fn found(logins: &Logins, host: &str) -> Option<String> {
        logins.of(host).map(|(name, password)| format!("{name} {}", password.expose_secret()))
    }

    #[test]
    fn logins_of_docker_and_podman_are_found() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("config.json");
        // me:secret and us:hush
        let config = r#"{"auths": {"https://index.docker.io/v1/": {"auth": "bWU6c2VjcmV0"}, "ghcr.io": {},
            "quay.io/team": {"auth": "dXM6aHVzaA=="}, "quay.io": {"auth": "bWU6c2VjcmV0"},
            "example.azurecr.io": {"auth": "MDAwMDo=", "identitytoken": "hush"}}, "HttpHeaders": {}}"#;
        fs::write(&path, config).unwrap();
        let logins = of_file(&path, &silent());
        for host in ["docker.io", "quay.io"] {
            assert_eq!(found(&logins, host).as_deref(), Some("me secret"), "{host}");
        }
        assert_eq!(found(&logins, "example.azurecr.io").as_deref(), Some("<token> hush"));
        assert_eq!(found(&logins, "ghcr.io"), None);
        assert_eq!(found(&of_file(&folder.path().join("none"), &silent()), "quay.io"), None);
    }

    #[test]
    fn a_file_that_cannot_be_used_is_named_once_and_without_its_secrets() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("config.json");
        let warnings = Arc::new(Warnings::default());
        let events: Events = warnings.clone();
        fs::write(&path, r#"{"auths": {"quay.io": "hush"}}"#).unwrap();
        assert_eq!(found(&of_file(&path, &events), "quay.io"), None);
        fs::write(&path, r#"{"auths": {"quay.io": {"auth": "bWU6c2VjcmV0"}}, "credsStore": "kk-none"}"#).unwrap();
        let logins = of_file(&path, &events);
        assert_eq!(found(&logins, "quay.io").as_deref(), Some("me secret"));
        assert_eq!(found(&logins, "ghcr.io"), None);
        let told = warnings.0.lock().unwrap().join("\n").replace(&path.display().to_string(), "FILE");
        insta::assert_snapshot!(told, @"
        FILE:1:28 cannot be understood. Its credentials are not used.
        FILE names docker-credential-kk-none, which is not installed. Its credentials are not used.
        ");
    }
}
