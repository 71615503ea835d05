# shellcheck shell=bash
# What every case stands on: where things are, how commands are run, how long anything may take.
set -euo pipefail

checkout=$(cd "$(dirname "${BASH_SOURCE[0]}")/../../.." && pwd)
# shellcheck source=scripts/lib/machine.sh
source "$checkout/scripts/lib/machine.sh"
# shellcheck source=scripts/lib/rust.sh
source "$checkout/scripts/lib/rust.sh"
# shellcheck source=scripts/lib/versions.sh
source "$checkout/scripts/lib/versions.sh"

# What the case installs first. Cases that upgrade begin with an earlier release.
kubernetes=$kubernetes_release

# Cases read what kk says.
export KK_LANG=en

work=${KK_E2E:-${XDG_STATE_HOME:-$HOME/.local/state}/kk/e2e}
manifest=$work/manifest-$kubernetes_release.yaml
lab_name=${KK_E2E_LAB:-kk-e2e}
export KK_LAB_SUBNET=${KK_LAB_SUBNET:-198.18.4.0}
export KK_LAB=$work/lab
state=$KK_LAB/$lab_name
cluster_file=$state/cluster.yaml
site=$state/.kk/quickstart
kubeconfig=$site/kubeconfig
all_hosts() { control_planes=(node1 node2 node3) nodes=(node1 node2 node3 node4) hosts=(node1 node2 node3 node4 node5); }
all_hosts
mkdir -p "$work/log"

# What the running case reports to tests/e2e/run.
skips=$work/skips
record=$work/record
skipped_status=77

# --- outcomes -----------------------------------------------------------------------------------------------------

fail() { say "FAILED: $*"; exit 1; }
# A command that ends a case says nothing itself where its time is over.
trap 'say "FAILED with status $?: $BASH_COMMAND (${BASH_SOURCE[0]##*/}, line $LINENO)"' ERR
ok() { say "  ok: $*"; }
# skip REASON: the case leaves a part out, and is reported as partial.
skip() { printf '%s\n' "$*" >>"$skips"; say "  skipped: $*"; }
# skip_case REASON: the case cannot run here, and is reported as skipped.
skip_case() { skip "$@"; exit "$skipped_status"; }

# eventually SECONDS WHAT COMMAND…: the command succeeds within that time.
eventually() {
    local limit=$1 what=$2 deadline=$((SECONDS + $1)) started=$SECONDS
    shift 2
    until ("$@") >"$work/log/eventually.log" 2>&1; do
        if ((SECONDS >= deadline)); then
            sed 's/^/    /' "$work/log/eventually.log" >&2
            fail "$what: not within $limit s"
        fi
        sleep 1
    done
    ok "$what ($((SECONDS - started)) s)"
}

# run_scenarios FUNCTION…: KK_STAGES names some of them.
run_scenarios() {
    local scenario started
    for scenario; do
        if [[ ${KK_STAGES:-} && ",$KK_STAGES," != *",$scenario,"* ]]; then
            skip "$scenario is not in KK_STAGES"
            continue
        fi
        started=$SECONDS
        "$scenario"
        ok "${scenario//_/ } ($((SECONDS - started)) s)"
    done
}

# says FILE PATTERN…: the file has a line for every one of the extended regular expressions.
says() {
    local file=$1 pattern
    shift
    for pattern; do
        grep -qE -- "$pattern" "$file" || { sed 's/^/    /' "$file" >&2; fail "nothing in $file says: $pattern"; }
    done
}

# prints_nothing COMMAND…: the command succeeds without output. An empty answer alone proves nothing: a command that fails gives one too.
prints_nothing() {
    local found
    found=$("$@") || { say "    failed: $*"; return 1; }
    [[ ! $found ]] || { say "$found"; return 1; }
}

# same WHAT BEFORE AFTER: two probes gave the same answer, and there was one.
same() {
    [[ $2 ]] || fail "$1: there is nothing to compare"
    [[ $2 == "$3" ]] || { diff <(echo "$2") <(echo "$3") >&2 || true; fail "$1 changed"; }
}

# last_run COMMAND HOSTS nothing|something: as kk history tells programs, the newest run of the site was of this command, came to its end on so
# many hosts, and changed nothing or something there.
last_run() {
    local run
    run=$(run_kk history -f "$cluster_file" --output json | tail -n 1)
    jq -e --arg command "$1" --argjson hosts "$2" --arg changed "$3" '
        .command == $command and .outcome == "done" and (.changed == 0) == ($changed == "nothing")
        and ([.hosts | keys[] | select(startswith("(") | not)] | length) == $hosts' <<<"$run" >/dev/null ||
        fail "the last run was not $1 on $2 hosts with $3 changed: $(jq -c 'del(.hosts)' <<<"$run")"
}

# --- things under test --------------------------------------------------------------------------------------------

