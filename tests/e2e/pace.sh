#!/usr/bin/env bash
# How long a cluster of five hosts takes with monitoring and logs, and its upgrade by a minor. `scripts/bench cluster` reads the last line.
# shellcheck source=tests/e2e/lib/base.sh
source "$(dirname "${BASH_SOURCE[0]}")/lib/base.sh"

# timeline NAME: what the run waited for.
timeline() { "$KK" history -f "$cluster_file" --timeline | tee "$work/log/$1.timeline"; }

# How long the processors of this machine have worked: nothing that keeps all of them busy is quicker than that, divided by their number.
worked() { awk -v ticks="$(getconf CLK_TCK)" '/^cpu / { printf "%d\n", ($2 + $3 + $4 + $7 + $8) / ticks }' /proc/stat; }
share() { say "$1: $(($(worked) - $2)) s of work for $(nproc) processors"; }

prepare
next=$bundle kubernetes=$previous_minor_release
bundle=$work/kubekey-artifact-$kubernetes.tar.gz
bundle_of "$kubernetes" "$bundle"
create_arguments
fresh_lab
printf '  monitoring: {enabled: true}\n  logging: {enabled: true}\n' >>"$cluster_file"
sync
before=$(worked)
seconds_of create_cluster pace-create
created=$seconds
share create "$before"
timeline pace-create
healthy
sed -i "s/^    version: $kubernetes\$/    version: $kubernetes_release/" "$cluster_file"
sync
before=$(worked)
seconds_of kk pace-upgrade upgrade -f "$cluster_file" --known-hosts "$state/known_hosts" -a "$next" --yes
share upgrade "$before"
timeline pace-upgrade
healthy
[[ ${KK_KEEP:-} ]] || lab down >/dev/null
printf 'pace %s %s\n' "$created" "$seconds"
