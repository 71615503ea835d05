//! `kk artifact packages build`: builds a package set for hosts with the same operating system as this machine.

use std::collections::BTreeSet;
use std::fmt::Write as _;
use std::fs;
use std::io::{self, BufWriter, Read};
use std::path::{Path, PathBuf};
use std::process::Command;

use serde::Serialize;

use crate::digest::Digest;
use crate::disk::{self, DocumentKind, FileAccess};
use crate::error::{JobError, Kind};
use crate::event::{Event, Events};
use crate::install::packages::package;
use crate::packages::{self, Manager, PackagesError, RepositoryFile, RepositoryFiles};
use crate::plan::preflight;

/// The options of `kk artifact packages build`.
#[derive(Clone, Debug)]
pub struct PackagesOptions {
    /// Packages in addition to those that kk and Kubernetes need.
    pub packages: Vec<String>,
    pub output: PathBuf,
}

/// The package set that was built.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct PackagesSummary {
    pub path: PathBuf,
    /// Bytes.
    pub size: u64,
    /// The number of packages, including dependencies.
    pub packages: usize,
    /// `ID` and `VERSION_ID` of os-release.
    pub id: String,
    pub version: String,
    pub arch: String,
}

/// Downloads the packages and all their dependencies with this machine's package manager and repositories, and writes them with an index.
/// Installs nothing.
pub fn build(options: &PackagesOptions, events: &Events) -> Result<PackagesSummary, JobError> {
    let (id, version) = system()?;
    let manager = manager()?;
    let mut names = usual(manager);
    names.extend(options.packages.iter().cloned());
    let folder = output_folder(&options.output);
    let work = tempfile::tempdir_in(&folder).map_err(|error| unwritable(&folder, error))?;
    let repository = work.path().join("repository");
    disk::make_folders(&repository, FileAccess::Readable).map_err(|error| unwritable(&repository, error))?;
    events.emit(Event::Note { message: format!("Downloading {} packages and their dependencies", names.len()) });
    match manager {
        Manager::Apt => apt(work.path(), &repository, &names)?,
        Manager::Dnf => dnf(&repository, &names)?,
    }
    let part = work.path().join("set.tar");
    let set = write(&repository, &part).map_err(|error| failed("the set cannot be written").because(error))?;
    let size = fs::metadata(&part).map_err(|error| unwritable(&part, error))?.len();
    fs::rename(&part, &options.output).map_err(|error| unwritable(&options.output, error))?;
    let arch = match std::env::consts::ARCH {
        "x86_64" => "amd64",
        "aarch64" => "arm64",
        other => other,
    };
    let (path, packages) = (options.output.clone(), set.names.len());
    Ok(PackagesSummary { path, size, packages, id, version, arch: arch.into() })
}

fn failed(message: impl Into<String>) -> JobError {
    JobError::new(Kind::File, message.into())
}

fn unwritable(path: &Path, source: io::Error) -> JobError {
    failed(format!("{} cannot be written", path.display())).because(source)
}

/// Returns the output's directory, so that the set can be renamed into place instead of copied.
fn output_folder(output: &Path) -> PathBuf {
    match output.parent() {
        Some(parent) if !parent.as_os_str().is_empty() => parent.to_owned(),
        _ => PathBuf::from("."),
    }
}

/// `ID` and `VERSION_ID` of this machine.
fn system() -> Result<(String, String), JobError> {
    let text = disk::read_text(Path::new("/etc/os-release"), DocumentKind::Note).map_err(|error| {
        failed("this machine has no /etc/os-release, so its operating system is not known").because(error)
    })?;
    let value = |key: &str| {
        let line = text.lines().find_map(|line| line.strip_prefix(key)?.strip_prefix('='));
        line.map(|value| value.trim_matches(['"', '\'']).to_owned()).unwrap_or_default()
    };
    Ok((value("ID"), value("VERSION_ID")))
}

fn manager() -> Result<Manager, JobError> {
    let is_there = |program: &str| Command::new(program).arg("--version").output().is_ok();
    if is_there("apt-get") {
        Ok(Manager::Apt)
    } else if is_there("dnf") {
        Ok(Manager::Dnf)
    } else {
        Err(failed("this machine has neither apt-get nor dnf")
            .hint("run the command on a machine, or in a container, with the operating system of the hosts"))
    }
}

/// Returns the packages of the tools that kk, kubeadm and the kubelet call.
fn usual(manager: Manager) -> BTreeSet<String> {
    preflight::all_tools().iter().map(|tool| package(tool, manager).to_owned()).collect()
}

