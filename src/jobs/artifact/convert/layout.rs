//! The path layout of a KubeKey 3 artifact. No I/O.

use crate::digest::Digest;

/// The size limit for an artifact's image index, above that of any real one.
pub(super) const LARGEST_INDEX: u64 = 16 << 20;

/// The kind of an archive entry.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum ArchiveItem {
    /// An image blob.
    Blob(Digest),
    /// The list of images (image specification, image-layout.md).
    Index,
    Program(Program),
    /// Operating system packages, as an ISO image.
    Packages,
    Other,
}

/// A binary for one architecture.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Program {
    /// The name in the catalog.
    pub name: String,
    /// With the `v` prefix if the project's releases use one.
    pub version: String,
    pub arch: String,
    /// The file is the one that the project publishes, not something extracted from it.
    pub is_as_published: bool,
}

/// Parses paths such as `images/blobs/sha256/…` and `kube/v1.33.4/amd64/kubeadm`.
pub(super) fn item(path: &str) -> ArchiveItem {
    let words: Vec<&str> = path.trim_start_matches("./").split('/').collect();
    match words[..] {
        ["images", "index.json"] => ArchiveItem::Index,
        ["images", "blobs", "sha256", hex] => Digest::from_hex(hex).map_or(ArchiveItem::Other, ArchiveItem::Blob),
        ["repository", .., file] if file.ends_with(".iso") => ArchiveItem::Packages,
        [folder, version, arch @ ("amd64" | "arm64"), file] => program(folder, version, arch, file),
        ["registry", kind, version, arch @ ("amd64" | "arm64"), file] => program(kind, version, arch, file),
        _ => ArchiveItem::Other,
    }
}

fn program(folder: &str, version: &str, arch: &str, file: &str) -> ArchiveItem {
    let (name, is_as_published) = match (folder, file) {
        ("kube", "kubeadm" | "kubelet" | "kubectl") => (file, true),
        ("cni", file) if file.starts_with("calicoctl") => ("calicoctl", true),
        ("etcd" | "cni" | "crictl" | "containerd" | "runc" | "docker" | "cri-dockerd", _) => (folder, true),
        // KubeKey stores the unpacked binary.
        ("helm", _) => ("helm", false),
        // KubeKey uses its own build.
        ("registry", _) => ("docker-registry", false),
        ("harbor", _) => ("harbor", true),
        ("compose", _) => ("docker-compose", true),
        _ => return ArchiveItem::Other,
    };
    let (name, version, arch) = (name.to_owned(), version.to_owned(), arch.to_owned());
    ArchiveItem::Program(Program { name, version, arch, is_as_published })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn paths_say_what_lies_there() {
        let told = |path: &str| match item(path) {
            ArchiveItem::Program(Program { name, version, arch, is_as_published }) => {
                format!("{name} {version} {arch} {is_as_published}")
            }
            other => format!("{other:?}"),
        };
        assert_eq!(told("./kube/v1.33.4/amd64/kubeadm"), "kubeadm v1.33.4 amd64 true");
        assert_eq!(told("cni/v3.28.2/arm64/calicoctl-linux-arm64"), "calicoctl v3.28.2 arm64 true");
        assert_eq!(
            told("registry/harbor/v2.10.1/amd64/harbor-offline-installer-v2.10.1.tgz"),
            "harbor v2.10.1 amd64 true"
        );
        assert_eq!(told("helm/v3.14.3/amd64/helm"), "helm v3.14.3 amd64 false");
        assert_eq!(told("images/index.json"), "Index");
        assert_eq!(told("repository/amd64/ubuntu/22.04/ubuntu-22.04-amd64.iso"), "Packages");
        for other in ["../kube/v1/amd64/kubeadm", "images/blobs/sha256/../x", "kube/v1/amd64/x", "", "/"] {
            assert_eq!(item(other), ArchiveItem::Other, "{other}");
        }
    }
}
