#!/bin/sh
# Writes the metrics of an application's scheduled backup for node_exporter. Installed by kk (spec.backups).
# Arguments: the application, and the seconds between two backups. systemd sets SERVICE_RESULT after a run.
set -eu
state=/var/lib/kk/app-backups/$1
metrics=/var/lib/kk/metrics
# Until the first backup succeeds, it is late from the installation of the schedule on.
if [ "${SERVICE_RESULT-}" = success ] || [ ! -e "$state/succeeded" ]; then touch "$state/succeeded"; fi
failed=1
[ "${SERVICE_RESULT-success}" != success ] || failed=0
umask 022
mkdir -p "$metrics"
{
  printf 'kk_application_backup_failed{application="%s"} %s\n' "$1" "$failed"
  printf 'kk_application_backup_timestamp_seconds{application="%s"} %s\n' "$1" "$(stat -c %Y "$state/succeeded")"
  [ "$2" = 0 ] || printf 'kk_application_backup_period_seconds{application="%s"} %s\n' "$1" "$2"
} >"$metrics/.app-backup-$1"
mv -f "$metrics/.app-backup-$1" "$metrics/app-backup-$1.prom"
