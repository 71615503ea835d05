//! A single HTTP exchange with a registry: connection, redirects, timeouts and error messages.

use std::net::SocketAddr;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::{Duration, Instant};

use crate::oci::reference::DOCKER_HUB;
use crate::pace::{LeastRate, Pace, TooSlow};
use crate::printable;
use bytes::{Bytes, BytesMut};
use reqwest::header::{
    AUTHORIZATION, CONTENT_LENGTH, CONTENT_TYPE, HeaderMap, HeaderName, HeaderValue, LOCATION, WWW_AUTHENTICATE,
};
use reqwest::{Method, Response, StatusCode, Url};
use secrecy::{ExposeSecret, SecretString};

use super::error::{FailedAction, RegistryError, is_no_http};
use super::failure::{certificate_problem, said};
use super::gate::{Gate, ShownLogin};
use super::proxy::Proxies;
use super::registry::{Patience, RegistryAccess};
use super::tls::{self, ServerTrust};

/// The redirect limit, above what any registry or its storage needs.
const MOST_REDIRECTS: usize = 8;

/// The maximum number of bytes read from an error body.
const LARGEST_ERROR_BODY: u64 = 64 << 10;

/// The maximum length of a DNS name; longer host names are truncated in messages.
const LONGEST_HOST: usize = 253;

/// A request that can be retried.
pub(super) struct Call<'a> {
    pub method: Method,
    pub url: Url,
    pub subject: FailedAction,
    pub headers: Vec<(HeaderName, HeaderValue)>,
    pub body: CallBody<'a>,
    /// Whether the call may be retried after a transient failure.
    pub repeat: bool,
    /// The URL belongs to a token server, which receives the credentials as the registry does.
    pub token_server: bool,
}

/// The request body.
pub(super) enum CallBody<'a> {
    Empty,
    Bytes(Bytes),
    /// A form that contains credentials; sent only to hosts that may receive them.
    Login(SecretString),
    /// Opened again for each attempt.
    Stream {
        open: &'a (dyn Fn(Arc<AtomicU64>) -> reqwest::Body + Send + Sync),
        size: u64,
    },
}

impl Call<'_> {
    pub fn new(method: Method, url: Url, subject: FailedAction) -> Self {
        Call { method, url, subject, headers: Vec::new(), body: CallBody::Empty, repeat: true, token_server: false }
    }

    pub fn header(mut self, name: HeaderName, value: HeaderValue) -> Self {
        self.headers.push((name, value));
        self
    }
}

/// The connections to one registry.
pub(super) struct Transport {
    http: reqwest::Client,
    base: Url,
    host: String,
    gate: Gate,
    lenient: bool,
    pub patience: Patience,
    /// The host and port of the proxy used for this registry.
    pub proxy: Option<String>,
}

impl Transport {
    pub fn new(access: &RegistryAccess) -> Result<Self, RegistryError> {
        let host = access.host.clone();
        // The host may be prefixed with a password.
        let refuse = |reason: &str| RegistryError::Address { host: printable::address(&host), reason: reason.into() };
        // Docker Hub's API host differs from the host in its references.
        let api = if host == DOCKER_HUB { "registry-1.docker.io" } else { host.as_str() };
        let scheme = if access.plain_http { "http" } else { "https" };
        let base = Url::parse(&format!("{scheme}://{api}/")).map_err(|error| refuse(&error.to_string()))?;
        if host.is_empty() || base.path() != "/" || !base.username().is_empty() || base.query().is_some() {
            return Err(refuse("write a host name, with its port if it is not the default one"));
        }
        let trust = match (access.skip_tls_verify, &access.ca_pem) {
            (true, _) => ServerTrust::Anyone,
            (false, Some(pem)) => ServerTrust::Also(pem),
            (false, None) => ServerTrust::Public,
        };
        let tls = tls::client_config_as(access.identity.as_ref(), trust)
            .map_err(|source| RegistryError::TlsSetup { host: host.clone(), source })?;
        let mut builder = reqwest::Client::builder()
            .user_agent(concat!("kk/", env!("CARGO_PKG_VERSION")))
            .tls_backend_preconfigured(tls)
            .redirect(reqwest::redirect::Policy::none())
            .connect_timeout(access.patience.connect)
            .pool_idle_timeout(Duration::from_secs(30))
            .tcp_keepalive(Duration::from_secs(30));
        let proxies = access.egress.is_connected().then(Proxies::of_environment);
        let proxy = proxies.as_ref().and_then(|proxies| proxies.of(&base));
        builder = match &proxies {
            Some(proxies) => proxies.apply(builder),
            None => builder.no_proxy(),
        };
        for host in access.egress.hosts() {
            if let Some(address) = host.address {
                builder = builder.resolve(&host.name, SocketAddr::new(address, 0));
            }
        }
        if let (Some(address), Some(name)) = (access.address, base.domain()) {
            // The port comes from the URL; this one is not used.
            builder = builder.resolve(name, SocketAddr::new(address, 0));
        }
        if let Some(socket) = &access.socket {
            builder = builder.unix_socket(socket.clone());
        }
        let http = builder.build().map_err(|error| refuse(&printable::chain(&error)))?;
        let lenient = access.plain_http || access.skip_tls_verify;
        let gate = Gate::new(access, &base);
        Ok(Self { http, base, host, gate, lenient, patience: access.patience, proxy })
    }

