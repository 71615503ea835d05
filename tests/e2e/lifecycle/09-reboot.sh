#!/usr/bin/env bash
# All hosts lose power at the same time. Everything comes back without a command.
# shellcheck source=tests/e2e/lib/lifecycle.sh
source "$(dirname "${BASH_SOURCE[0]}")/../lib/lifecycle.sh"

for host in "${hosts[@]}"; do lab kill "$host"; done
# In parallel: a host has not finished booting until etcd has a quorum.
booting=()
for host in "${hosts[@]}"; do lab start "$host" & booting+=($!); done
for pid in "${booting[@]}"; do wait "$pid"; done
healthy
application_is_intact after-reboot
eventually 180 "Prometheus reaches every host and component" all_answer
eventually 120 "kk status finds no problem" all_well status-reboot
