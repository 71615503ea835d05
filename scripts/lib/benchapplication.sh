#!/usr/bin/env bash
# scripts/bench application [MB…]: kk app backup and restore against the bare commands through kubectl exec, with kk's peak memory.
# The dump is not compressed, so that the transfer is what is measured. Uses the cluster of the end-to-end tests, and creates it if needed.
# shellcheck source=tests/e2e/lib/base.sh
source "$(dirname "${BASH_SOURCE[0]}")/../../tests/e2e/lib/base.sh"
# shellcheck source=tests/e2e/lib/notes.sh
source "$checkout/tests/e2e/lib/notes.sh"

app=notes-bench
dump=$work/bench.dump file=$work/bench.tar.age
in_store() { "$(built kubernetes "$kubernetes")/kubectl" --kubeconfig "$kubeconfig" --namespace "$app" exec "$@"; }
bare_backup() { in_store db-0 -- pg_dump --username=notes --format=custom --compress=0 notes >"$dump" && sync "$dump"; }
bare_restore() {
    in_store --stdin db-0 -- sh -c 'dropdb -U notes --force --maintenance-db=postgres notes &&
        createdb -U notes --maintenance-db=postgres notes && pg_restore -U notes -d notes --exit-on-error' <"$dump"
}
measured() { /usr/bin/time --format %M --output "$work/bench.memory" "$KK" app "$@" "${reach[@]}" --output json >"$work/log/bench.json"; }
# compare WHAT MB BARE_SECONDS STEP: the whole command, and its step that moves the data.
compare() {
    local step
    step=$(jq -rs --arg step "/$4" '[.[] | select(.event? == "step-done" and (.step | endswith($step))) | .seconds] | add' "$work/log/bench.json")
    awk -v what="$1" -v size="$2" -v bare="$3" -v all="$seconds" -v step="$step" -v memory="$(<"$work/bench.memory")" 'BEGIN {
        printf "| %s | %d MB | %.1f s | %.1f s (%.2fx) | %.1f s (%.2fx) | %d MiB |\n", what, size, bare, all, all / bare, step, step / bare, memory / 1024 }'
}

need_packages time
need_notes_cluster
trap 'rm -f "$dump" "$file" "$work/notes-bench.tar"' EXIT
notes bench 1 's/--format=custom/&, --compress=0/'
remove_notes
deploy_notes bench
printf '| | dump | bare | kk | its transfer alone | memory of kk |\n|---|---|---|---|---|---|\n'
sizes=("$@")
[[ $# -gt 0 ]] || sizes=(200 2000)
for size in "${sizes[@]}"; do
    in_store db-0 -- psql --username=notes --quiet -c "drop table if exists bulk" \
        -c "create unlogged table bulk as select repeat(md5(n::text), 31) from generate_series(1, $size * 1007) n" 2>/dev/null
    in_store db-0 -- psql --username=notes --quiet -c 'vacuum freeze bulk' -c checkpoint
    rm -f "$file"
    seconds_of bare_backup
    bare=$seconds
    seconds_of measured backup "$app" --to "$file"
    compare backup "$size" "$bare" backup
    # As after the loss of a node: the store is empty, so the safety copy costs nothing.
    sql 'drop table bulk'
    seconds_of bare_restore
    bare=$seconds
    sql 'drop table bulk'
    seconds_of measured restore "$app" "$file" --yes
    compare restore "$size" "$bare" restore
    same "the rows" "$((size * 1007))" "$(sql 'select count(*) from bulk')"
done
remove_notes