    pub fn host(&self) -> &str {
        &self.host
    }

    /// Returns the URL of a path under `/v2/`.
    pub fn url(&self, path: &str) -> Result<Url, RegistryError> {
        self.beside(&format!("v2/{path}"))
    }

    /// Returns the URL of any other path on the registry's host.
    pub fn beside(&self, path: &str) -> Result<Url, RegistryError> {
        self.base.join(path).map_err(|error| RegistryError::Address {
            host: self.host.clone(),
            reason: format!("no address can be made for \"{path}\": {error}"),
        })
    }

    /// Resolves a location sent by the registry, absolute or relative to `from`.
    pub fn given(&self, from: &Url, location: &HeaderValue, subject: &FailedAction) -> Result<Url, RegistryError> {
        let protocol =
            |reason: &str| RegistryError::Protocol { subject: Box::new(subject.clone()), reason: reason.into() };
        let text = location.to_str().map_err(|_| protocol("its Location is not text"))?;
        let target = from.join(text).map_err(|_| protocol("its Location is not an address"))?;
        // A registry that is unaware of the TLS proxy in front of it returns its own host with the wrong scheme.
        if self.is_own(from) && target.scheme() != from.scheme() && target.host() == from.host() {
            let mut mended = from.clone();
            mended.set_path(target.path());
            mended.set_query(target.query());
            return Ok(mended);
        }
        match (from.scheme(), target.scheme()) {
            ("https", "http") if !self.lenient => Err(protocol("it redirects from HTTPS to plain HTTP")),
            (_, "http" | "https") => Ok(target),
            _ => Err(protocol("it redirects to a URL that is not HTTP")),
        }
    }

    /// Whether this URL belongs to the registry.
    pub fn is_own(&self, url: &Url) -> bool {
        self.gate.is_own(url)
    }

    /// Makes one attempt and follows redirects. An HTTP error status is not treated as an error.
    pub async fn send(&self, call: &Call<'_>, authorization: Option<&HeaderValue>) -> Result<Response, RegistryError> {
        let mut url = call.url.clone();
        for _ in 0..=MOST_REDIRECTS {
            let response = self.exchange(call, &url, authorization).await?;
            let repeatable = matches!(call.method, Method::GET | Method::HEAD)
                || matches!(response.status(), StatusCode::TEMPORARY_REDIRECT | StatusCode::PERMANENT_REDIRECT);
            let location = response.headers().get(LOCATION);
            let (true, true, Some(location)) = (response.status().is_redirection(), repeatable, location) else {
                return Ok(response);
            };
            let next = self.given(&url, location, &call.subject)?;
            // A registry with external storage redirects there. For an existence check, the redirect is enough.
            if call.method == Method::HEAD && self.gate.check(&next, None).is_err() {
                return Ok(response);
            }
            url = next;
        }
        let reason = format!("it redirected more than {MOST_REDIRECTS} times");
        Err(RegistryError::Protocol { subject: Box::new(call.subject.clone()), reason })
    }

