#!/usr/bin/env bash
# Harbor with a PostgreSQL, a Redis and a storage of the site's own, which run on the operator's machine, and with Trivy. The installer is
# named as for the case harbor; KK_E2E_S3 names a program that serves a folder by S3: ADDRESS ACCESS_KEY SECRET_KEY FOLDER;
# KK_E2E_TRIVY_DB an OCI layout with Trivy's database, which must know something of Debian 12. With S3 there are two Harbors, which share
# all data, and one of them goes down. Makes a cluster of its own.
# shellcheck source=tests/e2e/lib/base.sh
source "$(dirname "${BASH_SOURCE[0]}")/../lib/base.sh"
# shellcheck source=tests/e2e/lib/harbor.sh
source "$checkout/tests/e2e/lib/harbor.sh"

installer=${KK_E2E_HARBOR_INSTALLER:-}
if [[ ! $installer ]]; then
    skip_case "KK_E2E_HARBOR_INSTALLER names no harbor-offline-installer-vX.Y.Z.tgz"
fi

reach=(-f "$cluster_file" --known-hosts "$state/known_hosts")
# shellcheck disable=SC2034  # read by health.sh
nodes=(node1 node2) control_planes=(node1)
gateway=${KK_LAB_SUBNET%.*}.1
password=Site$(od -An -N9 -tx1 /dev/urandom | tr -d ' \n')
scratch=$(mktemp -d)
servers=()
stop_services() {
    # At a TERM, PostgreSQL would wait for its clients.
    kill -INT "${servers[@]}" 2>/dev/null || true
    wait "${servers[@]}" 2>/dev/null || true
    rm -rf "$scratch"
}
trap stop_services EXIT

start_services() {
    local postgres
    need_packages postgresql redis-server
    postgres=$(find /usr/lib/postgresql -maxdepth 2 -name bin | sort -V | tail -n 1)
    chmod 0711 "$scratch"
    install -d -o postgres -m 0700 "$scratch/database"
    printf '%s' "$password" >"$scratch/password"
    chown postgres "$scratch/password"
    setpriv --reuid postgres --regid postgres --clear-groups "$postgres/initdb" -D "$scratch/database" -U harbor \
        --pwfile "$scratch/password" --auth scram-sha-256 >"$work/log/services-initdb.log"
    printf 'host all all %s/24 scram-sha-256\n' "$KK_LAB_SUBNET" >>"$scratch/database/pg_hba.conf"
    setpriv --reuid postgres --regid postgres --clear-groups "$postgres/postgres" -D "$scratch/database" -h "$gateway" -p 5433 \
        -k "$scratch/database" >"$work/log/services-postgres.log" 2>&1 &
    servers+=($!)
    printf 'bind %s\nport 6380\nrequirepass %s\nsave ""\ndir %s\n' "$gateway" "$password" "$scratch" >"$scratch/redis.conf"
    redis-server "$scratch/redis.conf" >"$work/log/services-redis.log" 2>&1 &
    servers+=($!)
    if [[ ${KK_E2E_S3:-} ]]; then
        mkdir -p "$scratch/s3/images"
        "$KK_E2E_S3" "$gateway:9001" harborkey "$password" "$scratch/s3" >"$work/log/services-s3.log" 2>&1 &
        servers+=($!)
    else
        skip "KK_E2E_S3 names no program that serves S3; images lie on the registry's host"
    fi
    eventually 30 "PostgreSQL answers" sql 'SELECT 1'
    sql 'CREATE DATABASE registry' >/dev/null
}
sql() { PGPASSWORD=$password psql -h "$gateway" -p 5433 -U harbor -d "${2:-postgres}" -Atc "$1"; }
keys_in_redis() { REDISCLI_AUTH=$password redis-cli -h "$gateway" -p 6380 info keyspace | grep -c '^db'; }

