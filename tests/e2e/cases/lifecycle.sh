#!/usr/bin/env bash
# The life of one cluster, in the order in which users live it: export, install with monitoring, rerun, deploy an application, migrate it,
# roll it back, upgrade by a minor from a delta, lose a control plane node, reboot, delete. KK_STAGES=a,b runs some stages on a kept lab.
# shellcheck source=tests/e2e/lib/base.sh
source "$(dirname "${BASH_SOURCE[0]}")/../lib/base.sh"

ran=0
for script in "$checkout"/tests/e2e/lifecycle/*.sh; do
    stage=$(basename "$script" .sh) started=$SECONDS
    stage=${stage#*-}
    if [[ ${KK_STAGES:-} && " ${KK_STAGES//,/ } " != *" $stage "* ]]; then
        skip "the stage $stage is not in KK_STAGES"
        continue
    fi
    say "-- $stage"
    "$script" || fail "the stage $stage, after $((SECONDS - started)) s"
    say "-- $stage: passed in $((SECONDS - started)) s"
    ran=$((ran + 1))
done
((ran > 0)) || fail "KK_STAGES names no stage of tests/e2e/lifecycle"
