//! Validates the host directories that `kk` writes to and empties. They must not belong to other software or be nested in each other.

use super::Problems;
use crate::cluster::ClusterSpec;
use crate::cluster::folders::{FolderOwner, lies_in, owner, plain};
use crate::yaml::{Problem, YamlPath};

/// What `kk` does with a directory.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Use {
    /// The data of a component, deleted together with it.
    Data,
    /// Snapshots. The directory is made private to root. Snapshots are deleted, and other files are kept.
    Snapshots,
    /// Contains one script. The directory may belong to anyone.
    Script,
}

struct GivenFolder<'a> {
    path: YamlPath,
    given: &'a str,
    used: Use,
    /// An example of a valid value.
    usual: &'static str,
}

/// Checks that the values are valid paths.
pub fn check(spec: &ClusterSpec, problems: &mut Problems) {
    let registry = &spec.registry;
    for folder in folders(spec) {
        spelling(&folder.path, folder.given, problems);
    }
    // Docker's directories are known, and kk touches neither.
    for (key, given) in [("dockerDataDir", &registry.docker_data_dir), ("dataRoot", &registry.data_root)] {
        if !given.is_empty() {
            spelling(&YamlPath::of("spec.registry").key(key), given, problems);
        }
    }
}

/// Checks that the directories have no other use. Before an installation, hosts repeat this check with symlinks resolved, and accept a
/// directory that already has the cluster's data.
pub fn guard(spec: &ClusterSpec, problems: &mut Problems) {
    let folders = folders(spec);
    let mut well_spelled: Vec<(&GivenFolder, String)> = Vec::new();
    for folder in &folders {
        let Some(plain) = spelling(&folder.path, folder.given, &mut Problems::default()) else { continue };
        if plain != folder.given && plain != folder.given.trim_end_matches('/') {
            let message = format!("{} has \"//\" or \"/.\" in it", folder.path);
            problems.push(Problem::new(folder.path.clone(), message).hint(format!("write {plain:?}")));
        }
        foreign(folder, &plain, problems);
        well_spelled.push((folder, plain));
    }
    apart(&well_spelled, problems);
    let containerd = &spec.registry.containerd_data_dir;
    if let Some(letter) = containerd.chars().find(|letter| matches!(letter, ':' | ',' | '\\')) {
        let message = format!("spec.registry.containerdDataDir cannot have {letter:?} in it");
        let hint = "this character has a special meaning in mount options of container file systems";
        problems.push(Problem::new(YamlPath::of("spec.registry.containerdDataDir"), message).hint(hint));
    }
}

fn folders(spec: &ClusterSpec) -> [GivenFolder<'_>; 5] {
    let (etcd, registry) = (&spec.etcd, &spec.registry);
    let folder = |path: &str, given, used, usual| GivenFolder { path: YamlPath::of(path), given, used, usual };
    let containerd = match registry.containerd_data_dir.as_str() {
        "" => "/var/lib/containerd",
        given => given,
    };
    [
        folder("spec.etcd.dataDir", &etcd.data_dir, Use::Data, "/var/lib/etcd"),
        folder("spec.registry.registryDataDir", &registry.registry_data_dir, Use::Data, "/mnt/registry"),
        folder("spec.registry.containerdDataDir", containerd, Use::Data, "/var/lib/containerd"),
        folder("spec.etcd.backupDir", &etcd.backup_dir, Use::Snapshots, "/var/backups/kube_etcd"),
        folder("spec.etcd.backupScript", &etcd.backup_script, Use::Script, "/usr/local/bin/kube-scripts"),
    ]
}

/// Returns the normalized path, if it is valid.
fn spelling(path: &YamlPath, given: &str, problems: &mut Problems) -> Option<String> {
    if given.chars().any(char::is_control) {
        problems.add(path.clone(), format!("{path} has a control character in it, such as a line break"));
        return None;
    }
    let Some(plain) = plain(given) else {
        problems.absolute(path.clone(), given);
        return None;
    };
    if plain.len() > 1024 || plain.split('/').any(|part| part.len() > 255) {
        problems.add(path.clone(), format!("{path} is longer than a path on a host should be"));
        return None;
    }
    Some(plain)
}

/// Reports a directory that belongs to other software or contains its files.
fn foreign(folder: &GivenFolder, plain: &str, problems: &mut Problems) {
    let Some(owner) = owner(plain) else { return };
    let harmless = match folder.used {
        Use::Script => {
            !matches!(owner, FolderOwner::Temporary) && !["/", "/boot", "/dev", "/proc", "/sys"].contains(&plain)
        }
        Use::Data | Use::Snapshots => false,
    };
    if harmless {
        return;
    }
    let path = &folder.path;
    let hint = format!("use a directory that has no other purpose, such as {}", folder.usual);
    problems.push(Problem::new(path.clone(), format!("{path} cannot be {plain}: {owner}")).hint(hint));
}

