#!/usr/bin/env bash
# kk as users get it: from the Debian package, from the RPM, and by cargo install from Git. Each is put on a bare host, exports a bundle there
# while the host is connected, and makes a cluster of the host when it is not any more.
# shellcheck source=tests/e2e/lib/base.sh
source "$(dirname "${BASH_SOURCE[0]}")/../lib/base.sh"

release=${KK_E2E_RELEASE:-$work/release}
arch=$(dpkg --print-architecture)
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT

# copy_tree FOLDER HOST: what is below the folder lies at the same paths there.
copy_tree() { (cd "$1" && find . ! -type d -print0 | tar --null -T - -c) | on "$2" tar -x -C /; }

from_deb() {
    cat "$release"/kk_*_"$arch".deb | on "$1" sh -c 'cat >/srv/kk.deb && dpkg --install /srv/kk.deb' >/dev/null
    is_the_released_program "$1"
}
# The hosts have no rpm.
from_rpm() {
    rpm --root "$scratch/rpm" --install "$release"/kk-*."$(uname -m)".rpm
    copy_tree "$scratch/rpm" "$1"
    is_the_released_program "$1"
}
# What is committed is installed, in the profile of the other cases.
from_cargo() {
    local features=()
    [[ $PROFILE != quick ]] || features=(--no-default-features)
    ensure_rust
    (cd "$scratch" && cargo install --locked --git "file://$checkout" --target "$TARGET" --profile "$PROFILE" "${features[@]}" \
        --target-dir "${CARGO_TARGET_DIR:-$checkout/target}" --no-track --root "$scratch/cargo/usr/local") >"$work/log/cargo-install.log" 2>&1 ||
        fail "cargo install failed: $work/log/cargo-install.log"
    copy_tree "$scratch/cargo" "$1"
}
is_the_released_program() { on "$1" cat /usr/bin/kk | cmp - "$release"/kk-*-linux-"$arch" || fail "the package has another program than the release"; }

# connected HOST COMMAND…: with the files and processes of the host, and the network of this machine.
connected() {
    nsenter --target "$(docker inspect --format '{{.State.Pid}}' "$lab_name-$1")" --mount --pid \
        env -i -C /srv HOME=/root PATH=/usr/local/bin:/usr/bin "${@:2}"
}

deliver() {
    local way=$1 host=$2 log=$work/log/installed-$1.log
    "from_$way" "$host"
    on "$host" sh -c 'cat >/srv/manifest.yaml' <"$manifest"
    if ! {
        connected "$host" kk artifact export -m manifest.yaml -o bundle.tar --mirror "*=http://127.0.0.1:${KK_UPSTREAM_PORT:-8480}" --yes &&
            ON_TIMEOUT=1200 on "$host" env -C /srv kk create cluster -a bundle.tar --yes
    } >"$log" 2>&1 </dev/null; then
        tail -n 40 "$log" >&2
        fail "kk from $way failed: $log"
    fi
    if grep 'is packed as kk' "$log" >&2; then fail "kk from $way would not start inside"; fi
    on "$host" kubectl --kubeconfig /etc/kubernetes/admin.conf get nodes --no-headers | grep -qw Ready || fail "$host is no Ready node"
    ok "kk from $way has exported a bundle, and made a cluster of it"
    lab stop "$host"
}

need_packages rpm
[[ ${KK_E2E_RELEASE:-} ]] || "$checkout/scripts/release" build --skip-pins --arch "$arch" --output "$release"
connected_world
manifest_addons='' write_manifest "$kubernetes_release"
sed -i "s/^  components:\$/&\n    kk: {version: v$(sed -n 's/^version = "\(.*\)"$/\1/p' "$checkout/Cargo.toml")}/" "$manifest"
lab down >/dev/null
lab up --hosts 3 >"$work/log/lab-up.log"
deliver deb node1
deliver rpm node2
deliver cargo node3
lab down >/dev/null
