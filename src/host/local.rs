//! The local machine as a host: the same operations as over SSH, without SSH.

use std::io::{ErrorKind, Read, Write};
use std::net::IpAddr;
use std::os::unix::process::ExitStatusExt;
use std::path::{Path, PathBuf};
use std::process::{ExitStatus, Stdio};
use std::time::{Duration, Instant};

use futures::future::BoxFuture;
use tokio::io::{AsyncRead, AsyncReadExt, AsyncWriteExt};
use tokio::process::Child;

use super::frame::{after_marker, frame};
use super::machine::{KEPT_STDERR, LARGEST_STDERR, LARGEST_STDOUT, log_call, log_script};
use super::stream::{READ_SCRIPT, WAITING, chunks_of, drain, script_line};
use super::{Machine, MachineError, Script, ScriptOutput};
use crate::digest::{Digest, Hasher};
use crate::disk::{self, FileAccess};
use crate::{quantity, redact};

/// Returns the architecture of the running binary, as Go names it.
pub fn own_arch() -> &'static str {
    match std::env::consts::ARCH {
        "x86_64" => "amd64",
        "aarch64" => "arm64",
        other => other,
    }
}

/// Timeout for more output after a script ends. A daemon that it started may keep its standard output open.
const LINGER: Duration = Duration::from_secs(5);
/// The environment variables that scripts inherit. As over SSH, they get no proxy or other settings from the operator's shell.
const ENVIRONMENT: [&str; 4] = ["HOME", "LOGNAME", "PATH", "USER"];
/// Marks the start of a script's output.
const MARKER: &str = "kk-begin";

/// A shell on this machine, with the privileges of `kk`.
pub struct LocalShell {
    pub name: String,
    /// The command line of a shell that reads its script from standard input.
    pub shell: Vec<String>,
    /// The address at which other hosts of the site reach this machine.
    pub address: Option<IpAddr>,
}

impl LocalShell {
    /// This machine under the given name, with its `sh`.
    pub fn new(name: impl Into<String>) -> Self {
        Self { name: name.into(), shell: vec!["/bin/sh".into(), "-s".into()], address: None }
    }

    fn spawn(&self, shell: &[String]) -> Result<Child, MachineError> {
        let (program, arguments) =
            shell.split_first().ok_or_else(|| self.failure("no shell is named for this machine"))?;
        let kept = ENVIRONMENT.iter().filter_map(|name| Some((name, std::env::var_os(name)?)));
        tokio::process::Command::new(program)
            .args(arguments)
            .env_clear()
            .envs(kept)
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .stderr(Stdio::piped())
            // A separate process group, so that a terminal interrupt reaches only kk, which lets running steps finish.
            .process_group(0)
            .spawn()
            .map_err(|error| self.lost(&error))
    }

    async fn script(&self, script: &Script) -> Result<ScriptOutput, MachineError> {
        let child = self.spawn(&self.shell)?;
        let text = frame(script.expose(), MARKER);
        let ended = tokio::time::timeout(script.timeout, bounded(child, text.as_bytes()))
            .await
            .map_err(|_| MachineError::Timeout { host: self.name.clone(), after: script.timeout })?
            .map_err(|error| match error.kind() {
                ErrorKind::FileTooLarge => self.failure(&error.to_string()),
                _ => self.lost(&error),
            })?;
        let Some(stdout) = after_marker(&ended.stdout, MARKER) else {
            let complaint = redact::clean(String::from_utf8_lossy(&ended.stderr).trim());
            return Err(self.failure(&format!("the shell of this machine did not run a script: {complaint}")));
        };
        let Some(status) = ended.status.code() else {
            return Err(self.failure(&format!(
                "the script was killed by the signal {}; the kernel does that when memory runs out",
                ended.status.signal().unwrap_or_default()
            )));
        };
        let stderr = after_marker(&ended.stderr, MARKER).unwrap_or(&ended.stderr);
        Ok(ScriptOutput {
            status,
            stdout: String::from_utf8_lossy(stdout).into_owned(),
            stderr: String::from_utf8_lossy(&stderr[stderr.len().saturating_sub(KEPT_STDERR)..]).into_owned(),
        })
    }

