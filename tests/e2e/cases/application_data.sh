#!/usr/bin/env bash
# The known ways to lose the data of an application, one after the other: failed and killed deployments, rollbacks, a migration that does not
# stop, changed stores and passwords, removal, damaged backups, quotas and Pod Security. KK_STAGES names some of the scenarios.
# shellcheck source=tests/e2e/lib/base.sh
source "$(dirname "${BASH_SOURCE[0]}")/../lib/base.sh"
# shellcheck source=tests/e2e/lib/notes.sh
source "$checkout/tests/e2e/lib/notes.sh"

# Version 1 with 110 rows. The scenarios up to the removal leave it so.
at_first_version() {
    [[ -e $work/notes-1.tar ]] || notes 1 1
    [[ -e $work/notes-2.tar ]] || notes 2 2
    if is_absent namespace "$app" >/dev/null 2>&1; then
        deploy_notes 1
        write_notes 110
    fi
}
receipt_names() {
    local receipt
    receipt=$(run_kk receipt "${reach[@]}" --application "$app" --output json 2>/dev/null)
    same "the release in the receipt" "$1" "$(jq 'select(.receipt).release' <<<"$receipt")"
}

rollback_keeps_a_copy_and_the_receipt_follows() {
    local copy
    at_first_version
    deploy_notes 1
    deploy_notes 1
    says "$work/log/notes-1.log" 'app deploy: .* 0 changed'
    deploy_notes 2
    write_notes 7
    notes_do rollback
    copy=$(newest_backup safety-copy)
    says "$work/log/notes-rollback.log" "safety copy $copy"
    is_at 1 110 v1
    receipt_names 1
    refused notes-newer 5 app restore "$app" "$copy" "${reach[@]}" --yes
    says "$work/log/notes-newer.log" 'newer than 1.0.0'
    deploy_notes 2
    notes_do restore "$copy"
    is_at 2 117 v1,v2
    notes_do rollback
    is_at 1 110 v1
}

# kk is killed once the new service runs, and people write for days.
interrupted_deployment_loses_no_row() {
    at_first_version
    notes never-ready 2 "$never_ready"
    killed_at start 0 app deploy -a "$work/notes-never-ready.tar" || fail "kk was not killed"
    write_notes 5
    deploy_fails never-ready 7 'pod web-.* is not ready' 'only in the safety copy'
    same "the rows in the copy" 115 "$(rows_in "$(newest_backup safety-copy)")"
    killed_at start 0 app deploy -a "$work/notes-never-ready.tar" || fail "kk was not killed"
    write_notes 6
    notes_do rollback
    same "the rows in the copy" 116 "$(rows_in "$(newest_backup safety-copy)")"
    is_at 1 110 v1
}

migration_ends_before_the_restore() {
    at_first_version
    notes endless 2 "s/^    run: \[psql.*/    run: [sh, -c, 'trap \"\" INT TERM; while :; do psql -c \"insert into notes default values\"; sleep 0.3; done']/"
    killed_at migrate 4 app deploy -a "$work/notes-endless.tar" || fail "kk was not killed"
    notes_do rollback
    prints_nothing in_app get jobs -o name || fail "the Job is still there"
    is_at 1 110 v1
}

store_that_does_not_start_is_rolled_back() {
    at_first_version
    notes bad-store 2 "s#image: .* \# store#image: docker.io/library/nginx:$nginx_version#; s/^  within: .*/  within: 12s/"
    deploy_fails bad-store 7 'pod db-0 is not ready' "$app is at 1.0.0 again"
    is_at 1 110 v1
}

rollback_keeps_the_secret_of_the_store() {
    at_first_version
    notes new-secret 2 "$bad_migration" 's/^  settings:/&\n    - {name: apiKey, secret: true}/; s/POSTGRES_USER: notes,/& STORE_OF: "2",/'
    deploy_fails new-secret 7 "$app is at 1.0.0 again"
    # The store's own change was rolled back, which has restarted it.
    not_in_store printenv STORE_OF || fail "the store still has the variable of version 2"
    is_at 1 110 v1
}
not_in_store() { in_app exec db-0 -- sh -c '! "$@"' sh "$@"; }

evicted_pod_and_damaged_backups() {
    local pod backup
    at_first_version
    # What the kubelet leaves of an evicted pod.
    pod=$(in_app get pods -l app.kubernetes.io/name=web -o name)
    in_app patch "$pod" --subresource=status --type merge --patch '{"status":{"phase":"Failed","reason":"Evicted"}}' >/dev/null
    deploy_notes 2
    backup=$(newest_backup pre-upgrade)
    in_app exec db-0 -- sh -c "cp /kk-backups/$backup /tmp/whole && printf x | dd of=/kk-backups/$backup bs=1 seek=500 conv=notrunc 2>/dev/null"
    refused notes-altered 3 app rollback "$app" "${reach[@]}" --yes
    says "$work/log/notes-altered.log" 'truncated or altered'
    in_app exec db-0 -- cp /tmp/whole "/kk-backups/$backup"
    # A backup volume without space for the safety copy.
    pod=$(on node4 crictl inspect --output go-template --template '{{.info.pid}}' "$(on node4 crictl ps --quiet --label "io.kubernetes.pod.namespace=$app" --name '^db$')")
    on node4 nsenter --target "$pod" --mount sh -c "mount -t tmpfs -o size=64k full /kk-backups && cp /tmp/whole /kk-backups/$backup"
    refused notes-full 7 app rollback "$app" "${reach[@]}" --yes
    says "$work/log/notes-full.log" 'the backup volume db-backups is full' "$app is at 2.0.0 again"
    on node4 nsenter --target "$pod" --mount umount /kk-backups
    is_at 2 110 v1,v2
    notes_do rollback
    notes_do backups --delete "$(newest_backup safety-copy)"
}

