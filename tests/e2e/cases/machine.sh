#!/usr/bin/env bash
# One server with kk and a bundle on it, and neither a cluster file nor an SSH server: one command makes a cluster with monitoring of it. The
# file that it writes serves all later commands, and takes a second host.
# shellcheck source=tests/e2e/lib/base.sh
source "$(dirname "${BASH_SOURCE[0]}")/../lib/base.sh"

folder=/srv/site

# at_the_console NAME ARGUMENTS…: kk runs on node1, with the proxy that its logins have.
at_the_console() {
    local log=$work/log/machine-$1.log
    shift
    ON_TIMEOUT=1200 on node1 sh -c "set -a; . /etc/environment; cd $folder && exec ./kk \"\$@\"" sh "$@" >"$log" 2>&1 </dev/null ||
        { tail -n 40 "$log" | sed 's/^/    /' >&2; fail "kk $1 ${2:-} failed: $log"; }
}
carry_in() { on node1 sh -c "umask 077; mkdir -p $folder; cat >$folder/$2" <"$1"; }
own_kubectl() { on node1 kubectl --kubeconfig /etc/kubernetes/admin.conf --cache-dir /run/kubectl "$@"; }
are_ready() { [[ $(own_kubectl get nodes --no-headers | grep -cw Ready) -eq $1 ]]; }

# watches HOSTS: Prometheus has metrics of so many hosts.
watches() {
    curl --silent --fail --max-time 20 --cacert "$work/machine-ca.crt" --data-urlencode 'query=sum(up{job="node"})' \
        --config - "https://$(address node1):30900/prometheus/api/v1/query" <<<"user = \"admin:$(of_site monitoring.password)\"" |
        jq -e --arg hosts "$1" '.data.result[0].value[1] == $hosts'
}
of_site() { on node1 sh -c "cat $folder/.kk/*/pki/$1"; }

changes_nothing() {
    at_the_console again create cluster "${from_bundle[@]}" "$@"
    at_the_console history history -f cluster.yaml --output json
    tail -n 1 "$work/log/machine-history.log" | jq -e '.outcome == "done" and .changed == 0' >/dev/null || fail "a second run has changed something"
}

prepare
need_packages curl
from_bundle=(-a "${bundle##*/}" --yes)
lab down >/dev/null
lab up --hosts 2 >"$work/log/lab-up.log"
on node1 systemctl stop ssh
carry_in "$bundle" "${bundle##*/}"
carry_in "$KK" kk
on node1 chmod 755 $folder/kk

seconds_of at_the_console create create cluster "${from_bundle[@]}"
are_ready 1 || fail "the node is not Ready"
ok "one command makes a cluster in $seconds s"
of_site registry-ca.crt >"$work/machine-ca.crt"
eventually 120 "monitoring watches the host" watches 1
changes_nothing
ok "a second run changes nothing"

carry_in "$state/known_hosts" known_hosts
grep -F 'name: node2,' "$state/hosts.yaml" | sed 's/^/    /' | on node1 sed -i -e '/^    # To add a host/r /dev/stdin' \
    -e 's/^\(    worker: .*\)\]$/\1, node2]/' $folder/cluster.yaml
seconds_of at_the_console add add nodes -f cluster.yaml "${from_bundle[@]}" --known-hosts known_hosts
are_ready 2 || fail "not both nodes are Ready"
ok "a second host has joined in $seconds s"
eventually 180 "monitoring watches both" watches 2
changes_nothing --known-hosts known_hosts
not_on node1 systemctl is-active --quiet ssh || fail "the SSH server was started"

at_the_console delete delete cluster -f cluster.yaml --known-hosts known_hosts --all --yes
for host in node1 node2; do bare "$host"; done
ok "both hosts are bare again"
lab down >/dev/null
