//! The content that a manifest requests, with all its errors reported together.

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;

use super::files::{self, CarriedFile};
use super::images::{self, WantedImage};
use super::manifest_source::ManifestSource;
use super::{own_program, own_program_fit};
use crate::bundle::inventory::KubernetesNeeds;
use crate::catalog::{Catalog, CatalogError, Location};
use crate::error::{JobError, Kind};
use crate::event::{Event, Events};
use crate::manifest::{ManifestSpec, Signatures};
use crate::oci::Platform;
use crate::version::{TooOld, too_old};
use crate::{preset, probe};

/// A component for one architecture.
#[derive(Clone, Debug)]
pub(super) struct WantedComponent {
    pub name: String,
    /// As in the manifest.
    pub version: String,
    pub arch: String,
    pub location: Location,
    /// A local file to use instead of the URL.
    pub local: Option<PathBuf>,
}

impl WantedComponent {
    /// Returns the path in the bundle.
    pub fn path(&self) -> String {
        format!("files/{}/{}/{}/{}", self.name, self.version, self.arch, self.location.file_name)
    }
}

/// Everything to bundle.
#[derive(Debug)]
pub(super) struct WantedContent {
    /// Architectures as Go names them, sorted.
    pub arches: Vec<String>,
    pub components: Vec<WantedComponent>,
    /// Packages, charts and plain files.
    pub carried: Vec<CarriedFile>,
    pub images: Vec<WantedImage>,
    /// Set if signatures and other attachments are bundled with the images; says which images must be signed.
    pub signatures: Option<Signatures>,
    /// Images that nodes also pull under another name.
    pub originals: Vec<(String, String)>,
    /// The names of the image built from `kk` itself, for addons that run it and for the cluster probe.
    pub own_images: BTreeSet<String>,
    /// The requirements of the Kubernetes releases among the components.
    pub kubernetes: Vec<KubernetesNeeds>,
}

impl WantedContent {
    /// Requests a single component.
    pub fn only(component: WantedComponent) -> Self {
        Self {
            arches: vec![component.arch.clone()],
            components: vec![component],
            carried: Vec::new(),
            images: Vec::new(),
            signatures: None,
            originals: Vec::new(),
            own_images: BTreeSet::new(),
            kubernetes: Vec::new(),
        }
    }

    /// `executables` are the `kk` binaries given by the user, by architecture.
    pub fn of(
        source: &ManifestSource,
        catalog: &Catalog,
        executables: &BTreeMap<String, PathBuf>,
        events: &Events,
    ) -> Result<Self, JobError> {
        let spec = &source.manifest.spec;
        let mut mistakes = Vec::new();
        let platforms = platforms(spec, &mut mistakes);
        let arches: BTreeSet<String> = platforms.iter().map(|platform| platform.arch.clone()).collect();
        let arches: Vec<String> = arches.into_iter().collect();
        let versions = versions(source, catalog, events, &mut mistakes);
        let components = components(versions, &arches, catalog, executables, events, &mut mistakes);
        let images = images::of(source, &platforms, &mut mistakes);
        let mut own = files::of_addons(source, &mut mistakes);
        if let Some(file) = &source.application {
            own.push(files::of_application(file)?);
            mistakes.extend(super::application_check::oversized(source, file));
            let doubts = files::unknown_places(source, file).into_iter();
            doubts.for_each(|message| events.emit(Event::Warning { message }));
        }
        let carried = files::of(source, own, &components, &mut mistakes);
        if !mistakes.is_empty() {
            return Err(JobError::new(Kind::File, "the manifest has entries that cannot be exported").details(mistakes));
        }
        let kubernetes = releases(&components, catalog, events);
        let has = |name: &str| components.iter().any(|component| component.name == name);
        let probe = (has("kubeadm") && has(own_program::NAME)).then(|| probe::IMAGE.to_owned());
        let own_images =
            images::of_addons(source).filter(|image| preset::is_own_image(image)).cloned().chain(probe).collect();
        let originals = originals(&images, catalog);
        let doubts = without_images(&kubernetes, &images, &originals).into_iter().chain(outdated(&components));
        for message in doubts.chain(own_program_fit::warnings(&components)) {
            events.emit(Event::Warning { message });
        }
        let signatures = spec.signatures.clone();
        Ok(Self { arches, components, carried, images, signatures, originals, own_images, kubernetes })
    }
}

