#!/usr/bin/env bash
# The application is rolled back without its bundles: schema, rows and images are those of before the migration.
# shellcheck source=tests/e2e/lib/lifecycle.sh
source "$(dirname "${BASH_SOURCE[0]}")/../lib/lifecycle.sh"

has_old_images() { [[ $(images) == "$(<"$kept/images")" ]]; }

rm -f "$work"/{old,new}.tar.gz
kk application-rollback app rollback reader "${reach[@]}" --yes
version_is "$old" || fail "the old version does not run"
same "the schema" "$(<"$kept/schema")" "$(schema)"
eventually 60 "the pods run the old images" has_old_images
rows >"$kept/rows-restored"
# The client of the last stage added rows until the backup was taken.
prints_nothing comm -23 <(sort "$kept/rows") <(sort "$kept/rows-restored") || fail "rows from before the migration are lost"
[[ $(<"$kept/rows-restored") != *after-migration* ]] || fail "the database was not restored"
mv "$kept/rows-restored" "$kept/rows"
kk application-history app history reader "${reach[@]}"
says "$work/log/application-history.log" "$old" "$new"
ok "$old runs again, with its schema and its rows"
