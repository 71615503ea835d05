//! Renders charts with the `helm` binary from the bundle.
//!
//! Helm runs in a private directory, without the user's settings, plugins or environment. It is [`confined`]: it has no access to the
//! network or to other files.

use std::fs;
use std::io::{self, Read, Write};
use std::path::{Path, PathBuf};
use std::process::Stdio;
use std::time::Duration;

use flate2::read::MultiGzDecoder;
use tempfile::TempDir;
use tokio::io::{AsyncRead, AsyncReadExt};
use tokio::process::{Child, Command};

use super::archive::first_line;
use super::confined::{self, ConfineError};
use crate::disk::{self, FileAccess};
use crate::redact;

/// Timeout for rendering a chart.
const PATIENCE: Duration = Duration::from_secs(120);
/// Maximum size of the rendered manifests in bytes. etcd stores no object above 1.5 MiB.
const LONGEST_OUTPUT: u64 = 64 << 20;
/// Maximum number of bytes to keep of Helm's error output.
const LONGEST_COMPLAINT: u64 = 64 << 10;
/// Maximum number of error lines to quote.
const COMPLAINT_LINES: usize = 5;
/// Maximum size of the unpacked `helm` binary in bytes.
const LARGEST_PROGRAM: u64 = 512 << 20;

/// The subdirectory that `helm` may write to.
const HOME: &str = "home";

