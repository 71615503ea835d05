# A release of Helm. Set before: kk_name, kk_namespace, kk_folder (with chart.base64 and the files of values, values-0.yaml and so on),
# kk_digest (of all that it is made from), kk_program (Helm), kk_kubeconfig, kk_wait (yes, or nothing), kk_timeout (seconds), kk_tries, kk_pause
# (seconds between them), kk_flags (one for Helm, or nothing).
# shellcheck disable=SC2154

# Helm keeps files for later in the user's folder.
kk_helm() { HOME=$kk_folder "$kk_program" --kubeconfig "$kk_kubeconfig" --namespace "$kk_namespace" "$@"; }
kk_last() { kk_of_release history "$kk_name" --max 1 --output json; }

# The newest revision is deployed, and was made from this very chart with these values. Whoever rolls back, or upgrades by hand, makes
# another one.
kk_is_released() {
  case $(kk_last) in
    *'"status":"deployed"'*"\"description\":\"kk $kk_digest\""*) ;;
    *) return 1 ;;
  esac
}

# A first revision that came to nothing goes with all that it made. Where it has objects that were there before, only its record goes.
kk_undo() {
  if [ -s "$kk_folder/taken" ]; then
    kk_kubectl delete secrets --namespace "$kk_namespace" --selector "owner=helm,name=$kk_name" >/dev/null
  else
    kk_uninstall "$kk_namespace" "$kk_name"
  fi
}

# Helm refuses to change a release whose last change was interrupted.
kk_heal() {
  case $(kk_last) in
    *'"status":"pending-install"'* | *'"status":"uninstalling"'*) kk_undo ;;
    *'"status":"pending-'*) kk_keep "$kk_namespace" "$kk_name" && kk_change rollback "$kk_name" >/dev/null ;;
  esac
}

kk_upgrade() {
  set -- ${kk_flags:+"$kk_flags"}
  for kk_values in "$kk_folder"/values-*.yaml; do
    [ ! -e "$kk_values" ] || set -- "$@" --values "$kk_values"
  done
  : >"$kk_folder/said"
  kk_now=$(kk_last) || return 1
  if [ "$kk_now" ]; then
    kk_keep "$kk_namespace" "$kk_name" || return 1
    [ -z "$kk_wait" ] || set -- "$@" "$(kk_atomic)"
  else
    # After a first revision Helm would remove Namespaces too: kk_undo does it.
    [ -z "$kk_wait" ] || set -- "$@" --wait
  fi
  kk_change upgrade "$kk_name" "$kk_folder/chart.tgz" --install --skip-crds --description "kk $kk_digest" \
    --timeout "${kk_timeout}s" "$@" 2>"$kk_folder/said" >/dev/null
}

# Objects of the chart may be its own Namespace, which Helm only takes when it is there before and handed over.
kk_namespace_is_there() {
  [ "$(kk_kubectl get namespace "$kk_namespace" --ignore-not-found --output name)" ] ||
    { kk_kubectl create namespace "$kk_namespace" && kk_kubectl label namespace "$kk_namespace" "name=$kk_namespace"; } >/dev/null
}

kk_upgrade_all() {
  until kk_upgrade; do
    kk_take_over || return 1
  done
  rm -f -- "$kk_folder/taken"
}

# A release of this name that somebody else installed, of another chart, is not to be replaced. Of ours, one revision at least says so.
kk_is_free() {
  kk_history=$(kk_of_release history "$kk_name" --output json) || return 1
  [ "$kk_history" ] || return 0
  kk_chart=$(kk_helm show chart "$kk_folder/chart.tgz" | sed -n 's/^name: *//p' | tr -d \"\')
  case $kk_history in
    *'"description":"kk '* | *"\"chart\":\"$kk_chart-"*) return 0 ;;
  esac
  echo "the cluster has a release $kk_name in namespace $kk_namespace, of another chart, which kk did not install" >&2
  echo "remove it with helm uninstall, or leave $kk_name out of the cluster file" >&2
  return 1
}

kk_release() {
  base64 -d "$kk_folder/chart.base64" >"$kk_folder/chart.tgz" || return 1
  kk_is_free || return 1
  kk_apply_kinds || return 1
  kk_namespace_is_there || return 1
  while :; do
    kk_heal || :
    kk_before=$(kk_last) || return 1
    if kk_upgrade_all; then return 0; fi
    cat "$kk_folder/said" >&2
    [ -z "$kk_wait" ] || kk_tell_waiting "$kk_namespace"
    # With objects that were there before it stays as it is, and the next attempt goes on from there.
    [ "$kk_before" ] || [ -z "$kk_wait" ] || [ -s "$kk_folder/taken" ] || [ -z "$(kk_last)" ] || kk_undo || :
    kk_tries=$((kk_tries - 1))
    [ "$kk_tries" -gt 0 ] || return 1
    sleep "$kk_pause"
  done
}
