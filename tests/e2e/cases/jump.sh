#!/usr/bin/env bash
# Hosts, the registry's among them, can only be reached through another one: an installation, its images and a look at its
# state go that way.
# shellcheck source=tests/e2e/lib/base.sh
source "$(dirname "${BASH_SOURCE[0]}")/../lib/base.sh"

prepare
fresh_lab
hide_behind_node1

seconds_of create_cluster jump-create
say "  create took $seconds s"
healthy
create_cluster jump-again
last_run 'create cluster' 5 nothing
all_well jump-status
[[ $(jq '[.concerns[] | select(.name == "registry") | .lines[]] | length' "$work/log/jump-status.json") -ge 1 ]] || fail "nobody looked at the registry"
ok "a rerun changes nothing, and status finds all well"

on node1 systemctl stop ssh
refused jump-gone 7 create cluster -f "$cluster_file" -a "$bundle" --known-hosts "$state/known_hosts" --yes
says "$work/log/jump-gone.log" '5 of 5 hosts cannot be reached' 'node4: through node1'
on node1 systemctl start ssh
ok "where the jump host is silent, each host says through whom it was to be reached"
