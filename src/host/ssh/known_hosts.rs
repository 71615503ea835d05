//! Host key verification: known-hosts files, and the policy for unknown hosts.

use std::fs::File;
use std::io::{Seek, SeekFrom, Write};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use russh::keys::{Algorithm, HashAlg, PublicKey};

use super::known_hosts_line::{KeyMarker, KnownHostsLine, name};
use crate::disk::{self, DocumentKind, FileAccess};

/// What to do about a host that is in no known-hosts file.
#[derive(Clone)]
pub enum HostKeyPolicy {
    /// Ask the user.
    Ask(Arc<dyn AskHostKey>),
    /// Record the key and trust it from then on.
    AcceptNew,
    /// Refuse to connect.
    Refuse,
}

impl std::fmt::Debug for HostKeyPolicy {
    fn fmt(&self, out: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        out.write_str(match self {
            HostKeyPolicy::Ask(_) => "Ask",
            HostKeyPolicy::AcceptNew => "AcceptNew",
            HostKeyPolicy::Refuse => "Refuse",
        })
    }
}

/// Asks the user whether a host key is correct. Only one prompt is shown at a time, however many hosts connect.
pub trait AskHostKey: Send + Sync {
    /// Blocks until the user answers. `true` records the key.
    fn trust(&self, question: &HostKeyQuestion) -> bool;
}

/// The prompt for a host with no recorded key.
#[derive(Clone, Debug)]
pub struct HostKeyQuestion {
    /// Name in the cluster file.
    pub host: String,
    /// Address and port: `10.0.0.1:22`.
    pub endpoint: String,
    /// `ssh-ed25519`.
    pub algorithm: String,
    /// `SHA256:…`, as `ssh-keygen -l` prints it.
    pub fingerprint: String,
}

/// The known-hosts files of a run.
#[derive(Debug)]
pub struct KnownHosts {
    read: Vec<PathBuf>,
    /// Fallback files. They apply only to hosts that the other files do not list, and never cause a rejection.
    vouching: Vec<PathBuf>,
    site: PathBuf,
    policy: HostKeyPolicy,
    /// Files whose keys are valid at any address.
    moved: Vec<PathBuf>,
    /// Whether keys found in the `read` files are copied to the site's file.
    keeps: bool,
    /// Held while the user is prompted.
    pub(super) asking: tokio::sync::Mutex<()>,
}

/// Where a key is recorded.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct KeyRecordLocation {
    pub path: PathBuf,
    /// 1-based, including comment lines.
    pub line: usize,
}

/// The result of checking a host key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum HostKeyVerdict {
    Known,
    /// The key is in a file given for this run, but not in the site's file.
    Named,
    /// The key is recorded for a host that had another address; see [`KnownHosts::of_moved_hosts`].
    Moved,
    /// No file lists the host.
    Unknown,
    /// The host is recorded only with other keys. Has the location of the first.
    Changed(KeyRecordLocation),
    /// The key is marked as revoked.
    Revoked(KeyRecordLocation),
}

/// A file that could not be read or written.
#[derive(Debug, thiserror::Error)]
#[error("cannot {action} the known-hosts file {}: {source}", path.display())]
pub(super) struct KnownHostsError {
    action: &'static str,
    path: PathBuf,
    source: std::io::Error,
}

struct KnownKey {
    place: KeyRecordLocation,
    revoked: bool,
    /// `None` for an unsupported key type.
    key: Option<PublicKey>,
}

impl KnownHosts {
    /// `read` lists read-only files such as `~/.ssh/known_hosts`. `site` is read too, and new keys are appended to it. Missing files count
    /// as empty.
    pub fn new(read: Vec<PathBuf>, site: PathBuf, policy: HostKeyPolicy) -> Self {
        let asking = tokio::sync::Mutex::new(());
        Self { read, vouching: Vec::new(), site, policy, moved: Vec::new(), keeps: false, asking }
    }

