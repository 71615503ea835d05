#!/usr/bin/env bash
# The registry on two hosts, one of them a control plane, with one address before them: when one is down, pods get their images all the
# same, and the registry's name leads to the other one. Makes a cluster of its own.
# shellcheck source=tests/e2e/lib/base.sh
source "$(dirname "${BASH_SOURCE[0]}")/../lib/base.sh"

reach=(-f "$cluster_file" --known-hosts "$state/known_hosts")
replicas=30
address=${KK_LAB_SUBNET%.*}.101

crowd_runs() { [[ $(kubectl get deployment crowd -o jsonpath='{.status.readyReplicas}') == "$replicas" ]]; }
# Images that no node has, and a pull for each pod.
crowd() {
    kubectl create deployment crowd --image docker.io/library/nginx:1.22.1 --replicas 0 >/dev/null
    kubectl patch deployment crowd -p '{"spec":{"template":{"spec":{
        "tolerations":[{"operator":"Exists"}],
        "topologySpreadConstraints":[{"maxSkew":1,"topologyKey":"kubernetes.io/hostname","whenUnsatisfiable":"ScheduleAnyway","labelSelector":{"matchLabels":{"app":"crowd"}}}],
        "containers":[{"name":"nginx","imagePullPolicy":"Always"}]}}}}' >/dev/null
    kubectl scale deployment crowd --replicas "$replicas" >/dev/null
}

has_address() { on "$1" ip -o -4 address show to "$address/32" | grep -q .; }
# The registry's name, as every client has it.
answers() {
    curl -fsS --max-time 2 --cacert "$site/pki/registry-ca.crt" --resolve "dockerhub.kubekey.local:443:$address" -o /dev/null \
        --netrc-file <(printf 'machine dockerhub.kubekey.local login admin password %s\n' "$(<"$site/pki/registry.password")") \
        https://dockerhub.kubekey.local/v2/
}

prepare
fresh_lab
sed -i -E "s/^    registry: \[node5\]$/    registry: [node5, node3]/; s/^    type: registry$/&\n    virtualAddress: $address/" "$cluster_file"
seconds_of create_cluster registries-create
say "  create took $seconds s"
healthy
kk registries-check registry check "${reach[@]}" --read
ok "both hold all images, by digest"
answers || fail "the registry does not answer at $address"
on node1 grep -qE "^$address +.*dockerhub.kubekey.local" /etc/hosts || fail "the registry's name does not lead to $address"
holder=node5
if has_address node3; then holder=node3; fi
on "$holder" systemctl stop registry.service
eventually 20 "without the registry on $holder, the other one answers at $address" answers
has_address "$holder" && fail "$holder has the address still"
on "$holder" systemctl start registry.service

lab kill node5
eventually 20 "with node5 down, the registry answers at $address" answers
crowd
eventually 180 "with node5 down, $replicas pods start" crowd_runs
kubectl delete deployment crowd --timeout 60s >/dev/null
lab start node5 >/dev/null
eventually 60 "node5 is back" on node5 systemctl is-active --quiet registry-pull.service
kk registries-after registry check "${reach[@]}" --read
ok "both still hold the same"
create_cluster registries-again
last_run 'create cluster' 5 nothing
ok "a second create changes nothing"
sed -i '/^    virtualAddress: /d' "$cluster_file"
create_cluster registries-without
if has_address node3 || has_address node5; then fail "a host has the address still"; fi
ok "without it in the cluster file, no host has the address"
