#!/usr/bin/env bash
# Clusters that KubeKey 3 has made become kk's, each with the file that KubeKey has made it from and a bundle of what it has, while a client
# calls a Service and the API: it is adopted, brought to its file, renewed, given a node, and upgraded by a minor. Writes the table of
# docs/reliability.md. KK_KUBEKEY names some of them.
# shellcheck source=tests/e2e/lib/base.sh
source "$(dirname "${BASH_SOURCE[0]}")/../lib/base.sh"
# shellcheck source=tests/e2e/lib/release.sh
source "$checkout/tests/e2e/lib/release.sh"
# shellcheck source=tests/e2e/lib/kubekey.sh
source "$checkout/tests/e2e/lib/kubekey.sh"
# shellcheck source=tests/e2e/lib/client.sh
source "$checkout/tests/e2e/lib/client.sh"

# shellcheck disable=SC2034  # read by health.sh and client.sh
control_planes=(node1) nodes=(node1 node2) balanced=node2 probed=node1 shop_image=$kubekey_registry/library/nginx:$nginx_version
reach=(-f "$cluster_file" --known-hosts "$state/known_hosts")
table=$work/log/kubekey.table

# Network plugins and runtimes, and the clusters with them in words. Calico and Docker are KubeKey's defaults.
clusters='flannel containerd containerd, flannel
calico docker Docker, Calico'

# verb NAME COMMAND…: kk does it, and a row tells how long it took and what the client lost meanwhile.
called=0
lost=0
verb() {
    local name=$1 changed before now away
    shift
    before=$(date +%s.%N)
    seconds_of kk "kubekey-$network-$name" "$@"
    # An API that is still away belongs to this row.
    eventually 120 "the API answers" answered_after "$(date +%s.%N)" 2>/dev/null
    changed=$(sed -nE 's/^.* hosts?, ([0-9]+) changed.*/\1/p' "$work/log/kubekey-$network-$name.log" | tail -n 1)
    now=$(wc -l <"$calls")
    away=$(awk -v since="$before" '$1 >= since { if (last && $1 - last > worst) worst = $1 - last } { last = $1 } END { printf "%.1f", worst }' "$probes")
    echo "| $shape | \`kk $(words "$@")\` | $seconds s | ${changed:--} | $((now - called)) | $(($(grep -c lost "$calls" || true) - lost)) | $away s |" >>"$table"
    called=$now lost=$(grep -c lost "$calls" || true)
    tail -n 1 "$table" >&2
}
answered_after() { awk -v since="$1" 'END { exit !($1 > since) }' "$probes"; }
words() {
    local word
    for word; do
        case $word in
            -*) return ;;
            *) printf '%s%s' "${spaced:-}" "$word" ;;
        esac
        local spaced=' '
    done
}

# A name of the site that only its cluster knows, asked by a pod that was there before and by one that was not.
resolves() { [[ $(kubectl -n shop exec "$1" -- getent hosts "$2" | awk '{ print $1; exit }') == "$3" ]]; }
names_resolve() {
    kubectl -n shop delete pod fresh --ignore-not-found --grace-period 0 >/dev/null 2>&1
    kubectl -n shop run fresh --image "$shop_image" --restart Never >/dev/null
    eventually 60 "a new pod runs" kubectl -n shop wait --for condition=Ready pod/fresh --timeout 1s
    local pod
    for pod in fresh "$(kubectl -n shop get pods -l app=web -o 'jsonpath={.items[0].metadata.name}')"; do
        eventually 30 "$pod resolves a Service" resolves "$pod" web.shop.svc.cluster.local "$(kubectl -n shop get service web -o 'jsonpath={.spec.clusterIP}')"
        eventually 30 "$pod resolves a name of the site" resolves "$pod" git.example.com 192.0.2.20
    done
    # Nobody would start it elsewhere: kk empties no node that has it.
    kubectl -n shop delete pod fresh --grace-period 0 >/dev/null 2>&1
}

