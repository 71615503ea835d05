#!/usr/bin/env bash
# The API behind a load balancer of the site's own: first by its address, then by a name that the site's DNS resolves. One
# control plane is stopped each time. HAProxy and dnsmasq run on the operator's machine, in the lab's network.
# shellcheck source=tests/e2e/lib/base.sh
source "$(dirname "${BASH_SOURCE[0]}")/../lib/base.sh"
# shellcheck source=tests/e2e/lib/balancer.sh
source "$checkout/tests/e2e/lib/balancer.sh"

away=
clean() {
    [[ ! $away ]] || lab start "$away"
    stop_balancer
}
trap clean EXIT

ready() { [[ $(kubectl get nodes --no-headers | awk '$2 == "Ready"' | wc -l) -eq ${#nodes[@]} ]]; }
from_worker() {
    on node4 kubectl --kubeconfig /etc/kubernetes/kubelet.conf --server "https://$1:6443" --request-timeout 5s get --raw /readyz
}

# stands NAME: a cluster is made, has no balancer of kk's, and does without one of its control planes.
stands() {
    create_cluster "endpoint-$1"
    eventually 120 "all nodes are Ready" ready
    uses_balancer
    away=node1
    lab stop node1
    eventually 60 "without node1 the API answers node4 as $2" from_worker "$2"
    lab start node1
    away=
    eventually 120 "all nodes are Ready again" ready
    create_cluster "endpoint-$1-again"
    last_run 'create cluster' 5 nothing
    all_well "endpoint-$1-status"
    ok "a rerun changes nothing, and status finds all well"
}

prepare
lab_with_balancer

endpoint_is 'domain: lb.kubesphere.local' "address: $balancer" 'port: 6443'
stands address lb.kubesphere.local
on node4 grep -qE "^$balancer lb\\.kubesphere\\.local" /etc/hosts || fail "node4 does not know the balancer's address"
delete_cluster endpoint-delete

endpoint_is "domain: $balancer_name" 'externalDNS: true' 'port: 6443'
stands dns "$balancer_name"
not_on node4 grep -q "$balancer_name" /etc/hosts || fail "/etc/hosts has a name that DNS is to resolve"
delete_cluster endpoint-delete
ok "the balancer's address and its name in DNS both serve"
lab down >/dev/null
