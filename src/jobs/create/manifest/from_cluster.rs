//! Generates a manifest from a running cluster: its versions, its hosts' operating systems, and the images of all its pods.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use super::draft::{DraftSystem, ManifestDraft, sort};
use super::site_registry::SiteRegistry;
use crate::apiserver::objects::{NamedObject, Node, NodeInfo, Pod, Workload};
use crate::apiserver::{ApiAccess, ApiClient, ApiError};
use crate::catalog::Catalog;
use crate::cluster::names;
use crate::error::{JobError, Kind};
use crate::event::{Event, Events};
use crate::jobs::create::config::is_of_kubekey;
use crate::oci::Reference;
use crate::oci::reference;
use crate::version::too_old;

/// Image repositories, each with the component that installs the same software.
const COMPONENTS_BY_IMAGE: [(&str, &str); 1] = [("registry.k8s.io/etcd", "etcd")];

/// Images with the architectures that their pods select; empty if any of the pods selects none.
type ImagesOfPods = BTreeMap<String, BTreeSet<String>>;

/// The data read from the API.
#[derive(Default)]
struct ClusterContents {
    nodes: Vec<NodeInfo>,
    images: ImagesOfPods,
    /// The cluster was installed by KubeKey.
    of_kubekey: bool,
}

fn note(images: &mut ImagesOfPods, image: String, arches: BTreeSet<String>) {
    match images.get_mut(&image) {
        Some(known) if known.is_empty() || arches.is_empty() => known.clear(),
        Some(known) => known.extend(arches),
        None => drop(images.insert(image, arches)),
    }
}

/// Builds a draft from the cluster of a kubeconfig.
pub(super) async fn draft(
    name: &str,
    kubeconfig: &Path,
    catalog: &Catalog,
    events: &Events,
) -> Result<ManifestDraft, JobError> {
    let access = ApiAccess::read(kubeconfig).map_err(|error| {
        JobError::new(Kind::File, format!("the kubeconfig {} cannot be used", kubeconfig.display())).because(error)
    })?;
    let found = ask(&access, events).await.map_err(|error| {
        JobError::new(Kind::Network, "the contents of the cluster cannot be read")
            .because(error)
            .hint("the user of the kubeconfig must be allowed to list nodes, and pods of all namespaces")
    })?;
    if found.nodes.is_empty() {
        return Err(JobError::new(Kind::Network, format!("{} has no nodes", access.server)));
    }
    let (draft, notes) = describe(name, &found, catalog);
    notes.into_iter().for_each(|message| events.emit(Event::Note { message }));
    Ok(draft)
}

/// Workloads that may currently have no pods (Kubernetes API reference).
const SLEEPERS: [(&str, &str); 4] = [
    ("Deployments", "/apis/apps/v1/deployments"),
    ("StatefulSets", "/apis/apps/v1/statefulsets"),
    ("DaemonSets", "/apis/apps/v1/daemonsets"),
    ("CronJobs", "/apis/batch/v1/cronjobs"),
];

async fn ask(access: &ApiAccess, events: &Events) -> Result<ClusterContents, ApiError> {
    let client = ApiClient::new(access)?;
    let ClusterContents { mut nodes, mut images, mut of_kubekey } = ClusterContents::default();
    client.list("/api/v1/nodes", |node: Node| nodes.push(node.status.node_info)).await?;
    let services = "/api/v1/namespaces/kube-system/services";
    match client.list(services, |one: NamedObject| of_kubekey |= is_of_kubekey(&one.metadata)).await {
        // Ignore a denied request, so that these lists require no extra permissions.
        Ok(()) | Err(ApiError::Refused { .. }) => {}
        Err(error) => return Err(error),
    }
    let mut of_pod = |pod: Pod| {
        let arches: BTreeSet<String> = pod.arch().into_iter().collect();
        pod.images().for_each(|image| note(&mut images, image, arches.clone()));
    };
    client.list("/api/v1/pods", &mut of_pod).await?;
    for (kind, path) in SLEEPERS {
        let asked = client.list(path, |workload: Workload| workload.sleeping().into_iter().for_each(&mut of_pod)).await;
        match asked {
            Err(ApiError::Refused { status, .. }) => {
                let message = format!(
                    "The API refuses to list {kind} (HTTP {status}): the manifest may lack the images of those that have no \
                     pods now."
                );
                events.emit(Event::Warning { message });
            }
            asked => asked?,
        }
    }
    Ok(ClusterContents { nodes, images, of_kubekey })
}

