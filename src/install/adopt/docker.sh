# The containers of an adopted node outlive its Docker. Set before: kk_settings, the daemon.json of that Docker.
# shellcheck disable=SC2154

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
