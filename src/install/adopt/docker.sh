# The Docker of a node that was adopted leaves its containers to kk's. Set before: kk_mark, the file that tells of such a node, and
# kk_settings, the daemon.json of that Docker.
# shellcheck disable=SC2154
kk_kept=/etc/kubernetes/kk/adopted

kk_restores() { [ "$(docker info --format '{{.LiveRestoreEnabled}}' 2>/dev/null)" = true ]; }

# Prints its settings, with live-restore.
kk_restoring() {
  case $(tr -d ' \t\r\n' 2>/dev/null <"$kk_settings" || :) in
    '' | '{}') echo '{"live-restore": true}' ;;
    *'"live-restore":'*) sed -E 's/("live-restore"[[:space:]]*:[[:space:]]*)false/\1true/' "$kk_settings" ;;
    *) awk '!added { added = sub(/[{]/, "{\"live-restore\": true,") } 1' "$kk_settings" ;;
  esac
}

# Docker takes this setting without a restart, which would end its containers.
kk_restore() {
  mkdir -p "${kk_settings%/*}"
  # They may have the password of a proxy.
  (umask 077 && kk_restoring >"$kk_settings.kk")
  mv -fT "$kk_settings.kk" "$kk_settings"
  systemctl kill --signal HUP --kill-who main docker.service
  for _ in $(seq 30); do
    ! kk_restores || return 0
    sleep 1
  done
  echo "Docker does not take live-restore from $kk_settings: set it in the file that Docker reads, and reload Docker" >&2
  return 1
}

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
