#!/usr/bin/env bash
# Monitoring and logs by two lines of the cluster file: every host and every component is a target that answers, every query of a dashboard
# and of a rule has data, alerts reach a webhook and three messengers, and all of it goes again.
# shellcheck source=tests/e2e/lib/monitoring.sh
source "$(dirname "${BASH_SOURCE[0]}")/../lib/monitoring.sh"

reached() { [[ $(jq -c --arg to "$1" --arg text "$2" 'select(.to == $to and (.text | contains($text)))' "$messages") ]]; }
status_of() { curl -s -o /dev/null -w '%{http_code}' --max-time 20 --cacert "$site/pki/registry-ca.crt" "$@"; }

prepare
"$(built prometheus "$prometheus_version")/promtool" test rules "$checkout/tests/fixtures/rules.yaml" >"$work/log/rules.log" 2>&1 ||
    { cat "$work/log/rules.log" >&2; fail "alerts do not fire as they should"; }
ok "alerts whose trouble cannot be made here fire on what Prometheus would see of it"
need_cluster
made=$work/cluster-before-monitoring.yaml
cp "$cluster_file" "$made"
trap 'stop_robots; cp "$made" "$cluster_file"' EXIT
start_robots
observe
seconds_of create_cluster monitoring-create
ok "monitoring and logs are installed in $seconds s"
eventually 180 "every host and component of the cluster file answers Prometheus" all_answer
create_cluster monitoring-again
last_run 'create cluster' 5 nothing
ok "a second create changes nothing"

viewer="viewer:$(<"$site/pki/monitoring-viewer.password")"
[[ $(status_of "$pages/prometheus/") == 401 ]] || fail "the pages want no login"
[[ $(status_of --user "$viewer" "$pages/alertmanager/api/v2/status") == 200 ]] || fail "a viewer sees nothing"
[[ $(status_of --user "$viewer" -X POST -d '{}' "$pages/alertmanager/api/v2/silences") == 403 ]] || fail "a viewer may silence alerts"
[[ $(status_of --user "$viewer" -X POST "$pages/logs/insert/jsonline") == 403 ]] || fail "a viewer may write logs"
ok "the pages want a login, and a viewer changes nothing"
program=$(page / --location | sed -nE 's#.*src="\./(assets/[^"]+\.js)".*#\1#p')
[[ $program ]] || fail "the first page shows no dashboards"
page "/vmui/$program" --output /dev/null || fail "the first page lacks its program"
ok "the first page shows dashboards"

raised() { page /alertmanager/api/v2/alerts | jq -e 'any(.labels.alertname == "Watchdog")'; }
eventually 60 "Prometheus raises alerts" raised
drill=Drill$RANDOM
page /alertmanager/api/v2/alerts --header 'Content-Type: application/json' --data "[{\"labels\": {\"alertname\": \"$drill\",
    \"severity\": \"critical\"}, \"annotations\": {\"summary\": \"A drill\", \"summary_zh\": \"演练\"}}]"
for to in webhook dingtalk feishu; do eventually 90 "an alert reaches $to" reached "$to" "$drill"; done
eventually 90 "an alert reaches wecom, in Chinese" reached wecom 告警:\ 演练
in_the_page() {
    run_kk ui -f "$cluster_file" --known-hosts "$state/known_hosts" --output json | jq -e --arg drill "$drill" '.alerts | any(.name == $drill)'
}
eventually 90 "the alert is in the page of kk ui" in_the_page
logs() { page /logs/select/logsql/query --data-urlencode 'query=kubernetes.pod_namespace:kube-system' --data-urlencode limit=1 | jq -e .; }
eventually 60 "the logs of pods can be searched" logs
rule_series >"$work/series"
eventually 240 "every panel and every rule has data" all_have_data

cp "$made" "$cluster_file"
create_cluster monitoring-off
has_no_pods() {
    local pods
    pods=$(kubectl -n monitoring get pods -o name --field-selector=status.phase=Running) || return 1
    echo "$pods"
    [[ ! $pods ]]
}
eventually 180 "its pods are gone" has_no_pods
for host in "${hosts[@]}"; do
    on "$host" sh -c '! systemctl cat node-exporter.service >/dev/null 2>&1 && [ ! -e /usr/local/bin/node_exporter ]' ||
        fail "$host still has an exporter"
done
delete_namespace monitoring
ok "without the lines nothing of it is left but its volumes"
