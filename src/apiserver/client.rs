//! The API client. Lists objects page by page, with limits on the size and number of pages.

use std::sync::Arc;
use std::time::{Duration, Instant};

use futures::StreamExt;
use reqwest::Url;
use reqwest::header::{AUTHORIZATION, HeaderValue};
use rustls::pki_types::pem::PemObject;
use rustls::pki_types::{CertificateDer, PrivateKeyDer};
use rustls::{ClientConfig, RootCertStore};
use secrecy::{ExposeSecret, SecretString};
use serde::de::DeserializeOwned;

use super::kubeconfig::{ApiAccess, ApiLogin};
use super::named::NamedServer;
use super::objects::ListPage;
use crate::image::tls::certificates;
use crate::pace::{LeastRate, Pace, TooSlow};

/// Objects per page (Kubernetes API, "Retrieving large results sets in chunks").
const PAGE: usize = 250;
/// Maximum page size in bytes. A pod takes some ten thousand.
const LARGEST_PAGE: usize = 64 << 20;
/// Maximum number of pages: enough for more pods than the largest cluster that Kubernetes is tested with (150 000).
const MOST_PAGES: usize = 1000;
/// Timeout for connecting and for the start of a response.
const PATIENCE: Duration = Duration::from_secs(30);

/// An error from a request to the API server.
#[derive(Debug, thiserror::Error)]
pub enum ApiError {
    #[error("{0} of the kubeconfig cannot be used: {1}")]
    Credentials(&'static str, String),
    #[error("the client for {server} cannot be set up")]
    Setup { server: String, source: Box<dyn std::error::Error + Send + Sync> },
    #[error("{server} cannot be reached")]
    Unreachable { server: String, source: Box<dyn std::error::Error + Send + Sync> },
    #[error("{server} answers too slowly: {slow}")]
    Slow { server: String, slow: TooSlow },
    #[error("{server} answered {status} when it was asked for {path}{}", if .said.is_empty() { String::new() } else { format!(": {}", .said) })]
    Refused { server: String, path: String, status: u16, said: String },
    #[error("{server} gave more than {} MiB for one page of {path}", LARGEST_PAGE >> 20)]
    Large { server: String, path: String },
    #[error("{server} gave more than {MOST_PAGES} pages of {path}")]
    Endless { server: String, path: String },
    #[error("what {server} gave for {path} is not a list of it")]
    Shape { server: String, path: String, source: serde_json::Error },
}

/// A client for one API server. Trusts only the cluster's CA and does not follow redirects.
pub struct ApiClient {
    http: reqwest::Client,
    server: String,
    token: Option<SecretString>,
}

impl ApiClient {
    /// Sets up TLS without connecting.
    pub fn new(access: &ApiAccess) -> Result<Self, ApiError> {
        let server = access.server.clone();
        let setup =
            |source: Box<dyn std::error::Error + Send + Sync>| ApiError::Setup { server: server.clone(), source };
        let http = reqwest::Client::builder()
            .tls_backend_preconfigured(tls(access)?)
            .redirect(reqwest::redirect::Policy::none())
            .user_agent(concat!("kk/", env!("CARGO_PKG_VERSION")))
            .connect_timeout(PATIENCE)
            .read_timeout(PATIENCE)
            .build()
            .map_err(|error| setup(error.into()))?;
        let token = match &access.login {
            ApiLogin::Token(token) => Some(token.clone()),
            ApiLogin::Certificate { .. } => None,
        };
        Ok(Self { http, server, token })
    }

    /// Calls `each` for every object of a list such as `/api/v1/pods`.
    pub async fn list<T: DeserializeOwned>(&self, path: &str, mut each: impl FnMut(T)) -> Result<(), ApiError> {
        let mut next = String::new();
        for _ in 0..MOST_PAGES {
            let page: ListPage<T> = self.page(path, &next).await?;
            page.items.into_iter().for_each(&mut each);
            next = page.metadata.continue_token;
            if next.is_empty() {
                return Ok(());
            }
        }
        Err(ApiError::Endless { server: self.server.clone(), path: path.to_owned() })
    }

