#!/usr/bin/env bash
# Scripts of the cluster file, before and after the installation. kk is killed while each of them runs on the hosts, and run again: each
# has run once on every host.
# shellcheck source=tests/e2e/lib/base.sh
source "$(dirname "${BASH_SOURCE[0]}")/../lib/base.sh"

made=$work/scripts-cluster.yaml

runs_on_hosts() { on node1 test -e "/srv/$1-began"; }
# ran_once NAME HOST…
ran_once() {
    local name=$1 host
    for host in "${@:2}"; do
        [[ $(on "$host" cat "/srv/$name") == ran ]] || fail "$name ran $(on "$host" sh -c "wc -l </srv/$name") times on $host"
    done
}

prepare
need_cluster
cp "$cluster_file" "$made"
trap 'cp "$made" "$cluster_file"' EXIT
for host in "${hosts[@]}"; do on "$host" sh -c 'rm -f /srv/before* /srv/after*'; done
{
    echo '  system:'
    for phase in preInstall:before postInstall:after; do
        name=${phase#*:}
        printf '    %s: [{name: %s, bash: "touch /srv/%s-began; sleep 8; echo ran >>/srv/%s"}]\n' "${phase%:*}" "$name" "$name" "$name"
    done
} >>"$cluster_file"
for name in before after; do
    "$KK" "${create[@]}" >"$work/log/scripts-killed-$name.log" 2>&1 </dev/null &
    running=$!
    eventually 120 "the script $name runs" runs_on_hosts "$name"
    kill -KILL "$running"
    wait "$running" 2>/dev/null || :
done
create_cluster scripts-again
ran_once before "${hosts[@]}"
ran_once after "${hosts[@]}"
ok "each script has run once on each host, by a run that was killed"
create_cluster scripts-last
last_run 'create cluster' 5 nothing
ok "they do not run again"
