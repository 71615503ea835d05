#!/usr/bin/env bash
# The connected side: a platform bundle, a delta to the next minor, and two releases of an application.
# shellcheck source=tests/e2e/lib/lifecycle.sh
source "$(dirname "${BASH_SOURCE[0]}")/../lib/lifecycle.sh"

rm -rf "$kept"
mkdir -p "$kept"
connected_world --kubernetes "$next" --product --no-logging

manifest_addons=monitoring
write_manifest "$kubernetes"
write_manifest "$next"
export_bundle export-first "$work/manifest-$kubernetes.yaml" "$bundle"
export_bundle export-delta "$work/manifest-$next.yaml" "$delta" --base "$bundle"
first_size=$(stat -c %s "$bundle") delta_size=$(stat -c %s "$delta")
((delta_size * 3 < first_size * 2)) || fail "the delta has $delta_size bytes, and the first bundle $first_size"
ok "the bundle has $((first_size >> 20)) MiB, and the delta to $next $((delta_size >> 20)) MiB"

# With two replicas, its PodDisruptionBudget would block the drain of the only worker: see docs/guide/upgrade.md.
one_replica='s/copies: 2/copies: 1/'
pack old "$old" 1 "$one_replica"
pack new "$new" 2 "$one_replica" --base "$work/old.tar.gz"
kk verify artifact verify -a "$bundle"
kk verify-delta artifact verify -a "$delta"
