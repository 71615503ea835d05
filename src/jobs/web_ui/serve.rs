//! Serves the page to browsers on this machine. Other machines cannot reach it, and other websites cannot read it.

use std::net::{Ipv4Addr, SocketAddr};
use std::sync::Arc;
use std::time::{Duration, Instant};

use bytes::Bytes;
use http_body_util::Full;
use hyper::header::{CACHE_CONTROL, CONTENT_SECURITY_POLICY, CONTENT_TYPE, HOST, HeaderValue, X_CONTENT_TYPE_OPTIONS};
use hyper::{Method, Request, Response, StatusCode};
use time::UtcOffset;
use tokio::net::TcpListener;
use tokio::sync::{mpsc, oneshot};

use super::model::SitePage;
use super::{SitePageOptions, look, manual};
use crate::cluster::Language;
use crate::error::{JobError, Kind};
use crate::event::{Events, silent};
use crate::http_server::serve_http;
use crate::printable;
use crate::quantity::machine_zone;

/// Maximum number of concurrent connections.
const CONNECTIONS: usize = 32;
/// How long the page is cached before the cluster is inspected again, regardless of the number of browsers.
const FRESH: Duration = Duration::from_secs(30);
/// The browser's reload interval in seconds.
const REFRESH: u64 = 60;

/// A request for the current page.
type Asked = oneshot::Sender<Result<Arc<SitePage>, String>>;

const NOT_FOUND: &str = "no such page: see / and /en/docs/";

#[derive(Debug, PartialEq, Eq)]
enum Route<'a> {
    Cluster(Language),
    /// A manual topic; empty for the index.
    Manual(Language, &'a str),
}

struct PageServer {
    port: u16,
    language: Language,
    zone: UtcOffset,
    ask: mpsc::Sender<Asked>,
}

/// Serves the page until the process ends. Calls `ready` with the address.
pub async fn serve(
    options: SitePageOptions,
    port: u16,
    events: &Events,
    ready: impl Fn(SocketAddr) -> Result<(), JobError>,
) -> Result<(), JobError> {
    let wanted = SocketAddr::from((Ipv4Addr::LOCALHOST, port));
    let busy = |error| {
        JobError::new(Kind::Usage, format!("cannot listen on {wanted}")).because(error).hint("--port names another one")
    };
    let listener = TcpListener::bind(wanted).await.map_err(busy)?;
    let address = listener.local_addr().map_err(busy)?;
    // Prompt about unknown hosts before the first browser connects.
    let first = look(&options, events).await?;
    ready(address)?;
    let (ask, mut asked) = mpsc::channel(CONNECTIONS);
    let server = Arc::new(PageServer { port: address.port(), language: options.language, zone: machine_zone(), ask });
    let answer = move |request| {
        let server = server.clone();
        async move { server.answer(&request).await }
    };
    tokio::spawn(serve_http(listener, CONNECTIONS, answer));
    let (mut seen, mut page) = (Instant::now(), Arc::new(first));
    // Handle requests sequentially, so that many browsers cost no more than one.
    while let Some(answer) = asked.recv().await {
        let mut outcome = Ok(page.clone());
        if seen.elapsed() > FRESH {
            match look(&options, &silent()).await {
                Ok(new) => {
                    (seen, page) = (Instant::now(), Arc::new(new));
                    outcome = Ok(page.clone());
                }
                Err(error) => outcome = Err(error.to_string()),
            }
        }
        // The browser may have disconnected.
        let _ = answer.send(outcome);
    }
    Ok(())
}

impl PageServer {
    async fn answer<B>(&self, request: &Request<B>) -> Response<Full<Bytes>> {
        let language = match route(request, self.port, self.language) {
            Ok(Route::Cluster(language)) => language,
            Ok(Route::Manual(language, topic)) => {
                let page = manual::page(topic, request.uri().query().unwrap_or_default(), language);
                return page.map_or_else(|| plain(StatusCode::NOT_FOUND, NOT_FOUND), html);
            }
            Err((status, text)) => return plain(status, text),
        };
        let (answer, page) = oneshot::channel();
        let asked = self.ask.send(answer).await;
        let page = match (asked, page.await) {
            (Ok(()), Ok(Ok(page))) => page,
            (_, Ok(Err(error))) => return plain(StatusCode::BAD_GATEWAY, &error),
            _ => return plain(StatusCode::BAD_GATEWAY, "kk has ended"),
        };
        html(super::page(&page, language, self.zone, Some(REFRESH)))
    }
}

