# Files of the bundle: PATH SHA256 SIZE STAMP MODE, then USER GROUP to check, or OWNER and keep|move to apply.
# A stamp remembers size and time of what was placed; only a file that does not fit it is hashed.
# shellcheck disable=SC2152,SC2154
kk_holds_artifact() {
  [ -f "$1" ] && [ ! -L "$1" ] || return 1
  kk_stamp=$kk_state/files/$4
  kk_seen=$(kk_stat "$1") || return 1
  [ ! -f "$kk_stamp" ] || [ "$(cat -- "$kk_stamp")" != "$2 $kk_seen" ] || return 0
  [ "${kk_seen%% *}" = "$3" ] && kk_has_sum "$1" "$2" || return 1
  [ ! -d "$kk_state" ] || { kk_folder files && printf '%s\n' "$2 $kk_seen" >"$kk_stamp"; }
  return 0
}
kk_check_artifact() {
  if kk_holds_artifact "$1" "$2" "$3" "$4"; then
    kk_attributes "$1" "$5" "$6" "$7" || return kk_no_upload
  else
    ! kk_is_staged "$2" || return kk_no_upload
    return 1
  fi
}
kk_apply_artifact() {
  if kk_holds_artifact "$1" "$2" "$3" "$4"; then
    chown -- "$6" "$1"
    chmod "$5" "$1"
    return 0
  fi
  kk_staged "$2"
  kk_parents "$1"
  kk_folder files
  kk_temp=$(kk_temporary "$1")
  rm -rf --one-file-system -- "$kk_temp"
  if [ "$7" = keep ]; then cp -- "$kk_stage" "$kk_temp"; else mv -f -- "$kk_stage" "$kk_temp"; fi
  sync -- "$kk_temp" || sync
  rm -f -- "$kk_state/files/$4"
  kk_place "$kk_temp" "$1" "$5" "$6"
  printf '%s\n' "$2 $(kk_stat "$1")" >"$kk_state/files/$4"
}
