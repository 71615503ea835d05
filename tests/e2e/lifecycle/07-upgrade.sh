#!/usr/bin/env bash
# Kubernetes is upgraded by one minor from a delta. Only the store of the site has what the delta leaves out.
# shellcheck source=tests/e2e/lib/lifecycle.sh
source "$(dirname "${BASH_SOURCE[0]}")/../lib/lifecycle.sh"

upgrade=(upgrade "${reach[@]}" -a "$delta" --yes)
images_of() { kubectl -n kube-system get pods -o jsonpath='{.items[*].spec.containers[0].image}' | tr ' ' '\n' | grep "/$1:" | sed 's/.*://' | sort -u; }

sed -i "s/^    version: $kubernetes\$/    version: $next/" "$cluster_file"
kk import-first artifact import -f "$cluster_file" -a "$bundle"
kk import-delta artifact import -f "$cluster_file" -a "$delta"
kk upgrade "${upgrade[@]}"

eventually 60 "all nodes run $next and are schedulable" all_run "$next"
healthy
for name in kube-apiserver kube-controller-manager kube-scheduler kube-proxy; do same "the version of $name" "$next" "$(images_of $name)"; done
ls "$site"/etcd-backups/*.db >/dev/null || fail "no etcd snapshot was fetched"
application_is_intact after-upgrade

# A receipt names the complete bundle, as the import does, and not the delta.
kk receipt receipt -f "$cluster_file"
says "$work/log/receipt.log" '^upgraded ' "$(grep '^digest ' "$work/log/import-delta.log" | cut -d' ' -f2)"
