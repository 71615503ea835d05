# Follows ufw.sh. kk_mark goes last, so that an interrupted removal is repeated.
# shellcheck disable=SC2154
kk_are_removed() { [ ! -e "$kk_mark" ]; }
kk_remove() {
  if command -v ufw >/dev/null; then kk_own "$(kk_added)" | kk_delete; fi
  # In the files, because firewalld may be stopped.
  grep -lF '<service name="kk"/>' /etc/firewalld/zones/*.xml 2>/dev/null | xargs -r sed -i '\|<service name="kk"/>|d'
  rm -f "$kk_zone_file" "$kk_service_file"
  if systemctl is-active --quiet firewalld; then firewall-cmd --reload; fi
  rm -f "$kk_mark"
}
