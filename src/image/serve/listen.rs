//! Accepts connections, serves each in its own task, and shuts down gracefully.

use std::convert::Infallible;
use std::io;
use std::net::IpAddr;
use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use futures::{Stream, StreamExt, TryStreamExt};
use http_body_util::combinators::UnsyncBoxBody;
use http_body_util::{BodyExt, Empty, Full, StreamBody};
use hyper::body::{Frame, Incoming};
use hyper::header::{CONNECTION, HeaderValue};
use hyper::service::service_fn;
use hyper::{Request, Response, StatusCode};
use hyper_util::rt::TokioIo;
use rustls::ServerConfig;
use tokio::io::{AsyncRead, AsyncWrite};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::watch;
use tokio_rustls::TlsAcceptor;
use tokio_util::task::TaskTracker;

use super::admission::{Admission, AdmittedConnection, ServerLimits};
use super::answer::{Answer, AnswerBody, RequestRefusal, answer};
use super::body;
pub use super::body::BlobSource;
use super::patient::TimedStream;
use super::shelf::Shelf;
use crate::http_server;

/// The grace period for requests in flight at shutdown.
const FAREWELL: Duration = Duration::from_secs(10);

/// The buffer size in bytes for request headers and for pending response data.
const BUFFER: usize = 32 << 10;

/// The maximum number of request headers.
const MOST_HEADERS: usize = 64;

/// The delay after a failed accept, which usually means that file descriptors ran out.
const BREATH: Duration = Duration::from_millis(100);

/// A request that was answered.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Served {
    pub peer: IpAddr,
    pub method: String,
    /// Path and query.
    pub address: String,
    pub status: u16,
    /// Bytes of content that were sent.
    pub bytes: u64,
    /// Why the response was cut short; `None` if it was complete or the client disconnected.
    pub failure: Option<String>,
}

/// A callback invoked for every request once its response is sent or aborted.
pub type RequestWatcher = Arc<dyn Fn(Served) + Send + Sync>;

/// A configured registry server, ready to accept connections.
pub struct RegistryServer {
    pub shelf: Shelf,
    pub source: Arc<dyn BlobSource>,
    /// `None` means plain HTTP.
    pub tls: Option<Arc<ServerConfig>>,
    pub watch: RequestWatcher,
    pub limits: ServerLimits,
}

type SentBody = UnsyncBoxBody<Bytes, io::Error>;

struct ServerState {
    server: RegistryServer,
    admission: Admission,
    tls: Option<TlsAcceptor>,
}

/// Whether a connection is served or rejected.
#[derive(Clone)]
enum ConnectionAnswer {
    Served(Arc<AdmittedConnection>),
    SentAway,
}

impl RegistryServer {
    /// Serves until `stop` is set, then gives requests in flight a grace period.
    pub async fn run(self, listener: TcpListener, mut stop: watch::Receiver<bool>) {
        let tls = self.tls.clone().map(TlsAcceptor::from);
        let admission = Admission::new(self.limits.clone());
        let shared = Arc::new(ServerState { server: self, admission, tls });
        let tasks = TaskTracker::new();
        loop {
            let accepted = tokio::select! {
                accepted = listener.accept() => accepted,
                () = told(&mut stop) => break,
            };
            let Ok((stream, peer)) = accepted else {
                tokio::time::sleep(BREATH).await;
                continue;
            };
            let _ = stream.set_nodelay(true);
            tasks.spawn(admit(shared.clone(), stream, peer.ip().to_canonical(), stop.clone()));
        }
        drop(listener);
        tasks.close();
        let _ = tokio::time::timeout(FAREWELL, tasks.wait()).await;
    }
}

/// Waits for the stop signal. A dropped sender also counts as one.
async fn told(stop: &mut watch::Receiver<bool>) {
    let _ = stop.wait_for(|stop| *stop).await;
}

/// Serves a connection if a slot becomes free in time; otherwise sends a rejection or closes it.
async fn admit(shared: Arc<ServerState>, stream: TcpStream, peer: IpAddr, stop: watch::Receiver<bool>) {
    let admission = &shared.admission;
    let guest = admission.arrive(peer);
    let place = if guest.is_some() { admission.place().await } else { None };
    if let (Some(guest), Some(_place)) = (guest, place) {
        let treatment = ConnectionAnswer::Served(Arc::new(guest));
        return connection(shared.clone(), stream, peer, treatment, stop).await;
    }
    if let Some(_refusal) = admission.refuse() {
        let told = connection(shared.clone(), stream, peer, ConnectionAnswer::SentAway, stop);
        let _ = tokio::time::timeout(admission.limits.handshake, told).await;
    }
}

async fn connection(
    shared: Arc<ServerState>,
    stream: TcpStream,
    peer: IpAddr,
    treatment: ConnectionAnswer,
    stop: watch::Receiver<bool>,
) {
    match shared.tls.clone() {
        None => requests(shared, stream, peer, treatment, stop).await,
        Some(tls) => {
            // A client that does not trust the certificate reports the error itself.
            let handshake = tokio::time::timeout(shared.admission.limits.handshake, tls.accept(stream));
            if let Ok(Ok(stream)) = handshake.await {
                requests(shared, stream, peer, treatment, stop).await;
            }
        }
    }
}

