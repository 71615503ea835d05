#!/usr/bin/env bash
# A cluster with a registry of the site's own, and every verb while that registry names another host: strace lists each address
# that kk connects to, and all of them are of the lab.
# shellcheck source=tests/e2e/lib/base.sh
source "$(dirname "${BASH_SOURCE[0]}")/../lib/base.sh"
# shellcheck source=tests/e2e/lib/earlier.sh
source "$checkout/tests/e2e/lib/earlier.sh"

egress_file=$state/cluster-egress.yaml
gateway=${KK_LAB_SUBNET%.*}.1
registry=$gateway:5005
other=127.0.0.2:5006
account=site
password=$(od -An -N9 -tx1 /dev/urandom | tr -d ' \n')
scratch=$(mktemp -d)
server=
stop_server() { if [[ $server ]]; then kill "$server" 2>/dev/null || true; wait "$server" 2>/dev/null || true; server=; fi; }
trap 'stop_server; rm -rf "$scratch"' EXIT

# The lab's cluster file for a control plane and a worker, whose images come from the site's own registry.
write_cluster_file() {
    (
        umask 077
        awk -v hosts="$state/hosts.yaml" -v registry="$registry" -v account="$account" -v password="$password" '
            /^  name: / { print "  name: egress"; next }
            /^  hosts:/ { print; while ((getline line < hosts) > 0 && ++count <= 2) print "    " line; skip = 1; next }
            /^  [a-zA-Z]/ { skip = 0 }
            skip { next }
            /^    (etcd|control-plane): / { print "    " $1 " [node1]"; next }
            /^    worker: / { print "    worker: [node2]"; next }
            /^    registry: \[/ { next }
            /^  registry:/ {
                printf "  registry:\n    privateRegistry: \"%s\"\n    auths:\n", registry
                printf "      \"%s\": {username: %s, password: \"%s\", plainHTTP: true}\n", registry, account, password
                skip = 1
                next
            }
            { print }' "$cluster_file" >"$egress_file"
    )
}

# A real one, on the operator's machine.
start_registry() {
    need_packages docker-registry apache2-utils
    htpasswd -Bbn "$account" "$password" >"$scratch/htpasswd"
    cat >"$scratch/registry.yml" <<YAML
version: 0.1
log: {level: error}
storage: {filesystem: {rootdirectory: $scratch/registry}}
http: {addr: "$registry"}
auth: {htpasswd: {realm: site, path: $scratch/htpasswd}}
YAML
    docker-registry serve "$scratch/registry.yml" >"$work/log/egress-registry.log" 2>&1 &
    server=$!
    eventually 20 "the site's registry answers" curl -s -o /dev/null "http://$registry/v2/"
}

start_elsewhere() {
    stop_server
    python3 "$checkout/tests/fixtures/registry_elsewhere.py" "$gateway" 5005 "$other" "$1" >"$work/log/egress-$1.log" 2>&1 &
    server=$!
    eventually 20 "a registry that names another host answers ($1)" curl -s -o /dev/null "http://$registry/v2/"
}

# traced NAME CODE ARGUMENTS…: runs kk, which must end with this exit code (or one of 0|12) and connect to addresses of the lab alone.
traced() {
    local name=$1 code=$2 strangers
    shift 2
    run_traced "$name" "$code" "$@"
    grep -q "inet_addr(\"${KK_LAB_SUBNET%.*}\." "$scratch/$name.trace" || fail "strace saw no connection of kk $1 ${2:-}"
    strangers=$(addresses "$name" | grep -vF "\"${KK_LAB_SUBNET%.*}." | sort | uniq -c || true)
    [[ ! $strangers ]] || fail "kk $1 ${2:-} connected to others: $strangers"
}

# alone NAME ARGUMENTS…: the same for what is read from the site's folder: it connects to nobody.
alone() {
    run_traced "$1" 0 "${@:2}"
    [[ ! $(addresses "$1") ]] || fail "kk $2 ${3:-} connected to somebody: $(addresses "$1")"
}

run_traced() {
    local name=$1 code=$2 status=0
    shift 2
    timeout 600 strace -f -qq --seccomp-bpf -e trace=connect,sendto,sendmsg,sendmmsg -e signal=none -o "$scratch/$name.trace" \
        "$KK" "$@" >"$work/log/egress-$name.log" 2>&1 </dev/null || status=$?
    record_command "$status" "$@"
    if [[ ! $status =~ ^($code)$ ]]; then
        tail -n 20 "$work/log/egress-$name.log" | sed 's/^/    /' >&2
        fail "kk $1 ${2:-}: exit code $status, and not $code"
    fi
}
addresses() { grep -oE 'inet_addr\("[^"]*"\)|inet_pton\(AF_INET6, "[^"]*"' "$scratch/$1.trace" || true; }

prepare
need_packages strace curl python3-minimal
make_earlier_bundle
fresh_lab
write_cluster_file
name_earlier "$egress_file"
flags=(-f "$egress_file" --known-hosts "$state/known_hosts")

start_registry
traced init-os 0 init os "${flags[@]}" -a "$earlier_bundle" --yes
traced create 0 create cluster "${flags[@]}" -a "$earlier_bundle" --yes
says "$work/log/egress-create.log" 'create cluster: 2 hosts, [1-9][0-9]* changed'
ok "a cluster is installed with images from the site's own registry"

elsewhere='named another address, at host 127\.0\.0\.2, and kk did not connect to it'
for lure in realm redirect upload; do
    start_elsewhere "$lure"
    traced "push-$lure" 6 artifact images push -f "$egress_file" -a "$earlier_bundle"
    traced "create-$lure" '5|7' create cluster "${flags[@]}" -a "$earlier_bundle" --yes
    traced "upgrade-$lure" '5|7' upgrade "${flags[@]}" -a "$earlier_bundle" --yes
    for verb in push create upgrade; do says "$work/log/egress-$verb-$lure.log" "$elsewhere"; done
done
ok "push, create and upgrade connect to no host that the registry names, and say which it was"

traced plan 0 plan "${flags[@]}" -a "$earlier_bundle"
# Disks of the lab are those of this machine, however full they are.
traced status '0|12' status "${flags[@]}"
traced support 0 support-bundle "${flags[@]}" -o "$scratch/support.tar.gz"
traced manifest 0 create manifest --network flannel --kubeconfig "$state/.kk/egress/kubeconfig" -f "$scratch/manifest.yaml"
traced etcd-backup 0 etcd backup "${flags[@]}" --to "$scratch/snapshots"
traced etcd-status 0 etcd status "${flags[@]}"
traced etcd-restore 0 etcd restore "$(echo "$scratch"/snapshots/*.db)" "${flags[@]}" --yes
stop_server
start_registry
name_present "$egress_file"
traced upgrade 0 upgrade "${flags[@]}" -a "$bundle" --yes
says "$work/log/egress-upgrade.log" 'upgrade: 2 hosts, [1-9][0-9]* changed'
traced upgrade-again 0 upgrade "${flags[@]}" -a "$bundle" --yes
says "$work/log/egress-upgrade-again.log" 'upgrade: 2 hosts, 0 changed'
ok "an upgrade to a later patch connects to no stranger, and a second one changes nothing"
kubeconfig=$state/.kk/egress/kubeconfig
eventually 60 "both nodes are of $kubernetes" run_present node1 node2
has_program node2 /opt/cni/bin/bridge cni "$cni_version" bridge
traced certs-check 0 certs check-expiration "${flags[@]}"
traced certs-renew 0 certs renew "${flags[@]}" --yes
traced certs-rotate 0 certs rotate-ca "${flags[@]}" --only front-proxy-ca --yes
traced lease 0 lease break "${flags[@]}" --yes
traced delete-node 0 delete node node2 "${flags[@]}" --yes
start_elsewhere upload
traced add-upload '5|7' add nodes "${flags[@]}" -a "$bundle" --yes
says "$work/log/egress-add-upload.log" "$elsewhere"
stop_server
start_registry
traced add 0 add nodes "${flags[@]}" -a "$bundle" --yes
traced delete 0 delete cluster "${flags[@]}" --yes --all
says "$work/log/egress-delete.log" 'delete cluster: 2 hosts, [1-9][0-9]* changed'
name_earlier "$cluster_file"
traced init-registry 0 init registry -f "$cluster_file" --known-hosts "$state/known_hosts" -a "$earlier_bundle" --push-images --yes
name_present "$cluster_file"
traced present-registry 0 init registry -f "$cluster_file" --known-hosts "$state/known_hosts" -a "$bundle" --yes
has_program node5 /usr/local/bin/registry registry "$registry_version" registry
ok "nor does any other verb"
rm -f "$earlier_bundle"

alone kubeconfig kubeconfig -f "$egress_file"
alone history history -f "$egress_file"
alone history-show history show 1 -f "$egress_file"
alone receipt receipt -f "$egress_file"
alone keys key list -f "$egress_file"
ok "what is read from the site's folder connects to nobody"
lab down >/dev/null
