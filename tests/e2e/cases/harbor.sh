#!/usr/bin/env bash
# Harbor from its offline installer, which this machine has to have: KK_E2E_HARBOR_INSTALLER names the file, and
# KK_E2E_HARBOR_INSTALLER_NEXT one of a later release, for an upgrade. Nodes pull from private projects; Harbor comes back after a
# reboot, and after Docker was killed. Makes a cluster of its own.
# shellcheck source=tests/e2e/lib/base.sh
source "$(dirname "${BASH_SOURCE[0]}")/../lib/base.sh"
# shellcheck source=tests/e2e/lib/harbor.sh
source "$checkout/tests/e2e/lib/harbor.sh"

installer=${KK_E2E_HARBOR_INSTALLER:-}
if [[ ! $installer ]]; then
    skip_case "KK_E2E_HARBOR_INSTALLER names no harbor-offline-installer-vX.Y.Z.tgz"
fi

reach=(-f "$cluster_file" --known-hosts "$state/known_hosts")

create_from() { create=(create cluster "${reach[@]}" -a "$1" --yes); }

api() { api_of node5 "$@"; }
is_healthy() { is_healthy_on node5; }
runs() { api systeminfo | jq -r .harbor_version | grep -q "^$1" || fail "another release of Harbor runs than $1"; }
# Projects, accounts and an image, as Harbor has them.
holdings() {
    api 'projects?page_size=100' | jq -c '[.[] | [.name, .metadata.public, .repo_count]] | sort'
    api 'robots?page_size=100' | jq -c '[.[] | [.name, .permissions]] | sort'
    api 'projects/registry.k8s.io/repositories/pause/artifacts' | jq -c '[.[].digest] | sort'
}

no_password_is_told() {
    local password file
    for file in "$site"/pki/harbor-*.password; do
        password=$(cat "$file")
        ! grep -rqF -- "$password" "$work"/log/harbor-*.log "$site"/journal* "$site"/history* 2>/dev/null ||
            fail "a log holds the password of $(basename "$file")"
        # Arguments, which pgrep would print with them.
        # shellcheck disable=SC2009
        ! ps -eo args | grep -vF grep | grep -qF -- "$password" || fail "the process list holds the password of $(basename "$file")"
    done
    password=$(cat "$site/pki/harbor-admin.password")
    for file in "${nodes[@]}"; do
        ! on "$file" grep -rqF -- "$password" /etc /var/lib/kk /opt 2>/dev/null || fail "$file has the administrator's password"
    done
    ok "no password in logs, journals and process lists, and the administrator's on no node"
}

comes_back() {
    on node5 systemctl restart harbor-docker
    sleep 2
    eventually 120 "Harbor is healthy again after a restart of Docker" is_healthy
    on node5 pkill -KILL -x dockerd
    sleep 8
    eventually 120 "Harbor is healthy again after Docker was killed" is_healthy
    lab stop node5 >/dev/null
    lab start node5 >/dev/null
    eventually 120 "Harbor is healthy again after a reboot" is_healthy
}

lost_blobs_return() {
    local blob
    on node5 sh -c 'cd /mnt/registry/registry/docker/registry/v2/blobs/sha256 && ls -d */* | shuf -n 5 | tee /var/tmp/gone | xargs rm -rf'
    on node5 cat /var/tmp/gone >"$work/log/harbor-gone.log"
    refused harbor-check 12 registry check "${reach[@]}"
    while read -r blob; do
        grep -q "${blob#*/}" "$work/log/harbor-check.log" || fail "the check does not name ${blob#*/}"
    done <"$work/log/harbor-gone.log"
    kk harbor-repair registry repair "${reach[@]}" -a "$bundle"
    kk harbor-whole registry check "${reach[@]}" --read
    ok "five blobs that were taken out of its storage are named, and come back"
}