/// Returns each release's requirements from the catalog. No binary is run, so a manifest produces the same bundle on every machine.
fn releases(components: &[WantedComponent], catalog: &Catalog, events: &Events) -> Vec<KubernetesNeeds> {
    let kubeadms = components.iter().filter(|component| component.name == "kubeadm");
    let versions: BTreeSet<&str> = kubeadms.map(|component| component.version.as_str()).collect();
    let mut releases = Vec::new();
    for version in versions {
        match catalog.images_of(version) {
            Some(images) => releases.push(KubernetesNeeds { version: version.to_owned(), images }),
            None => {
                let message = format!(
                    "The catalog does not know which images Kubernetes {version} needs, so kk cannot check that the \
                     bundle has them."
                );
                events.emit(Event::Warning { message });
            }
        }
    }
    releases
}

/// Reports releases whose control plane images are not bundled. They are easily forgotten when a manifest's version is raised.
fn without_images(releases: &[KubernetesNeeds], images: &[WantedImage], originals: &[(String, String)]) -> Vec<String> {
    let own = images.iter().map(|image| image.reference.to_string());
    let all: Vec<String> = own.chain(originals.iter().map(|(_, original)| original.clone())).collect();
    let is_carried = |name: &String| all.iter().any(|image| image.split('@').next() == Some(name.as_str()));
    let of_release = |release: &KubernetesNeeds| {
        // Control plane images are tagged with the release's version. kube-proxy is optional.
        let own = |image: &&String| image.ends_with(&format!(":{}", release.version)) && !image.contains("kube-proxy");
        let lacking: Vec<&str> =
            release.images.iter().filter(own).filter(|image| !is_carried(image)).map(String::as_str).collect();
        (!lacking.is_empty()).then(|| {
            format!(
                "The bundle has Kubernetes {0}, but not {1}. kk create manifest --with-kubernetes {0} lists all images.",
                release.version,
                lacking.join(", ")
            )
        })
    };
    releases.iter().filter_map(of_release).collect()
}

/// Reports binaries that are too old to install on any host. Otherwise `kk` would reject the bundle only inside the air gap.
fn outdated(components: &[WantedComponent]) -> BTreeSet<String> {
    let versions = |name: &str| -> BTreeSet<&str> {
        components
            .iter()
            .filter(|component| component.name == name)
            .map(|component| component.version.as_str())
            .collect()
    };
    let mut releases = versions("kubeadm");
    if releases.is_empty() {
        releases.insert("");
    }
    let names: BTreeSet<&str> = components.iter().map(|component| component.name.as_str()).collect();
    let of_name = |name: &str| {
        // Hosts get the highest of several versions, so it is too old only if all are.
        let (versions, releases) = (versions(name), &releases);
        let too_old = releases.iter().find_map(|release| {
            let all: Option<Vec<TooOld>> = versions.iter().map(|version| too_old(name, version, release)).collect();
            all?.pop()
        });
        too_old.map(|TooOld { least, because }| {
            let versions = versions.into_iter().collect::<Vec<_>>().join(", ");
            format!(
                "{name} {versions} is too old for an installation: {because}. Name {least} or later in the manifest."
            )
        })
    };
    names.into_iter().filter_map(of_name).collect()
}