    async fn exchange(
        &self,
        call: &Call<'_>,
        url: &Url,
        authorization: Option<&HeaderValue>,
    ) -> Result<Response, RegistryError> {
        // Check the URL before connecting.
        let has_login = authorization.is_some() || matches!(call.body, CallBody::Login(_));
        let realm = (call.token_server && has_login).then_some(&call.url);
        let shown = self.gate.check(url, realm).map_err(|barred| RegistryError::Barred {
            subject: Box::new(call.subject.clone()),
            named: url.host_str().unwrap_or_default().chars().take(LONGEST_HOST).collect(),
            barred: Box::new(barred),
        })?;
        let mut headers = HeaderMap::new();
        for (name, value) in &call.headers {
            headers.append(name, value.clone());
        }
        if let Some(authorization) = authorization.filter(|_| shown == ShownLogin::Credentials) {
            headers.insert(AUTHORIZATION, authorization.clone());
        }
        let request = self.http.request(call.method.clone(), url.clone());
        let (request, upload) = match &call.body {
            CallBody::Empty if matches!(call.method, Method::GET | Method::HEAD) => (request, None),
            CallBody::Empty => {
                headers.insert(CONTENT_LENGTH, HeaderValue::from_static("0"));
                (request, None)
            }
            CallBody::Login(_) if shown != ShownLogin::Credentials => {
                let reason = "its token server redirects to another one, which must not get the credentials".into();
                return Err(RegistryError::Protocol { subject: Box::new(call.subject.clone()), reason });
            }
            CallBody::Login(form) => {
                headers.insert(CONTENT_TYPE, HeaderValue::from_static("application/x-www-form-urlencoded"));
                (request.body(form.expose_secret().to_owned()), None)
            }
            CallBody::Bytes(bytes) => {
                headers.insert(CONTENT_LENGTH, HeaderValue::from(bytes.len()));
                (request.body(bytes.clone()), None)
            }
            CallBody::Stream { open, size } => {
                headers.insert(CONTENT_LENGTH, HeaderValue::from(*size));
                let moved = Arc::new(AtomicU64::new(0));
                (request.body(open(moved.clone())), Some((moved, *size)))
            }
        };
        let begun = Instant::now();
        let sending = request.headers(headers).send();
        let outcome = match upload {
            None => self.pace().wait(sending).await,
            Some((moved, size)) => self.watched(sending, &moved, size).await,
        };
        let outcome = match outcome {
            Ok(Ok(response)) => Ok(response),
            Ok(Err(error)) => Err(self.failure(&call.subject, error)),
            Err(slow) => Err(too_slow(slow, &call.subject)),
        };
        let end = match &outcome {
            Ok(response) => response.status().to_string(),
            Err(error) => printable::chain(error),
        };
        let address = printable::address(url.as_str());
        log::debug!("{} {address}, {:.3} s: {end}", call.method, begun.elapsed().as_secs_f64());
        outcome
    }

    /// Waits for an upload while it keeps the minimum rate, then for its commit after the last byte.
    async fn watched<T>(&self, sending: impl Future<Output = T>, moved: &AtomicU64, size: u64) -> Result<T, TooSlow> {
        let mut sending = std::pin::pin!(sending);
        let (rate, commit) = (self.patience.rate(), LeastRate { bytes: 0, window: self.patience.commit });
        let mut before = 0;
        loop {
            let rate = if before >= size { commit } else { rate };
            if let Ok(done) = tokio::time::timeout(rate.window, &mut sending).await {
                return Ok(done);
            }
            let now = moved.load(Ordering::Relaxed);
            if before >= size || now < size && now - before < rate.bytes {
                return Err(TooSlow { moved: now - before, rate });
            }
            before = now;
        }
    }

    /// Returns a transfer rate monitor for one response body.
    pub fn pace(&self) -> Pace {
        Pace::new(self.patience.rate())
    }

