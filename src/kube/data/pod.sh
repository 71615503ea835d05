# Functions that move data in a pod. Each reports on standard error, in lines of the form "kk-NAME VALUE". kk compares these, because
# kubectl exec can end early with exit code 0.
kk_report() { printf '\nkk-%s %s\n' "$1" "$2" >&2; }
kk_free() { df -Pk /kk-backups | { read -r _ && read -r _ _ _ kk_kib _ && echo "$kk_kib"; }; }

# kk_count NAME: copies its input to its output, and reports the number of bytes.
kk_count() {
  kk_fifo=/dev/shm/kk-$1-$$
  rm -f "$kk_fifo" && mkfifo -m 600 "$kk_fifo" || return
  kk_report "$1" "$(wc -c <"$kk_fifo")" &
  tee "$kk_fifo"
  wait
  rm -f "$kk_fifo"
}

# kk_send COMMAND…, kk_receive COMMAND…
kk_send() { { "$@" </dev/null; kk_report sender $?; } | kk_count sent; }
kk_receive() { kk_count received | { "$@" >/dev/null; kk_status=$?; kk_report receiver $kk_status; [ $kk_status != 0 ] || cat >/dev/null; }; }

# See download.sh.
kk_linger() { kk_report end 0; cat >/dev/null; }

# kk_write FILE KIB: stores its input, if that much space is free.
kk_write() {
  kk_kib=$(kk_free)
  if [ "${kk_kib:-$2}" -lt "$2" ]; then
    echo "No space left on device: $kk_kib KiB are free, and about $2 KiB are needed" >&2
    return 1
  fi
  (umask 077 && cat >"/kk-backups/$1") && { sync "/kk-backups/$1" 2>/dev/null || sync; } && kk_measure "$1"
}
kk_read() { cat "/kk-backups/$1"; }
kk_measure() {
  kk_sum=$(sha256sum <"/kk-backups/$1") || return
  kk_report sha256 "${kk_sum%% *}"
  kk_report size "$(wc -c <"/kk-backups/$1")"
  kk_report free "$(kk_free)"
}
kk_used() { kk_report used "$(du -sk "$1" 2>/dev/null | cut -f1)"; }

# The archive has no entry for the volume's root, whose mode and time an ordinary user cannot set.
kk_entries() { find . -mindepth 1 -maxdepth 1 ! -name lost+found "$@"; }
kk_pack() {
  cd /kk-volume || return
  kk_names=$(kk_entries) || return
  [ "$kk_names" ] || { dd if=/dev/zero bs=10240 count=1 2>/dev/null; return; }
  printf '%s\n' "$kk_names" | tar -c -f - --numeric-owner -T -
  kk_status=$?
  # For GNU tar, 1 means that a file changed while it was read.
  case $kk_status$(tar --version 2>/dev/null) in 1*'GNU tar'*) return 0 ;; esac
  return $kk_status
}
kk_unpack() { cd /kk-volume && kk_entries -exec rm -rf {} + && tar -x -p -f - --numeric-owner; }
