#!/usr/bin/env bash
# Headlamp behind the address of monitoring: who logs in as admin changes the cluster, who logs in as viewer reads it, and nobody else gets in,
# not even from inside. It outlives its node. Makes a cluster of its own on three hosts.
# shellcheck source=tests/e2e/lib/base.sh
source "$(dirname "${BASH_SOURCE[0]}")/../lib/base.sh"

[[ ${KK_HEADLAMP_IMAGE:-} ]] || skip_case "KK_HEADLAMP_IMAGE names no image of Headlamp"

few_hosts
console_bundle=$work/console.tar.gz
pages=https://$(address node1):30900
api=$pages/headlamp/clusters/main

# as ACCOUNT ARGUMENTS…: what a browser with this login gets.
as() {
    local file=monitoring
    [[ $1 != viewer ]] || file=monitoring-viewer
    curl --http1.1 --silent --show-error --max-time 20 --cacert "$site/pki/registry-ca.crt" --user "$1:$(<"$site/pki/$file.password")" "${@:2}"
}
status_as() { as "$1" --output /dev/null --write-out '%{http_code}' "${@:2}"; }
# answers WHAT CODE ACCOUNT ARGUMENTS…; the pages take some seconds to find a console that has just started.
answers() {
    local found try
    for try in {1..10}; do
        found=$(status_as "${@:3}") || true
        [[ $found == 503 && $2 != 503 && $try -lt 10 ]] || break
        sleep 2
    done
    [[ $found == "$2" ]] || fail "$1: $found, and not $2"
}
config_map() { printf '{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "%s"}}' "$1"; }
write=(--header 'Content-Type: application/json' --header "Origin: $pages" --data)
shows_pages() { [[ $(as "$1" --fail "$pages/headlamp/") == *"headlampBaseUrl = '/headlamp'"* ]]; }
sees_down() { as "$1" --fail "$api/api/v1/nodes/$2" | jq -e '.status.conditions[] | select(.type == "Ready").status == "Unknown"'; }
monitoring_sees_down() {
    as viewer --fail --get "$pages/prometheus/api/v1/query" \
        --data-urlencode "query=kube_node_status_condition{node=\"$1\", condition=\"Ready\", status=\"unknown\"} == 1" | jq -e '.data.result != []'
}

prepare
connected_world --console
write_manifest "$kubernetes_release"
sed -i 's/^  addons: .*/  addons: [headlamp]/' "$manifest"
rm -f "$console_bundle"
export_bundle console-export "$manifest" "$console_bundle"
write_manifest "$kubernetes_release"
bundle=$console_bundle
create_arguments
fresh_lab

printf '  addons: [{name: headlamp}]\n' >>"$cluster_file"
refused console-alone 3 "${create[@]}"
says "$work/log/console-alone.log" 'it uses the address and the credentials of monitoring'
printf '  monitoring: {enabled: true}\n' >>"$cluster_file"
seconds_of create_cluster console-create
says "$work/log/console-create.log" "^web console +$pages/headlamp/, with the same login"
ok "a cluster with Headlamp is made in $seconds s, and kk says where it is"
create_cluster console-again
says "$work/log/console-again.log" 'create cluster: 3 hosts, 0 changed, '

for account in admin viewer; do eventually 60 "$account sees the pages" shows_pages "$account"; done
[[ $(curl -s -o /dev/null -w '%{http_code}' --cacert "$site/pki/registry-ca.crt" "$pages/headlamp/") == 401 ]] || fail "the pages want no login"
answers "viewer sees nodes" 200 viewer "$api/api/v1/nodes"
answers "viewer sees pods" 200 viewer "$api/api/v1/namespaces/kube-system/pods"
answers "viewer sees no Secrets" 403 viewer "$api/api/v1/namespaces/kube-system/secrets"
answers "viewer writes nothing" 403 viewer "${write[@]}" "$(config_map viewers)" "$api/api/v1/namespaces/default/configmaps"
answers "viewer deletes nothing" 403 viewer --request DELETE "$api/api/v1/namespaces/kube-system/configmaps/coredns"
kubectl --namespace kube-system get configmap coredns >/dev/null
ok "viewer reads, and changes nothing"
answers "admin sees Secrets" 200 admin "$api/api/v1/namespaces/kube-system/secrets"
answers "admin writes" 201 admin "${write[@]}" "$(config_map admins)" "$api/api/v1/namespaces/default/configmaps"
answers "a page of another site writes nothing" 403 admin --header 'Content-Type: application/json' --header 'Origin: https://example.com' \
    --data "$(config_map others)" "$api/api/v1/namespaces/default/configmaps"
[[ $(kubectl get configmaps --output name | grep -c 's$') -eq 1 ]] || fail "others have written too: $(kubectl get configmaps --output name)"
ok "admin changes the cluster, and a page of another site does not do so in the name of admin"

# From a node, past the pages. Only they have the key.
from_node1() { nsenter --target "$(docker inspect --format '{{.State.Pid}}' "$lab_name-node1")" --net "$@"; }
for role in admin viewer; do
    service=$(kubectl --namespace monitoring get service "headlamp-$role" --output jsonpath='{.spec.clusterIP}')
    pod=$(kubectl --namespace monitoring get pods --selector "app.kubernetes.io/component=$role" --output jsonpath='{.items[0].status.podIP}')
    for at in "https://$service:8443" "http://$pod:4466"; do
        if from_node1 curl --silent --insecure --max-time 5 --output /dev/null "$at/headlamp/"; then fail "$at lets everybody in"; fi
    done
done
ok "inside the cluster nobody reaches Headlamp but through the pages"

# Kubernetes takes 50 seconds to give a node up, and by default five minutes more for its pods.
kubectl cordon node1 >/dev/null
kubectl --namespace monitoring delete pods --field-selector spec.nodeName=node1 \
    --selector 'app.kubernetes.io/name in (headlamp, kube-state-metrics)' >/dev/null
kubectl --namespace monitoring rollout status deployment/headlamp-admin deployment/headlamp-viewer deployment/kube-state-metrics --timeout 50s >/dev/null
kubectl uncordon node1 >/dev/null
lab kill node4
for account in admin viewer; do eventually 200 "$account sees that the node of Headlamp is down" sees_down "$account" node4; done
eventually 60 "monitoring sees it too" monitoring_sees_down node4
lab start node4
eventually 120 "node4 is back" kubectl wait --for condition=Ready node/node4 --timeout 1s

kk console-remove addon remove headlamp -f "$cluster_file" --known-hosts "$state/known_hosts" --yes
answers "the pages go on without it" 302 admin "$pages/"
delete_cluster console-delete
