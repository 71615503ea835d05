//! The proxy server: `CONNECT` (RFC 9110, section 9.3.6), then TLS with a certificate for the registry that Docker requested.

use std::convert::Infallible;
use std::sync::Arc;
use std::time::Duration;

use base64::Engine;
use base64::engine::general_purpose::STANDARD as BASE64;
use hyper::body::Incoming;
use hyper::header::{HeaderValue, PROXY_AUTHENTICATE, PROXY_AUTHORIZATION};
use hyper::service::service_fn;
use hyper::{Method, Request, Response, StatusCode};
use hyper_util::rt::TokioIo;
use rustls::ServerConfig;
use secrecy::{ExposeSecret, SecretString};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::OwnedSemaphorePermit;
use tokio_rustls::TlsAcceptor;

use super::forward::{ForwardedBody, Forwarder, empty, refusal};
use crate::digest::Digest;
use crate::http_server::{http, serve_each};

/// Maximum number of concurrent connections. Docker pulls three layers of an image at a time, and the kubelet a few images.
const CONNECTIONS: usize = 256;
/// Timeout for a client's headers and for the TLS handshake.
const HANDSHAKE: Duration = Duration::from_secs(10);

/// Returns the TLS configuration with a certificate for a registry name.
pub type Certify = Box<dyn Fn(&str) -> Option<Arc<ServerConfig>> + Send + Sync>;

/// The state of the proxy.
pub struct Proxy {
    pub forwarder: Forwarder,
    /// The proxy password. Anyone who knows it can pull with this node's credentials.
    pub word: SecretString,
    pub certify: Certify,
}

/// Serves until the process ends.
pub async fn serve(listener: TcpListener, proxy: Proxy) {
    let proxy = Arc::new(proxy);
    let serve = |stream: TcpStream, place: OwnedSemaphorePermit| {
        let (proxy, place) = (proxy.clone(), Arc::new(place));
        async move {
            let service = service_fn(|request| {
                let (proxy, place) = (proxy.clone(), place.clone());
                async move { Ok::<_, Infallible>(connect(proxy, place, request)) }
            });
            // Fails if the client disconnects.
            let _ = http(HANDSHAKE).serve_connection(TokioIo::new(stream), service).with_upgrades().await;
        }
    };
    serve_each(listener, CONNECTIONS, serve).await;
}

/// Handles `CONNECT`. This process then acts as the requested registry.
fn connect(
    proxy: Arc<Proxy>,
    place: Arc<OwnedSemaphorePermit>,
    mut request: Request<Incoming>,
) -> Response<ForwardedBody> {
    if request.method() != Method::CONNECT {
        return refusal(StatusCode::METHOD_NOT_ALLOWED, "UNSUPPORTED", "this is a proxy for HTTPS");
    }
    // Compare digests, so that the time does not depend on where the first difference is.
    let digest = |text: &[u8]| Digest::of(text);
    let said = request.headers().get(PROXY_AUTHORIZATION).map(|said| digest(said.as_bytes()));
    if said != Some(digest(login(&proxy.word).expose_secret().as_bytes())) {
        let mut refused = refusal(StatusCode::PROXY_AUTHENTICATION_REQUIRED, "UNAUTHORIZED", "this proxy is Docker's");
        refused.headers_mut().insert(PROXY_AUTHENTICATE, HeaderValue::from_static("Basic realm=\"docker\""));
        return refused;
    }
    let Some(authority) = request.uri().authority().cloned() else {
        return refusal(StatusCode::BAD_REQUEST, "NAME_INVALID", "no registry is named");
    };
    let Some(tls) = (proxy.certify)(authority.host().trim_matches(['[', ']'])) else {
        return refusal(StatusCode::BAD_REQUEST, "NAME_INVALID", "there is no certificate for this name");
    };
    let registry = authority.as_str().strip_suffix(":443").unwrap_or(authority.as_str()).to_ascii_lowercase();
    let upgraded = hyper::upgrade::on(&mut request);
    tokio::spawn(async move {
        let _place = place;
        let Ok(stream) = upgraded.await else { return };
        let handshake = TlsAcceptor::from(tls).accept(TokioIo::new(stream));
        let Ok(Ok(stream)) = tokio::time::timeout(HANDSHAKE, handshake).await else { return };
        let service = service_fn(|request| {
            let (proxy, registry) = (proxy.clone(), registry.clone());
            async move { Ok::<_, Infallible>(proxy.forwarder.answer(&registry, request).await) }
        });
        let _ = http(HANDSHAKE).serve_connection(TokioIo::new(stream), service).await;
    });
    empty(StatusCode::OK)
}

/// Returns the header that Docker sends for the password in the proxy URL (RFC 7617).
fn login(word: &SecretString) -> SecretString {
    format!("Basic {}", BASE64.encode(format!("docker:{}", word.expose_secret()))).into()
}