password_is_changed_by_the_vendors_command_or_refused() {
    at_first_version
    notes changes 1 "s/^    - \{name: password, secret: true/&, change: {store: db, run: [sh, -c, 'echo \"alter role notes password :''new''\" | psql -U notes -v ON_ERROR_STOP=1 -v new=\"\$KK_NEW\"']}/"
    printf '%s\n' "it's-new" >"$state/notes.password"
    echo 'password: {file: notes.password}' >"$state/$app.settings.yaml"
    deploy_fails 1 5 'another value of password'
    deploy_notes changes
    in_app exec deployment/web -- psql -c 'select 1' >/dev/null || fail "the service is locked out"
    same "the service's password" "it's-new" "$(in_app exec deployment/web -- printenv PGPASSWORD)"
    rm "$state/$app.settings.yaml"
    notes_do rollback
    in_app exec deployment/web -- psql -c 'select 1' >/dev/null || fail "the service is locked out after the rollback"
}

removed_data_keeps_its_version() {
    at_first_version
    notes skips 3 "$bad_migration" 's/^  # spec/  upgradesFrom: 2.0.0/'
    notes bad-migration 2 "$bad_migration"
    notes_do remove
    deploy_fails skips 5 'install 2.0.0 first'
    deploy_fails bad-migration 7 "$app is removed again"
    deploy_notes 1
    is_at 1 110 v1
}

statefulset_that_never_becomes_ready_is_rolled_back() {
    local app=notes-set
    notes set 1 "$with_files" '/^  stores:/,/^  services:/ { /^  services:/!d }'
    notes bad-set 2 "$with_files" '/^  stores:/,/^  services:/ { /^  services:/!d }' "$never_ready"
    remove_notes
    deploy_notes set
    deploy_fails bad-set 7 'pod web-0 is not ready' "$app is at 1.0.0 again"
    same "the version of the pod" 1 "$(in_app exec web-0 -- printenv VERSION)"
    remove_notes
}

# The database is in a chart, on a plain claim.
chart_is_a_store_and_keeps_its_claim() {
    local app=notes-chart chart=$work/notes-chart
    local in_chart=('/^  stores:/,/^  migrate:/ { /^  migrate:/!d }'
        's#^  \# spec#  charts: [{name: db, version: 1.0.0, path: notes-chart, values: notes-values.yaml, store: {pod: db-0}}]#')
    mkdir -p "$chart/templates"
    printf 'apiVersion: v2\nname: db\nversion: 1.0.0\n' >"$chart/Chart.yaml"
    echo 'secret: "{{ secrets }}"' >"$work/notes-values.yaml"
    cat >"$chart/templates/db.yaml" <<YAML
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: rows}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
---
{apiVersion: v1, kind: Service, metadata: {name: db}, spec: {selector: {of: db}, ports: [{port: 5432}]}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  selector: {matchLabels: {of: db}}
  template:
    metadata: {labels: {of: db}}
    spec:
      volumes: [{name: rows, persistentVolumeClaim: {claimName: rows}}]
      containers:
        - name: postgres
          image: docker.io/library/postgres:$postgres_version
          env:
            - {name: PGDATA, value: /rows/main}
            - {name: POSTGRES_USER, value: notes}
            - {name: POSTGRES_PASSWORD, valueFrom: {secretKeyRef: {name: "{{ .Values.secret }}", key: password}}}
          readinessProbe: {tcpSocket: {port: 5432}, periodSeconds: 1}
          volumeMounts: [{name: rows, mountPath: /rows}]
YAML
    notes chart 1 "${in_chart[@]}"
    notes bad-chart 2 "${in_chart[@]}" "$bad_migration"
    remove_notes
    deploy_notes chart
    write_notes 10
    notes_do remove
    deploy_notes chart
    deploy_fails bad-chart 7 "$app is at 1.0.0 again"
    is_at 1 10 v1
    remove_notes
}

quota_and_pod_security_are_checked_first() {
    local app=notes-strict limits='s/^(      image: .*)/\1\n      user: 100\n      resources: {cpu: 10m, memory: 256Mi}/'
    notes no-limits 1 "$limits"
    notes strict 1 "$limits" 's/^    back: restore/&\n    resources: {cpu: 10m, memory: 64Mi}/'
    notes 1 1
    delete_namespace "$app"
    kubectl create namespace "$app" >/dev/null
    kubectl label namespace "$app" pod-security.kubernetes.io/enforce=restricted >/dev/null
    deploy_fails 1 5 'violates PodSecurity'
    in_app create quota all --hard=requests.cpu=2,requests.memory=4Gi >/dev/null
    deploy_fails no-limits 5 'migrate.*must specify requests.cpu'
    prints_nothing in_app get pods,secrets -o name || fail "a refused deployment has changed the namespace"
    deploy_notes strict
    is_at 1 0 v1
    remove_notes
}

need_notes_cluster
trap 'rm -f "$work"/notes-*.tar' EXIT
rm -f "$state/$app.settings.yaml"
run_scenarios second_attempt_has_its_own_backup rollback_keeps_a_copy_and_the_receipt_follows interrupted_deployment_loses_no_row \
    migration_ends_before_the_restore store_that_does_not_start_is_rolled_back rollback_keeps_the_secret_of_the_store \
    evicted_pod_and_damaged_backups password_is_changed_by_the_vendors_command_or_refused removed_data_keeps_its_version \
    statefulset_that_never_becomes_ready_is_rolled_back chart_is_a_store_and_keeps_its_claim quota_and_pod_security_are_checked_first
[[ ${KK_STAGES:-} ]] || remove_notes
