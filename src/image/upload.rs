//! Pushes one blob to a repository: checks whether it exists, tries to mount it, or uploads it in one request.

use std::io::{self, Read};
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, PoisonError};

use bytes::{Bytes, BytesMut};
use futures::future::BoxFuture;
use futures::stream::unfold;
use reqwest::header::{CONTENT_TYPE, HeaderValue, LOCATION};
use reqwest::{Method, StatusCode, Url};

use crate::digest::Digest;

use super::auth::TokenScope;
use super::client::RegistryClient;
use super::error::{FailedAction, RegistryError};
use super::retry;
use super::transport::{Call, CallBody};

/// The chunk size for reading and sending. An upload uses at most four chunks of memory.
const PIECE: usize = 1 << 20;

/// The size of each write to the connection, which is the unit of progress for detecting a slow registry.
const FRAME: usize = 32 << 10;

/// Opens a blob for reading from the start.
pub(super) type OpenUpload<'a> = &'a (dyn Fn() -> io::Result<Box<dyn Read + Send>> + Send + Sync);

/// Called before each chunk with the number of bytes sent including that chunk. May delay the chunk.
pub(super) type UploadGate = Arc<dyn Fn(u64) -> BoxFuture<'static, ()> + Send + Sync>;

/// Whether the repository has this blob.
pub(super) async fn has_blob(
    client: &RegistryClient,
    repository: &str,
    digest: &Digest,
) -> Result<bool, RegistryError> {
    let subject = client.subject(repository, format!("looking for blob {digest}"));
    let url = client.transport().url(&format!("{repository}/blobs/{digest}"))?;
    match client.call(&Call::new(Method::HEAD, url, subject), &TokenScope::push(repository)).await {
        Ok(_) => Ok(true),
        Err(error) if error.is_not_found() => Ok(false),
        Err(error) => Err(error),
    }
}

/// Mounts a blob from another repository of the same registry. Returns only whether it worked, because the blob can be uploaded after any
/// failure (distribution specification, "Mounting a blob from another repository").
pub(super) async fn mount(client: &RegistryClient, repository: &str, digest: &Digest, from: &str) -> bool {
    let subject = client.subject(repository, format!("mounting blob {digest}"));
    let Ok(mut url) = client.transport().url(&format!("{repository}/blobs/uploads/")) else { return false };
    url.query_pairs_mut().append_pair("mount", &digest.to_string()).append_pair("from", from);
    let mut call = Call::new(Method::POST, url, subject);
    call.repeat = false;
    let scope = TokenScope::push(repository).and_pull(from);
    match client.call(&call, &scope).await {
        Ok(response) if response.status() == StatusCode::CREATED => true,
        Ok(response) => {
            // The registry started an upload instead. Cancel it, because the caller starts its own.
            if let Some(location) = response.headers().get(LOCATION)
                && let Ok(url) = client.transport().given(response.url(), location, &call.subject)
            {
                let mut cancel = Call::new(Method::DELETE, url, call.subject.clone());
                cancel.repeat = false;
                let _ = client.call(&cancel, &scope).await;
            }
            false
        }
        Err(_) => false,
    }
}

/// Why an upload failed.
pub(super) enum UploadError {
    /// The local source could not be read.
    Source(io::Error),
    Registry(RegistryError),
}

impl From<RegistryError> for UploadError {
    fn from(error: RegistryError) -> Self {
        Self::Registry(error)
    }
}

/// Uploads a blob in one request, restarting from the first byte if the connection breaks.
pub(super) async fn upload(
    client: &RegistryClient,
    repository: &str,
    digest: &Digest,
    size: u64,
    open: OpenUpload<'_>,
    watch: &UploadGate,
) -> Result<(), UploadError> {
    let patience = client.transport().patience;
    let mut attempt = 1;
    loop {
        let error = match upload_once(client, repository, digest, size, open, watch).await {
            Ok(()) => return Ok(()),
            Err(UploadError::Registry(RegistryError::Refused { subject, status: 413, .. })) => {
                return Err(RegistryError::TooLarge { subject, size }.into());
            }
            Err(UploadError::Registry(error)) => forgotten(error),
            Err(error) => return Err(error),
        };
        let Some(pause) = retry::next(&patience, &error, attempt, None) else { return Err(error.into()) };
        // The upload may have succeeded even though its response was lost.
        if has_blob(client, repository, digest).await? {
            return Ok(());
        }
        tokio::time::sleep(pause).await;
        attempt += 1;
    }
}

/// Treats the 404 for an upload that the registry discarded (after a restart or timeout) as an interrupted upload.
fn forgotten(error: RegistryError) -> RegistryError {
    match error {
        RegistryError::NotFound { subject, said } if said.code == "BLOB_UPLOAD_UNKNOWN" => {
            RegistryError::Transport { subject, source: "the registry has forgotten the upload".into() }
        }
        error => error,
    }
}

