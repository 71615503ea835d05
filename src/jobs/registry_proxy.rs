//! `kk host registry-proxy`: the service through which Docker pulls from the private registry; see [`crate::image::docker`].

use std::collections::HashMap;
use std::net::SocketAddr;
use std::os::unix::net::UnixDatagram;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, PoisonError};

use rustls::ServerConfig;
use secrecy::{ExposeSecret, SecretString};
use tokio::net::TcpListener;

use crate::disk::{self, DocumentKind, FileAccess};
use crate::error::{JobError, Kind};
use crate::event::Events;
use crate::image::AllowedHost;
use crate::image::docker::{Certify, Forwarder, Proxy, serve};
use crate::image::serve::tls::server_config;
use crate::install::certs::{self, CertificateRequest, Pair, Usage};
use crate::peer::PeerToken;

/// Size of the certificate cache, which is keyed by registry name.
const CERTIFICATES: usize = 256;

/// The certificates must stay valid as long as the service runs, and Docker trusts their CA until then.
const DAYS: i64 = 3650;

pub struct RegistryProxyOptions {
    pub listen: SocketAddr,
    /// containerd's directory with a `hosts.toml` for each registry.
    pub hosts: PathBuf,
    /// Directory for state that must not change while Docker runs.
    pub state: PathBuf,
    /// Hosts that registries may redirect to.
    pub allowed: Vec<String>,
}

/// Serves until the process ends. Notifies systemd when Docker may start.
pub async fn run(options: &RegistryProxyOptions, events: Events) -> Result<(), JobError> {
    let (authority, word) = state(&options.state, options.listen)?;
    let listener = TcpListener::bind(options.listen).await.map_err(|error| {
        JobError::new(Kind::Internal, format!("cannot listen on {}", options.listen)).because(error)
    })?;
    tell_systemd().map_err(|error| JobError::internal("cannot tell systemd that the service is ready", error))?;
    let allowed: Vec<AllowedHost> = options.allowed.iter().map(AllowedHost::named).collect();
    let forwarder = Forwarder::new(options.hosts.clone(), &allowed, events);
    serve(listener, Proxy { forwarder, word, certify: certify(authority) }).await;
    Ok(())
}

/// Returns the CA and the secret shared with Docker, creating both on first start. `docker.env` has Docker's required environment.
fn state(folder: &Path, listen: SocketAddr) -> Result<(Pair, SecretString), JobError> {
    let [certificate, key, word, environment] =
        ["ca.crt", "ca.key", "word", "docker.env"].map(|name| folder.join(name));
    let unusable = |path: &Path| {
        let message = format!("cannot read or write {}", path.display());
        move |error: std::io::Error| JobError::new(Kind::File, message).because(error)
    };
    // This file is written last.
    if !environment.exists() {
        let made = certs::authority("registry proxy of this host")
            .map_err(|error| JobError::internal("cannot make a CA", error))?;
        let random = PeerToken::random().map_err(|error| JobError::internal("cannot make a password", error))?;
        let proxy = format!("http://docker:{}@{listen}", random.expose());
        let settings = format!("HTTPS_PROXY={proxy}\nSSL_CERT_FILE={}\n", certificate.display());
        for (path, text, access) in [
            (&key, made.key.expose_secret(), FileAccess::Private),
            (&certificate, made.certificate.as_str(), FileAccess::Readable),
            (&word, random.expose(), FileAccess::Private),
            (&environment, settings.as_str(), FileAccess::Private),
        ] {
            disk::replace_synced(path, text.as_bytes(), access).map_err(unusable(path))?;
        }
    }
    let authority = Pair {
        certificate: disk::read_text(&certificate, DocumentKind::Certificates).map_err(unusable(&certificate))?,
        key: disk::read_secret(&key, DocumentKind::PrivateKey).map_err(unusable(&key))?,
    };
    Ok((authority, disk::read_secret(&word, DocumentKind::Password).map_err(unusable(&word))?))
}

/// Returns a callback that issues a certificate for each name that Docker requests.
fn certify(authority: Pair) -> Certify {
    let known: Mutex<HashMap<String, Arc<ServerConfig>>> = Mutex::default();
    Box::new(move |name| {
        let mut known = known.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(config) = known.get(name) {
            return Some(config.clone());
        }
        let names = vec![name.to_owned()];
        let request = CertificateRequest {
            common_name: "registry".into(),
            organization: None,
            names,
            usage: Usage::Server,
            days: DAYS,
        };
        let pair = certs::leaf(&authority, &request).ok()?;
        let config = server_config(&pair.certificate, &pair.key).ok()?;
        if known.len() >= CERTIFICATES {
            known.clear();
        }
        known.insert(name.to_owned(), config.clone());
        Some(config)
    })
}

/// Sends `READY=1` if systemd waits for it (sd_notify(3)).
fn tell_systemd() -> std::io::Result<()> {
    let Some(socket) = std::env::var_os("NOTIFY_SOCKET") else { return Ok(()) };
    UnixDatagram::unbound()?.send_to(b"READY=1", Path::new(&socket)).map(|_| ())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn docker_keeps_its_word_and_its_ca_over_restarts() {
        let folder = tempfile::tempdir().unwrap();
        let listen = "127.0.0.1:10244".parse().unwrap();
        let (first, word) = state(folder.path(), listen).unwrap();
        let (second, again) = state(folder.path(), listen).unwrap();
        assert_eq!(first.certificate, second.certificate);
        assert_eq!(word.expose_secret(), again.expose_secret());
        let settings = std::fs::read_to_string(folder.path().join("docker.env")).unwrap();
        assert!(settings.contains(&format!("HTTPS_PROXY=http://docker:{}@127.0.0.1:10244\n", word.expose_secret())));
        assert!(certify(first)("registry.k8s.io").is_some());
    }
}
