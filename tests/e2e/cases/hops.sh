#!/usr/bin/env bash
# Three minors further with one command and one bundle, from Kubernetes 1.31 and an etcd 3.5 of which 3.6 is not safe: etcd
# goes through a later 3.5 first. kk is killed on that way. What the bundle lacks for it is told before anything is touched.
# shellcheck source=tests/e2e/lib/base.sh
source "$(dirname "${BASH_SOURCE[0]}")/../lib/base.sh"

# shellcheck source=tests/e2e/lib/release.sh
source "$checkout/tests/e2e/lib/release.sh"

kubernetes=v1.31.4
# What kk goes through, and what the connected world has in its place.
newest=(v1.32.13 v1.33.13)
between=(v1.32.3 v1.33.4)
old_etcd=3.5.24 etcd_between=3.5.33 new_etcd=3.6.15

# export_for NAME MANIFEST BUNDLE
export_for() {
    local n
    for n in 0 1; do sed -i "s/${newest[n]//./\\.}\$/${between[n]}/" "$2"; done
    rm -f "$3"
    export_bundle "$@"
}
# name_etcd MANIFEST VERSION [MORE]: unlike all else, etcd is compiled for this case, in the versions that it is about.
name_etcd() { sed -i -E "s/^(    etcd: \{version: )v[0-9.]+(.*)\}/\1v$2${3:-}}/" "$1"; }

make_bundles() {
    local release version arguments=()
    for release in "$kubernetes" "${between[@]}" "$next"; do arguments+=(--kubernetes "$release"); done
    for version in "$old_etcd" "$etcd_between" "$new_etcd"; do arguments+=(--etcd "v$version"); done
    "$checkout/scripts/upstream" build "${arguments[@]}" 2> >(grep -v complete >&2)
    "$checkout/scripts/upstream" up >/dev/null

    rm -f "$work"/manifest-hops*.yaml
    kk hops-old create manifest --network flannel --with-kubernetes "$kubernetes" --with-registry -f "$work/manifest-hops-old.yaml"
    says "$work/manifest-hops-old.yaml" "etcd: {version: v$etcd_between}"
    name_published "$kubernetes" "$work/manifest-hops-old.yaml"
    name_etcd "$work/manifest-hops-old.yaml" "$old_etcd"
    export_for hops-old-export "$work/manifest-hops-old.yaml" "$bundle"

    kk hops-plan upgrade plan --network flannel --from "$kubernetes" --to "$next" --with-registry -m "$work/manifest-hops.yaml"
    says "$work/log/hops-plan.log" "^1\\. ${newest[0]}\$" "^2\\. ${newest[1]}\$" "^3\\. $next\$"
    says "$work/manifest-hops.yaml" "etcd: {version: v$new_etcd, via: \\[v$etcd_between\\]}"
    name_published "$next" "$work/manifest-hops.yaml"
    name_etcd "$work/manifest-hops.yaml" "$new_etcd" ", via: [v$etcd_between]"
    export_for hops-export "$work/manifest-hops.yaml" "$upgrade_bundle"
}

# etcd_is VERSION: every member is of it.
etcd_is() {
    [[ $(on node1 etcdctl --endpoints https://127.0.0.1:2379 --cacert /etc/ssl/etcd/ssl/ca.pem --cert /etc/ssl/etcd/ssl/member.pem \
        --key /etc/ssl/etcd/ssl/member-key.pem endpoint status --cluster -w json | jq -r '[.[].Status.version] | unique | join(" ")') == "$1" ]]
}

KK_BUNDLE=$work/hops-old.tar.gz
upgrade_bundle=$work/hops.tar.gz
upgrade=(upgrade "${reach[@]}" -a "$upgrade_bundle" --yes)
prepare
make_bundles
fresh_lab
let_registry_work
create_cluster hops-before
healthy
etcd_is "$old_etcd" || fail "etcd is not of $old_etcd"
write_keys
before=$(etcd_keys)
name_next_release

say "  what is refused"
sed "s/, via: .*}/}/" "$work/manifest-hops.yaml" >"$work/manifest-hops-short.yaml"
export_for hops-short-export "$work/manifest-hops-short.yaml" "$work/hops-short.tar.gz"
refused hops-short 5 upgrade "${reach[@]}" -a "$work/hops-short.tar.gz" --yes
says "$work/log/hops-short.log" "etcd $old_etcd runs, and $new_etcd is safe only from $etcd_between on" 'spec.components.etcd.via'
rm -f "$work/hops-short.tar.gz"
if ! all_run "$kubernetes" || ! etcd_is "$old_etcd"; then fail "what was refused has changed something"; fi
ok "a bundle without the etcd that lies between is refused"

say "  the way"
kk hops-dry "${upgrade[@]}" --dry-run
says "$work/log/hops-dry.log" "To ${between[0]}, without disruption" "Upgrade etcd to v$etcd_between, an intermediate release" \
    "Then the same for ${between[1]}" "Then the same for $next"
log=$work/log/hops-killed.log
"$KK" "${upgrade[@]}" >"$log" 2>&1 </dev/null &
killed=$!
until grep -q "Upgrade etcd to v$etcd_between" "$log" || [[ ! -d /proc/$killed ]]; do sleep 0.2; done
sleep 4
kill -KILL "$killed" || fail "it had ended: $log"
wait "$killed" 2>/dev/null || true
ok "killed while etcd was on its way"
KK_LIMIT=3600 seconds_of kk hops "${upgrade[@]}"
say "  three hops took $seconds s"
eventually 60 "all five nodes run $next and take pods" all_run "$next"
healthy
etcd_is "$new_etcd" || fail "not every member of etcd is of $new_etcd"
[[ $(etcd_keys) == "$before" ]] || fail "etcd holds other keys than before"
ok "etcd went over $etcd_between to $new_etcd, and all 10000 keys are as they were"
for hop in "${between[@]}" "$next"; do
    says "$work/log/hops.log" "The etcd snapshot from before $hop is in"
done
kk hops-again "${upgrade[@]}"
says "$work/log/hops-again.log" 'upgrade: 5 hosts, 0 changed, '
ok "the same command once more changes nothing"
