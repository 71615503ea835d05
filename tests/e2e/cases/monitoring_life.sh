#!/usr/bin/env bash
# Monitoring through the life of a cluster, while its network is recorded: installed from bare hosts, with storage that all nodes reach. A
# Prometheus whose node has died goes on elsewhere with its history, an upgrade leaves no gap, and VictoriaMetrics takes its place.
# shellcheck source=tests/e2e/lib/monitoring.sh
source "$(dirname "${BASH_SOURCE[0]}")/../lib/monitoring.sh"
# shellcheck source=tests/e2e/lib/earlier.sh
source "$checkout/tests/e2e/lib/earlier.sh"

reach=(-f "$cluster_file" --known-hosts "$state/known_hosts")
image=$work/shared.img

in_mounts_of() { nsenter --target "$(docker inspect --format '{{.State.Pid}}' "$lab_name-$1")" --mount "${@:2}"; }

# One file system that every node mounts. Their kernel is the same one, so this is safe without a file system for clusters.
share_disk() {
    truncate -s 4G "$image"
    mkfs.ext4 -q -F "$image"
    device=$(losetup --find --show "$image")
    for host in "${nodes[@]}"; do mount_disk "$host"; done
    # What fsGroup does for real volumes.
    in_mounts_of node1 sh -c 'mkdir /srv/shared/0 /srv/shared/1 && chown 65534:65534 /srv/shared/0 /srv/shared/1'
}
mount_disk() {
    # shellcheck disable=SC2016,SC2046 # For the shell there; two words.
    in_mounts_of "$1" sh -c 'mkdir -p /srv/shared && mknod /dev/shared b "$1" "$2" && mount /dev/shared /srv/shared' \
        sh $(stat -c '0x%t 0x%T' "$device")
}
drop_disk() {
    for host in "${nodes[@]}"; do in_mounts_of "$host" umount --lazy /srv/shared 2>/dev/null || :; done
    if [[ ${device:-} ]]; then losetup --detach "$device" || :; fi
    rm -f "$image"
}

# What the driver of a site's storage would do.
offer_volumes() {
    local number
    printf '%s\n' 'apiVersion: storage.k8s.io/v1' 'kind: StorageClass' 'metadata: {name: shared}' 'provisioner: kubernetes.io/no-provisioner'
    for number in 0 1; do
        cat <<VOLUME
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: shared-$number}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  storageClassName: shared
  hostPath: {path: /srv/shared/$number, type: Directory}
VOLUME
    done
}
offer_soon() { until offer_volumes | kubectl apply -f - >"$work/log/volumes.log" 2>&1; do sleep 2; done; }

# samples POD: when it has asked node1's exporter within the last half hour, in seconds since 1970.
samples() {
    local query='query=up%7Bjob%3D%22node%22%2Cnode%3D%22node1%22%7D%5B30m%5D'
    kubectl get --raw "/api/v1/namespaces/monitoring/pods/$1:9090/proxy/prometheus/api/v1/query?$query" | jq -r '.data.result[].values[][0]'
}
# longest_gap FROM: in seconds, among samples of standard input after that time.
longest_gap() { sort -n | awk -v from="$1" '$1 >= from { if (last && $1 - last > gap) gap = $1 - last; last = $1 } END { printf "%.0f", gap }'; }
node_of() { kubectl -n monitoring get pod "$1" -o jsonpath='{.spec.nodeName}'; }
is_elsewhere() { [[ $(node_of prometheus-0) != "$1" ]] && kubectl -n monitoring wait pod/prometheus-0 --for condition=Ready --timeout 5s; }
remembers() { [[ $(samples prometheus-0 | head -n 1 | cut -d. -f1) -le $1 ]]; }
# The test itself goes by a node that stays.
stay_away_from() {
    local other=node2
    if [[ $1 == node2 ]]; then other=node3; fi
    pages=https://$(address $other):30900
    cp "$kubeconfig" "$work/kubeconfig"
    kubeconfig=$work/kubeconfig
    kubectl config use-context "quickstart-$other" >/dev/null
}
told() { [[ $(jq -c --arg text "$1:$2" 'select(.to == "webhook" and (.text | split(" ") | index($text)))' "$messages") ]]; }
# Alerts that the webhook was told of, but for the one that always fires.
alerts_told() { jq -r 'select(.to == "webhook") | .text' "$messages" | tr ' ' '\n' | grep '^firing:' | grep -v Watchdog | sort | uniq -c || :; }

