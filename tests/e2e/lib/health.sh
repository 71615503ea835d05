# shellcheck shell=bash
# What a healthy cluster is, asked of the cluster itself. Sourced by base.sh.
# shellcheck disable=SC2154

healthy() {
    eventually 120 "${#nodes[@]} nodes are Ready" nodes_are_ready
    eventually 60 "etcd has ${#control_planes[@]} healthy members" etcd_is_healthy
    eventually 120 "CoreDNS, the network plugin and kube-proxy run" system_pods_run
    eventually 120 "the control planes run, with the balancer that is asked for" static_pods_run
    eventually 120 "the pods of the system run since their hosts have booted" pods_run_since_boot
    record_platform
}

# Records what a healthy cluster ran on, for docs/reference/support.md.
record_platform() {
    kubectl get nodes -o json | jq -r '.items[].status.nodeInfo | "kubernetes \(.kubeletVersion)", "os \(.osImage)"' >>"$record"
}

nodes_are_ready() {
    local lines
    lines=$(kubectl get nodes --no-headers) || return 1
    [[ $(awk '$2 == "Ready" { print $1 }' <<<"$lines" | sort | paste -sd' ') == "${nodes[*]}" ]] && [[ $(wc -l <<<"$lines") -eq ${#nodes[@]} ]]
}

etcdctl() {
    on "$1" etcdctl --endpoints https://127.0.0.1:2379 --cacert /etc/ssl/etcd/ssl/ca.pem \
        --cert /etc/ssl/etcd/ssl/member.pem --key /etc/ssl/etcd/ssl/member-key.pem "${@:2}"
}

# As many members that are voters as control planes, and each of them answers.
etcd_is_healthy() {
    [[ $(etcdctl "${control_planes[0]}" member list -w json | jq '[.members[] | select((.isLearner // false) | not)] | length') -eq ${#control_planes[@]} ]] &&
        [[ $(etcdctl "${control_planes[0]}" endpoint health --cluster -w json 2>/dev/null | jq '[.[] | select(.health)] | length') -eq ${#control_planes[@]} ]]
}

# Another plugin's, where a case has one.
network_pods=(-n kube-flannel daemonset/kube-flannel-ds)
system_pods_run() {
    kubectl -n kube-system rollout status deployment/coredns --timeout 1s &&
        kubectl rollout status "${network_pods[@]}" --timeout 1s &&
        kubectl -n kube-system rollout status daemonset/kube-proxy --timeout 1s
}

# For a while after a host was without power the cluster tells of its pods as they were before. Their containers begin again, and
# those that prepare the network write its files again.
pods_run_since_boot() {
    local node pods late
    pods=$(kubectl get pods --all-namespaces -o json) || return 1
    for node in "${nodes[@]}"; do
        late=$(jq -r --arg node "$node" --arg boot "$(docker inspect --format '{{.State.StartedAt}}' "$lab_name-$node" | cut -c1-19)" '
            .items[] | select(.spec.nodeName == $node and .metadata.deletionTimestamp == null)
            | select(.spec.priorityClassName // "" | startswith("system-"))
            | select(([.status.containerStatuses[]?.state.running.startedAt // ""] | min) < $boot) | .metadata.name' <<<"$pods") || return 1
        [[ ! $late ]] || { echo "not running on $node since it has booted: $late"; return 1; }
    done
}

static_pods_run() {
    local pods name
    pods=$(kubectl -n kube-system get pods --no-headers | awk '$2 == "1/1" && $3 == "Running" { print $1 }')
    for name in kube-apiserver kube-controller-manager kube-scheduler; do
        [[ $(grep -cE "^$name-node[123]$" <<<"$pods") -eq ${#control_planes[@]} ]] || { echo "$name does not run on every control plane"; return 1; }
    done
    name=$(sed -nE 's/^    internalLoadbalancer: (keepalived|kube-vip)$/\1/p' "$cluster_file")
    if [[ $name ]]; then
        [[ $(grep -cE "^$name-node[123]$" <<<"$pods") -eq 3 ]] || { echo "$name does not run thrice"; return 1; }
    elif grep -q '^    internalLoadbalancer:' "$cluster_file"; then
        grep -qx "haproxy-${balanced:-node4}" <<<"$pods" || { echo "haproxy does not run"; return 1; }
    fi
}

# The registry's answer for a path of its API, asked with the operator's account.
ask_registry() {
    curl -fsS --max-time 20 --cacert "$site/pki/registry-ca.crt" \
        --resolve "dockerhub.kubekey.local:443:$(address node5)" \
        --netrc-file <(printf 'machine dockerhub.kubekey.local login admin password %s\n' "$(<"$site/pki/registry.password")") \
        -H 'Accept: application/vnd.oci.image.index.v1+json' -H 'Accept: application/vnd.oci.image.manifest.v1+json' \
        "${@:2}" "https://dockerhub.kubekey.local/v2/$1"
}

# 10,000 keys, in transactions of as many as etcd takes at once; and what they are, as one line.
write_keys() {
    local from
    for ((from = 0; from < 10000; from += 125)); do
        { echo; seq -f %05g "$from" $((from + 124)) | sed 's|.*|put /kk-test/& value-of-&|'; echo; echo; } | etcdctl node1 txn >/dev/null
    done
}
etcd_keys() { etcdctl node2 get --prefix /kk-test/ | sha256sum; }

# unwell NAME [CONCERN]: what `kk status` finds not well, a line each, of this concern alone where one is named. Disks are left
# out: hosts of the lab have those of this machine, however full they are.
unwell() {
    local status=0
    run_kk status -f "$cluster_file" --known-hosts "$state/known_hosts" --output json >"$work/log/$1.json" 2>"$work/log/$1.err" || status=$?
    [[ $status -eq 0 || $status -eq 12 ]] || { tail -n 20 "$work/log/$1.err" >&2; fail "kk status ended with $status"; }
    jq -r --arg only "${2:-}" '.concerns[] | select(.name != "disk" and ($only == "" or .name == $only)) | . as $concern
        | .lines[] | select(.well | not) | "\(.host // $concern.name) \(.subject): \(.detail)"' "$work/log/$1.json"
}

# all_well NAME: of all that `kk status` looks at.
all_well() {
    local found
    found=$(unwell "$1")
    [[ ! $found ]] || fail "not all is well: $found"
}

# all_run RELEASE: every node and the API server are of it, and every node takes pods.
all_run() {
    [[ $(kubectl get nodes -o jsonpath='{range .items[*]}{.status.nodeInfo.kubeletVersion} {.spec.unschedulable}{"\n"}{end}' | sort | uniq -c | xargs) == "${#nodes[@]} $1" ]] &&
        [[ $(kubectl get --raw /version | jq -r .gitVersion) == "$1" ]]
}
