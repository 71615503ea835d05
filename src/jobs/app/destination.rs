//! Where the backups of an application are stored outside the cluster: `spec.backups`, or the file of `--backups`.

use std::io::{self, Read};
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

use tokio::runtime::Handle;

use crate::backup::directory::{self, FileUpload};
use crate::backup::s3::S3;
use crate::backup::{SUFFIX, StoredBackup, Upload};
use crate::cluster::validate::{self, Problems};
use crate::cluster::{Backups, Cluster};
use crate::disk::{self, DocumentKind};
use crate::error::{JobError, Kind};
use crate::files;
use crate::host::{Machine, Script, quote};
use crate::site::Hosts;
use crate::yaml::{self, LoadError, YamlPath};

/// The backup settings, and the CA that they refer to.
pub struct Settings {
    pub backups: Backups,
    pub ca: Option<String>,
    /// Whether the settings are for this machine rather than a host in the cluster file.
    pub local: bool,
}

impl Settings {
    /// Reads the settings from `file`, or else from the cluster file; `None` if that has none.
    pub fn of(cluster: &Cluster, file: Option<&Path>) -> Result<Option<Self>, JobError> {
        let backups = match file {
            Some(path) => read(path)?,
            None if cluster.spec.backups.is_set() => cluster.spec.backups.clone(),
            None => return Ok(None),
        };
        let ca = Some(&backups.s3.ca_file).filter(|name| !name.is_empty()).map(|name| {
            let path = file.unwrap_or(&cluster.path).with_file_name("").join(name);
            disk::read_text(&path, DocumentKind::Certificates).map_err(|source| unreadable(&path, source))
        });
        Ok(Some(Self { ca: ca.transpose()?, backups, local: file.is_some() }))
    }

    pub fn destination(&self, hosts: &Hosts, name: &str) -> Result<Destination, JobError> {
        let Backups { host, directory, s3, .. } = &self.backups;
        let directory = format!("{}/{name}", directory.trim_end_matches('/'));
        if !s3.endpoint.is_empty() {
            let invalid =
                |source| JobError::new(Kind::File, "the settings of the S3 storage are invalid").because(source);
            return S3::new(s3, self.ca.as_deref(), name).map(|s3| Destination::S3(Box::new(s3))).map_err(invalid);
        } else if self.local {
            return Ok(Destination::Directory { path: directory.into(), host: host.clone() });
        }
        let machine = hosts
            .get(host)
            .cloned()
            .ok_or_else(|| JobError::new(Kind::Host, format!("the backup host {host} cannot be reached")))?;
        Ok(Destination::Host { machine, directory, runtime: Handle::current() })
    }
}

fn unreadable(path: &Path, source: io::Error) -> JobError {
    JobError::new(Kind::File, format!("{} cannot be read", path.display())).because(source)
}

fn read(path: &Path) -> Result<Backups, JobError> {
    let text = disk::read(path, DocumentKind::ClusterFile).map_err(|source| unreadable(path, source))?;
    let faulty = |diagnostics| files::faulty(LoadError::Faulty { path: path.to_owned(), diagnostics });
    let check = |backups: &Backups| {
        let mut problems = Problems::default();
        validate::backups::settings(&YamlPath::default(), backups, &mut problems);
        problems.0
    };
    yaml::parse(&path.display().to_string(), &text)
        .and_then(|file| file.check("Backups", check, |_| None))
        .map_err(faulty)
}

/// The backups of one application. All methods block.
#[derive(Clone)]
pub enum Destination {
    /// A directory on this machine. `host`, if not empty, is the machine's name in the cluster file.
    Directory {
        path: PathBuf,
        host: String,
    },
    /// Read-only from this machine: the host writes its backups itself.
    Host {
        machine: Arc<dyn Machine>,
        directory: String,
        runtime: Handle,
    },
    S3(Box<S3>),
}

impl Destination {
    /// Returns the location of a backup, for display.
    pub fn location(&self, id: &str) -> String {
        match self {
            Self::Directory { path, host } if host.is_empty() => directory::path(path, id).display().to_string(),
            Self::Directory { path, host } => format!("{host}:{}", directory::path(path, id).display()),
            Self::Host { machine, directory, .. } => format!("{}:{directory}/{id}{SUFFIX}", machine.name()),
            Self::S3(s3) => format!("{}{id}{SUFFIX}", s3.url()),
        }
    }