/// Builds the draft from the findings, with notes for the user. No I/O.
fn describe(name: &str, found: &ClusterContents, catalog: &Catalog) -> (ManifestDraft, Vec<String>) {
    let ClusterContents { nodes, images, of_kubekey } = found;
    let mut draft = ManifestDraft::new(name);
    let mut notes = Vec::new();
    let arches: BTreeSet<&str> = nodes.iter().map(|node| node.architecture.as_str()).collect();
    for arch in arches {
        match arch {
            "amd64" | "arm64" => draft.arches.push(arch.to_owned()),
            other => notes.push(format!("Nodes of architecture {other:?} are left out.")),
        }
    }
    let mut versions: Vec<String> = nodes.iter().map(|node| node.kubelet_version.clone()).collect();
    sort(&mut versions);
    versions.dedup();
    for version in versions {
        match names::version_trouble(&version) {
            None if version.contains("+k3s") => draft.distribution("k3s", &version),
            None => draft.distribution("kubernetes", &version),
            Some(_) => notes.push(format!("The version {version:?} of a node cannot be read.")),
        }
    }
    systems(nodes, &mut draft, &mut notes);
    runtimes(nodes, &mut draft, &mut notes);
    let mut read = Vec::new();
    for (text, arches) in images {
        match text.parse::<Reference>() {
            Ok(image) => read.push((image, arches.clone())),
            Err(error) => notes.push(format!("An image of a pod is left out: {error}.")),
        }
    }
    let newest = draft.newest().unwrap_or_default();
    let of_newest = catalog.defaults(&newest).map(|defaults| defaults.images_of(&newest)).unwrap_or_default();
    let registry = SiteRegistry::of(read.iter().map(|(image, _)| image).filter(|_| *of_kubekey), catalog);
    // The release's own images are added with the release, under the names that kubeadm uses.
    let of_release = |image: &str| {
        let original = catalog.original(image).unwrap_or_default();
        let (repository, ..) = reference::split(&original);
        of_newest.iter().any(|known| reference::split(known).0 == repository)
    };
    let (mut named, mut own) = (ImagesOfPods::new(), BTreeSet::new());
    for (image, arches) in read {
        match registry.as_ref().filter(|registry| registry.host == image.host()) {
            None => note(&mut named, without_digest(&image), arches),
            Some(registry) => match registry.published(&image) {
                Some(published) if of_release(&published) => {}
                Some(published) => note(&mut named, published, arches),
                None => drop(own.insert(without_digest(&image))),
            },
        }
    }
    if let (Some(SiteRegistry { host, .. }), false) = (&registry, own.is_empty()) {
        let images = own.into_iter().collect::<Vec<_>>().join(", ");
        notes.push(format!("Images that only {host} has are left out, and stay there: {images}."));
    }
    for (image, arches) in &named {
        draft.image("The pods of the cluster", image);
        if !arches.is_empty() && draft.arches.iter().any(|arch| !arches.contains(arch)) {
            draft.own_arches.insert(image.clone(), arches.iter().cloned().collect());
        }
        for (repository, component) in COMPONENTS_BY_IMAGE {
            // 3.6.6-0: the last number is the image's build number.
            let tag = image.strip_prefix(repository).and_then(|rest| rest.strip_prefix(':'));
            if let Some(number) = tag.and_then(|tag| tag.split('-').next()).filter(|number| !number.is_empty()) {
                draft.component(component, &format!("v{number}"));
            }
        }
    }
    // No pod lists the sandbox image.
    for image in of_newest.iter().filter(|image| image.contains("/pause:")) {
        draft.image("The sandbox of every pod", image);
    }
    (draft, notes)
}

/// Prefers the tag, so that the manifest can be kept up to date. The digest is kept only if there is no tag.
fn without_digest(image: &Reference) -> String {
    match image.tag() {
        Some(tag) => format!("{}:{tag}", image.name()),
        None => image.to_string(),
    }
}

fn runtimes(nodes: &[NodeInfo], draft: &mut ManifestDraft, notes: &mut Vec<String>) {
    let found: BTreeSet<&str> = nodes.iter().map(|node| node.container_runtime_version.as_str()).collect();
    for text in found {
        // Debian adds suffixes to the versions that it packages: 26.1.5+dfsg1, 2.1.9~ds1.
        match text.split(['+', '~']).next().and_then(|text| text.split_once("://")) {
            // The release's default version replaces it.
            Some(("containerd", version)) if too_old("containerd", version, "").is_some() => {}
            Some(("containerd", version)) if names::is_label_value(version) => {
                draft.runtimes.push(("containerd".into(), format!("v{}", version.trim_start_matches('v'))));
            }
            // Docker's versions have no v.
            Some(("docker", version)) if names::is_label_value(version) => {
                draft.runtimes.push(("docker".into(), version.trim_start_matches('v').to_owned()));
            }
            _ => notes.push(format!("The container runtime {text:?} cannot be packed.")),
        }
    }
}

