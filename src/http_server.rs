//! Accepts a limited number of concurrent connections, each in its own task, and serves HTTP on them.

use std::convert::Infallible;
use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use http_body_util::Full;
use hyper::body::Incoming;
use hyper::server::conn::http1;
use hyper::service::service_fn;
use hyper::{Request, Response};
use hyper_util::rt::{TokioIo, TokioTimer};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::{OwnedSemaphorePermit, Semaphore};

/// The delay after a failed accept, which happens at the open file limit.
const PAUSE: Duration = Duration::from_millis(100);

/// Timeout for a client to send the request headers.
const HEADERS: Duration = Duration::from_secs(10);

/// Serves short text responses until the process exits, on at most `places` connections at a time.
pub async fn serve_http<S, F>(listener: TcpListener, places: usize, answer: S)
where
    S: Fn(Request<Incoming>) -> F + Clone + Send + Sync + 'static,
    F: Future<Output = Response<Full<Bytes>>> + Send,
{
    let serve = |stream: TcpStream, place| {
        let answer = answer.clone();
        async move {
            let service = service_fn(|request| {
                let answered = answer(request);
                async move { Ok::<_, Infallible>(answered.await) }
            });
            // Fails if the client disconnects.
            let _ = http(HEADERS).serve_connection(TokioIo::new(stream), service).await;
            drop(place);
        }
    };
    serve_each(listener, places, serve).await;
}

/// Configures HTTP for one connection, with a timeout for the request headers.
pub fn http(headers: Duration) -> http1::Builder {
    let mut builder = http1::Builder::new();
    builder.timer(TokioTimer::new()).header_read_timeout(headers);
    builder
}

/// Passes each connection to `serve` with one of `places` permits, until the process exits. While all permits are held, new connections
/// wait.
pub async fn serve_each<S, F>(listener: TcpListener, places: usize, serve: S)
where
    S: Fn(TcpStream, OwnedSemaphorePermit) -> F,
    F: Future<Output = ()> + Send + 'static,
{
    let places = Arc::new(Semaphore::new(places));
    loop {
        let Ok(place) = places.clone().acquire_owned().await else { return };
        match listener.accept().await {
            Ok((stream, _)) => drop(tokio::spawn(serve(stream, place))),
            Err(_) => tokio::time::sleep(PAUSE).await,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use tokio::io::{AsyncReadExt, AsyncWriteExt};

    #[tokio::test]
    async fn a_connection_waits_for_a_place() {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let address = listener.local_addr().unwrap();
        tokio::spawn(serve_each(listener, 1, |mut stream, place| async move {
            stream.write_all(b"!").await.unwrap();
            let _ = stream.read(&mut [0]).await;
            drop(place);
        }));
        let mut first = TcpStream::connect(address).await.unwrap();
        let mut second = TcpStream::connect(address).await.unwrap();
        assert_eq!(first.read_u8().await.unwrap(), b'!');
        let early = tokio::time::timeout(Duration::from_millis(50), second.read_u8()).await;
        assert!(early.is_err(), "both were served at the same time");
        drop(first);
        assert_eq!(second.read_u8().await.unwrap(), b'!');
    }
}