async fn requests<S>(
    shared: Arc<ServerState>,
    stream: S,
    peer: IpAddr,
    treatment: ConnectionAnswer,
    mut stop: watch::Receiver<bool>,
) where
    S: AsyncRead + AsyncWrite + Unpin + Send + 'static,
{
    let ServerLimits { taken, headers, .. } = shared.admission.limits;
    let stream = TokioIo::new(TimedStream::new(stream, taken, shared.admission.short_of_memory.clone()));
    let mut builder = http_server::http(headers);
    builder.max_buf_size(BUFFER).max_headers(MOST_HEADERS);
    let service = service_fn(move |request| {
        let (shared, treatment) = (shared.clone(), treatment.clone());
        async move {
            let mut response = match treatment {
                ConnectionAnswer::Served(guest) => respond(&shared, request, peer, &guest).await,
                ConnectionAnswer::SentAway => {
                    let refusal = RequestRefusal::Crowded.answer();
                    response(refusal.status, refusal.headers, text(refusal.content))
                }
            };
            // A keep-alive connection would occupy a slot that a queued connection needs.
            if shared.admission.is_crowded() || response.status() == StatusCode::SERVICE_UNAVAILABLE {
                response.headers_mut().insert(CONNECTION, HeaderValue::from_static("close"));
            }
            Ok::<_, Infallible>(response)
        }
    });
    let mut connection = std::pin::pin!(builder.serve_connection(stream, service));
    // A connection fails if the client disconnects or the bundle cannot be read; the body reports both.
    tokio::select! {
        _ = connection.as_mut() => {}
        () = told(&mut stop) => {
            connection.as_mut().graceful_shutdown();
            let _ = connection.await;
        }
    }
}

async fn respond(
    shared: &ServerState,
    request: Request<Incoming>,
    peer: IpAddr,
    guest: &AdmittedConnection,
) -> Response<SentBody> {
    let uri = request.uri();
    let RegistryServer { shelf, source, watch, .. } = &shared.server;
    let Answer { status, headers, content } =
        answer(shelf, request.method(), uri.path(), uri.query(), request.headers());
    let told = Served {
        peer,
        method: request.method().to_string(),
        address: uri.path_and_query().map(ToString::to_string).unwrap_or_default(),
        status: status.as_u16(),
        bytes: 0,
        failure: None,
    };
    let mut teller = RequestReport { told, watch: watch.clone() };
    let body = match content {
        AnswerBody::Nothing => Empty::new().map_err(|never| match never {}).boxed_unsync(),
        AnswerBody::Bytes(bytes) => {
            teller.told.bytes = bytes.len() as u64;
            Full::new(Bytes::from(bytes)).map_err(|never| match never {}).boxed_unsync()
        }
        AnswerBody::Blob { digest, from, length } => {
            let memory = [guest.memory(), &shared.admission.memory];
            match body::open(source.clone(), memory, digest, from, length).await {
                Ok(pieces) => told_of(pieces, teller),
                Err(error) => {
                    let refusal = RequestRefusal::Unreadable.answer();
                    teller.told.status = refusal.status.as_u16();
                    teller.told.failure = Some(error.to_string());
                    drop(teller);
                    return response(refusal.status, refusal.headers, text(refusal.content));
                }
            }
        }
    };
    response(status, headers, body)
}

fn text(content: AnswerBody) -> SentBody {
    let bytes = if let AnswerBody::Bytes(bytes) = content { bytes } else { Vec::new() };
    Full::new(Bytes::from(bytes)).map_err(|never| match never {}).boxed_unsync()
}

fn response(status: StatusCode, headers: hyper::HeaderMap, body: SentBody) -> Response<SentBody> {
    let mut response = Response::new(body);
    *response.status_mut() = status;
    *response.headers_mut() = headers;
    response
}

/// Wraps a body so that the request is reported when the body ends, whether or not it was fully sent.
fn told_of(pieces: impl Stream<Item = io::Result<Bytes>> + Send + 'static, mut teller: RequestReport) -> SentBody {
    let frames = pieces.inspect(move |piece| teller.note(piece));
    StreamBody::new(frames.map_ok(Frame::data)).boxed_unsync()
}

/// Reports a request when dropped.
struct RequestReport {
    told: Served,
    watch: RequestWatcher,
}

impl RequestReport {
    fn note(&mut self, piece: &io::Result<Bytes>) {
        match piece {
            Ok(piece) => self.told.bytes += piece.len() as u64,
            Err(error) => self.told.failure = Some(error.to_string()),
        }
    }
}

impl Drop for RequestReport {
    fn drop(&mut self) {
        (self.watch)(self.told.clone());
    }
}
