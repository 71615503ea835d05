//! Runs a script as root with streamed input or output.

use std::io::{Read, Write};

use tokio::sync::mpsc;

use super::exec::{ExecError, Input, tail};
use super::session::{SHELL, Session};
use crate::host::frame::{after_marker, frame};
use crate::host::stream::{READ_SCRIPT, WAITING, chunks_of, drain, script_line};
use crate::host::{MachineError, Script, ScriptOutput};

/// Implements [`crate::host::Machine::stream`].
pub(super) async fn stream(
    session: &Session,
    script: &Script,
    input: Option<Box<dyn Read + Send>>,
    mut output: Box<dyn Write + Send>,
) -> Result<ScriptOutput, MachineError> {
    let host = || session.target().name.clone();
    let marker = session.marker()?;
    let (live, channel) = session.channel().await?;
    let mut first = live.root.preamble();
    let (command, input) = match input {
        Some(source) => {
            first.extend(script_line(script.expose(), &marker));
            (format!("/bin/sh -c '{READ_SCRIPT}'"), Input::Stream(chunks_of(first, source)))
        }
        None => {
            first.extend_from_slice(frame(script.expose(), &marker).as_bytes());
            (SHELL.to_owned(), Input::Held(first))
        }
    };
    let (taker, chunks) = mpsc::channel(WAITING);
    let expected = marker.clone();
    let writer = tokio::task::spawn_blocking(move || drain(chunks, &expected, |bytes| output.write_all(bytes)));
    let command = live.root.command(&command);
    let ended = tokio::time::timeout(script.timeout, channel.exec_into(&command, input, Some(&taker))).await;
    drop(taker);
    let written = writer.await.map_err(std::io::Error::other).flatten();
    written.map_err(|source| MachineError::Stream { host: host(), source })?;
    let finished = match ended.map_err(|_| MachineError::Timeout { host: host(), after: script.timeout })? {
        Ok(finished) => finished,
        Err(ExecError::Source(source)) => return Err(MachineError::Stream { host: host(), source }),
        Err(error) => return Err(session.exec_failed(&live.connection, error).await),
    };
    Ok(ScriptOutput {
        status: finished.status.and_then(|status| i32::try_from(status).ok()).unwrap_or(255),
        stdout: String::new(),
        stderr: tail(after_marker(&finished.stderr, &marker).unwrap_or(&finished.stderr)),
    })
}
