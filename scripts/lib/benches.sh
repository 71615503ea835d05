# shellcheck shell=bash
# The benches, one function each. A bench leaves rows behind; see benchmeasure.sh.

bundle() { printf '%s/bundle.%s\n' "$(work_dir)" "$1"; }

# kk as all benches run it: its cache where the bench says, the world as its mirror, no question asked.
kk_export() {
    local registry=$1 manifest=$2 output=$3
    shift 3
    env KK_CACHE="$(work_dir)/cache" "$kk" artifact export -m "$manifest" -o "$output" --yes \
        --mirror "registry.example.org=http://$registry" --mirror "files.example.org=http://$file_server" "$@"
}

# A manifest in a folder of its own, without a lock: everything is resolved anew.
fresh_manifest() {
    rm -rf "$(work_dir)/manifest"
    mkdir -p "$(work_dir)/manifest"
    cp "$(world_dir)/$1" "$(work_dir)/manifest/$1"
    printf '%s/manifest/%s\n' "$(work_dir)" "$1"
}

# The other side: every image into one OCI layout, and the programs beside it.
stock_gather() {
    local dir=$1 number
    mkdir -p "$dir/files"
    for ((number = 0; number < images; number++)); do
        skopeo copy --quiet --src-tls-verify=false "docker://$source_registry/$(image_name "$number"):v1" \
            "oci:$dir:registry.example.org/$(image_name "$number"):v1"
    done
    (cd "$dir/files" && seq -f "http://$file_server/program-%.0f" 0 $((programs - 1)) | xargs curl -fsS --remote-name-all)
}

# The fastest way that other projects take: six images at once, whose layouts share their blobs.
stock_gather_six() {
    local dir=$1 number
    mkdir -p "$dir/blobs" "$dir/files"
    # shellcheck disable=SC2016
    for ((number = 0; number < images; number++)); do image_name "$number"; done |
        xargs -P 6 -I{} sh -c 'mkdir -p "$0/$1" && exec skopeo copy --quiet --src-tls-verify=false \
            --dest-shared-blob-dir "$0/blobs" "docker://$2/$1:v1" "oci:$0/$1:v1"' "$dir" {} "$source_registry"
    (cd "$dir/files" && seq -f "http://$file_server/program-%.0f" 0 $((programs - 1)) | xargs -P 6 -n 2 curl -fsS --remote-name-all)
}

# A function as a command that can be timed and killed.
share() {
    export -f bench_dir world_dir work_dir image_name kk_export kk_import kk_push stock_gather stock_gather_six stock_push sha256_of_pieces \
        stock_push_to_harbor kk_push_to_harbor
    export kk images programs source_registry target_registry file_server
}
in_bash=(bash -euo pipefail -c '"$@"' bash)

# Both sides in turns, so that a slow minute of the machine counts for both.
bench_export() {
    local run dir
    dir=$(work_dir)/six
    for ((run = 0; run < runs; run++)); do
        settle
        timed six-gather "${in_bash[@]}" stock_gather_six "$dir"
        settle
        timed six-tar tar cf "$dir.tar" -C "$dir" .
        rm -rf "$dir.tar" "$dir"
        time_export kk-tar tar
    done
    at_least "export to .tar, six of skopeo at once and tar cf: wall time" "$(median kk-tar 1)" \
        "$(calculate "$(median six-gather 1) + $(median six-tar 1)")" s 2
    add_row "export to .tar: processor time" "$(median kk-tar 2) s" "$(calculate "$(median six-gather 2) + $(median six-tar 2)") s" "" "" ""
    add_memory "export to .tar" "$(most kk-tar 3)" 64
    rm -rf "$(work_dir)/cache"
}

bench_compressed() {
    local run dir column what=(x wall processor)
    dir=$(work_dir)/stock
    for ((run = 0; run < runs; run++)); do
        rm -rf "$dir"
        settle
        timed stock-gather "${in_bash[@]}" stock_gather "$dir"
        settle
        timed stock-targz tar czf "$dir.tar.gz" -C "$dir" .
        rm -f "$dir.tar.gz"
        time_export kk-targz tar.gz
    done
    for column in 1 2; do
        at_least "export to .tar.gz, skopeo copy and tar czf: ${what[column]} time" "$(median kk-targz $column)" \
            "$(calculate "$(median stock-gather $column) + $(median stock-targz $column)")" s 8
    done
    add_memory "export to .tar.gz" "$(most kk-targz 3)" 64
    rm -rf "$(work_dir)/cache" "$(bundle tar.gz)"
}

# One export into an empty cache.
time_export() {
    local manifest
    rm -rf "$(work_dir)/cache" "$(bundle "$2")"
    manifest=$(fresh_manifest manifest.yaml)
    settle
    timed "$1" "${in_bash[@]}" kk_export "$source_registry" "$manifest" "$(bundle "$2")"
}

