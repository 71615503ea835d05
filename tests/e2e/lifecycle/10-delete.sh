#!/usr/bin/env bash
# The cluster is deleted by a run that is killed and repeated, then the registry. Nothing is left on the hosts.
# shellcheck source=tests/e2e/lib/lifecycle.sh
source "$(dirname "${BASH_SOURCE[0]}")/../lib/lifecycle.sh"

delete=(delete cluster "${reach[@]}")
first=${control_planes[0]} last=${control_planes[-1]}
snapshots() { on "$last" find /var/backups/kube_etcd -name '*.db' | sort; }

kk delete-dry "${delete[@]}" --dry-run
says "$work/log/delete-dry.log" 'Plan for cluster quickstart' '/etc/kubernetes' '/usr/local/bin/etcd'
nodes_are_ready || fail "a dry run has changed the cluster"

on "$last" systemctl start etcd-backup.service
kept_snapshots=$(snapshots)
[[ $kept_snapshots ]] || fail "$last has no etcd snapshot"

# One host has containers that nothing manages any more, and another a failed snapshot.
on "$last" systemctl stop kubelet.service containerd.service
on "$first" sh -c 'mkdir -p -m 0700 /var/backups/kube_etcd && ! flock /var/backups/kube_etcd/.lock systemctl start etcd-backup.service 2>/dev/null'

"$KK" "${delete[@]}" --yes >"$work/log/delete-killed.log" 2>&1 </dev/null &
running=$!
eventually 120 "the deletion has stopped the kubelet of $first" not_on "$first" systemctl is-active --quiet kubelet.service
kill -KILL "$running"
{ wait "$running" || true; } 2>/dev/null
refused create-over-delete 5 create cluster "${reach[@]}" -a "$delta" --yes
says "$work/log/create-over-delete.log" 'a kk delete cluster was interrupted there' '^hint: .*kk delete cluster'

kk delete "${delete[@]}" --yes
[[ ! -e $kubeconfig ]] || fail "the kubeconfig of the deleted cluster is still there"
ask_registry "registry.k8s.io/kube-apiserver/manifests/$next" --output /dev/null || fail "delete cluster has removed the registry or its images"
[[ $(snapshots) == *"$kept_snapshots"* ]] || fail "delete cluster has removed etcd snapshots"
ok "the cluster is deleted; the registry and the etcd snapshots are kept"

kk delete-registry delete registry "${reach[@]}" --yes
not_on node5 pgrep -x registry || fail "the registry still runs"
on node5 test -d /mnt/registry/docker/registry/v2/repositories || fail "delete registry has removed the images"
ok "the registry is deleted; its images are kept"

delete_cluster delete-all
for host in "${hosts[@]}"; do bare "$host"; done
ok "after --all no process, mount, link, unit, rule or file of kk is left on ${hosts[*]}"
delete_cluster delete-again
says "$work/log/delete-again.log" "delete cluster: ${#hosts[@]} hosts, 0 changed"
kk delete-dry-again "${delete[@]}" --all --dry-run
says "$work/log/delete-dry-again.log" '; 0 of [0-9]+ parts would change'