# Two tools for one task would be found out after months.
kk_alone() {
    local left
    # shellcheck disable=SC2016
    left=$(for host in node1 node2; do
        on "$host" sh -c 'systemctl list-timers --all --no-legend | grep -oE "(backup-etcd|k8s-certs-renew)[^ ]*"
            sed -n "/kubekey hosts BEGIN/,/END/p" /etc/hosts | grep -E "node1|kubesphere|kubekey.local" || true' | sed "s/^/$host: /" || exit 1
    done)
    [[ ! $left ]] || fail "KubeKey still works there: $left"
    on node1 systemctl is-active --quiet etcd-backup.timer kk-renew-certs.timer || fail "kk's timers do not run"
}

# What pods have of their network, and that they are the same ones.
shop_pods() {
    kubectl -n shop get pods -l app=web \
        -o 'jsonpath={range .items[*]}{.metadata.uid} {.status.podIP} {.status.containerStatuses[0].restartCount}{"\n"}{end}' | sort
}
calico_network() {
    kubectl get ippools.crd.projectcalico.org,blockaffinities.crd.projectcalico.org -o 'jsonpath={range .items[*]}{.metadata.name} {.spec}{"\n"}{end}' | sort
}
runs_bgp() { [[ $(kubectl -n kube-system get configmap calico-config -o 'jsonpath={.data.calico_backend}') == bird ]]; }

# What the cluster has, by the names of the connected side, and with the registry.
bundle_of_cluster() {
    local list=$work/manifest-cluster.yaml
    rm -f "$list" "$bundle"
    kk "kubekey-$network-manifest" create manifest --kubeconfig "$kubeconfig" --with-registry -f "$list"
    if grep -n "$kubekey_registry" "$list"; then fail "the connected side has no such registry"; fi
    name_published "$kubernetes" "$list"
    export_bundle "kubekey-$network-export" "$list" "$bundle"
}

bundle_of_next_release() {
    local list=$work/manifest-upgrade.yaml
    rm -f "$list" "$upgrade_bundle"
    kubernetes=$next connected_world
    kk upgrade-plan upgrade plan --network flannel,calico --runtime docker --from "$kubernetes" --to "$next" --with-registry -m "$list"
    name_published "$next" "$list"
    sed -i -E "s#(quay\.io/calico/.*:)v.*#\1$calico_version#" "$list"
    export_bundle upgrade-export "$list" "$upgrade_bundle"
}