leave() {
    stop_robots
    lab capture stop 2>/dev/null || :
    drop_disk
}

prepare
need_packages e2fsprogs util-linux
make_earlier_bundle
# Packets for outside are seen only where hosts have a way to send them.
KK_LAB_GATEWAY=1 fresh_lab
name_earlier "$cluster_file"
present_bundle=$bundle bundle=$earlier_bundle
create_arguments
trap leave EXIT
share_disk
start_robots
observe
sed -i 's/^    receivers:$/    size: 1Gi\n    storageClass: shared\n&/' "$cluster_file"
lab capture start
offer_soon &
seconds_of create_cluster monitoring-life-create
ok "a cluster with monitoring and logs is installed from bare hosts in $seconds s"
eventually 180 "every host and component of the cluster file answers Prometheus" all_answer
create_cluster monitoring-life-again
last_run 'create cluster' 5 nothing
ok "a second create changes nothing"

home=$(node_of prometheus-0)
stay_away_from "$home"
first=$(samples prometheus-0 | head -n 1 | cut -d. -f1)
lab stop "$home"
sleep 60
kubectl taint node "$home" node.kubernetes.io/out-of-service=nodeshutdown:NoExecute >/dev/null
eventually 300 "the Prometheus of $home runs elsewhere" is_elsewhere "$home"
eventually 60 "it has its history" remembers "$first"
lab start "$home"
mount_disk "$home"
kubectl taint node "$home" node.kubernetes.io/out-of-service- >/dev/null
eventually 240 "every host and component answers again" all_answer
healthy

sleep 60
: >"$messages"
from=$(date +%s)
name_present "$cluster_file"
seconds_of kk monitoring-life-upgrade upgrade "${reach[@]}" -a "$present_bundle" --yes
ok "the cluster is upgraded in $seconds s"
eventually 120 "every host and component answers after the upgrade" all_answer
for pod in prometheus-0 prometheus-1; do say "  longest gap in the metrics of $pod: $(samples $pod | longest_gap "$from") s"; done
gap=$({ samples prometheus-0; samples prometheus-1; } | longest_gap "$from")
[[ $gap -gt 0 && $gap -le 120 ]] || fail "no metrics for $gap s"
ok "no metrics for $gap s at most"
alerts_told >"$work/log/monitoring-life-alerts.log"
[[ ! -s $work/log/monitoring-life-alerts.log ]] || fail "alerts during the upgrade: $(<"$work/log/monitoring-life-alerts.log")"
ok "no alert is told during the upgrade"

rule_series >"$work/series"
eventually 240 "every panel and every rule has data" all_have_data
sed -i 's/^    storageClass: shared$/    engine: victoriametrics/' "$cluster_file"
seconds_of kk monitoring-life-engine apply "${reach[@]}" -a "$present_bundle" --yes
ok "VictoriaMetrics takes the place of Prometheus in $seconds s"
eventually 180 "every host and component answers VictoriaMetrics" all_answer
eventually 300 "every panel and every rule has data there" all_have_data
: >"$messages"
on node5 systemctl stop registry registry-pull
eventually 300 "an alert of VictoriaMetrics is told" told firing RegistryDown
on node5 systemctl start registry registry-pull
eventually 600 "it is told as over" told resolved RegistryDown
kk monitoring-life-engine-again apply "${reach[@]}" -a "$present_bundle" --yes
last_run 'apply' 5 nothing
ok "a second apply changes nothing"

lab capture stop
lab capture report | tee "$work/log/monitoring-life-packets.log" || fail "something asked outside"
ok "no packet was meant for outside of the lab"
