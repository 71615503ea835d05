# Pods that are not ready, and why. Needs kk_kubectl.

# kk_tell_waiting NAMESPACE: what keeps each of the first few, on standard error.
kk_tell_waiting() {
  kk_rows='{range .items[*]}{.metadata.name} {.status.phase} {.status.conditions[?(@.type=="Ready")].status}{"\n"}{end}'
  kk_waiting=$(kk_kubectl get pods --namespace "$1" -o "jsonpath=$kk_rows" 2>/dev/null | awk '$2 != "Succeeded" && $3 != "True" { print $1 }' | head -n 5)
  for kk_pod in $kk_waiting; do
    kk_state=$(kk_kubectl get pod "$kk_pod" --namespace "$1" -o 'jsonpath={.status.containerStatuses[*].state.waiting.reason}' 2>/dev/null)
    kk_warning=$(kk_kubectl get events --namespace "$1" --field-selector "involvedObject.name=$kk_pod,type=Warning" \
      --sort-by .lastTimestamp -o 'jsonpath={.items[-1:].message}' 2>/dev/null | tr '\n' ' ')
    echo "pod $kk_pod is not ready: ${kk_state:+$kk_state: }${kk_warning:-it has not started yet}" | cut -c1-400 >&2
  done
}
