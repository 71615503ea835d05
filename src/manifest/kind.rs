//! The Manifest kind: what goes into a bundle. KubeKey's `kubekey.kubesphere.io/v1alpha2`, with every field of its 3.x line; fields that
//! `kk` adds are marked (kk).

use std::collections::BTreeMap;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::ManifestImage;
use crate::cluster::{Metadata, RegistryAuth};

/// A whole manifest file, as written.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct ManifestFile {
    /// `kubekey.kubesphere.io/v1alpha2`.
    pub api_version: String,
    /// `Manifest`.
    pub kind: String,
    pub metadata: Metadata,
    pub spec: ManifestSpec,
}

/// The contents of the bundle.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct ManifestSpec {
    /// Architectures of the hosts: `amd64`, `arm64`.
    pub arches: Vec<String>,
    /// Operating systems whose packages are packed.
    pub operating_systems: Vec<OperatingSystem>,
    /// Kubernetes releases. Several versions of one type are allowed.
    pub kubernetes_distributions: Vec<KubernetesDistribution>,
    /// Programs that are installed on hosts, by version.
    pub components: Components,
    /// Image references with a tag or a digest, from any registry. A name without a registry means Docker Hub. For an
    /// image that exists only for some architectures, write `{name: quay.io/x/y:1, arches: [amd64]}`.
    pub images: Vec<ManifestImage>,
    /// Signatures, attestations and bills of materials that registries have beside the images. `{}` carries all of them. (kk)
    #[serde(skip_serializing_if = "Option::is_none")]
    pub signatures: Option<Signatures>,
    /// The registries that images are pulled from.
    pub registry: SourceRegistries,
    /// Helm charts. (kk)
    pub charts: Vec<ManifestChart>,
    /// Addons by name, with their charts and images. kk addon catalogue lists them. (kk)
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub addons: Vec<String>,
    /// Other tags for images of the addons whose chart is part of kk, such as `docker.io/victoriametrics/vlagent:v1.54.0`. (kk)
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub addon_images: Vec<String>,
    /// Number of the delivery. Increase it each time: a site refuses a lower number than it has. (kk)
    #[serde(skip_serializing_if = "Option::is_none")]
    pub release: Option<u64>,
    /// Additional files, packed unchanged. (kk)
    pub files: Vec<FileSource>,
}

impl Default for ManifestSpec {
    fn default() -> Self {
        Self {
            arches: vec!["amd64".into()],
            operating_systems: Vec::new(),
            kubernetes_distributions: Vec::new(),
            components: Components::default(),
            images: Vec::new(),
            signatures: None,
            registry: SourceRegistries::default(),
            charts: Vec::new(),
            addons: Vec::new(),
            addon_images: Vec::new(),
            release: None,
            files: Vec::new(),
        }
    }
}

/// Signatures of images, made by cosign.
#[derive(Clone, Debug, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct Signatures {
    /// Images that must be signed. The export stops if one is not.
    pub required: Vec<RequiredSignature>,
}

/// Images that must be signed by one of these keys.
#[derive(Clone, Debug, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct RequiredSignature {
    /// How the names of these images begin, such as `registry.example/team/`. Empty: all images.
    pub prefix: String,
    /// Public keys of cosign, as PEM files. Paths are relative to the manifest.
    pub key_files: Vec<String>,
}

/// An operating system of the hosts, for one version and architecture.
#[derive(Clone, Debug, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct OperatingSystem {
    /// `amd64` or `arm64`.
    pub arch: String,
    /// `linux`.
    #[serde(rename = "type")]
    pub kind: String,
    /// `ID` of os-release, such as `debian`.
    pub id: String,
    /// `VERSION_ID` of os-release, such as `12`.
    pub version: String,
    /// Display name.
    pub os_image: String,
    pub repository: PackageRepository,
}

/// Where an operating system's packages come from.
#[derive(Clone, Debug, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct PackageRepository {
    #[serde(skip_serializing_if = "Option::is_none")]
    pub iso: Option<Iso>,
}

/// An ISO image with a package repository. `url` has priority over `localPath`.
#[derive(Clone, Debug, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct Iso {
    /// Path on the exporting machine, relative to the manifest.
    pub local_path: String,
    pub url: String,
    /// SHA-256 of the image, as hex digits. It is always checked.
    pub checksum: String,
}

/// A Kubernetes release.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct KubernetesDistribution {
    /// `kubernetes`, `k3s` or `k8e`.
    #[serde(rename = "type", default = "kubernetes")]
    pub kind: String,
    /// With its `v`.
    pub version: String,
}

fn kubernetes() -> String {
    "kubernetes".into()
}

