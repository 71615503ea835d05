#!/usr/bin/env bash
# A registry of the site's own that asks clients for a certificate, has a CA of its own and all images in one folder; and a mirror of
# Docker Hub, for an image that the bundle lacks. Makes a cluster of its own on two hosts.
# shellcheck source=tests/e2e/lib/base.sh
source "$(dirname "${BASH_SOURCE[0]}")/../lib/base.sh"

reach=(-f "$cluster_file" --known-hosts "$state/known_hosts")
gateway=${KK_LAB_SUBNET%.*}.1
registry=$gateway:5005
mirror=$gateway:5006
password=$(od -An -N9 -tx1 /dev/urandom | tr -d ' \n')
scratch=$(mktemp -d)
servers=()
stop_servers() {
    kill "${servers[@]}" 2>/dev/null || true
    wait "${servers[@]}" 2>/dev/null || true
    rm -rf "$scratch"
}
trap stop_servers EXIT

# signed NAME EXTENSIONS: a key and a certificate of the site's CA.
signed() {
    openssl req -newkey rsa:2048 -nodes -subj "/CN=$1" -keyout "$scratch/$1.key" -out "$scratch/$1.csr" 2>/dev/null
    openssl x509 -req -in "$scratch/$1.csr" -CA "$scratch/ca.crt" -CAkey "$scratch/ca.key" -CAcreateserial -days 2 \
        -extfile <(printf '%s\n' "$2") -out "$scratch/$1.crt" 2>/dev/null
}

# serve ADDRESS FOLDER AUTHENTICATION: a real registry on the operator's machine.
serve() {
    cat >"$scratch/$2.yml" <<YAML
version: 0.1
log: {level: error}
storage: {filesystem: {rootdirectory: $scratch/$2}}
http: {addr: "$1", tls: {certificate: $scratch/server.crt, key: $scratch/server.key, clientcas: [$scratch/ca.crt]}}
$3
YAML
    docker-registry serve "$scratch/$2.yml" >"$work/log/site-registry-$2.log" 2>&1 &
    servers+=($!)
    eventually 20 "the registry at $1 answers who has a certificate" curl -sS -o /dev/null "${as_client[@]}" "https://$1/v2/"
    if curl -s -o /dev/null --cacert "$scratch/ca.crt" "https://$1/v2/"; then fail "$1 answers without a certificate too"; fi
}

start_registries() {
    need_packages docker-registry apache2-utils openssl curl skopeo
    openssl req -x509 -newkey rsa:2048 -nodes -days 2 -subj '/CN=the site' -keyout "$scratch/ca.key" -out "$scratch/ca.crt" 2>/dev/null
    signed server "subjectAltName=IP:$gateway"
    signed client 'extendedKeyUsage=clientAuth'
    # As Docker has them in certs.d.
    install -d -m 0700 "$state/certs"
    install -m 0600 "$scratch/ca.crt" "$scratch/client.key" "$state/certs/"
    install -m 0600 "$scratch/client.crt" "$state/certs/client.cert"
    as_client=(--cacert "$scratch/ca.crt" --cert "$scratch/client.crt" --key "$scratch/client.key")
    htpasswd -Bbn site "$password" >"$scratch/htpasswd"
    serve "$registry" registry "auth: {htpasswd: {realm: site, path: $scratch/htpasswd}}"
    serve "$mirror" mirror ''
    skopeo copy --quiet --src-tls-verify=false --dest-cert-dir "$state/certs" \
        "docker://127.0.0.1:${KK_UPSTREAM_PORT:-8480}/docker.io/library/nginx:1.22.1" "docker://$mirror/shop/till:7"
}

# with_registries FIELDS: the lab's cluster file, with this way to the registry and the mirror.
with_registries() {
    (
        umask 077
        awk -v registry="$registry" -v mirror="$mirror" -v password="$password" -v way="$1" '
            /^  [a-zA-Z]/ { skip = 0 }
            skip { next }
            /^    (etcd|control-plane): / { print "    " $1 " [node1]"; next }
            /^    worker: / { print "    worker: [node2]"; next }
            /^    registry: \[/ { next }
            /^  registry:/ {
                printf "  registry:\n    privateRegistry: \"%s/platform\"\n    registryMirrors: [\"https://%s\"]\n    auths:\n", registry, mirror
                printf "      \"%s\": {username: site, password: \"%s\"%s}\n", registry, password, way
                printf "      \"%s\": {certsPath: certs}\n", mirror
                skip = 1
                next
            }
            { print }' "$state/lab.yaml" >"$cluster_file"
    )
}

runs() { [[ $(kubectl get pod "$1" -o jsonpath='{.status.phase}') == Running ]]; }

prepare
connected_world
fresh_lab
cp "$cluster_file" "$state/lab.yaml"
start_registries

with_registries ', caFile: certs/ca.crt'
refused site-registry-stranger 5 "${create[@]}"
says "$work/log/site-registry-stranger.log" 'accepts only clients with a certificate' '^hint: name a client certificate in spec.registry.auths'
with_registries ''
refused site-registry-unknown 5 "${create[@]}"
says "$work/log/site-registry-unknown.log" 'not signed by a CA that is known' '^hint: name the CA'
ok "without a client certificate, or without the CA, kk says what is missing"

with_registries ', certsPath: certs'
seconds_of create_cluster site-registry-create
say "  create took $seconds s"
[[ $(curl -sS "${as_client[@]}" -u "site:$password" "https://$registry/v2/_catalog" | jq -r '.repositories[]' | grep -cv '^platform/') -eq 0 ]] ||
    fail "an image lies outside of the folder that the cluster file names"
kubectl run till --image docker.io/shop/till:7 --restart Never >/dev/null
eventually 60 "an image that only the site's mirror has starts" runs till
create_cluster site-registry-again
last_run 'create cluster' 5 nothing
ok "a second create changes nothing"
kk site-registry-check registry check "${reach[@]}"
for host in node1 node2; do
    prints_nothing on "$host" find /etc/containerd '(' -name '*.key' -o -name hosts.toml ')' -perm /077 || fail "others may read how $host logs in"
done
ok "only root can read the nodes' key and login"
delete_cluster site-registry-delete
lab down >/dev/null