fn html(page: Result<String, minijinja::Error>) -> Response<Full<Bytes>> {
    match page {
        Ok(text) => response(StatusCode::OK, text, "text/html; charset=utf-8"),
        Err(error) => plain(StatusCode::INTERNAL_SERVER_ERROR, &error.to_string()),
    }
}

fn plain(status: StatusCode, text: &str) -> Response<Full<Bytes>> {
    response(status, format!("{}\n", printable::message(text)), "text/plain; charset=utf-8")
}

/// Routes a request. A `Host` header that does not name this machine means that another website is trying to read the page.
fn route<B>(request: &Request<B>, port: u16, own: Language) -> Result<Route<'_>, (StatusCode, &'static str)> {
    let host = request.headers().get(HOST).and_then(|host| host.to_str().ok()).unwrap_or_default();
    if ![format!("127.0.0.1:{port}"), format!("localhost:{port}")].iter().any(|one| one == host) {
        return Err((StatusCode::MISDIRECTED_REQUEST, "this page is for browsers on this machine"));
    }
    if request.method() != Method::GET {
        return Err((StatusCode::METHOD_NOT_ALLOWED, "there is nothing to change here"));
    }
    let path = request.uri().path().trim_start_matches('/');
    let (first, topic) = path.split_once("/docs/").map_or((path, None), |(first, topic)| (first, Some(topic)));
    match (Language::ALL.iter().copied().find(|language| language.name() == first), topic) {
        (Some(language), Some(topic)) => Ok(Route::Manual(language, topic)),
        (Some(language), None) => Ok(Route::Cluster(language)),
        (None, _) if path.is_empty() => Ok(Route::Cluster(own)),
        (None, _) => Err((StatusCode::NOT_FOUND, NOT_FOUND)),
    }
}

fn response(status: StatusCode, text: String, kind: &'static str) -> Response<Full<Bytes>> {
    let mut response = Response::new(Full::new(Bytes::from(text)));
    *response.status_mut() = status;
    let headers = response.headers_mut();
    headers.insert(CONTENT_TYPE, HeaderValue::from_static(kind));
    headers.insert(CACHE_CONTROL, HeaderValue::from_static("no-store"));
    headers.insert(X_CONTENT_TYPE_OPTIONS, HeaderValue::from_static("nosniff"));
    let policy =
        "default-src 'none'; style-src 'unsafe-inline'; frame-ancestors 'none'; form-action 'self'; base-uri 'none'";
    headers.insert(CONTENT_SECURITY_POLICY, HeaderValue::from_static(policy));
    response
}

#[cfg(test)]
mod tests {
    use super::*;

    fn asked(method: &str, host: &str, path: &str) -> Result<String, u16> {
        let request = Request::builder().method(method).uri(path).header(HOST, host).body(()).unwrap();
        route(&request, 8099, Language::English)
            .map(|route| format!("{route:?}"))
            .map_err(|(status, _)| status.as_u16())
    }

    #[test]
    fn only_browsers_of_this_machine_see_the_page() {
        assert_eq!(asked("GET", "127.0.0.1:8099", "/").unwrap(), "Cluster(English)");
        assert_eq!(asked("GET", "localhost:8099", "/zh").unwrap(), "Cluster(Chinese)");
        assert_eq!(asked("GET", "localhost:8099", "/zh/docs/etcd").unwrap(), "Manual(Chinese, \"etcd\")");
        // DNS rebinding: a foreign name that resolves to 127.0.0.1.
        assert_eq!(asked("GET", "rebind.example.com:8099", "/"), Err(421));
        assert_eq!(asked("GET", "127.0.0.1", "/"), Err(421));
        assert_eq!(asked("POST", "127.0.0.1:8099", "/"), Err(405));
        assert_eq!(asked("GET", "127.0.0.1:8099", "/etc/passwd"), Err(404));
    }
}
