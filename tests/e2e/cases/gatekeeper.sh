#!/usr/bin/env bash
# The sample gatekeeper.yaml at a site with Traefik, monitoring and a Redis outside the cluster: HTTPS, node ports, its alert, daily work
# without the bundle, an upgrade by delta, a rollback, and its removal.
# shellcheck source=tests/e2e/lib/monitoring.sh
source "$(dirname "${BASH_SOURCE[0]}")/../lib/monitoring.sh"

few_hosts
reach=(-f "$cluster_file" --known-hosts "$state/known_hosts")
redis=$robots:6380
trusted=$site/pki/registry-ca.crt

# pack VERSION RELEASE [OPTION…]: version 2 has another name for its alert, and one node port fewer.
pack() {
    local file=$work/gatekeeper-$1.yaml
    sed "s/1\.0\.0/$1/; s/^  release: .*/  release: $2\n  helm: $helm_version\n  kubectl: $kubernetes/" \
        "$checkout/manifests/samples/gatekeeper.yaml" >"$file"
    [[ $2 == 1 ]] || sed -i 's/GatekeeperRejectsRequests/GatekeeperRejects/; s/, nodePort: 30081//' "$file"
    export_bundle "gatekeeper-export-$1" "$file" "${file%.yaml}.tar.gz" "${@:3}"
}
get() { curl --silent --show-error --fail --max-time 5 "$@"; }
by_name() { get --cacert "$trusted" --resolve "$1.example.com:30443:$(address node1)" "https://$1.example.com:30443/"; }
by_port() { get "http://$(address node4):$1"; }
answers() { "${@:2}" | grep -E "^$1 "; }
# serves VERSION
serves() {
    eventually 30 "api.example.com answers over HTTPS" answers "proxy $1" by_name api
    eventually 30 "admin.example.com answers over HTTPS" answers "admin $1" by_name admin
    eventually 30 "port 30080 answers" answers "proxy $1" by_port 30080
}
pods() { kubectl -n gatekeeper get pods -o "jsonpath={.items[*].$1}"; }
rules() { kubectl -n monitoring get configmap application-rules -o 'jsonpath={.data.gatekeeper\.yaml}'; }
alert_is() { { run_kk app status gatekeeper "${reach[@]}" --output json || true; } | jq -e --arg state "$1" '.alerts[0].state == $state'; }
was_sent() { grep "$1:GatekeeperRejectsRequests" "$messages"; }
is_rejecting() { curl --silent --max-time 5 "http://$(address node4):30080/forbidden?[1-20]" && was_sent firing; }
has_dashboard() { page /vmui/custom-dashboards | jq -e '.dashboardsSettings[] | select(.title == "gatekeeper: Traffic")'; }

install() {
    bundle=$work/gatekeeper-platform.tar
    manifest_addons=monitoring bundle_of "$kubernetes" "$bundle" "docker.io/library/traefik:$traefik_version"
    create_arguments
    sed -i 's/^    worker: .*/    worker: [node1, node4]/' "$cluster_file"
    printf '  monitoring:\n    enabled: true\n    receivers: [{name: webhook, type: webhook, url: "%s"}]\n' \
        "http://$robots:$robots_port/webhook" >>"$cluster_file"
    create_cluster gatekeeper-create
}

needs_an_ingress_controller() {
    printf 'domain: example.com\nredis: "%s"\n' "$redis" >"$state/gatekeeper.settings.yaml"
    refused gatekeeper-no-ingress 5 app deploy -a "$work/gatekeeper-1.0.0.tar.gz" "${reach[@]}" --yes
    says "$work/log/gatekeeper-no-ingress.log" 'the cluster has no ingress controller'
    is_absent namespace gatekeeper || fail "the namespace was created"
    sed "s/:VERSION/:$traefik_version/" "$checkout/tests/fixtures/traefik.yaml" | kubectl apply -f - >/dev/null
}

deploys() {
    kk gatekeeper-deploy app deploy -a "$work/gatekeeper-1.0.0.tar.gz" "${reach[@]}" --yes
    serves 1.0.0
    answers "admin 1.0.0" by_port 30081 >/dev/null || fail "port 30081 does not answer"
    (($(redis-cli -h "${redis%:*}" -p "${redis#*:}" get requests) >= 2)) || fail "Redis has not counted the requests"
    same "the nodes of the pods" "node1 node4" "$(pods spec.nodeName | tr ' ' '\n' | sort | xargs)"
    same "the address of gatekeeper-1" "$(pods status.podIP | cut -d' ' -f2)" "$(by_port '30081/lookup?gatekeeper-1.gatekeeper-pods')"
    on node4 test -s /data0/started-1.0.0 || fail "the pod has not written to the directory of its node"
    kk gatekeeper-status status "${reach[@]}"
    kk gatekeeper-again app deploy -a "$work/gatekeeper-1.0.0.tar.gz" "${reach[@]}" --yes
    says "$work/log/gatekeeper-again.log" 'app deploy: .* 0 changed'
}