/// Checks that directories do not overlap, so that removing one does not affect another.
fn apart(folders: &[(&GivenFolder, String)], problems: &mut Problems) {
    for (index, (later, later_plain)) in folders.iter().enumerate() {
        for (earlier, earlier_plain) in &folders[..index] {
            if earlier.used != Use::Data {
                continue;
            }
            let message = match (lies_in(later_plain, earlier_plain), lies_in(earlier_plain, later_plain)) {
                (true, true) => format!("{} and {} cannot be the same directory", later.path, earlier.path),
                (true, false) => format!("{} cannot be inside {}", later.path, earlier.path),
                (false, true) if later.used != Use::Script => format!("{} cannot contain {}", later.path, earlier.path),
                _ => continue,
            };
            let hint = "removing one would remove the other: use two separate directories";
            problems.push(Problem::new(later.path.clone(), message).hint(hint));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn told(change: impl FnOnce(&mut ClusterSpec)) -> Vec<String> {
        let mut spec = ClusterSpec::default();
        change(&mut spec);
        let mut problems = Problems::default();
        check(&spec, &mut problems);
        guard(&spec, &mut problems);
        problems.0.into_iter().map(|problem| problem.message).collect()
    }

    #[test]
    fn folders_of_their_own_are_taken_whatever_their_names() {
        assert!(told(|_| {}).is_empty(), "the defaults");
        let good = |spec: &mut ClusterSpec| {
            spec.etcd.data_dir = "/data/etcd of site 'a'; $(id)/".into();
            spec.etcd.backup_dir = "/data/backups".into();
            spec.etcd.backup_script = "/data/backups".into();
            spec.registry.registry_data_dir = "/data/registry \"b\"".into();
            spec.registry.containerd_data_dir = "/data/containerd images".into();
            spec.registry.docker_data_dir = "/var/lib/docker".into();
        };
        assert_eq!(told(good), Vec::<String>::new());
    }

    #[test]
    fn what_others_have_is_refused_by_name() {
        for (folder, why) in [
            ("/", "it contains other directories of the system"),
            ("/etc", "it belongs to the operating system"),
            ("/usr", "it belongs to the operating system"),
            ("/var/lib/", "it contains other directories of the system"),
            ("/home", "it contains other directories of the system"),
            ("/home/ana", "it is a home directory"),
            ("/root", "it is a home directory"),
            ("/boot", "it belongs to the operating system"),
            ("/var/lib/docker", "it belongs to Docker"),
            ("/var/lib/kubelet/x", "it belongs to the kubelet"),
            ("/tmp/x", "the operating system empties it"),
        ] {
            let plain = plain(folder).unwrap();
            assert_eq!(
                told(|spec| spec.etcd.data_dir = folder.into())[0],
                format!("spec.etcd.dataDir cannot be {plain}: {why}")
            );
            for (key, told) in [
                ("spec.registry.registryDataDir", told(|spec| spec.registry.registry_data_dir = folder.into())),
                ("spec.registry.containerdDataDir", told(|spec| spec.registry.containerd_data_dir = folder.into())),
                ("spec.etcd.backupDir", told(|spec| spec.etcd.backup_dir = folder.into())),
            ] {
                assert_eq!(told[0], format!("{key} cannot be {plain}: {why}"));
            }
        }
        assert_eq!(
            told(|spec| spec.etcd.backup_script = "/tmp".into()),
            ["spec.etcd.backupScript cannot be /tmp: the operating system empties it"]
        );
    }

    #[test]
    fn other_spellings_lead_nowhere_else() {
        let etcd = |folder: &str| told(|spec| spec.etcd.data_dir = folder.into());
        let relative = "spec.etcd.dataDir must be a path that begins with \"/\" and has no \"..\" in it";
        assert_eq!(etcd("/data/../etc"), [relative]);
        assert_eq!(etcd("data"), [relative]);
        assert_eq!(etcd(""), [relative]);
        assert_eq!(etcd("/data//etcd"), ["spec.etcd.dataDir has \"//\" or \"/.\" in it"]);
        assert_eq!(etcd("/data/./etcd"), ["spec.etcd.dataDir has \"//\" or \"/.\" in it"]);
        assert_eq!(
            etcd("/./etc/"),
            [
                "spec.etcd.dataDir has \"//\" or \"/.\" in it",
                "spec.etcd.dataDir cannot be /etc: it belongs to the operating system"
            ]
        );
        assert_eq!(etcd("/data/a\nb"), ["spec.etcd.dataDir has a control character in it, such as a line break"]);
        assert_eq!(
            etcd(&format!("/{}", "a".repeat(4096))),
            ["spec.etcd.dataDir is longer than a path on a host should be"]
        );
        assert_eq!(
            told(|spec| spec.registry.containerd_data_dir = "/data/a,b".into()),
            ["spec.registry.containerdDataDir cannot have ',' in it"]
        );
    }

    #[test]
    fn folders_lie_side_by_side() {
        assert_eq!(
            told(|spec| spec.registry.registry_data_dir = "/var/lib/etcd".into()),
            ["spec.registry.registryDataDir and spec.etcd.dataDir cannot be the same directory"]
        );
        assert_eq!(
            told(|spec| spec.etcd.backup_dir = "/var/lib/etcd/backups".into()),
            ["spec.etcd.backupDir cannot be inside spec.etcd.dataDir"]
        );
        assert_eq!(
            told(|spec| {
                spec.etcd.data_dir = "/data/etcd".into();
                spec.registry.containerd_data_dir = "/data".into();
            }),
            ["spec.registry.containerdDataDir cannot contain spec.etcd.dataDir"]
        );
        let script = |spec: &mut ClusterSpec| {
            spec.etcd.data_dir = "/data/etcd".into();
            spec.etcd.backup_script = "/data".into();
        };
        assert!(told(script).is_empty(), "a script beside a directory does no harm");
    }
}