    async fn streamed(
        &self,
        script: &Script,
        input: Option<Box<dyn Read + Send>>,
        mut output: Box<dyn Write + Send>,
    ) -> Result<ScriptOutput, MachineError> {
        let failed = |source| MachineError::Stream { host: self.name.clone(), source };
        let (has_input, reader) = (input.is_some(), ["/bin/sh", "-c", READ_SCRIPT].map(str::to_owned));
        let mut child = self.spawn(if has_input { &reader } else { &self.shell })?;
        let mut chunks = match input {
            Some(source) => chunks_of(script_line(script.expose(), MARKER), source),
            None => chunks_of(frame(script.expose(), MARKER).into_bytes(), Box::new(std::io::empty())),
        };
        let (mut stdin, stdout, stderr) = (child.stdin.take(), child.stdout.take(), child.stderr.take());
        let feed = async {
            while let (Some(chunk), Some(pipe)) = (chunks.recv().await, &mut stdin) {
                // If the script stops reading, its exit status says why.
                if pipe.write_all(&chunk?).await.is_err() {
                    break;
                }
            }
            // A framed script is terminated when its input closes.
            stdin.take_if(|_| has_input);
            Ok(())
        };
        let (taker, taken) = tokio::sync::mpsc::channel(WAITING);
        let writer = tokio::task::spawn_blocking(move || drain(taken, MARKER, |bytes| output.write_all(bytes)));
        let pass = async move {
            let Some(mut stdout) = stdout else { return Ok(()) };
            loop {
                let mut chunk = bytes::BytesMut::with_capacity(64 << 10);
                if stdout.read_buf(&mut chunk).await? == 0 {
                    return Ok(());
                }
                taker.send(chunk.freeze()).await.map_err(|_| std::io::Error::from(ErrorKind::BrokenPipe))?;
            }
        };
        let mut said = Vec::new();
        let all = async { tokio::try_join!(feed, pass, fill(stderr, &mut said, LARGEST_STDERR), child.wait()) };
        let ended = tokio::time::timeout(script.timeout, all).await;
        writer.await.map_err(std::io::Error::other).flatten().map_err(failed)?;
        let ended = ended.map_err(|_| MachineError::Timeout { host: self.name.clone(), after: script.timeout })?;
        let said = after_marker(&said, MARKER).unwrap_or(&said);
        Ok(ScriptOutput {
            status: ended.map_err(failed)?.3.code().unwrap_or(255),
            stdout: String::new(),
            stderr: String::from_utf8_lossy(&said[said.len().saturating_sub(KEPT_STDERR)..]).into_owned(),
        })
    }

    fn lost(&self, error: &std::io::Error) -> MachineError {
        MachineError::Lost { host: self.name.clone(), reason: error.to_string() }
    }

    fn failure(&self, message: &str) -> MachineError {
        MachineError::Output { host: self.name.clone(), message: message.into() }
    }
}

impl Machine for LocalShell {
    fn name(&self) -> &str {
        &self.name
    }

    fn peer_address(&self) -> Option<IpAddr> {
        self.address
    }

    fn run<'a>(&'a self, script: &'a Script) -> BoxFuture<'a, Result<ScriptOutput, MachineError>> {
        Box::pin(async move {
            let begun = Instant::now();
            let outcome = self.script(script).await;
            log_script(&self.name, begun, &outcome);
            outcome
        })
    }

