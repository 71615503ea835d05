# shellcheck shell=bash
# Calico as the network plugin: its bundle, and policies, which flannel does not know. Sourced after base.sh.
# shellcheck disable=SC2034,SC2154

# shellcheck source=tests/e2e/lib/pods.sh
source "$checkout/tests/e2e/lib/pods.sh"

network_pods=(-n kube-system daemonset/calico-node)
calico_bundle=$work/calico.tar.gz

# export_calico [IMAGE…]: the connected world has Calico in a version of its own.
export_calico() {
    local image list=$work/manifest-calico.yaml
    connected_world --calico
    rm -f "$list" "$calico_bundle"
    kk calico-manifest create manifest --with-kubernetes "$kubernetes" --arch amd64 --with-registry --network calico -f "$list"
    name_published "$kubernetes" "$list"
    sed -i -E "s#(quay\.io/calico/.*:)v.*#\1$calico_version#; s#^  images:\$#&\n    - $web_image#" "$list"
    for image; do sed -i "s#^  images:\$#&\n    - $image#" "$list"; done
    [[ $(grep -c "quay.io/calico/.*:$calico_version\$" "$list") -eq 4 ]] || fail "the manifest does not name four images of Calico"
    export_bundle calico-export "$list" "$calico_bundle"
}

refuses() { ! get_from "$1" http://web/ 2>/dev/null; }

# A policy keeps all others from the servers; a second one lets them reach each other, and a stranger still not.
policies_hold() {
    local own
    own=$(web_on node1)
    kubectl run stranger --image "$web_image" >/dev/null
    kubectl wait --for condition=Ready pod/stranger --timeout 60s >/dev/null
    eventually 30 "a stranger reaches the Service" get_from stranger http://web/
    kubectl apply -f - >/dev/null <<'POLICY'
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: nobody}
spec: {podSelector: {matchLabels: {app: web}}, policyTypes: [Ingress]}
POLICY
    eventually 30 "a NetworkPolicy keeps the stranger out" refuses stranger
    eventually 30 "it keeps the servers from each other" refuses "$own"
    kubectl apply -f - >/dev/null <<'POLICY'
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: each-other}
spec:
  podSelector: {matchLabels: {app: web}}
  ingress: [{from: [{podSelector: {matchLabels: {app: web}}}]}]
POLICY
    eventually 30 "another one lets them reach each other" all_reach_all
    refuses stranger || fail "the stranger reaches them too"
    kubectl delete networkpolicy nobody each-other >/dev/null
    eventually 30 "without policies the stranger reaches them again" get_from stranger http://web/
    kubectl delete pod stranger --grace-period 0 >/dev/null
}
