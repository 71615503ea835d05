# shellcheck shell=bash
# Three replicas behind a Service, and a client that calls them all the while. Sourced by cases that disturb a cluster, after
# base.sh.
# shellcheck disable=SC2154

calls=$work/log/calls
probes=$work/log/probes
# Others for clusters of other hosts, or whose images have other names.
probed=node4
shop_image=docker.io/library/nginx:1.22.1

shop() {
    kubectl apply -f - >/dev/null <<YAML
apiVersion: v1
kind: Namespace
metadata: {name: shop}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: shop}
spec:
  replicas: 3
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
        labelSelector: {matchLabels: {app: web}}
      containers:
      - name: web
        image: $shop_image
        ports: [{containerPort: 80}]
        readinessProbe: {httpGet: {path: /, port: 80}, periodSeconds: 1}
        lifecycle: {preStop: {exec: {command: [sleep, "5"]}}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web, namespace: shop}
spec:
  minAvailable: 2
  selector: {matchLabels: {app: web}}
---
apiVersion: v1
kind: Service
metadata: {name: web, namespace: shop}
spec:
  selector: {app: web}
  ports: [{port: 80}]
YAML
    eventually 120 "three replicas run" kubectl -n shop rollout status deployment/web --timeout 1s
}

# Five times a second from node2, by the Service's address: a call that fails is made again for two seconds.
client() {
    # shellcheck disable=SC2016
    docker exec -i "$lab_name-node2" bash -c '
        # call ADDRESS SECONDS
        call() { timeout "$2" bash -c "exec 3<>/dev/tcp/$0/80 && printf \"GET / HTTP/1.0\r\n\r\n\" >&3 && grep -q nginx <&3" "$1" 2>/dev/null; }
        while :; do
            begun=$(date +%s%N) outcome=ok
            if ! call "$0" 1; then
                outcome=lost
                while (($(date +%s%N) - begun < 2000000000)); do
                    if call "$0" 0.4; then outcome=healed; break; fi
                    sleep 0.1
                done
            fi
            echo "$(date +%s.%N) $outcome"
            left=$((200000000 - ($(date +%s%N) - begun)))
            ((left <= 0)) || sleep "0.$(printf %09d "$left")"
        done' "$1" >"$calls"
}

# The endpoint as this node reaches it, through its own balancer.
probe() {
    while :; do
        if curl -sk --max-time 1 -o /dev/null -w '%{http_code}' "https://$(address "$probed"):6443/readyz" | grep -q 200; then
            date +%s.%N
        fi
        sleep 0.2
    done >"$probes"
}

begin_watching() {
    client "$(kubectl -n shop get service web -o jsonpath='{.spec.clusterIP}')" &
    watchers=($!)
    probe &
    watchers+=($!)
    trap end_watching EXIT
}

end_watching() {
    trap - EXIT
    kill "${watchers[@]}" 2>/dev/null || true
    wait "${watchers[@]}" 2>/dev/null || true
    on node2 pkill -f /dev/tcp 2>/dev/null || true
}

# judge_calls COUNT: so many calls at least were made, none was lost, and the endpoint stayed.
judge_calls() {
    local total healed lost gap
    total=$(wc -l <"$calls") healed=$(grep -c healed "$calls" || true) lost=$(grep -c lost "$calls" || true)
    say "  $total calls, $healed healed by a retry, $lost lost"
    ((total > $1)) || fail "hardly anybody called"
    ((lost == 0)) || fail "$lost calls were lost: $(grep lost "$calls" | head -n 5)"
    gap=$(awk 'NR > 1 && $1 - last > worst { worst = $1 - last } { last = $1 } END { printf "%.1f", worst }' "$probes")
    say "  the endpoint was away for $gap s at most, of $(wc -l <"$probes") answers"
    awk -v gap="$gap" 'BEGIN { exit !(gap <= 5) }' || fail "the endpoint was away for $gap s"
    ok "no call was lost, and the endpoint stayed"
}
