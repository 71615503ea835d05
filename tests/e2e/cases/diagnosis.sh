#!/usr/bin/env bash
# Six causes are planted one at a time, and kk's first error names each: a kubelet that exits, a blocked VXLAN port, a small MTU, a
# kube-proxy that exits, a CoreDNS loop, and a registry that nodes cannot reach. KK_STAGES names some of them.
# shellcheck source=tests/e2e/lib/base.sh
source "$(dirname "${BASH_SOURCE[0]}")/../lib/base.sh"

# is_named PATTERN…: kk create cluster fails with these lines.
is_named() {
    seconds_of refused diagnosis 7 "${create[@]}"
    says "$work/log/diagnosis.log" "$@"
    ok "named after $seconds s of the whole run: $(grep -m1 -oE "$1.*" "$work/log/diagnosis.log")"
}

kubelet_exits() {
    local dropin=/etc/systemd/system/kubelet.service.d/99-broken.conf
    fresh_lab
    on node1 sh -c "mkdir -p ${dropin%/*}; cat >$dropin" <<<$'[Service]\nExecStart=\nExecStart=/usr/local/bin/kubelet --no-such-flag'
    is_named 'kubelet on node1 keeps crashing' 'unknown flag: --no-such-flag'
    on node1 sh -c "rm $dropin; systemctl daemon-reload"
    create_cluster create
}

vxlan_is_blocked() {
    on node4 iptables -I INPUT -p udp --dport 8472 -j DROP
    is_named 'a pod on node1 cannot reach a pod on node4' 'blocks UDP 8472'
    on node4 iptables -D INPUT -p udp --dport 8472 -j DROP
}

# As a tunnel between two sites that drops what does not fit.
mtu_is_small() {
    on node4 iptables -I INPUT -p udp --dport 8472 -m length --length 1401: -j DROP
    is_named 'a pod on node1 reaches a pod on node4 only with small packets' 'smaller MTU'
    refused status-probe 12 status --probe -f "$cluster_file" --known-hosts "$state/known_hosts"
    says "$work/log/status-probe.log" 'network +node4 .*only with small packets'
    on node4 iptables -D INPUT -p udp --dport 8472 -m length --length 1401: -j DROP
}

kube_proxy_exits() {
    local command=/spec/template/spec/containers/0/command
    kubectl -n kube-system patch daemonset kube-proxy --type json -p "[{\"op\":\"add\",\"path\":\"$command/1\",\"value\":\"--no-such-flag\"}]" >/dev/null
    is_named 'kube-proxy on node[14] keeps crashing' 'unknown flag: --no-such-flag'
    kubectl -n kube-system patch daemonset kube-proxy --type json -p "[{\"op\":\"remove\",\"path\":\"$command/1\"}]" >/dev/null
}

coredns_loops() {
    printf '  dns: {coredns: {upstreamDNSServers: [127.0.0.1]}}\n' >>"$cluster_file"
    is_named 'CoreDNS on node[14] keeps crashing' 'plugin/loop'
    sed -i '/^  dns: /d' "$cluster_file"
    create_cluster create
}

registry_is_down() {
    on node5 iptables -I INPUT -p tcp --dport 5002 ! -i lo -j REJECT
    is_named 'node1: .*port 5002 of the registry answers'
    refused status-probe 12 status --probe -f "$cluster_file" --known-hosts "$state/known_hosts"
    says "$work/log/status-probe.log" 'node4 cannot pull from the registry.*connection refused'
    on node5 iptables -D INPUT -p tcp --dport 5002 ! -i lo -j REJECT
}

few_hosts
prepare
[[ ! ${KK_STAGES:-} || $KK_STAGES == *kubelet_exits* ]] || need_cluster
run_scenarios kubelet_exits vxlan_is_blocked mtu_is_small kube_proxy_exits coredns_loops registry_is_down
kk status-probe status --probe --all -f "$cluster_file" --known-hosts "$state/known_hosts"
says "$work/log/status-probe.log" 'node1 .*reached a pod on node4' 'node4 .*reached a pod on node1'
prints_nothing kubectl -n kube-system get daemonsets,services,pods -o name -l app.kubernetes.io/name=kk-probe || fail "the probe has left objects"