# run_cluster NETWORK RUNTIME WORDS
run_cluster() {
    local network=$1 runtime=$2 host before pods
    shape="KubeKey ${kubekey_version#v}: $3, HAProxy, etcd as a service, a registry"
    say "  $shape"
    lab down >/dev/null
    KK_LAB_GATEWAY=1 lab up --hosts 3 >"$work/log/lab-up.log"
    for host in node1 node2 node3; do make_kind "$host"; done
    kubekey_file "$network" "$runtime"
    [[ $runtime != docker ]] || docker_in_lab node1 node2 node3
    seconds_of kubekey_cluster
    say "  KubeKey made a cluster in $seconds s"
    kubeconfig=$work/kubekey.conf nodes=(node1 node2) called=0 lost=0
    network_pods=(-n kube-flannel daemonset/kube-flannel-ds)
    [[ $network == flannel ]] || network_pods=(-n kube-system daemonset/calico-node)
    on node1 cat /etc/kubernetes/admin.conf | sed "s|https://lb.kubesphere.local:|https://$(address node1):|" >"$kubeconfig"
    eventually 180 "the network plugin runs" kubectl rollout status "${network_pods[@]}" --timeout 1s
    bundle_of_cluster

    # --- taken over -----------------------------------------------------------------------------------------------------

    shop
    if [[ $network == calico ]]; then
        # A router of the site.
        kubectl apply -f - >/dev/null <<<"{apiVersion: crd.projectcalico.org/v1, kind: BGPPeer, metadata: {name: router}, spec: {peerIP: $(address node3), asNumber: 64512}}"
        before=$(calico_network)
    fi
    begin_watching
    refused "kubekey-$network-create" 5 create cluster "${reach[@]}" -a "$bundle" --yes
    says "$work/log/kubekey-$network-create.log" 'node1, node2: it is a node of the cluster at https://[^ ]*:6443, which kk did not create'
    if [[ $runtime == docker ]]; then
        # KubeKey takes Docker where its file names no runtime, and kk containerd.
        (umask 077; grep -v containerManager "$cluster_file" >"$state/unnamed.yaml")
        refused "kubekey-$network-unnamed" 5 adopt -f "$state/unnamed.yaml" --known-hosts "$state/known_hosts" -a "$bundle" --yes
        says "$work/log/kubekey-$network-unnamed.log" 'node1: its container runtime is Docker' 'containerManager to docker'
    fi
    pods=$(shop_pods)
    kk "kubekey-$network-adopt-dry" adopt "${reach[@]}" -a "$bundle" --dry-run
    verb adopt adopt "${reach[@]}" -a "$bundle" --yes
    verb adopt-again adopt "${reach[@]}" -a "$bundle" --yes
    says "$work/log/kubekey-$network-adopt-again.log" 'adopt: 3 hosts, 0 changed, '
    verb apply apply "${reach[@]}" -a "$bundle" --yes
    verb apply-again apply "${reach[@]}" -a "$bundle" --yes
    last_run apply 3 nothing
    [[ $(shop_pods) == "$pods" ]] || fail "pods were changed: $pods, and then $(shop_pods)"
    kubeconfig=$site/kubeconfig
    healthy
    names_resolve
    kk_alone
    all_well "kubekey-$network-status"
    if [[ $network == calico ]]; then
        diff <(printf '%s\n' "$before") <(calico_network) >&2 || fail "Calico's pool or its blocks were changed"
        runs_bgp || fail "the site's router gets no routes any more"
    fi
    ok "the cluster is kk's"

    # --- kept -------------------------------------------------------------------------------------------------------------

    verb renew certs renew "${reach[@]}" --all --yes
    verb backup etcd backup "${reach[@]}"
    sed -i -E 's/^(    worker: \[.*node2)\]/\1, node3]/' "$cluster_file"
    verb add add nodes "${reach[@]}" -a "$bundle" --yes
    nodes=(node1 node2 node3)
    healthy
    sed -i "s/^    version: $kubernetes\$/    version: $next/" "$cluster_file"
    verb upgrade upgrade "${reach[@]}" -a "$upgrade_bundle" --yes
    all_run "$next" || fail "not every node runs $next"
    healthy
    names_resolve
    [[ $(runtimes) == "$runtime" ]] || fail "nodes have $(runtimes | xargs)"
    if [[ $runtime == docker ]]; then
        sed -i 's/containerManager: docker/containerManager: containerd/' "$cluster_file"
        verb migrate cri migrate "${reach[@]}" -a "$upgrade_bundle" --yes
        [[ $(runtimes) == containerd ]] || fail "nodes have $(runtimes | xargs)"
        healthy
        names_resolve
    fi
    end_watching
    if [[ $network == calico ]]; then
        kubectl "${network_pods[@]:0:2}" get "${network_pods[2]}" -o yaml | grep -q "image: quay.io/calico/node:$calico_version" || fail "Calico is still the one of KubeKey"
    fi
    delete_cluster "kubekey-$network-delete"
    for host in "${nodes[@]}"; do
        # Programs that kk does not know stay.
        not_on "$host" pgrep -lx 'kubelet|etcd|kube-apiserver|containerd|dockerd|cri-dockerd|registry' || fail "$host still runs a part of the cluster"
        not_on "$host" grep -i kubekey /etc/hosts || fail "$host still has names of KubeKey"
    done
}

[[ -x ${KK_E2E_KUBEKEY:-}/kk ]] || skip_case "KK_E2E_KUBEKEY names no directory with KubeKey $kubekey_version"
manifest_addons=''
prepare
bundle=$work/kubekey-cluster.tar.gz
connected_world --kubekey
bundle_of_next_release
printf '%s\n' '| cluster | command | time | parts changed | calls | calls lost | API away |' '|---|---|---|---|---|---|---|' >"$table"
while read -r network runtime words; do
    [[ ! ${KK_KUBEKEY:-} || " $KK_KUBEKEY " == *" $network "* ]] || continue
    run_cluster "$network" "$runtime" "$words" </dev/null
done <<<"$clusters"
cat "$table"
lab down >/dev/null
