# shellcheck shell=bash
# Miniflux with its PostgreSQL, as a vendor packs it and a site uses it. Sourced after base.sh.
# shellcheck disable=SC2034,SC2154

reach=(-f "$cluster_file" --known-hosts "$state/known_hosts")
old=${miniflux_versions[0]} new=${miniflux_versions[1]}
old_helm=$helm_version

# pack NAME VERSION RELEASE [SED [OPTION…]]: exports the sample in this version, edited by an expression. The old version has $old_helm.
pack() {
    local name=$1 version=$2 release=$3 change=${4:-} helm=$helm_version
    [[ $version != "$old" ]] || helm=$old_helm
    sed -E "s/2\.2\.17/$version/; s/^  release: .*/  release: $release\n  helm: $helm\n  kubectl: $kubernetes/; $change" \
        "$checkout/manifests/samples/application.yaml" >"$work/$name.yaml"
    export_bundle "application-export-$name" "$work/$name.yaml" "$work/$name.tar.gz" "${@:5}"
}

deploy() { kk "$1" app deploy -a "$work/$2.tar.gz" "${reach[@]}" --yes "${@:3}"; }
version_is() {
    local row
    row=$(run_kk app list "${reach[@]}" --output json 2>/dev/null | jq -r '.[] | select(.name == "reader") | "\(.version) \(.state)"')
    [[ $row == "$1 healthy" ]] || { say "    it is: $row"; return 1; }
}

in_database() { kubectl --namespace reader exec db-0 -- "$@"; }
# Newer dumps have a line with a random word at both ends.
schema() { in_database pg_dump --username=reader --schema-only reader | grep -v 'restrict '; }
rows() { in_database psql --username=reader --no-align --tuples-only reader -c 'select id, title from categories order by id'; }
# The images that its pods run. Terminating pods do not count.
images() {
    kubectl --namespace reader get pods -o json |
        jq -r '.items[] | select(.metadata.deletionTimestamp == null) | .status.containerStatuses[]? | "\(.name) \(.imageID)"' | sort -u
}

# add_row TITLE: through the product's own API.
add_row() {
    curl --silent --show-error --fail --max-time 5 --user "admin:$(<"$work/reader.password")" --output /dev/null \
        --data "{\"title\": \"$1\"}" "http://$(address node4):30080/v1/categories"
}
# For retries: the product refuses a title that it has, and a request that timed out may have been committed.
add_unique_row() { add_row "$1-$(date +%s%N)"; }
add_first_rows() {
    local n
    kubectl --namespace reader get secrets -l kk.dev/settings=reader -o jsonpath='{.items[0].data.adminPassword}' | base64 -d >"$work/reader.password"
    for n in $(seq 20); do add_row "row-$n"; done
}

# Writes a row a second, and logs whether it was accepted.
write_rows() {
    local n=0
    while :; do
        n=$((n + 1))
        if add_row "$$-$n" 2>/dev/null; then echo "accepted $$-$n"; else echo "refused $$-$n"; fi
        sleep 1
    done >"$work/client.log"
}

# Deploys the new version while a client writes. The schema changes, and no accepted row is lost.
migrate_under_client() {
    local before after now row
    before=$(schema)
    write_rows &
    client=$!
    trap 'kill "$client" 2>/dev/null || true' EXIT
    seconds_of deploy application-upgrade new
    eventually 30 "the new version accepts rows" add_unique_row after-migration
    kill "$client"
    { wait "$client" || true; } 2>/dev/null
    trap - EXIT
    version_is "$new" || fail "the new version does not run"
    after=$(schema)
    [[ $after != "$before" ]] || fail "nothing was migrated"
    now=$(rows)
    grep -q '^accepted ' "$work/client.log" || fail "the client wrote no row"
    while read -r _ row; do grep -q "|$row\$" <<<"$now" || fail "the row $row was accepted and is lost"; done < <(grep '^accepted ' "$work/client.log")
    ok "$new runs after $seconds s; $(grep -c '^refused ' "$work/client.log") of $(wc -l <"$work/client.log") writes were refused, and no accepted row is lost"
}