    /// For hosts with new addresses: accepts a key that the site's file or `named` records for a former address. Hosts may have swapped
    /// addresses.
    pub fn of_moved_hosts(self, named: Option<PathBuf>) -> Self {
        let moved = named.into_iter().chain([self.site.clone()]).collect();
        Self { moved, ..self }
    }

    /// Copies matching keys from the `read` files, which were given for this run, to the site's file, so that later runs do not need those
    /// files.
    pub fn keeping_named(self) -> Self {
        Self { keeps: true, ..self }
    }

    /// Adds fallback files for hosts that no other file lists.
    pub fn vouched_by(self, vouching: Vec<PathBuf>) -> Self {
        Self { vouching, ..self }
    }

    pub(super) fn policy(&self) -> &HostKeyPolicy {
        &self.policy
    }

    /// The site's own file.
    pub fn site(&self) -> &Path {
        &self.site
    }

    /// Returns the algorithms of the recorded keys. These must be preferred, or the server may present a key type that is not recorded.
    pub(super) fn algorithms(&self, address: &str, port: u16) -> Result<Vec<Algorithm>, KnownHostsError> {
        let mut algorithms = Vec::new();
        let entries = self.entries(address, port)?;
        let entries = if entries.is_empty() { self.vouching(address, port)? } else { entries };
        for key in entries.into_iter().filter(|entry| !entry.revoked).filter_map(|entry| entry.key) {
            if !algorithms.contains(&key.algorithm()) {
                algorithms.push(key.algorithm());
            }
        }
        Ok(algorithms)
    }

    /// Checks the key that a server presented. A known host must present a recorded key: a key of another type is as suspicious as a
    /// changed one.
    pub(super) fn judge(&self, address: &str, port: u16, shown: &PublicKey) -> Result<HostKeyVerdict, KnownHostsError> {
        let entries = self.entries(address, port)?;
        let same = |entry: &&KnownKey| entry.key.as_ref().is_some_and(|key| key.key_data() == shown.key_data());
        if let Some(entry) = entries.iter().find(|entry| entry.revoked && same(entry)) {
            return Ok(HostKeyVerdict::Revoked(entry.place.clone()));
        }
        let mut recorded = entries.iter().filter(|entry| !entry.revoked);
        Ok(match recorded.clone().find(same) {
            Some(_) if self.keeps && !recorded.clone().any(|entry| entry.place.path == self.site && same(&entry)) => {
                HostKeyVerdict::Named
            }
            Some(_) => HostKeyVerdict::Known,
            None if self.is_of_moved_host(shown)? => HostKeyVerdict::Moved,
            None => match recorded.next() {
                Some(entry) => HostKeyVerdict::Changed(entry.place.clone()),
                None => match self.vouching(address, port)?.iter().find(same) {
                    Some(entry) if entry.revoked => HostKeyVerdict::Revoked(entry.place.clone()),
                    Some(_) => HostKeyVerdict::Known,
                    None => HostKeyVerdict::Unknown,
                },
            },
        })
    }

    /// Whether this key is in a file whose keys are valid at any address, and is not revoked.
    fn is_of_moved_host(&self, shown: &PublicKey) -> Result<bool, KnownHostsError> {
        let mut found = false;
        for path in &self.moved {
            let text = text_at(path)?;
            for line in text.lines().filter_map(KnownHostsLine::parse) {
                if line.key().is_none_or(|key| key.key_data() != shown.key_data()) {
                    continue;
                }
                match line.marker() {
                    None => found = true,
                    Some(KeyMarker::Revoked) => return Ok(false),
                    Some(KeyMarker::Other) => {}
                }
            }
        }
        Ok(found)
    }

