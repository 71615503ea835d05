#!/usr/bin/env bash
# Each control-plane host in turn is shut down: nobody notices but kubectl get nodes.
# shellcheck source=tests/e2e/lib/base.sh
source "$(dirname "${BASH_SOURCE[0]}")/../lib/base.sh"

from_operator() { kubectl get --raw /readyz; }
from_worker() {
    on node4 kubectl --kubeconfig /etc/kubernetes/kubelet.conf --server https://lb.kubesphere.local:6443 \
        --request-timeout 10s get --raw /readyz
}
kubelet_uses_endpoint() { on node4 grep -q 'server: https://lb.kubesphere.local:6443' /etc/kubernetes/kubelet.conf; }
is_not_ready() { kubectl get node "$1" --no-headers | grep -qw NotReady; }
forget_pod() { kubectl delete pod "$1" --ignore-not-found --grace-period 0 >/dev/null 2>&1; }
make_pod() { kubectl run "$1" --image nginx:1.22.1 --restart Never; }

prepare
need_cluster
kubelet_uses_endpoint || fail "node4's kubelet does not speak to lb.kubesphere.local"
for host in "${control_planes[@]}"; do
    forget_pod "without-$host"
    # One of them without a word: its plug is pulled.
    if [[ $host == node2 ]]; then lab kill "$host"; else lab stop "$host"; fi
    say "  $host is stopped"
    # Whatever becomes of the case, the next one finds the host, and no pod that keeps node4 from being drained.
    trap 'lab start "$host"; forget_pod "without-$host"' EXIT
    eventually 60 "the API answers the operator through the endpoint" from_operator
    eventually 60 "the API answers node4 as lb.kubesphere.local" from_worker
    eventually 60 "a pod can be made" make_pod "without-$host"
    eventually 120 "it is scheduled and runs" kubectl wait --for condition=Ready "pod/without-$host" --timeout 1s
    # The cluster takes most of a minute to notice, each time in the same way.
    if [[ $host == node2 ]]; then
        eventually 120 "the cluster knows that $host is gone" is_not_ready "$host"
        from_operator >/dev/null || fail "the API does not answer once $host is known to be gone"
    fi
    lab start "$host"
    say "  $host is back"
    healthy
    forget_pod "without-$host"
    trap - EXIT
done
