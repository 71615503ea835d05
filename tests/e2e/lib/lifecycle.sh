# shellcheck shell=bash
# What the stages in tests/e2e/lifecycle share. Each stage is a process of its own, and finds what the earlier ones left in $kept.
# shellcheck disable=SC2034
# shellcheck source=tests/e2e/lib/monitoring.sh
source "$(dirname "${BASH_SOURCE[0]}")/monitoring.sh"
# shellcheck source=tests/e2e/lib/product.sh
source "$checkout/tests/e2e/lib/product.sh"

kubernetes=$previous_minor_release
next=$kubernetes_release
kept=$work/lifecycle
bundle=$kept/first.tar
delta=$kept/delta.tar

need_kk
create_arguments
hosts_that_stand
pages=https://$(address "${control_planes[0]}"):30900

# The old version of the application serves again, and its database has every row that it had.
application_is_intact() {
    eventually 240 "the application is healthy" version_is "$old"
    eventually 120 "its database answers" rows
    same "the application's data" "$(<"$kept/rows")" "$(rows)"
    eventually 60 "it accepts a row" add_unique_row "$1"
    rows >"$kept/rows"
}
