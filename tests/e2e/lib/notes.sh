# shellcheck shell=bash
# A small product whose rows witness what happens to its data: PostgreSQL, a migration and one service. Sourced after base.sh.
# shellcheck disable=SC2034,SC2154

reach=(-f "$cluster_file" --known-hosts "$state/known_hosts")
# Its name at the site.
app=notes

# Variants, as expressions for sed.
no_backup='/^    backup:/,/^      restore:/d; s/back: restore/back: compatible/'
bad_migration='s/add if not exists v[0-9]* int/& ; delete from notes; commit; select 1\/0/'
never_ready='s/^      # service/      port: 9/; s/^  within: .*/  within: 8s/'
with_files='s/^      # service/      data: {path: \/files, size: 1Gi}\n&/'

# notes NAME VERSION [SED…]: exports $work/notes-NAME.tar. The migration of version N adds the column vN.
notes() {
    local file=$work/notes-$1.yaml image=docker.io/library/postgres:$postgres_version expression
    cat >"$file" <<YAML
apiVersion: kubekey.kubesphere.io/v1alpha2
kind: Application
metadata: {name: notes}
spec:
  version: $2.0.0
  release: $2
  helm: $helm_version
  kubectl: $kubernetes_release
  within: 300s
  # spec
  settings:
    - {name: password, secret: true}
  stores:
    db:
      image: $image # store
      port: 5432
      data: {path: /var/lib/postgresql/data, size: 1Gi}
      env: {PGDATA: /var/lib/postgresql/data/main, POSTGRES_USER: notes, POSTGRES_PASSWORD: "{{ password }}"}
  migrate:
    image: $image
    run: [psql, -v, ON_ERROR_STOP=1, -c, "create table if not exists notes (id serial); alter table notes add if not exists v$2 int"]
    env: {PGHOST: db, PGUSER: notes, PGPASSWORD: "{{ password }}"}
    back: restore
    backup:
      store: db
      run: [pg_dump, --username=notes, --format=custom, notes]
      restore: [sh, -c, "dropdb -U notes --if-exists --force --maintenance-db=postgres notes && createdb -U notes --maintenance-db=postgres notes && pg_restore -U notes -d notes --exit-on-error"]
  services:
    web:
      image: $image
      run: [sh, -c, "trap exit INT TERM; sleep 99999 & wait"]
      env: {VERSION: "$2", PGHOST: db, PGUSER: notes, PGPASSWORD: "{{ password }}"}
      # service
YAML
    for expression in "${@:3}"; do sed -i -E "$expression" "$file"; done
    export_bundle "notes-export-$1" "$file" "$work/notes-$1.tar"
}

deploy_notes() { kk "notes-$1" app deploy -a "$work/notes-$1.tar" --as "$app" "${reach[@]}" --yes "${@:2}"; }
# deploy_fails NAME CODE [PATTERN…]
deploy_fails() {
    refused "notes-$1" "$2" app deploy -a "$work/notes-$1.tar" --as "$app" "${reach[@]}" --yes
    says "$work/log/notes-$1.log" "${@:3}"
}
# notes_do VERB [ARGUMENT…]
notes_do() { kk "notes-$1" app "$1" "$app" "${@:2}" "${reach[@]}" --yes; }
remove_notes() { is_absent namespace "$app" >/dev/null 2>&1 || notes_do remove --data; }

# killed_at STEP SECONDS ARGUMENTS…: kk is killed that long after the step has started.
killed_at() {
    local log=$work/log/notes-killed.json pid status=0
    "$KK" "${@:3}" "${reach[@]}" --yes --output json >"$log" 2>"${log%.json}.log" </dev/null &
    pid=$!
    until grep -q "\"step-started\".*/$1\"" "$log" || ! kill -0 "$pid" 2>/dev/null; do sleep 0.05; done
    sleep "$2"
    kill -KILL "$pid" 2>/dev/null || true
    { wait "$pid" || status=$?; } 2>/dev/null
    [[ $status -eq 137 ]]
}

in_app() { kubectl --namespace "$app" "$@"; }
sql() { in_app exec db-0 -- psql --username=notes --no-align --tuples-only --quiet -v ON_ERROR_STOP=1 -c "$1"; }
write_notes() { sql "insert into notes select from generate_series(1, $1)"; }
# is_at VERSION ROWS COLUMNS: what kk says, what the service runs, and what the database has.
is_at() {
    local found
    found=$(run_kk app list "${reach[@]}" --output json 2>/dev/null | jq -r --arg name "$app" '.[] | select(.name == $name) | "\(.version) \(.state)"')
    found+=" $(in_app get deployments,statefulsets -l app.kubernetes.io/name=web -o 'jsonpath={.items[0].spec.template.spec.containers[0].env[?(@.name=="VERSION")].value}')"
    found+=" $(sql "select (select count(*) from notes) || ' ' || string_agg(column_name, ',' order by column_name) from information_schema.columns where table_name = 'notes' and column_name <> 'id'")"
    same "the state of $app" "$1.0.0 healthy $1 $2 $3" "$found"
}
# newest_backup PURPOSE
newest_backup() { run_kk app backups "$app" "${reach[@]}" --output json 2>/dev/null | jq -er --arg purpose "$1" 'map(select(.purpose == $purpose))[0].id'; }
# rows_in ID: of a backup on the store's backup volume.
rows_in() { in_app exec db-0 -- pg_restore --data-only --file=- "/kk-backups/$1" | grep -cE '^[0-9]+(\s|$)'; }

need_notes_cluster() {
    few_hosts
    prepare
    connected_world --product
    need_lab
    grep -q 'name: local-path' "$cluster_file" || printf '  addons:\n    - name: local-path\n' >>"$cluster_file"
    need_cluster
}

# The first version has no backup. The migration of the second deletes all rows and fails, twice, and people write in between.
second_attempt_has_its_own_backup() {
    notes plain 1 "$no_backup"
    notes bad-migration 2 "$bad_migration"
    remove_notes
    deploy_notes plain
    write_notes 10
    deploy_fails bad-migration 7 'division by zero' "$app is at 1.0.0 again" 'pod migrate-.*exit code 1'
    write_notes 100
    deploy_fails bad-migration 7 "$app is at 1.0.0 again"
    is_at 1 110 v1
}

# back_up_to HOST: the cluster file names the host, and its timer takes a backup.
back_up_to() {
    sed -i '/^  backups:/d' "$cluster_file"
    printf '  backups: {host: %s, keep: 2}\n' "$1" >>"$cluster_file"
    kk notes-backup app backup "$app" "${reach[@]}"
    on "$1" systemctl is-active --quiet "kk-app-backup-$app.timer" || fail "the timer does not run on $1"
}

# After kk delete node: as docs/guide/application-backups.md says.
restore_after_node_loss() {
    says "$work/log/delete-node.log" "their data is lost with it: .*$app/data-db-0" "kk app restore $app"
    refused notes-status 12 status "${reach[@]}"
    says "$work/log/notes-status.log" "applications.* $app.*db 0/1"
    seconds_of notes_do restore latest
    ok "restored from the backup host in $seconds s"
}
not_ready() { prints_nothing in_app get statefulset "$1" -o 'jsonpath={.status.readyReplicas}'; }
