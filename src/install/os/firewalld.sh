# Brings firewalld's runtime state in line with kk's zone and service files. kk_input prints "source RANGE" and "port PORT/PROTOCOL" lines.
# kk_interfaces: those on which the public ports are opened.
# shellcheck disable=SC2154
kk_wanted() { kk_input | sed -n "s/^$1 //p" | sort; }
kk_sorted() { tr ' ' '\n' | sed '/^$/d' | sort; }
kk_sources() { firewall-cmd --zone=00-kk --list-sources | kk_sorted; }
kk_has_ports() { [ "$(firewall-cmd --info-service=kk | sed -n 's/^ *ports://p' | kk_sorted)" = "$(kk_wanted port)" ]; }
kk_zones() {
  for kk_interface in $kk_interfaces; do
    if kk_zone=$(firewall-cmd --get-zone-of-interface="$kk_interface" 2>/dev/null); then echo "$kk_zone"; else firewall-cmd --get-default-zone; fi
  done | sort -u
}

kk_is_open() {
  [ "$(kk_sources)" = "$(kk_wanted source)" ] && kk_has_ports || return 1
  for kk_zone in $(kk_zones); do
    grep -qF '<service name="kk"/>' "/etc/firewalld/zones/$kk_zone.xml" && firewall-cmd --quiet --zone="$kk_zone" --query-service=kk || return 1
  done
}

# A reload drops rules that are not permanent, in some releases those of kube-proxy too. So a new or removed host does not cause one.
kk_open() {
  { firewall-cmd --quiet --zone=00-kk --list-sources && kk_has_ports; } >/dev/null 2>&1 || firewall-cmd --reload
  kk_have=$(kk_sources) kk_want=$(kk_wanted source)
  for kk_source in $(printf '%s\n' "$kk_want" | grep -vxF "$kk_have"); do firewall-cmd --zone=00-kk --add-source="$kk_source"; done
  for kk_source in $(printf '%s\n' "$kk_have" | grep -vxF "$kk_want"); do firewall-cmd --zone=00-kk --remove-source="$kk_source"; done
  for kk_zone in $(kk_zones); do
    firewall-cmd --permanent --zone="$kk_zone" --add-service=kk
    firewall-cmd --zone="$kk_zone" --add-service=kk
  done
}
