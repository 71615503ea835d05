#!/usr/bin/env bash
# Data folders on disks of their own, with names that a shell would trip over, and with files and disks of others inside: what
# is kk's goes with the cluster, and everything else stays, file by file.
# shellcheck source=tests/e2e/lib/base.sh
source "$(dirname "${BASH_SOURCE[0]}")/../lib/base.sh"

folders_file=$state/cluster-folders.yaml
etcd='/data/etcd of site a'
containerd=/data/containerd
# shellcheck disable=SC2016
registry='/data/images; $(touch /canary) of site a'
flags=(-f "$folders_file" --known-hosts "$state/known_hosts" --yes)

# The lab's cluster file for two hosts: one that is the cluster, and one that is the registry.
write_cluster_file() {
    (
        umask 077
        etcd=$etcd containerd=$containerd registry=$registry awk -v hosts="$state/hosts.yaml" '
            /^  hosts:/ { print; while ((getline line < hosts) > 0) print "    " line; skip = 1; next }
            /^  [a-zA-Z]/ { skip = 0 }
            skip { next }
            /^    (etcd|control-plane|worker): / { print "    " $1 " [node1]"; next }
            /^    registry: \[/ { print "    registry: [node2]"; next }
            /^  registry:/ {
                printf "  etcd:\n    dataDir: \"%s\"\n", ENVIRON["etcd"]
                print
                printf "    registryDataDir: \"%s\"\n    containerdDataDir: \"%s\"\n", ENVIRON["registry"], ENVIRON["containerd"]
                next
            }
            { print }' "$cluster_file" >"$folders_file"
    )
}

# disk HOST FOLDER [VOLUME]: the folder is a mount of its own: of memory, or of a volume that can hold containers.
disk() {
    on "$1" mkdir -p "$2"
    # shellcheck disable=SC2016
    local way='mount -t tmpfs -o size=1g tmpfs "$1"'
    # shellcheck disable=SC2016
    if [[ ${3:-} ]]; then way='mount --bind "$2" "$1" && mount --make-private "$1"'; fi
    on "$1" sh -c "$way" sh "$2" "${3:-}"
}

# others_in HOST FOLDER: a file of somebody's, a link that leads outward, a disk, and a folder of the same device mounted inside.
others_in() {
    # shellcheck disable=SC2016
    on "$1" sh -ec '
        mkdir -p /srv/theirs
        echo "outside" >/srv/theirs/outside
        cd "$1"
        echo "a note" >"notes of ours"
        deep=$(find . -mindepth 2 -type d | sort | head -n 1)
        ln -s /srv/theirs "$deep/outward"
        mkdir "their disk" "$deep/their folder"
        mount -t tmpfs -o size=1m tmpfs "their disk"
        echo "on a disk" >"their disk/file"
        mount --bind /srv/theirs "$deep/their folder"' sh "$2"
}

# theirs HOST: every file of others with its digest, and what is mounted.
theirs() {
    on "$1" sh -c '
        find /srv/theirs /data -type f \( -path "/srv/*" -o -path "*/their disk/*" -o -path "*/their folder/*" -o -name "notes of ours" \) \
            -exec sha256sum {} + | sort -k 2
        grep -o " /data[^ ]* " /proc/self/mounts | sort'
}

# files HOST: every file and link in the data folders.
files() { on "$1" find /data ! -type d | sort; }

prepare
lab down >/dev/null
lab up --hosts 2 >"$work/log/lab-up.log"
write_cluster_file
disk node1 "$etcd"
disk node1 "$containerd" /var/lib/containerd
disk node2 "$registry" /mnt/registry

create=(create cluster "${flags[@]}" -a "$bundle")
on node1 touch "$etcd/somebody's"
refused folders-held 5 "${create[@]}"
says "$work/log/folders-held.log" "node1: $etcd contains files that are not kk's: somebody's \[folders\]"
on node1 rm "$etcd/somebody's"
ok "a data folder that holds something is refused, and what it holds is named"

seconds_of kk folders-create "${create[@]}"
say "  create took $seconds s"
on node1 test -d "$etcd/member/wal" || fail "etcd's data is not in $etcd"
on node2 test -d "$registry/docker/registry" || fail "the registry's data is not in $registry"
others_in node1 "$etcd"
others_in node1 "$containerd"
others_in node2 "$registry"
before=$(for host in node1 node2; do theirs "$host"; done)
[[ $(grep -c 'their disk/file' <<<"$before") -eq 3 && $(grep -c 'their folder/outside' <<<"$before") -eq 3 ]] ||
    fail "others' files are not where they should be: $before"

seconds_of kk folders-delete delete cluster "${flags[@]}" --all
say "  delete took $seconds s"
after=$(for host in node1 node2; do theirs "$host"; done)
[[ $before == "$after" ]] || { diff <(echo "$before") <(echo "$after") >&2; fail "delete touched what is not kk's"; }
for host in node1 node2; do
    left=$(files "$host" | sed -E '\#/their (disk|folder)/|/notes of ours$#d')
    [[ ! $left ]] || fail "$host still holds what is kk's: $left"
    on "$host" test ! -e /canary || fail "a command in the name of a folder was run on $host"
done
says "$work/log/folders-delete.log" "node1: $etcd is kept, because it has files that are not kk's: .*notes of ours" \
    "node1: $containerd is kept" 'node2: /data/images; .* is kept'
ok "what is kk's has gone, and every file, disk and folder of others is unchanged"

kk folders-delete-again delete cluster "${flags[@]}" --all
says "$work/log/folders-delete-again.log" 'delete cluster: 2 hosts, 0 changed'
[[ $after == "$(for host in node1 node2; do theirs "$host"; done)" ]] || fail "a second delete touched what is not kk's"
# Without the others' things, the hosts are bare.
for host in node1 node2; do
    on "$host" sh -c '
        find /data -depth -type d \( -name "their disk" -o -name "their folder" \) -exec umount {} \;
        find /data -mindepth 2 -depth ! -type d -delete
        # A name with a slash in it has made a disk of a deeper folder.
        find /data -mindepth 2 -depth -type d ! -exec mountpoint -q {} \; -exec rmdir {} \;' || fail "others cannot take their things from $host"
    bare "$host"
done
ok "a second delete has nothing to do, and the hosts are bare"
lab down >/dev/null
