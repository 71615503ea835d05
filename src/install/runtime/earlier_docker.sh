# Ends the Docker that a node had when it was adopted. Set before: kk_mark, the file that tells of such a node.
# shellcheck disable=SC2154
kk_kept=/etc/kubernetes/kk/adopted

kk_is_off() {
  ! systemctl is-active --quiet "$1" && [ "$(systemctl show --property LoadState --value "$1")" != loaded ]
}
kk_has_ended() {
  [ ! -e "$kk_mark" ] || { kk_is_off docker.service && kk_is_off docker.socket && kk_is_off cri-docker.socket; }
}

# The service of the adapter has the name of kk's, which replaces it.
kk_end() {
  mkdir -p "$kk_kept"
  chmod 0700 "$kk_kept"
  for kk_unit in cri-docker.socket docker.socket docker.service; do
    ! kk_is_off "$kk_unit" || continue
    systemctl stop "$kk_unit"
    systemctl disable --quiet "$kk_unit" 2>/dev/null || :
    if [ -f "/etc/systemd/system/$kk_unit" ]; then mv -fT "/etc/systemd/system/$kk_unit" "$kk_kept/$kk_unit"; fi
    systemctl daemon-reload
    # That of a package would start again when the package is upgraded.
    kk_is_off "$kk_unit" || systemctl mask --quiet "$kk_unit"
  done
}
