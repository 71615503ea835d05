#!/usr/bin/env bash
# A product with a PostgreSQL is delivered, upgraded with its real migration under a client, broken, killed and rolled back. After each, its
# schema, its rows and its images are held against what they were. The way back without bundles is recorded on the network. KK_APP_KILLS is the
# number of kills. Makes a cluster of its own on two hosts.
# shellcheck source=tests/e2e/lib/base.sh
source "$(dirname "${BASH_SOURCE[0]}")/../lib/base.sh"
# shellcheck source=tests/e2e/lib/product.sh
source "$checkout/tests/e2e/lib/product.sh"

few_hosts
# Helm 4 takes over the releases of Helm 3.
old_helm=$helm_3_version
seed=${KK_SEED:-$(date +%s)}
kills=${KK_APP_KILLS:-3}

# A digest of the product's schema, rows and images.
digest() { { schema && rows && images; } | sha256sum | cut -d' ' -f1; }
is_digest() { local now; now=$(digest) && [[ $now == "$1" ]]; }
digest_stays() { local one; one=$(digest) && sleep 8 && is_digest "$one"; }
no_pods() { prints_nothing kubectl --namespace reader get pods --output name; }

traced_rollback() {
    timeout 600 strace -f -qq --seccomp-bpf -e trace=connect -e signal=none -o "$work/rollback.trace" \
        "$KK" app rollback reader "${reach[@]}" --yes >"$work/log/application-rollback.log" 2>&1 </dev/null ||
        { tail -n 40 "$work/log/application-rollback.log" >&2; fail "it does not go back without its bundles"; }
}

prepare
connected_world --product
pack old "$old" 1
pack new "$new" 2 '' --base "$work/old.tar.gz"
# Its page answers nobody without a password, and so never the kubelet.
pack broken "$new" 3 's#ready: /healthcheck#ready: /v1/me#; s/^  migrate:/  within: 45s\n&/'
say "bundles: $(du -h "$work/old.tar.gz" | cut -f1), then $(du -h "$work/new.tar.gz" | cut -f1) for the next version"

# Packets for outside are seen only where hosts have a way to send them.
KK_LAB_GATEWAY=1 need_lab
grep -q 'name: local-path' "$cluster_file" || printf '  addons:\n    - name: local-path\n' >>"$cluster_file"
need_cluster
trap 'kill "${client:-}" 2>/dev/null || true' EXIT

# Of an earlier run.
if kubectl get namespace reader >/dev/null 2>&1; then kk application-former app remove reader "${reach[@]}" --data --yes; fi
kk application-config app config -a "$work/old.tar.gz" -f "$cluster_file" --yes
seconds_of deploy application-first old
say "  first installation: $seconds s"
version_is "$old" || fail "it does not run"
deploy application-again old
says "$work/log/application-again.log" 'app deploy: .* 0 changed'
ok "$old runs, and a second run changes nothing"
add_first_rows
old_schema=$(schema)
migrate_under_client

