# Names are resolved while a node is drained. kubeadm gives CoreDNS no PodDisruptionBudget, and often both of its pods are on one node:
# a drain would evict them at once. kk adds no budget, because it would block the drain of a cluster's only node.
#
# Set before: kk_node, which is cordoned. kk_kubectl is kubectl as administrator.
# shellcheck disable=SC2154

# Prints nothing where the node may be drained. Else "starting", "alone", or "evict" and a pod's name.
kk_dns_state() {
  kk_columns='NAME:.metadata.name,NODE:.spec.nodeName,ENDS:.metadata.deletionTimestamp'
  kk_columns=$kk_columns',READY:.status.conditions[?(@.type=="Ready")].status,WHY:.status.conditions[?(@.type=="PodScheduled")].reason'
  kk_kubectl -n kube-system get pods -l k8s-app=kube-dns --no-headers -o "custom-columns=$kk_columns" 2>/dev/null |
    awk -v node="$kk_node" '
      $3 != "<none>" { next }
      $2 == node { if ($4 == "True") { here++; pod = $1 }; next }
      $4 == "True" || $5 == "Unschedulable" { settled = 1 }
      { starting = 1 }
      END { if (here && !settled) print (starting ? "starting" : (here > 1 ? "evict " pod : "alone")) }'
}

# By eviction, so that a budget of the site's own holds.
kk_evict_dns() {
  printf '{"apiVersion":"policy/v1","kind":"Eviction","metadata":{"name":"%s"}}' "$1" |
    kk_kubectl create --raw "/api/v1/namespaces/kube-system/pods/$1/eviction" -f - >/dev/null 2>&1
}

# One pod goes first, and has a minute to be ready elsewhere. Whatever fails here, the drain follows.
kk_move_dns() {
  kk_until=$(($(date +%s) + 60))
  kk_evicted=
  while [ "$(date +%s)" -lt "$kk_until" ]; do
    kk_state=$(kk_dns_state) || return 0
    case $kk_state:$kk_evicted in
      :* | alone:) return 0 ;;
      evict*:)
        kk_evict_dns "${kk_state#evict }" || return 0
        kk_evicted=yes
        ;;
    esac
    sleep 1
  done
}
