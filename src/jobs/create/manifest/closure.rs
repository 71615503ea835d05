//! Everything that the Kubernetes versions and the cluster file options require.

use super::draft::ManifestDraft;
use super::{CreateManifestOptions, OWN_VERSION};
use crate::catalog::{Catalog, CatalogChoice};
use crate::error::{JobError, Kind};
use crate::install::etcd::path;

/// The components that hosts always need.
const COMPONENTS: [&str; 5] = ["helm", "cni", "etcd", "runc", "crictl"];

/// Adds what the requested versions and options need. Existing entries of the draft are kept.
pub(super) fn add(
    draft: &mut ManifestDraft,
    options: &CreateManifestOptions,
    catalog: &Catalog,
) -> Result<(), JobError> {
    let from_cluster = !draft.distributions.is_empty();
    for arch in &options.arches {
        // For a running cluster, the architectures come from its nodes.
        if !from_cluster && !draft.arches.contains(arch) {
            draft.arches.push(arch.clone());
        }
    }
    for version in &options.kubernetes {
        draft.distribution("kubernetes", version);
    }
    for version in draft.versions_of("kubernetes") {
        release(draft, &version, catalog)?;
    }
    let newest = draft.newest();
    let defaults = newest.as_deref().and_then(|newest| catalog.defaults(newest));
    for name in COMPONENTS {
        if let Some(version) = defaults.and_then(|defaults| defaults.versions.get(name)) {
            draft.component(name, version);
        }
    }
    etcd_via(draft, options, catalog);
    // Nodes with Docker also need containerd and cri-dockerd.
    let has = |draft: &ManifestDraft, runtime: &str| draft.runtimes.iter().any(|(name, _)| name == runtime);
    let version = |name: &str| defaults.and_then(|defaults| defaults.versions.get(name));
    if let Some(version) = version("cri-dockerd").filter(|_| has(draft, "docker")) {
        draft.component("cri-dockerd", version);
    }
    if let Some(version) = version("containerd").filter(|_| !has(draft, "containerd")) {
        draft.runtimes.push(("containerd".into(), version.clone()));
    }
    draft.component("kk", OWN_VERSION);

    if !from_cluster {
        for name in options.network.split(',').map(str::trim) {
            let network = chosen("network plugin", name, &catalog.choices.networks)?;
            take(draft, &format!("network plugin {name}"), network);
        }
        let balancer = chosen("load balancer", &options.load_balancer, &catalog.choices.loadbalancers)?;
        take(draft, &format!("internalLoadbalancer: {}", options.load_balancer), balancer);
        take(draft, "runtime", chosen("container runtime", &options.runtime, &catalog.choices.runtimes)?);
    }
    if let Some(registry) = &options.registry {
        // KubeKey's documentation writes "docker registry".
        let name = match registry.replace([' ', '_'], "-").as_str() {
            "docker-registry" => "registry".to_owned(),
            other => other.to_owned(),
        };
        take(draft, "registry", chosen("registry", &name, &catalog.choices.registries)?);
    }
    Ok(())
}

/// Adds the intermediate etcd releases needed to upgrade through these Kubernetes releases.
fn etcd_via(draft: &mut ManifestDraft, options: &CreateManifestOptions, catalog: &Catalog) {
    let all = options.from.iter().cloned().chain(draft.versions_of("kubernetes"));
    let mut etcd: Vec<&str> =
        all.filter_map(|version| Some(catalog.defaults(&version)?.versions.get("etcd")?.as_str())).collect();
    let own = draft.components.iter().find(|(name, _)| name == "etcd");
    if let (Some((_, version)), Some(last)) = (own, etcd.last_mut()) {
        *last = version;
    }
    draft.etcd_via = path::to_carry(&etcd);
}

/// Adds the images that kubeadm needs for a release.
fn release(draft: &mut ManifestDraft, version: &str, catalog: &Catalog) -> Result<(), JobError> {
    let defaults = catalog
        .defaults(version)
        .ok_or_else(|| JobError::new(Kind::Usage, format!("the catalog has no components for Kubernetes {version}")))?;
    let heading = format!("Kubernetes {version}");
    defaults.images_of(version).iter().for_each(|image| draft.image(&heading, image));
    Ok(())
}

