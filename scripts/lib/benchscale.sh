# shellcheck shell=bash
# Ten times the images and ten times the hosts: time and memory may grow as the work does, and no faster.

bench_scale() {
    local images bytes=() what column names=(x "wall time" "processor time") work unmoved=0
    for images in 20 200; do
        share
        make_world
        start_world
        time_export "export-$images" tar
        bytes+=("$(stat -c %s "$(bundle tar)")")
        stop_servers
        rm -rf "$(work_dir)/cache"
        # The disk need not hold the large world, its bundle and a full registry at once.
        [[ $images -eq 20 ]] || rm -rf "$(world_dir)"
        # The small bundle would fit into the page cache, and the large one does not.
        forget_pages "$(bundle tar)"
        timed "verify-$images" "$kk" artifact verify -a "$(bundle tar)"
        forget_pages "$(bundle tar)"
        time_push "push-$images" kk_push "$target_registry" "$(bundle tar)"
        remove_target
        rm "$(bundle tar)"
    done
    say "  bundles of ${bytes[0]} and ${bytes[1]} bytes"
    for what in export verify push; do
        # A push leaves the programs out.
        [[ $what != push ]] || unmoved=$((programs * program_bytes))
        work=$(calculate "(${bytes[1]} - $unmoved) / (${bytes[0]} - $unmoved)" 1)
        for column in 1 2; do
            grows "$what of 200 images against 20: ${names[column]}" "$(median "$what-200" $column)" "$(median "$what-20" $column)" s "$work"
        done
        grows "$what of 200 images against 20: peak memory" "$(($(most "$what-200" 3) / 1024))" "$(($(most "$what-20" 3) / 1024))" MiB 2
    done
    scale_of_plans
}

# By the build of the tests, which is not optimised: only the ratios count.
scale_of_plans() {
    local few many
    measuring_test run::scale::plans_for_many_hosts
    read -ra few < <(grep '^measured plan 100 ' "$(log_file measuring)")
    read -ra many < <(grep '^measured plan 1000 ' "$(log_file measuring)")
    grows "a plan for 1,000 hosts against 100, not optimised: wall time" "${many[3]}" "${few[3]}" s 10
    grows "a plan for 1,000 hosts against 100, not optimised: peak memory" $((many[4] / 1024)) $((few[4] / 1024)) MiB 10
}

forget_pages() { settle; dd if="$1" iflag=nocache count=0 status=none; }

# grows WHAT LARGE SMALL UNIT BAR
grows() {
    local ratio
    ratio=$(calculate "$2 / $3" 1)
    add_row "$1" "$2 $4 against $3 $4" "" "${ratio}x" "at most $5x" "$(verdict "$ratio <= $5")"
}