fn platforms(spec: &ManifestSpec, mistakes: &mut Vec<String>) -> Vec<Platform> {
    let mut platforms = Vec::new();
    for arch in &spec.arches {
        match arch.parse::<Platform>() {
            Ok(platform) if platform.os != "linux" => mistakes.push(format!("spec.arches: {arch} is not for Linux")),
            Ok(platform) if !platforms.contains(&platform) => platforms.push(platform),
            Ok(_) => {}
            Err(error) => mistakes.push(format!("spec.arches: {error}")),
        }
    }
    if spec.arches.is_empty() {
        mistakes.push("spec.arches is empty: name at least one, such as amd64".to_owned());
    }
    platforms
}

/// Name and version of every component, the same for all architectures.
fn versions(
    source: &ManifestSource,
    catalog: &Catalog,
    events: &Events,
    mistakes: &mut Vec<String>,
) -> Vec<(String, String)> {
    let spec = &source.manifest.spec;
    let mut versions = Vec::new();
    for distribution in &spec.kubernetes_distributions {
        let version = distribution.version.clone();
        match distribution.kind.as_str() {
            "kubernetes" => {
                versions.extend(["kubeadm", "kubelet", "kubectl"].map(|name| (name.to_owned(), version.clone())));
            }
            "k3s" if version.contains('+') => versions.push(("k3s".to_owned(), version)),
            // Existing files give only the Kubernetes release, which means its first k3s build.
            "k3s" => versions.push(("k3s".to_owned(), format!("{}+k3s1", version.trim_end_matches("-k3s")))),
            other => {
                mistakes.push(format!("Kubernetes distribution \"{other}\" cannot be packed: kubernetes and k3s can"))
            }
        }
    }
    versions.extend(spec.components.wanted());
    for (name, version) in source.addons.iter().flat_map(|(_, addon)| &addon.components) {
        if !versions.iter().any(|(known, _)| known == name) {
            versions.push((name.clone(), version.clone()));
        }
    }
    let has = |versions: &[(String, String)], name: &str| versions.iter().any(|(known, _)| known == name);
    let newest = spec.kubernetes_distributions.last().map_or("v999", |distribution| distribution.version.as_str());
    // KubeKey manifests may list Docker as the only runtime, but kk's nodes have containerd and use Docker for Harbor. Those manifests
    // cannot list runc.
    let kubelet_alone = has(&versions, "kubelet") && has(&versions, "docker") && !has(&versions, "containerd");
    for (program, needed, is_needed) in [("kubelet", "containerd", kubelet_alone), ("containerd", "runc", true)] {
        let default = catalog.defaults(newest).and_then(|defaults| defaults.versions.get(needed));
        if let Some(version) = default.filter(|_| is_needed && has(&versions, program) && !has(&versions, needed)) {
            let message = format!("{program} needs {needed}, which is not in the manifest: using {version}.");
            events.emit(Event::Note { message });
            versions.push((needed.to_owned(), version.clone()));
        }
    }
    let helm = catalog.defaults(newest).and_then(|defaults| defaults.versions.get("helm"));
    if let Some(version) = helm.filter(|_| source.application.is_some() && !has(&versions, "helm")) {
        versions.push(("helm".to_owned(), version.clone()));
    }
    if let Some(file) = &source.application {
        let newest = catalog.releases().last().map(|version| (*version).to_owned());
        let version = Some(file.spec.kubectl.clone()).filter(|version| !version.is_empty()).or(newest);
        versions.extend(version.map(|version| ("kubectl".to_owned(), version)));
    }
    versions.sort();
    versions.dedup();
    versions
}

/// The line of a manifest that sets a component's version.
pub(super) fn override_line(component: &str) -> String {
    match component {
        "kubeadm" | "kubelet" | "kubectl" | "k3s" => "spec.kubernetesDistributions: [{version: VERSION}]".to_owned(),
        "containerd" | "docker" => {
            format!("spec.components.containerRuntimes: [{{type: {component}, version: VERSION}}]")
        }
        _ => format!("spec.components.{component}: {{version: VERSION}}"),
    }
}

