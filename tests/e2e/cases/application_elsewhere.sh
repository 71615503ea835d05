#!/usr/bin/env bash
# An application on a cluster that kk is not to know of: an ordinary user of this machine has a kubeconfig with the rights of one namespace, a
# registry of the site's own, and the bundle. No cluster file, no SSH, no kubectl, no Helm. All that kk connects to is recorded. The lab's
# cluster stands for the other one; its nodes pull from that registry as they would there.
# shellcheck source=tests/e2e/lib/base.sh
source "$(dirname "${BASH_SOURCE[0]}")/../lib/base.sh"

few_hosts
gateway=${KK_LAB_SUBNET%.*}.1
registry=$gateway:5007
name=outside
password=$(od -An -N9 -tx1 /dev/urandom | tr -d ' \n')
user=12345
# Others cannot look into root's folders.
home=$(mktemp -d /var/tmp/kk-elsewhere.XXXXXX)
server=
stop() {
    [[ ! $server ]] || { kill "$server" 2>/dev/null || true; }
    rm -rf "$home"
}
trap stop EXIT

# --- the site ---------------------------------------------------------------------------------------------------------

start_registry() {
    need_packages docker-registry apache2-utils strace curl
    mkdir -p "$home/registry"
    htpasswd -Bbn site "$password" >"$home/registry/htpasswd"
    cat >"$home/registry/config.yml" <<YAML
version: 0.1
log: {level: error}
storage: {filesystem: {rootdirectory: $home/registry/data}}
http: {addr: "$registry"}
auth: {htpasswd: {realm: site, path: $home/registry/htpasswd}}
YAML
    docker-registry serve "$home/registry/config.yml" >"$work/log/elsewhere-registry.log" 2>&1 &
    server=$!
    eventually 20 "the site's registry answers" curl -s -o /dev/null "http://$registry/v2/"
}

# As whoever runs the other cluster does it.
let_nodes_pull() {
    local node
    for node in "${nodes[@]}"; do
        # shellcheck disable=SC2016 # For the shell there.
        on "$node" sh -ec 'mkdir -p "/etc/containerd/certs.d/$1"
            printf "server = \"http://%s\"\n[host.\"http://%s\"]\n  capabilities = [\"pull\", \"resolve\"]\n" "$1" "$1" >"/etc/containerd/certs.d/$1/hosts.toml"' \
            sh "$registry"
    done
}

# A ServiceAccount that may do in one namespace what the ClusterRole admin allows.
write_kubeconfig() {
    local token api
    delete_namespace "$name"
    kubectl create namespace "$name" >/dev/null
    kubectl --namespace "$name" create serviceaccount deployer >/dev/null
    kubectl --namespace "$name" create rolebinding deployer --clusterrole admin --serviceaccount "$name:deployer" >/dev/null
    token=$(kubectl --namespace "$name" create token deployer --duration 8h)
    api=$(kubectl config view --minify -o 'jsonpath={.clusters[0].cluster.server}')
    cat >"$home/kubeconfig" <<YAML
apiVersion: v1
kind: Config
current-context: site
clusters: [{name: default, cluster: {server: "$api", certificate-authority-data: $(kubectl config view --raw --minify -o 'jsonpath={.clusters[0].cluster.certificate-authority-data}')}}]
users: [{name: deployer, user: {token: $token}}]
contexts: [{name: site, context: {cluster: default, user: deployer, namespace: $name}}]
YAML
    chmod 600 "$home/kubeconfig"
}

# --- the user ---------------------------------------------------------------------------------------------------------

# as_user LOG CODE ARGUMENTS…: kk as that user, with nothing on the PATH; what it and its children connect to is recorded.
as_user() {
    local log=$1 code=$2 status=0
    shift 2
    setpriv --reuid "$user" --regid "$user" --clear-groups --inh-caps=-all env -i HOME="$home" PATH="$home/none" KK_LANG=en \
        /usr/bin/timeout 900 /usr/bin/strace -f -qq --seccomp-bpf -e trace=connect -e signal=none -o "$home/$log.trace" \
        "$home/kk" "$@" >"$work/log/elsewhere-$log.log" 2>&1 </dev/null || status=$?
    [[ $status -eq $code ]] || { tail -n 30 "$work/log/elsewhere-$log.log" | sed 's/^/    /' >&2; fail "kk $1 $2: exit code $status, and not $code"; }
}
# connected_to LOG ADDRESS…: these and no others.
connected_to() {
    local found
    found=$(grep -oE 'htons\([0-9]+\), sin_addr=inet_addr\("[^"]*"\)|inet_pton\(AF_INET6, "[^"]*"' "$home/$1.trace" |
        sed -E 's/htons\(([0-9]+)\), sin_addr=inet_addr\("([^"]*)"\)/\2:\1/' | sort -u | paste -sd' ')
    shift
    [[ $found == "$(printf '%s\n' "$@" | sort -u | paste -sd' ')" ]] || fail "it connected to $found, and not to $*"
}
deploy() {
    as_user "$1" "$2" app deploy --as "$name" --kubeconfig "$home/kubeconfig" -a "$home/$3.tar.gz" --registry "$registry/products" --plain-http \
        --username site --password-file "$home/password" --pull-username site --pull-password-file "$home/password" --yes
}
version_is() {
    as_user list 0 app list --kubeconfig "$home/kubeconfig" --output json
    [[ $(jq -r 'select(type == "array") | .[] | "\(.name) \(.version) \(.state)"' <"$work/log/elsewhere-list.log") == "$name $1 healthy" ]] ||
        { sed 's/^/    /' "$work/log/elsewhere-list.log" >&2; fail "$1 does not run"; }
}
rows() { kubectl --namespace "$name" exec db-0 -- psql --username=reader --no-align --tuples-only reader -c 'select id, title from categories order by id'; }

