#!/usr/bin/env bash
# The registry's disk loses blobs and damages one: each is named, and exactly those come back from the bundle. An image of others comes
# back from a backup. Then images of an older bundle are removed, and nothing else.
# shellcheck source=tests/e2e/lib/base.sh
source "$(dirname "${BASH_SOURCE[0]}")/../lib/base.sh"

reach=(-f "$cluster_file" --known-hosts "$state/known_hosts")
storage=/mnt/registry/docker/registry/v2/blobs/sha256

# Digests of the files that this search finds in the storage.
blobs() { on node5 find $storage -type f -name data "$@" | sed -E 's|.*/([0-9a-f]{64})/data$|sha256:\1|' | sort; }
named_in() { jq -r '.faulty[].flaws[].digest' "$1" | sort -u; }
check() { run_kk registry check "${reach[@]}" "$@" --output json 2>"$work/log/registry-check.err" >"$work/log/registry-check.json"; }
# Everything that was written since the file /mark.
written() { blobs -newer /mark; }

# What the installed images have of a kind: manifest, config or layer.
of_kind() {
    jq -r --arg kind "$1" '.images[].platforms[] | {manifest: [.manifest], config: .blobs[:1], layer: .blobs[1:]}[$kind][]' \
        "$site/installed.json" | sort -u
}
# Images and their manifests, where the registry has no index: it wants all platforms, and of these images one is carried. Their names
# lead to the manifest.
without_index() {
    jq -r --rawfile there <(blobs) '.images[] | select(.digest as $own | $there | contains($own) | not) | "\(.digest) \(.platforms[0].manifest)"' \
        "$site/installed.json"
}
# some NUMBER: of the lines that come, by chance; the same ones for the same seed.
seed=${KK_SEED:-$RANDOM}
some() { awk -v seed="$seed" 'BEGIN { srand(seed) } { print rand(), $0 }' | sort -g | awk -v most="$1" 'NR <= most { print $2 }'; }
# The cases after this one need what it takes away.
mend() { run_kk registry repair "${reach[@]}" -a "$bundle" --read >"$work/log/registry-mend.log" 2>&1 || true; }

hosts_that_stand
prepare
need_cluster
check || fail "a registry that nobody has touched is not whole: $(<"$work/log/registry-check.json")"
ok "all $(jq .images "$work/log/registry-check.json") images are whole"

say "  seed $seed (KK_SEED)"
no_index=$(without_index)
[[ $no_index ]] || fail "the registry has the index of every image, so none of which a part is carried can be tried"
lost=$({ cut -d' ' -f2 <<<"$no_index"; of_kind manifest | some 5; of_kind config | some 5; of_kind layer | some 10; } | sort -u)
trap mend EXIT
sed -E "s|^sha256:(..)(.*)|$storage/\1/\1\2/data|" <<<"$lost" | on node5 xargs rm
refused registry-lost 12 registry check "${reach[@]}"
says "$work/log/registry-lost.log" 'images are incomplete in dockerhub.kubekey.local' '^hint: kk registry repair '
check || true
# An image whose name leads nowhere is named by its own digest as well.
diff <({ echo "$lost"; cut -d' ' -f1 <<<"$no_index"; } | sort) <(named_in "$work/log/registry-check.json") >&2 ||
    fail "other blobs are named than were taken away"
ok "of $(wc -l <<<"$lost") manifests, configurations and layers that the disk has lost each is named"
on node5 touch /mark
seconds_of kk registry-repair registry repair "${reach[@]}" -a "$bundle"
diff <(echo "$lost") <(written) >&2 || fail "other blobs were written than were lost"
ok "they came back in $seconds s, and no other was written"

damaged=$(comm -12 <(blobs -size +1000k) <(of_kind layer) | some 1)
on node5 sh -c "printf x | dd of=$storage/${damaged:7:2}/${damaged:7}/data bs=1 seek=5000 conv=notrunc 2>/dev/null; touch /mark"
check || fail "a damaged byte can only be found by reading"
if check --read; then fail "a damaged byte was not found"; fi
[[ $(named_in "$work/log/registry-check.json") == "$damaged" ]] || fail "$damaged is damaged, and others are named"
kk registry-read registry repair "${reach[@]}" -a "$bundle" --read
[[ $(written) == "$damaged" ]] || fail "other blobs were written than $damaged"
check --read || fail "not all is whole after a repair"
on node5 rm /mark
trap - EXIT
ok "a blob with a damaged byte is found by reading, and replaced"

# --- garbage --------------------------------------------------------------------------------------------------------

listed() { run_kk registry list "${reach[@]}" --output json 2>/dev/null | jq -r '.[] | "\(.image) \(.from)"'; }
has() { listed | grep -qxF "$1" || fail "the registry does not list: $1"; }

# The next two deliveries do without nginx. Somebody has pushed an image of his own meanwhile.
without_nginx() {
    local list=$work/manifest-$1.yaml
    sed "s/^  name: .*/  name: $1/; /library\/nginx:/d" "$manifest" >"$list"
    export_bundle "registry-export-$1" "$list" "$work/$1.tar"
    kk "registry-create-$1" create cluster "${reach[@]}" -a "$work/$1.tar" --yes
    rm -f "$work/$1.tar"
}
nginx=docker.io/library/nginx:1.22.1
has "$nginx installed"
on node5 sh -c "cd /mnt/registry/docker/registry/v2/repositories && mkdir -p theirs && cp -a docker.io/library/nginx theirs/web"
kk registry-backup registry backup "${reach[@]}" --to /mnt/backup/registry --yes
on node5 rm -rf /mnt/registry/docker/registry/v2/repositories/theirs
kk registry-backup-restored registry restore "${reach[@]}" --from /mnt/backup/registry --yes
has "theirs/web:1.22.1 others"
check || fail "after a restore something is missing"
ok "an image that others pushed is back from a backup"
without_nginx second
has "$nginx before"
kk registry-gc-early registry gc "${reach[@]}" --yes
has "$nginx before"
ok "the images of the bundle before stay"
without_nginx third
has "$nginx older"
kk registry-gc-kept registry gc "${reach[@]}" --yes --dry-run
says "$work/log/registry-gc-kept.log" 'library/nginx:1.22.1'
blobs >"$work/log/registry-blobs"
kk registry-gc registry gc "${reach[@]}" --yes
! listed | grep -qF "$nginx" || fail "an image that nobody needs is still there"
has "theirs/web:1.22.1 others"
diff "$work/log/registry-blobs" <(blobs) >"$work/log/registry-freed" || true
on node5 rm -rf /mnt/registry/docker/registry/v2/repositories/theirs
kk registry-gc-rest registry gc "${reach[@]}" --yes
[[ $(blobs | wc -l) -lt $(wc -l <"$work/log/registry-blobs") ]] || fail "no space was freed"
check || fail "gc has taken something that is needed"
kk registry-gc-again registry gc "${reach[@]}" --yes
says "$work/log/registry-gc-again.log" 'registry gc: .* 0 changed, '
kk registry-status registry status "${reach[@]}"
create_cluster registry-after
ok "an image of an older bundle is gone with its bytes; what is needed and what others pushed stays"
