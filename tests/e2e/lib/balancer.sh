# shellcheck shell=bash
# A load balancer of the site's own for the API, and a DNS server that knows its name: HAProxy and dnsmasq on the operator's
# machine, in the lab's network. Sourced after base.sh; who starts it stops it in a trap.
# shellcheck disable=SC2154

gateway=${KK_LAB_SUBNET%.*}.1
balancer=${KK_LAB_SUBNET%.*}.2
balancer_name=api.site.example
balancer_files=
balancer_servers=()

# Hosts whose DNS server is the site's.
lab_with_balancer() {
    need_packages haproxy dnsmasq-base
    balancer_files=$(mktemp -d)
    export KK_LAB_NAMESERVER=$gateway
    fresh_lab
    start_balancer
    start_dns
}

stop_balancer() {
    local server
    for server in "${balancer_servers[@]}"; do kill "$server" 2>/dev/null || true; done
    balancer_servers=()
    ip address del "$balancer/32" dev lo 2>/dev/null || true
    [[ ! $balancer_files ]] || rm -rf "$balancer_files"
    balancer_files=
    unset KK_LAB_NAMESERVER
}

# The operator's machine does not ask the site's DNS.
kubectl() {
    local way=()
    if [[ ${#balancer_servers[@]} -gt 0 ]]; then way=(--server "https://$balancer:6443" --tls-server-name kubernetes); fi
    timeout 60 "$(built kubernetes "$kubernetes")/kubectl" --kubeconfig "$kubeconfig" "${way[@]}" --request-timeout 20s "$@"
}

# The lab's cluster file with another endpoint: endpoint_is LINE…
endpoint_is() {
    local line
    sed -i '/^  controlPlaneEndpoint:/,/^  [a-z]/ { /^    /d }' "$cluster_file"
    for line; do sed -i "s/^  controlPlaneEndpoint:\$/&\\n    $line/" "$cluster_file"; done
}

start_balancer() {
    local host
    # An address beside the operator's own, as a balancer has one.
    ip address add "$balancer/32" dev lo
    {
        printf 'defaults\n  mode tcp\n  timeout connect 2s\n  timeout client 10m\n  timeout server 10m\n'
        printf 'listen api\n  bind %s:6443\n  option httpchk GET /readyz\n' "$balancer"
        for host in "${control_planes[@]}"; do
            printf '  server %s %s:6443 check check-ssl verify none inter 1s fall 2 rise 1\n' "$host" "$(address "$host")"
        done
    } >"$balancer_files/haproxy.cfg"
    haproxy -db -f "$balancer_files/haproxy.cfg" >"$work/log/endpoint-haproxy.log" 2>&1 &
    balancer_servers+=($!)
}

# It knows the balancer's name and no other.
start_dns() {
    dnsmasq --keep-in-foreground --conf-file=/dev/null --no-resolv --no-hosts --bind-interfaces --except-interface=lo \
        --listen-address="$gateway" --address="/$balancer_name/$balancer" --pid-file="$balancer_files/dnsmasq.pid" >"$work/log/endpoint-dns.log" 2>&1 &
    balancer_servers+=($!)
}

# Through it goes whoever is not on a control plane; node4 has no HAProxy of its own.
uses_balancer() {
    eventually 30 "node4 asks the site's balancer" asks_balancer
    not_on node4 test -e /etc/kubernetes/manifests/haproxy.yaml || fail "node4 has an HAProxy that nobody asked for"
}
asks_balancer() { on node4 sh -c "ss -Htn state established dst $balancer:6443 | grep -q ."; }
