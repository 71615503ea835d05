# shellcheck shell=bash
# The images that KubeKey 3 asks for when it makes the clusters that kk adopts. KubeKey itself is not built here: who runs the case brings it.

# The cache for names that runs on every node. The published one adds its address on an interface of a kind that the machine's kernel may
# lack; here it is on the loopback interface.
build_node_cache_image() {
    local coredns
    coredns=$(coredns_version_for "$kubekey_kubernetes")
    files_layer node-cache "$node_cache_version" "$(built coredns "$coredns")/coredns:coredns" "$scripts/images/node-cache.sh:node-cache"
    image "registry.k8s.io/dns/k8s-dns-node-cache:$node_cache_version" "$(runs '["/node-cache"]')" \
        "$(built layer-base bookworm)" "$(built layer-node-cache "$node_cache_version")"
}

# Its images, as Docker Hub has them, and what they are copies of. That of Calico's flexvol is pulled, and no pod runs it.
kubekey_copies() {
    cat <<IMAGES
kubesphere/kube-apiserver:$kubekey_kubernetes registry.k8s.io/kube-apiserver:$kubekey_kubernetes
kubesphere/kube-controller-manager:$kubekey_kubernetes registry.k8s.io/kube-controller-manager:$kubekey_kubernetes
kubesphere/kube-scheduler:$kubekey_kubernetes registry.k8s.io/kube-scheduler:$kubekey_kubernetes
kubesphere/kube-proxy:$kubekey_kubernetes registry.k8s.io/kube-proxy:$kubekey_kubernetes
kubesphere/pause:3.9 registry.k8s.io/pause:$(pause_version_for "$kubekey_kubernetes")
coredns/coredns:1.9.3 registry.k8s.io/coredns/coredns:$(coredns_version_for "$kubekey_kubernetes")
kubesphere/k8s-dns-node-cache:$node_cache_version registry.k8s.io/dns/k8s-dns-node-cache:$node_cache_version
flannel/flannel:v0.21.3 ghcr.io/flannel-io/flannel:$flannel_version
flannel/flannel-cni-plugin:v1.1.2 ghcr.io/flannel-io/flannel-cni-plugin:$flannel_cni_tag
calico/node:$kubekey_calico_version quay.io/calico/node:$calico_version
calico/cni:$kubekey_calico_version quay.io/calico/cni:$calico_version
calico/pod2daemon-flexvol:$kubekey_calico_version quay.io/calico/cni:$calico_version
calico/kube-controllers:$kubekey_calico_version quay.io/calico/kube-controllers:$calico_version
library/haproxy:2.9.6-alpine docker.io/library/haproxy:$haproxy_version
IMAGES
}
build_copied_image() { cp -al "$copied/." "$2"; }

build_kubekey_world() {
    local name original
    build_calico_images
    build_docker_release
    build_node_cache_image
    while read -r name original; do
        copied=$(built "image/${original%:*}" "${original##*:}")
        build_once "image/docker.io/${name%:*}" "${name##*:}" build_copied_image
    done < <(kubekey_copies)
}
