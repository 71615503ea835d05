# Services of kk go through no proxy that the host sets for all services. What a unit itself sets counts, and so do files of the site
# beside this one, which are read later.
#
# Set before: kk_units, names of services; kk_stale, the mark that the kubelet has to start again.
# shellcheck disable=SC2154
kk_folder=${kk_folder-/etc/systemd/system}
kk_file=00-kk-no-proxy.conf
kk_text='# Written by kk: this service talks to hosts of the site alone.
[Service]
Environment=HTTP_PROXY= HTTPS_PROXY= ALL_PROXY= http_proxy= https_proxy= all_proxy='

kk_without_proxies() {
  for kk_unit in $kk_units; do
    [ "$(cat "$kk_folder/$kk_unit.d/$kk_file" 2>/dev/null)" = "$kk_text" ] || return 1
  done
}
kk_remove_proxies() {
  # Services that run have the proxies still. The steps of their own start them again where the mark of the last start is another one.
  if systemctl show-environment 2>/dev/null | grep -qiE '^(https?|all)_proxy=.'; then
    [ -d /run/kk ] || mkdir -m 0700 /run/kk
    : >"$kk_stale"
    for kk_unit in $kk_units; do
      [ ! -e "/var/lib/kk/units/$kk_unit" ] || echo 'started with a proxy' >"/var/lib/kk/units/$kk_unit"
    done
  fi
  for kk_unit in $kk_units; do
    mkdir -p "$kk_folder/$kk_unit.d"
    printf '%s\n' "$kk_text" >"$kk_folder/$kk_unit.d/$kk_file"
    if [ -e /sys/fs/selinux/enforce ] && command -v restorecon >/dev/null; then restorecon -- "$kk_folder/$kk_unit.d" "$kk_folder/$kk_unit.d/$kk_file"; fi
  done
  systemctl daemon-reload
}
# Of services that are gone nothing is left.
kk_forgotten() {
  for kk_path in "$kk_folder"/*.d/"$kk_file"; do
    [ -e "$kk_path" ] || continue
    kk_parent=${kk_path%/*}
    [ -e "${kk_parent%.d}" ] || return 1
  done
}
kk_forget() {
  for kk_path in "$kk_folder"/*.d/"$kk_file"; do
    kk_parent=${kk_path%/*}
    [ ! -e "$kk_path" ] || [ -e "${kk_parent%.d}" ] || { rm -f "$kk_path"; rmdir "$kk_parent" 2>/dev/null || :; }
  done
}
