#!/usr/bin/env bash
# Calico as the network plugin. The cluster file is the one that `kk create config` writes: the lab's kernel lacks what its default
# needs, and kk says which setting does without. With that one Calico carries pods, Services and policies, in a cluster of its own.
# shellcheck source=tests/e2e/lib/base.sh
source "$(dirname "${BASH_SOURCE[0]}")/../lib/base.sh"
# shellcheck source=tests/e2e/lib/calico.sh
source "$checkout/tests/e2e/lib/calico.sh"

# The sample with the lab's hosts in the place of its own, and nothing else changed. Settings that hosts made of containers need are
# kept for later.
write_sample() {
    sed -n '/^    kubeletConfiguration:/,/^  network:/ { /^  network:/!p }' "$cluster_file" >"$work/container-settings.yaml"
    kk calico-config create config --name quickstart -f "$work/config-sample.yaml" --overwrite
    (
        umask 077
        awk -v hosts="$state/hosts.yaml" '
            /^  hosts:/ { print; while ((getline line < hosts) > 0) print "    " line; skip = 1; next }
            /^  [^ ]/ { skip = 0 }
            !skip { print }' "$work/config-sample.yaml" >"$cluster_file"
    )
}
everything() { local host; for host in "${hosts[@]}"; do everything_of "$host" | sed "s/^/$host /"; done; }

prepare
export_calico
fresh_lab
write_sample
create=(create cluster -f "$cluster_file" -a "$calico_bundle" --known-hosts "$state/known_hosts" --yes)
everything >"$work/untouched"
refused calico-default 5 "${create[@]}"
says "$work/log/calico-default.log" 'has no ipip, and Calico uses it unless' 'set network.calico.ipipMode to Never and network.calico.vxlanMode to Always'
diff "$work/untouched" <(everything) >&2 || fail "a create that is refused has changed hosts"
ok "the default needs what the kernel lacks: told before a host is changed, with the setting that does without"

sed -i "s/^    plugin: calico\$/&\n    calico: {ipipMode: Never, vxlanMode: Always}/; /^  kubernetes:\$/r $work/container-settings.yaml" "$cluster_file"
seconds_of create_cluster calico-create
say "  create took $seconds s"
healthy
create_cluster calico-again
last_run 'create cluster' 5 nothing
ok "a second create changes nothing"
run_web 1
eventually 60 "pods of all nodes reach each other and the Service" all_reach_all
policies_hold

sed -i 's/vxlanMode: Always/&, typha: {enabled: true}/' "$cluster_file"
create_cluster calico-typha
eventually 120 "Typha runs" kubectl -n kube-system rollout status deployment/calico-typha --timeout 1s
eventually 120 "each node has turned to it" kubectl -n kube-system rollout status daemonset/calico-node --timeout 1s
eventually 60 "pods still reach each other and the Service" all_reach_all

sed -i 's/vxlanMode: Always/vxlanMode: CrossSubnet/' "$cluster_file"
refused calico-fixed 5 "${create[@]}"
says "$work/log/calico-fixed.log" 'vxlanMode' 'default-ipv4-ippool'
ok "a setting that Calico keeps is refused, with the way to change it"
sed -i 's/vxlanMode: CrossSubnet/vxlanMode: Always/' "$cluster_file"
delete_cluster calico-delete
for host in "${hosts[@]}"; do bare "$host"; done
ok "nothing is left on the hosts"
lab down >/dev/null
