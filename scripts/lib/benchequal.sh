# shellcheck shell=bash
# One lock gives the same bytes, whichever way an export takes to them.

bench_equal() {
    local manifest cache other format
    cache=$(work_dir)/cache other=$(work_dir)/other
    need_packages bindfs
    manifest=$(fresh_manifest manifest.yaml)
    mkdir -p "$other" "$other.files"
    for format in tar.gz tar; do
        rm -rf "$cache"
        kk_export "$source_registry" "$manifest" "$(work_dir)/first.$format" --concurrency 1 >/dev/null 2>&1
        rm -rf "$cache"
        is_equal "to .$format, one and sixteen downloads at a time" "$(work_dir)/second.$format" --concurrency 16
    done
    is_equal "from a cache that has everything" "$(work_dir)/second.tar"

    trap 'umount "$(work_dir)/other"; stop_servers' EXIT
    rm -rf "$cache" && ln -s "$other" "$cache"
    mount -t tmpfs -o size=3g tmpfs "$other"
    is_equal "with the cache on another disk" "$(work_dir)/second.tar"
    umount "$other"
    # As NFS, it shares no blocks between files.
    bindfs "$other.files" "$other"
    is_equal "with cache and bundle on FUSE, which has no reflink" "$other/second.tar"
    is_equal "once more on FUSE, from that cache" "$other/second.tar"
    umount "$other"
    trap stop_servers EXIT
    rm -rf "$cache" "$other" "$other.files" "$(work_dir)"/first.*
}

# is_equal WHAT OUTPUT [FLAG...]: an export there has the bytes of the first one of its format.
is_equal() {
    local took same=yes
    took=$(seconds_of kk_export "$source_registry" "$manifest" "$2" "${@:3}")
    say "  $1: $took s"
    cmp "$(work_dir)/first.${2##*/second.}" "$2" >&2 || same=no
    holds "export $1: the same bytes" $same
    rm "$2"
}
