# shellcheck shell=bash
# A real product for tests of applications: Miniflux, a reader of feeds, in two versions whose databases differ, and PostgreSQL.

build_miniflux() {
    local version=$1 dir=$2 module=miniflux.app/v2
    go_build "$dir" "-X $module/internal/version.Version=$version" '' "require $module v$version" $module
    mv "$dir/miniflux.app" "$dir/miniflux"
}

# Debian's PostgreSQL, where the published image has its own. Its data is made by the container, and not by the package.
build_postgres_layer() {
    local dir=$2 base
    base=$(built layer-base bookworm)/root
    cp -a "$base" "$dir/root"
    mkdir -p "$dir/root/etc/postgresql-common"
    echo 'create_main_cluster = false' >"$dir/root/etc/postgresql-common/createcluster.conf"
    add_packages "$dir/root" postgresql-15
    mkdir -p "$dir/root/usr/local/bin" "$dir/root/var/lib/postgresql/data"
    install -m 0755 "$scripts/images/postgres.sh" "$dir/root/usr/local/bin/docker-entrypoint.sh"
    rsync -aHX --checksum --compare-dest="$base/" "$dir/root/" "$dir/added/"
    rm -rf "$dir/root"
    write_layer "$dir/added" "$dir"
    rm -rf "$dir/added"
}

build_product() {
    local version programs=/usr/lib/postgresql/15/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
    build_once helm "$helm_3_version" build_helm
    publish_helm "$helm_3_version"
    build_once layer-base bookworm build_base_layer
    build_once layer-static 1 build_static_layer
    for version in "${miniflux_versions[@]}"; do
        build_once miniflux "$version" build_miniflux
        files_layer miniflux "$version" "$(built miniflux "$version")/miniflux:usr/bin/miniflux"
        image "docker.io/miniflux/miniflux:$version" "$(runs null '{"Cmd":["/usr/bin/miniflux"],"Env":["LISTEN_ADDR=0.0.0.0:8080"],"User":"65534","ExposedPorts":{"8080/tcp":{}}}')" \
            "$(built layer-static 1)" "$(built layer-miniflux "$version")"
    done
    build_once layer-postgres "$postgres_version" build_postgres_layer
    image "docker.io/library/postgres:$postgres_version" \
        "$(runs '["docker-entrypoint.sh"]' "{\"Cmd\":[\"postgres\"],\"Env\":[\"PATH=$programs\",\"PGDATA=/var/lib/postgresql/data\"],\"ExposedPorts\":{\"5432/tcp\":{}},\"StopSignal\":\"SIGINT\"}")" \
        "$(built layer-base bookworm)" "$(built layer-postgres "$postgres_version")"
}

build_gatekeeper() { go_build "$2" "-X main.version=$1" '' '' "$scripts/images/gatekeeper/main.go"; }
build_traefik() { conda_programs "$2" "traefik=${1#v}"; }

# The product of manifests/samples/gatekeeper.yaml in two versions, and an ingress controller.
build_gateway() {
    local version
    for version in 1.0.0 2.0.0; do
        build_once gatekeeper $version build_gatekeeper
        files_layer gatekeeper $version "$(built gatekeeper $version)/main:gatekeeper"
        image "registry.example.com/gatekeeper:$version" "$(runs '["/gatekeeper"]')" "$(built layer-static 1)" "$(built layer-gatekeeper $version)"
    done
    build_once traefik "$traefik_version" build_traefik
    shared_image "docker.io/library/traefik:$traefik_version" traefik traefik /usr/local/bin/traefik
}
