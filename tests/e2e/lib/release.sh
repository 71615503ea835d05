# shellcheck shell=bash
# A cluster of three control planes and two workers, and the bundle that brings it one minor further. Sourced by the
# cases that upgrade, after base.sh.
# shellcheck disable=SC2034,SC2154

kubernetes=$previous_minor_release
next=$kubernetes_release
nodes=(node1 node2 node3 node4 node5)
reach=(-f "$cluster_file" --known-hosts "$state/known_hosts")
upgrade_bundle=$work/upgrade.tar.gz
upgrade=(upgrade "${reach[@]}" -a "$upgrade_bundle" --yes)

make_upgrade_bundle() {
    bundle=$work/kubekey-artifact-$kubernetes.tar.gz
    bundle_of "$kubernetes" "$bundle"
    create_arguments
    kubernetes=$next connected_world
    rm -f "$work/manifest-upgrade.yaml"
    kk upgrade-plan upgrade plan --network flannel --from "$kubernetes" --to "$next" --with-registry -m "$work/manifest-upgrade.yaml"
    says "$work/log/upgrade-plan.log" "^1\\. $next\$"
    name_published "$next" "$work/manifest-upgrade.yaml"
    rm -f "$upgrade_bundle"
    export_bundle upgrade-export "$work/manifest-upgrade.yaml" "$upgrade_bundle"
}

# The registry's host is a worker too.
let_registry_work() { sed -i 's/^    worker: \[node4\]$/    worker: [node4, node5]/' "$cluster_file"; }
name_next_release() { sed -i "s/^    version: $kubernetes\$/    version: $next/" "$cluster_file"; }
