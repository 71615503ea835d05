# What is uploaded lies in the folder staging under its digest: SHA256.part while it arrives, SHA256 once it was checked.
# shellcheck disable=SC2154
# OpenSSL uses the processor's instructions for SHA-256, and the sha256sum of many systems does not. Where it is missing or says
# something else, sha256sum decides.
kk_has_sum() {
  case $(openssl dgst -sha256 -r <"$1" 2>/dev/null) in "$2 "*) return 0 ;; esac
  kk_got=$(kk_sum <"$1") && [ "$kk_got" = "$2" ]
}
kk_is_staged() {
  kk_stage=$kk_state/staging/$1
  [ -f "$kk_stage" ] || return 1
  kk_booted=$(sed -n 's/^btime //p' /proc/stat)
  [ "$(stat -c %Y -- "$kk_stage")" -lt "${kk_booted:-0}" ] || return 0
  kk_has_sum "$kk_stage" "$1" && touch -- "$kk_stage" && return 0
  rm -f -- "$kk_stage"
  return 1
}
kk_staged() {
  ! kk_is_staged "$1" || return 0
  [ -f "$kk_stage.part" ] || { echo "$kk_stage.part was not uploaded" >&2; return 1; }
  kk_has_sum "$kk_stage.part" "$1" || { echo "$kk_stage.part arrived as sha256:$kk_got" >&2; rm -f -- "$kk_stage.part"; return 1; }
  mv -fT -- "$kk_stage.part" "$kk_stage"
}
kk_stat() { TZ=UTC0 stat -c '%s %y' -- "$1"; }