# The bundle that the other benches read, where the export bench did not run.
ensure_bundle() {
    [[ -e $(bundle tar) ]] || kk_export "$source_registry" "$(fresh_manifest manifest.yaml)" "$(bundle tar)" >/dev/null 2>&1
}

bench_verify() {
    local run file
    ensure_bundle
    file=$(bundle tar)
    split --number="$(nproc)" "$file" "$(work_dir)/piece-"
    settle
    for ((run = 0; run < runs; run++)); do
        cat "$file" >/dev/null
        timed verify "$kk" artifact verify -a "$file"
        timed verify-sha256 "$kk" artifact verify --sha256 -a "$file"
        timed sha256sum sha256sum "$file"
        timed all-cores "${in_bash[@]}" sha256_of_pieces "$(work_dir)"/piece-*
    done
    at_least "verify, sha256sum of the same file" "$(median verify 1)" "$(median sha256sum 1)" s 5
    at_least "verify --sha256, openssl on all cores" "$(median verify-sha256 1)" "$(median all-cores 1)" s 0.9
    rm -f "$(work_dir)"/piece-*
    add_memory verify "$(most verify 3)"
    add_memory "verify --sha256" "$(most verify-sha256 3)"
}

# The fastest SHA-256 at hand: OpenSSL with the processor's SHA instructions, one process for each core, each with an
# equal piece of the same bytes.
sha256_of_pieces() {
    local piece failed=''
    for piece in "$@"; do openssl dgst -sha256 "$piece" & done
    for piece in "$@"; do wait -n || failed=1; done
    [[ ! $failed ]]
}

bench_inspect() {
    local run file
    ensure_bundle
    file=$(bundle tar)
    for ((run = 0; run < 11; run++)); do quick inspect "$kk" artifact inspect -a "$file"; done
    at_most inspect "$(median inspect 1)" ms 50
}

bench_push() {
    local run least
    ensure_bundle
    [[ -d $(work_dir)/stock ]] || stock_gather "$(work_dir)/stock"
    for ((run = 0; run < runs; run++)); do
        time_push stock-push stock_push "$(work_dir)/stock" 6
        timed stock-push-full "${in_bash[@]}" stock_push "$(work_dir)/stock" 1
        time_push kk-push kk_push "$target_registry" "$(bundle tar)"
        timed kk-push-full "${in_bash[@]}" kk_push "$target_registry" "$(bundle tar)"
    done
    at_least "push to an empty registry, six of skopeo at once: wall time" "$(median kk-push 1)" "$(median stock-push 1)" s 4
    add_row "push to an empty registry: processor time" "$(median kk-push 2) s" "$(median stock-push 2) s" "" "" ""
    add_row "push to an empty registry: processor time of the registry" "$(median kk-push-target 2) s" "$(median stock-push-target 2) s" "" "" ""
    least=$(calculate "$(median kk-push-target 2) / $(nproc)")
    add_row "push to an empty registry: wall time of a client that takes no processor time" "$least s" "$(median stock-push 1) s" \
        "$(calculate "$(median stock-push 1) / $least")x" "" ""
    at_least "push to a full registry, skopeo copy of each: wall time" "$(median kk-push-full 1)" "$(median stock-push-full 1)" s 10
    add_memory push "$(most kk-push 3)" 64
    remove_target
}

# time_push NAME COMMAND...: one push into an empty registry. What the registry took goes to the samples of NAME-target.
time_push() {
    start_empty_target
    settle
    timed "$1" "${in_bash[@]}" "${@:2}"
    printf '0 %s 0\n' "$(processor_seconds "$(<"$(bench_dir)/run/registry-${target_registry#*:}.pid")")" >>"$(work_dir)/samples-$1-target"
    settle
}

# stock_push LAYOUT AT_ONCE
stock_push() {
    local number
    for ((number = 0; number < images; number++)); do image_name "$number"; done |
        xargs -P "$2" -I{} skopeo copy --quiet --dest-tls-verify=false "oci:$1:registry.example.org/{}:v1" "docker://$target_registry/{}:v1"
}

