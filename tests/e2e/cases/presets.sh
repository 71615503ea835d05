#!/usr/bin/env bash
# Addons that kk knows by name, besides monitoring and logging: what each is for works. Needs a cluster; makes a bundle of its own.
# shellcheck source=tests/e2e/lib/base.sh
source "$(dirname "${BASH_SOURCE[0]}")/../lib/base.sh"

made=$work/cluster-before-presets.yaml
presets_bundle=$work/presets.tar.gz

all_have_usage() { [[ $(kubectl top nodes --no-headers | wc -l) -eq ${#nodes[@]} ]]; }
# condition TYPE STATUS: every node has it.
condition() {
    [[ $(kubectl get nodes -o jsonpath="{.items[*].status.conditions[?(@.type==\"$1\")].status}" | wc -w) -eq ${#nodes[@]} ]] &&
        [[ $(kubectl get nodes -o jsonpath="{.items[*].status.conditions[?(@.type==\"$1\")].status}" | tr ' ' '\n' | sort -u) == "$2" ]]
}

prepare
connected_world --addons
connected_world
sed -i 's/^  addons: .*/  addons: [metrics-server, node-problem-detector, multus]/' "$manifest"
rm -f "$presets_bundle"
export_bundle presets-export "$manifest" "$presets_bundle"
need_cluster
cp "$cluster_file" "$made"
trap 'cp "$made" "$cluster_file"' EXIT
bundle=$presets_bundle
create_arguments
printf '  addons: [{name: metrics-server}, {name: node-problem-detector}]\n' >>"$cluster_file"
seconds_of create_cluster presets-create
ok "metrics-server and node-problem-detector are installed in $seconds s"
create_cluster presets-again
last_run 'create cluster' 5 nothing
eventually 120 "kubectl top knows every node" all_have_usage
eventually 60 "every node says that its file systems can be written to" condition ReadonlyFilesystem False
# The nodes of the lab have the kernel of this machine.
echo "kk: a test says: Remounting filesystem read-only" >/dev/kmsg
eventually 60 "they tell when the kernel says something else" condition ReadonlyFilesystem True
for addon in metrics-server node-problem-detector; do
    kk "presets-remove-$addon" addon remove "$addon" -f "$cluster_file" --known-hosts "$state/known_hosts" --yes
done
