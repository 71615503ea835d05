# Swap, now and at later boots. systemd makes units of /etc/fstab, of partitions and of compressed memory; there are units of their own, too.
# By a pattern: with --type, systemd works out the state of every unit file of the host first.
kk_units() { systemctl list-unit-files --no-legend --no-pager '*.swap' 2>/dev/null | awk '$2 != "masked" && $2 != "disabled" { print $1 }'; }
kk_is_off() {
  [ "$(wc -l </proc/swaps)" -le 1 ] || return 1
  [ -z "$(kk_units)" ] || [ "$(systemctl is-enabled swap.target 2>/dev/null)" = masked ]
}
kk_turn_off() {
  # The file first: what is cut off in between is seen as swap that is in use still.
  if grep -qE '^[^#].*[[:space:]]swap[[:space:]]' /etc/fstab 2>/dev/null; then
    sed -i.kk-backup -E '/^[^#].*[[:space:]]swap[[:space:]]/ s/^/#/' /etc/fstab
    systemctl daemon-reload
  fi
  kk_found=$(kk_units)
  if [ -n "$kk_found" ]; then
    # A unit whose own file lies in /etc cannot be masked.
    for kk_unit in $kk_found; do
      systemctl mask "$kk_unit" 2>/dev/null || systemctl disable "$kk_unit" 2>/dev/null || :
    done
    systemctl mask swap.target
  fi
  swapoff -a
}