lab() { "$checkout/scripts/lab" --name "$lab_name" "$@"; }
on() { timeout "${ON_TIMEOUT:-60}" docker exec -i "$lab_name-$1" "${@:2}"; }
# not_on HOST COMMAND…: the host answers, and the command fails there. `! on …` would also pass for a host that is down.
not_on() { on "$1" sh -c '! "$@"' sh "${@:2}"; }
address() { printf '%s.%s\n' "${KK_LAB_SUBNET%.*}" $((10 + ${1#node})); }

# The operator's own kubectl, through the kubeconfig that kk wrote.
kubectl() { timeout 60 "$(built kubernetes "$kubernetes")/kubectl" --kubeconfig "$kubeconfig" --request-timeout 20s "$@"; }

# delete_namespace NAME: and waits for all that is in it. Prometheus alone may take two minutes to end.
delete_namespace() {
    kubectl delete namespace "$1" --ignore-not-found --wait=false >/dev/null
    eventually 240 "namespace $1 is gone" is_gone "$1"
}
is_gone() { is_absent namespace "$1" || { kubectl -n "$1" get all,persistentvolumeclaims; return 1; }; }
# is_absent ARGUMENTS…: the API answers `kubectl get`, and has no such object.
is_absent() { prints_nothing kubectl get "$@" --ignore-not-found -o name; }

# record_command STATUS ARGUMENTS…: records a kk command that did its work, without values. 12 is the status of a check with findings.
record_command() {
    local line=kk word flags=()
    [[ $1 == 0 || $1 == 12 ]] || return 0
    for word in "${@:2}"; do
        if [[ $word == -* ]]; then
            flags+=("${word%%=*}")
        elif [[ ${#flags[@]} -eq 0 && $word =~ ^[a-z][a-z-]*$ ]]; then
            line+=" $word"
        fi
    done
    printf '%s\n' "${flags[@]}" | LC_ALL=C sort -u | xargs echo "$line" >>"$record"
}

# run_kk ARGUMENTS…: runs kk, and records the command.
run_kk() {
    local status=0
    timeout --foreground "${KK_LIMIT:-1200}" "$KK" "$@" </dev/null || status=$?
    record_command "$status" "$@"
    return "$status"
}

# kk NAME ARGUMENTS…: runs kk, keeps what it says in a log, and shows the log when it fails.
kk() {
    local name=$1 log=$work/log/$1.log
    shift
    if ! run_kk "$@" >"$log" 2>&1; then
        tail -n 40 "$log" | sed 's/^/    /' >&2
        fail "kk $1 ${2:-} failed: $log"
    fi
}

# refused NAME CODE ARGUMENTS…: kk ends with that very exit code; what it said is in the log.
refused() {
    local name=$1 code=$2 status=0
    shift 2
    run_kk "$@" >"$work/log/$name.log" 2>&1 || status=$?
    if [[ $status -ne $code ]]; then
        tail -n 40 "$work/log/$name.log" | sed 's/^/    /' >&2
        fail "$name: exit code $status, and not $code"
    fi
}

create_arguments() { create=(create cluster -f "$cluster_file" -a "$bundle" --known-hosts "$state/known_hosts" --yes); }
create_cluster() { kk "$1" "${create[@]}"; }
delete_cluster() { kk "$1" delete cluster -f "$cluster_file" --known-hosts "$state/known_hosts" --yes --all; }

# seconds_of COMMAND…: runs it and puts the seconds that it took into $seconds, with tenths.
seconds_of() {
    local from to
    from=$(date +%s%N)
    "$@"
    to=$(date +%s%N)
    seconds=$(awk -v ns=$((to - from)) 'BEGIN { printf "%.1f", ns / 1e9 }')
}

# --- what cases need ----------------------------------------------------------------------------------------------

need_kk() {
    need_packages jq curl skopeo strace tcpdump zstd
    if [[ ! ${KK:-} ]]; then
        ensure_rust
        # scripts/test has built it already, and its lints hold Cargo's lock.
        KK=${KK_BUILT:-$(build_kk "$checkout")}
    fi
    export KK
}

# The binary, the connected world, the bundle: once for a run of several cases.
prepare() {
    need_kk
    write_manifest "$kubernetes_release"
    if [[ ! ${KK_BUNDLE:-} ]]; then
        # Each of a hundred commands verifies it, and would decompress it for that. The cases delta and upgrade install from a .tar.gz.
        KK_BUNDLE=$work/kubekey-artifact.tar
        seconds_of bundle_of "$kubernetes_release" "$KK_BUNDLE"
        say "export took $seconds s: $(du -h "$KK_BUNDLE" | cut -f1)"
    fi
    export KK_BUNDLE
    bundle=$KK_BUNDLE
    create_arguments
}

# connected_world [OPTION…]: the release of the case is served, and what scripts/upstream build makes for these options.
# shellcheck disable=SC2120
connected_world() {
    "$checkout/scripts/upstream" build --kubernetes "$kubernetes" "$@" 2> >(grep -v complete >&2)
    "$checkout/scripts/upstream" up >/dev/null
}

# write_manifest RELEASE [IMAGE…]: all that a cluster of this release needs, with monitoring and logs unless manifest_addons names others or
# none. A lock of an earlier run names what the connected world had then.
write_manifest() {
    local image
    rm -f "$work/manifest-$1.lock"
    {
        "$checkout/scripts/upstream" manifest --kubernetes "$1"
        for image in "${@:2}"; do echo "    - $image"; done
        [[ ! ${manifest_addons-yes} ]] || echo "  addons: [${manifest_addons-monitoring, logging}]"
    } >"$work/manifest-$1.yaml"
}

# bundle_of RELEASE BUNDLE [IMAGE…]: a bundle of that.
bundle_of() {
    kubernetes=$1 connected_world
    write_manifest "$1" "${@:3}"
    rm -f "$2"
    export_bundle "export-$1" "$work/manifest-$1.yaml" "$2"
}

# name_published RELEASE MANIFEST: kk names the newest of all that goes with a release, and the connected world has others.
name_published() {
    local name version
    while read -r name version; do
        sed -i -E "s/^(    $name \{version: )v[0-9.]+/\1$version/; /type: containerd/ { /version:/!n; s/(version: )v[0-9.]+/\1$containerd_version/ }" "$2"
    done < <("$checkout/scripts/upstream" manifest --kubernetes "$1" | sed -nE 's/^    ([a-z-]+:) \{version: ([^}]*)\}$/\1 \2/p')
    # etcd is no pod here, and of one release.
    sed -i -E '/registry\.k8s\.io\/etcd:/d; s/^(    etcd: .*), via: \[[^]]*\]/\1/' "$2"
}

# export_bundle NAME MANIFEST BUNDLE [OPTION…]: a lock that is there may be of a connected world that was built before.
export_bundle() {
    rm -f "${2%.yaml}.lock"
    kk "$1" artifact export -m "$2" -o "$3" "${@:4}" --mirror "*=http://127.0.0.1:${KK_UPSTREAM_PORT:-8480}" --yes
}

need_lab() {
    if [[ -e $cluster_file && $(docker ps -q --filter "label=kk.lab=$lab_name" | wc -l) -eq 5 ]]; then return; fi
    fresh_lab
}

# few_hosts: for cases that are not about three control planes. One, a worker and the registry's host stand in half the time.
few_hosts() { control_planes=(node1) nodes=(node1 node4) hosts=(node1 node4 node5); }
# hosts_that_stand: for cases that take the cluster as they find it, of few hosts or of all.
hosts_that_stand() {
    [[ -e $cluster_file ]] || return 0
    mapfile -t control_planes < <(hosts_with_role control-plane)
    mapfile -t nodes < <(hosts_with_role 'control-plane|worker')
    mapfile -t hosts < <(hosts_with_role 'control-plane|worker|registry')
}
hosts_with_role() { grep -E "^    ($1): \[" "$cluster_file" | grep -oE 'node[0-9]+' | sort -u; }
# without HOST: prints the path of the lab's cluster file without that host. It is beside the lab's own, so it has the same site.
without() {
    local file=$state/cluster-without-$1.yaml
    awk -v host="$1" '
        /^    - name: / { skip = ($3 == host) }
        /^  [a-zA-Z]/ { skip = 0 }
        !skip' "$cluster_file" |
        sed -E "/^    (etcd|control-plane|worker): /{s/, $1([],])/\1/; s/\[$1, /[/; s/\[$1\]/[]/}" >"$file"
    printf '%s\n' "$file"
}
# Of the lab's cluster file.
leave_hosts_out() {
    [[ ${#control_planes[@]} -eq 1 ]] || return 0
    awk '/^    - name: / { out = /node[23]$/ } /^  [a-zA-Z]/ { out = 0 } !out' "$cluster_file" |
        sed -E 's/^(    (etcd|control-plane)): .*/\1: [node1]/' >"$cluster_file.few"
    (umask 077; cat "$cluster_file.few" >"$cluster_file")
    rm "$cluster_file.few"
}

fresh_lab() {
    lab down >/dev/null
    lab up >"$work/log/lab-up.log"
    leave_hosts_out
    sed -i "s/^    version: $kubernetes_release\$/    version: $kubernetes/" "$cluster_file"
}

# A cluster that stands, made if it does not.
need_cluster() {
    need_lab
    if [[ -e $kubeconfig ]] && kubectl get --raw /readyz >/dev/null 2>&1; then return; fi
    create_cluster need-cluster
}

# shellcheck source=tests/e2e/lib/hosts.sh
source "$checkout/tests/e2e/lib/hosts.sh"
# shellcheck source=tests/e2e/lib/health.sh
source "$checkout/tests/e2e/lib/health.sh"
