# Prints how the components of a node are, and with kk_pods those of the cluster, for watch.rs. Changes nothing.
kk_node() {
  for kk_unit in containerd docker cri-docker kubelet; do
    echo "unit $kk_unit $(systemctl show --property NRestarts --property SubState "$kk_unit.service" | sort | cut -d= -f2 | tr '\n' ' ')"
  done
  printf 'containers '
  crictl --timeout 5s ps --all --output json --name '^kube-(apiserver|controller-manager|scheduler)$' | tr -d '\n'
  echo
}
kk_pods() {
  kk_kubectl get pods "$@" --output 'jsonpath={range .items[*]}pod {.metadata.namespace}/{.metadata.name}|{.spec.nodeName}|{.status.conditions[?(@.type=="Ready")].status}|{..restartCount}|{..state.waiting.reason}{"\n"}{end}'
}