# Into projects of a running Harbor, a new one for each run: what another project has counts for neither side.
bench_harbor() {
    local run name project host=${KK_BENCH_HARBOR:?names a Harbor} certificates
    ensure_bundle
    [[ -d $(work_dir)/stock ]] || stock_gather "$(work_dir)/stock"
    certificates=$(work_dir)/certificates
    mkdir -p "$certificates"
    cp "${KK_BENCH_HARBOR_CA:?}" "$certificates/ca.crt"
    (
        umask 077
        printf '{"auths":{"%s":{"auth":"%s"}}}' "$host" \
            "$(printf 'admin:%s' "$(<"${KK_BENCH_HARBOR_PASSWORD:?}")" | base64 -w0)" >"$(work_dir)/auth.json"
    )
    for ((run = 0; run < runs; run++)); do
        # A project that has been removed leaves its blobs behind for the next one of its name.
        name=$EPOCHSECONDS
        for project in "stock-$name" "kk-$name"; do
            harbor_api projects -X POST -d "{\"project_name\": \"$project\", \"metadata\": {\"public\": \"false\"}}"
        done
        # What skopeo remembers of earlier runs would let it mount blobs of another project.
        rm -f /var/lib/containers/cache/blob-info-cache-v1.*
        settle
        timed stock-harbor "${in_bash[@]}" stock_push_to_harbor "$(work_dir)/stock" "$host/stock-$name"
        settle
        timed kk-harbor "${in_bash[@]}" kk_push_to_harbor "$host/kk-$name" "$(bundle tar)"
    done
    rm -f "$(work_dir)/auth.json"
    at_least "push into Harbor, skopeo copy of each: wall time" "$(median kk-harbor 1)" "$(median stock-harbor 1)" s 1.5
    at_most "push into Harbor: memory" "$(($(most kk-harbor 3) / 1024))" MB 128
}

harbor_api() {
    curl -fsS --cacert "$KK_BENCH_HARBOR_CA" -H 'Content-Type: application/json' -K - "${@:2}" "https://$KK_BENCH_HARBOR/api/v2.0/$1" \
        <<<"user = \"admin:$(<"$KK_BENCH_HARBOR_PASSWORD")\""
}

stock_push_to_harbor() {
    local number
    for ((number = 0; number < images; number++)); do
        skopeo copy --quiet --dest-authfile "$(work_dir)/auth.json" --dest-cert-dir "$(work_dir)/certificates" \
            "oci:$1:registry.example.org/$(image_name "$number"):v1" "docker://$2/$(image_name "$number"):v1"
    done
}

kk_push_to_harbor() {
    "$kk" artifact images push -a "$2" --to "$1" --username admin --password-file "$KK_BENCH_HARBOR_PASSWORD" \
        --ca-cert "$KK_BENCH_HARBOR_CA"
}

kk_import() { "$kk" artifact import -a "$1" --store "$(work_dir)/store" --output json; }

kk_push() { "$kk" artifact images push -a "$2" --to "$1" --plain-http; }

# Tomorrow's export after one image of twenty changed: what comes over the network, and what a delta carries.
bench_again() {
    local manifest fetched new
    new=$(<"$(world_dir)/changed-bytes")
    manifest=$(fresh_manifest manifest.yaml)
    rm -rf "$(work_dir)/cache"
    kk_export "$source_registry" "$manifest" "$(work_dir)/base.tar" >/dev/null 2>&1
    cp "$(world_dir)/changed.yaml" "$manifest"
    forget source
    forget files
    kk_export "$counted_registry" "$manifest" "$(work_dir)/again.tar" >/dev/null 2>&1
    fetched=$(($(bytes_out source) + $(bytes_out files)))
    # Manifests and the heads of HTTP answers are counted too.
    at_most "export again, one image changed ($new new bytes): bytes over those" "$((fetched - new))" B 131072
    time_again "$manifest"
    rm -f "$(work_dir)/again.tar"
    if has "artifact export" --base; then
        kk_export "$counted_registry" "$manifest" "$(work_dir)/delta.tar" --base "$(work_dir)/base.tar" >/dev/null 2>&1
        at_most "delta of that (--base): bytes over those" "$(($(stat -c %s "$(work_dir)/delta.tar") - new))" B 2000000
    fi
    rm -f "$(work_dir)/base.tar" "$(work_dir)/delta.tar"
    rm -rf "$(work_dir)/cache"
}

# The export of a lock whose bytes are here all: beside a copy of the file, and with a bill of materials.
time_again() {
    local run
    for ((run = 0; run < runs; run++)); do
        settle
        timed cp cp "$(work_dir)/again.tar" "$(work_dir)/copy.tar"
        rm -f "$(work_dir)/copy.tar" "$(work_dir)/again.tar"
        settle
        timed kk-again "${in_bash[@]}" kk_export "$counted_registry" "$1" "$(work_dir)/again.tar" --sbom none
        rm -f "$(work_dir)/again.tar"
        settle
        timed kk-sbom "${in_bash[@]}" kk_export "$counted_registry" "$1" "$(work_dir)/again.tar" --sbom packages
    done
    at_least "export again, cp of the file: wall time" "$(median kk-again 1)" "$(median cp 1)" s 1
    at_least "export again with the packages of images, without: wall time" "$(median kk-sbom 1)" "$(median kk-again 1)" s 0.83
}