# The lab's cluster file, with the site's services.
with_services() {
    local bucket='' trivy=''
    if [[ ${KK_E2E_TRIVY_DB:-} ]]; then trivy='trivy: true'; fi
    if [[ ${KK_E2E_S3:-} ]]; then
        sed -i 's/^    registry: \[node5\]$/    registry: [node5, node4]/' "$cluster_file"
        bucket="s3: {endpoint: \"http://$gateway:9001\", bucket: images, accessKey: harborkey, secretKey: $password}"
    fi
    sed -i -E "s/^    (etcd|control-plane): .*/    \1: [node1]/; s/^    worker: .*/    worker: [node2]/
        s|^    type: registry\$|    type: harbor\n    harbor:\n      projects: {shop: {quota: 1Gi, keepTags: 3}}\n      database: {host: $gateway, port: 5433, username: harbor, password: $password, sslMode: disable}\n      redis: {address: \"$gateway:6380\", password: $password}\n      $bucket\n      $trivy|" "$cluster_file"
    grep -q 'keepTags: 3' "$cluster_file" || fail "the cluster file has no registry to make a Harbor of"
}

prepare
connected_world
bundle=$(harbor_bundle "$installer")
fresh_lab
start_services
with_services
create=(create cluster "${reach[@]}" -a "$bundle" --yes)
seconds_of create_cluster services-create
say "  create took $seconds s"
is_healthy_on node5 || fail "Harbor is not healthy"
[[ $(sql 'SELECT count(*) FROM artifact' registry) -gt 5 ]] || fail "the site's PostgreSQL has no artifacts"
[[ $(keys_in_redis) -gt 0 ]] || fail "the site's Redis has no keys"
! on node5 ps -eo comm | grep -E '^(postgres|redis|valkey)' || fail "Harbor runs a database or a cache of its own"
ok "Harbor's data is in the site's own PostgreSQL and Redis"
if [[ ${KK_E2E_S3:-} ]]; then
    [[ $(find "$scratch/s3/images" -type f | wc -l) -gt 20 ]] || fail "the bucket has no images"
    prints_nothing on node5 find /mnt/registry/registry -type f 2>/dev/null || fail "images lie on the registry's host too"
    ok "its images are in the site's bucket"
fi
project=$(api_of node5 projects/shop | jq .project_id)
[[ $(api_of node5 "quotas?reference=project&reference_id=$project" | jq '.[0].hard.storage') == 1073741824 ]] || fail "the quota is another one"
api_of node5 "retentions/$(api_of node5 projects/shop | jq -r .metadata.retention_id)" | jq -e '.rules[0].params.latestPushedK == 3' >/dev/null ||
    fail "the project keeps other tags"
ok "a project has the quota and the rule of the cluster file"
# Harbor scans an image of Debian, as somebody would by its page.
scan=projects/docker.io/repositories/library%252Fnginx/artifacts/1.22.1
scanned() { api_of node5 "$scan?with_scan_overview=true" | jq -r '[.scan_overview[]][0] | select(.scan_status == "Success") | .summary.total' | grep -q '^[1-9]'; }
if [[ ${KK_E2E_TRIVY_DB:-} ]]; then
    api_of node5 "$scan/scan" -X POST
    eventually 180 "Trivy finds a vulnerability, with the database of the bundle" scanned
else
    skip "KK_E2E_TRIVY_DB names no database of Trivy; nothing is scanned"
fi
create_cluster services-again
last_run 'create cluster' 5 nothing
ok "a second create changes nothing"

if [[ ${KK_E2E_S3:-} ]]; then
    push_to node5 shared
    is_there() { api_of node4 projects/library/repositories/mine/artifacts | jq -r '.[].tags[].name' | grep -qx shared; }
    eventually 5 "what is pushed to one Harbor is in the other one" is_there
    lab kill node5
    kubectl run mine --image "$name/library/mine:shared" --restart Never >/dev/null
    runs() { [[ $(kubectl get pod mine -o jsonpath='{.status.phase}') == Running ]]; }
    eventually 60 "with node5 down, a pod gets it from there" runs
    lab start node5 >/dev/null
    eventually 120 "Harbor on node5 is healthy again" is_healthy_on node5
fi

sed -i -E '/^      (database|redis|s3): /d' "$cluster_file"
refused services-moved 7 "${create[@]}"
says "$work/log/services-moved.log" 'its database registry on .*:5433' 'Data does not move by itself'
is_healthy_on node5 || fail "Harbor was disturbed by a change that was refused"
ok "a Harbor that has its data elsewhere is not begun anew"
