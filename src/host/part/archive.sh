# Archives: NAME SHA256 FOLDER ASKED [STRIP MEMBER…]. ASKED stands for digest, folder and members together.
# Beside a record of names lies what stat said of them, so that a check hashes no file.
# shellcheck disable=SC2016,SC2152,SC2154,SC2164
kk_stat_archive() {
  printf '%s\n' "$2"
  cd -- "$1" && TZ=UTC0 xargs -0 -r stat -c '%a %s %y %n' -- <"$3"
}
kk_holds_archive() {
  kk_record=$kk_state/archives/$1
  [ -f "$kk_record.names" ] && [ -f "$kk_record" ] && [ -d "$3" ] || return 1
  [ "$(kk_stat_archive "$3" "$4" "$kk_record.names" 2>/dev/null | kk_sum)" = "$(kk_sum <"$kk_record")" ]
}
kk_check_archive() {
  kk_holds_archive "$@" && return 0
  ! kk_is_staged "$2" || return kk_no_upload
  return 1
}
kk_apply_archive() {
  kk_name=$1 kk_sha=$2 kk_into=$3 kk_asked=$4 kk_strip=$5
  shift 5
  kk_staged "$kk_sha"
  kk_record=$kk_state/archives/$kk_name
  kk_temp=$kk_into/.$kk_name.kk
  kk_folder archives
  mkdir -p -- "$kk_into"
  rm -f -- "$kk_record"
  rm -rf --one-file-system -- "$kk_temp"
  mkdir -m 0700 -- "$kk_temp"
  tar -xf "$kk_stage" -C "$kk_temp" --no-same-owner --strip-components="$kk_strip" -- "$@"
  cd -- "$kk_temp"
  find . ! -type d -print0 >"$kk_record.names"
  [ -s "$kk_record.names" ] || { echo "the archive holds none of the asked files" >&2; return 1; }
  find . -type f -exec sync -- {} + || sync
  find . -mindepth 1 -type d -exec sh -c 'into=$1; shift; for each; do mkdir -p -- "$into/$each" || exit 1; done' \
    sh "$kk_into" {} +
  xargs -0 sh -c 'into=$1; shift; for each; do mv -fT -- "$each" "$into/$each" || exit 1; done' \
    sh "$kk_into" <"$kk_record.names"
  ! kk_has_selinux || (cd -- "$kk_into" && xargs -0 restorecon -- <"$kk_record.names")
  cd /
  rm -rf --one-file-system -- "$kk_temp"
  (kk_stat_archive "$kk_into" "$kk_asked" "$kk_record.names") >"$kk_record.new"
  mv -fT -- "$kk_record.new" "$kk_record"
}
