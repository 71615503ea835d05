//! The Go modules of the platform's binaries and images. Advisories name the module, but a release build often records no version for
//! its main module, so the version of the component or the tag of the image stands in.

use super::package::{Family, Package};

const KUBERNETES: &str = "k8s.io/kubernetes";

/// Component or last part of an image name, and its module paths. `*` stands for the major version suffix, such as `/v3`.
const MODULES: [(&[&str], &[&str]); 16] = [
    (
        &["kubeadm", "kubelet", "kubectl", "kube-apiserver", "kube-controller-manager", "kube-scheduler", "kube-proxy"],
        &[KUBERNETES],
    ),
    (&["k3s"], &["github.com/k3s-io/k3s", KUBERNETES]),
    (&["etcd"], &["go.etcd.io/etcd", "go.etcd.io/etcd*", "go.etcd.io/etcd/server*", "github.com/etcd-io/etcd"]),
    (&["containerd"], &["github.com/containerd/containerd*"]),
    (&["runc"], &["github.com/opencontainers/runc"]),
    (&["cni"], &["github.com/containernetworking/plugins"]),
    (&["crictl"], &["sigs.k8s.io/cri-tools", "github.com/kubernetes-sigs/cri-tools"]),
    (&["helm"], &["helm.sh/helm*"]),
    (&["calicoctl"], &["github.com/projectcalico/calico", "github.com/projectcalico/calico*"]),
    (&["docker"], &["github.com/docker/docker", "github.com/moby/moby", "github.com/docker/cli"]),
    (&["cri-dockerd"], &["github.com/Mirantis/cri-dockerd"]),
    (
        &["docker-registry"],
        &[
            "github.com/docker/distribution",
            "github.com/distribution/distribution",
            "github.com/distribution/distribution*",
        ],
    ),
    (&["harbor"], &["github.com/goharbor/harbor"]),
    (&["docker-compose"], &["github.com/docker/compose*"]),
    (&["node-exporter"], &["github.com/prometheus/node_exporter"]),
    (&["coredns"], &["github.com/coredns/coredns"]),
];

/// Returns the modules that a component or an image of this name and version is built from. Empty for a floating tag.
pub fn of(name: &str, version: &str) -> Vec<Package> {
    let name = name.rsplit('/').next().unwrap_or_default();
    let Some((_, paths)) = MODULES.iter().find(|(names, _)| names.contains(&name)) else { return Vec::new() };
    let Ok(mut version) = semver::Version::parse(version.trim_start_matches('v')) else { return Vec::new() };
    // The "-0" of etcd:3.5.21-0 is a revision of the image.
    if !["alpha", "beta", "rc"].iter().any(|word| version.pre.starts_with(word)) {
        version.pre = semver::Prerelease::EMPTY;
    }
    let suffix = if version.major > 1 { format!("/v{}", version.major) } else { String::new() };
    let module = |path: &&str| Package {
        name: path.replace('*', &suffix),
        version: format!("v{version}"),
        ..Package::unknown(Family::Golang)
    };
    paths.iter().map(module).collect()
}

/// Fills in the versions that the build information of a component or an image lacks.
pub fn fill_versions(packages: &mut [Package], name: &str, version: &str) {
    let modules = of(name, version);
    // Kubernetes 1.x publishes the modules in its staging directory as 0.x.
    let staging =
        modules.iter().find(|module| module.name == KUBERNETES).map(|module| module.version.replacen("v1.", "v0.", 1));
    for package in packages.iter_mut().filter(|one| one.family == Family::Golang && one.version.is_empty()) {
        let own = modules.iter().find(|module| module.name == package.name).map(|module| &module.version);
        let staged = staging.as_ref().filter(|_| package.name.starts_with("k8s.io/"));
        package.version = own.or(staged).cloned().unwrap_or_default();
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn module_paths_follow_the_major_version() {
        let first = |name, version| of(name, version).first().map(|one| format!("{}@{}", one.name, one.version));
        assert_eq!(first("containerd", "1.7.13").unwrap(), "github.com/containerd/containerd@v1.7.13");
        assert_eq!(first("containerd", "v2.1.9").unwrap(), "github.com/containerd/containerd/v2@v2.1.9");
        assert_eq!(first("registry.k8s.io/etcd", "3.5.21-0").unwrap(), "go.etcd.io/etcd@v3.5.21");
        assert_eq!(first("registry.k8s.io/etcd", "latest"), None);
    }

    #[test]
    fn only_missing_versions_of_the_component_itself_are_filled_in() {
        let module = |name: &str| Package { name: name.into(), ..Package::unknown(Family::Golang) };
        let mut packages = [KUBERNETES, "k8s.io/apiserver", "example.com/other"].map(module);
        fill_versions(&mut packages, "kubelet", "v1.34.3");
        assert_eq!(packages.map(|one| one.version), ["v1.34.3", "v0.34.3", ""]);
    }
}