pub(super) fn components(
    versions: Vec<(String, String)>,
    arches: &[String],
    catalog: &Catalog,
    executables: &BTreeMap<String, PathBuf>,
    events: &Events,
    mistakes: &mut Vec<String>,
) -> Vec<WantedComponent> {
    let mut components = Vec::new();
    for (name, version) in versions {
        if name == own_program::NAME {
            own_program::components(&version, arches, catalog, executables, &mut components, mistakes);
            continue;
        }
        let mut unpublished = Vec::new();
        for arch in arches {
            match catalog.locate(&name, &version, arch) {
                Ok(location) => components.push(WantedComponent {
                    name: name.clone(),
                    version: version.clone(),
                    arch: arch.clone(),
                    location,
                    local: None,
                }),
                Err(error @ CatalogError::UnknownArch { .. }) => unpublished.push(error.to_string()),
                Err(error) => {
                    mistakes.push(error.to_string());
                    break;
                }
            }
        }
        if unpublished.len() == arches.len() {
            mistakes.append(&mut unpublished);
        }
        // Harbor is available only for amd64, but can still serve a cluster with both architectures.
        for message in unpublished {
            events.emit(Event::Warning { message: format!("{message}. Only the first is packed.") });
        }
    }
    components
}

/// Finds copies of images whose originals are not bundled.
fn originals(images: &[WantedImage], catalog: &Catalog) -> Vec<(String, String)> {
    let names: BTreeSet<String> = images.iter().map(|image| image.reference.to_string()).collect();
    let copies = names.iter().filter_map(|name| Some((name.clone(), catalog.original(name)?)));
    let mut known = names.clone();
    copies.filter(|(_, original)| known.insert(original.clone())).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::event::silent;

    fn wanted(spec: &str) -> Result<WantedContent, JobError> {
        let text = format!(
            "{{apiVersion: kubekey.kubesphere.io/v1alpha2, kind: Manifest, metadata: {{name: x}}, spec: {spec}}}"
        );
        let manifest = serde_saphyr::from_str(&text).unwrap();
        let source = ManifestSource { manifest, text, folder: PathBuf::new(), addons: Vec::new(), application: None };
        WantedContent::of(&source, &Catalog::built_in().unwrap(), &BTreeMap::new(), &silent())
    }

    fn paths(spec: &str) -> Vec<String> {
        wanted(spec).unwrap().components.iter().map(WantedComponent::path).collect()
    }

    #[test]
    fn a_copy_is_carried_under_its_original_name_too() {
        let wanted = wanted(
            "{arches: [amd64], images: [docker.io/kubesphere/pause:3.10, docker.io/calico/cni:v3.31.7, quay.io/calico/cni:v3.31.7]}",
        );
        let pause = ("docker.io/kubesphere/pause:3.10".to_owned(), "registry.k8s.io/pause:3.10".to_owned());
        assert_eq!(wanted.unwrap().originals, [pause]);
    }

    #[test]
    fn a_release_without_its_images_is_told() {
        let lacking = |images: &str| {
            let spec = format!(
                "{{arches: [amd64], kubernetesDistributions: [{{version: v1.35.4}}, {{version: v1.36.3}}], images: [{images}]}}"
            );
            let wanted = wanted(&spec).unwrap();
            without_images(&wanted.kubernetes, &wanted.images, &wanted.originals)
        };
        let of = |place: &str, version: &str| {
            let names = ["kube-apiserver", "kube-controller-manager", "kube-scheduler"];
            names.map(|name| format!("{place}/{name}:{version}")).join(", ")
        };
        let old = of("docker.io/kubesphere", "v1.35.4");
        insta::assert_snapshot!(lacking(&old).join("\n"), @"The bundle has Kubernetes v1.36.3, but not registry.k8s.io/kube-apiserver:v1.36.3, registry.k8s.io/kube-controller-manager:v1.36.3, registry.k8s.io/kube-scheduler:v1.36.3. kk create manifest --with-kubernetes v1.36.3 lists all images.");
        assert!(lacking(&format!("{old}, {}", of("registry.k8s.io", "v1.36.3"))).is_empty());
    }

    #[test]
    fn programs_that_no_host_can_use_are_told() {
        let outdated = |components: &str| {
            let spec = format!(
                "{{arches: [amd64], kubernetesDistributions: [{{version: v1.33.4}}, {{version: v1.34.2}}], components: {{{components}}}}}"
            );
            outdated(&wanted(&spec).unwrap().components).into_iter().collect::<Vec<_>>().join("\n")
        };
        insta::assert_snapshot!(
            outdated("helm: {version: v3.6.3}, etcd: {version: v3.5.13}, containerRuntimes: [{type: containerd, version: 1.7.28}]"),
            @"
        containerd 1.7.28 is too old for an installation: it does not read the configuration that kk writes. Name 2.0 or later in the manifest.
        etcd v3.5.13 is too old for an installation: kubeadm refuses it. Name 3.5.24 or later in the manifest.
        helm v3.6.3 is too old for an installation: it lacks commands that kk uses. Name 3.7 or later in the manifest.
        "
        );
        assert_eq!(outdated("helm: {version: v3.22.0}, etcd: {version: v3.5.26}"), "");
        let both = "containerRuntimes: [{type: containerd, version: 1.7.28}, {type: containerd, version: 2.2.9}]";
        assert_eq!(outdated(both), "");
    }

    #[test]
    fn every_component_lies_at_a_path_of_its_own() {
        let spec = "{arches: [amd64, aarch64], kubernetesDistributions: [{type: kubernetes, version: v1.35.4}],
            components: {containerRuntimes: [{type: containerd, version: 2.2.9}], harbor: {version: v2.4.1}}}";
        insta::assert_snapshot!(paths(spec).join("\n"), @r"
        files/containerd/2.2.9/amd64/containerd-2.2.9-linux-amd64.tar.gz
        files/containerd/2.2.9/arm64/containerd-2.2.9-linux-arm64.tar.gz
        files/harbor/v2.4.1/amd64/harbor-offline-installer-v2.4.1.tgz
        files/kubeadm/v1.35.4/amd64/kubeadm
        files/kubeadm/v1.35.4/arm64/kubeadm
        files/kubectl/v1.35.4/amd64/kubectl
        files/kubectl/v1.35.4/arm64/kubectl
        files/kubelet/v1.35.4/amd64/kubelet
        files/kubelet/v1.35.4/arm64/kubelet
        files/runc/v1.4.3/amd64/runc.amd64
        files/runc/v1.4.3/arm64/runc.arm64
        ");
        assert_eq!(
            paths("{kubernetesDistributions: [{type: k3s, version: v1.21.6-k3s}]}"),
            ["files/k3s/v1.21.6+k3s1/amd64/k3s"]
        );
    }

    #[test]
    fn all_mistakes_come_at_once() {
        let spec = "{arches: [arm64, 'x y'], kubernetesDistributions: [{type: k8e, version: v1.21.5}],
            components: {harbor: {version: v2.4.1}, helm: {version: latest}, crictl: {version: v1.22.0}}, images: ['ok:1', 'Bad:1', 'http://x/y'],
            files: [{name: crictl/x, url: https://x/y}],
            charts: [{name: web, version: 1.0.0, path: a}, {name: web, version: 1.0.0, path: b}]}";
        let error = wanted(spec).unwrap_err();
        insta::assert_snapshot!(error.details.join("\n"), @r#"
        spec.arches: "x y" is not a platform: write amd64, arm64, arm/v7 or linux/amd64
        Kubernetes distribution "k8e" cannot be packed: kubernetes and k3s can
        harbor is published for amd64, not for arm64
        "latest" cannot be a version of helm
        "Bad:1" is not an image reference: its name has upper-case letters; registries accept lower case only
        "http://x/y" is not an image reference: it begins with a scheme; write only host/name:tag
        the file "crictl/x" would be among the files of the component with that name
        chart web 1.0.0: there is no a
        chart web 1.0.0: there is no b
        chart web 1.0.0 is listed twice
        "#);
    }
}