/// Runs a command and, if it fails, shows the end of its output.
fn run(command: &mut Command, hint: &str) -> Result<Vec<u8>, JobError> {
    let program = command.get_program().to_string_lossy().into_owned();
    let output = command.env("LC_ALL", "C").env("DEBIAN_FRONTEND", "noninteractive").output();
    let output = output.map_err(|error| failed(format!("{program} cannot be started")).because(error).hint(hint))?;
    if output.status.success() {
        return Ok(output.stdout);
    }
    let said = String::from_utf8_lossy(&output.stderr);
    let lines: Vec<&str> = said.lines().collect();
    let last = lines.iter().skip(lines.len().saturating_sub(10)).map(|line| (*line).to_owned());
    Err(failed(format!("{program} failed")).details(last).hint(hint))
}

/// Makes apt resolve against an empty system, so that the set is sufficient for any host.
fn apt(work: &Path, repository: &Path, names: &BTreeSet<String>) -> Result<(), JobError> {
    let nothing = work.join("status");
    disk::create_new(&nothing, FileAccess::Readable).map_err(|error| unwritable(&nothing, error))?;
    disk::make_folders(&repository.join("partial"), FileAccess::Readable)
        .map_err(|error| unwritable(repository, error))?;
    let option = |name: &str, value: &Path| format!("{name}={}", value.display());
    run(
        Command::new("apt-get")
            .args(["-q", "-y", "--no-install-recommends", "--download-only"])
            .args(["-o", &option("Dir::State::Status", &nothing), "-o", &option("Dir::Cache::Archives", repository)])
            .args(["-o", &option("Dir::Cache::pkgcache", &work.join("pkgcache"))])
            .args(["-o", "APT::Sandbox::User=root", "-o", "Debug::NoLocking=true", "install", "--"])
            .args(names),
        "run apt-get update first, and check that its sources have these packages",
    )?;
    for left in ["partial", "lock"] {
        let left = repository.join(left);
        let _ = if left.is_dir() { fs::remove_dir_all(&left) } else { fs::remove_file(&left) };
    }
    let mut index = String::new();
    for member in members(repository).map_err(|error| unwritable(repository, error))? {
        let path = repository.join(&member.path);
        let control = run(Command::new("dpkg-deb").arg("--field").arg(&path), "install dpkg")?;
        let digest = disk::open(&path).and_then(Digest::of_reader).map_err(|error| unwritable(&path, error))?;
        let _ = write!(
            index,
            "{}\nFilename: ./{}\nSize: {}\nSHA256: {}\n\n",
            String::from_utf8_lossy(&control).trim_end(),
            member.path,
            member.size,
            digest.hex()
        );
    }
    let path = repository.join("Packages");
    disk::replace(&path, index.as_bytes(), FileAccess::Readable).map_err(|error| unwritable(&path, error))
}

fn dnf(repository: &Path, names: &BTreeSet<String>) -> Result<(), JobError> {
    run(
        Command::new("dnf").args(["-y", "download", "--resolve", "--alldeps", "--destdir"]).arg(repository).args(names),
        "install dnf-plugins-core, and check that the repositories of this machine have these packages",
    )?;
    run(Command::new("createrepo_c").arg("--quiet").arg(repository), "install createrepo_c").map(drop)
}

/// Every file below a directory, sorted by its path.
fn members(root: &Path) -> io::Result<Vec<RepositoryFile>> {
    let (mut found, mut folders) = (Vec::new(), vec![root.to_owned()]);
    while let Some(folder) = folders.pop() {
        for entry in fs::read_dir(&folder)? {
            let entry = entry?;
            if entry.file_type()?.is_dir() {
                folders.push(entry.path());
            } else if let Some(path) = entry.path().strip_prefix(root).ok().and_then(Path::to_str) {
                found.push(RepositoryFile { path: path.to_owned(), size: entry.metadata()?.len() });
            }
        }
    }
    found.sort();
    Ok(found)
}

struct PackagesFolder<'a>(&'a Path);

impl RepositoryFiles for PackagesFolder<'_> {
    fn open(&mut self, member: &RepositoryFile) -> io::Result<Box<dyn Read + '_>> {
        Ok(Box::new(disk::open(&self.0.join(&member.path))?))
    }
}

fn write(repository: &Path, out: &Path) -> Result<packages::PackageSet, PackagesError> {
    packages::write(
        BufWriter::new(disk::create_new(out, FileAccess::Readable)?),
        members(repository)?,
        &mut PackagesFolder(repository),
    )
}
