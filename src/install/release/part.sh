# Installs one release of an application. Follows unpack.sh, holders.sh and take_over.sh. Set before: kk_digest, kk_timeout (seconds), kk_verb
# (with its flags), kk_wait (yes, or nothing). A failure is left as it is: the application's ledger decides what follows.
# shellcheck disable=SC2154,SC2086
kk_apply_kinds || exit 1
kk_keep "$kk_namespace" "$kk_name" || exit 1
until kk_change $kk_verb "$kk_name" "$kk_folder/chart.tgz" --skip-crds --description "kk $kk_digest" \
  --timeout "${kk_timeout}s" ${kk_wait:+--wait} "$@" 2>"$kk_folder/said" >/dev/null; do
  kk_take_over || { cat "$kk_folder/said" >&2; exit 1; }
done
