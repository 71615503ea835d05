#!/usr/bin/env bash
# Forty closed sites have four releases, which differ from the next one in a patch of Kubernetes, an image, an addon, and both. One command
# makes a delta for each, and a site of each group takes its own. These four have a cluster on a host of their own, of which one runs at a
# time; the other sites of a group have sent a receipt for the same release.
# shellcheck source=tests/e2e/lib/base.sh
source "$(dirname "${BASH_SOURCE[0]}")/../lib/base.sh"
# shellcheck source=tests/e2e/lib/earlier.sh
source "$checkout/tests/e2e/lib/earlier.sh"

records=$work/records
folders=$work/sites
deltas=$work/deltas
former=docker.io/miniflux/miniflux:${miniflux_versions[0]}
present=docker.io/miniflux/miniflux:${miniflux_versions[1]}
# By the number of the release that they have, which is that of the host too.
groups=('' north east south west)
of_group=10

bundle_number() { printf '%s/release-%s.tar\n' "$work" "$1"; }
# manifest_number NUMBER KUBERNETES ADDONS IMAGE…: what is in this release.
manifest_number() {
    manifest_addons=$3 write_manifest "$2" "${@:4}"
    sed -e 's/^  name: quickstart$/  name: base/' -e "s/^spec:\$/&\n  release: $1/" "$work/manifest-$2.yaml" >"$work/release-$1.yaml"
}

# The lab's cluster file, for a site of one host.
cluster_of() {
    # A password may have backslashes, which only the environment leaves alone.
    ENTRY=$(grep -F "name: $2," "$state/hosts.yaml") awk -v name="$1" -v host="$2" '
        /^  name: / && !named { print "  name: " name; named = 1; next }
        /^  hosts:/ { print; print "    " ENVIRON["ENTRY"]; skipped = 1; next }
        /^  roleGroups:/ { print; split("etcd control-plane worker registry", roles, " "); for (i = 1; i <= 4; i++) print "    " roles[i] ": [" host "]"; skipped = 1; next }
        /^  [a-zA-Z]/ { skipped = 0 }
        /internalLoadbalancer/ { next }
        !skipped' "$cluster_file"
}

# sites_kk NAME ARGUMENTS…: on the vendor's side.
sites_kk() { KK_SITES=$records kk "$@"; }
# reports SITE: its receipt crosses the gap.
reports() {
    run_kk receipt -f "$folders/$1/cluster.yaml" >"$folders/$1/receipt.txt" 2>"$work/log/receipt.log"
    [[ -d $records/sites/$1 ]] || sites_kk add-site sites add "$1" --key "$folders/$1/.kk/$1/receipt-key.pub"
    sites_kk take-receipt sites take "$folders/$1/receipt.txt"
}
# A site that has what this one has. Its receipt tells of a delivery, and no host is asked for that.
like() {
    mkdir -p "$folders/$2/.kk/$2"
    sed "s/^  name: $1\$/  name: $2/" "$folders/$1/cluster.yaml" >"$folders/$2/cluster.yaml"
    cp "$folders/$1/.kk/$1/deliveries.json" "$folders/$2/.kk/$2/"
    reports "$2"
}

# As `kk sites` knows it.
release_of() { run_kk sites --sites "$records" | awk -v site="$1" '$1 == site { print $3 }'; }

is_healthy() { run_kk status -f "$folders/$1/cluster.yaml" --known-hosts "$state/known_hosts"; }

install_first() {
    local number=$1 site=${groups[$1]} one
    mkdir -p "$folders/$site"
    cluster_of "$site" "node$number" >"$folders/$site/cluster.yaml"
    [[ $number -ne 1 ]] || name_earlier "$folders/$site/cluster.yaml"
    lab start "node$number"
    seconds_of kk "create-$site" create cluster -f "$folders/$site/cluster.yaml" -a "$(bundle_number "$number")" \
        --known-hosts "$state/known_hosts" --yes
    lab stop "node$number"
    reports "$site"
    for ((one = 2; one <= of_group; one++)); do like "$site" "$site-$one"; done
    ok "$of_group sites have release $number; $site was installed in $seconds s"
}

take_delta() {
    local number=$1 site=${groups[$1]} delta
    delta=$(echo "$deltas"/*"-from-$(release_of "$site").tar.gz")
    [[ -s $delta ]] || fail "there is no delta for $site: $delta"
    lab start "node$number"
    eventually 120 "$site is up again" is_healthy "$site"
    name_present "$folders/$site/cluster.yaml"
    echo '  addons: [{name: local-path}]' >>"$folders/$site/cluster.yaml"
    seconds_of kk "upgrade-$site" upgrade -f "$folders/$site/cluster.yaml" -a "$delta" -a "$(bundle_number "$number")" \
        --known-hosts "$state/known_hosts" --yes
    eventually 120 "$site is healthy with it" is_healthy "$site"
    kubeconfig=$folders/$site/.kk/$site/kubeconfig
    [[ $(kubectl get nodes -o jsonpath='{.items[*].status.nodeInfo.kubeletVersion}') == "$kubernetes_release" ]] || fail "$site has another Kubernetes"
    kubectl get storageclass local >/dev/null || fail "$site lacks the addon"
    on "node$number" crictl pull "$present" >/dev/null || fail "$site lacks the image"
    lab stop "node$number"
    reports "$site"
    ok "$site took its delta of $(($(stat -c %s "$delta") >> 20)) MiB in $seconds s"
}

prepare
kubernetes=$earlier connected_world --product
connected_world --product
umask 077
rm -rf "$records" "$folders" "$deltas" && mkdir -p "$records" "$folders"
manifest_number 1 "$earlier" local-path "$present"
manifest_number 2 "$kubernetes_release" local-path "$former"
manifest_number 3 "$kubernetes_release" '' "$present"
manifest_number 4 "$kubernetes_release" ''
manifest_number 5 "$kubernetes_release" local-path "$present"
lab down >/dev/null
lab up --hosts 4 >"$work/log/lab-up.log"
for number in 1 2 3 4; do lab stop "node$number"; done
for number in 1 2 3 4; do
    KK_SITES=$records export_bundle "export-$number" "$work/release-$number.yaml" "$(bundle_number "$number")"
    install_first "$number"
done

seconds_of sites_kk export-deltas sites export -m "$work/release-5.yaml" -o "$deltas" --mirror "*=http://127.0.0.1:${KK_UPSTREAM_PORT:-8480}" --yes
[[ $(find "$deltas" -name '*.tar.gz' | wc -l) -eq 4 ]] || fail "there are not four deltas: $(ls "$deltas")"
ok "four deltas for $((4 * of_group)) sites in $seconds s: $(du -ch "$deltas"/*.tar.gz | tail -n 1 | cut -f1)"
for number in 1 2 3 4; do take_delta "$number"; done
sites_kk sites-now sites
[[ $(awk '$6 == 0' "$work/log/sites-now.log" | wc -l) -eq 4 ]] || fail "the records do not say that four sites have the newest release"
rm -rf "$deltas" "$work"/release-*.tar
lab down >/dev/null
