#!/usr/bin/env bash
# Backups of an application to a file, to another host and to S3; a rehearsal, a restore without the application, and the loss of the
# store's node. KK_STAGES names some of the scenarios.
# shellcheck source=tests/e2e/lib/base.sh
source "$(dirname "${BASH_SOURCE[0]}")/../lib/base.sh"
# shellcheck source=tests/e2e/lib/notes.sh
source "$checkout/tests/e2e/lib/notes.sh"
# shellcheck source=scripts/lib/published.sh
source "$checkout/scripts/lib/published.sh"

scripts=$checkout/scripts
file=$work/notes.tar.age
server=
has_first_data() {
    is_at 1 10 v1
    same "the file" kept "$(in_app exec web-0 -- cat /files/.upload)"
}
password_of() { kubectl --namespace "$1" exec web-0 -- printenv PGPASSWORD; }
refuses_restore() {
    refused notes-refused 3 app restore "$1" "$2" "${reach[@]}" --yes
    says "$work/log/notes-refused.log" "$3"
}

file_has_the_rows_and_the_files() {
    rm -f "$file"
    in_app create -f - >/dev/null <<<'{"apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{"name":"foreign"},"spec":{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"1Gi"}}}}'
    kk notes-backup app backup "$app" --to "$file" "${reach[@]}"
    says "$work/log/notes-backup.log" 'store/db, volume/data-web-0' 'Not in the backup: the volume foreign'
    in_app delete persistentvolumeclaim foreign >/dev/null
    write_notes 3
    in_app exec web-0 -- sh -c 'echo changed >/files/.upload'
    head -c -100 "$file" >"$file.cut"
    refuses_restore "$app" "$file.cut" 'truncated or altered'
    refuses_restore other "$file" 'is a backup of the application notes'
    notes_do restore "$file"
    has_first_data
    same "the rows in the safety copy" 13 "$(rows_in "$(newest_backup safety-copy)")"
}

rehearsal_and_restore_without_the_application() {
    local password
    password=$(password_of "$app")
    rm -f "$file"
    kk notes-backup app backup "$app" --to "$file" --stop "${reach[@]}"
    notes_do restore "$file" --as notes-test -a "$work/notes-files.tar"
    app=notes-test has_first_data
    app=notes-test remove_notes
    remove_notes
    mv "$site/backup.key" "$work/backup.key"
    refuses_restore "$app" "$file" '--backup-key'
    notes_do restore "$file" -a "$work/notes-files.tar" --backup-key "$work/backup.key"
    mv "$work/backup.key" "$site/backup.key"
    has_first_data
    same "the password" "$password" "$(password_of "$app")"
}

fetch_rclone() { conda_programs "$2" rclone="$1"; }
s3_keeps_the_newest_backups() {
    local endpoint=${KK_LAB_SUBNET%.*}.1:5008 data=$work/s3 secret
    secret=$(od -An -N12 -tx1 /dev/urandom | tr -d ' \n')
    (lock_cache && build_once rclone "$rclone_version" fetch_rclone)
    rm -rf "$data" && mkdir -p "$data/backups"
    RCLONE_AUTH_KEY="\"site,$secret\"" "$(built rclone "$rclone_version")/rclone" serve s3 --addr "$endpoint" "$data" >"$work/log/s3.log" 2>&1 &
    server=$!
    eventually 20 "the S3 server answers" curl -s -o /dev/null "http://$endpoint/"
    sed -i '/^  backups:/d' "$cluster_file"
    printf '  backups: {keep: 1, s3: {endpoint: "http://%s", bucket: backups, prefix: east, accessKeyId: site, secretAccessKey: "%s"}}\n' \
        "$endpoint" "$secret" >>"$cluster_file"
    # Larger than one part of an upload.
    in_app exec web-0 -- dd if=/dev/urandom of=/files/large bs=1M count=40 status=none
    kk notes-backup app backup "$app" "${reach[@]}"
    on node1 systemctl start "kk-app-backup-$app.service"
    same "the number of objects" 1 "$(find "$data/backups/east/$app" -name '*.tar.age' -size +40M | wc -l)"
    write_notes 1
    notes_do restore latest
    has_first_data
    in_app exec web-0 -- rm /files/large
    kill "$server"
    not_on node1 systemctl start "kk-app-backup-$app.service" 2>/dev/null || fail "a backup succeeded without its destination"
    on node1 grep -qx "kk_application_backup_failed{application=\"$app\"} 1" "/var/lib/kk/metrics/app-backup-$app.prom" || fail "no metric says so"
    refused notes-status 12 status "${reach[@]}"
    says "$work/log/notes-status.log" "$app.*the backup at .* failed"
}

node_of_the_store_is_lost() {
    back_up_to node5
    is_absent_on node1 "/etc/systemd/system/kk-app-backup-$app.timer"
    write_notes 5
    lab kill node4
    on node1 kubectl --kubeconfig /etc/kubernetes/admin.conf taint node node1 node-role.kubernetes.io/control-plane- >/dev/null
    kk delete-node delete node node4 --gone "${reach[@]}" --yes
    mv "$(without node4)" "$cluster_file"
    sed -i 's/^    worker: \[\]/    worker: [node1]/' "$cluster_file"
    chmod 600 "$cluster_file"
    eventually 120 "the store's pod is no longer ready" not_ready db
    restore_after_node_loss
    has_first_data
}
is_absent_on() { not_on "$1" test -e "$2" || fail "$2 is still on $1"; }

need_notes_cluster
trap 'rm -f "$work"/notes-*.tar "$file" "$file.cut"; [[ ! $server ]] || kill "$server" 2>/dev/null || true' EXIT
notes files 1 "$with_files"
if [[ ! ${KK_STAGES:-} ]] || is_absent namespace "$app" >/dev/null 2>&1; then
    remove_notes
    deploy_notes files
    write_notes 10
    in_app exec web-0 -- sh -c 'echo kept >/files/.upload'
fi
run_scenarios file_has_the_rows_and_the_files rehearsal_and_restore_without_the_application s3_keeps_the_newest_backups node_of_the_store_is_lost
