#!/usr/bin/env bash
# Settings of a running cluster are changed in its file under a client that calls a Service all the while: they take effect, a
# second run changes nothing, and they are taken back. What a running cluster keeps is refused, and a setting that a program
# does not run with costs one host a moment.
# shellcheck source=tests/e2e/lib/base.sh
source "$(dirname "${BASH_SOURCE[0]}")/../lib/base.sh"
# shellcheck source=tests/e2e/lib/client.sh
source "$checkout/tests/e2e/lib/client.sh"

gate=PodLogsQuerySplitStreams
made=$work/cluster-as-made.yaml

# setting LINE…: further settings of Kubernetes in the file as it was made.
setting() {
    local line
    cp "$made" "$cluster_file"
    for line; do sed -i "s/^  kubernetes:\$/&\\n    $line/" "$cluster_file"; done
}

# On each node: how kube-proxy leads packets to Services, as it says itself.
proxy_mode() {
    local node
    for node in "${nodes[@]}"; do on "$node" bash -c 'exec 3<>/dev/tcp/127.0.0.1/10249 && printf "GET /proxyMode HTTP/1.0\r\n\r\n" >&3 && tail -n 1 <&3; echo'; done | sort -u | xargs
}
arguments() { on "$1" pgrep -af '^kube-apiserver '; }
pods_at_most() { kubectl get nodes -o jsonpath='{.items[*].status.capacity.pods}' | tr ' ' '\n' | sort -u; }
gate_is() { kubectl get --raw /metrics | grep -F "kubernetes_feature_enabled{name=\"$gate\"" | awk '{ print $2 }'; }

as_made() {
    [[ $(proxy_mode) == iptables && $(pods_at_most) == 110 && $(gate_is) == 0 ]] && [[ $(arguments node3) != *event-ttl* ]] &&
        prints_nothing kubectl get node node4 -o jsonpath='{.metadata.labels.disk}'
}

as_changed() {
    [[ $(proxy_mode) == nftables && $(pods_at_most) == 120 && $(gate_is) == 1 ]] && [[ $(arguments node3) == *--event-ttl=2h* ]] &&
        [[ $(kubectl get node node4 -o jsonpath='{.metadata.labels.disk}') == ssd ]]
}

prepare
apply=(apply -f "$cluster_file" -a "$bundle" --known-hosts "$state/known_hosts" --yes)
need_cluster
[[ -e $made ]] || cp "$cluster_file" "$made"
cp "$made" "$cluster_file"
trap 'cp "$made" "$cluster_file"' EXIT
shop
as_made || fail "the cluster does not run as its file says: $(proxy_mode), $(pods_at_most) pods, gate $(gate_is)"

setting 'dnsDomain: other.local'
refused settings-domain 5 "${apply[@]}"
says "$work/log/settings-domain.log" 'spec.kubernetes.dnsDomain is "cluster.local" in the running cluster, but "other.local" in the cluster file' \
    'instead of spec.kubernetes.dnsDomain: '
sed 's/^    kubePodsCIDR: .*/    kubePodsCIDR: 10.99.0.0\/16/' "$made" >"$cluster_file"
refused settings-range 5 "${apply[@]}"
ok "a domain and a range that the cluster was made with are kept, with the reason"

setting 'maxPods: 120' 'apiserverArgs: [event-ttl=2h]' "featureGates: {$gate: true}"
sed -i -e 's/^      mode: iptables$/      mode: nftables/' -e 's/^    - name: node4$/&\n      labels: {disk: ssd}/' "$cluster_file"
kk settings-dry "${apply[@]}" --dry-run
says "$work/log/settings-dry.log" '^ *-mode: iptables$' '^ *\+mode: nftables$' '^ *\+ *maxPods: 120$' '^ *\+ *- name: event-ttl$' '^ *\+node4: label:disk=ssd$'
as_made || fail "a dry run has changed something"
ok "the plan shows each of them as a difference"

begin_watching
sleep 3
seconds_of kk settings-change "${apply[@]}"
eventually 30 "kube-proxy's mode, a kubelet's setting, an API server's argument, a gate and a label are in effect" as_changed
say "  that took $seconds s"
kk settings-rerun "${apply[@]}"
last_run 'apply' 5 nothing
cp "$made" "$cluster_file"
seconds_of kk settings-back "${apply[@]}"
eventually 30 "all of them are taken back" as_made
say "  that took $seconds s"
kk settings-rerun "${apply[@]}"
last_run 'apply' 5 nothing
sleep 3
end_watching
trap 'cp "$made" "$cluster_file"' EXIT
judge_calls 300
[[ $(on node4 iptables-save | grep -c KUBE-SVC) -gt 0 ]] || fail "node4 has no rules of kube-proxy"
if tables_of node4 | grep kube-proxy >&2; then fail "rules of a former mode are left on node4"; fi
healthy

# A flag that no API server knows, and one that no kubelet knows.
for wrong in 'apiserverArgs: [no-such-flag=1]' 'kubeletArgs: [no-such-flag=1]'; do
    setting "$wrong"
    refused settings-wrong 7 "${apply[@]}"
    says "$work/log/settings-wrong.log" 'no-such-flag' 'the former ones'
    cp "$made" "$cluster_file"
    healthy
    kk settings-mended "${apply[@]}"
    last_run 'apply' 5 nothing
    ok "$wrong: the first host runs as before, the others were left alone"
done
healthy
delete_namespace shop
