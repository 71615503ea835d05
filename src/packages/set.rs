//! The tar of a package set, written in a fixed order with fixed metadata, so that it is reproducible.

use std::collections::BTreeSet;
use std::io::{self, BufRead, BufReader, Read, Write};

use super::PackagesError;
use crate::printable;

/// The first member: a line with the package manager, then one package name per line.
const LIST: &str = "packages.txt";

/// Maximum size of the list, more than enough for all packages of a distribution.
const LONGEST_LIST: u64 = 8 << 20;

/// A package manager.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Manager {
    /// Debian, Ubuntu, UOS.
    Apt,
    /// Red Hat and derivatives, openEuler, Kylin. yum reads the same repositories.
    Dnf,
}

impl Manager {
    const ALL: [Self; 2] = [Self::Apt, Self::Dnf];

    /// Returns the name used in the list.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Apt => "apt",
            Self::Dnf => "dnf",
        }
    }

    const fn ending(self) -> &'static str {
        match self {
            Self::Apt => ".deb",
            Self::Dnf => ".rpm",
        }
    }

    /// Returns the package name for a file: `conntrack` for `conntrack_1.4.7-1_amd64.deb`, `conntrack-tools` for
    /// `conntrack-tools-1.4.7-2.el9.x86_64.rpm`.
    fn package(self, path: &str) -> Option<&str> {
        let name = path.rsplit('/').next()?.strip_suffix(self.ending())?;
        match self {
            Self::Apt => name.split('_').next(),
            // Version and release contain no dash.
            Self::Dnf => name.rsplitn(3, '-').nth(2),
        }
    }

    /// Returns the repository's directory if this file is its index; empty for the root.
    fn indexed(self, path: &str) -> Option<&str> {
        let indexes: &[&str] = match self {
            Self::Apt => &["Packages", "Packages.gz", "Packages.xz"],
            Self::Dnf => &["repodata/repomd.xml"],
        };
        let folder = indexes.iter().find_map(|index| path.strip_suffix(index))?;
        if folder.is_empty() { Some("") } else { folder.strip_suffix('/') }
    }
}

/// The contents of a package set.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PackageSet {
    pub manager: Manager,
    /// Names of packages.
    pub names: BTreeSet<String>,
}

/// Alternative packages that provide the same tools. In Red Hat 8 and derivatives, `iptables` is its own package and `ebtables` comes with
/// `iptables-ebtables`. In 9, both come with `iptables-nft`.
const STAND_INS: &[(&str, &[&str])] =
    &[("iptables", &["iptables-nft"]), ("ebtables", &["iptables-ebtables", "iptables-nft"])];

/// Returns the package in `names` that provides `package`.
pub fn bringing<'a>(names: &'a BTreeSet<String>, package: &str) -> Option<&'a String> {
    let others = STAND_INS.iter().find(|(name, _)| *name == package).map_or(&[][..], |(_, others)| others);
    std::iter::once(&package).chain(others).find_map(|name| names.get(*name))
}

/// A file of the repository.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct RepositoryFile {
    /// Relative to the repository's root, with forward slashes.
    pub path: String,
    /// Bytes.
    pub size: u64,
}

impl PackageSet {
    /// Derives the set from a repository's files.
    fn of(members: &[RepositoryFile]) -> Result<Self, PackagesError> {
        let names = |manager: Manager| -> BTreeSet<String> {
            members.iter().filter_map(|member| Some(manager.package(&member.path)?.to_owned())).collect()
        };
        let mut found = Manager::ALL.into_iter().map(|manager| Self { manager, names: names(manager) });
        let mut found = found.by_ref().filter(|set| !set.names.is_empty());
        let (first, second) = (found.next().ok_or(PackagesError::Empty)?, found.next());
        if second.is_some() {
            return Err(PackagesError::Mixed);
        }
        let indexed: BTreeSet<&str> = members.iter().filter_map(|member| first.manager.indexed(&member.path)).collect();
        if indexed.contains("") {
            return Ok(first);
        }
        Err(match (indexed.is_empty(), first.manager) {
            (false, _) => PackagesError::IndexElsewhere(some_of(&indexed)),
            (true, Manager::Apt) => PackagesError::NoIndex("dpkg-scanpackages -m . >Packages"),
            (true, Manager::Dnf) => PackagesError::NoIndex("createrepo_c ."),
        })
    }

    /// Reads only the list at the start of a set. Fails if the tar does not start with the list, or the list is too long.
    pub fn read(set: impl Read) -> Result<Self, PackagesError> {
        let mut archive = tar::Archive::new(set);
        // Drop the tar reader's error, because for a file that is not a tar it quotes raw bytes.
        let first = archive.entries()?.next().and_then(Result::ok).ok_or(PackagesError::NoList)?;
        if first.path()?.as_os_str() != LIST || first.size() > LONGEST_LIST {
            return Err(PackagesError::NoList);
        }
        let mut lines = BufReader::new(first.take(LONGEST_LIST)).lines();
        let head = lines.next().ok_or(PackagesError::NoList)??;
        let manager = Manager::ALL.into_iter().find(|manager| manager.name() == head).ok_or(PackagesError::NoList)?;
        Ok(Self { manager, names: lines.collect::<io::Result<_>>()? })
    }
}

/// A source of repository files.
pub trait RepositoryFiles {
    /// Opens one file.
    fn open(&mut self, member: &RepositoryFile) -> io::Result<Box<dyn Read + '_>>;
}

