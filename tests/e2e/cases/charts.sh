#!/usr/bin/env bash
# One chart in three ways: from a repository by way of the bundle, from the private registry, from beside the cluster file. Each is
# installed, changed, broken on purpose while a client asks it, and removed; kk is killed in the middle of changes.
# shellcheck source=tests/e2e/lib/base.sh
source "$(dirname "${BASH_SOURCE[0]}")/../lib/base.sh"


repository=127.0.0.1:8098
served=$work/charts
ways=(carried pushed beside)

# A repository as `helm repo index` makes it, for the connected side.
start_repository() {
    need_packages python3 curl
    mkdir -p "$served"
    local helm
    helm=$(built helm "$helm_version")/helm
    "$helm" package "$checkout/tests/fixtures/charts/shop" --destination "$served" >/dev/null
    "$helm" repo index "$served" --url "http://$repository"
    python3 -m http.server --bind "${repository%:*}" --directory "$served" "${repository#*:}" >"$work/log/charts-repository.log" 2>&1 &
    repository_pid=$!
}

export_with_chart() {
    local manifest=$work/manifest-charts.yaml
    { cat "$work/manifest-$kubernetes_release.yaml"; echo "  charts: [{name: shop, version: 1.0.0, repo: \"http://$repository\"}]"; } >"$manifest"
    bundle=$work/charts.tar.gz
    rm -f "$bundle" "${manifest%.yaml}.lock"
    kk charts-export artifact export -m "$manifest" -o "$bundle" --mirror "*=http://127.0.0.1:${KK_UPSTREAM_PORT:-8480}" \
        --mirror "$repository=http://$repository" --yes
}

# What a team does that has a chart of its own inside.
push_chart() {
    on node1 sh -c 'cat >/root/shop-1.0.0.tgz' <"$served/shop-1.0.0.tgz"
    # shellcheck disable=SC2016 # For the shell there.
    on node1 sh -ec 'export HOME=/root
        printf %s "$1" | /etc/kubernetes/kk/helm registry login dockerhub.kubekey.local --username admin --password-stdin --ca-file /etc/containerd/registry-ca.crt
        /etc/kubernetes/kk/helm push /root/shop-1.0.0.tgz oci://dockerhub.kubekey.local/charts --ca-file /etc/containerd/registry-ca.crt
        /etc/kubernetes/kk/helm registry logout dockerhub.kubekey.local' sh "$(<"$site/pki/registry.password")" >"$work/log/charts-push.log" 2>&1
}

# name_addons REPLICAS PATH: all three, with these values.
name_addons() {
    local values="{replicas: $1, path: $2}"
    cp "$made" "$cluster_file"
    cat >>"$cluster_file" <<ADDONS
  addons:
    - {name: carried, timeout: 25, sources: {chart: {name: shop, version: 1.0.0, wait: true, values: $values}}}
    - {name: pushed, timeout: 25, sources: {chart: {name: shop, version: 1.0.0, repo: "oci://dockerhub.kubekey.local/charts", wait: true, values: $values}}}
    - {name: beside, timeout: 25, sources: {chart: {path: charts/shop, wait: true, values: $values}}}
ADDONS
}
replicas() { kubectl get deployment "$1" -o jsonpath='{.spec.replicas}/{.status.readyReplicas}'; }
apply() { kk "$1" addon apply "${@:2}" "${reach[@]}" -a "$bundle" --yes; }

# A client that asks one of them all the while; each answer that is none is a line.
start_client() {
    local port
    port=$(kubectl get service "$1" -o jsonpath='{.spec.ports[0].nodePort}')
    : >"$work/unanswered-requests"
    (while :; do
        curl --silent --fail --max-time 2 --output /dev/null "http://$(address node4):$port/" || date >>"$work/unanswered-requests"
        sleep 0.1
    done) &
    client_pid=$!
}
stop_client() {
    kill "$client_pid"
    wait "$client_pid" 2>/dev/null || :
    [[ ! -s $work/unanswered-requests ]] || fail "$(wc -l <"$work/unanswered-requests") requests had no answer"
}

prepare
need_cluster
made=$work/cluster-before-charts.yaml
cp "$cluster_file" "$made"
trap 'kill "${repository_pid:-}" "${client_pid:-}" 2>/dev/null || :; cp "$made" "$cluster_file"' EXIT
start_repository
export_with_chart
mkdir -p "$state/charts"
cp -r "$checkout/tests/fixtures/charts/shop" "$state/charts/"
reach=(-f "$cluster_file" --known-hosts "$state/known_hosts")

name_addons 1 /
refused charts-not-pushed 7 addon apply "${reach[@]}" -a "$bundle" --yes
says "$work/log/charts-not-pushed.log" 'chart dockerhub.kubekey.local/charts/shop:1.0.0 cannot be fetched from the private registry'
# Helm comes with the first of them.
sed -i '/name: pushed/d' "$cluster_file"
apply charts-first
push_chart
name_addons 1 /
apply charts-all
for way in "${ways[@]}"; do [[ $(replicas "$way") == 1/1 ]] || fail "the chart that is $way does not run"; done
ok "a chart of a repository, one of the private registry and one beside the cluster file are installed"

name_addons 2 /
apply charts-changed
for way in "${ways[@]}"; do [[ $(replicas "$way") == 2/2 ]] || fail "the chart that is $way has not changed"; done
ok "all three are changed"

for way in "${ways[@]}"; do
    start_client "$way"
    name_addons 2 /nothing-there
    refused "charts-broken-$way" 7 addon apply "$way" "${reach[@]}" -a "$bundle" --yes
    [[ $(replicas "$way") == 2/2 ]] || fail "$way is not as before: $(replicas "$way")"
    stop_client
done
ok "what never becomes ready is rolled back, and each request meanwhile is answered"

for moment in 1 2 3 4 5 6 7 8 9 10; do
    name_addons $((moment % 2 + 1)) /
    after=$(awk -v moment="$moment" 'BEGIN { print 0.6 + moment * 0.7 }')
    timeout --signal KILL "$after" "$KK" addon apply "${reach[@]}" -a "$bundle" --yes >"$work/log/charts-killed-$moment.log" 2>&1 </dev/null || :
    apply "charts-after-$moment"
    for way in "${ways[@]}"; do
        [[ $(replicas "$way") == "$((moment % 2 + 1))/$((moment % 2 + 1))" ]] || fail "after a kill at $after s $way is not as its values say: $(replicas "$way")"
    done
done
ok "killed at ten moments, the next run converges each time"

for way in "${ways[@]}"; do kk "charts-remove-$way" addon remove "$way" "${reach[@]}" --yes; done
[[ $(kubectl get deployments,services -o name) == service/kubernetes ]] || fail "something is left of the charts"
ok "all three are removed with what they made"
