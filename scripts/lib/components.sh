# shellcheck shell=bash
# How each component comes to be: VERSION in, files in DIR out. What is published as a program is taken as it is; the rest is
# compiled, and stamped with the version that its release would print, because installers compare what programs say.

kubernetes_commands=(kubeadm kubelet kubectl kube-apiserver kube-controller-manager kube-scheduler kube-proxy)

build_kubernetes() {
    if is_published_kubernetes "$1"; then
        conda_programs "$2" {kubernetes-server,kubernetes-node,kubernetes-client}="${1#v}"
    else
        compile_kubernetes "$@"
    fi
}

compile_kubernetes() {
    local version=$1 dir=$2
    local published staging minor=${version#v1.}
    minor=${minor%%.*}
    published=$(source_version k8s.io/kubernetes "$version")
    staging=v0.${published#v1.}
    local source requirements ldflags='' package packages=()
    source=$(module_source "k8s.io/kubernetes@$published")
    # Kubernetes finds its own libraries in its source tree; as modules they are published with version 0.MINOR.PATCH.
    requirements=$(
        # The behaviour of the release's own Go: the directive holds for the main module only.
        grep '^godebug ' "$source/go.mod" || true
        echo "require k8s.io/kubernetes $published"
        sed -nE "s#^[[:space:]]*(k8s\.io/[^ ]+) => \./staging/.*#replace \1 => \1 $staging#p" "$source/go.mod"
    )
    for package in k8s.io/component-base/version k8s.io/client-go/pkg/version; do
        ldflags+=" -X $package.gitVersion=$version -X $package.gitMajor=1 -X $package.gitMinor=$minor"
        ldflags+=" -X $package.gitTreeState=clean"
    done
    for package in "${kubernetes_commands[@]}"; do packages+=("k8s.io/kubernetes/cmd/$package"); done
    # In one go: the commands share most of what they are made of.
    go_inlines=yes go_build "$dir" "$ldflags" '' "$requirements" "${packages[@]}"
}

# The modules that are compiled, with their versions: nobody publishes their programs but as downloads and images.
modules() {
    cat <<MODULES
github.com/coredns/coredns $coredns_source
github.com/flannel-io/flannel $flannel_version
k8s.io/kube-state-metrics/v2 $kube_state_metrics_version
sigs.k8s.io/cri-tools $crictl_version
sigs.k8s.io/sig-storage-lib-external-provisioner/v13 v13.1.0
MODULES
}

# They are built against one set of libraries: the newest that any of them asks for. What they share (Kubernetes' client, gRPC,
# OpenTelemetry) is then compiled once, and not once for each.
# with_shared "MODULE VERSION"...: lines of a go.mod, these modules first.
with_shared() {
    local module version
    { printf '%s\n' "$@"; modules; } | awk '!seen[$1]++' |
        while read -r module version; do printf 'require %s %s\n' "$module" "$(source_version "$module" "$version")"; done
}

build_containerd() { debian_programs "$2" forky containerd usr/bin/{containerd,containerd-shim-runc-v2,ctr}:; }

# Of the hosts' own Debian, as it needs the libseccomp that they have.
build_runc() { debian_programs "$2" bookworm runc usr/sbin/runc:; }

build_cni() {
    local suite=forky
    [[ $1 != v1.1.* ]] || suite=trixie
    debian_programs "$2" $suite containernetworking-plugins 'usr/lib/cni/*:'
}

build_registry() {
    local suite=trixie
    [[ $1 != v2.8.2 ]] || suite=bookworm
    debian_programs "$2" $suite docker-registry usr/bin/docker-registry:registry
}

build_helm() { conda_programs "$2" kubernetes-helm="${1#v}"; }

build_etcd() {
    if [[ $1 == v3.5.30 ]]; then
        debian_programs "$2" forky etcd-server,etcd-client usr/bin/{etcd,etcdctl,etcdutl}:
    else
        compile_etcd "$@"
    fi
}

compile_etcd() {
    local version=$1 dir=$2 server ctl utl
    read -r server ctl utl <<<"$(etcd_modules_for "$version")"
    go_inlines=yes go_build "$dir" "-X go.etcd.io/etcd/api/v3/version.Version=${version#v}" '' \
        "$(requires go.etcd.io/etcd/server/v3 "$server"; requires go.etcd.io/etcd/etcdctl/v3 "$ctl"; requires go.etcd.io/etcd/etcdutl/v3 "$utl")" \
        go.etcd.io/etcd/server/v3 go.etcd.io/etcd/etcdctl/v3 go.etcd.io/etcd/etcdutl/v3
    mv "$dir/server" "$dir/etcd"
}

build_crictl() {
    local version=$1 dir=$2 module=sigs.k8s.io/cri-tools
    go_build "$dir" "-X $module/pkg/version.Version=${version#v}" '' "$(with_shared "$module $version")" $module/cmd/crictl
}

# Older ones do not compile with the libraries of the others: all are built of one source, under the name that is asked for.
build_coredns() {
    local version=$1 dir=$2 module=github.com/coredns/coredns plugins
    plugins=$(thinned "$dir" $module "$coredns_source")
    # What the Corefiles of kubeadm and of the cases use, and some more.
    sed -i -E '/caddy\/onevent|\/plugin\//{
        /\/(bind|bufsize|cache|errors|forward|health|hosts|kubernetes|loadbalance|log|loop|metrics|ready|reload|rewrite|template)"$/!d
    }' "$dir/source/core/plugin/zplugin.go"
    sed -i "s/CoreVersion *= .*/CoreVersion = \"${version#v}\"/" "$dir/source/coremain/version.go"
    go_build "$dir" '' '' "$(with_shared "$module $coredns_source")
$plugins" $module
    rm -rf "$dir/source"
    # Port 53 for a user that is not root, as the published image has it.
    setcap cap_net_bind_service=+ep "$dir/coredns"
}

build_flannel() {
    local version=$1 dir=$2 module=github.com/flannel-io/flannel backends
    # Nothing here uses them, and their libraries are large, C, or withdrawn.
    backends=$(thinned "$dir" $module "$version" pkg/backend/{tencentvpc,udp,wireguard})
    go_build "$dir" "-X $module/pkg/version.Version=$version" '' "$(with_shared "$module $version")
$backends" $module
    rm -rf "$dir/source"
    mv "$dir/flannel" "$dir/flanneld"
}

build_flannel_cni() {
    local version=$1 dir=$2 module=github.com/containernetworking/plugins
    go_build "$dir" "-X $module/pkg/utils/buildversion.BuildVersion=$flannel_cni_tag" '' \
        "require $module $version" $module/plugins/meta/flannel
}

# Docker's engine and Compose, which Debian builds for itself; with a runc that needs no library.
build_docker() {
    local dir=$2 root=$2/root
    SOURCE_DATE_EPOCH=1704067200 mmdebstrap --quiet --mode=root --variant=extract --include=docker.io,docker-cli,docker-compose,tini \
        trixie "$root" >>"$(log_file mmdebstrap)" 2>&1 || die "mmdebstrap failed: see $(log_file mmdebstrap)"
    mkdir "$dir/docker"
    cp "$root"/usr/bin/{docker,containerd,containerd-shim-runc-v2,ctr} "$root"/usr/sbin/{dockerd,docker-proxy} "$dir/docker"
    cp "$root/usr/bin/tini-static" "$dir/docker/docker-init"
    cp "$(built runc "$runc_version")/runc" "$dir/docker"
    cp "$root/usr/libexec/docker/cli-plugins/docker-compose" "$dir"
    rm -rf "$root"
}

# The adapter between the kubelet and Docker.
build_cri_dockerd() {
    local version=$1 dir=$2 module=github.com/Mirantis/cri-dockerd source
    source=$(module_source "$module@$(source_version $module "$version")")
    # Its own replacements hold for its own module alone.
    go_build "$dir" "-X $module/cmd/version.Version=${version#v}" '' "$(requires $module "$version")
$(sed -nE '/^replace \(/,/^\)/ s/^[[:space:]]+([^ ]+ .*=>.*)/replace \1/p; s/^replace [^(].*/&/p' "$source/go.mod")" $module
}

build_pause() {
    local version=$1 dir=$2 source=$scripts/images/pause.c
    gcc -Os -static -s -DVERSION="\"$version\"" -o "$dir/pause-amd64" "$source"
    aarch64-linux-gnu-gcc -Os -static -s -DVERSION="\"$version\"" -o "$dir/pause-arm64" "$source"
}

# Everything that one Kubernetes release and its cluster are made of. What releases share is built once.
build_components() {
    local release=$1
    build_once kubernetes "$release" build_kubernetes
    build_once runc "$runc_version" build_runc
    build_once containerd "$containerd_version" build_containerd
    build_once etcd "$etcd_version" build_etcd
    build_once registry "$registry_version" build_registry
    build_once cni "$cni_version" build_cni
    build_once helm "$helm_version" build_helm
    build_once pause "$(pause_version_for "$release")" build_pause
    build_once coredns "$(coredns_version_for "$release")" build_coredns
    build_once flannel "$flannel_version" build_flannel
    build_once flannel-cni "$flannel_cni_source" build_flannel_cni
    build_once crictl "$crictl_version" build_crictl
}