    /// Returns the next chunk of a body; `None` at the end.
    pub async fn chunk(
        &self,
        response: &mut Response,
        pace: &mut Pace,
        subject: &FailedAction,
    ) -> Result<Option<Bytes>, RegistryError> {
        let chunk = pace.wait(response.chunk()).await.map_err(|slow| too_slow(slow, subject))?;
        let chunk = chunk.map_err(|error| self.failure(subject, error))?;
        pace.moved(chunk.as_ref().map_or(0, |chunk| chunk.len() as u64));
        Ok(chunk)
    }

    /// Reads a whole body of at most `limit` bytes; `None` if it is larger.
    pub async fn body(
        &self,
        mut response: Response,
        limit: u64,
        subject: &FailedAction,
    ) -> Result<Option<Bytes>, RegistryError> {
        let (mut bytes, mut pace) = (BytesMut::new(), self.pace());
        while let Some(chunk) = self.chunk(&mut response, &mut pace, subject).await? {
            if (bytes.len() + chunk.len()) as u64 > limit {
                return Ok(None);
            }
            bytes.extend_from_slice(&chunk);
        }
        Ok(Some(bytes.freeze()))
    }

    /// Converts an unsuccessful response into an error.
    pub async fn refusal(&self, response: Response, subject: &FailedAction, credentials: bool) -> RegistryError {
        let status = response.status();
        let body = self.body(response, LARGEST_ERROR_BODY, subject).await.ok().flatten().unwrap_or_default();
        let (subject, said) = (Box::new(subject.clone()), Box::new(said(&body)));
        match status.as_u16() {
            401 => RegistryError::Unauthorized { subject, credentials, said },
            403 => RegistryError::Forbidden { subject, said },
            404 => RegistryError::NotFound { subject, said },
            429 => RegistryError::TooManyRequests { subject, said },
            status @ 500.. => RegistryError::Server { subject, status, said },
            status => RegistryError::Refused { subject, status, said },
        }
    }

    fn failure(&self, subject: &FailedAction, error: reqwest::Error) -> RegistryError {
        // The URL may contain a signature or upload state.
        let error = error.without_url();
        if let Some(problem) = certificate_problem(&error) {
            // A proxy that intercepts TLS presents its own certificate.
            let host = match &self.proxy {
                Some(proxy) => format!("{} through the proxy {proxy}", self.host),
                None => self.host.clone(),
            };
            return RegistryError::Certificate { host, problem, source: Box::new(error) };
        }
        if is_no_http(&error) {
            let reason = format!("invalid HTTP: {}", printable::value(&printable::chain(&error)));
            return RegistryError::Protocol { subject: Box::new(subject.clone()), reason };
        }
        let (connect, subject, source) = (error.is_connect(), Box::new(subject.clone()), Box::new(error));
        if connect { RegistryError::Connect { subject, source } } else { RegistryError::Transport { subject, source } }
    }
}

/// Builds the error for a slow transfer; a complete stall gets its own message.
fn too_slow(slow: TooSlow, subject: &FailedAction) -> RegistryError {
    let subject = Box::new(subject.clone());
    match slow.moved {
        0 => RegistryError::Timeout { subject, seconds: slow.rate.window.as_secs() },
        _ => RegistryError::Slow { subject, slow },
    }
}

/// Returns the challenges of a 401 response, one string per header.
pub(super) fn challenges(response: &Response) -> Vec<String> {
    let headers = response.headers().get_all(WWW_AUTHENTICATE).iter();
    headers.filter_map(|header| header.to_str().ok()).take(8).map(str::to_string).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_host_is_only_a_host() {
        for host in ["", "a/b", "user@a", "a?b", "a b"] {
            let access = RegistryAccess { host: host.into(), ..Default::default() };
            assert!(matches!(Transport::new(&access), Err(RegistryError::Address { .. })), "{host}");
        }
        let hub = Transport::new(&RegistryAccess { host: "docker.io".into(), ..Default::default() }).unwrap();
        assert_eq!(
            hub.url("library/nginx/manifests/latest").unwrap().as_str(),
            "https://registry-1.docker.io/v2/library/nginx/manifests/latest"
        );
        assert_eq!(hub.host(), "docker.io");
    }
}