/// Writes a set of these files. Fails if they are not a repository, if a path is unsafe to unpack, or on an I/O error.
pub fn write(
    out: impl Write,
    mut members: Vec<RepositoryFile>,
    files: &mut impl RepositoryFiles,
) -> Result<PackageSet, PackagesError> {
    members.retain(|member| member.path != LIST);
    members.sort();
    if let Some(member) = members.iter().find(|member| leads_elsewhere(&member.path)) {
        return Err(PackagesError::Name(member.path.clone()));
    }
    let set = PackageSet::of(&members)?;
    let list: String = std::iter::once(set.manager.name())
        .chain(set.names.iter().map(String::as_str))
        .flat_map(|line| [line, "\n"])
        .collect();
    let mut archive = tar::Builder::new(out);
    let header = |size: u64| {
        let mut header = tar::Header::new_gnu();
        header.set_size(size);
        header.set_mode(0o644);
        header
    };
    archive.append_data(&mut header(list.len() as u64), LIST, list.as_bytes())?;
    for member in &members {
        archive.append_data(&mut header(member.size), &member.path, files.open(member)?.take(member.size))?;
    }
    archive.into_inner()?.flush()?;
    Ok(set)
}

/// Lists the first few directories, and the number of the others.
fn some_of(folders: &BTreeSet<&str>) -> String {
    const SHOWN: usize = 3;
    let first: Vec<String> = folders.iter().take(SHOWN).map(|folder| printable::value(folder)).collect();
    match folders.len().saturating_sub(SHOWN) {
        0 => first.join(", "),
        more => format!("{} (+{more})", first.join(", ")),
    }
}

/// Whether unpacking this path would write outside the directory, or to a different file name.
fn leads_elsewhere(path: &str) -> bool {
    path.split('/').any(|part| matches!(part, "" | "." | "..")) || path.chars().any(|char| char.is_control())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn members(paths: &[&str]) -> Vec<RepositoryFile> {
        paths.iter().map(|path| RepositoryFile { path: (*path).into(), size: path.len() as u64 }).collect()
    }

    /// Files whose content is their own path.
    struct Paths;

    impl RepositoryFiles for Paths {
        fn open(&mut self, member: &RepositoryFile) -> io::Result<Box<dyn Read + '_>> {
            Ok(Box::new(io::Cursor::new(member.path.clone())))
        }
    }

    fn written(paths: &[&str]) -> Result<Vec<u8>, PackagesError> {
        let mut out = Vec::new();
        write(&mut out, members(paths), &mut Paths)?;
        Ok(out)
    }

    #[test]
    fn a_set_says_at_its_beginning_what_it_holds() {
        let debian = written(&["Packages.gz", "b/socat_1.7.4.4-2_amd64.deb", "conntrack_1%3a1.4.7-1+b2_amd64.deb"]);
        let debian = debian.unwrap();
        let names = |names: &[&str]| names.iter().map(|name| (*name).to_owned()).collect();
        assert_eq!(
            PackageSet::read(&*debian).unwrap(),
            PackageSet { manager: Manager::Apt, names: names(&["conntrack", "socat"]) }
        );
        assert!(PackageSet::read(&debian[..2048]).is_ok(), "the rest is not read");
        let red_hat = written(&["repodata/repomd.xml", "conntrack-tools-1.4.7-2.el9.x86_64.rpm"]).unwrap();
        assert_eq!(
            PackageSet::read(&*red_hat).unwrap(),
            PackageSet { manager: Manager::Dnf, names: names(&["conntrack-tools"]) }
        );
    }

    #[test]
    fn packages_are_known_by_what_they_bring() {
        let meant = |names: &[&str], package: &str| {
            let names = names.iter().map(|name| (*name).to_owned()).collect();
            bringing(&names, package).cloned().unwrap_or_default()
        };
        let [red_hat_8, red_hat_9] = [&["iptables", "iptables-ebtables"][..], &["iptables-libs", "iptables-nft"]];
        assert_eq!(
            ["iptables", "ebtables"].map(|package| meant(red_hat_8, package)),
            ["iptables", "iptables-ebtables"]
        );
        assert_eq!(["iptables", "ebtables"].map(|package| meant(red_hat_9, package)), ["iptables-nft"; 2]);
        assert_eq!(meant(red_hat_9, "ipset"), "");
    }

    #[test]
    fn what_is_no_repository_is_refused() {
        let message = |paths: &[&str]| written(paths).unwrap_err().to_string();
        assert!(message(&["README"]).starts_with("there is no package in it"));
        assert!(message(&["a_1_amd64.deb", "a-1-1.x86_64.rpm"]).contains("for apt and for dnf"));
        assert!(message(&["a_1_amd64.deb"]).contains("run dpkg-scanpackages -m . >Packages in"));
        assert!(message(&["a-1-1.x86_64.rpm", "repodata/other.xml"]).contains("run createrepo_c . in"));
        // As on installation media of Red Hat and of Debian.
        let media = ["AppStream", "BaseOS"].map(|folder| format!("{folder}/repodata/repomd.xml"));
        let found = message(&["AppStream/Packages/s/socat-1-1.x86_64.rpm", &media[0], &media[1]]);
        assert!(found.starts_with("its indexes are in AppStream, BaseOS, as on an installation medium"), "{found}");
        let found = message(&["pool/main/s/socat_1_amd64.deb", "dists/stable/main/binary-amd64/Packages.gz"]);
        assert!(found.starts_with("its indexes are in dists/stable/main/binary-amd64, as"), "{found}");
        assert!(message(&["Packages", "../a_1_amd64.deb"]).contains("cannot be the name"));
        for other in [&b"<html>"[..], &[0x1f; 1024], &[]] {
            assert!(matches!(PackageSet::read(other), Err(PackagesError::NoList)));
        }
    }
}
