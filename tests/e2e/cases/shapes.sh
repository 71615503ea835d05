#!/usr/bin/env bash
# Clusters of other shapes than the lab's usual one: each network with each balancer, and every other pair of choices somewhere. Each is made,
# made again without a change, carries a workload between all nodes, loses a control plane, is upgraded by one minor, and is taken away
# without a trace. Writes the table of docs/reliability.md. KK_SHAPES names some of them; KK_SHAPES_UPGRADE=0 leaves the upgrades out.
# shellcheck source=tests/e2e/lib/base.sh
source "$(dirname "${BASH_SOURCE[0]}")/../lib/base.sh"
# shellcheck source=tests/e2e/lib/docker.sh
source "$checkout/tests/e2e/lib/docker.sh"
# shellcheck source=tests/e2e/lib/calico.sh
source "$checkout/tests/e2e/lib/calico.sh"
# shellcheck source=tests/e2e/lib/etcd_of_site.sh
source "$checkout/tests/e2e/lib/etcd_of_site.sh"
# shellcheck source=tests/e2e/lib/balancer.sh
source "$checkout/tests/e2e/lib/balancer.sh"

# Name, network, mode of kube-proxy, balancer, type of etcd, runtime, families of addresses. With vxlan and none, pods have a second network
# by Multus. With none, the first one is kube-router's, an addon of the cluster file. Nodes with Docker are moved to containerd in the end,
# those of host-gw aside.
shapes="\
calico-haproxy calico iptables haproxy kubekey containerd 1
calico-keepalived calico nftables keepalived kubeadm docker 1
calico-external calico iptables external external containerd 1
calico-dns calico nftables dns kubekey containerd 1
vxlan-haproxy vxlan nftables haproxy kubeadm containerd 2
vxlan-keepalived vxlan iptables keepalived external containerd 1
vxlan-external vxlan nftables external kubekey docker 1
vxlan-dns vxlan iptables dns kubeadm containerd 1
gateway-haproxy host-gw iptables haproxy external docker 2
gateway-keepalived host-gw nftables keepalived kubekey containerd 1
gateway-external host-gw iptables external kubeadm containerd 1
gateway-dns host-gw nftables dns external docker 1
none-haproxy none iptables haproxy kubekey containerd 1"

kubernetes=$previous_minor_release
next=$kubernetes_release
table=$work/log/shapes.table
ipv6=fd00:${KK_LAB_SUBNET//./:}

# --- bundles of both releases, with every network -------------------------------------------------------------------

# shape_bundle RELEASE BUNDLE
shape_bundle() {
    local list=$work/manifest-shapes-$1.yaml
    rm -f "$list" "$2"
    kk "shapes-manifest-$1" create manifest --with-kubernetes "$1" --arch amd64 --with-registry --network calico --runtime docker \
        --with-addons multus -f "$list"
    name_published "$1" "$list"
    sed -i -E "s#(quay\.io/calico/.*:)v.*#\1$calico_version#
        s#^  images:\$#&\n    - $web_image\n    - docker.io/osixia/keepalived:2.3.4\n    - $kube_router_image\n    - $flannel_images#" "$list"
    export_bundle "shapes-export-$1" "$list" "$2"
}
kube_router_image=docker.io/cloudnativelabs/kube-router:$kube_router_version
flannel_images="ghcr.io/flannel-io/flannel:$flannel_version\n    - ghcr.io/flannel-io/flannel-cni-plugin:$flannel_cni_tag"

# --- the cluster file of a shape ------------------------------------------------------------------------------------

# set_field FIELD VALUE: a line of the lab's cluster file.
set_field() { sed -i -E "s|^( +)$1: .*|\\1$1: $2|" "$cluster_file"; }
address6() { on "$1" ip -6 -o address show dev eth0 scope global | awk '{ sub("/.*", "", $4); print $4; exit }'; }

shape_network() {
    case $1 in
        calico) sed -i 's|^    plugin: flannel|    plugin: calico\n    calico: {ipipMode: Never, vxlanMode: Always}|' "$cluster_file" ;;
        vxlan) sed -i 's|^    plugin: flannel|&\n    flannel: {backendMode: vxlan}\n    multusCNI: {enabled: true}|' "$cluster_file" ;;
        none)
            cp "$checkout/tests/fixtures/kube-router.yaml" "$state/"
            sed -i 's|^    plugin: flannel|    plugin: none\n    multusCNI: {enabled: true}|' "$cluster_file"
            printf '  addons:\n    - name: kube-router\n      sources: {yaml: {path: [kube-router.yaml]}}\n' >>"$cluster_file"
            ;;
        *) sed -i "s|^    plugin: flannel|&\n    flannel: {backendMode: $1}|" "$cluster_file" ;;
    esac
}

