#!/usr/bin/env bash
# A cluster that an earlier kk has installed, under every verb of the present one, while a pod resolves names and its node pulls images.
# KK_RELEASED names the commit of the earlier one. scripts/reliability prints its table.
# shellcheck source=tests/e2e/lib/base.sh
source "$(dirname "${BASH_SOURCE[0]}")/../lib/base.sh"
# shellcheck source=tests/e2e/lib/earlier.sh
source "$checkout/tests/e2e/lib/earlier.sh"

revision=${KK_RELEASED:-f0e80b9}
table=$work/log/released.table
asking=
few_hosts
reach=(-f "$cluster_file" --known-hosts "$state/known_hosts")

# On the worker, all the while: a pod that asks for a Service's name twice a second, and the runtime that asks the registry for an image.
# Each writes down how it went, outside of the pod: some verbs start pods again.
begin_asking() {
    kubectl apply -f - >/dev/null <<YAML
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: names}
spec:
  selector: {matchLabels: {app: names}}
  template:
    metadata: {labels: {app: names}}
    spec:
      nodeSelector: {kubernetes.io/hostname: node4}
      terminationGracePeriodSeconds: 0
      volumes: [{name: asked, hostPath: {path: /var/asked, type: DirectoryOrCreate}}]
      containers:
        - name: names
          image: docker.io/library/nginx:1.22.1
          command: [sh, -c, "while :; do timeout 5 getent hosts kubernetes.default.svc.cluster.local. >/dev/null && echo well || echo lost; sleep 0.5; done >>/asked/names"]
          volumeMounts: [{name: asked, mountPath: /asked}]
YAML
    eventually 120 "a pod asks for names" kubectl rollout status daemonset/names --timeout 1s
    docker exec -d "$lab_name-node4" sh -c 'touch /var/asked/on
        while [ -e /var/asked/on ]; do
            if timeout 20 crictl pull docker.io/library/nginx:1.22.1 >/var/asked/pull 2>&1; then echo well; else echo lost; date; cat /var/asked/pull; fi
            sleep 1
        done >>/var/asked/pulls'
    eventually 30 "node4 pulls" pulls_well
    asking=yes
}
pulls_well() { on node4 grep -q well /var/asked/pulls; }
end_asking() {
    asking=
    kubectl delete daemonset names >/dev/null
    on node4 rm /var/asked/on
    on node4 cat /var/asked/pulls >"$work/log/released-pulls.log"
}
# asked names|pulls: how many have failed since the last time.
declare -A before=([names]=0 [pulls]=0)
asked() {
    lost=$(on node4 grep -cx lost "/var/asked/$1" || true)
    lost=$((lost - ${before[$1]})) before[$1]=$((lost + ${before[$1]}))
}

# verb CODE COMMAND…: the present kk ends with that exit code. A row has what it changed, and what failed meanwhile.
verb() {
    local code=$1 name changed lost names=- pulls=-
    shift
    name=$(shown "$@")
    name=released-${name//[^a-z]/-}
    refused "$name" "$code" "$@"
    changed=$(sed -nE 's/^.* hosts?, ([0-9]+) changed.*/\1/p' "$work/log/$name.log" | tail -n 1)
    if [[ $asking ]]; then
        asked names
        names=$lost
        asked pulls
        pulls=$lost
    fi
    echo "| $revision | \`kk $(shown "$@")\` | $code | ${changed:--} | $names | $pulls |" >>"$table"
    ok "kk $(shown "$@"): exit code $code, ${changed:--} changed, $names lookups and $pulls pulls failed"
}
# The words of a command, without what only says where things are.
shown() {
    local word skip=
    for word; do
        if [[ $skip ]]; then skip=; continue; fi
        case $word in
            -f | -a | -o | --output-file | --to | --known-hosts) skip=yes ;;
            --yes | "$work"/*) ;;
            *) printf '%s ' "$word" ;;
        esac
    done | sed 's/ $//'
}

prepare
present=$KK
ensure_rust
build_once "kk-released" "$revision" build_released
released=$(built kk-released "$revision")/kk
# Addons that kk knows by name came later than its first release.
if git -C "$checkout" cat-file -e "$revision:src/preset" 2>/dev/null; then KK=$released make_earlier_bundle; else KK=$released manifest_addons='' make_earlier_bundle; fi
KK_LAB_GATEWAY=1 fresh_lab
for host in "${hosts[@]}"; do make_kind "$host"; done
name_earlier "$cluster_file"
KK=$released kk released-create create cluster "${reach[@]}" -a "$earlier_bundle" --yes
KK=$present
healthy
# tests/released/make takes it from here.
rm -rf "$work/released-site" && mkdir "$work/released-site" && cp -r "$cluster_file" "$state/.kk" "$work/released-site/"
ok "kk of $revision has installed a cluster"
begin_asking
printf '%s\n' '| installed by | command | exit code | parts changed | lookups that failed | pulls that failed |' '|---|---|---|---|---|---|' >"$table"

verb 0 status "${reach[@]}"
verb 0 history -f "$cluster_file"
verb 0 certs check-expiration "${reach[@]}"
verb 0 etcd status "${reach[@]}"
verb 0 addon list "${reach[@]}"
verb 0 receipt -f "$cluster_file"
verb 0 report "${reach[@]}" -o "$work/released-report.html"
verb 0 kubeconfig -f "$cluster_file" --output-file "$work/released-kubeconfig"
verb 0 support-bundle "${reach[@]}" -o "$work/released-support.tar.gz"
verb 0 precheck "${reach[@]}"
verb 0 plan "${reach[@]}" -a "$earlier_bundle"
verb 0 certs renew "${reach[@]}" --all --yes
verb 0 apply "${reach[@]}" -a "$earlier_bundle" --yes
verb 0 create cluster "${reach[@]}" -a "$earlier_bundle" --yes
says "$work/log/released-create-cluster.log" '0 changed'
verb 0 move "${reach[@]}" --yes
verb 0 status "${reach[@]}"
verb 0 registry status "${reach[@]}"
verb 0 registry list "${reach[@]}"
verb 0 registry check "${reach[@]}"
verb 0 registry repair "${reach[@]}" -a "$earlier_bundle"
verb 0 registry backup "${reach[@]}" --to /var/registry-backup --yes
verb 0 registry gc "${reach[@]}" --yes
verb 0 certs rotate-ca "${reach[@]}" --yes
verb 0 etcd backup "${reach[@]}"
verb 0 etcd restore "${reach[@]}" --yes "$(awk '$1 == "snapshot" { print $2 }' "$work/log/released-etcd-backup.log")"
healthy
name_present "$cluster_file"
verb 0 upgrade "${reach[@]}" -a "$bundle" --yes
healthy
# On two nodes, the last drain finds all of CoreDNS on its node.
kubectl -n kube-system get pods -l k8s-app=kube-dns -o json | jq -e '[.items[].metadata.creationTimestamp] as $made
    | [.items[].status.conditions[] | select(.type == "Ready").lastTransitionTime] | min <= ($made | max)' >/dev/null ||
    fail "both pods of CoreDNS were evicted at once"
ok "one pod of CoreDNS was ready before the other one was evicted"
verb 0 status "${reach[@]}"
end_asking
verb 0 delete node node4 "${reach[@]}" --yes
verb 0 add nodes "${reach[@]}" -a "$bundle" --yes
healthy
verb 0 delete cluster "${reach[@]}" --all --yes
cat "$table"
rm -f "$earlier_bundle" "$work"/released-{report.html,kubeconfig,support.tar.gz}
