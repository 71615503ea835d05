#!/usr/bin/env bash
# The first control plane node is lost permanently. The cluster keeps working, and kk removes the node without reaching it.
# A second application has its database there. Its upgrade fails twice first, and it is restored from the backup host afterwards.
# shellcheck source=tests/e2e/lib/lifecycle.sh
source "$(dirname "${BASH_SOURCE[0]}")/../lib/lifecycle.sh"
# shellcheck source=tests/e2e/lib/notes.sh
source "$checkout/tests/e2e/lib/notes.sh"

lost=node1
if [[ $(docker inspect --format '{{.State.Running}}' "$lab_name-$lost") == true ]]; then
    connected_world --product
    kubectl taint node "$lost" node-role.kubernetes.io/control-plane- >/dev/null
    kubectl cordon node4 >/dev/null
    second_attempt_has_its_own_backup
    ok "two failed migrations have lost no row"
    # The first version has no backup command.
    notes 1 1
    deploy_notes 1
    kubectl uncordon node4 >/dev/null
    back_up_to node5
    rm "$work"/notes-*.tar
    lab kill "$lost"
fi
eventually 60 "the API answers without $lost" kubectl get --raw /readyz
eventually 60 "the application accepts a row" add_unique_row "without-$lost"
rows >"$kept/rows"
refused status-lost 12 status "${reach[@]}"
says "$work/log/status-lost.log" "$lost"

kk delete-node delete node "$lost" --gone "${reach[@]}" --yes
mv "$(without "$lost")" "$cluster_file"
chmod 600 "$cluster_file"
hosts_that_stand
eventually 120 "the store's pod is no longer ready" not_ready db
restore_after_node_loss
is_at 1 110 v1
remove_notes
sed -i '/^  backups:/d' "$cluster_file"
# As docs/guide/monitoring.md says: a Prometheus whose volume was on that node starts elsewhere with an empty one.
claims=$(kubectl -n monitoring get persistentvolumeclaims -o json |
    jq -r --arg node "$lost" '.items[].metadata | select(.annotations["volume.kubernetes.io/selected-node"] == $node) | .name')
for claim in $claims; do kubectl -n monitoring delete --wait=false "persistentvolumeclaim/$claim" "pod/${claim#data-}"; done
# Monitoring scrapes the hosts of the cluster file as it was last applied.
kk apply-without-node apply "${reach[@]}" -a "$delta" --yes
healthy
not_on node4 grep "server $lost" /etc/kubekey/haproxy/haproxy.cfg || fail "the load balancer still has $lost"
ok "$lost is no longer a node, an etcd member or a backend"