# At night: the bundles are gone.
mkdir -p "$work/away" && mv "$work"/{old,new}.tar.gz "$work/away"
lab capture start
seconds_of traced_rollback
lab capture stop
mv "$work"/away/*.tar.gz "$work"
lab capture report >"$work/log/application-capture.log" || { cat "$work/log/application-capture.log" >&2; fail "packets were for outside the lab"; }
[[ $(awk -F: '/^between the lab/ { print $2 + 0 }' "$work/log/application-capture.log") -gt 100 ]] || fail "hardly anything was captured"
strangers=$(grep -oE 'inet_addr\("[^"]*"\)|inet_pton\(AF_INET6, "[^"]*"' "$work/rollback.trace" | grep -vF "\"${KK_LAB_SUBNET%.*}." | sort -u || true)
[[ ! $strangers ]] || fail "kk connected to others than the site's hosts: $strangers"
version_is "$old" || fail "the old version does not run again"
same "the schema" "$old_schema" "$(schema)"
for n in $(seq 20); do grep -qF "|row-$n" <<<"$(rows)" || fail "row-$n is lost"; done
ok "without a bundle it went back in $seconds s, with its schema and its rows; nothing left the lab, and kk spoke to its hosts alone"

before=$(rows)
refused application-broken 7 app deploy -a "$work/broken.tar.gz" "${reach[@]}" --yes
says "$work/log/application-broken.log" 'reader is at .* again' 'pod web-.* is not ready'
version_is "$old" || fail "the old version does not run after a failure"
same "the schema" "$old_schema" "$(schema)"
same "the data" "$before" "$(rows)"
ok "a version that never gets ready went back by itself, with schema and rows"

# Killed at moments of the change and of the way back, spread over both: the next run goes on, or back.
say "  seed $seed"
RANDOM=$seed
old_digest=$(digest)
steps_of() { grep -ac '"event":"step-started"' "$1" || true; }
to_json() { run_kk "${@:2}" "${reach[@]}" --yes --output json >"$work/log/$1.json" 2>"$work/log/$1.log" || fail "kk $2 $3 failed: $work/log/$1.log"; }
to_json application-measure app deploy -a "$work/new.tar.gz"
forward=$(steps_of "$work/log/application-measure.json")
eventually 60 "the old pods are gone" digest_stays
new_digest=$(digest)
to_json application-measure-back app rollback reader
back=$(steps_of "$work/log/application-measure-back.json")
[[ $(digest) == "$old_digest" ]] || fail "it did not come back as it was"

# killed N STEPS ARGUMENTS…: kk, killed in one of so many steps, within 0.6 s of its start; which one is put into $doing.
killed() {
    local n=$1 at=$((1 + ($2 - 1) * ($1 - 1) / kills)) log=$work/log/application-killed-$1.json pid status=0
    shift 2
    "$KK" "$@" "${reach[@]}" --yes --output json >"$log" 2>"${log%.json}.log" </dev/null &
    pid=$!
    while [[ $(steps_of "$log") -lt $at ]] && kill -0 "$pid" 2>/dev/null; do sleep 0.05; done
    sleep "$(awk -v by="$RANDOM" 'BEGIN { printf "%.2f", 0.6 * by / 32768 }')"
    kill -KILL "$pid" 2>/dev/null || true
    { wait "$pid" || status=$?; } 2>/dev/null
    doing="at $(grep -a '}$' "$log" | jq -rs 'map(select(.event == "step-started") | .step) | last // "nothing yet"')"
    [[ $status -eq 137 ]] || fail "kk had ended before it was killed $doing"
}
# What was killed may not have begun, or have come to its end.
back_again() {
    run_kk app rollback reader "${reach[@]}" --yes >"$work/log/application-after-kill-$n.log" 2>&1 ||
        says "$work/log/application-after-kill-$n.log" 'is the first version at this site'
}
for n in $(seq "$kills"); do
    case $((n % 3)) in
        1)
            killed "$n" "$forward" app deploy -a "$work/new.tar.gz"
            deploy "application-after-kill-$n" new
            wanted=$new_digest
            ;;
        2)
            killed "$n" "$back" app rollback reader
            back_again
            wanted=$old_digest
            ;;
        0)
            killed "$n" "$forward" app deploy -a "$work/new.tar.gz"
            back_again
            wanted=$old_digest
            ;;
    esac
    eventually 90 "schema, rows and images are as they should be" is_digest "$wanted"
    ok "killed $doing; the next run came to its end"
done
if ((kills % 3 == 1)); then kk application-back app rollback reader "${reach[@]}" --yes; fi
if ((kills < 12)); then skip "$((12 - kills)) of 12 moments at which kk is killed (KK_APP_KILLS=12 for all)"; fi

kk application-remove app remove reader "${reach[@]}" --yes
eventually 120 "no pod is left" no_pods
deploy application-anew old
same "the data" "$before" "$(rows)"
ok "removed and installed again, it has its data"
kk application-remove-all app remove reader "${reach[@]}" --data --yes
is_absent namespace reader || fail "the namespace is still there"
ok "with --data nothing is left"