alerts() {
    eventually 240 "Prometheus has the rule" alert_is inactive
    eventually 120 "the dashboard is listed" has_dashboard
    eventually 240 "the alert reaches the webhook" is_rejecting
    refused gatekeeper-firing 12 app status gatekeeper "${reach[@]}"
    says "$work/log/gatekeeper-firing.log" 'GatekeeperRejectsRequests +FIRING' 'https://admin.example.com'
}

daily_work() {
    local before
    kk gatekeeper-logs app logs gatekeeper "${reach[@]}"
    says "$work/log/gatekeeper-logs.log" 'gatekeeper-0.*gatekeeper 1.0.0 listens' 'gatekeeper-1.*listens'
    before=$(pods metadata.uid)
    kk gatekeeper-restart app restart gatekeeper "${reach[@]}" --yes
    prints_nothing comm -12 <(tr ' ' '\n' <<<"$before" | sort) <(pods metadata.uid | tr ' ' '\n' | sort) || fail "a pod was not replaced"

    refused gatekeeper-three 5 app set gatekeeper copies=3 "${reach[@]}" --yes
    says "$work/log/gatekeeper-three.log" 'needs 3 ready nodes'
    kk gatekeeper-plan app set gatekeeper copies=1 "${reach[@]}" --dry-run
    says "$work/log/gatekeeper-plan.log" 'gatekeeper copies: 2 → 1'
    openssl req -x509 -newkey rsa:2048 -nodes -days 90 -subj /CN=site -addext 'subjectAltName=DNS:*.example.com' \
        -keyout "$work/site.key" -out "$work/site.crt" 2>/dev/null
    kk gatekeeper-set app set gatekeeper copies=1 "tlsCertificate=@$work/site.crt" "tlsKey=@$work/site.key" "${reach[@]}" --yes
    says "$state/gatekeeper.settings.yaml" '^copies: 1$' '^domain: example.com$'
    trusted=$work/site.crt
    serves 1.0.0

    redis-cli -h "${redis%:*}" -p "${redis#*:}" client pause 40000 >/dev/null
    eventually 35 "kk app status gives the reason for a pod that is not ready" is_unready
    eventually 60 "the pod is ready again" answers "proxy 1.0.0" by_port 30080
}
is_unready() { { run_kk app status gatekeeper "${reach[@]}" || true; } | grep 'gatekeeper-0: .*Readiness probe failed'; }

upgrades_and_rolls_back() {
    # Alertmanager sends it at its next interval.
    eventually 420 "the alert is resolved at the webhook" was_sent resolved
    kk gatekeeper-upgrade app deploy -a "$work/gatekeeper-2.0.0.tar.gz" "${reach[@]}" --yes
    serves 2.0.0
    same "the open ports" 30080 "$(kubectl -n gatekeeper get services -o 'jsonpath={..nodePort}')"
    says <(rules) '"GatekeeperRejects"'
    kk gatekeeper-rollback app rollback gatekeeper "${reach[@]}" --yes
    serves 1.0.0
    eventually 30 "port 30081 answers again" answers "admin 1.0.0" by_port 30081
    says <(rules) '"GatekeeperRejectsRequests"'
}

is_removed() {
    kk gatekeeper-remove app remove gatekeeper "${reach[@]}" --yes
    prints_nothing rules || fail "its rules are left"
}

need_kk
need_packages redis-server openssl
connected_world --gateway
pack 1.0.0 1
pack 2.0.0 2 --base "$work/gatekeeper-1.0.0.tar.gz"
if [[ ${KK_STAGES:-install} == install* ]]; then fresh_lab; fi
start_robots
redis-server --bind "${redis%:*}" --port "${redis#*:}" --protected-mode no --save '' >"$work/log/redis.log" &
redis_pid=$!
trap 'stop_robots; kill "$redis_pid"' EXIT
run_scenarios install needs_an_ingress_controller deploys alerts daily_work upgrades_and_rolls_back is_removed
