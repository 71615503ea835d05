//! What a cluster file needs, by role and architecture.

use std::collections::BTreeSet;

use crate::bundle::Inventory;
use crate::chart::NamedImage;
use crate::cluster::{AddonChart, Cluster, Kubernetes};
use crate::digest::Digest;
use crate::install::concern::ConcernHosts;
use crate::install::concerns;
use crate::install::registry::harbor;
use crate::oci::Reference;
use crate::plan::InstallExtent;
use crate::version::{TooOld, too_old};

/// Everything that a cluster file needs.
#[derive(Clone, Debug, Default)]
pub struct ClusterNeeds {
    pub components: BTreeSet<NeededComponent>,
    pub packages: BTreeSet<NeededPackages>,
    pub charts: BTreeSet<NeededChart>,
    pub images: BTreeSet<NeededImage>,
    /// Images that may be needed.
    pub possible: BTreeSet<NeededImage>,
    /// Problems known without consulting the inventory: what is missing or wrong, and what needs it.
    pub faults: BTreeSet<(String, String)>,
    /// Architectures of the hosts that become nodes: every image is needed for each of them.
    pub arches: BTreeSet<String>,
}

/// A binary for one architecture.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct NeededComponent {
    pub name: String,
    /// `None` accepts any version.
    pub version: Option<String>,
    pub arch: String,
    pub because: String,
}

/// Packages of an operating system.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct NeededPackages {
    pub arch: String,
    pub because: String,
}

/// A Helm chart.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct NeededChart {
    pub name: String,
    /// `None` accepts any version.
    pub version: Option<String>,
    pub because: String,
}

/// An image, by the name under which it is requested.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct NeededImage {
    /// `registry.k8s.io/pause`
    pub repository: String,
    pub asked: AskedImage,
    pub because: String,
    /// Whether a Kubernetes object references it. Such an object may select the nodes that it runs on.
    pub by_object: bool,
}

/// Which image of a repository.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum AskedImage {
    /// Any image that the bundle has, because `kk` writes its name into the configuration.
    Any,
    Tag(String),
    /// The digest of an index or a platform manifest. A tag before it is ignored, as container runtimes do.
    Digest(Digest),
}

impl NeededImage {
    /// Creates a need from an image reference.
    fn named(image: &Reference, because: String, by_object: bool) -> Self {
        let asked = match (image.digest(), image.tag()) {
            (Some(digest), _) => AskedImage::Digest(*digest),
            (None, Some(tag)) => AskedImage::Tag(tag.to_owned()),
            (None, None) => AskedImage::Tag("latest".to_owned()),
        };
        Self { repository: image.name(), asked, because, by_object }
    }

    /// For messages.
    pub fn describe(&self) -> String {
        match &self.asked {
            AskedImage::Any => self.repository.clone(),
            AskedImage::Tag(tag) => format!("{}:{tag}", self.repository),
            AskedImage::Digest(digest) => format!("{}@{digest}", self.repository),
        }
    }
}

impl ClusterNeeds {
    /// Returns the needs of an installation of this extent. The inventory lists what its Kubernetes release requires. `arch_of` returns a
    /// host's architecture, declared or detected.
    pub fn of(
        extent: InstallExtent,
        cluster: &Cluster,
        inventory: &Inventory,
        arch_of: impl Fn(&str) -> String,
    ) -> Self {
        let mut needs = Self::default();
        let chosen = concerns::chosen(cluster).filter(|concern| match extent {
            InstallExtent::Os | InstallExtent::Application => false,
            InstallExtent::Registry => concern.scope == ConcernHosts::Registry,
            InstallExtent::Cluster => true,
        });
        for concern in chosen {
            needs.add_components(cluster, concern.scope, concern.components, &arch_of);
        }
        if matches!(extent, InstallExtent::Registry | InstallExtent::Cluster) && harbor::lacks_java(cluster, inventory)
        {
            let because = "Trivy, for images with Java programs".to_owned();
            let (repository, asked) = (harbor::JAVA.to_owned(), AskedImage::Any);
            needs.possible.insert(NeededImage { repository, asked, because, by_object: false });
        }
        let system = &cluster.spec.system;
        for (list, field) in [(&system.rpms, "spec.system.rpms"), (&system.debs, "spec.system.debs")] {
            if !list.is_empty() {
                let arches = extent.hosts(cluster).into_iter().map(|host| arch_of(&host.name));
                needs.packages.extend(arches.map(|arch| NeededPackages { arch, because: field.to_owned() }));
            }
        }
        if extent == InstallExtent::Cluster {
            needs.add_images_and_charts(cluster);
            if !cluster.spec.addons.is_empty() {
                needs.add_components(cluster, ConcernHosts::Nodes, &["helm"], &arch_of);
            }
            needs.add_kubeadms(cluster, inventory);
        }
        needs.add_old(cluster, inventory);
        needs
    }

