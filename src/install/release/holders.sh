# Namespaces and kinds (CustomResourceDefinitions) hold what others have made. Helm deletes them with all of that when a release is removed,
# and when a later revision has them no more. So kk keeps them. Needs kk_helm and kk_kubectl.

# kk_of_release ARGUMENTS…: what Helm prints about a release, and nothing if there is no such release. Fails if Helm gets no answer: that
# must never be taken for "not installed".
kk_of_release() {
  kk_helm "$@" 2>/dev/null && return
  kk_why=$(kk_helm "$@" 2>&1 >/dev/null) || case $kk_why in *'release: not found'*) return 0 ;; esac
  echo "${kk_why:-the API server answers only intermittently}" >&2
  return 1
}

# kk_holders NAMESPACE RELEASE: those of the newest revision, as kubectl names them.
kk_holders() {
  kk_manifest=$(kk_of_release get manifest "$2" --namespace "$1") || return 1
  printf '%s\n' "$kk_manifest" | grep -Eq 'kind"?: *.?(Namespace|CustomResourceDefinition)\>' || return 0
  # It fails for kinds that no longer exist, and prints the others.
  kk_objects=$(printf '%s\n' "$kk_manifest" | kk_kubectl create --dry-run=client --validate=false --output name --filename - 2>/dev/null) ||
    [ "$kk_objects" ] || { echo "the objects of release $2 cannot be listed" >&2; return 1; }
  printf '%s\n' "$kk_objects" | grep -E '^(namespace|customresourcedefinition\.apiextensions\.k8s\.io)/' || :
}

# Helm installs the kinds of a chart once, and never updates them. Needs chart.tgz in kk_folder.
# shellcheck disable=SC2154
kk_apply_kinds() {
  kk_kinds=$(kk_helm show crds "$kk_folder/chart.tgz") || return 1
  [ -z "$kk_kinds" ] || printf '%s\n' "$kk_kinds" | kk_kubectl apply --server-side --force-conflicts -f - >/dev/null
}

# kk_change ARGUMENTS…: Helm changes a release, also where others have changed its objects meanwhile. Helm 3 does so by itself.
kk_change() {
  case $(kk_helm version --short 2>/dev/null) in
    v[123].*) kk_helm "$@" ;;
    *) kk_helm "$@" --server-side=true --force-conflicts ;;
  esac
}

# The flag by which Helm goes back to the revision before where an upgrade fails.
kk_atomic() {
  case $(kk_helm version --short 2>/dev/null) in
    v[123].*) echo --atomic ;;
    *) echo --rollback-on-failure ;;
  esac
}

# kk_keep NAMESPACE RELEASE: another revision leaves them. Helm looks at this annotation of the object in the cluster then.
kk_keep() {
  kk_kept=$(kk_holders "$1" "$2") || return 1
  for kk_holder in $kk_kept; do
    kk_exists=$(kk_kubectl get "$kk_holder" --ignore-not-found --output name) || return 1
    [ "$kk_exists" ] || continue
    kk_kubectl annotate --overwrite "$kk_holder" helm.sh/resource-policy=keep >/dev/null || return 1
  done
}

# The record of a release, as Helm stores it (JSON on one line), without these objects. Each document gets a line of its own meanwhile;
# \x01 stands for an escaped quotation mark, \x02 for an escaped backslash, so that a text ends at the first quotation mark.
kk_without_holders() {
  sed -e 's/\\\\/\x02/g' -e 's/\\"/\x01/g' -e 's/"manifest":"/&\n/g' -e 's/\\n---/\n&/g' |
    sed -E '/^[^"]*\\n(\{[^{}"]*)?\x01?kind\x01?: *\x01?(Namespace|CustomResourceDefinition)\>/ s/^[^"]*//' |
    tr -d '\n' | sed -e 's/\x01/\\"/g' -e 's/\x02/\\\\/g'
}

# kk_uninstall NAMESPACE RELEASE: the release is removed, and they stay. When Helm removes a release, it looks at its own record alone.
kk_uninstall() {
  kk_left=$(kk_holders "$1" "$2") || return 1
  if [ "$kk_left" ]; then
    kk_forget_holders "$1" "$2" || return 1
    kk_left=$(kk_holders "$1" "$2") || return 1
    if [ "$kk_left" ]; then
      echo "release $2 in namespace $1 has the following in a list, and helm would delete all that is in there: $kk_left" >&2
      return 1
    fi
  fi
  kk_helm uninstall "$2" --namespace "$1" --wait --timeout 5m >/dev/null
}

# kk_forget_holders NAMESPACE RELEASE [REVISION]: of the newest revision where none is named.
kk_forget_holders() { kk_edit "$1" "$2" "${3-}" kk_without_holders; }

# kk_edit NAMESPACE RELEASE REVISION COMMAND: Helm's record of a revision, of the newest where none is named, goes through a command.
kk_edit() {
  kk_edited=${3:-$(kk_helm history "$2" --namespace "$1" --max 1 --output json | sed -n 's/.*"revision":\([0-9]*\).*/\1/p')}
  kk_record=sh.helm.release.v1.$2.v$kk_edited
  # It may have passwords in it.
  kk_records=$(mktemp -d) || return 1
  kk_kubectl get secret "$kk_record" --namespace "$1" --output 'jsonpath={.data.release}' | base64 -d | base64 -d |
    gunzip >"$kk_records/old" && [ -s "$kk_records/old" ] && "$4" <"$kk_records/old" >"$kk_records/new" &&
    gzip <"$kk_records/new" | base64 -w0 | base64 -w0 >"$kk_records/data" &&
    printf '{"data":{"release":"%s"}}' "$(cat "$kk_records/data")" >"$kk_records/patch" &&
    kk_kubectl patch secret "$kk_record" --namespace "$1" --type merge --patch-file "$kk_records/patch" >/dev/null
  kk_status=$?
  rm -rf -- "$kk_records"
  return "$kk_status"
}
