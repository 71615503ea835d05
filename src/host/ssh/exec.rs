//! Runs one command on one channel: its input, output and exit status.

use std::io;
use std::time::Duration;

use bytes::Bytes;
use russh::client::Msg;
use russh::{ChannelMsg, ChannelReadHalf, ChannelWriteHalf, Sig};
use tokio::io::AsyncWriteExt;
use tokio::sync::{OwnedSemaphorePermit, mpsc};

use crate::host::machine::{KEPT_STDERR, LARGEST_STDERR, LARGEST_STDOUT};

/// How long a channel may stay open and silent after its command exits. A daemon that it started may keep its standard output open.
const LINGER: Duration = Duration::from_secs(5);

/// The standard input of a command.
pub(super) enum Input {
    /// These bytes. The input then stays open until the command exits.
    Held(Vec<u8>),
    /// These bytes, then EOF.
    Once(Vec<u8>),
    /// A stream, then EOF. An error in the stream ends the command.
    Stream(mpsc::Receiver<io::Result<Bytes>>),
}

/// The exit status and output of a command.
#[derive(Debug, Default)]
pub(super) struct Finished {
    /// The exit status; `None` if a signal or a lost connection ended the command.
    pub status: Option<u32>,
    pub signal: Option<String>,
    pub stdout: Vec<u8>,
    pub stderr: Vec<u8>,
}

/// Why a command did not run to completion.
#[derive(Debug, thiserror::Error)]
pub(super) enum ExecError {
    #[error("the server refuses to run commands")]
    Refused,
    #[error("it printed more than {} MiB", LARGEST_STDOUT >> 20)]
    TooMuchOutput,
    #[error("it complained of more than {} MiB to standard error", LARGEST_STDERR >> 20)]
    TooMuchComplaint,
    #[error("reading what is to be sent failed: {0}")]
    Source(io::Error),
    /// The receiver of the output has stopped, and has its own error.
    #[error("its output is not read")]
    Unwanted,
    /// The connection is gone.
    #[error("the connection is gone")]
    Gone,
}

/// An open channel. Dropping it closes it, which ends the command of a [`crate::host::frame`].
pub(super) struct Channel {
    reader: ChannelReadHalf,
    writer: Option<ChannelWriteHalf<Msg>>,
    permit: Option<OwnedSemaphorePermit>,
}

impl Channel {
    pub fn new(channel: russh::Channel<Msg>, permit: OwnedSemaphorePermit) -> Self {
        let (reader, writer) = channel.split();
        Self { reader, writer: Some(writer), permit: Some(permit) }
    }

    /// Runs a command. A separate task writes the input, because a command that exits without reading it all never reopens the window, and
    /// the write would block forever.
    pub async fn exec(self, command: &str, input: Input) -> Result<Finished, ExecError> {
        self.exec_into(command, input, None).await
    }

    /// Runs a command. If a receiver is given, standard output is streamed to it instead of being kept in [`Finished`]. A slow receiver
    /// slows the command down through the channel window.
    pub async fn exec_into(
        mut self,
        command: &str,
        input: Input,
        taker: Option<&mpsc::Sender<Bytes>>,
    ) -> Result<Finished, ExecError> {
        let writer = self.writer.as_ref().ok_or(ExecError::Gone)?;
        writer.exec(true, command).await.map_err(|_| ExecError::Gone)?;
        let feeding = feed(writer.make_writer(), input);
        let mut feeder = AbortOnDrop(tokio::spawn(feeding));
        let mut fed = false;
        let mut finished = Finished::default();
        let mut ended = false;
        let mut complained = 0;
        loop {
            let message = tokio::select! {
                message = self.reader.wait() => message,
                result = &mut feeder.0, if !fed => {
                    fed = true;
                    if let Ok(Err(FeedError::Source(error))) = result {
                        return Err(ExecError::Source(error));
                    }
                    continue;
                }
                () = tokio::time::sleep(LINGER), if ended => break,
            };
            match message {
                None | Some(ChannelMsg::Close) => {
                    // The server has closed its side, and russh has answered: there is nothing left to close.
                    self.writer = None;
                    break;
                }
                Some(ChannelMsg::Data { data }) => {
                    if let Some(taker) = taker {
                        taker.send(data).await.map_err(|_| ExecError::Unwanted)?;
                        continue;
                    }
                    if finished.stdout.len() + data.len() > LARGEST_STDOUT {
                        return Err(ExecError::TooMuchOutput);
                    }
                    finished.stdout.extend_from_slice(&data);
                }
                Some(ChannelMsg::ExtendedData { data, .. }) => {
                    complained += data.len();
                    if complained > LARGEST_STDERR {
                        return Err(ExecError::TooMuchComplaint);
                    }
                    finished.stderr.extend_from_slice(&data);
                    if finished.stderr.len() > 2 * KEPT_STDERR {
                        finished.stderr.drain(..finished.stderr.len() - KEPT_STDERR);
                    }
                }
                Some(ChannelMsg::ExitStatus { exit_status }) => {
                    finished.status = Some(exit_status);
                    ended = true;
                }
                Some(ChannelMsg::ExitSignal { signal_name, .. }) => {
                    finished.signal = Some(signal_text(&signal_name));
                    ended = true;
                }
                Some(ChannelMsg::Failure) => return Err(ExecError::Refused),
                // EOF may come before the exit status.
                Some(_) => {}
            }
        }
        match ended {
            true => Ok(finished),
            false => Err(ExecError::Gone),
        }
    }
}

impl Drop for Channel {
    fn drop(&mut self) {
        // russh does not close a channel on drop, so the command would keep running and keep its session.
        let (Some(writer), permit) = (self.writer.take(), self.permit.take()) else { return };
        if let Ok(runtime) = tokio::runtime::Handle::try_current() {
            runtime.spawn(async move {
                let _ = writer.close().await;
                drop(permit);
            });
        }
    }
}

struct AbortOnDrop<T>(tokio::task::JoinHandle<T>);

impl<T> Drop for AbortOnDrop<T> {
    fn drop(&mut self) {
        self.0.abort();
    }
}

enum FeedError {
    Source(io::Error),
    /// The command stopped reading; its exit status says why.
    Channel,
}

async fn feed<W>(writer: W, input: Input) -> Result<(), FeedError>
where
    W: tokio::io::AsyncWrite + Send + 'static,
{
    let mut writer = std::pin::pin!(writer);
    match input {
        Input::Held(bytes) => writer.write_all(&bytes).await.map_err(|_| FeedError::Channel),
        Input::Once(bytes) => {
            writer.write_all(&bytes).await.map_err(|_| FeedError::Channel)?;
            writer.shutdown().await.map_err(|_| FeedError::Channel)
        }
        Input::Stream(mut chunks) => {
            while let Some(chunk) = chunks.recv().await {
                writer.write_all(&chunk.map_err(FeedError::Source)?).await.map_err(|_| FeedError::Channel)?;
            }
            writer.shutdown().await.map_err(|_| FeedError::Channel)
        }
    }
}

fn signal_text(signal: &Sig) -> String {
    match signal {
        Sig::Custom(name) => name.chars().filter(char::is_ascii_alphanumeric).take(32).collect(),
        signal => format!("{signal:?}"),
    }
}

/// Returns the end of a command's standard error as text.
pub(super) fn tail(stderr: &[u8]) -> String {
    let from = stderr.len().saturating_sub(KEPT_STDERR);
    String::from_utf8_lossy(&stderr[from..]).into_owned()
}