/// Why a chart was not rendered.
#[derive(Debug, thiserror::Error)]
pub enum HelmError {
    #[error("helm cannot be unpacked")]
    Unpack(#[source] io::Error),
    #[error("the archive does not contain helm")]
    NoProgram,
    #[error("{} does not allow running binaries; set TMPDIR to another directory", .folder.display())]
    NoPrograms { folder: PathBuf },
    #[error("helm cannot be run")]
    Run(#[source] io::Error),
    #[error("helm is not run, since it cannot be confined")]
    Confine(#[from] ConfineError),
    #[error("helm has not rendered it in {} s", PATIENCE.as_secs())]
    Slow,
    #[error("it renders to more than {} MiB", LONGEST_OUTPUT >> 20)]
    Long,
    #[error("helm cannot render it: {complaint}")]
    Refused { complaint: String },
}

/// A `helm` binary in a temporary directory, which is removed on drop.
#[derive(Debug)]
pub struct Helm {
    folder: TempDir,
    program: PathBuf,
}

/// How a chart is rendered.
#[derive(Clone, Debug, Default)]
pub struct RenderOptions<'a> {
    pub name: &'a str,
    pub namespace: &'a str,
    /// The Kubernetes version that charts see: `v1.35.4`.
    pub kubernetes: &'a str,
    /// Values files. Later ones override earlier ones.
    pub values: Vec<PathBuf>,
    /// `key=value` pairs that override all files.
    pub set: Vec<String>,
    pub skip_schema: bool,
}

impl Helm {
    /// Unpacks `helm` from its release archive, where it is in a directory named after the platform.
    pub fn unpack(archive: impl Read) -> Result<Self, HelmError> {
        let folder = folder(&[std::env::temp_dir(), "/tmp".into(), "/var/tmp".into()], disk::may_run_programs)?;
        let program = folder.path().join("helm");
        confined::hand_over(folder.path()).map_err(HelmError::Unpack)?;
        let mut file = disk::create_new(&program, FileAccess::Program).map_err(HelmError::Unpack)?;
        extract(archive, &mut file)?;
        drop(file);
        let home = folder.path().join(HOME);
        let made = disk::make_folders(&home, FileAccess::Private).and_then(|()| confined::hand_over(&home));
        made.and_then(|()| confined::hand_over(&program)).map_err(HelmError::Unpack)?;
        Ok(Self { folder, program })
    }

    /// Saves a file, such as a chart archive, next to `helm` and returns its path.
    pub fn keep(&self, name: &str, mut bytes: impl Read) -> Result<PathBuf, HelmError> {
        // The name comes from a bundle and is untrusted.
        let name: String = name.chars().map(|letter| if letter == '/' { '-' } else { letter }).collect();
        let path = self.folder.path().join(format!("kept-{name}"));
        // Successive charts reuse the same name.
        match fs::remove_file(&path) {
            Err(error) if error.kind() != io::ErrorKind::NotFound => return Err(HelmError::Unpack(error)),
            _ => {}
        }
        // Values may contain passwords.
        let mut file = disk::create_new(&path, FileAccess::Private).map_err(HelmError::Unpack)?;
        io::copy(&mut bytes, &mut file).map_err(HelmError::Unpack)?;
        file.flush().and_then(|()| confined::hand_over(&path)).map_err(HelmError::Unpack)?;
        Ok(path)
    }

    /// Renders everything that would be installed as YAML, including hooks and CRDs.
    pub async fn template(&self, chart: &Path, release: &RenderOptions<'_>) -> Result<String, HelmError> {
        let folder = self.folder.path();
        let home = folder.join(HOME);
        let mut command = Command::new("/bin/sh");
        // Limit templates to one minute of CPU time and 8 GiB of address space, of which a Go process touches only a small part.
        command.args(["-c", "ulimit -v 8388608; ulimit -t 60; exec \"$0\" \"$@\""]).arg(&self.program);
        command.arg("template").arg(release.name).arg(chart).arg("--include-crds");
        command.args(["--namespace", release.namespace, "--kube-version", release.kubernetes]);
        for file in &release.values {
            command.arg("--values").arg(file);
        }
        command.args(release.skip_schema.then_some(super::schema::SKIP));
        for pair in &release.set {
            command.args(["--set", pair]);
        }
        command.env_clear().env("PATH", "/usr/bin:/bin").env("HOME", &home).env("TMPDIR", &home).current_dir(folder);
        for variable in ["HELM_CACHE_HOME", "HELM_CONFIG_HOME", "HELM_DATA_HOME", "HELM_PLUGINS"] {
            command.env(variable, home.join(variable));
        }
        command.stdin(Stdio::null()).stdout(Stdio::piped()).stderr(Stdio::piped()).kill_on_drop(true);
        let running = async { run(confined::start(command, folder, &home).await?).await };
        match tokio::time::timeout(PATIENCE, running).await {
            Ok(outcome) => outcome,
            Err(_) => Err(HelmError::Slow),
        }
    }
}

/// Extracts the `helm` binary from its release archive, where it is in a directory named after the platform.
pub fn extract(archive: impl Read, program: &mut impl Write) -> Result<(), HelmError> {
    let mut archive = tar::Archive::new(MultiGzDecoder::new(archive).take(2 * LARGEST_PROGRAM));
    for entry in archive.entries().map_err(HelmError::Unpack)? {
        let entry = entry.map_err(HelmError::Unpack)?;
        let path = entry.path().map_err(HelmError::Unpack)?.into_owned();
        if entry.header().entry_type().is_file() && path.file_name().is_some_and(|name| name == "helm") {
            return io::copy(&mut entry.take(LARGEST_PROGRAM), program).map(drop).map_err(HelmError::Unpack);
        }
    }
    Err(HelmError::NoProgram)
}

/// Creates a directory in the first of `places` that allows execution. `/tmp` is often mounted `noexec`.
fn folder(places: &[PathBuf], may_run_programs: fn(&Path) -> bool) -> Result<TempDir, HelmError> {
    let make = |place: &PathBuf| tempfile::Builder::new().prefix("kk-helm-").tempdir_in(place);
    let mut failed = None;
    for place in places.iter().filter(|place| may_run_programs(place)) {
        match make(place) {
            Ok(folder) => return Ok(folder),
            Err(error) => failed = failed.or(Some(error)),
        }
    }
    let folder = places.first().cloned().unwrap_or_default();
    Err(failed.map_or(HelmError::NoPrograms { folder }, HelmError::Unpack))
}

async fn run(mut child: Child) -> Result<String, HelmError> {
    let (stdout, stderr) = (child.stdout.take(), child.stderr.take());
    let (output, complaint) = tokio::join!(
        async {
            let output = read(stdout, LONGEST_OUTPUT + 1).await.map(|(output, _)| output);
            // Kill Helm if its output exceeds the limit.
            if output.as_ref().is_ok_and(|output| output.len() as u64 > LONGEST_OUTPUT) {
                let _ = child.start_kill();
            }
            output
        },
        async {
            let (complaint, rest) = read(stderr, LONGEST_COMPLAINT).await?;
            // Drain the rest, so that the process does not block on a full pipe.
            if let Some(mut rest) = rest {
                let _ = tokio::io::copy(&mut rest, &mut tokio::io::sink()).await;
            }
            Ok::<_, io::Error>(complaint)
        }
    );
    let (output, complaint) = (output.map_err(HelmError::Run)?, complaint.map_err(HelmError::Run)?);
    if output.len() as u64 > LONGEST_OUTPUT {
        return Err(HelmError::Long);
    }
    let status = child.wait().await.map_err(HelmError::Run)?;
    if !status.success() {
        let complaint = String::from_utf8_lossy(&complaint);
        // The lines after the first say which value does not fit a schema.
        let lines = complaint.split_once("Error:").map_or(&*complaint, |(_, error)| error).lines().map(first_line);
        let lines: Vec<String> = lines.take_while(|line| !line.is_empty()).take(COMPLAINT_LINES).collect();
        let complaint = if lines.is_empty() { status.to_string() } else { redact::clean(&lines.join(" ")) };
        return Err(HelmError::Refused { complaint });
    }
    Ok(String::from_utf8_lossy(&output).into_owned())
}

/// Reads at most `limit` bytes from a pipe, and returns them with the pipe.
async fn read<P: AsyncRead + Unpin>(pipe: Option<P>, limit: u64) -> io::Result<(Vec<u8>, Option<P>)> {
    let mut bytes = Vec::new();
    let Some(pipe) = pipe else { return Ok((bytes, None)) };
    let mut bounded = pipe.take(limit);
    bounded.read_to_end(&mut bytes).await?;
    Ok((bytes, Some(bounded.into_inner())))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A release archive whose `helm` is this script.
    fn archive(script: &str) -> Vec<u8> {
        let gzip = flate2::write::GzEncoder::new(Vec::new(), flate2::Compression::fast());
        let mut builder = tar::Builder::new(gzip);
        for (path, content) in [("linux-amd64/LICENSE", "text"), ("linux-amd64/helm", script)] {
            let mut header = tar::Header::new_gnu();
            header.set_size(content.len() as u64);
            header.set_mode(0o755);
            builder.append_data(&mut header, path, content.as_bytes()).unwrap();
        }
        builder.into_inner().unwrap().finish().unwrap()
    }

    fn rendered(script: &str) -> Result<String, HelmError> {
        let helm = Helm::unpack(archive(&format!("#!/bin/sh\n{script}\n")).as_slice()).unwrap();
        let chart = helm.keep("a/b.tgz", &b"chart"[..]).unwrap();
        let release = RenderOptions {
            name: "web",
            namespace: "shop",
            kubernetes: "v1.35.4",
            set: vec!["a=b".into()],
            ..RenderOptions::default()
        };
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap();
        runtime.block_on(helm.template(&chart, &release))
    }

    #[test]
    fn helm_lies_where_programs_may_be_run() {
        let (here, there) = (tempfile::tempdir().unwrap(), PathBuf::from("/mnt/noexec"));
        let may = |place: &Path| !place.starts_with("/mnt/noexec");
        let made = folder(&[there.clone(), here.path().to_owned()], may).unwrap();
        assert!(made.path().starts_with(here.path()), "{made:?}");
        let error = folder(std::slice::from_ref(&there), may).unwrap_err().to_string();
        assert_eq!(error, "/mnt/noexec does not allow running binaries; set TMPDIR to another directory");
        assert!(matches!(folder(&[here.path().join("none")], disk::may_run_programs), Err(HelmError::Unpack(_))));
    }

    #[test]
    fn helm_runs_with_nothing_of_the_users() {
        let text =
            rendered("echo \"$@\" | sed s,/[^\\ ]*/,,g; env | sed s,=.*,, | sort | tr '\\n' ' '; cat kept-*").unwrap();
        let mut lines = text.lines();
        assert_eq!(
            lines.next(),
            Some("template web kept-a-b.tgz --include-crds --namespace shop --kube-version v1.35.4 --set a=b")
        );
        let rest = lines.next().unwrap();
        assert!(rest.ends_with("chart") && rest.contains("HELM_CONFIG_HOME") && !rest.contains("CARGO"), "{rest}");
    }

    #[test]
    fn what_helm_says_is_repeated() {
        let error = |script| rendered(script).unwrap_err().to_string();
        assert_eq!(
            error("echo Warning: x >&2; echo 'Error: no such value' >&2; exit 1"),
            "helm cannot render it: no such value"
        );
        assert_eq!(error("exit 3"), "helm cannot render it: exit status: 3");
        assert_eq!(error("head -c 68000000 /dev/zero"), "it renders to more than 64 MiB");
        assert!(matches!(Helm::unpack(&b"x"[..]), Err(HelmError::Unpack(_))));
        let empty = tar::Builder::new(flate2::write::GzEncoder::new(Vec::new(), flate2::Compression::fast()));
        let empty = empty.into_inner().unwrap().finish().unwrap();
        assert!(matches!(Helm::unpack(empty.as_slice()), Err(HelmError::NoProgram)));
    }
}
