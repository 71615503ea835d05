//! The host directories that already have an owner. `kk` must not empty or change them.

use std::fmt;

/// The owner of a directory.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FolderOwner {
    /// The directory and everything in it belong to the operating system.
    System,
    /// The directory and everything in it belong to other software.
    Program(&'static str),
    /// The directory has subdirectories of several owners. A subdirectory may be used.
    Shared,
    /// A home directory. A subdirectory may be used.
    Home,
    /// The directory is emptied by the operating system itself.
    Temporary,
}

impl fmt::Display for FolderOwner {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::System => out.write_str("it belongs to the operating system"),
            Self::Program(name) => write!(out, "it belongs to {name}"),
            Self::Shared => out.write_str("it contains other directories of the system"),
            Self::Home => out.write_str("it is a home directory"),
            Self::Temporary => out.write_str("the operating system empties it"),
        }
    }
}

/// If several entries contain a directory, the longest one applies.
const KNOWN: &[(&str, FolderOwner)] = &[
    ("/", FolderOwner::Shared),
    ("/bin", FolderOwner::System),
    ("/boot", FolderOwner::System),
    ("/dev", FolderOwner::System),
    ("/etc", FolderOwner::System),
    ("/home", FolderOwner::Shared),
    ("/lib", FolderOwner::System),
    ("/lib32", FolderOwner::System),
    ("/lib64", FolderOwner::System),
    ("/libx32", FolderOwner::System),
    ("/lost+found", FolderOwner::System),
    ("/media", FolderOwner::Shared),
    ("/mnt", FolderOwner::Shared),
    ("/opt", FolderOwner::Shared),
    ("/opt/cni", FolderOwner::Program("the network plugins")),
    ("/proc", FolderOwner::System),
    ("/root", FolderOwner::Home),
    ("/run", FolderOwner::Temporary),
    ("/sbin", FolderOwner::System),
    ("/snap", FolderOwner::System),
    ("/srv", FolderOwner::Shared),
    ("/sys", FolderOwner::System),
    ("/tmp", FolderOwner::Temporary),
    ("/usr", FolderOwner::System),
    ("/usr/local", FolderOwner::Shared),
    ("/usr/local/bin", FolderOwner::System),
    ("/usr/local/etc", FolderOwner::System),
    ("/usr/local/include", FolderOwner::System),
    ("/usr/local/lib", FolderOwner::System),
    ("/usr/local/lib64", FolderOwner::System),
    ("/usr/local/libexec", FolderOwner::System),
    ("/usr/local/man", FolderOwner::System),
    ("/usr/local/sbin", FolderOwner::System),
    ("/usr/local/share", FolderOwner::System),
    ("/var", FolderOwner::Shared),
    ("/var/backups", FolderOwner::Shared),
    ("/var/cache", FolderOwner::Shared),
    ("/var/lib", FolderOwner::Shared),
    ("/var/lib/NetworkManager", FolderOwner::System),
    ("/var/lib/apt", FolderOwner::System),
    ("/var/lib/cloud", FolderOwner::System),
    ("/var/lib/cni", FolderOwner::Program("the network plugins")),
    ("/var/lib/containers", FolderOwner::Program("Podman")),
    ("/var/lib/dbus", FolderOwner::System),
    ("/var/lib/dnf", FolderOwner::System),
    ("/var/lib/docker", FolderOwner::Program("Docker")),
    ("/var/lib/dpkg", FolderOwner::System),
    ("/var/lib/kk", FolderOwner::Program("kk")),
    ("/var/lib/kubelet", FolderOwner::Program("the kubelet")),
    ("/var/lib/libvirt", FolderOwner::Program("libvirt")),
    ("/var/lib/lxc", FolderOwner::Program("LXC")),
    ("/var/lib/machines", FolderOwner::System),
    ("/var/lib/mysql", FolderOwner::Program("MySQL")),
    ("/var/lib/pgsql", FolderOwner::Program("PostgreSQL")),
    ("/var/lib/postgresql", FolderOwner::Program("PostgreSQL")),
    ("/var/lib/private", FolderOwner::System),
    ("/var/lib/rancher", FolderOwner::Program("Rancher")),
    ("/var/lib/rpm", FolderOwner::System),
    ("/var/lib/snapd", FolderOwner::System),
    ("/var/lib/sudo", FolderOwner::System),
    ("/var/lib/systemd", FolderOwner::System),
    ("/var/lib/yum", FolderOwner::System),
    ("/var/lock", FolderOwner::Temporary),
    ("/var/log", FolderOwner::Shared),
    ("/var/log/containers", FolderOwner::Program("the kubelet")),
    ("/var/log/journal", FolderOwner::System),
    ("/var/log/pods", FolderOwner::Program("the kubelet")),
    ("/var/mail", FolderOwner::System),
    ("/var/opt", FolderOwner::Shared),
    ("/var/run", FolderOwner::Temporary),
    ("/var/spool", FolderOwner::System),
    ("/var/tmp", FolderOwner::Temporary),
];

