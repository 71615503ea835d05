#!/usr/bin/env bash
# kk's defaults on two hosts with their own kernel, in different subnets: create, the probe, a reboot, the probe again, a second run
# without a change, delete. KK_STAGES names some of the rows. The first run builds the kernel.
# shellcheck source=tests/e2e/lib/base.sh
source "$(dirname "${BASH_SOURCE[0]}")/../lib/base.sh"

reach=(-f "$cluster_file" --known-hosts "$state/known_hosts")
on() { lab exec "$@"; }

is_proven() {
    run_kk status --probe "${reach[@]}" --output json >"$work/log/vm-status.json" &&
        jq -e '.unknown == null and ([.concerns[] | select(.name == "network").lines[]] | length) == 2' "$work/log/vm-status.json"
}

# boots PROFILE PROFILE
boots() {
    lab down >/dev/null
    lab up --kind vm "$@" >"$work/log/lab-up.log"
}

# lives [CHECK]: the check runs after the reboot.
lives() {
    local host
    seconds_of create_cluster vm-create
    ok "created in $seconds s"
    prints_nothing sed -n '/was not checked/p' "$work/log/vm-create.log" || fail "the cluster was not probed"
    for host in node1 node2; do lab stop "$host" & done
    wait
    for host in node1 node2; do lab start "$host" & done
    wait
    eventually 900 "the probe passes after a reboot" is_proven
    "${1:-true}"
    create_cluster vm-again
    last_run 'create cluster' 2 nothing
    delete_cluster vm-delete
}

sysctl_is() { same "$2 on $1" "$3" "$(on "$1" sysctl -n "$2")"; }

minimal_and_hardened() {
    boots hardened minimal
    not_on node2 sh -c 'command -v iptables' || fail "the minimal host has iptables"
    lives hardened_settings_hold
    says "$work/log/vm-create.log" '99-sysctl.conf:1 sets net.ipv4.ip_forward to 0'
}
hardened_settings_hold() {
    sysctl_is node1 net.ipv4.ip_forward 1
    sysctl_is node1 vm.max_map_count 2097152
}

rules() { on node1 firewall-cmd --permanent --list-all-zones && on node2 ufw show added; }
firewalls() {
    local before
    boots firewalld ufw
    before=$(rules)
    lives firewalls_are_on
    same "the site's rules" "$before" "$(rules)"
}
firewalls_are_on() {
    on node1 firewall-cmd --quiet --state
    on node2 sh -c 'ufw status | grep -qx "Status: active"'
    not_on_operator node1 2379
    not_on_operator node2 10250
}
not_on_operator() {
    if timeout 3 bash -c "</dev/tcp/$(lab status | awk -v host="$1" '$1 == host { print $2 }')/$2" 2>/dev/null; then fail "$1 has port $2 open to all"; fi
}

ipvs() {
    boots minimal minimal
    sed -i 's/^  kubernetes:$/&\n    proxyMode: ipvs/' "$cluster_file"
    lives ipvs_is_strict
    prints_nothing on node2 sed -n '/^TCP\|^UDP/p' /proc/net/ip_vs || fail "virtual servers are left"
    not_on node2 test -e /sys/class/net/kube-ipvs0 || fail "kube-ipvs0 is left"
}
ipvs_is_strict() { sysctl_is node2 net.ipv4.conf.all.arp_ignore 1; }

selinux() {
    boots selinux minimal
    lives selinux_enforces
}
selinux_enforces() {
    same "SELinux" Enforcing "$(on node1 getenforce)"
    prints_nothing on node1 restorecon -nvR /usr/local/bin /usr/local/sbin /etc/systemd/system || fail "these files have wrong labels"
}

prepare
run_scenarios minimal_and_hardened firewalls ipvs selinux
lab down >/dev/null
