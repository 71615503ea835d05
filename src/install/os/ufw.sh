# kk_input prints the rules as `ufw show added` does. kk's rules have the comment "kk"; a rule that the site has already stays the site's.
kk_added() { ufw show added | sed -n 's/^ufw //p'; }
kk_own() { printf '%s\n' "$1" | sed -n "s/ comment 'kk'\$//p"; }
kk_missing() { kk_input | grep -vxF "$(printf '%s\n' "$1" | sed "s/ comment '.*//")" || :; }
kk_stale() { kk_own "$1" | grep -vxF "$(kk_input)" || :; }
# shellcheck disable=SC2086  # a rule is several words
kk_delete() {
  while read -r kk_rule; do
    case $kk_rule in route\ *) ufw route delete ${kk_rule#route } ;; *) ufw delete $kk_rule ;; esac
  done
}

kk_is_open() { kk_rules=$(kk_added) && [ -z "$(kk_missing "$kk_rules")$(kk_stale "$kk_rules")" ]; }
kk_open() {
  kk_rules=$(kk_added)
  # shellcheck disable=SC2086
  kk_missing "$kk_rules" | while read -r kk_rule; do ufw $kk_rule comment kk; done
  kk_stale "$kk_rules" | kk_delete
}
