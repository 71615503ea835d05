# shellcheck shell=bash
# What the cases about monitoring share: a cluster with monitoring and logs, its pages, and robots of messengers on the lab's network.
# shellcheck source=tests/e2e/lib/base.sh
source "$(dirname "${BASH_SOURCE[0]}")/base.sh"

robots=${KK_LAB_SUBNET%.*}.1
robots_port=8095
messages=$work/messages.jsonl
pages=https://$(address node1):30900
# Of the doubles alone.
robots_secret=SECsigned

start_robots() {
    need_packages curl python3
    rm -f "$messages"
    touch "$messages"
    python3 "$checkout/tests/fixtures/robots.py" "$robots" "$robots_port" "$robots_secret" "$messages" >"$work/log/robots.log" 2>&1 &
    robots_pid=$!
}
stop_robots() { kill "${robots_pid:-}" 2>/dev/null || true; }

# observe: the cluster file asks for monitoring, logs and receivers.
observe() {
    local to=http://$robots:$robots_port severities='[critical, warning, watchdog]'
    cat >>"$cluster_file" <<SPEC
  monitoring:
    enabled: true
    receivers:
      - {name: webhook, type: webhook, url: "$to/webhook", severities: $severities}
      - {name: dingtalk, type: dingtalk, url: "$to/dingtalk?access_token=t", secret: $robots_secret, severities: $severities}
      - {name: wecom, type: wecom, url: "$to/wecom?key=k", language: zh, severities: $severities}
      - {name: feishu, type: feishu, url: "$to/feishu", secret: $robots_secret, severities: $severities}
  logging: {enabled: true}
SPEC
}

# page PATH ARGUMENTS…: a page as the administrator sees it.
page() {
    curl --silent --show-error --fail --max-time 20 --cacert "$site/pki/registry-ca.crt" \
        --user "admin:$(<"$site/pki/monitoring.password")" "$pages$1" "${@:2}"
}

# query TEXT: what Prometheus answers, as JSON.
query() { page /prometheus/api/v1/query --data-urlencode "query=$1" | jq -c .data.result; }

# What must answer, by the cluster file: job and node.
expected() {
    local host
    for host in "${hosts[@]}"; do echo "node $host"; done
    for host in "${nodes[@]}"; do printf '%s\n' "kubelet $host" "cadvisor $host" "kube-proxy $host"; done
    for host in "${control_planes[@]}"; do
        printf '%s\n' "etcd $host" "kube-controller-manager $host" "kube-scheduler $host" "kube-apiserver $(address "$host"):6443"
    done
}
targets() {
    page '/prometheus/api/v1/targets?state=active' | jq -r '.data.activeTargets[] | "\(.health) \(.labels.job) \(.labels.node // .labels.instance)"'
}
all_answer() {
    local there
    there=$(targets) || return 1
    if grep -v '^up ' <<<"$there"; then return 1; fi
    comm -23 <(expected | sort) <(cut -d' ' -f2- <<<"$there" | sort) | tee "$work/missing-targets"
    [[ ! -s $work/missing-targets ]]
}

# The texts of all panels.
panels() { page /vmui/custom-dashboards | jq -r '.dashboardsSettings[].rows[].panels[].expr[]'; }
# Of all rules the series that they read, one a line: Prometheus itself takes the rules apart.
rule_series() {
    local rule
    page /prometheus/api/v1/rules | jq -r '.data.groups[].rules[].query' | while IFS= read -r rule; do
        page /prometheus/api/v1/parse_query --get --data-urlencode "query=$rule" | jq -r '
            .. | objects | select(.type == "vectorSelector")
            | .name + "{" + ([.matchers[] | select(.name != "__name__") | .name + .type + (.value | tojson)] | join(",")) + "}"'
    done | sort -u
}
# Queries that have no answer, of panels and of the file `series`. Of what has not happened yet there is none: alerts that fire, containers that wait.
unanswered() {
    local text
    while IFS= read -r text; do
        [[ $text != *ALERTS* && $text != *waiting_reason* ]] || continue
        [[ $(query "$text") != '[]' ]] || echo "$text"
    done < <(panels && cat "$work/series")
}
all_have_data() { unanswered >"$work/unanswered"; cat "$work/unanswered"; [[ ! -s $work/unanswered ]]; }
