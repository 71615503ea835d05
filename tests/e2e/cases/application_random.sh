#!/usr/bin/env bash
# Random sequences of deploy, kill, rollback and remove, with a row written after each step. After each step, every row that was ever
# written must be in the store or in a listed backup; unless kk said that it restored a backup, in the store. KK_SEQUENCES is their number.
# shellcheck source=tests/e2e/lib/base.sh
source "$(dirname "${BASH_SOURCE[0]}")/../lib/base.sh"
# shellcheck source=tests/e2e/lib/notes.sh
source "$checkout/tests/e2e/lib/notes.sh"

seed=${KK_SEED:-$(date +%s)}
sequences=${KK_SEQUENCES:-20}
log=$work/log/notes-random.log
# Each row has an ID of its own, also after a restore has reset the database's sequence.
written=0 in_store='' may_have_restored=''

store_rows() { sql 'select id from notes order by id' 2>/dev/null; }
backup_rows() {
    local ids
    ids=$(run_kk app backups "$app" "${reach[@]}" --output json 2>/dev/null | jq -r '.[].id')
    # shellcheck disable=SC2016,SC2086 # For the shell of the pod, and one word for each ID.
    in_app exec db-0 -- sh -ec 'for id; do pg_restore --data-only --file=- "/kk-backups/$id"; done' sh $ids | grep -oE '^[0-9]+'
}

# Compares the rows, and writes one. A store that is removed or half restored is compared after a later step.
compare_and_write() {
    local now
    now=$(store_rows) || return 0
    if [[ $may_have_restored ]]; then
        prints_nothing comm -23 <(seq "$written" | sort) <({ echo "$now"; backup_rows; } | sort -u) || fail "these rows are lost"
    else
        [[ $now == "$in_store" ]] || fail "the rows have changed without a restore: $(xargs <<<"$now")"
    fi
    # As the guide says, nobody writes while a restore is unfinished.
    [[ $may_have_restored != unfinished ]] || return 0
    written=$((written + 1))
    sql "insert into notes values ($written)"
    in_store=$now${now:+$'\n'}$written may_have_restored=''
}

# step [kill] ARGUMENTS…: a refusal is a valid result. Only the bundle `bad` may fail.
step() {
    local status=0 steps=(begin stop backup restore migrate "release-$app" start end) at
    if [[ $1 == kill ]]; then
        at=${steps[RANDOM % ${#steps[@]}]}
        killed_at "$at" "0.$((RANDOM % 8))" app "${@:2}" || at="nothing"
        say "    ${2} ${4:+$(basename "$4") }killed at $at"
        cp "$work/log/notes-killed.json" "$log"
        if grep -q '"step-started".*/restore"' "$log"; then may_have_restored=unfinished; fi
    else
        run_kk app "$@" "${reach[@]}" --yes --output json >"$log" 2>&1 || status=$?
        say "    $1 ${3:+$(basename "$3") }exit code $status"
        [[ $status =~ ^[0345]$ || ($status == 7 && $* == *bad.tar) ]] || { tail -n 30 "$log" >&2; fail "kk app $* failed"; }
        if grep -q '"step-started".*/restore"' "$log" || [[ $may_have_restored && $status == 0 ]]; then may_have_restored=yes; fi
    fi
    compare_and_write
}

need_notes_cluster
trap 'rm -f "$work"/notes-*.tar' EXIT
notes 1 1
notes 2 2
notes bad 2 "$bad_migration"
remove_notes
deploy_notes 1
compare_and_write
say "  seed $seed"
RANDOM=$seed
for sequence in $(seq "$sequences"); do
    case $((RANDOM % 6)) in
        0) step kill deploy -a "$work/notes-2.tar" && step rollback "$app" ;;
        1) step kill deploy -a "$work/notes-2.tar" && step deploy -a "$work/notes-2.tar" && step rollback "$app" ;;
        2) step deploy -a "$work/notes-2.tar" && step kill rollback "$app" && step rollback "$app" ;;
        3) step kill deploy -a "$work/notes-bad.tar" && step rollback "$app" ;;
        4) step kill deploy -a "$work/notes-2.tar" && step remove "$app" && step rollback "$app" ;;
        5) step remove "$app" && step kill deploy -a "$work/notes-1.tar" ;;
    esac
    step deploy -a "$work/notes-1.tar"
    is_at 1 "$(wc -l <<<"$in_store")" v1
    ok "sequence $sequence: $written rows were written, and none is lost"
done
remove_notes
