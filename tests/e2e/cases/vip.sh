#!/usr/bin/env bash
# A virtual address before the API servers, by keepalived and then by kube-vip: whoever has it loses its power, five times, under a client
# that asks ten times a second. Then control planes leave and come, the balancer changes, and nothing of it is left. Makes a cluster of its
# own, and writes its table of docs/reliability.md. KK_VIP names one of the two.
# shellcheck source=tests/e2e/lib/base.sh
source "$(dirname "${BASH_SOURCE[0]}")/../lib/base.sh"

address=${KK_LAB_SUBNET%.*}.100
read -ra balancers <<<"${KK_VIP:-keepalived kube-vip}"
balancer=${balancers[0]}
answers=$work/log/vip-answers
table=$work/log/vip.table
reach=(-f "$cluster_file" --known-hosts "$state/known_hosts" --yes)

# endpoint_is LINE…: the lab's cluster file with these lines as its endpoint.
endpoint_is() {
    sed -i '/^  controlPlaneEndpoint:/,/^  [a-z]/ { /^    /d }' "$cluster_file"
    local line
    for line; do sed -i "s/^  controlPlaneEndpoint:\$/&\\n    $line/" "$cluster_file"; done
}
# address_by BALANCER [ADDRESS]
address_by() { endpoint_is "internalLoadbalancer: $1" 'domain: lb.kubesphere.local' "address: ${2:-$address}" 'port: 6443'; }

has_address() { on "$1" ip -o -4 address show to "$address/32" | grep -q .; }
# Who has the address; fails while nobody has it, or two have it.
holder() {
    local host found=()
    for host in "${control_planes[@]}"; do
        if [[ $(docker inspect --format '{{.State.Running}}' "$lab_name-$host") == true ]] && has_address "$host"; then found+=("$host"); fi
    done
    [[ ${#found[@]} -eq 1 ]] && printf '%s\n' "${found[0]}"
}
one_has_it() { holder >/dev/null; }
nobody_has_it() { ! has_address node1 && ! has_address node2 && ! has_address node3; }
is_ready() { kubectl get node "$1" --no-headers | grep -qw Ready; }

# Ten times a second, by the address.
ask() {
    while :; do
        if curl -s --cacert "$site/pki/kubernetes-ca.crt" --max-time 0.5 -o /dev/null "https://$address:6443/readyz"; then date +%s.%N; fi
        sleep 0.1
    done >"$answers"
}
end_asking() { kill "$asking" 2>/dev/null || true; wait "$asking" 2>/dev/null || true; }

# answers_since LINE: after this line of the answers there are thirty more.
answers_since() { (($(wc -l <"$answers") >= $1 + 30)); }

# Five times; a row has how long the address was away.
lose_holders() {
    local round host known gap row="| $balancer |"
    ask &
    asking=$!
    trap end_asking EXIT
    for round in 1 2 3 4 5; do
        eventually 30 "one control plane has the address" one_has_it
        host=$(holder)
        sleep 2
        known=$(wc -l <"$answers")
        lab kill "$host"
        eventually 60 "the API answers by the address again" answers_since "$(wc -l <"$answers")"
        gap=$(tail -n "+$((known > 5 ? known - 5 : 1))" "$answers" |
            awk 'NR > 1 && $1 - last > worst { worst = $1 - last } { last = $1 } END { printf "%.1f", worst }')
        say "  round $round: without $host the address was away for $gap s"
        row+=" $gap s |"
        lab start "$host"
        eventually 180 "$host is Ready again" is_ready "$host"
    done
    end_asking
    trap - EXIT
    echo "$row" >>"$table"
}

# The process alone ends, and then the API server of the host.
lose_services() {
    local host
    eventually 30 "one control plane has the address" one_has_it
    host=$(holder)
    on "$host" pkill -KILL -x "$balancer"
    eventually 30 "after $balancer was killed, one control plane has the address" one_has_it
    host=$(holder)
    on "$host" sh -c 'mv /etc/kubernetes/manifests/kube-apiserver.yaml /etc/kubernetes/'
    gave_way() { local now; now=$(holder) && [[ $now != "$host" ]]; }
    eventually 60 "without its API server, $host gives the address away" gave_way
    on "$host" sh -c 'mv /etc/kubernetes/kube-apiserver.yaml /etc/kubernetes/manifests/'
    healthy
}

leave_and_return() {
    local host other
    host=$(holder)
    kk vip-leaves delete node "$host" "${reach[@]}"
    if has_address "$host"; then fail "$host left and has the address still"; fi
    eventually 30 "one of the others has the address" one_has_it
    for other in "${control_planes[@]}"; do
        # Those of kube-vip find each other by the API.
        [[ $other == "$host" || $balancer == kube-vip ]] || ! on "$other" grep -q "$(address "$host")" /etc/kubekey/keepalived/keepalived.conf ||
            fail "$other still tells $host"
    done
    kk vip-joins add nodes "${reach[@]}" -a "$bundle"
    healthy
    create_cluster vip-back
    last_run 'create cluster' 5 nothing
    ok "$host left and came back, and the others know"
}

prepare
connected_world --vip
bundle=$work/vip.tar.gz
bundle_of "$kubernetes" "$bundle" "docker.io/osixia/keepalived:$keepalived_version" "ghcr.io/kube-vip/kube-vip:$kube_vip_version"
create_arguments
fresh_lab
address_by "$balancer" "$(address node2)"
refused vip-taken 3 "${create[@]}"
says "$work/log/vip-taken.log" "is the address of node2 already"
address_by "$balancer" "${KK_LAB_SUBNET%.*}.1"
refused vip-neighbour 5 "${create[@]}"
says "$work/log/vip-neighbour.log" 'is in use by another machine \(([0-9a-f]{2}:){5}[0-9a-f]{2}\) \[endpoint\]'
ok "an address that somebody has is refused before any host is changed"

address_by "$balancer"
seconds_of create_cluster vip-create
say "  create took $seconds s"
healthy
grep -q "server: https://$address:6443" "$kubeconfig" || fail "the kubeconfig does not lead to the virtual address"
on node4 grep -qE "^$address lb\\.kubesphere\\.local" /etc/hosts || fail "node4 does not know the virtual address"
create_cluster vip-again
last_run 'create cluster' 5 nothing
ok "a second create changes nothing"

printf '%s\n' '| the address is held by | 1st loss | 2nd | 3rd | 4th | 5th |' '|---|---|---|---|---|---|' >"$table"
for balancer in "${balancers[@]}"; do
    if [[ $balancer != "${balancers[0]}" ]]; then
        address_by "$balancer"
        create_cluster "vip-$balancer"
        eventually 30 "with $balancer in its place, one control plane has the address" one_has_it
        healthy
    fi
    lose_holders
    lose_services
done

endpoint_is 'internalLoadbalancer: haproxy' 'domain: lb.kubesphere.local' 'port: 6443'
create_cluster vip-haproxy
eventually 30 "with HAProxy nobody has the address" nobody_has_it
healthy
balancer=${balancers[0]}
address_by "$balancer"
create_cluster vip-first
eventually 30 "and with $balancer one has it again" one_has_it
not_on node4 test -e /etc/kubernetes/manifests/haproxy.yaml || fail "node4 still has an HAProxy"
healthy
leave_and_return

delete_cluster vip-delete
for host in "${hosts[@]}"; do bare "$host"; done
nobody_has_it || fail "the address is left on a host"
ok "nothing is left, the address neither"
cat "$table"
lab down >/dev/null
rm -f "$bundle"
