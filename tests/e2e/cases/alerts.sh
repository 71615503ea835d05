#!/usr/bin/env bash
# Troubles of several kinds are made at once, each is told of by its alert, put right, and told of as over. Prints a line for each; the lines
# are kept in alerts.table.
# shellcheck source=tests/e2e/lib/monitoring.sh
source "$(dirname "${BASH_SOURCE[0]}")/../lib/monitoring.sh"

table=$work/log/alerts.table

# Each trouble: the alert, what is done, how it is made, how it is put right.
declare -A done_by make mend
troubles=()
trouble() { troubles+=("$1") done_by[$1]=$2 make[$1]=$3 mend[$1]=$4; }

stop_member() { on node3 systemctl stop etcd; }
start_member() { on node3 systemctl start etcd; }
stop_registry() { on node5 systemctl stop registry registry-pull; }
start_registry() { on node5 systemctl start registry registry-pull; }
stop_scheduler() { on node2 mv /etc/kubernetes/manifests/kube-scheduler.yaml /etc/kubernetes/kube-scheduler.away; }
start_scheduler() { on node2 mv /etc/kubernetes/kube-scheduler.away /etc/kubernetes/manifests/kube-scheduler.yaml; }
# Once it has started, its image is there, whatever becomes of the registry.
crash() {
    kubectl run crashing --image nginx:1.22.1 --command -- false
    kubectl wait pod/crashing --for 'jsonpath={.status.containerStatuses[0].restartCount}=1' --timeout 50s
}
end_crash() { kubectl delete pod crashing --grace-period 0; }
miss_image() { kubectl run imageless --image nginx:none; }
end_miss() { kubectl delete pod imageless --grace-period 0; }
# A host of the lab may open no device itself.
fill_disk() {
    local image=$work/small.img device numbers
    truncate -s 64M "$image"
    mkfs.ext4 -q -F "$image"
    device=$(losetup --find --show "$image")
    numbers=$(stat -c '0x%t 0x%T' "$device")
    # shellcheck disable=SC2016,SC2086 # Two words, and what the shell there is given.
    in_mounts_of node4 sh -c 'mknod /dev/small b "$1" "$2" && mkdir -p /srv/small && mount /dev/small /srv/small' sh $numbers
    on node4 sh -c 'dd if=/dev/zero of=/srv/small/full bs=1M 2>/dev/null || :'
}
free_disk() {
    in_mounts_of node4 sh -c 'umount /srv/small && rm -r /srv/small /dev/small'
    losetup --detach "$(losetup --associated "$work/small.img" --noheadings --output NAME)"
    rm "$work/small.img"
}
in_mounts_of() { nsenter --target "$(docker inspect --format '{{.State.Pid}}' "$lab_name-$1")" --mount "${@:2}"; }
# A certificate that a kubelet would have asked for, of another life.
old_certificate() {
    openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 3 -subj /CN=node4 -keyout /dev/null \
        -out "$work/short.pem" 2>/dev/null
    on node4 sh -c 'cat >/var/lib/kubelet/pki/kubelet-server-current.pem' <"$work/short.pem"
}
no_old_certificate() { on node4 rm /var/lib/kubelet/pki/kubelet-server-current.pem; }
# The timer has done nothing for four days, on any member.
old_snapshots() {
    for host in "${control_planes[@]}"; do
        on "$host" sh -c 'systemctl stop etcd-backup.timer; touch -d "4 days ago" /var/backups/kube_etcd/*.db /etc/systemd/system/etcd-backup.timer 2>/dev/null || :'
    done
}
new_snapshots() {
    for host in "${control_planes[@]}"; do on "$host" sh -c 'touch /etc/systemd/system/etcd-backup.timer; systemctl start etcd-backup.timer etcd-backup.service'; done
}
fail_service() {
    on node1 sh -c 'mkdir -p /run/systemd/system/etcd-backup.service.d
        printf "[Service]\nExecStart=\nExecStart=/bin/false\n" >/run/systemd/system/etcd-backup.service.d/fails.conf
        systemctl daemon-reload; systemctl start etcd-backup || :'
}
mend_service() {
    on node1 sh -c 'rm -r /run/systemd/system/etcd-backup.service.d; systemctl daemon-reload; systemctl start etcd-backup'
}
# All hosts of the lab have the clock of this machine: the exporter of node4 tells one that is two minutes ahead.
move_clock() {
    # shellcheck disable=SC2016 # For the shell there.
    on node4 sh -c 'mkdir -p /run/systemd/system/node-exporter.service.d
        command=$(systemctl cat node-exporter | sed -n "s/^ExecStart=//p" | tail -n 1)
        printf "[Service]\nExecStart=\nExecStart=%s --no-collector.time\n" "$command" >/run/systemd/system/node-exporter.service.d/clock.conf
        cat >/run/false-clock
        systemctl daemon-reload; systemctl restart node-exporter; systemd-run --unit false-clock sh /run/false-clock' <<'CLOCK'
while sleep 1; do
    echo "node_time_seconds $(($(date +%s) + 120))" >/var/lib/kk/metrics/clock
    mv /var/lib/kk/metrics/clock /var/lib/kk/metrics/clock.prom
done
CLOCK
}
mend_clock() {
    on node4 sh -c 'systemctl stop false-clock; rm -r /run/systemd/system/node-exporter.service.d /var/lib/kk/metrics/clock.prom
        systemctl daemon-reload; systemctl restart node-exporter'
}
stop_node() { lab stop node4; }
start_node() { lab start node4; }