    fn stream<'a>(
        &'a self,
        script: &'a Script,
        input: Option<Box<dyn Read + Send>>,
        output: Box<dyn Write + Send>,
    ) -> BoxFuture<'a, Result<ScriptOutput, MachineError>> {
        Box::pin(async move {
            let begun = Instant::now();
            let outcome = self.streamed(script, input, output).await;
            log_script(&self.name, begun, &outcome);
            outcome
        })
    }

    fn upload<'a>(
        &'a self,
        source: Box<dyn Read + Send>,
        size: u64,
        path: &'a str,
    ) -> BoxFuture<'a, Result<(), MachineError>> {
        Box::pin(async move {
            let (target, begun) = (PathBuf::from(path), Instant::now());
            let copied = tokio::task::spawn_blocking(move || write(source, size, &target)).await;
            let outcome = copied.map_err(std::io::Error::other).flatten().map_err(|error| {
                let reason = error.to_string();
                MachineError::Upload { host: self.name.clone(), path: path.into(), reason }
            });
            let end = outcome.as_ref().map_or_else(MachineError::chain, |()| quantity::bytes(size));
            log_call(&self.name, &format!("upload to {path}"), begun, &end);
            outcome
        })
    }

    fn download<'a>(
        &'a self,
        path: &'a str,
        size: u64,
        sink: Box<dyn Write + Send>,
    ) -> BoxFuture<'a, Result<Digest, MachineError>> {
        Box::pin(async move {
            let (source, begun) = (PathBuf::from(path), Instant::now());
            let copied = tokio::task::spawn_blocking(move || read(&source, size, sink)).await;
            let outcome = copied.map_err(std::io::Error::other).flatten().map_err(|error| {
                let reason = error.to_string();
                MachineError::Download { host: self.name.clone(), path: path.into(), reason }
            });
            let end = outcome.as_ref().map_or_else(MachineError::chain, |_| quantity::bytes(size));
            log_call(&self.name, &format!("download of {path}"), begun, &end);
            outcome
        })
    }
}

/// The exit status and output of a shell.
struct Ended {
    status: ExitStatus,
    stdout: Vec<u8>,
    stderr: Vec<u8>,
}

/// Feeds a shell and reads its output, with the same limits as over SSH. Keeps standard input open until the shell exits, because closing
/// it terminates a framed script and all its children.
async fn bounded(mut child: Child, text: &[u8]) -> std::io::Result<Ended> {
    let (mut stdin, pipes) = (child.stdin.take(), (child.stdout.take(), child.stderr.take()));
    let (mut stdout, mut stderr) = (Vec::new(), Vec::new());
    let talk = async {
        let feed = async {
            if let Some(stdin) = &mut stdin {
                // A shell that ends early closes its input; its status says why.
                let _ = stdin.write_all(text).await;
            }
            Ok(())
        };
        let outputs = (fill(pipes.0, &mut stdout, LARGEST_STDOUT), fill(pipes.1, &mut stderr, LARGEST_STDERR));
        tokio::try_join!(feed, outputs.0, outputs.1).map(drop)
    };
    let ended = async {
        child.wait().await?;
        tokio::time::sleep(LINGER).await;
        Ok(())
    };
    tokio::select! { spoken = talk => spoken, over = ended => over }?;
    let status = child.wait().await?;
    drop(stdin);
    Ok(Ended { status, stdout, stderr })
}

async fn fill(pipe: Option<impl AsyncRead + Unpin>, bytes: &mut Vec<u8>, largest: usize) -> std::io::Result<()> {
    if let Some(pipe) = pipe {
        pipe.take(largest as u64 + 1).read_to_end(bytes).await?;
    }
    match bytes.len() > largest {
        true => {
            Err(std::io::Error::new(ErrorKind::FileTooLarge, format!("it printed more than {} MiB", largest >> 20)))
        }
        false => Ok(()),
    }
}

fn read(source: &Path, size: u64, mut sink: Box<dyn Write + Send>) -> std::io::Result<Digest> {
    let mut file = disk::open(source)?.take(size.saturating_add(1));
    let mut hasher = Hasher::new();
    let mut chunk = vec![0; 256 << 10];
    loop {
        match file.read(&mut chunk)? {
            0 => break,
            count => {
                hasher.update(&chunk[..count]);
                sink.write_all(&chunk[..count])?;
            }
        }
    }
    sink.flush()?;
    match hasher.finish() {
        measured if measured.size == size => Ok(measured.sha256),
        measured => Err(std::io::Error::other(format!("it has {} bytes or more, and not {size}", measured.size))),
    }
}

