# How a host is: a line of words parted by tabs for each thing that was looked at. Changes nothing.
LC_ALL=C
export LC_ALL
kk_say() { printf '%s\t%s\t%s\t%s\n' "$1" "$2" "$3" "$(printf %s "$4" | tr '\t\r\n' '   ' | head -c 300)"; }
# Of an answer what matters: the checks of /readyz that failed, and no log lines of etcdctl.
kk_short() {
  kk_failed=$(printf '%s\n' "$1" | grep -o '\[-\][^ ]*' | cut -c 4- | paste -s -d , - | sed 's/,/, /g')
  if [ "$kk_failed" ]; then printf 'these checks fail: %s' "$kk_failed"
  else printf '%s\n' "$1" | grep -v '^{"level":'; fi
}
# kk_ask CONCERN SUBJECT COMMAND…
kk_ask() {
  kk_concern=$1 kk_subject=$2
  shift 2
  if kk_said=$(timeout 15 "$@" 2>&1 </dev/null); then kk_say "$kk_concern" well "$kk_subject" "$kk_said"
  else
    kk_said=$(kk_short "$kk_said")
    kk_say "$kk_concern" unwell "$kk_subject" "${kk_said:-it does not answer}"
  fi
}
kk_unit() {
  kk_state=$(timeout 10 systemctl is-active "$1.service" 2>/dev/null)
  if [ "$kk_state" = active ]; then kk_say services well "$1" active
  elif [ "$(timeout 10 systemctl show --property LoadState --value "$1.service" 2>/dev/null)" = not-found ]; then
    kk_say services unwell "$1" "not installed"
  else kk_say services unwell "$1" "${kk_state:-unknown}$(kk_swap "$1")"; fi
}
# A kubelet that refuses swap does not start while there is some.
kk_swap() {
  [ "$1" = kubelet ] && ! grep -qs '^failSwapOn: false' /var/lib/kubelet/config.yaml || return 0
  sed 1d /proc/swaps 2>/dev/null | awk '{ names = names ", " $1 } END { if (NR) print ": swap is on (" substr(names, 3) "), and the kubelet refuses that" }'
}
# Free for use by root, in percent of what there is to use.
kk_disk() {
  [ -d "$1" ] || return 0
  timeout 10 df -Pk "$1" 2>/dev/null | awk -v folder="$1" 'NR == 2 && $3 + $4 > 0 {
    free = int($4 * 100 / ($3 + $4))
    printf "disk\t%s\t%s\t%d %% free, %.1f GiB\n", free < 10 ? "unwell" : "well", folder, free, $4 / 1048576
  }'
}
# The newest revision of each release of Helm, which keeps them in Secrets.
kk_releases() {
  kk_list=$(timeout 15 kubectl --kubeconfig /etc/kubernetes/admin.conf --cache-dir /var/lib/kk/kubectl --request-timeout 10s \
    get secrets --all-namespaces --selector owner=helm \
    -o 'jsonpath={range .items[*]}{.metadata.labels.name}{"\t"}{.metadata.labels.version}{"\t"}{.metadata.labels.status}{"\n"}{end}' 2>/dev/null) || return 0
  printf '%s\n' "$kk_list" | head -n 10000 | awk -F'\t' '
    NF == 3 && $2 + 0 > newest[$1] + 0 { newest[$1] = $2; state[$1] = $3 }
    END { for (name in newest) if (state[name] != "uninstalled") printf "addons\t%s\t%s\t%s, revision %d\n", state[name] == "deployed" ? "well" : "unwell", name, state[name], newest[name] }' |
    sort
}
kk_nodes() {
  kk_list=$(timeout 15 kubectl --kubeconfig /etc/kubernetes/admin.conf --cache-dir /var/lib/kk/kubectl --request-timeout 10s \
    get nodes -o 'jsonpath={range .items[*]}{.metadata.name}{"\t"}{.status.conditions[?(@.type=="Ready")].status}{"\t"}{.status.nodeInfo.kubeletVersion}{"\t"}{.spec.unschedulable}{"\n"}{end}' 2>/dev/null) || return 0
  printf '%s\n' "$kk_list" | head -n 10000 | awk -F'\t' 'NF >= 3 {
    cordoned = $4 == "true" ? ", cordoned" : ""
    printf "nodes\t%s\t%s\t%s%s, %s\n", $2 == "True" ? "well" : "unwell", $1, $2 == "True" ? "ready" : "not ready", cordoned, $3
  }'
}
