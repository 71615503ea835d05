#!/usr/bin/env bash
# Two operators with copies of one site's folder: one of them is at work at a time, and the other is told who. What a run that
# was killed has held is taken from it with a command. Hosts of another cluster are left alone, and it is named.
# shellcheck source=tests/e2e/lib/base.sh
source "$(dirname "${BASH_SOURCE[0]}")/../lib/base.sh"

hosts_that_stand
prepare
need_cluster
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
# The cluster that stands may be of an older binary.
create_cluster operators-before
cp -a "$state" "$scratch/bob"
bob_file=$scratch/bob/cluster.yaml
reach=(--known-hosts "$state/known_hosts" --yes)

settings() { for host in "${hosts[@]}"; do settings_of "$host"; done; }
lease_says() { on node1 grep -qx -- "$1" /run/kk/lease; }
# create_as NAME FILE: in the background, and without a shell between, so that $! is kk's.
create_as() {
    env -u SUDO_USER USER="$1" "$KK" create cluster -f "$2" -a "$bundle" "${reach[@]}" >"$work/log/operators-$1.log" 2>&1 </dev/null &
}
before=$(settings)

# At the same moment: whichever of the two is first, the other is refused by name.
ann_code=0 bob_code=0
create_as ann "$cluster_file"
ann=$!
create_as bob "$bob_file"
bob=$!
wait "$ann" || ann_code=$?
wait "$bob" || bob_code=$?
refusal='another run holds the hosts; nothing was changed'
waiting='Waiting for another run to finish'
case $ann_code,$bob_code in
    0,7) winner=ann loser=bob ;;
    7,0) winner=bob loser=ann ;;
    # A run that changes nothing ends soon, so the other one may have waited for it.
    0,0)
        winner=ann loser=bob refusal=$waiting
        if grep -q "$waiting" "$work/log/operators-ann.log"; then winner=bob loser=ann; fi
        ;;
    *) tail -n 20 "$work"/log/operators-{ann,bob}.log >&2; fail "two creates ended with exit codes $ann_code and $bob_code" ;;
esac
says "$work/log/operators-$loser.log" "$refusal" "$winner@.* runs \"kk create cluster\" since 20"
says "$work/log/operators-$winner.log" "create cluster: ${#hosts[@]} hosts, 0 changed"
ok "of two creates at the same moment, $winner's goes first, and $loser is told of it"

# Ann's run stands still amid its work: nobody else changes the hosts, whatever the verb.
create_as ann "$cluster_file"
ann=$!
deadline=$((SECONDS + 120))
until lease_says changes=yes; do ((SECONDS < deadline)) || fail "ann's run has not begun within 120 s"; done
kill -STOP "$ann"
export USER=bob
unset SUDO_USER
refused operators-break 7 lease break -f "$bob_file" "${reach[@]}"
says "$work/log/operators-break.log" 'a run is active on the hosts; no lease was broken' 'ann@.* runs'
refused operators-delete 7 delete cluster -f "$bob_file" "${reach[@]}" --all
refused operators-upgrade 7 upgrade -f "$bob_file" -a "$bundle" "${reach[@]}"
refused operators-renew 7 certs renew -f "$bob_file" "${reach[@]}"
for verb in delete upgrade renew; do
    says "$work/log/operators-$verb.log" 'another run holds the hosts; nothing was changed' 'ann@.* runs "kk create cluster" since 20'
done
ok "while ann is at work, bob's delete, upgrade and renewal are refused by her name"

# Killed, it holds them until somebody takes them from it, and that is said.
kill -KILL "$ann"
{ wait "$ann" || true; } 2>/dev/null
broken() { run_kk lease break -f "$bob_file" "${reach[@]}" >"$work/log/operators-broken.log" 2>&1; }
eventually 90 "the lease of a run that was killed is broken" broken
names=${hosts[*]}
says "$work/log/operators-broken.log" 'may be half done' "released: ${names// /, }"
kk operators-after create cluster -f "$bob_file" -a "$bundle" "${reach[@]}"
says "$work/log/operators-after.log" "create cluster: ${#hosts[@]} hosts, 0 changed"
ok "bob takes the hosts from a run that was killed, and goes on"

# Another cluster's file that names these hosts, without the folder that they were installed from.
mkdir "$scratch/other"
sed 's/name: quickstart$/name: other/' "$cluster_file" >"$scratch/other/cluster.yaml"
grep -q 'name: other$' "$scratch/other/cluster.yaml" || fail "the cluster file could not be renamed"
refused operators-other 5 delete cluster -f "$scratch/other/cluster.yaml" "${reach[@]}" --all
refused operators-lost 5 delete cluster -f "$scratch/other/cluster.yaml" "${reach[@]}" --all --site-lost
refused operators-over 5 create cluster -f "$scratch/other/cluster.yaml" -a "$bundle" "${reach[@]}"
for log in other lost over; do
    says "$work/log/operators-$log.log" 'do not belong to the cluster other of this directory; no host was changed' 'node1 belongs to cluster quickstart$'
done
cp "$cluster_file" "$scratch/other/cluster.yaml"
refused operators-copy 5 delete cluster -f "$scratch/other/cluster.yaml" "${reach[@]}" --all
says "$work/log/operators-copy.log" 'node1 belongs to cluster quickstart$' '^hint: .*--site-lost'
kk operators-site-lost delete cluster -f "$scratch/other/cluster.yaml" --known-hosts "$state/known_hosts" --all --site-lost --dry-run
says "$work/log/operators-site-lost.log" 'Plan for cluster quickstart' '/etc/kubernetes'
after=$(settings)
same "the state of the hosts" "$before" "$after"
ok "hosts of another cluster are left alone, and it is named; without its folder, words must say so"
