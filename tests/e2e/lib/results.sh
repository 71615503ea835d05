# shellcheck shell=bash
# The two files in which runs are kept: the table of results, and the record of what passing cases really ran. Sourced after base.sh.
# shellcheck disable=SC2016,SC2154

results_page=$checkout/docs/test-results.md
records=$checkout/tests/e2e/recorded.tsv

# result_of CASE [COLUMN]: a cell of the case's row; by default its result.
result_of() { awk -F' *[|] *' -v case="\`$1\`" -v column="${2:-2}" '$2 == case { print $(column + 1) }' "$results_page"; }

# The checked-out commit, with + if the code differs from it.
tested_commit() {
    local changes
    changes=$(git -C "$checkout" status --porcelain -- Cargo.toml Cargo.lock src manifests templates scripts fuzz tests/e2e ":!$records")
    printf '%s%s\n' "$(git -C "$checkout" rev-parse --short=8 HEAD)" "${changes:++}"
}

# save_result CASE RESULT SECONDS COMMIT: replaces the case's row, and after a pass its record.
save_result() {
    local case=$1 result=$2 seconds=$3 commit=$4 passed note=
    passed=$(result_of "$case" 5)
    if [[ $result == passed || $result == partial ]]; then
        passed="$(date -u +%F), $commit"
        { sed "/^$case\t/d" "$records"; sed "s/^/$case\t/" "$record"; } | LC_ALL=C sort -u >"$work/recorded.new"
        mv "$work/recorded.new" "$records"
    fi
    [[ $result == failed ]] || note=$(paste -sd';' "$skips" | sed 's/;/; /g; s/  */ /g')
    {
        sed '/^|---/q' "$results_page"
        {
            sed "1,/^|---/d; /^| \`$case\` /d" "$results_page"
            printf '| `%s` | %s | %d:%02d | %s | %s | %s |\n' "$case" "$result" $((seconds / 60)) $((seconds % 60)) "$commit" "$passed" "$note"
        } | LC_ALL=C sort
    } >"$work/results.new"
    mv "$work/results.new" "$results_page"
}

# still_runs_recorded CASE: the case ran everything that its record claims, on which the tests of the docs rely.
still_runs_recorded() {
    prints_nothing comm -23 <(sed -n "s/^$1\t//p" "$records" | sort -u) <(sort -u "$record") && return
    say "$1 no longer runs the above, but tests/e2e/recorded.tsv says so: record it again with scripts/test all $1"
    return 1
}
