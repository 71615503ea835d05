#!/usr/bin/env bash
# Packages of the operating system: a set is made here, and hosts without a way out install what they lack from it, also after a run
# that was killed. Their own sources stay as they were. Makes a lab of its own.
# shellcheck source=tests/e2e/lib/base.sh
source "$(dirname "${BASH_SOURCE[0]}")/../lib/base.sh"

set_file=$work/packages.tar
reach=(-f "$cluster_file" --known-hosts "$state/known_hosts" --yes)
lost=(conntrack socat ipset ethtool)

# The host's own sources, and what apt has read of them.
sources_of() { on "$1" sh -c 'find /etc/apt /var/lib/apt/lists /var/cache/apt -type f -exec sha256sum {} + | sort'; }
# shellcheck disable=SC2016
is_installed() { [[ $(on "$1" dpkg-query -W -f '${db:Status-Status}' "$2" 2>/dev/null) == installed ]]; }

prepare
rm -f "$set_file"
seconds_of kk packages-build artifact packages build tree -o "$set_file"
say "  $(head -n 1 "$work/log/packages-build.log"), in $seconds s"
list=$work/manifest-packages.yaml
grep -v '^  addons:' "$manifest" >"$list"
sed -i '/^  operatingSystems:/d' "$list"
sed -n '/^  operatingSystems:/,$p' "$work/log/packages-build.log" >>"$list"
export_bundle packages-export "$list" "$work/packages.tar.gz"
bundle=$work/packages.tar.gz

fresh_lab
for host in "${hosts[@]}"; do
    on "$host" sh -c "dpkg --purge --force-depends ${lost[*]} && echo 'deb http://mirror.site.example/debian bookworm main' >/etc/apt/sources.list.d/site.list" >/dev/null 2>&1
    sources_of "$host" >"$work/log/sources-$host"
done
is_installed node1 socat && fail "the lab's hosts have socat still"

"$KK" init os "${reach[@]}" -a "$bundle" --with-packages >"$work/log/packages-cut.log" 2>&1 </dev/null &
cut=$!
begun() { on node1 pgrep -x 'apt-get|dpkg'; }
eventually 120 "node1 installs packages" begun
kill -KILL "$cut"
{ wait "$cut" || true; } 2>/dev/null
sed -i 's/^spec:$/&\n  system: {debs: [tree]}/' "$cluster_file"
kk packages-init init os "${reach[@]}" -a "$bundle"
for host in "${hosts[@]}"; do
    for package in "${lost[@]}" tree; do is_installed "$host" "$package" || fail "$host has no $package"; done
    sources_of "$host" | diff "$work/log/sources-$host" - || fail "the sources of $host are others"
    on "$host" test ! -e /var/lib/kk/packages || fail "$host has the repository still"
done
ok "every host has ${lost[*]} and tree, and its own sources as before"
kk packages-again init os "${reach[@]}" -a "$bundle" --with-packages
last_run 'init os' 5 nothing
ok "a second run changes nothing"

sed -i 's/debs: \[tree\]/debs: [nowhere]/' "$cluster_file"
refused packages-unknown 3 init os "${reach[@]}" -a "$bundle"
says "$work/log/packages-unknown.log" 'node1: the package nowhere'
lab down >/dev/null