fn chosen<'a>(
    what: &str,
    name: &str,
    known: &'a std::collections::BTreeMap<String, CatalogChoice>,
) -> Result<&'a CatalogChoice, JobError> {
    known.get(name).ok_or_else(|| {
        let names: Vec<&str> = known.keys().map(String::as_str).collect();
        JobError::new(Kind::Usage, format!("unknown {what} {name:?}")).hint(format!("supported: {}", names.join(", ")))
    })
}

fn take(draft: &mut ManifestDraft, heading: &str, choice: &CatalogChoice) {
    for (name, version) in &choice.versions {
        match name.as_str() {
            // KubeKey manifests list Docker among the runtimes.
            "docker" if draft.runtimes.iter().any(|(known, _)| known == name) => {}
            "docker" => draft.runtimes.push((name.clone(), version.clone())),
            _ => draft.component(name, version),
        }
    }
    for image in &choice.images {
        draft.image(heading, image);
    }
    draft.addons.extend(choice.addons.iter().cloned());
}

#[cfg(test)]
mod tests {
    use super::*;

    fn manifest(change: impl FnOnce(&mut CreateManifestOptions)) -> Result<String, String> {
        let mut options = CreateManifestOptions {
            name: "sample".into(),
            kubernetes: vec!["v1.35.4".into()],
            arches: vec!["amd64".into()],
            registry: None,
            network: "flannel".into(),
            load_balancer: "haproxy".into(),
            runtime: "containerd".into(),
            addons: Vec::new(),
            kubeconfig: None,
            from: None,
        };
        change(&mut options);
        let runtime = tokio::runtime::Builder::new_current_thread().build().unwrap();
        runtime.block_on(super::super::text(&options, &crate::event::silent())).map_err(|error| error.to_string())
    }

    /// Returns the images of a manifest in the form of `kubeadm config images list`.
    fn images(text: &str) -> Vec<String> {
        text.lines()
            .filter_map(|line| line.trim().strip_prefix("- "))
            .filter(|line| line.contains('/'))
            .map(str::to_owned)
            .collect()
    }

