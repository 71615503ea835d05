//! Forwards a Docker request to the first server that has the requested content.

use std::collections::HashMap;
use std::io;
use std::path::{Path, PathBuf};
use std::sync::{Mutex, PoisonError};
use std::time::Duration;

use bytes::Bytes;
use futures::TryStreamExt;
use http_body_util::combinators::UnsyncBoxBody;
use http_body_util::{BodyExt, Empty, Full, StreamBody};
use hyper::body::Frame;
use hyper::header::{
    ACCEPT, ACCEPT_RANGES, ALLOW, AUTHORIZATION, CONTENT_LENGTH, CONTENT_RANGE, CONTENT_TYPE, ETAG, HeaderName,
    HeaderValue, IF_NONE_MATCH, LOCATION, RANGE,
};
use hyper::{Method, Request, Response, StatusCode};
use reqwest::redirect::Policy;
use secrecy::ExposeSecret;
use serde_json::json;

use super::hosts::{HostsError, MirrorServer, servers};
use crate::digest::Digest;
use crate::disk::{self, DocumentKind};
use crate::event::{Event, Events};
use crate::image::egress::{AllowedHost, RegistryHosts};
use crate::image::tls::{Identity, ServerTrust, TlsError, client_config_as};
use crate::printable;

/// Connect timeout before the next server is tried, as containerd has in `hosts.toml`.
const CONNECT: Duration = Duration::from_secs(2);
/// Timeout for the next bytes of a response.
const SILENCE: Duration = Duration::from_secs(60);
/// Maximum number of cached clients. Each registry with different certificates needs its own.
const CLIENTS: usize = 16;
/// Maximum number of redirects.
const REDIRECTS: usize = 5;
/// Request headers to forward to the server.
const ASKED: [HeaderName; 3] = [ACCEPT, RANGE, IF_NONE_MATCH];
/// Response headers to forward to Docker.
const TOLD: [HeaderName; 6] = [
    CONTENT_TYPE,
    CONTENT_LENGTH,
    CONTENT_RANGE,
    ACCEPT_RANGES,
    ETAG,
    HeaderName::from_static("docker-content-digest"),
];

pub(super) type ForwardedBody = UnsyncBoxBody<Bytes, io::Error>;

/// Forwards requests to the servers in containerd's `hosts.toml` files.
pub struct Forwarder {
    /// `/etc/containerd/certs.d`
    folder: PathBuf,
    /// Additional hosts that belong to the registries.
    hosts: RegistryHosts,
    /// Keyed by a digest of the client's configuration, so that a new certificate gives a new client.
    clients: Mutex<HashMap<Digest, reqwest::Client>>,
    events: Events,
}

/// Why a server did not respond.
#[derive(Debug, thiserror::Error)]
enum ServerError {
    #[error("cannot read {path}")]
    File {
        path: PathBuf,
        #[source]
        source: io::Error,
    },
    #[error(transparent)]
    Tls(#[from] TlsError),
    #[error(transparent)]
    Http(reqwest::Error),
    #[error("its login is no text that a header can have")]
    Login,
    #[error("it answers {0}")]
    Status(StatusCode),
    #[error("it redirects to {0}; if that host belongs to the registry, add it to allowedHosts in spec.registry.auths")]
    Elsewhere(String),
}

impl From<reqwest::Error> for ServerError {
    fn from(error: reqwest::Error) -> Self {
        Self::Http(error.without_url())
    }
}

impl Forwarder {
    /// `folder` is containerd's directory, with a subdirectory per registry. Registries may redirect to their own host and to `allowed`.
    pub fn new(folder: PathBuf, allowed: &[AllowedHost], events: Events) -> Self {
        Self { folder, hosts: RegistryHosts::new(allowed), clients: Mutex::default(), events }
    }

    /// Handles a request for an image of `registry`.
    pub(super) async fn answer<T>(&self, registry: &str, request: Request<T>) -> Response<ForwardedBody> {
        let (method, path) = (request.method(), request.uri().path());
        if *method != Method::GET && *method != Method::HEAD {
            let message = "nodes only pull images: push from another machine";
            let mut refused = refusal(StatusCode::METHOD_NOT_ALLOWED, "UNSUPPORTED", message);
            refused.headers_mut().insert(ALLOW, HeaderValue::from_static("GET, HEAD"));
            return refused;
        }
        let Some(asked) = path.strip_prefix("/v2").filter(|rest| rest.is_empty() || rest.starts_with('/')) else {
            return refusal(StatusCode::NOT_FOUND, "UNSUPPORTED", "this is the API of a registry, below /v2/");
        };
        // The request before a pull, which checks that this is a registry and which authentication it needs.
        if asked.trim_matches('/').is_empty() {
            return response(StatusCode::OK, &json!({}));
        }
        let found = match servers(&self.folder, registry) {
            Ok(found) => found,
            Err(error @ HostsError::Name(_)) => {
                return refusal(StatusCode::BAD_REQUEST, "NAME_INVALID", &printable::chain(&error));
            }
            Err(error) => return self.failed(registry, vec![printable::chain(&error)]),
        };
        let mut failures = Vec::new();
        let mut missing = None;
        for server in &found {
            match self.ask(server, &request, asked).await {
                Ok(response) if response.status() == StatusCode::NOT_FOUND => missing = Some(response),
                Ok(response) => return response,
                Err(error) => failures.push(format!("{}: {}", server.url, printable::chain(&error))),
            }
        }
        match missing {
            Some(response) if failures.is_empty() => response,
            _ => self.failed(registry, failures),
        }
    }