shape_balancer() {
    case $1 in
        keepalived)
            set_field internalLoadbalancer keepalived
            sed -i "s|^    address: \"\"\$|    address: ${KK_LAB_SUBNET%.*}.100|" "$cluster_file"
            ;;
        external) endpoint_is 'domain: lb.kubesphere.local' "address: $balancer" 'port: 6443' ;;
        dns) endpoint_is "domain: $balancer_name" 'externalDNS: true' 'port: 6443' ;;
    esac
}

shape_etcd() {
    case $1 in
        external)
            start_site_etcd
            sed -i "s|^  network:\$|  etcd:\n    type: external\n    external:\n      endpoints: [\"https://$(address node5):2379\"]\n      caFile: $etcd_pki/ca.crt\n      certFile: $etcd_pki/client.crt\n      keyFile: $etcd_pki/client.key\n&|" "$cluster_file"
            ;;
        *) sed -i "s|^  network:\$|  etcd: {type: $1}\n&|" "$cluster_file" ;;
    esac
}

dual_stack() {
    local host
    for host in "${hosts[@]}"; do sed -i "s|internalAddress: $(address "$host")\$|&,$(address6 "$host")|" "$cluster_file"; done
    set_field kubePodsCIDR 10.233.64.0/18,fd85:ee78:d8a6:8607::/112
    set_field kubeServiceCIDR 10.233.0.0/18,fd85:ee78:d8a6:8608::/112
}

shape_runtime() {
    if grep -q '^    containerManager:' "$cluster_file"; then
        set_field containerManager "$1"
    else
        sed -i "s|^  kubernetes:\$|&\n    containerManager: $1|" "$cluster_file"
    fi
    [[ $1 == docker ]] || return 0
    docker_in_lab "${nodes[@]}"
}

# --- what each of them has to do ------------------------------------------------------------------------------------

from_worker() {
    on node4 kubectl --kubeconfig /etc/kubernetes/kubelet.conf --server "https://$endpoint:6443" --request-timeout 5s get --raw /readyz
}

# Two pods on different nodes reach each other by a network of their own.
second_network() {
    local n
    kubectl apply -f - >/dev/null <<'NETWORK'
apiVersion: k8s.cni.cncf.io/v1
kind: NetworkAttachmentDefinition
metadata: {name: storage}
spec:
  config: '{"cniVersion": "1.0.0", "type": "macvlan", "master": "eth0", "mode": "bridge", "capabilities": {"ips": true}, "ipam": {"type": "static"}}'
NETWORK
    for n in 1 2; do
        kubectl apply -f - >/dev/null <<POD
apiVersion: v1
kind: Pod
metadata: {name: both-$n, annotations: {k8s.v1.cni.cncf.io/networks: '[{"name": "storage", "ips": ["203.0.113.$n/24"]}]'}}
spec: {nodeName: node$n, containers: [{name: web, image: "$web_image"}]}
POD
    done
    eventually 90 "pods have a second network" kubectl wait --for condition=Ready pod/both-1 pod/both-2 --timeout 1s
    eventually 30 "they reach each other by it" get_from both-1 http://203.0.113.2/
    kubectl delete pod both-1 both-2 --grace-period 0 >/dev/null
}

# Between hosts of the lab, pods' packets go without a tunnel where there is none. Docker's rules for a network without a way out drop those
# that have no address of a host, unless bridged packets pass by this machine's rules.
bridged=$(sysctl -n net.bridge.bridge-nf-call-iptables)
pass_bridged() { sysctl -q -w net.bridge.bridge-nf-call-iptables="$1" net.bridge.bridge-nf-call-ip6tables="$1"; }
trap 'pass_bridged "$bridged"; stop_balancer' EXIT

# Nodes with Docker get containerd, and their pods go on.
leave_docker() {
    local bundle_now=$bundle
    if [[ ${KK_SHAPES_UPGRADE:-1} != 0 ]]; then bundle_now=$next_bundle; fi
    sed -i 's|containerManager: docker|containerManager: containerd|' "$cluster_file"
    seconds_of kk "shape-$1-migrate" cri migrate -f "$cluster_file" --known-hosts "$state/known_hosts" -a "$bundle_now" --yes
    [[ $(runtimes) == containerd ]] || fail "nodes have $(runtimes | xargs)"
    eventually 120 "pods reach each other and the Service from containerd" all_reach_all
    ok "moved to containerd in ${seconds%.*} s"
}

