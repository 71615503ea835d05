# The Corefile of CoreDNS. Standard input of kk_input is how it is to be. What else is in its ConfigMap stays: pods of a CoreDNS that others have
# installed may need it to start.
kk_is_configured() {
  kk_found=$(kk_kubectl --namespace kube-system get configmap coredns --ignore-not-found --output 'jsonpath={.data.Corefile}') || return 75
  [ "$(kk_input)" = "$kk_found" ]
}
kk_configure() {
  kk_input >/run/kk/Corefile
  kk_kubectl --namespace kube-system create configmap coredns --from-file=Corefile=/run/kk/Corefile --dry-run=client --output yaml >/run/kk/coredns.yaml
  kk_kubectl --namespace kube-system patch configmap coredns --type merge --patch-file /run/kk/coredns.yaml
  rm -f /run/kk/Corefile /run/kk/coredns.yaml
  kk_kubectl --namespace kube-system rollout restart deployment/coredns
}
