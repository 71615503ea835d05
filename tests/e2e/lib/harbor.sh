# shellcheck shell=bash
# What the cases with Harbor have in common. Sourced after base.sh.
# shellcheck disable=SC2154

name=dockerhub.kubekey.local
trivy_database=ghcr.io/aquasecurity/trivy-db:2

release_of() { basename "$1" .tgz | sed 's/^harbor-offline-installer-//'; }

# harbor_bundle INSTALLER: a bundle with this Harbor, whose name it prints.
harbor_bundle() {
    local release file list published
    release=$(release_of "$1")
    file=$work/harbor-$release.tar.gz list=$work/manifest-harbor-$release.yaml
    published=$(cache_dir)/www/github.com/goharbor/harbor/releases/download/$release
    mkdir -p "$published"
    cp "$1" "$published/"
    rm -f "$list" "$file"
    kk "harbor-manifest-$release" create manifest --with-kubernetes "$kubernetes" --arch amd64 --with-registry harbor \
        --network flannel -f "$list"
    # etcd is no pod here, and its image is not in the connected world.
    sed -i -E "/registry\.k8s\.io\/etcd:/d; s/(harbor: \{version: )[^}]*/\1$release/" "$list"
    if [[ ${KK_E2E_TRIVY_DB:-} ]]; then
        skopeo copy --quiet --preserve-digests --dest-tls-verify=false "oci:$KK_E2E_TRIVY_DB:2" \
            "docker://127.0.0.1:$((${KK_UPSTREAM_PORT:-8480} + 1))/$trivy_database"
        sed -i "s|^  images:\$|&\n    - $trivy_database\n    - docker.io/library/nginx:1.22.1|" "$list"
    fi
    export_bundle "harbor-export-$release" "$list" "$file"
    printf '%s\n' "$file"
}

# api_of HOST PATH…: what the Harbor on a host answers to its administrator.
api_of() {
    curl -sS --max-time 20 --cacert "$site/pki/registry-ca.crt" --resolve "$name:443:$(address "$1")" \
        -K - "https://$name/api/v2.0/$2" "${@:3}" <<<"user = \"admin:$(cat "$site/pki/harbor-admin.password")\""
}
is_healthy_on() { [[ $(api_of "$1" health | jq -r .status) == healthy ]]; }

# Every image with its digest, as a Harbor has them.
digests_of() {
    local repository project
    api_of "$1" 'repositories?page_size=100' | jq -r '.[].name' | sort | while read -r repository; do
        project=${repository%%/*} repository=${repository#*/}
        api_of "$1" "projects/$project/repositories/${repository//\//%252F}/artifacts?page_size=100" |
            jq -r --arg name "$project/$repository" '.[] | [$name, .digest, ((.tags // []) | map(.name) | sort | join(","))] | join(" ")' | sort
    done
}

# push_to HOST TAG: an image of somebody else's, to one Harbor alone.
push_to() {
    local certificates=$work/certificates
    mkdir -p "$certificates"
    cp "$site/pki/registry-ca.crt" "$certificates/ca.crt"
    (
        umask 077
        printf '{"auths":{"%s":{"auth":"%s"}}}' "$(address "$1")" \
            "$(printf 'admin:%s' "$(cat "$site/pki/harbor-admin.password")" | base64 -w0)" >"$work/auth.json"
    )
    skopeo copy --quiet --dest-authfile "$work/auth.json" --src-tls-verify=false --dest-cert-dir "$certificates" \
        "docker://127.0.0.1:${KK_UPSTREAM_PORT:-8480}/docker.io/library/nginx:1.22.1" "docker://$(address "$1")/library/mine:$2" \
        >"$work/log/harbor-push.log" 2>&1
    rm -f "$work/auth.json"
}