    /// Reports binaries whose version in the bundle is too old for this cluster.
    fn add_old(&mut self, cluster: &Cluster, inventory: &Inventory) {
        let Kubernetes { version: kubernetes, ignore_preflight_errors: ignored, .. } = &cluster.spec.kubernetes;
        for needed in &self.components {
            let (name, arch) = (needed.name.as_str(), needed.arch.as_str());
            let Some(there) = inventory.component(name, arch) else { continue };
            let Some(TooOld { least, because }) = too_old(name, &there.version, kubernetes) else { continue };
            let is_ignored =
                |check: &String| ["ExternalEtcdVersion", "all"].iter().any(|one| check.eq_ignore_ascii_case(one));
            if name == "etcd" && ignored.iter().any(is_ignored) {
                continue;
            }
            let what =
                format!("component {name} {least} or later for {arch} (it has {}, and {because})", there.version);
            self.faults.insert((what, needed.because.clone()));
        }
    }

    fn add_components(
        &mut self,
        cluster: &Cluster,
        scope: ConcernHosts,
        components: &[&str],
        arch_of: impl Fn(&str) -> String,
    ) {
        let version = cluster.spec.kubernetes.version.as_str();
        let arches: BTreeSet<String> = scope.hosts(cluster).iter().map(|host| arch_of(&host.name)).collect();
        let because = scope.describe();
        for (arch, name) in arches.iter().flat_map(|arch| components.iter().map(move |name| (arch, *name))) {
            // Kubernetes binaries must have the cluster file's version.
            let ours = matches!(name, "kubeadm" | "kubelet" | "kubectl");
            self.components.insert(NeededComponent {
                name: name.to_owned(),
                version: ours.then(|| version.to_owned()),
                arch: arch.clone(),
                because: because.clone(),
            });
        }
        if scope == ConcernHosts::Nodes {
            self.arches = arches;
        }
    }

    fn add_images_and_charts(&mut self, cluster: &Cluster) {
        for needed in concerns::images(cluster) {
            self.images.insert(NeededImage {
                repository: needed.repository,
                asked: needed.tag.map_or(AskedImage::Any, AskedImage::Tag),
                because: needed.because.to_owned(),
                by_object: false,
            });
        }
        for addon in &cluster.spec.addons {
            // A chart on the operator's disk or in the private registry needs no bundle.
            let carried = |chart: &&AddonChart| chart.path.is_empty() && !cluster.has_in_registry(chart);
            if let Some(chart) = addon.sources.chart.as_ref().filter(carried) {
                self.charts.insert(NeededChart {
                    name: chart.name.clone(),
                    version: Some(chart.version.clone()).filter(|version| !version.is_empty()),
                    because: format!("addon {}", addon.name),
                });
            }
        }
    }

    /// Adds the images that this release's kubeadm requires and the cluster file does not disable. kubeadm pulls them by these names before
    /// it starts, regardless of containerd's sandbox setting. Bundles from older exports do not list them.
    fn add_kubeadms(&mut self, cluster: &Cluster, inventory: &Inventory) {
        let kubernetes = &cluster.spec.kubernetes;
        let listed = inventory.release_of(&kubernetes.version).map(|release| release.images.as_slice());
        for image in listed.unwrap_or_default().iter().filter_map(|image| image.parse().ok()) {
            let one = NeededImage::named(&image, format!("kubeadm {}", kubernetes.version), false);
            let turned_off = match one.repository.rsplit('/').next().unwrap_or_default() {
                // etcd runs as a systemd service, whatever its type.
                "etcd" => true,
                "kube-proxy" => kubernetes.disable_kube_proxy,
                // Its tag is written into kubeadm's configuration from the bundle's content.
                "coredns" => true,
                _ => false,
            };
            let known =
                self.images.iter().any(|other| (&other.repository, &other.asked) == (&one.repository, &one.asked));
            if !turned_off && !known {
                self.images.insert(one);
            }
        }
    }

    /// Records a problem that does not depend on the bundle's content.
    pub fn fault(&mut self, what: String, because: &str) {
        self.faults.insert((what, because.to_owned()));
    }

    /// Adds the images that objects reference. `because` names their source: `addon web`, `chart web 1.2.3`.
    pub fn add(&mut self, because: &str, named: &BTreeSet<NamedImage>) {
        for one in named {
            let image = NeededImage::named(&one.image, format!("{because}: {}", one.place), true);
            let list = if one.certain { &mut self.images } else { &mut self.possible };
            list.insert(image);
        }
    }
}
