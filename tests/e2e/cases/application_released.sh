#!/usr/bin/env bash
# Applications that kk 4f0cbc98 deployed, which kept no ledger, are upgraded, rolled back and removed by this one: one that it upgraded and
# rolled back, one that it left half deployed, and one that it removed. KK_E2E_OLD names that binary; without it, it is built.
# shellcheck source=tests/e2e/lib/base.sh
source "$(dirname "${BASH_SOURCE[0]}")/../lib/base.sh"
# shellcheck source=tests/e2e/lib/notes.sh
source "$checkout/tests/e2e/lib/notes.sh"
# shellcheck source=tests/e2e/lib/earlier.sh
source "$checkout/tests/e2e/lib/earlier.sh"

with_old() { KK=$old_kk record=/dev/null "$@"; }

# save_sample NAME: with KK_SAMPLES=tests/released, what that release has left, for the unit tests of src/kube/legacy.rs.
save_sample() {
    [[ ${KK_SAMPLES:-} ]] || return 0
    in_app get secrets,configmaps,deployments,statefulsets,jobs,pods,persistentvolumeclaims -o json |
        jq -c '[.items[] | select(.metadata.name != "kube-root-ca.crt" and .type != "kubernetes.io/dockerconfigjson")]' |
        gzip -9n >"$KK_SAMPLES/4f0cbc98-$1.json.gz"
}

upgraded_and_rolled_back() {
    local copy
    remove_notes
    with_old deploy_notes 1
    write_notes 10
    with_old deploy_notes 2
    write_notes 5
    save_sample upgraded
    with_old notes_do rollback
    is_at 1 10 v1
    same "the release in the receipt" 1 "$(run_kk receipt "${reach[@]}" --application "$app" --output json 2>/dev/null | jq 'select(.receipt).release')"
    copy=$(newest_backup safety-copy)
    deploy_notes 2
    notes_do restore "$copy"
    is_at 2 15 v1,v2
    notes_do rollback
    is_at 1 10 v1
    notes_do remove
    notes_do remove --data
}

half_deployed() {
    remove_notes
    with_old deploy_notes 1
    write_notes 10
    with_old killed_at start 0 app deploy -a "$work/notes-2.tar" || fail "kk was not killed"
    save_sample half-deployed
    write_notes 100
    notes_do rollback
    is_at 1 10 v1
    same "the rows in the copy" 110 "$(rows_in "$(newest_backup safety-copy)")"
}

removed() {
    remove_notes
    with_old deploy_notes 1
    write_notes 10
    with_old notes_do remove
    save_sample removed
    deploy_fails bad 7 "$app is removed again"
    deploy_notes 1
    is_at 1 10 v1
}

need_notes_cluster
trap 'rm -f "$work"/notes-*.tar' EXIT
old_kk=${KK_E2E_OLD:-}
if [[ ! $old_kk ]]; then
    build_once kk-released 4f0cbc98 build_released
    old_kk=$(built kk-released 4f0cbc98)/kk
fi
with_old notes 1 1
with_old notes 2 2
with_old notes bad 2 "$bad_migration"
run_scenarios upgraded_and_rolled_back half_deployed removed
remove_notes
