# Tables of nftables and virtual servers of IPVS, removed with the tools in the pods that created them. Set before: kk_tables, a line for
# each table, as `nft list tables` prints it.
# shellcheck disable=SC2154

# The containers of kube-proxy and of network plugins that run here.
kk_makers() {
  command -v nft >/dev/null || ! systemctl is-active --quiet containerd.service ||
    crictl ps --quiet --name '^(kube-proxy|kube-flannel|calico-node)$' 2>/dev/null
}
kk_made() { crictl exec "$1" nft list tables 2>/dev/null | grep -xF "$kk_tables"; }

# cri-dockerd does not tell it.
kk_pid() {
  kk_told=$(crictl inspect --output go-template --template '{{.info.pid}}' "$1")
  case $kk_told in '' | *[!0-9]*) docker inspect --format '{{.State.Pid}}' "$1" ;; *) printf '%s\n' "$kk_told" ;; esac
}

kk_tables_are_gone() {
  for kk_maker in $(kk_makers); do [ -z "$(kk_made "$kk_maker")" ] || return 1; done
}
kk_remove_tables() {
  for kk_maker in $(kk_makers); do
    # It would write them anew. It is ended with its pod.
    kill -STOP "$(kk_pid "$kk_maker")"
    kk_made "$kk_maker" | while read -r _ kk_family kk_table; do
      crictl exec "$kk_maker" nft delete table "$kk_family" "$kk_table"
    done
  done
}

kk_proxy() { [ ! -e /sys/class/net/kube-ipvs0 ] || crictl ps --quiet --name '^kube-proxy$' 2>/dev/null | head -n 1; }
kk_servers_are_gone() { [ -z "$(kk_proxy)" ]; }
kk_remove_servers() {
  kk_maker=$(kk_proxy)
  kill -STOP "$(kk_pid "$kk_maker")"
  # It also fails over rules of modes that were never in use.
  crictl exec "$kk_maker" kube-proxy --cleanup || :
  ip link delete kube-ipvs0 2>/dev/null || :
}
