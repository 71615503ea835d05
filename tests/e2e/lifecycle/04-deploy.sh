#!/usr/bin/env bash
# The first release of an application with a database, and its first rows.
# shellcheck source=tests/e2e/lib/lifecycle.sh
source "$(dirname "${BASH_SOURCE[0]}")/../lib/lifecycle.sh"

kk application-config app config -a "$work/old.tar.gz" -f "$cluster_file" --yes
deploy application-first old
version_is "$old" || fail "the application does not run"
add_first_rows
schema >"$kept/schema"
images >"$kept/images"
rows >"$kept/rows"
[[ $(grep -c '|row-' "$kept/rows") -eq 20 ]] || fail "the database does not have the 20 rows"
ok "$old runs, and has 20 rows"
