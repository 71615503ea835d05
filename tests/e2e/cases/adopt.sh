#!/usr/bin/env bash
# A cluster that was made by hand with kubeadm becomes one of kk's: its file is written from its API, it is taken over under a client that
# calls all the while, brought to its file, gets a node, new certificates and its etcd back from a snapshot, and is upgraded.
# shellcheck source=tests/e2e/lib/base.sh
source "$(dirname "${BASH_SOURCE[0]}")/../lib/base.sh"
# shellcheck source=tests/e2e/lib/kubeadm.sh
source "$checkout/tests/e2e/lib/kubeadm.sh"
# shellcheck source=tests/e2e/lib/release.sh
source "$checkout/tests/e2e/lib/release.sh"

reach=(-f "$cluster_file" --known-hosts "$state/known_hosts" --yes)
# shellcheck disable=SC2034  # read by health.sh
nodes=(node1 node2 node3 node4)
by_hand=$work/by-hand.conf

hand_kubectl() { timeout 60 "$(built kubernetes "$kubernetes")/kubectl" --kubeconfig "$by_hand" --request-timeout 20s "$@"; }
three_ready() { [[ $(hand_kubectl get nodes --no-headers | awk '$2 == "Ready"' | wc -l) -eq 3 ]]; }

# The lab's cluster file, whose logins nobody else knows, with what the API says of the cluster.
describe_cluster() {
    kk adopt-config create config --name quickstart --from-cluster --kubeconfig "$by_hand" -f "$work/by-hand.yaml" --overwrite
    kk adopt-view config view -f "$work/by-hand.yaml"
    says "$work/log/adopt-view.log" 'domain: api.site.example' 'kubePodsCIDR: 10.244.0.0/16' 'kubeServiceCIDR: 10.96.0.0/12' \
        'clusterName: kubernetes' 'plugin: flannel' "version: $kubernetes" 'type: kubeadm'
    sed -i -E -e 's|^    domain: .*|    domain: api.site.example|; s|^    clusterName: .*|    clusterName: kubernetes|' \
        -e 's|^    kubePodsCIDR: .*|    kubePodsCIDR: 10.244.0.0/16|; s|^    kubeServiceCIDR: .*|    kubeServiceCIDR: 10.96.0.0/12|' \
        -e 's|^    worker: .*|    worker: []|; s|^  network:$|  etcd: {type: kubeadm}\n&|' "$cluster_file"
    grep -A4 '^  controlPlaneEndpoint' "$cluster_file" | grep -q api.site.example || fail "the cluster file has no endpoint to change"
}

prepare
make_upgrade_bundle
connected_world --etcd-image
fresh_lab
seconds_of kubeadm_cluster node1 node2 node3
say "  kubeadm made a cluster in $seconds s"
on node1 cat /etc/kubernetes/admin.conf | sed "s|https://$api_name:|https://$(address node1):|" >"$by_hand"
eventually 120 "its three nodes are Ready" three_ready
describe_cluster
ok "its API tells what its cluster file is to say"

refused adopt-create 5 "${create[@]}"
says "$work/log/adopt-create.log" 'node1: it is a node of the cluster at https://[^ ]*:6443, which kk did not create'
kk adopt-dry adopt "${reach[@]}" -a "$bundle" --dry-run
on node1 test -e /etc/kubernetes/manifests/etcd.yaml || fail "a dry run changed node1"
seconds_of kk adopt adopt "${reach[@]}" -a "$bundle"
say "  adopt took $seconds s"
eventually 60 "its three nodes are Ready" three_ready
kk adopt-again adopt "${reach[@]}" -a "$bundle"
says "$work/log/adopt-again.log" 'adopt: 3 hosts, 0 changed, '
ok "a second adopt changes nothing"
kk adopt-apply-dry apply "${reach[@]}" -a "$bundle" --dry-run
seconds_of kk adopt-apply apply "${reach[@]}" -a "$bundle"
say "  apply took $seconds s"
kk adopt-apply-again apply "${reach[@]}" -a "$bundle"
last_run 'apply' 5 nothing
ok "a second apply changes nothing"

sed -i 's/^    worker: \[\]/    worker: [node4]/' "$cluster_file"
kk adopt-add add nodes "${reach[@]}" -a "$bundle"
healthy
ok "node4 has joined"

kk adopt-certs certs renew "${reach[@]}"
kubectl create configmap probe --from-literal a=b >/dev/null
kk adopt-backup etcd backup -f "$cluster_file" --known-hosts "$state/known_hosts"
kubectl delete configmap probe >/dev/null
snapshots=("$site"/etcd-backups/*.db)
kk adopt-restore etcd restore "${reach[@]}" "${snapshots[-1]}"
eventually 60 "what was deleted after the snapshot is back" kubectl get configmap probe
healthy

sed -i "s/^    version: .*/    version: $next/" "$cluster_file"
seconds_of kk adopt-upgrade upgrade "${reach[@]}" -a "$upgrade_bundle"
say "  upgrade to $next took $seconds s"
healthy
delete_cluster adopt-delete
for host in "${nodes[@]}"; do
    # The packages of the cluster that was there before are not kk's.
    not_on "$host" pgrep -lx 'kubelet|etcd|kube-apiserver' || fail "$host still runs a part of the cluster"
done
lab down >/dev/null