    /// Lists the backups, oldest first. Does not block.
    pub async fn list(&self) -> Result<Vec<StoredBackup>, JobError> {
        let this = self.clone();
        let listed = tokio::task::spawn_blocking(move || this.list_unsorted()).await.map_err(io::Error::from).flatten();
        let message = format!("the backups in {} cannot be listed", self.location("").trim_end_matches(SUFFIX));
        let mut backups = listed.map_err(|source| JobError::new(Kind::Host, message).because(source))?;
        backups.sort();
        Ok(backups)
    }

    fn list_unsorted(&self) -> io::Result<Vec<StoredBackup>> {
        match self {
            Self::Directory { path, .. } => directory::list(path),
            Self::S3(s3) => s3.list(),
            Self::Host { machine, directory, runtime } => {
                let directory = quote(directory);
                let script =
                    format!("[ ! -e {directory} ] || find -H {directory} -maxdepth 1 -type f -printf '%s %f\\n'");
                let ended = runtime
                    .block_on(machine.run(&Script::new(script, Duration::from_secs(60))))
                    .map_err(io::Error::other)?;
                let backup = |line: &str| {
                    line.split_once(' ').and_then(|(size, file)| StoredBackup::of_file(file, size.parse().ok()?))
                };
                if ended.status == 0 {
                    Ok(ended.stdout.lines().filter_map(backup).collect())
                } else {
                    Err(io::Error::other(ended.complaint()))
                }
            }
        }
    }

    pub fn open(&self, id: &str) -> io::Result<Box<dyn Read + Send>> {
        match self {
            Self::Directory { path, .. } => Ok(Box::new(disk::open(&directory::path(path, id))?)),
            Self::S3(s3) => s3.open(id),
            Self::Host { machine, directory, runtime } => {
                read_from_host(machine.clone(), &format!("{directory}/{id}{SUFFIX}"), runtime)
            }
        }
    }

    pub fn create(&self, id: &str) -> io::Result<Box<dyn Upload>> {
        match self {
            Self::Directory { path, .. } => {
                directory::prepare(path)?;
                Ok(Box::new(FileUpload::create(&directory::path(path, id))?))
            }
            Self::S3(s3) => s3.create(id),
            Self::Host { .. } => Err(io::ErrorKind::Unsupported.into()),
        }
    }

    pub fn delete(&self, id: &str) -> io::Result<()> {
        match self {
            Self::Directory { path, .. } => std::fs::remove_file(directory::path(path, id)),
            Self::S3(s3) => s3.delete(id),
            Self::Host { machine, directory, runtime } => {
                let script = Script::new(
                    format!("rm -- {}", quote(&format!("{directory}/{id}{SUFFIX}"))),
                    Duration::from_secs(600),
                );
                let ended = runtime.block_on(machine.run(&script)).map_err(io::Error::other)?;
                if ended.status == 0 { Ok(()) } else { Err(io::Error::other(ended.complaint())) }
            }
        }
    }
}

/// Opens a file on a host as a blocking stream, which ends with an error if the transfer fails.
pub fn read_from_host(machine: Arc<dyn Machine>, path: &str, runtime: &Handle) -> io::Result<Box<dyn Read + Send>> {
    struct Outcome(std::sync::mpsc::Receiver<io::Result<()>>);
    impl Read for Outcome {
        fn read(&mut self, _: &mut [u8]) -> io::Result<usize> {
            self.0.recv().unwrap_or(Ok(())).map(|()| 0)
        }
    }
    let ((reader, writer), (sender, outcome)) = (io::pipe()?, std::sync::mpsc::channel());
    let script = Script::new(format!("exec cat -- {}", quote(path)), Duration::from_secs(24 * 3600));
    runtime.spawn(async move {
        let _ = sender.send(match machine.stream(&script, None, Box::new(writer)).await {
            Ok(ended) if ended.status == 0 => Ok(()),
            Ok(ended) => Err(io::Error::other(ended.complaint())),
            Err(error) => Err(io::Error::other(error)),
        });
    });
    Ok(Box::new(reader.chain(Outcome(outcome))))
}
