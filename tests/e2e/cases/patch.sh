#!/usr/bin/env bash
# An upgrade to a later patch, with the CNI plugins and the registry in other versions. The only worker has no
# power, is left out, and is taken in by the same command.
# shellcheck source=tests/e2e/lib/base.sh
source "$(dirname "${BASH_SOURCE[0]}")/../lib/base.sh"
# shellcheck source=tests/e2e/lib/earlier.sh
source "$checkout/tests/e2e/lib/earlier.sh"

prepare
make_earlier_bundle
fresh_lab
name_earlier "$cluster_file"
kk patch-create create cluster -f "$cluster_file" -a "$earlier_bundle" --known-hosts "$state/known_hosts" --yes
upgrade=(upgrade -f "$cluster_file" --known-hosts "$state/known_hosts" -a "$bundle" --yes)
name_present "$cluster_file"

lab kill node4
refused patch-without 7 "${upgrade[@]}" --skip-failed-hosts
lab start node4 >/dev/null
says "$work/log/patch-without.log" 'node4 is left out' '^error: 1 host was left out; all others are done'
eventually 120 "the control planes are of $kubernetes" run_present node1 node2 node3
seconds_of kk patch-upgrade "${upgrade[@]}"
eventually 60 "the worker too, taken in within $seconds s" run_present "${nodes[@]}"
healthy
has_program node4 /opt/cni/bin/bridge cni "$cni_version" bridge
has_program node5 /usr/local/bin/registry registry "$registry_version" registry
kk patch-again "${upgrade[@]}"
says "$work/log/patch-again.log" 'upgrade: 5 hosts, 0 changed, '
ok "the same command once more changes nothing"
rm -f "$earlier_bundle"