# has COMMAND FLAG: whether this kk has it; says so where it has not.
has() {
    local words
    read -ra words <<<"$1"
    if "$kk" "${words[@]}" --help 2>/dev/null | grep -q -- "$2"; then return; fi
    say "  skipped: this kk has no $1 $2"
    return 1
}

# Four readers at once take everything that the bundle serves.
bench_serve() {
    local address=127.0.0.1:$((world_port + 5)) pid number
    has "artifact serve" --listen || return 0
    ensure_bundle
    setsid "$kk" artifact serve -a "$(bundle tar)" --listen "$address" >"$(log_file serve)" 2>&1 </dev/null 9>&- &
    pid=$!
    echo $pid >"$(bench_dir)/run/serve.pid"
    await "http://$address/v2/" "kk artifact serve"
    for ((number = 0; number < images; number++)); do
        curl -fsS -H 'Accept: application/vnd.oci.image.manifest.v1+json' \
            "http://$address/v2/registry.example.org/$(image_name "$number")/manifests/v1" |
            jq -r --arg base "http://$address/v2/registry.example.org/$(image_name "$number")/blobs" '.layers[] | "\($base)/\(.digest)"'
    done >"$(work_dir)/addresses"
    xargs -P 4 -n 1 curl -fsS -o /dev/null <"$(work_dir)/addresses"
    add_memory serve "$(peak_memory $pid)"
    stop_server serve "artifact serve"
}

# A vendor with a thousand sites of three releases each. The other side goes through the SBOM of every release with jq.
bench_sites() {
    local records run
    has sites --sites || return 0
    records=$(work_dir)/records
    KK_BENCH_RECORDS=$records measuring_test jobs::fleet::tests::scale::records_of_a_thousand_sites
    for ((run = 0; run < runs; run++)); do
        settle
        timed kk-sites "$kk" sites --sites "$records"
        timed kk-find "$kk" sites find 'vulnerable@<2' --sites "$records"
        timed kk-audit-1000 "$kk" sites audit --sites "$records" --advisories "$records/osv-1000"
        timed kk-audit-10000 "$kk" sites audit --sites "$records" --advisories "$records/osv-10000"
        timed kk-page "$kk" sites --sites "$records" -o "$(work_dir)/sites.html"
        # shellcheck disable=SC2016
        timed jq-find bash -c 'jq -c ".components[] | select(.name == \"vulnerable\")" "$1"/releases/*/sbom.cdx.json' bash "$records"
    done
    at_most "kk sites, 1,000 sites with three releases each" "$(median kk-sites 1)" s 2
    at_most "kk sites find, a package in each of their 60 releases" "$(median kk-find 1)" s 2
    at_most "kk sites -o, their page" "$(median kk-page 1)" s 2
    at_most "kk sites audit, wall time for 10,000 advisories over that for 1,000" \
        "$(calculate "$(median kk-audit-10000 1) / $(median kk-audit-1000 1)" 1)" times 10
    at_least "kk sites find, jq through the same SBOMs alone: wall time" "$(median kk-find 1)" "$(median jq-find 1)" s 2
    cat "$(work_dir)"/samples-kk-{sites,find,page} >"$(work_dir)/samples-kk-all"
    add_memory "kk sites, find and the page" "$(most kk-all 3)" 95
    rm -rf "$records"
}

# What the engine itself takes for many hosts: its own tests print it, as no command could without the hosts.
bench_engine() {
    local seconds memory busy
    measuring_test run::scale::plans_for_many_hosts --release --target "$TARGET"
    read -r _ _ _ seconds memory < <(grep '^measured plan 1000 ' "$(log_file measuring)")
    at_most "a plan for 1,000 hosts" "$seconds" s 2
    at_most "a plan for 1,000 hosts: peak memory" "$(calculate "$memory / 1024" 0)" MiB 300
    measuring_test run::scale::a_run_over_five_hundred_hosts --release --target "$TARGET"
    read -r _ _ seconds busy memory _ < <(grep '^measured run' "$(log_file measuring)")
    say "  a run over 500 hosts: $seconds s, of which $busy s of processor time"
    add_row "a run over 500 hosts with 20 ms latency: wall time that is waiting for hosts" \
        "$(calculate "100 * (1 - $busy / $seconds)" 1) %" "" "" "at least 95 %" "$(verdict "$busy <= 0.05 * $seconds")"
}

# measuring_test NAME [OPTION OF CARGO...]: runs a unit test that is otherwise ignored. What it prints is in the log `measuring`.
measuring_test() {
    local log
    log=$(log_file measuring)
    (cd "$checkout" && cargo test --locked "${@:2}" --lib -- --ignored --nocapture --exact "$1") >"$log" 2>&1 ||
        { tail -n 20 "$log" >&2; die "$1 failed"; }
}