/// Writes a file atomically, so that a running binary is replaced instead of overwritten.
fn write(source: Box<dyn Read + Send>, size: u64, target: &Path) -> std::io::Result<()> {
    if let Some(folder) = target.parent() {
        disk::make_folders(folder, FileAccess::Readable)?;
    }
    let mut part = target.as_os_str().to_owned();
    part.push(".kk-part");
    let part = PathBuf::from(part);
    let mut file = disk::create(&part, FileAccess::Private)?;
    let written = std::io::copy(&mut source.take(size.saturating_add(1)), &mut file).and_then(|count| match count {
        count if count == size => std::fs::rename(&part, target),
        count => Err(std::io::Error::other(format!("{count} of {size} bytes arrived"))),
    });
    written.inspect_err(|_| {
        // Best effort: the first error is the one to report.
        let _ = std::fs::remove_file(&part);
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn whoever_writes_for_ever_is_ended() {
        let host = LocalShell::new("node1");
        for (script, said) in [("yes", "more than 4 MiB"), ("yes >&2", "more than 16 MiB")] {
            let error = host.run(&Script::new(script, Duration::from_secs(120))).await.unwrap_err();
            assert!(error.to_string().contains(said), "{error}");
        }
        let error = host.run(&Script::new("while sleep 0.1; do echo x >&2; done", Duration::from_secs(1))).await;
        assert!(matches!(error, Err(MachineError::Timeout { .. })), "{error:?}");
        let output = host.run(&Script::new("yes | head -c 200000 >&2; echo end >&2", Duration::from_secs(60))).await;
        let output = output.unwrap();
        assert!(output.stderr.len() <= 64 << 10 && output.stderr.ends_with("y\nend\n"));
    }

    #[tokio::test]
    async fn streams_are_not_limited_and_a_failing_source_is_an_error() {
        let (host, output) = (LocalShell::new("node1"), crate::host::Shared::new(Vec::new()));
        let script = |text: &str| Script::new(text, Duration::from_secs(120));
        let input = Box::new(std::io::repeat(b'\n').take(5 << 20));
        let ended = host.stream(&script("cat; echo said >&2; exit 3"), Some(input), Box::new(output.clone())).await;
        let ended = ended.unwrap();
        assert_eq!((ended.status, ended.stderr.as_str(), output.lock().len()), (3, "said\n", 5 << 20));
        host.stream(&script("printf abc"), None, Box::new(output.clone())).await.unwrap();
        assert!(output.lock().ends_with(b"\nabc"));
        let directory = Box::new(std::fs::File::open("/").unwrap());
        let failed = host.stream(&script("cat"), Some(directory), Box::new(std::io::sink())).await;
        assert!(matches!(failed, Err(MachineError::Stream { .. })), "{failed:?}");
    }

    #[tokio::test]
    async fn a_file_arrives_whole_or_not_at_all() {
        let (host, folder) = (LocalShell::new("node1"), tempfile::tempdir().unwrap());
        let path = folder.path().join("bin/tool").display().to_string();
        let source = |text: &'static str| Box::new(text.as_bytes()) as Box<dyn Read + Send>;
        host.upload(source("first"), 5, &path).await.unwrap();
        for (text, size) in [("cut", 5), ("too long", 5)] {
            assert!(matches!(host.upload(source(text), size, &path).await, Err(MachineError::Upload { .. })));
        }
        let output = host.run(&Script::new(format!("cat; cat {path}; ls {path}*"), Duration::from_secs(60))).await;
        assert_eq!(output.unwrap().stdout, format!("first{path}\n"));
    }
}