    #[test]
    fn one_version_is_a_whole_manifest() {
        insta::assert_snapshot!(manifest(|options| options.registry = Some("docker registry".into())).unwrap(), @r"
        # The contents of a bundle for Kubernetes v1.35.4.
        # `kk artifact export -m FILE` packs them into one file.
        # Add your own images at the end of the list; charts and files have their own lists.
        apiVersion: kubekey.kubesphere.io/v1alpha2
        kind: Manifest
        metadata:
          name: sample
        spec:
          arches: [amd64]
          operatingSystems: []
          kubernetesDistributions:
            - {type: kubernetes, version: v1.35.4}
          components:
            helm: {version: v4.2.4}
            cni: {version: v1.9.1}
            etcd: {version: v3.6.15}
            runc: {version: v1.4.3}
            crictl: {version: v1.36.0}
            kk: {version: v0.1.0}
            docker-registry: {version: v3.1.2}
            containerRuntimes:
              - {type: containerd, version: v2.3.6}
          images:
            # Kubernetes v1.35.4
            - registry.k8s.io/kube-apiserver:v1.35.4
            - registry.k8s.io/kube-controller-manager:v1.35.4
            - registry.k8s.io/kube-scheduler:v1.35.4
            - registry.k8s.io/kube-proxy:v1.35.4
            - registry.k8s.io/pause:3.10.1
            - registry.k8s.io/etcd:3.6.6-0
            - registry.k8s.io/coredns/coredns:v1.13.1
            # network plugin flannel
            - ghcr.io/flannel-io/flannel:v0.28.4
            - ghcr.io/flannel-io/flannel-cni-plugin:v1.9.1-flannel1
            # internalLoadbalancer: haproxy
            - docker.io/library/haproxy:3.2.26
        ");
    }

    #[test]
    fn an_upgrade_path_has_the_images_of_each_step() {
        let path = ["v1.33.13", "v1.34.4", "v1.35.4", "v1.36.3"].map(str::to_owned).to_vec();
        let text = manifest(|options| options.kubernetes = path).unwrap();
        insta::assert_snapshot!(images(&text).join("\n"), @r"
        registry.k8s.io/kube-apiserver:v1.33.13
        registry.k8s.io/kube-controller-manager:v1.33.13
        registry.k8s.io/kube-scheduler:v1.33.13
        registry.k8s.io/kube-proxy:v1.33.13
        registry.k8s.io/pause:3.10
        registry.k8s.io/etcd:3.5.24-0
        registry.k8s.io/coredns/coredns:v1.12.0
        registry.k8s.io/kube-apiserver:v1.34.4
        registry.k8s.io/kube-controller-manager:v1.34.4
        registry.k8s.io/kube-scheduler:v1.34.4
        registry.k8s.io/kube-proxy:v1.34.4
        registry.k8s.io/pause:3.10.1
        registry.k8s.io/etcd:3.6.5-0
        registry.k8s.io/coredns/coredns:v1.12.1
        registry.k8s.io/kube-apiserver:v1.35.4
        registry.k8s.io/kube-controller-manager:v1.35.4
        registry.k8s.io/kube-scheduler:v1.35.4
        registry.k8s.io/kube-proxy:v1.35.4
        registry.k8s.io/etcd:3.6.6-0
        registry.k8s.io/coredns/coredns:v1.13.1
        registry.k8s.io/kube-apiserver:v1.36.3
        registry.k8s.io/kube-controller-manager:v1.36.3
        registry.k8s.io/kube-scheduler:v1.36.3
        registry.k8s.io/kube-proxy:v1.36.3
        registry.k8s.io/pause:3.10.2
        registry.k8s.io/etcd:3.6.8-0
        registry.k8s.io/coredns/coredns:v1.14.2
        ghcr.io/flannel-io/flannel:v0.28.4
        ghcr.io/flannel-io/flannel-cni-plugin:v1.9.1-flannel1
        docker.io/library/haproxy:3.2.26
        ");
        let source = crate::yaml::parse("manifest.yaml", text.as_bytes()).unwrap();
        let read = crate::manifest::read(&source).unwrap();
        assert_eq!(read.spec.kubernetes_distributions.len(), 4);
        assert_eq!(read.spec.components.etcd.version, "v3.6.15");
        assert!(read.spec.components.docker_registry.is_absent());
    }

    #[test]
    fn what_kk_cannot_install_is_not_chosen() {
        assert_eq!(
            manifest(|options| options.network = "kubeovn".into()).unwrap_err(),
            "unknown network plugin \"kubeovn\""
        );
        assert_eq!(manifest(|options| options.registry = Some("zot".into())).unwrap_err(), "unknown registry \"zot\"");
        let harbor = manifest(|options| options.registry = Some("harbor".into())).unwrap();
        for part in ["harbor: {version: v2.15.2}", "docker-compose: ", "{type: docker, version: 26.1.4}"] {
            assert!(harbor.contains(part), "{harbor}");
        }
        let bare = manifest(|options| options.network = "none".into()).unwrap();
        assert!(!bare.contains("flannel"), "{bare}");
    }

    #[test]
    fn kk_is_carried_where_the_one_that_runs_will_do() {
        let own = crate::host::local::own_arch().to_owned();
        let other = if own == "amd64" { "arm64" } else { "amd64" };
        let one = manifest(|options| options.arches = vec![own.clone()]).unwrap();
        assert!(one.contains(&format!("\n    kk: {{version: {OWN_VERSION}}}\n")), "{one}");
        let both = manifest(|options| options.arches = vec![own.clone(), other.to_owned()]).unwrap();
        assert!(both.contains(&format!("    # kk: {{version: {OWN_VERSION}}}")), "{both}");
    }

    /// Compares with the real kubeadm binary, whose path `scripts/test` provides.
    #[test]
    fn kubeadm_asks_for_what_is_in_the_manifest() {
        let Some(program) = std::env::var_os("KK_TEST_KUBEADM") else {
            eprintln!("skipped: KK_TEST_KUBEADM names no kubeadm");
            return;
        };
        let folder = tempfile::tempdir().unwrap();
        let kubeadm = |arguments: &[&str]| -> Vec<String> {
            let said =
                std::process::Command::new(&program).args(arguments).env("HOME", folder.path()).output().unwrap();
            assert!(said.status.success(), "{}", String::from_utf8_lossy(&said.stderr));
            String::from_utf8(said.stdout).unwrap().lines().map(str::to_owned).collect()
        };
        let version = kubeadm(&["version", "--output", "short"]);
        let mut listed = kubeadm(&["config", "images", "list", "--kubernetes-version", &version[0]]);
        listed.sort();
        let mut ours = images(&manifest(|options| options.kubernetes = version).unwrap());
        ours.retain(|image| image.starts_with("registry.k8s.io/"));
        ours.sort();
        assert_eq!(ours, listed);
    }
}
