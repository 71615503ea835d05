# Functions that every script has. kk_marker and kk_state are set before.
# shellcheck disable=SC2154,SC2174
kk_say() { printf '%s %s\n' "$kk_marker" "$*" || :; }
kk_sum() { kk_line=$(sha256sum) && printf '%s' "${kk_line%% *}"; }
kk_folder() { mkdir -p -m 0700 -- "$kk_state" "$kk_state/$1"; }
kk_now() { date +%s; }
kk_temporary() { printf '%s/.%s.kk' "${1%/*}" "${1##*/}"; }
kk_parents() { mkdir -p -- "${1%/*}/"; }
kk_attributes() {
  kk_have=$(stat -L -c '%a %U %G %u %g' -- "$1" 2>/dev/null) || return 1
  # shellcheck disable=SC2086  # five words
  set -- "$2" "$3" "$4" $kk_have
  [ "$1" = "$4" ] || return 1
  [ "$2" = "$5" ] || [ "$2" = "$7" ] || return 1
  [ -z "$3" ] || [ "$3" = "$6" ] || [ "$3" = "$8" ]
}
# mv keeps the SELinux label of where a file was written, and systemd may not execute a file with that of /var/lib.
kk_has_selinux() { [ -e /sys/fs/selinux/enforce ] && command -v restorecon >/dev/null; }
kk_place() {
  chown -- "$4" "$1" && chmod "$3" "$1" || return 1
  if mv -fT -- "$1" "$2"; then
    ! kk_has_selinux || restorecon -- "$2" || return 1
    return 0
  fi
  [ -f "$2" ] && [ ! -L "$2" ] || return 1
  echo "$2 cannot be replaced (a mount?), so it is written in place" >&2
  chown -- "$4" "$2" && chmod "$3" "$2" && cat -- "$1" >"$2" && rm -f -- "$1"
}