    /// Appends a key to the site's file under a lock, unless it is already there.
    pub(super) fn learn(&self, address: &str, port: u16, key: &PublicKey) -> Result<(), KnownHostsError> {
        let failed = |source| KnownHostsError { action: "write", path: self.site.clone(), source };
        if let Some(folder) = self.site.parent().filter(|folder| !folder.as_os_str().is_empty()) {
            disk::make_folders(folder, FileAccess::Private).map_err(failed)?;
        }
        let mut file = disk::resume(&self.site, FileAccess::Private).map_err(failed)?;
        file.lock().map_err(failed)?;
        let text = text_of(&file).map_err(failed)?;
        let known = find(&text, &self.site, &name(address, port))
            .into_iter()
            .any(|entry| entry.key.is_some_and(|known| known.key_data() == key.key_data()));
        if known {
            return Ok(());
        }
        let mut key = key.clone();
        key.set_comment("");
        let encoded = key.to_openssh().map_err(|error| failed(std::io::Error::other(error)))?;
        let newline = if text.is_empty() || text.ends_with('\n') { "" } else { "\n" };
        let line = format!("{newline}{} {}\n", name(address, port), encoded.trim_end());
        file.seek(SeekFrom::End(0)).map_err(failed)?;
        file.write_all(line.as_bytes()).and_then(|()| file.sync_data()).map_err(failed)
    }

    fn entries(&self, address: &str, port: u16) -> Result<Vec<KnownKey>, KnownHostsError> {
        Self::find(self.read.iter().chain([&self.site]), &name(address, port))
    }

    /// Returns the fallback keys for a host that no line lists. As in OpenSSH, these include lines without a port if the host's port is not
    /// 22.
    fn vouching(&self, address: &str, port: u16) -> Result<Vec<KnownKey>, KnownHostsError> {
        let mut entries = Self::find(&self.vouching, &name(address, port))?;
        if port != 22 {
            entries.extend(Self::find(self.read.iter().chain([&self.site]).chain(&self.vouching), &name(address, 22))?);
        }
        Ok(entries)
    }

    fn find<'a>(paths: impl IntoIterator<Item = &'a PathBuf>, name: &str) -> Result<Vec<KnownKey>, KnownHostsError> {
        let mut entries = Vec::new();
        for path in paths {
            entries.extend(find(&text_at(path)?, path, name));
        }
        Ok(entries)
    }
}

/// The fingerprint as OpenSSH prints it.
pub(super) fn fingerprint(key: &PublicKey) -> String {
    key.fingerprint(HashAlg::Sha256).to_string()
}

/// Reads a file. A missing file counts as empty.
fn text_at(path: &Path) -> Result<String, KnownHostsError> {
    match disk::read(path, DocumentKind::KnownHosts) {
        Ok(bytes) => Ok(String::from_utf8_lossy(&bytes).into_owned()),
        Err(error) if error.kind() == std::io::ErrorKind::NotFound => Ok(String::new()),
        Err(source) => Err(KnownHostsError { action: "read", path: path.to_owned(), source }),
    }
}

fn find(text: &str, path: &Path, name: &str) -> Vec<KnownKey> {
    let mut entries = Vec::new();
    for (index, line) in text.lines().enumerate() {
        let Some(line) = KnownHostsLine::parse(line) else { continue };
        if line.marker() == Some(KeyMarker::Other) || !line.names(name) {
            continue;
        }
        entries.push(KnownKey {
            place: KeyRecordLocation { path: path.to_path_buf(), line: index + 1 },
            revoked: line.marker() == Some(KeyMarker::Revoked),
            key: line.key(),
        });
    }
    entries
}

