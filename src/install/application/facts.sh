# What a cluster offers an application: a line for each thing, its name and then its answer as base64. Changes nothing. Set before: kk_name
# (the application, and its namespace). Needs kk_kubectl.
# shellcheck disable=SC2154
LC_ALL=C
export LC_ALL
kk_tell() { printf '%s %s\n' "$1" "$(printf '%s' "$2" | base64 | tr -d '\n')"; }
kk_ask() {
  kk_what=$1
  shift
  kk_answer=$(kk_kubectl "$@") || exit 1
  kk_tell "$kk_what" "$kk_answer"
}
# The same of the whole cluster. An account may see no more than a namespace: then there is no line, and the status is 1.
kk_ask_all() {
  kk_what=$1
  shift
  if kk_answer=$(kk_kubectl "$@" 2>/dev/null); then
    kk_tell "$kk_what" "$kk_answer"
    return 0
  fi
  kk_why=$(kk_kubectl "$@" 2>&1 >/dev/null) || case $kk_why in *'(Forbidden)'*) return 1 ;; esac
  echo "${kk_why:-the API server answers now and then}" >&2
  exit 1
}

kk_ask version get --raw /version
# Name, whether it is ready, whether it is cordoned, the effects of its taints, its labels.
kk_ready='{.status.conditions[?(@.type=="Ready")].status}'
kk_ask_all nodes get nodes -o "jsonpath={range .items[*]}{.metadata.name}|$kk_ready|{.spec.unschedulable}|{.spec.taints[*].effect}|{.metadata.labels}{\"\\n\"}{end}" || :
kk_default='{.metadata.annotations.ingressclass\.kubernetes\.io/is-default-class}'
kk_ask_all ingress get ingressclasses -o "jsonpath={range .items[*]}{.metadata.name} $kk_default{\"\\n\"}{end}" || :
# Name, whether its volumes can grow, whether it is the default one.
kk_default='{.metadata.annotations.storageclass\.kubernetes\.io/is-default-class}'
kk_ask_all storage get storageclasses -o "jsonpath={range .items[*]}{.metadata.name} {.allowVolumeExpansion} $kk_default{\"\\n\"}{end}" || :
# Ports of nodes that others have.
kk_row='{.metadata.namespace} {.metadata.name}{range .spec.ports[*]} {.nodePort}{end}'
kk_rows="jsonpath={range .items[*]}$kk_row{\"\\n\"}{end}"
kk_ask_all ports get services --all-namespaces -o "$kk_rows" || kk_ask ports get services --namespace "$kk_name" -o "$kk_rows"
kk_row='{.metadata.name} {.spec.storageClassName} {.spec.resources.requests.storage}'
kk_ask claims get persistentvolumeclaims --namespace "$kk_name" -o "jsonpath={range .items[*]}$kk_row{\"\\n\"}{end}"
# Names of Helm releases in all namespaces.
kk_ask_all releases get secrets --all-namespaces -l 'owner=helm,status!=uninstalled,status!=superseded' \
  -o 'jsonpath={range .items[*]}{.metadata.labels.name}{"\n"}{end}' || :
# The name of the namespace if it exists, and the Pod Security level that it enforces.
kk_ask_all namespace get namespace "$kk_name" --ignore-not-found \
  -o 'jsonpath={.metadata.name} {.metadata.labels.pod-security\.kubernetes\.io/enforce}' || :