    async fn ask<T>(
        &self,
        server: &MirrorServer,
        request: &Request<T>,
        asked: &str,
    ) -> Result<Response<ForwardedBody>, ServerError> {
        let query = request.uri().query().map(|query| format!("?{query}")).unwrap_or_default();
        let mut call = self.client(server)?.request(request.method().clone(), format!("{}{asked}{query}", server.url));
        for name in ASKED {
            for value in request.headers().get_all(&name) {
                call = call.header(&name, value);
            }
        }
        if let Some(authorization) = &server.authorization {
            let mut value = HeaderValue::from_str(authorization.expose_secret()).map_err(|_| ServerError::Login)?;
            value.set_sensitive(true);
            call = call.header(AUTHORIZATION, value);
        }
        let answer = call.send().await?;
        let status = answer.status();
        let is_answer = status.is_success()
            || [StatusCode::NOT_MODIFIED, StatusCode::NOT_FOUND, StatusCode::RANGE_NOT_SATISFIABLE].contains(&status);
        if !is_answer {
            let to = answer.headers().get(LOCATION).filter(|_| status.is_redirection());
            let to = to.and_then(|to| answer.url().join(to.to_str().ok()?).ok());
            let other =
                to.filter(|to| !self.hosts.may_lead(answer.url(), to)).and_then(|to| to.host_str().map(str::to_owned));
            return Err(other.map_or(ServerError::Status(status), ServerError::Elsewhere));
        }
        let headers = answer.headers().clone();
        let frames = answer.bytes_stream().map_ok(Frame::data).map_err(io::Error::other);
        let mut response = Response::new(StreamBody::new(frames).boxed_unsync());
        *response.status_mut() = status;
        for name in TOLD {
            if let Some(value) = headers.get(&name) {
                response.headers_mut().insert(name, value.clone());
            }
        }
        Ok(response)
    }

    fn client(&self, server: &MirrorServer) -> Result<reqwest::Client, ServerError> {
        let file = |path: &Path, source| ServerError::File { path: path.to_owned(), source };
        let text = |path: &Path| disk::read_text(path, DocumentKind::Certificates).map_err(|error| file(path, error));
        let ca = server.ca.as_deref().map(text).transpose()?;
        let identity = match &server.client {
            Some((certificate, key)) => Some(Identity {
                certificate: text(certificate)?,
                key: disk::read_secret(key, DocumentKind::PrivateKey).map_err(|error| file(key, error))?,
            }),
            None => None,
        };
        let key = identity.as_ref().map_or("", |identity| identity.key.expose_secret());
        let made_of = format!("{:?} {:?} {key}", ca, identity.as_ref().map(|identity| &identity.certificate));
        let made_of = Digest::of(format!("{} {made_of}", server.skip_verify).as_bytes());
        let mut clients = self.clients.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(client) = clients.get(&made_of) {
            return Ok(client.clone());
        }
        let trust = match (&ca, server.skip_verify) {
            (_, true) => ServerTrust::Anyone,
            (Some(pem), false) => ServerTrust::Also(pem),
            (None, false) => ServerTrust::Public,
        };
        let client = reqwest::Client::builder()
            .tls_backend_preconfigured(client_config_as(identity.as_ref(), trust)?)
            // The proxy in the environment may be this very proxy.
            .no_proxy()
            .redirect(self.redirects())
            .connect_timeout(CONNECT)
            .read_timeout(SILENCE)
            .build()?;
        if clients.len() >= CLIENTS {
            clients.clear();
        }
        clients.insert(made_of, client.clone());
        Ok(client)
    }

    /// Inside the air gap, redirects may lead only to the registries in the cluster file and the hosts that it allows for them.
    fn redirects(&self) -> Policy {
        let hosts = self.hosts.clone();
        Policy::custom(move |attempt| {
            let may = attempt.previous().first().is_some_and(|first| hosts.may_lead(first, attempt.url()));
            if may && attempt.previous().len() <= REDIRECTS { attempt.follow() } else { attempt.stop() }
        })
    }

    /// Builds an error response that Docker will display. Docker hides the message if the status is above 499.
    fn failed(&self, registry: &str, failures: Vec<String>) -> Response<ForwardedBody> {
        let message = format!("images of {registry} cannot be pulled: {}", failures.join("; "));
        self.events.emit(Event::Warning { message: message.clone() });
        refusal(StatusCode::FAILED_DEPENDENCY, "UNAVAILABLE", &message)
    }
}

/// Builds a registry error response (distribution specification, "Error Codes").
pub(super) fn refusal(status: StatusCode, code: &str, message: &str) -> Response<ForwardedBody> {
    response(status, &json!({ "errors": [{ "code": code, "message": message }] }))
}

/// Builds a response without a body.
pub(super) fn empty(status: StatusCode) -> Response<ForwardedBody> {
    let mut response = Response::new(Empty::new().map_err(|never| match never {}).boxed_unsync());
    *response.status_mut() = status;
    response
}

fn response(status: StatusCode, content: &serde_json::Value) -> Response<ForwardedBody> {
    let body = Full::new(Bytes::from(content.to_string())).map_err(|never| match never {});
    let mut response = Response::new(body.boxed_unsync());
    *response.status_mut() = status;
    let headers = response.headers_mut();
    headers.insert(CONTENT_TYPE, HeaderValue::from_static("application/json"));
    headers.insert("docker-distribution-api-version", HeaderValue::from_static("registry/2.0"));
    response
}
