# The chart of a release with its values, in a folder that goes at the end. Set before: kk_name, kk_namespace, kk_program (Helm),
# kk_kubeconfig, kk_chart and kk_values (base64; of values several, with spaces between), kk_flags. "$@" are the flags for Helm from here on.
# shellcheck disable=SC2154
set -u
kk_folder=$(mktemp -d) || exit 1
trap 'rm -rf -- "$kk_folder"' EXIT
kk_helm() { HOME=$kk_folder "$kk_program" --kubeconfig "$kk_kubeconfig" --namespace "$kk_namespace" "$@"; }
printf %s "$kk_chart" | base64 -d >"$kk_folder/chart.tgz" || exit 1
set --
for kk_one in $kk_values; do
  printf %s "$kk_one" | base64 -d >"$kk_folder/values-$#.yaml" || exit 1
  set -- "$@" "--values=$kk_folder/values-$#.yaml"
done
[ -z "$kk_flags" ] || set -- "$@" "$kk_flags"
