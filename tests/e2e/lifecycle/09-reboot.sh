#!/usr/bin/env bash
# All hosts lose power at the same time. Everything comes back without a command.
# shellcheck source=tests/e2e/lib/lifecycle.sh
source "$(dirname "${BASH_SOURCE[0]}")/../lib/lifecycle.sh"

for host in "${hosts[@]}"; do lab kill "$host"; done
for host in "${hosts[@]}"; do lab start "$host" >/dev/null; done
healthy
application_is_intact after-reboot
eventually 180 "Prometheus reaches every host and component" all_answer
eventually 120 "kk status finds no problem" all_well status-reboot