async fn upload_once(
    client: &RegistryClient,
    repository: &str,
    digest: &Digest,
    size: u64,
    open: OpenUpload<'_>,
    watch: &UploadGate,
) -> Result<(), UploadError> {
    let subject = client.subject(repository, format!("uploading blob {digest}"));
    let scope = TokenScope::push(repository);
    let mut url = begin(client, repository, &subject, &scope).await?;
    url.query_pairs_mut().append_pair("digest", &digest.to_string());
    let failed: Arc<Mutex<Option<io::Error>>> = Arc::default();
    let body = |moved: Arc<AtomicU64>| match open() {
        Ok(reader) => body(reader, size, moved, watch.clone(), failed.clone()),
        Err(error) => {
            let text = error.to_string();
            *failed.lock().unwrap_or_else(PoisonError::into_inner) = Some(error);
            reqwest::Body::wrap_stream(futures::stream::iter([Err::<Bytes, _>(io::Error::other(text))]))
        }
    };
    let mut call =
        Call::new(Method::PUT, url, subject).header(CONTENT_TYPE, HeaderValue::from_static("application/octet-stream"));
    call.repeat = false;
    call.body = if size == 0 { CallBody::Bytes(Bytes::new()) } else { CallBody::Stream { open: &body, size } };
    let outcome = client.call(&call, &scope).await;
    drop(call);
    match (outcome, failed.lock().unwrap_or_else(PoisonError::into_inner).take()) {
        (Ok(_), _) => Ok(()),
        (Err(_), Some(error)) => Err(UploadError::Source(error)),
        (Err(error), None) => Err(error.into()),
    }
}

/// Starts an upload and returns the URL to send the data to.
async fn begin(
    client: &RegistryClient,
    repository: &str,
    subject: &FailedAction,
    scope: &TokenScope,
) -> Result<Url, RegistryError> {
    let url = client.transport().url(&format!("{repository}/blobs/uploads/"))?;
    let response = client.call(&Call::new(Method::POST, url, subject.clone()), scope).await?;
    match response.headers().get(LOCATION) {
        Some(location) => client.transport().given(response.url(), location, subject),
        None => Err(RegistryError::Protocol {
            subject: Box::new(subject.clone()),
            reason: "it started an upload but sent no address for it".into(),
        }),
    }
}

/// Returns a body that is read on its own thread, at most two chunks ahead of the connection.
fn body(
    mut reader: Box<dyn Read + Send>,
    size: u64,
    moved: Arc<AtomicU64>,
    watch: UploadGate,
    failed: Arc<Mutex<Option<io::Error>>>,
) -> reqwest::Body {
    let (sender, receiver) = tokio::sync::mpsc::channel::<io::Result<Bytes>>(2);
    tokio::task::spawn_blocking(move || {
        let mut left = size;
        while left > 0 {
            let want = left.min(PIECE as u64) as usize;
            // Send the last chunk only after the source has verified its content, which it does at EOF.
            let piece = read_piece(&mut reader, want)
                .and_then(|piece| if want as u64 == left { ends(&mut reader).map(|()| piece) } else { Ok(piece) });
            let piece = match piece {
                Ok(piece) => piece,
                Err(error) => {
                    let text = error.to_string();
                    *failed.lock().unwrap_or_else(PoisonError::into_inner) = Some(error);
                    let _ = sender.blocking_send(Err(io::Error::other(text)));
                    return;
                }
            };
            left -= want as u64;
            // The receiver is gone, so the request has ended.
            if sender.blocking_send(Ok(piece)).is_err() {
                return;
            }
        }
    });
    let frames = unfold((receiver, Bytes::new(), moved, watch), |(mut receiver, mut piece, moved, watch)| async move {
        if piece.is_empty() {
            piece = match receiver.recv().await? {
                Ok(piece) => piece,
                Err(error) => return Some((Err(error), (receiver, piece, moved, watch))),
            };
            watch(moved.load(Ordering::Relaxed) + piece.len() as u64).await;
        }
        let frame = piece.split_to(piece.len().min(FRAME));
        moved.fetch_add(frame.len() as u64, Ordering::Relaxed);
        Some((Ok::<_, io::Error>(frame), (receiver, piece, moved, watch)))
    });
    reqwest::Body::wrap_stream(frames)
}

fn ends(reader: &mut dyn Read) -> io::Result<()> {
    match reader.read(&mut [0])? {
        0 => Ok(()),
        _ => Err(io::Error::new(io::ErrorKind::InvalidData, "it is longer than its declared size")),
    }
}

fn read_piece(reader: &mut dyn Read, length: usize) -> io::Result<Bytes> {
    let mut piece = BytesMut::zeroed(length);
    reader.read_exact(&mut piece)?;
    Ok(piece.freeze())
}