# pack NAME VERSION RELEASE [SED] [OPTION…]: on a port of its own, as the reader may run beside it.
pack() {
    sed -E "s/2\.2\.17/$2/; s/30080/30081/; s/^  release: .*/  release: $3\n  helm: $helm_version\n  kubectl: $kubernetes_release/; ${4:-}" \
        "$checkout/manifests/samples/application.yaml" >"$work/elsewhere-$1.yaml"
    rm -f "$work/elsewhere-$1.lock"
    kk "elsewhere-export-$1" artifact export -m "$work/elsewhere-$1.yaml" -o "$home/$1.tar.gz" "${@:5}" \
        --mirror "*=http://127.0.0.1:${KK_UPSTREAM_PORT:-8480}" --yes
}

prepare
need_packages jq
connected_world --product
pack old "${miniflux_versions[0]}" 1
pack new "${miniflux_versions[1]}" 2 '' --base "$home/old.tar.gz"
pack broken "${miniflux_versions[1]}" 3 's#ready: /healthcheck#ready: /v1/me#; s/^  migrate:/  within: 45s\n&/'
need_lab
grep -q 'name: local-path' "$cluster_file" || printf '  addons:\n    - name: local-path\n' >>"$cluster_file"
need_cluster
start_registry
let_nodes_pull
write_kubeconfig
printf '%s\n' "$password" >"$home/password"
chmod 600 "$home/password"
cp "$KK" "$home/kk"
chown -R "$user:$user" "$home"
api=$(sed -nE 's#.*server: "https://([^"]*)".*#\1#p' "$home/kubeconfig")

# --- all verbs --------------------------------------------------------------------------------------------------------

as_user config 0 app config --as "$name" --kubeconfig "$home/kubeconfig" -a "$home/old.tar.gz" --yes
seconds_of deploy first 0 old
connected_to first "$api" "$registry"
version_is "${miniflux_versions[0]}"
images=$(kubectl --namespace "$name" get pods -o 'jsonpath={.items[*].spec.containers[*].image}' | tr ' ' '\n' | sed "\#^$registry/products/#d")
[[ ! $images ]] || fail "pods ask others for their images: $images"
ok "the first version runs after $seconds s; kk spoke to the API server and to the registry, and to nobody else"
deploy again 0 old
says "$work/log/elsewhere-again.log" 'app deploy: .* 0 changed'
ok "a second run changes nothing"

before=$(rows)
seconds_of deploy upgrade 0 new
version_is "${miniflux_versions[1]}"
ok "the next version runs after $seconds s"
mkdir "$home/away" && mv "$home"/*.tar.gz "$home/away"
as_user rollback 0 app rollback "$name" --kubeconfig "$home/kubeconfig" --yes
connected_to rollback "$api"
mv "$home"/away/*.tar.gz "$home"
version_is "${miniflux_versions[0]}"
[[ $(rows) == "$before" ]] || fail "the data is not as it was"
ok "without a bundle it went back, with its data, and kk spoke to the API server alone"
deploy broken 7 broken
says "$work/log/elsewhere-broken.log" "$name is at .* again"
version_is "${miniflux_versions[0]}"
ok "a version that never gets ready went back by itself"

as_user history 0 app history "$name" --kubeconfig "$home/kubeconfig"
as_user runs 0 history --kubeconfig "$home/kubeconfig"
says "$work/log/elsewhere-runs.log" "app rollback $name"
as_user receipt 0 receipt --kubeconfig "$home/kubeconfig" --application "$name"
[[ $(find "$home" -path "$home/registry" -prune -o -user "$user" -perm /077 -name 'kubeconfig' -print) == '' ]] || fail "others may read the kubeconfig"
as_user remove 0 app remove "$name" --kubeconfig "$home/kubeconfig" --data --yes
prints_nothing kubectl --namespace "$name" get persistentvolumeclaims,pods -o name || fail "volumes or pods are left"
kubectl get namespace "$name" >/dev/null || fail "the namespace was not the user's to remove"
ok "history, receipts and the removal need no more than that either"
delete_namespace "$name"
