#!/usr/bin/env bash
# The commands that change a platform, from bare hosts to bare hosts, each through a saved plan: saving it runs nothing, and --plan runs it.
# The cases addons and lifecycle do the same for addons and applications.
# shellcheck source=tests/e2e/lib/base.sh
source "$(dirname "${BASH_SOURCE[0]}")/../lib/base.sh"

reach=(-f "$cluster_file" --known-hosts "$state/known_hosts")
runs() { run_kk history -f "$cluster_file" --output json | wc -l; }

# approved asks|runs WORDS… [FLAG…]: without --yes and without a terminal, a command that asks ends with exit code 8.
approved() {
    local asks=$1 name=plans-$2${3:+-${3//[^a-z]/}} plan=$work/plan.json before started=$SECONDS
    shift
    before=$(runs)
    rm -f "$plan"
    kk "$name-saved" "$@" "${reach[@]}" --save-plan "$plan" --yes
    says "$work/log/$name-saved.log" "This plan is saved in $plan"
    [[ $asks != asks ]] || refused "$name-asked" 8 "$@" "${reach[@]}" --plan "$plan"
    same "the number of runs" "$before" "$(runs)"
    kk "$name" "$@" "${reach[@]}" --plan "$plan" --yes
    [[ $(runs) -gt $before ]] || fail "kk $* ran nothing"
    ok "$1 ${2:-} ($((SECONDS - started)) s)"
}

installation() {
    fresh_lab
    approved asks init os -a "$bundle"
    approved asks init registry -a "$bundle"
    approved asks create cluster -a "$bundle"
}

etcd() {
    kubectl create configmap before-snapshot >/dev/null
    approved runs etcd backup
    kubectl create configmap after-snapshot >/dev/null
    approved asks etcd restore "$(find "$site/etcd-backups" -name '*.db' | sort | tail -n 1)"
    kubectl get configmap before-snapshot >/dev/null
    is_absent configmap after-snapshot || fail "the snapshot was not restored"
    kubectl delete configmap before-snapshot >/dev/null
    kk plans-etcd-status etcd status "${reach[@]}"
}

registry() {
    approved runs registry backup --to /mnt/backup/registry
    approved asks registry restore --from /mnt/backup/registry
    on node5 rm -r /mnt/registry/docker/registry/v2/repositories/registry.k8s.io/pause
    approved runs registry repair -a "$bundle"
    kk plans-registry-check registry check "${reach[@]}"
}

certificates() {
    approved asks certs renew --only registry --all
    approved asks certs rotate-ca --only registry-ca
    kk plans-certs certs check-expiration "${reach[@]}"
}

unchanged_addresses() { approved asks move; }

removal() {
    approved asks delete node node4
    approved asks add nodes -a "$bundle"
    approved asks delete registry
    approved asks delete cluster
}

few_hosts
prepare
run_scenarios installation etcd registry certificates unchanged_addresses removal