trouble PodCrashLooping 'a pod ends at once, again and again' crash end_crash
trouble EtcdMemberDown 'etcd is stopped on node3' stop_member start_member
trouble RegistryDown 'the registry is stopped' stop_registry start_registry
trouble ControlPlaneComponentDown "node2's scheduler is taken away" stop_scheduler start_scheduler
trouble ImageNotPulled 'a pod wants an image that nobody has' miss_image end_miss
trouble DiskFull 'a disk of node4 is filled' fill_disk free_disk
trouble CertificateEnds 'a certificate on node4 ends in three days' old_certificate no_old_certificate
trouble EtcdSnapshotOld "the timers for snapshots of etcd stand still for four days" old_snapshots new_snapshots
trouble ClockAway "node4's exporter tells a clock that is two minutes ahead" move_clock mend_clock
trouble ServiceFailed 'a service of node1 fails' fail_service mend_service

# told STATUS ALERT: the webhook got it.
told() { [[ $(jq -c --arg text "$1:$2" 'select(.to == "webhook" and (.text | split(" ") | index($text)))' "$messages") ]]; }

# wait_for STATUS LIMIT ALERT…: notes after how many seconds each was told of.
wait_for() {
    local status=$1 limit=$2 started=$SECONDS alert left
    shift 2
    left=("$@")
    while [[ ${#left[@]} -gt 0 ]]; do
        ((SECONDS - started < limit)) || fail "not told as $status within $limit s: ${left[*]}"
        sleep 2
        local still=()
        for alert in "${left[@]}"; do
            if told "$status" "$alert"; then
                after[$alert]=$((SECONDS - started))
                say "  $alert $status after ${after[$alert]} s"
            else still+=("$alert"); fi
        done
        left=("${still[@]}")
    done
}

# go_through ALERT…: makes the troubles, waits, puts them right, waits.
go_through() {
    local alert
    declare -A after=() fired=()
    : >"$messages"
    standing=("$@")
    for alert; do "${make[$alert]}" >"$work/log/alert-$alert.log" 2>&1 || fail "cannot make the trouble of $alert"; done
    wait_for firing 900 "$@"
    for alert; do fired[$alert]=${after[$alert]}; done
    for alert; do "${mend[$alert]}" >>"$work/log/alert-$alert.log" 2>&1 || fail "cannot put right the trouble of $alert"; done
    standing=()
    wait_for resolved 1200 "$@"
    for alert; do printf "| \`%s\` | %s | %s s | %s s |\n" "$alert" "${done_by[$alert]}" "${fired[$alert]}" "${after[$alert]}" >>"$table"; done
}

prepare
need_cluster
need_packages openssl e2fsprogs
made=$work/cluster-before-alerts.yaml
cp "$cluster_file" "$made"
standing=()
leave() {
    local alert
    # The lab is put right whatever becomes of the case.
    for alert in "${standing[@]}"; do "${mend[$alert]}" >/dev/null 2>&1 || :; done
    stop_robots
    lab capture stop 2>/dev/null || :
    cp "$made" "$cluster_file"
}
trap leave EXIT
start_robots
observe
lab capture start
create_cluster alerts-create
printf '%s\n' '| alert | trouble | told after | told that it is over after |' '|---|---|---|---|' >"$table"
go_through "${troubles[@]}"
# Last: what a host that is down would tell is not told.
trouble HostDown 'node4 loses its power' stop_node start_node
go_through HostDown
cat "$table"
lab capture stop
lab capture report >"$work/log/alerts-packets.log" || fail "something asked outside: $work/log/alerts-packets.log"
ok "no packet was meant for outside of the lab"
ok "${#troubles[@]} kinds of trouble are told of, and told as over"
