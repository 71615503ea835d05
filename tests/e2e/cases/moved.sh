#!/usr/bin/env bash
# All hosts get other addresses while they are switched off, as servers do that are shipped: a cluster of one control plane, then one of
# three with monitoring. `kk move` brings each back with all its data. Makes clusters of its own.
# shellcheck source=tests/e2e/lib/base.sh
source "$(dirname "${BASH_SOURCE[0]}")/../lib/base.sh"
# shellcheck source=tests/e2e/lib/earlier.sh
source "$checkout/tests/e2e/lib/earlier.sh"

# The address of node1, and of each host after it the next one.
first=11
address() { printf '%s.%s\n' "${KK_LAB_SUBNET%.*}" $((first - 1 + ${1#node})); }
reach=(-f "$cluster_file" --known-hosts "$state/known_hosts")
move() { kk "$1" move "${reach[@]}" --yes; }

# ship FIRST: the hosts are switched off, and switched on in another place, where node1 has this last number of its address.
# Their keys stay known under the addresses that the lab gave them.
ship() {
    local host
    for host in "${hosts[@]}"; do lab stop "$host" >/dev/null; done
    # A host may get the address that another one has had.
    for host in "${hosts[@]}"; do docker network disconnect "$lab_name" "$lab_name-$host"; done
    for host in "${hosts[@]}"; do
        sed -i "s/\\b$(address "$host" | sed 's/\./\\./g')\\b/to-$host/g" "$cluster_file"
    done
    first=$1
    for host in "${hosts[@]}"; do
        sed -i "s/\\bto-$host\\b/$(address "$host")/g" "$cluster_file"
        docker network connect --ip "$(address "$host")" "$lab_name" "$lab_name-$host"
        lab start "$host" >/dev/null
    done
    say "  the hosts are at $(address node1) and the next ones now"
}

# What people have made, and a pod that pulls from the registry.
settle_in() {
    kubectl create configmap before-the-move --from-literal place=office >/dev/null
    kubectl create deployment web --image nginx:1.22.1 --replicas 2 >/dev/null
    eventually 120 "two pods run" kubectl rollout status deployment/web --timeout 1s
}
all_there() {
    healthy
    [[ $(kubectl get configmap before-the-move -o 'jsonpath={.data.place}') == office ]] || fail "what was there before the move is lost"
    eventually 180 "the pods of before run" kubectl rollout status deployment/web --timeout 1s
    knows_addresses || fail "Kubernetes knows other addresses than the hosts have"
    on node4 crictl rmi docker.io/library/nginx:1.22.1 >/dev/null 2>&1 || :
    on node4 crictl pull docker.io/library/nginx:1.22.1 >/dev/null || fail "node4 cannot pull from the registry"
    ok "objects, pods and the registry are as before"
}
knows_addresses() {
    local host
    for host in "${nodes[@]}"; do
        [[ $(kubectl get node "$host" -o 'jsonpath={.status.addresses[?(@.type=="InternalIP")].address}') == "$(address "$host")" ]] || return 1
    done
}
nothing_to_do() {
    move "$1-again"
    says "$work/log/$1-again.log" "move: ${#hosts[@]} hosts, 0 changed, "
    create_cluster "$1-create"
    last_run 'create cluster' "${#hosts[@]}" nothing
    ok "neither a second move nor a create changes anything"
}
# move_killed NAME SECONDS: kk is killed so long after it began.
move_killed() {
    local pid
    "$KK" move "${reach[@]}" --yes >"$work/log/$1.log" 2>&1 </dev/null &
    pid=$!
    sleep "$2"
    if kill -KILL "$pid" 2>/dev/null; then ok "killed after $2 s"; else say "  it had ended within $2 s"; fi
    wait "$pid" 2>/dev/null || true
}

prepare
make_earlier_bundle

say "  one control plane"
few_hosts
fresh_lab
name_earlier "$cluster_file"
bundle=$earlier_bundle create_arguments
create_cluster moved-one
settle_in
ship 31
refused moved-one-create 5 "${create[@]}" --accept-new-host-keys
says "$work/log/moved-one-create.log" 'Kubernetes knows the host at .*\.11, but the cluster file has .*\.31 \[cluster\]' 'kk move'
refused moved-one-status 12 status "${reach[@]}" --accept-new-host-keys
says "$work/log/moved-one-status.log" 'hint: .*kk move'
ok "create and status name the command"
kk moved-one-dry move "${reach[@]}" --dry-run
refused moved-one-nobody 8 move "${reach[@]}"
seconds_of move moved-one
say "  move took $seconds s"
all_there
nothing_to_do moved-one
name_present "$cluster_file"
create_arguments
kk moved-one-upgrade upgrade "${reach[@]}" -a "$bundle" --yes
eventually 60 "both nodes are of $kubernetes" run_present "${nodes[@]}"
all_there
ok "an upgrade to a later patch goes on from there"
rm -f "$earlier_bundle"

say "  three control planes and monitoring"
control_planes=(node1 node2 node3) nodes=(node1 node2 node3 node4) hosts=("${nodes[@]}" node5) first=11
fresh_lab
printf '  monitoring: {enabled: true, size: 1Gi}\n' >>"$cluster_file"
create_cluster moved-three
settle_in
seconds_of write_keys
before=$(etcd_keys)
ship 31
seconds_of move moved-three
say "  move took $seconds s"
[[ $(etcd_keys) == "$before" ]] || fail "etcd holds other keys than before"
all_there
nothing_to_do moved-three

# Each host gets the address that the next one has had, and kk is killed on the way.
ship 32
for second in 12 25 45; do move_killed "moved-killed-$second" "$second"; done
seconds_of move moved-next
say "  move took $seconds s after three that were killed"
[[ $(etcd_keys) == "$before" ]] || fail "etcd holds other keys than before"
all_there
nothing_to_do moved-next
lab down >/dev/null