fn text_of(mut file: &File) -> Result<String, std::io::Error> {
    let bytes = disk::read_whole(&mut file, DocumentKind::KnownHosts)?;
    Ok(String::from_utf8_lossy(&bytes).into_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    const ED25519: &str = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJdD7y3aLq454yWBdwLWbieU1ebz9/cu7/QEXn9OIeZJ";
    const OTHER: &str = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIA6rWI3G1sz07DnfFlrouTcysQlj2P+jpNSOEWD9OJ3X";
    const P256: &str = "ecdsa-sha2-nistp256 AAAAE2VjZHNhLXNoYTItbmlzdHAyNTYAAAAIbmlzdHAyNTYAAABBBMxBTpMIGvo7CnordO7wP0QQRqpBwUjOLl4eMhfucfE1sjTYyK5wmTl1UqoSDS1PtRVTBdl+0+9pquFb46U7fwg=";

    fn key(text: &str) -> PublicKey {
        PublicKey::from_openssh(text).unwrap()
    }

    fn files(read: &str, site: &str) -> (tempfile::TempDir, KnownHosts) {
        let folder = tempfile::tempdir().unwrap();
        std::fs::write(folder.path().join("read"), read).unwrap();
        std::fs::write(folder.path().join("site"), site).unwrap();
        let hosts = KnownHosts::new(
            vec![folder.path().join("missing"), folder.path().join("read")],
            folder.path().join("site"),
            HostKeyPolicy::Refuse,
        );
        (folder, hosts)
    }

    #[test]
    fn several_keys_for_a_host() {
        let (_folder, hosts) = files(&format!("# mine\nnode1 {ED25519}\n"), &format!("node1 {OTHER} comment\n"));
        assert_eq!(hosts.judge("node1", 22, &key(ED25519)).unwrap(), HostKeyVerdict::Known);
        assert_eq!(hosts.judge("NODE1", 22, &key(OTHER)).unwrap(), HostKeyVerdict::Known);
        assert_eq!(hosts.judge("node2", 22, &key(ED25519)).unwrap(), HostKeyVerdict::Unknown);
        // As in ssh, a line without a port accepts a key on any port, but never causes a rejection.
        assert_eq!(hosts.judge("node1", 2222, &key(ED25519)).unwrap(), HostKeyVerdict::Known);
        assert_eq!(hosts.judge("node1", 2222, &key(P256)).unwrap(), HostKeyVerdict::Unknown);
    }

    #[test]
    fn the_users_own_file_speaks_for_hosts_and_not_against_them() {
        let (folder, hosts) = files(&format!("node1 {ED25519}\n"), "");
        let own = folder.path().join("own");
        std::fs::write(&own, format!("node1 {OTHER}\njump {ED25519}\n@revoked * {P256}\n")).unwrap();
        let hosts = hosts.vouched_by(vec![own]);
        assert_eq!(hosts.judge("jump", 22, &key(ED25519)).unwrap(), HostKeyVerdict::Known);
        assert_eq!(hosts.algorithms("jump", 22).unwrap(), vec![Algorithm::Ed25519]);
        assert_eq!(hosts.judge("jump", 22, &key(OTHER)).unwrap(), HostKeyVerdict::Unknown);
        assert!(matches!(hosts.judge("jump", 22, &key(P256)).unwrap(), HostKeyVerdict::Revoked(_)));
        assert!(matches!(hosts.judge("node1", 22, &key(OTHER)).unwrap(), HostKeyVerdict::Changed(_)));
    }

    #[test]
    fn the_site_keeps_what_a_named_file_says() {
        let (_folder, hosts) = files(&format!("node1 {ED25519}\nnode2 {OTHER}\n"), &format!("node2 {OTHER}\n"));
        assert_eq!(hosts.judge("node1", 22, &key(ED25519)).unwrap(), HostKeyVerdict::Known, "the user's own file");
        let hosts = hosts.keeping_named();
        assert_eq!(hosts.judge("node1", 22, &key(ED25519)).unwrap(), HostKeyVerdict::Named);
        assert_eq!(hosts.judge("node2", 22, &key(OTHER)).unwrap(), HostKeyVerdict::Known);
        assert!(matches!(hosts.judge("node2", 22, &key(ED25519)).unwrap(), HostKeyVerdict::Changed(_)));
        hosts.learn("node1", 22, &key(ED25519)).unwrap();
        assert_eq!(hosts.judge("node1", 22, &key(ED25519)).unwrap(), HostKeyVerdict::Known);
    }

    #[test]
    fn another_kind_of_key_is_a_changed_key() {
        let (folder, hosts) = files("", &format!("# comment\n[10.0.0.1]:2222 {ED25519}\n"));
        let place = KeyRecordLocation { path: folder.path().join("site"), line: 2 };
        assert_eq!(hosts.judge("10.0.0.1", 2222, &key(P256)).unwrap(), HostKeyVerdict::Changed(place.clone()));
        assert_eq!(hosts.judge("10.0.0.1", 2222, &key(OTHER)).unwrap(), HostKeyVerdict::Changed(place));
        assert_eq!(hosts.algorithms("10.0.0.1", 2222).unwrap(), vec![Algorithm::Ed25519]);
        assert!(hosts.algorithms("10.0.0.1", 22).unwrap().is_empty());
    }

    #[test]
    fn revoked_keys() {
        let (_folder, hosts) = files(&format!("node1 {ED25519}\n@revoked * {ED25519}\n"), "");
        assert!(matches!(
            hosts.judge("node1", 22, &key(ED25519)).unwrap(),
            HostKeyVerdict::Revoked(KeyRecordLocation { line: 2, .. })
        ));
        assert!(matches!(
            hosts.judge("node1", 22, &key(OTHER)).unwrap(),
            HostKeyVerdict::Changed(KeyRecordLocation { line: 1, .. })
        ));
        assert_eq!(hosts.judge("node2", 22, &key(OTHER)).unwrap(), HostKeyVerdict::Unknown);
    }

    #[test]
    fn a_host_that_has_moved_is_known_by_its_key() {
        let (folder, hosts) = files(&format!("node9 {P256}\n"), &format!("10.0.0.1 {ED25519}\n10.0.0.2 {OTHER}\n"));
        assert_eq!(hosts.judge("10.0.1.1", 22, &key(ED25519)).unwrap(), HostKeyVerdict::Unknown);
        let hosts = hosts.of_moved_hosts(Some(folder.path().join("named")));
        assert_eq!(hosts.judge("10.0.1.1", 22, &key(ED25519)).unwrap(), HostKeyVerdict::Moved);
        // Two hosts have swapped addresses.
        assert_eq!(hosts.judge("10.0.0.2", 22, &key(ED25519)).unwrap(), HostKeyVerdict::Moved);
        assert_eq!(hosts.judge("10.0.0.2", 22, &key(OTHER)).unwrap(), HostKeyVerdict::Known);
        // In the user's own file, only the entries for this address count.
        assert_eq!(hosts.judge("10.0.1.1", 22, &key(P256)).unwrap(), HostKeyVerdict::Unknown);
        std::fs::write(folder.path().join("named"), format!("node9 {P256}\n@revoked * {ED25519}\n")).unwrap();
        assert_eq!(hosts.judge("10.0.1.1", 22, &key(P256)).unwrap(), HostKeyVerdict::Moved);
        assert_eq!(hosts.judge("10.0.1.1", 22, &key(ED25519)).unwrap(), HostKeyVerdict::Unknown);
    }

    #[test]
    fn learned_keys_are_written_once() {
        let (folder, hosts) = files("", "node9 no newline at the end");
        hosts.learn("node1", 2222, &key(ED25519)).unwrap();
        hosts.learn("node1", 2222, &key(ED25519)).unwrap();
        let written = std::fs::read_to_string(folder.path().join("site")).unwrap();
        assert_eq!(written, format!("node9 no newline at the end\n[node1]:2222 {ED25519}\n"));
        assert_eq!(hosts.judge("node1", 2222, &key(ED25519)).unwrap(), HostKeyVerdict::Known);
    }

    #[test]
    fn learning_makes_the_folder() {
        let folder = tempfile::tempdir().unwrap();
        let site = folder.path().join(".kk/sample/known_hosts");
        let hosts = KnownHosts::new(Vec::new(), site.clone(), HostKeyPolicy::AcceptNew);
        std::thread::scope(|scope| {
            for host in 0..16 {
                let hosts = &hosts;
                scope.spawn(move || hosts.learn(&format!("node{host}"), 22, &key(ED25519)).unwrap());
            }
        });
        assert_eq!(std::fs::read_to_string(site).unwrap().lines().count(), 16);
    }

    #[test]
    fn an_unreadable_file_is_an_error() {
        let folder = tempfile::tempdir().unwrap();
        let hosts = KnownHosts::new(vec![folder.path().into()], folder.path().join("site"), HostKeyPolicy::AcceptNew);
        assert!(hosts.judge("node1", 22, &key(ED25519)).is_err());
    }
}