network_in_words() {
    case $1 in
        vxlan) echo 'vxlan, Multus' ;;
        none) echo 'none (kube-router), Multus' ;;
        *) echo "$1" ;;
    esac
}

run_shape() {
    local name=$1 network=$2 proxy=$3 before=$4 etcd=$5 runtime=$6 families=$7 created upgraded=''
    say "  shape $name: $network, kube-proxy $proxy, $before, etcd $etcd, $runtime, $families families"
    if [[ $families -eq 2 ]]; then export KK_LAB_IPV6=$ipv6::/64; else unset KK_LAB_IPV6; fi
    case $before in
        external | dns) lab_with_balancer ;;
        *) fresh_lab ;;
    esac
    endpoint=lb.kubesphere.local
    if [[ $before == dns ]]; then endpoint=$balancer_name; fi
    pass_bridged 0
    sed -i -E "s|^(      )mode: iptables|\\1mode: $proxy|" "$cluster_file"
    set_field proxyMode "$proxy"
    shape_network "$network"
    shape_balancer "$before"
    if [[ $families -eq 2 ]]; then dual_stack; fi
    shape_etcd "$etcd"
    shape_runtime "$runtime"

    seconds_of create_cluster "shape-$name"
    created=${seconds%.*}
    eventually 120 "${#nodes[@]} nodes are Ready" nodes_are_ready
    create_cluster "shape-$name-again"
    last_run 'create cluster' 5 nothing
    [[ $(runtimes) == "$runtime" ]] || fail "nodes have $(runtimes | xargs)"
    run_web "$families"
    eventually 120 "pods of all nodes reach each other and the Service" all_reach_all
    if [[ $families -eq 2 ]]; then
        [[ $(kubectl get service web -o jsonpath='{.spec.clusterIPs[*]}' | wc -w) -eq 2 ]] || fail "the Service has one address"
    fi
    if [[ $network == calico || $network == none ]]; then policies_hold; fi
    if [[ $network == vxlan || $network == none ]]; then second_network; fi
    lab kill node2
    eventually 60 "without node2 the API answers node4" from_worker
    lab start node2
    eventually 180 "${#nodes[@]} nodes are Ready again" nodes_are_ready
    if [[ ${KK_SHAPES_UPGRADE:-1} != 0 ]]; then
        sed -i "s/^    version: $kubernetes\$/    version: $next/" "$cluster_file"
        seconds_of kk "shape-$name-upgrade" upgrade -f "$cluster_file" --known-hosts "$state/known_hosts" -a "$next_bundle" --yes
        upgraded=${seconds%.*}
        all_run "$next" || fail "not every node runs $next"
        eventually 120 "pods still reach each other and the Service" all_reach_all
    fi
    # Where they are not moved, delete takes Docker away.
    if [[ $runtime == docker && $network != host-gw ]]; then leave_docker "$name"; fi
    delete_cluster "shape-$name-delete"
    if [[ $etcd == external ]]; then
        on node5 systemctl is-active --quiet site-etcd || fail "the site's etcd was stopped"
        on node5 systemctl stop site-etcd
    fi
    for host in "${hosts[@]}"; do bare "$host"; done
    ok "$name is gone without a trace"
    stop_balancer
    printf '| %s | %s | %s | %s | %s | %s | %s s | %s |\n' "$(network_in_words "$network")" "$proxy" "$before" "$etcd" "$runtime" \
        "$([[ $families -eq 2 ]] && echo 'IPv4, IPv6' || echo IPv4)" "$created" "${upgraded:+$upgraded s}" >>"$table"
}

prepare
connected_world --addons --calico
bundle=$work/shapes.tar.gz
shape_bundle "$kubernetes" "$bundle"
create_arguments
next_bundle=$work/shapes-next.tar.gz
if [[ ${KK_SHAPES_UPGRADE:-1} != 0 ]]; then
    kubernetes=$next connected_world
    shape_bundle "$next" "$next_bundle"
fi
printf '%s\n' '| network | kube-proxy | balancer | etcd | runtime | addresses | create | upgrade |' \
    '|---|---|---|---|---|---|---|---|' >"$table"
ran=0
while read -r name rest; do
    [[ ! ${KK_SHAPES:-} || " $KK_SHAPES " == *" $name "* ]] || continue
    # Words of the table.
    # shellcheck disable=SC2086
    run_shape "$name" $rest </dev/null
    ran=$((ran + 1))
done <<<"$shapes"
((ran > 0)) || fail "KK_SHAPES names no shape"
cat "$table"
lab down >/dev/null