# Somebody's own image and project are in a copy of the registry, and come back from it.
comes_back_from_a_copy() {
    api projects -X POST -H 'Content-Type: application/json' -d '{"project_name":"theirs","metadata":{"public":"true"}}'
    (umask 077; printf '{"auths":{"%s":{"auth":"%s"}}}' "$(address node5)" \
        "$(printf 'admin:%s' "$(cat "$site/pki/harbor-admin.password")" | base64 -w0)" >"$work/auth.json")
    mkdir -p "$work/certificates"
    cp "$site/pki/registry-ca.crt" "$work/certificates/ca.crt"
    skopeo copy --quiet --dest-authfile "$work/auth.json" --src-tls-verify=false --dest-cert-dir "$work/certificates" \
        "docker://127.0.0.1:${KK_UPSTREAM_PORT:-8480}/docker.io/library/nginx:1.22.1" "docker://$(address node5)/theirs/web:1"
    rm -f "$work/auth.json"
    seconds_of kk harbor-backup registry backup "${reach[@]}" --to /srv/copy --yes
    say "  backup took $seconds s"
    api projects/theirs/repositories/web -X DELETE
    api projects/theirs -X DELETE
    seconds_of kk harbor-backup-restored registry restore "${reach[@]}" --from /srv/copy --yes
    is_healthy || fail "Harbor is not healthy after a restore"
    [[ $(api projects/theirs/repositories/web/artifacts | jq -r '.[0].tags[0].name') == 1 ]] || fail "an image did not come back"
    kk harbor-backup-check registry check "${reach[@]}"
    ok "a project and its image are back from a copy, after $seconds s"
}

goes_further() {
    local next=$1 before further
    before=$(holdings)
    further=$(harbor_bundle "$next")
    create_from "$further"
    seconds_of create_cluster harbor-further
    runs "$(release_of "$next")"
    [[ $(holdings) == "$before" ]] || fail "Harbor does not hold what it held before: $before"
    ok "Harbor $(release_of "$next") holds what the one before held, after $seconds s"
    create_from "$bundle"
    refused harbor-back 7 "${create[@]}"
    says "$work/log/harbor-back.log" 'does not go back to'
    is_healthy || fail "Harbor was disturbed by a step back that was refused"
    ok "a step back is refused, and Harbor goes on"
    bundle=$further
    create_from "$bundle"
}

nothing_is_left() {
    local host left
    delete_cluster harbor-delete
    for host in "${hosts[@]}"; do bare "$host"; done
    left=$(on node5 sh -c 'ls -d /opt/harbor /opt/containerd /usr/local/lib/kk /var/log/harbor /run/harbor-* 2>/dev/null
        ls -A /var/lib/harbor-docker; ip -o link | grep -oE "(docker|harbor)0"; ps -eo comm | grep -E "docker|harbor|postgres" || true')
    [[ ! $left ]] || fail "node5 still has: $left"
    ok "nothing of Harbor and Docker is left"
}

prepare
connected_world
bundle=$(harbor_bundle "$installer")
fresh_lab
# As KubeKey's users write it.
sed -i 's/^    type: registry$/    type: harbor\n    namespaceOverride: kubesphereio/' "$cluster_file"
grep -q '^    type: harbor$' "$cluster_file" || fail "the cluster file has no registry to make a Harbor of"
create_from "$bundle"
seconds_of create_cluster harbor-create
say "  create took $seconds s"
healthy
runs "$(release_of "$installer")"
[[ $(api 'projects?page_size=100' | jq -r '.[] | select(.name != "library").metadata.public' | sort -u) == false ]] ||
    fail "not every project is private"
kubectl run named-as-kubekey --image "$name/kubesphereio/pause:3.10.1" --restart Never >/dev/null
eventually 60 "a pod runs from the namespace that the cluster file names" \
    bash -c "[[ \$(timeout 20 '$(built kubernetes "$kubernetes")/kubectl' --kubeconfig '$kubeconfig' get pod named-as-kubekey -o jsonpath='{.status.phase}') == Running ]]"
kubectl delete pod named-as-kubekey --timeout 60s >/dev/null
no_password_is_told
create_cluster harbor-again
last_run 'create cluster' 5 nothing
ok "a second create changes nothing"
comes_back
lost_blobs_return
comes_back_from_a_copy
kk harbor-certs certs renew "${reach[@]}" --all --only registry --yes
eventually 30 "Harbor is healthy with a new certificate" is_healthy
if [[ ${KK_E2E_HARBOR_INSTALLER_NEXT:-} ]]; then goes_further "$KK_E2E_HARBOR_INSTALLER_NEXT"; fi
create_cluster harbor-last
last_run 'create cluster' 5 nothing
nothing_is_left