/// Returns the owner of a directory or of something in it, or `None` if it is free to use. The path must be normalized with [`plain`].
pub fn owner(folder: &str) -> Option<FolderOwner> {
    if let Some((_, owner)) = KNOWN.iter().find(|(known, _)| *known == folder) {
        return Some(*owner);
    }
    if KNOWN.iter().any(|(known, _)| lies_in(known, folder)) {
        return Some(FolderOwner::Shared);
    }
    let holds = KNOWN.iter().filter(|(known, _)| lies_in(folder, known));
    match holds.max_by_key(|(known, _)| known.len()) {
        Some(("/home", _)) if folder.matches('/').count() == 2 => Some(FolderOwner::Home),
        Some((_, FolderOwner::Shared | FolderOwner::Home)) | None => None,
        Some((_, owner)) => Some(*owner),
    }
}

/// Whether a path is the directory or is below it.
pub fn lies_in(path: &str, folder: &str) -> bool {
    path.strip_prefix(folder.trim_end_matches('/')).is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
}

/// Normalizes an absolute path: removes `//`, `/./` and a trailing slash. Returns `None` if the path is relative or has `..`, which
/// resolves differently after a symlink.
pub fn plain(path: &str) -> Option<String> {
    let mut plain = String::with_capacity(path.len());
    for part in path.strip_prefix('/')?.split('/') {
        match part {
            "" | "." => {}
            ".." => return None,
            part => {
                plain.push('/');
                plain.push_str(part);
            }
        }
    }
    if plain.is_empty() {
        plain.push('/');
    }
    Some(plain)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn folders_of_others_are_known() {
        for (folder, expected) in [
            ("/", FolderOwner::Shared),
            ("/etc", FolderOwner::System),
            ("/etc/kubernetes", FolderOwner::System),
            ("/usr", FolderOwner::System),
            ("/usr/share/doc", FolderOwner::System),
            ("/var/lib", FolderOwner::Shared),
            ("/home", FolderOwner::Shared),
            ("/home/ana", FolderOwner::Home),
            ("/root", FolderOwner::Home),
            ("/boot", FolderOwner::System),
            ("/boot/efi", FolderOwner::System),
            ("/var/lib/docker", FolderOwner::Program("Docker")),
            ("/var/lib/kubelet/pods", FolderOwner::Program("the kubelet")),
            ("/var/lib/kk", FolderOwner::Program("kk")),
            ("/mnt", FolderOwner::Shared),
            ("/media", FolderOwner::Shared),
            ("/srv", FolderOwner::Shared),
            ("/opt", FolderOwner::Shared),
            ("/tmp/etcd", FolderOwner::Temporary),
            ("/usr/local", FolderOwner::Shared),
            ("/usr/local/lib/x", FolderOwner::System),
        ] {
            assert_eq!(owner(folder), Some(expected), "{folder}");
        }
        for folder in [
            "/data",
            "/var/lib/etcd",
            "/var/lib/containerd",
            "/mnt/registry",
            "/mnt/disk 1/etcd",
            "/home/ana/etcd",
            "/root/etcd",
            "/opt/registry",
            "/usr/local/registry",
            "/usrlocal",
            "/var/backups/kube_etcd",
        ] {
            assert_eq!(owner(folder), None, "{folder}");
        }
    }

    #[test]
    fn a_path_has_one_plain_spelling() {
        for (given, expected) in [
            ("/data/etcd", Some("/data/etcd")),
            ("/data/etcd/", Some("/data/etcd")),
            ("//data/./etcd", Some("/data/etcd")),
            ("/.", Some("/")),
            ("/", Some("/")),
            ("/data/..", None),
            ("data", None),
            ("", None),
            ("/data/...", Some("/data/...")),
        ] {
            assert_eq!(plain(given).as_deref(), expected, "{given}");
        }
        assert!(lies_in("/data/a", "/data") && lies_in("/data", "/data") && lies_in("/x", "/"));
        assert!(!lies_in("/data2", "/data") && !lies_in("/data", "/data/a"));
    }
}
