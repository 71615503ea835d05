#!/usr/bin/env bash
# One minor further, of three control planes and two workers, under a client that calls a Service all the while. kk is
# killed on the way, and what is in the way is refused before anything is touched.
# shellcheck source=tests/e2e/lib/base.sh
source "$(dirname "${BASH_SOURCE[0]}")/../lib/base.sh"

# shellcheck source=tests/e2e/lib/release.sh
source "$checkout/tests/e2e/lib/release.sh"
# shellcheck source=tests/e2e/lib/client.sh
source "$checkout/tests/e2e/lib/client.sh"

two_workers() {
    if [[ -e $kubeconfig ]] && grep -q '^    worker: \[node4, node5\]$' "$cluster_file" && all_run "$kubernetes"; then return; fi
    fresh_lab
    let_registry_work
    create_cluster upgrade-before
    healthy
}

# upgrade_killed SECONDS: kk is killed so long after it began to work on hosts.
upgrade_killed() {
    local log=$work/log/upgrade-killed-$1.log pid waited=0
    : >"$log"
    "$KK" "${upgrade[@]}" >"$log" 2>&1 </dev/null &
    pid=$!
    until grep -q "Upgrade the control plane\|Upgrade etcd" "$log" || [[ ! -d /proc/$pid ]] || ((waited++ > 600)); do sleep 1; done
    sleep "$1"
    if kill -KILL "$pid" 2>/dev/null; then ok "killed $1 s into the hop"; else say "  it had ended within $1 s"; fi
    wait "$pid" 2>/dev/null || true
}

prepare
make_upgrade_bundle
two_workers
seconds_of write_keys
say "  10000 keys took $seconds s"
before=$(etcd_keys)
shop

say "  what is refused"
# The file still names the release that runs, which the bundle does not hold.
refused upgrade-same 4 "${upgrade[@]}"
name_next_release
refused upgrade-create 5 create cluster "${reach[@]}" -a "$upgrade_bundle" --yes
says "$work/log/upgrade-create.log" "node1 runs $kubernetes" 'for a newer release use kk upgrade'
kubectl -n shop patch poddisruptionbudget web --type merge -p '{"spec":{"minAvailable":3}}' >/dev/null
sleep 2
refused upgrade-budget 5 "${upgrade[@]}"
says "$work/log/upgrade-budget.log" 'PodDisruptionBudget shop/web allows no eviction: 3 of its 3 pods are healthy'
kubectl -n shop patch poddisruptionbudget web --type merge -p '{"spec":{"minAvailable":2}}' >/dev/null
on node3 systemctl stop etcd
refused upgrade-etcd 5 "${upgrade[@]}"
on node3 systemctl start etcd
says "$work/log/upgrade-etcd.log" 'etcd: node3: '
eventually 60 "etcd has its three members" etcd_is_healthy
kk upgrade-dry "${upgrade[@]}" --dry-run
says "$work/log/upgrade-dry.log" "To $next, without disruption" 'Upgrade the control plane to'
all_run "$kubernetes" || fail "what was refused has changed something"
ok "what stands in the way is told, and nothing is changed"

begin_watching
sleep 5
for second in 20 60; do upgrade_killed "$second"; done
seconds_of kk upgrade "${upgrade[@]}"
say "  the upgrade took $seconds s after two that were killed"
sleep 5
end_watching

eventually 60 "all five nodes run $next and take pods" all_run "$next"
healthy
[[ $(etcd_keys) == "$before" ]] || fail "etcd holds other keys than before"
ok "all 10000 keys are as they were"
judge_calls 300
for name in kube-apiserver kube-controller-manager kube-scheduler kube-proxy; do
    [[ $(kubectl -n kube-system get pods -o jsonpath='{.items[*].spec.containers[0].image}' | tr ' ' '\n' | grep "/$name:" | sort -u) == *":$next" ]] ||
        fail "not every $name is of $next"
done
ls "$site"/etcd-backups/*.db >/dev/null || fail "no snapshot was fetched"
seconds_of kk upgrade-again "${upgrade[@]}"
says "$work/log/upgrade-again.log" 'upgrade: 5 hosts, 0 changed, '
ok "the same command once more changes nothing ($seconds s)"
kk upgrade-rerun create cluster "${reach[@]}" -a "$upgrade_bundle" --yes
last_run 'create cluster' 5 nothing
ok "a create with the new bundle changes nothing"
