#!/usr/bin/env bash
# Harbor on two hosts with one address before them: when one is down, pods get their images all the same, and the address leads to the
# other one; what is pushed to one comes to the other. The installer is named as for the case harbor. Makes a cluster of its own.
# shellcheck source=tests/e2e/lib/base.sh
source "$(dirname "${BASH_SOURCE[0]}")/../lib/base.sh"
# shellcheck source=tests/e2e/lib/harbor.sh
source "$checkout/tests/e2e/lib/harbor.sh"

installer=${KK_E2E_HARBOR_INSTALLER:-}
if [[ ! $installer ]]; then
    skip_case "KK_E2E_HARBOR_INSTALLER names no harbor-offline-installer-vX.Y.Z.tgz"
fi

reach=(-f "$cluster_file" --known-hosts "$state/known_hosts")
nodes=(node1 node2 node3)
# shellcheck disable=SC2034  # read by health.sh
control_planes=(node1)
replicas=30
address=${KK_LAB_SUBNET%.*}.101

all_run() { [[ $(kubectl get deployment crowd -o jsonpath='{.status.readyReplicas}') == "$replicas" ]]; }
# An image that no node has, and a pull for each pod.
crowd() {
    kubectl create deployment crowd --image "$name/library/mine:one" --replicas 0 >/dev/null
    kubectl patch deployment crowd -p '{"spec":{"template":{"spec":{
        "tolerations":[{"operator":"Exists"}],
        "topologySpreadConstraints":[{"maxSkew":1,"topologyKey":"kubernetes.io/hostname","whenUnsatisfiable":"ScheduleAnyway","labelSelector":{"matchLabels":{"app":"crowd"}}}],
        "containers":[{"name":"mine","imagePullPolicy":"Always"}]}}}}' >/dev/null
    kubectl scale deployment crowd --replicas "$replicas" >/dev/null
}

has_mine() { api_of "$1" 'projects/library/repositories/mine/artifacts' | jq -r '.[].tags[].name' | grep -qx "$2"; }
# The registry's name, as every client has it.
answers() {
    curl -fsS --max-time 3 --cacert "$site/pki/registry-ca.crt" --resolve "$name:443:$address" "https://$name/api/v2.0/ping" | grep -q Pong
}
in_step() { [[ $(digests_of node4) == "$(digests_of node5)" && $(digests_of node4) ]]; }

prepare
connected_world
bundle=$(harbor_bundle "$installer")
fresh_lab
sed -i -E "s/^    type: registry\$/    type: harbor-ha\n    virtualAddress: $address/" "$cluster_file"
sed -i -E 's/^    (etcd|control-plane): .*/    \1: [node1]/; s/^    worker: .*/    worker: [node2, node3]/
    s/^    registry: \[node5\]$/    registry: [node5, node4]/' "$cluster_file"
create=(create cluster "${reach[@]}" -a "$bundle" --yes)
seconds_of create_cluster harbors-create
say "  create took $seconds s"
eventually 60 "both hold the same images, by digest" in_step
push_to node5 one
eventually 120 "what is pushed to node5 comes to node4" has_mine node4 one
push_to node4 two
eventually 120 "what is pushed to node4 comes to node5" has_mine node5 two

eventually 20 "Harbor answers at $address" answers
lab kill node5
eventually 30 "with node5 down, it answers at $address" answers
crowd
eventually 180 "with node5 down, $replicas pods start" all_run
push_to node4 three
kubectl delete deployment crowd --timeout 60s >/dev/null
lab start node5 >/dev/null
eventually 120 "Harbor on node5 is healthy again" is_healthy_on node5
create_cluster harbors-again
eventually 300 "both hold the same again, by digest" in_step
kk harbors-check registry check "${reach[@]}"
create_cluster harbors-last
last_run 'create cluster' 5 nothing
ok "a further create changes nothing"