fn systems(nodes: &[NodeInfo], draft: &mut ManifestDraft, notes: &mut Vec<String>) {
    let mut unknown = BTreeSet::new();
    for node in nodes.iter().filter(|node| draft.arches.contains(&node.architecture)) {
        match system(&node.os_image) {
            Some((id, version)) => {
                let (arch, os_image) = (node.architecture.clone(), node.os_image.clone());
                let one = DraftSystem { arch, id, version, os_image };
                let same = |other: &DraftSystem| {
                    (&other.arch, &other.id, &other.version) == (&one.arch, &one.id, &one.version)
                };
                if !draft.systems.iter().any(same) {
                    draft.systems.insert(one);
                }
            }
            None => drop(unknown.insert(node.os_image.as_str())),
        }
    }
    for text in unknown {
        notes.push(format!("{text:?} is not an operating system that kk knows: add it to operatingSystems."));
    }
}

/// Derives the os-release `ID` and `VERSION_ID` from `PRETTY_NAME`, if possible.
fn system(pretty: &str) -> Option<(String, String)> {
    const KNOWN: [(&str, &str); 12] = [
        ("Debian GNU/Linux ", "debian"),
        ("Ubuntu ", "ubuntu"),
        ("CentOS Linux ", "centos"),
        ("CentOS Stream ", "centos"),
        ("Red Hat Enterprise Linux ", "rhel"),
        ("Rocky Linux ", "rocky"),
        ("AlmaLinux ", "almalinux"),
        ("Oracle Linux Server ", "ol"),
        ("openEuler ", "openEuler"),
        ("Kylin Linux Advanced Server ", "kylin"),
        ("SUSE Linux Enterprise Server ", "sles"),
        ("openSUSE Leap ", "opensuse-leap"),
    ];
    let (rest, id) = KNOWN.iter().find_map(|(name, id)| Some((pretty.strip_prefix(name)?, *id)))?;
    let mut version: String = rest.chars().take_while(|letter| !letter.is_whitespace()).collect();
    if id == "ubuntu" {
        // 22.04.4: the third number is not a separate release.
        version = version.split('.').take(2).collect::<Vec<_>>().join(".");
    }
    names::is_label_value(&version).then(|| (id.to_owned(), version)).filter(|(_, version)| !version.is_empty())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_runtime_of_a_distribution_is_packed_as_its_makers_publish_it() {
        let nodes = ["docker://26.1.5+dfsg1", "containerd://2.1.9~ds1"].map(|runtime| node("amd64", "", "", runtime));
        let (mut draft, mut notes) = (ManifestDraft::default(), Vec::new());
        runtimes(&nodes, &mut draft, &mut notes);
        assert_eq!(draft.runtimes, [("containerd".into(), "v2.1.9".into()), ("docker".into(), "26.1.5".into())]);
        assert_eq!(notes, [""; 0]);
    }

    fn node(arch: &str, os: &str, kubelet: &str, runtime: &str) -> NodeInfo {
        NodeInfo {
            architecture: arch.into(),
            os_image: os.into(),
            kubelet_version: kubelet.into(),
            container_runtime_version: runtime.into(),
        }
    }

    #[test]
    fn a_cluster_in_the_middle_of_an_upgrade() {
        let nodes = [
            node("amd64", "Ubuntu 22.04.4 LTS", "v1.36.3", "containerd://2.2.9"),
            node("arm64", "Debian GNU/Linux 12 (bookworm)", "v1.35.4", "containerd://2.2.9"),
            node("amd64", "Ubuntu 22.04.5 LTS", "v1.35.4", "containerd://2.0.1"),
            node("riscv64", "Home Grown 1", "v1.35.4", "cri-o://1.30"),
            node("amd64", "Home Grown 1", "v1.35.4", "containerd://2.0.1"),
        ];
        let digest = "sha256:e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855";
        let images = [
            "nginx".to_owned(),
            "docker.io/library/nginx:latest".to_owned(),
            format!("quay.io/x/web:1@{digest}"),
            format!("quay.io/x/pinned@{digest}"),
            "registry.k8s.io/etcd:3.6.6-0".to_owned(),
            "not an image".to_owned(),
        ];
        let mut images: ImagesOfPods = images.into_iter().map(|image| (image, BTreeSet::new())).collect();
        images.insert("quay.io/x/gpu:1".to_owned(), ["amd64".to_owned()].into());
        images.insert("quay.io/x/any:1".to_owned(), ["amd64", "arm64"].map(str::to_owned).into());
        let found = ClusterContents { nodes: nodes.into(), images, of_kubekey: false };
        let (draft, notes) = describe("sample", &found, &Catalog::built_in().unwrap());
        insta::assert_snapshot!(format!("{}\n{}", draft.to_yaml(), notes.join("\n")), @r#"
        # The contents of a bundle for Kubernetes v1.35.4, v1.36.3.
        # `kk artifact export -m FILE` packs them into one file.
        # Add your own images at the end of the list; charts and files have their own lists.
        apiVersion: kubekey.kubesphere.io/v1alpha2
        kind: Manifest
        metadata:
          name: sample
        spec:
          arches: [amd64, arm64]
          operatingSystems:
            - arch: amd64
              type: linux
              id: "ubuntu"
              version: "22.04"
              osImage: "Ubuntu 22.04.4 LTS"
              repository: {}
            - arch: arm64
              type: linux
              id: "debian"
              version: "12"
              osImage: "Debian GNU/Linux 12 (bookworm)"
              repository: {}
          kubernetesDistributions:
            - {type: kubernetes, version: v1.35.4}
            - {type: kubernetes, version: v1.36.3}
          components:
            etcd: {version: v3.6.6}
            containerRuntimes:
              - {type: containerd, version: v2.0.1}
              - {type: containerd, version: v2.2.9}
          images:
            # The pods of the cluster
            - docker.io/library/nginx:latest
            - quay.io/x/any:1
            - {name: quay.io/x/gpu:1, arches: [amd64]}
            - quay.io/x/pinned@sha256:e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855
            - quay.io/x/web:1
            - registry.k8s.io/etcd:3.6.6-0
            # The sandbox of every pod
            - registry.k8s.io/pause:3.10.2

        Nodes of architecture "riscv64" are left out.
        "Home Grown 1" is not an operating system that kk knows: add it to operatingSystems.
        The container runtime "cri-o://1.30" cannot be packed.
        An image of a pod is left out: "not an image" is not an image reference: it contains ' '.
        "#);
        let source = crate::yaml::parse("manifest.yaml", draft.to_yaml().as_bytes()).unwrap();
        assert!(crate::manifest::read(&source).is_ok());
    }

    #[test]
    fn images_of_kubekey_have_their_published_names() {
        let nodes = vec![node("amd64", "Ubuntu 22.04.4 LTS", "v1.33.4", "containerd://1.7.13")];
        let images = [
            "kubesphere/kube-apiserver:v1.33.4",
            "coredns/coredns:1.9.3",
            "calico/node:v3.27.4",
            "library/haproxy:2.9.6-alpine",
            "shop/web:1",
        ];
        let mut images: ImagesOfPods =
            images.into_iter().map(|image| (format!("dockerhub.kubekey.local/{image}"), BTreeSet::new())).collect();
        images.insert("quay.io/x/web:1".into(), BTreeSet::new());
        let found = ClusterContents { nodes, images, of_kubekey: true };
        let (draft, notes) = describe("sample", &found, &Catalog::built_in().unwrap());
        let pods = draft.images.iter().find(|(heading, _)| heading == "The pods of the cluster").unwrap();
        assert_eq!(
            pods.1,
            ["docker.io/calico/node:v3.27.4", "docker.io/library/haproxy:2.9.6-alpine", "quay.io/x/web:1"]
        );
        assert_eq!(
            notes,
            [
                "Images that only dockerhub.kubekey.local has are left out, and stay there: dockerhub.kubekey.local/shop/web:1."
            ]
        );
        // kk cannot configure containerd older than 2.0.
        assert_eq!(draft.runtimes, []);
        // Other clusters may use a registry that the connected side can reach.
        let (draft, _) =
            describe("sample", &ClusterContents { of_kubekey: false, ..found }, &Catalog::built_in().unwrap());
        assert!(draft.to_yaml().contains("dockerhub.kubekey.local/shop/web:1"));
    }

    #[test]
    fn systems_are_told_by_their_names() {
        let known = |text| system(text).map(|(id, version)| format!("{id} {version}"));
        assert_eq!(known("Red Hat Enterprise Linux 9.4 (Plow)").as_deref(), Some("rhel 9.4"));
        assert_eq!(known("openEuler 22.03 (LTS-SP3)").as_deref(), Some("openEuler 22.03"));
        assert_eq!(known("Kylin Linux Advanced Server V10 (Tercel)").as_deref(), Some("kylin V10"));
        assert_eq!(known("Talos (v1.9)"), None);
        assert_eq!(known("Ubuntu "), None);
    }
}
