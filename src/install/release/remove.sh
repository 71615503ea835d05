# A release of Helm that is to go. Set before: kk_name, kk_only (its namespace; nothing: wherever it is), kk_program (Helm), kk_kubeconfig,
# kk_folder (where Helm may keep files), kk_whose (`ours`: only one that kk installed).
# shellcheck disable=SC2154

kk_helm() { HOME=$kk_folder "$kk_program" --kubeconfig "$kk_kubeconfig" "$@"; }

# The namespace of each release of this name, whatever state it is in. Helm 4 has no --all: each state is named.
kk_where() {
  kk_releases=$(kk_helm list --all-namespaces --deployed --failed --pending --superseded --uninstalled --uninstalling \
    --filter "^$kk_name\$" --output json) || return 1
  printf '%s\n' "$kk_releases" | tr ',' '\n' | sed -n 's/.*"namespace":"\([^"]*\)".*/\1/p'
}

# Of a release that kk installed, one revision at least says so.
kk_is_ours() {
  [ "$kk_whose" = ours ] || return 0
  # Without an answer, the release is neither removed nor reported as gone.
  kk_history=$(kk_of_release history "$kk_name" --namespace "$1" --output json) || exit 1
  printf '%s\n' "$kk_history" | grep -q '"description":"kk '
}

kk_each() {
  kk_found=$(kk_where) || return 1
  [ -z "$kk_only" ] || kk_found=$(printf '%s\n' "$kk_found" | grep -Fx -- "$kk_only") || return 0
  for kk_namespace in $kk_found; do
    ! kk_is_ours "$kk_namespace" || "$@" "$kk_namespace" || return 1
  done
}

# Where kk has put no Helm, it has installed nothing.
kk_is_gone() {
  if [ -x "$kk_program" ]; then kk_each false; else [ "$kk_whose" = ours ]; fi
}
kk_remove_from() { kk_uninstall "$1" "$kk_name"; }
kk_remove() { kk_each kk_remove_from; }