    async fn page<T: DeserializeOwned>(&self, path: &str, next: &str) -> Result<ListPage<T>, ApiError> {
        let (server, path) = (self.server.clone(), path.to_owned());
        let unreachable = |error: reqwest::Error| ApiError::Unreachable {
            server: server.clone(),
            source: error.without_url().into(),
        };
        let setup = |source| ApiError::Setup { server: server.clone(), source };
        let mut url = Url::parse(&format!("{server}{path}")).map_err(|error| setup(error.into()))?;
        url.query_pairs_mut().append_pair("limit", &PAGE.to_string());
        if !next.is_empty() {
            url.query_pairs_mut().append_pair("continue", next);
        }
        let mut request = self.http.get(url);
        if let Some(token) = &self.token {
            let bearer = HeaderValue::from_str(&format!("Bearer {}", token.expose_secret()));
            let mut bearer = bearer.map_err(|error| setup(error.into()))?;
            bearer.set_sensitive(true);
            request = request.header(AUTHORIZATION, bearer);
        }
        let begun = Instant::now();
        let answer = request.send().await.map_err(unreachable)?;
        let status = answer.status();
        log::debug!("GET {server}{path}, {:.3} s: {status}", begun.elapsed().as_secs_f64());
        let mut bytes = Vec::new();
        let (mut body, mut pace) = (answer.bytes_stream(), Pace::new(LeastRate::default()));
        while let Some(chunk) =
            pace.wait(body.next()).await.map_err(|slow| ApiError::Slow { server: server.clone(), slow })?
        {
            let chunk = chunk.map_err(unreachable)?;
            pace.moved(chunk.len() as u64);
            bytes.extend_from_slice(&chunk);
            if bytes.len() > LARGEST_PAGE {
                return Err(ApiError::Large { server, path });
            }
        }
        if !status.is_success() {
            let said = serde_json::from_slice::<serde_json::Value>(&bytes).unwrap_or_default();
            let said = said.get("message").and_then(|message| message.as_str()).unwrap_or_default();
            let said = said.chars().take(300).collect();
            return Err(ApiError::Refused { server, path, status: status.as_u16(), said });
        }
        serde_json::from_slice(&bytes).map_err(|source| ApiError::Shape { server, path, source })
    }
}

/// Configures TLS 1.2 or 1.3 with *ring*, the cluster's CA, and the client certificate, if any.
fn tls(access: &ApiAccess) -> Result<ClientConfig, ApiError> {
    let wrong = |what: &'static str| move |reason: String| ApiError::Credentials(what, reason);
    let authority = wrong("certificate-authority");
    let mut roots = RootCertStore::empty();
    for certificate in certificates(&access.ca_pem).map_err(|error| authority(error.to_string()))? {
        roots.add(certificate).map_err(|error| authority(error.to_string()))?;
    }
    let builder = ClientConfig::builder_with_provider(Arc::new(rustls::crypto::ring::default_provider()))
        .with_safe_default_protocol_versions()
        .map_err(|error| authority(error.to_string()))?;
    let builder = match &access.server_name {
        None => builder.with_root_certificates(roots),
        Some(name) => {
            let verifier = NamedServer::new(name, roots).map_err(wrong("tls-server-name"))?;
            builder.dangerous().with_custom_certificate_verifier(Arc::new(verifier))
        }
    };
    let mut config = match &access.login {
        ApiLogin::Token(_) => builder.with_no_client_auth(),
        ApiLogin::Certificate { chain_pem, key_pem } => {
            let chain: Vec<CertificateDer<'static>> =
                certificates(chain_pem).map_err(|error| wrong("client-certificate")(error.to_string()))?;
            // Drop the parse error: it could reveal part of the key.
            let key = PrivateKeyDer::from_pem_slice(key_pem.expose_secret().as_bytes())
                .map_err(|_| wrong("client-key")("it is not a PEM key".into()))?;
            builder.with_client_auth_cert(chain, key).map_err(|error| wrong("client-key")(error.to_string()))?
        }
    };
    config.alpn_protocols = vec![b"http/1.1".to_vec()];
    Ok(config)
}
