# shellcheck shell=bash
# The bundle of an earlier patch, with other CNI plugins and another registry, from which cases upgrade to the
# release of all others. Sourced after base.sh.
# shellcheck disable=SC2034,SC2154

earlier=v1.34.0
earlier_bundle=$work/earlier.tar
make_earlier_bundle() { bundle_of "$earlier" "$earlier_bundle"; }
name_earlier() { sed -i "s/^    version: $kubernetes_release\$/    version: $earlier/" "$1"; }
name_present() { sed -i "s/^    version: $earlier\$/    version: $kubernetes_release/" "$1"; }

# run_present NODE…: kubelet and containerd of these nodes are the present ones, and the nodes take pods.
run_present() {
    [[ $(kubectl get nodes -o jsonpath='{range .items[*]}{.metadata.name} {.status.nodeInfo.kubeletVersion} {.status.nodeInfo.containerRuntimeVersion} {.spec.unschedulable}{"\n"}{end}' |
        awk -v kubelet="$kubernetes_release" -v runtime="${containerd_version#v}" '$2 == kubelet && index($3, runtime) && NF == 3 { print $1 }' | sort | paste -sd' ') == "$*" ]]
}

# has_program HOST FILE COMPONENT VERSION PROGRAM: the host's file is this component's program.
has_program() {
    [[ $(on "$1" sha256sum "$2" | cut -d' ' -f1) == $(sha256sum <"$(built "$3" "$4")/$5" | cut -d' ' -f1) ]] || fail "$1: $2 is not of $3 $4"
    ok "$1 has $3 $4"
}

# build_released COMMIT DIRECTORY: the binary of that commit.
build_released() {
    local revision=$1 dir=$2 source
    source=$(mktemp -d "$(cache_dir)/tmp/released.XXXXXX")
    git -C "$checkout" archive "$revision" | tar -x -C "$source"
    local target=${CARGO_TARGET_DIR:-$checkout/target}
    CARGO_TARGET_DIR=$target cargo build --manifest-path "$source/Cargo.toml" --locked --bin kk \
        --config 'profile.dev.package."*".debug=false' >"$(log_file released)" 2>&1 ||
        { tail -n 20 "$(log_file released)" >&2; fail "kk of $revision does not build"; }
    cp "$target/debug/kk" "$dir/kk"
    rm -rf "$source"
}
