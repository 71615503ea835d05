#!/usr/bin/env bash
# `kk create cluster` is killed (SIGKILL) three times on its way, and the last run makes a healthy cluster of what the others have left.
# With KK_KILLS it is killed at moments spread over it as well, each time on bare hosts.
# shellcheck source=tests/e2e/lib/base.sh
source "$(dirname "${BASH_SOURCE[0]}")/../lib/base.sh"

moments=10
wanted=${KK_KILLS:-0}
table=$work/log/kills.table

# Bare hosts again: every third time new ones, else by `kk delete cluster`, which has half-made ones to undo then.
bare_hosts() {
    if (($1 % 3 == 0)) || [[ ! -e $cluster_file ]]; then
        fresh_lab
        way="new hosts"
    else
        delete_cluster "kill-$1-delete"
        way="delete"
    fi
}

# killed_run NAME SECONDS: create, killed after that time; what it was at is put into $doing.
killed_run() {
    local log=$work/log/$1.json pid status=0 deadline
    doing=
    "$KK" "${create[@]}" --output json >"$log" 2>"$work/log/$1.log" </dev/null &
    pid=$!
    deadline=$(awk -v now="$(date +%s.%N)" -v wait="$2" 'BEGIN { printf "%.3f", now + wait }')
    while awk -v now="$(date +%s.%N)" -v end="$deadline" 'BEGIN { exit !(now < end) }' && [[ -d /proc/$pid ]]; do sleep 0.1; done
    kill -KILL "$pid" 2>/dev/null || true
    wait "$pid" 2>/dev/null || status=$?
    if [[ $status -eq 0 ]]; then doing="(had ended)"; return; fi
    [[ $status -eq 137 ]] || { tail -n 20 "$work/log/$1.log" >&2; fail "$1: create ended by itself with exit code $status"; }
    doing=$(running_steps "$log")
}

# Steps that had begun and not ended, by the events; phases before there are steps.
running_steps() {
    grep -a '}$' "$1" | jq -rs '
        (map(select(.event == "step-started")) | map([.host, .step])) - (map(select(.event == "step-done")) | map([.host, .step]))
        | group_by(.[1]) | map("\(.[0][1]) (\(map(.[0]) | join(" ")))") | join(", ")
        | if . == "" then "before the first step" else . end'
}

kill_and_converge() {
    local moment=$1 after twice=
    say "  moment $moment of $moments"
    bare_hosts "$moment"
    after=$(awk -v full="$full" -v k="$moment" -v n=$((moments + 1)) 'BEGIN { printf "%.1f", full * k / n }')
    killed_run "kill-$moment" "$after"
    local first=$doing
    # What an interrupted run left is then interrupted once more.
    if ((moment % 4 == 2)); then
        killed_run "kill-$moment-again" "$after"
        twice="; again after $after s: $doing"
    fi
    seconds_of create_cluster "kill-$moment-after"
    printf '%s|%s s|%s%s|%s s|%s\n' "$moment" "$after" "$first" "$twice" "$seconds" "$way" >>"$table"
    healthy
    create_cluster "kill-$moment-rerun"
    last_run 'create cluster' "${#hosts[@]}" nothing
    ok "killed after $after s at: $first$twice; healthy after $seconds s, and a rerun changes nothing"
}

# killed_when NAME HOST TEST: create, killed as soon as the test holds on the host. Watched there: asking from here again and again would
# take the time that is waited for.
killed_when() {
    local log=$work/log/$1.json pid deadline=$((SECONDS + 600))
    "$KK" "${create[@]}" --output json >"$log" 2>"$work/log/$1.log" </dev/null &
    pid=$!
    until on "$2" timeout 5 sh -c "until $3; do sleep 0.05; done"; do
        if [[ ! -d /proc/$pid ]] || ((SECONDS >= deadline)); then fail "$1: on $2 it never came to this: $3"; fi
    done
    kill -KILL "$pid"
    wait "$pid" 2>/dev/null || true
    say "  killed at: $(running_steps "$log")"
}

# While hosts get their programs, while kubeadm makes the first control plane, and while a worker has the authority of a cluster that it
# has not joined. What works there ends with the run, and the next one lets it begin anew.
killed_on_the_way() {
    local try started
    for try in 1 2 3; do
        fresh_lab
        started=$SECONDS
        killed_when kill-programs node1 '[ -e /usr/local/bin/etcd ]'
        killed_when kill-init node1 '[ -e /etc/kubernetes/manifests/kube-apiserver.yaml ]'
        killed_when kill-join node4 '[ -e /etc/kubernetes/pki/ca.crt ]'
        # In case it has not ended yet; what was written stays.
        if on node4 sh -c 'pkill -KILL -x kubeadm; test ! -e /var/lib/kk/kubernetes/joined'; then break; fi
        if ((try == 3)); then fail "kill-join: node4 had joined, three times"; fi
    done
    seconds_of create_cluster kill-after
    # About what an undisturbed one takes.
    full=$((SECONDS - started))
    healthy
    create_cluster kill-rerun
    last_run 'create cluster' "${#hosts[@]}" nothing
    ok "killed three times on one way; healthy after $seconds s, and a rerun changes nothing"
}

# What a run has left at work on a host is waited for before the host is looked at.
waits_for_what_is_at_work() {
    local log=$work/log/kill-busy.log
    on node4 sh -c 'mkdir -p /run/kk; exec flock /run/kk/lock sleep 8' &
    sleep 1
    create_cluster kill-busy
    wait $!
    says "$log" 'Waiting for commands of an earlier run on node4' "create cluster: ${#hosts[@]} hosts, 0 changed, "
    ok "what was at work on node4 was waited for"
}

few_hosts
prepare
killed_on_the_way
waits_for_what_is_at_work
if ((wanted > 0)); then
    echo "moment|killed after|while|next run|hosts made bare by" >"$table"
    # Fewer than ten are spread as well.
    for ((i = 1; i <= wanted; i++)); do
        kill_and_converge $(((2 * i - 1) * moments / (2 * wanted) + 1))
    done
    column -t -s '|' "$table" | sed 's/^/  /' >&2
fi
if ((wanted < moments)); then skip "$((moments - wanted)) of $moments moments, each on bare hosts (KK_KILLS=$moments for all)"; fi