/// Programs that are installed on hosts. A program without a version is not packed.
#[derive(Clone, Debug, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct Components {
    #[serde(skip_serializing_if = "ManifestComponent::is_absent")]
    pub helm: ManifestComponent,
    /// The CNI plugins of containernetworking.
    #[serde(skip_serializing_if = "ManifestComponent::is_absent")]
    pub cni: ManifestComponent,
    #[serde(skip_serializing_if = "ManifestEtcd::is_absent")]
    pub etcd: ManifestEtcd,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub container_runtimes: Vec<ContainerRuntime>,
    /// (kk) KubeKey picks a version itself.
    #[serde(skip_serializing_if = "ManifestComponent::is_absent")]
    pub runc: ManifestComponent,
    #[serde(skip_serializing_if = "ManifestComponent::is_absent")]
    pub crictl: ManifestComponent,
    #[serde(skip_serializing_if = "ManifestComponent::is_absent")]
    pub calicoctl: ManifestComponent,
    /// (kk) KubeKey picks a version itself.
    #[serde(rename = "cri-dockerd", skip_serializing_if = "ManifestComponent::is_absent")]
    pub cri_dockerd: ManifestComponent,
    /// The distribution registry.
    #[serde(rename = "docker-registry", skip_serializing_if = "ManifestComponent::is_absent")]
    pub docker_registry: ManifestComponent,
    #[serde(skip_serializing_if = "ManifestComponent::is_absent")]
    pub harbor: ManifestComponent,
    #[serde(rename = "docker-compose", skip_serializing_if = "ManifestComponent::is_absent")]
    pub docker_compose: ManifestComponent,
    /// Metrics of hosts; the addon monitoring adds it. (kk)
    #[serde(rename = "node-exporter", skip_serializing_if = "ManifestComponent::is_absent")]
    pub node_exporter: ManifestComponent,
    /// This program, for the machine that installs from the bundle. (kk)
    #[serde(skip_serializing_if = "ManifestComponent::is_absent")]
    pub kk: ManifestComponent,
}

impl Components {
    /// Every component that has a version, under its name in the catalogue and in the bundle's inventory.
    pub fn wanted(&self) -> Vec<(String, String)> {
        let named = [
            ("helm", &self.helm),
            ("cni", &self.cni),
            ("runc", &self.runc),
            ("crictl", &self.crictl),
            ("calicoctl", &self.calicoctl),
            ("cri-dockerd", &self.cri_dockerd),
            ("docker-registry", &self.docker_registry),
            ("harbor", &self.harbor),
            ("docker-compose", &self.docker_compose),
            ("node-exporter", &self.node_exporter),
            ("kk", &self.kk),
        ];
        let versions = named.into_iter().filter(|(_, component)| !component.is_absent());
        let etcd = self.etcd.via.iter().chain([&self.etcd.version]).filter(|version| !version.is_empty());
        let etcd = etcd.map(|version| ("etcd".to_owned(), version.clone()));
        let runtimes = self.container_runtimes.iter().map(|runtime| (runtime.kind.clone(), runtime.version.clone()));
        versions
            .map(|(name, component)| (name.to_owned(), component.version.clone()))
            .chain(etcd)
            .chain(runtimes)
            .collect()
    }
}

/// A program and its version.
#[derive(Clone, Debug, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct ManifestComponent {
    /// As in the releases of the program, mostly with a `v`.
    pub version: String,
}

impl ManifestComponent {
    /// Whether no version is set, which leaves the component out of the bundle.
    pub fn is_absent(&self) -> bool {
        self.version.is_empty()
    }
}

/// Version of etcd, and the intermediate versions for an upgrade to it.
#[derive(Clone, Debug, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct ManifestEtcd {
    /// With its `v`.
    pub version: String,
    /// (kk) Intermediate versions for members of an older etcd. An upgrade from etcd 3.5 to 3.6 needs 3.5.32 or a later
    /// 3.5. kk upgrade plan writes them.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub via: Vec<String>,
}

impl ManifestEtcd {
    /// Whether no version is set, which leaves etcd out of the bundle.
    pub fn is_absent(&self) -> bool {
        self.version.is_empty() && self.via.is_empty()
    }
}

/// A container runtime and its version.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct ContainerRuntime {
    /// `containerd` or `docker`.
    #[serde(rename = "type")]
    pub kind: String,
    pub version: String,
}

/// The registries that images are pulled from.
#[derive(Clone, Debug, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct SourceRegistries {
    /// Registry host → credentials and TLS settings.
    pub auths: BTreeMap<String, RegistryAuth>,
}

/// A file that is packed unchanged. `url` has priority over `localPath`. (kk)
#[derive(Clone, Debug, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct FileSource {
    /// Name below `files/` in the bundle.
    pub name: String,
    /// Path on the exporting machine, relative to the manifest.
    pub local_path: String,
    pub url: String,
    /// SHA-256, as hex digits. A file from a URL should have it; without it, the lock pins the first download.
    pub checksum: String,
}

/// A Helm chart, from a repository or from this machine's disk. (kk)
#[derive(Clone, Debug, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub struct ManifestChart {
    /// As in its Chart.yaml.
    pub name: String,
    /// As in its Chart.yaml: one version, not a range.
    pub version: String,
    /// Where it is published: `https://charts.example.org/stable`, which has an `index.yaml`, or
    /// `oci://registry.example.org/charts`, which has the chart under its name.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub repo: String,
    /// Instead of `repo`: an archive (`.tgz`) or a chart directory on the exporting machine, relative to the manifest.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub path: String,
    /// SHA-256 of the archive, as hex digits. Without it, kk checks the digest in the repository's index, or that of
    /// the first download.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub checksum: String,
}
