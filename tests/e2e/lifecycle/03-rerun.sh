#!/usr/bin/env bash
# The same command again changes nothing.
# shellcheck source=tests/e2e/lib/lifecycle.sh
source "$(dirname "${BASH_SOURCE[0]}")/../lib/lifecycle.sh"

settings() { local host; for host in "${hosts[@]}"; do settings_of "$host" || return 1; done; }

before=$(settings)
create_cluster rerun
says "$work/log/rerun.log" "create cluster: ${#hosts[@]} hosts, 0 changed, "
after=$(settings)
same "the state of the hosts" "$before" "$after"
ok "0 changed, and the files and services of the hosts are the same"
all_well status
ok "kk status finds no problem"
