//! Aborts connections whose client reads too slowly.

use std::io;
use std::pin::Pin;
use std::task::{Context, Poll, ready};
use std::time::Duration;

use tokio::io::{AsyncRead, AsyncWrite, ReadBuf};
use tokio::time::{Instant, Sleep};

use super::body::WaitingBodies;
use crate::pace::{LeastRate, Pace};

/// How long a client may stall while others wait for the memory it uses.
const WHILE_OTHERS_WAIT: Duration = Duration::from_secs(5);

/// A stream whose writes fail when they are too slow.
pub(super) struct TimedStream<S> {
    stream: S,
    pace: Pace,
    others: WaitingBodies,
    /// When the write times out or is checked again; only meaningful while a write is blocked.
    end: Pin<Box<Sleep>>,
    /// When the current write became blocked.
    since: Option<Instant>,
}

impl<S> TimedStream<S> {
    pub fn new(stream: S, rate: LeastRate, others: WaitingBodies) -> Self {
        Self { stream, others, pace: Pace::new(rate), end: Box::pin(tokio::time::sleep(rate.window)), since: None }
    }

    fn watch<T>(&mut self, done: Poll<io::Result<T>>, context: &mut Context<'_>) -> Poll<io::Result<T>> {
        if done.is_ready() {
            if let Some(since) = self.since.take() {
                self.pace.waited(since.elapsed());
            }
            return done;
        }
        let now = Instant::now();
        let since = *self.since.get_or_insert(now);
        let end = since + self.pace.left();
        if since == now {
            self.end.as_mut().reset(end.min(now + WHILE_OTHERS_WAIT));
        }
        loop {
            ready!(self.end.as_mut().poll(context));
            if Instant::now() >= end || self.others.is_any() {
                return Poll::Ready(Err(io::Error::new(io::ErrorKind::TimedOut, self.pace.too_slow())));
            }
            self.end.as_mut().reset(end.min(Instant::now() + WHILE_OTHERS_WAIT));
        }
    }

    fn wrote(&mut self, done: Poll<io::Result<usize>>, context: &mut Context<'_>) -> Poll<io::Result<usize>> {
        let done = ready!(self.watch(done, context));
        self.pace.moved(done.as_ref().map_or(0, |bytes| *bytes as u64));
        Poll::Ready(done)
    }
}

impl<S: AsyncRead + Unpin> AsyncRead for TimedStream<S> {
    fn poll_read(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        buffer: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_read(context, buffer)
    }
}

impl<S: AsyncWrite + Unpin> AsyncWrite for TimedStream<S> {
    fn poll_write(mut self: Pin<&mut Self>, context: &mut Context<'_>, bytes: &[u8]) -> Poll<io::Result<usize>> {
        let done = Pin::new(&mut self.stream).poll_write(context, bytes);
        self.wrote(done, context)
    }

    fn poll_flush(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        let done = Pin::new(&mut self.stream).poll_flush(context);
        self.watch(done, context)
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        let done = Pin::new(&mut self.stream).poll_shutdown(context);
        self.watch(done, context)
    }

    fn poll_write_vectored(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        pieces: &[io::IoSlice<'_>],
    ) -> Poll<io::Result<usize>> {
        let done = Pin::new(&mut self.stream).poll_write_vectored(context, pieces);
        self.wrote(done, context)
    }

    fn is_write_vectored(&self) -> bool {
        self.stream.is_write_vectored()
    }
}

#[cfg(test)]
mod tests {
    use tokio::io::{AsyncReadExt, AsyncWriteExt};

    use super::*;

    /// Writes `bytes` bytes to a client that reads four bytes every five milliseconds.
    async fn written(bytes: usize, rate: LeastRate) -> io::Result<()> {
        let (near, mut far) = tokio::io::duplex(4);
        tokio::spawn(async move {
            loop {
                tokio::time::sleep(Duration::from_millis(5)).await;
                if far.read_exact(&mut [0; 4]).await.is_err() {
                    return;
                }
            }
        });
        TimedStream::new(near, rate, WaitingBodies::default()).write_all(&vec![7; bytes]).await
    }

    #[tokio::test]
    async fn who_takes_nothing_is_given_up() {
        let (near, _far) = tokio::io::duplex(4);
        let rate = LeastRate { bytes: 1, window: Duration::from_millis(20) };
        let error = TimedStream::new(near, rate, WaitingBodies::default()).write_all(&[7; 16]).await.unwrap_err();
        assert_eq!(error.kind(), io::ErrorKind::TimedOut);
    }

    #[tokio::test]
    async fn who_takes_hardly_anything_is_given_up() {
        let rate = LeastRate { bytes: 1000, window: Duration::from_millis(100) };
        assert_eq!(written(4000, rate).await.unwrap_err().kind(), io::ErrorKind::TimedOut);
        written(400, LeastRate { window: Duration::from_secs(60), ..rate }).await.unwrap();
    }
}
