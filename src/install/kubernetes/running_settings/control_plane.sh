# The static pods of a control plane, as kubeadm makes them of the cluster's settings (kk_input prints its configuration).
#
# $kk_kubectl: kubectl as the administrator, through the API server of this host.
# $kk_patience: how many seconds new pods may take until they run well.
#
# What ran before is kept beside the manifests until the new pods run well, so a run that was cut off is either finished by
# the next one or taken back.
# shellcheck disable=SC2154,SC2174  # /run is there
kk_manifests=/etc/kubernetes/manifests
kk_before=/etc/kubernetes/kk/manifests-before
kk_pods='kube-apiserver kube-controller-manager kube-scheduler'

# Makes the manifests in a folder of their own, $kk_made.
kk_make() {
  mkdir -p -m 0700 /run/kk
  kk_made=$(mktemp -d /run/kk/manifests.XXXXXX)
  trap 'rm -rf "$kk_made"' EXIT
  kk_input | KUBEADM_INIT_DRYRUN_DIR=$kk_made kubeadm init phase control-plane all --config /dev/stdin --dry-run >/dev/null
}

# The command of a manifest, a word a line. kubectl reads the YAML, and asks nobody for it.
kk_command() {
  kubectl patch --local -f "$1" -p '{}' -o 'jsonpath={range .spec.containers[0].command[*]}{@}{"\n"}{end}'
}

# The process of each pod was started with the command of its manifest, and the API server is ready. Prints the processes.
# 75 is a check's status for no answer.
kk_run() {
  for kk_pod in $kk_pods; do
    kk_pid=$(pgrep -n -f "^$kk_pod( |$)") || return 1
    [ "$(kk_command "$kk_manifests/$kk_pod.yaml")" = "$(tr '\0' '\n' <"/proc/$kk_pid/cmdline")" ] || return 1
    echo "$kk_pid"
  done
  $kk_kubectl get --raw /readyz >/dev/null 2>&1 || return 75
}

# The same processes are seen for ten seconds: one that ends over a setting does so within the first ones.
kk_run_well() {
  kk_until=$(($(date +%s) + kk_patience)) kk_seen='' kk_since=0
  while [ "$(date +%s)" -lt "$kk_until" ]; do
    if kk_now=$(kk_run); then
      [ "$kk_now" = "$kk_seen" ] || { kk_seen=$kk_now kk_since=$(date +%s); }
      [ $(($(date +%s) - kk_since)) -lt 10 ] || return 0
    else
      kk_seen=''
    fi
    sleep 1
  done
  return 1
}

# kk_place FOLDER: brings its manifests to where the kubelet reads them, each whole, and only those that differ.
kk_place() {
  for kk_pod in $kk_pods; do
    ! cmp -s "$1/$kk_pod.yaml" "$kk_manifests/$kk_pod.yaml" || continue
    cp "$1/$kk_pod.yaml" "/etc/kubernetes/kk/$kk_pod.yaml"
    sync -- "/etc/kubernetes/kk/$kk_pod.yaml" 2>/dev/null || sync
    mv -f "/etc/kubernetes/kk/$kk_pod.yaml" "$kk_manifests/$kk_pod.yaml"
  done
}

kk_check() {
  [ ! -e "$kk_before" ] || return 1
  kk_make || return 75
  for kk_pod in $kk_pods; do cmp -s "$kk_made/$kk_pod.yaml" "$kk_manifests/$kk_pod.yaml" || return 1; done
  kk_run >/dev/null
}

# The last words of the pods that do not run well.
kk_complain() {
  for kk_pod in $kk_pods; do
    kk_container=$(crictl ps -a --name "$kk_pod" --state exited -q 2>/dev/null | head -n 1)
    [ -z "$kk_container" ] || pgrep -f "^$kk_pod( |$)" >/dev/null ||
      crictl logs --tail 3 "$kk_container" 2>&1 | cut -c 1-300 | sed "s/^/$kk_pod: /"
  done
}

kk_apply() {
  umask 077
  kk_make
  if [ ! -e "$kk_before" ]; then
    rm -rf "$kk_before.new"
    mkdir -p "$kk_before.new"
    for kk_pod in $kk_pods; do cp "$kk_manifests/$kk_pod.yaml" "$kk_before.new/"; done
    sync
    mv -T "$kk_before.new" "$kk_before"
  fi
  kk_place "$kk_made"
  if ! kk_run_well; then
    kk_why=$(kk_complain)
    kk_place "$kk_before"
    kk_run_well && kk_again='the former ones run again' || kk_again='the former ones were put back, and do not run well either'
    rm -rf "$kk_before"
    printf '%s\nthe control plane was not healthy with these settings within %s s; %s\n' "$kk_why" "$kk_patience" "$kk_again" >&2
    return 1
  fi
  rm -rf "$kk_before"
}
