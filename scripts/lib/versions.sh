# shellcheck shell=bash
# shellcheck disable=SC2034  # read by the files that source this one
# The one place where the connected world's versions are pinned.

# Releases whose programs are published ready on conda-forge. All others are compiled.
published_kubernetes=(v1.31.4 v1.32.2 v1.32.3 v1.33.2 v1.33.4 v1.34.0 v1.34.3)
# What the quickstart and the tests install.
kubernetes_release=v1.34.3
# What tests upgrade from.
previous_minor_release=v1.33.4

# Of the published programs of Debian, and of the suites that have them (debian_programs in scripts/lib/components.sh). Debian's
# next release changes until it is out: its programs may then say a later patch of themselves.
containerd_version=v2.1.9
runc_version=v1.1.5
cni_version=v1.9.1
registry_version=v2.8.3
etcd_version=v3.5.30
# Of conda-forge, as Kubernetes.
helm_version=v4.2.0
# Releases that it has made are taken over by Helm 4.
helm_3_version=v3.19.0
cargo_deny_version=0.19.0
# The S3 server of the tests.
rclone_version=1.73.3
rattler_version=0.28.0

crictl_version=v1.36.0

# settle_versions RELEASE: what differs in the connected world of this release.
settle_versions() {
    case $1 in
        # The patch from which the tests upgrade: its network and registry are older too.
        v1.34.0) cni_version=v1.1.1 registry_version=v2.8.2 ;;
        # As the sample manifests have it.
        v1.35.* | v1.36.*) etcd_version=v3.6.15 ;;
    esac
}

flannel_version=v0.28.4
# The tag that flannel's own manifest of that release asks for.
flannel_cni_tag=v1.9.1-flannel1
# The flannel CNI plugin left the CNI plugins with their 1.0; the last release that has it still speaks
# the CNI version that flannel's configuration names.
flannel_cni_source=v0.9.1

# Of Calico a single state is published as a module, eleven commits after v3.28.4. Its manifests name this version.
calico_version=v3.28.5
calico_source=v1.11.0-cni-plugin.0.20250813170300-a0db560f0520
# Its library, which it has in its own tree otherwise.
calico_api_source=v0.0.0-20240708202104-e3f70b269c2c

# The tags that users get. The images here have what Debian 12 ships: HAProxy 2.6, and this nginx.
haproxy_version=3.2.26
nginx_version=1.22.1

# The tag of the published image; what Debian 12 ships, and what is in the image here, is 2.2.7.
keepalived_version=2.3.4

# The newest that is published as a module.
kube_vip_version=v1.0.0

# Products of vendors, for tests of applications. Debian 12 ships this PostgreSQL.
miniflux_versions=(2.2.17 2.3.6)
postgres_version=15
traefik_version=v3.7.1

# The versions that users get. Debian 13 ships Docker 26.1.5, which is served under this name, and this Compose.
docker_version=26.1.4
compose_version=v2.26.1
cri_dockerd_version=v0.4.3

# Later ones are not published as modules. It has known flaws, and is for tests alone.
kube_router_version=v2.1.0

# The last line of KubeKey that makes clusters for kk to adopt, the newest release of Kubernetes that it knows, and the images of its time.
kubekey_version=v3.1.12
kubekey_kubernetes=v1.33.4
node_cache_version=1.22.20
kubekey_calico_version=v3.27.4

# Of the addons in manifests/addons, which name the same ones.
prometheus_version=v3.16.0
alertmanager_version=v0.35.0
node_exporter_version=v1.12.1
kube_state_metrics_version=v2.20.0
victoria_metrics_version=v1.151.0
victoria_logs_version=v1.53.0
local_path_version=v0.0.37
# The modules that those two are built from here.
victoria_logs_source=v1.52.1
local_path_source=v0.0.30
metrics_server_version=v0.8.1
multus_version=v4.3.0
node_problem_detector_version=v1.36.0
headlamp_version=v0.45.0

# The source of every CoreDNS.
coredns_source=v1.14.2

# What kubeadm of a minor asks for by name (its constants CoreDNSVersion and PauseVersion).
coredns_version_for() {
    case $1 in
        v1.31.* | v1.32.*) echo v1.11.3 ;;
        v1.33.*) echo v1.12.0 ;;
        v1.34.*) echo v1.12.1 ;;
        v1.35.*) echo v1.13.1 ;;
        v1.36.*) echo v1.14.2 ;;
        *) die "no CoreDNS version is known for Kubernetes $1: add it to scripts/lib/versions.sh" ;;
    esac
}

pause_version_for() {
    case $1 in
        v1.31.* | v1.32.* | v1.33.*) echo 3.10 ;;
        v1.34.* | v1.35.*) echo 3.10.1 ;;
        v1.36.*) echo 3.10.2 ;;
        *) die "no pause version is known for Kubernetes $1: add it to scripts/lib/versions.sh" ;;
    esac
}

# The same for the constant SupportedEtcdVersion.
etcd_tag_for() {
    case $1 in
        v1.31.* | v1.32.* | v1.33.*) echo 3.5.24-0 ;;
        v1.34.*) echo 3.6.5-0 ;;
        v1.35.*) echo 3.6.6-0 ;;
        v1.36.*) echo 3.6.8-0 ;;
        *) die "no image of etcd is known for Kubernetes $1: add it to scripts/lib/versions.sh" ;;
    esac
}

# Not every patch of every module of etcd 3.5 is published: server, etcdctl and etcdutl of the ones that are. The binaries
# say the version that they stand for.
etcd_modules_for() {
    case $1 in
        v3.5.*) echo "v3.5.23 v3.5.11 v3.5.11" ;;
        *) echo "$1 $1 $1" ;;
    esac
}

go_version=1.26.8

# Of the VM hosts; Debian trixie-backports has its source.
vm_kernel_version=7.2

# The distribution specification's conformance test, as of a commit: its module has no tags.
conformance_version=v0.0.0-20260831232431-97274622c111
