# Packages of the operating system, from a folder alone. Set before: kk_packages (names with spaces between), kk_repository (a folder).
# shellcheck disable=SC2154

kk_missing_packages() {
  for kk_package in $kk_packages; do
    if command -v dpkg-query >/dev/null; then
      [ "$(dpkg-query -W -f '${db:Status-Status}' "$kk_package" 2>/dev/null)" = installed ] || echo "$kk_package"
    else
      rpm -q --whatprovides "$kk_package" >/dev/null 2>&1 || echo "$kk_package"
    fi
  done
}

# Sources, lists and caches of the host's own are neither read nor written.
kk_apt() {
  DEBIAN_FRONTEND=noninteractive apt-get -q -y \
    -o Dir::Etc::SourceList="$kk_repository/kk.list" -o Dir::Etc::SourceParts=/dev/null \
    -o Dir::State::Lists="$kk_repository/kk.lists" -o Dir::Cache="$kk_repository/kk.cache" \
    -o APT::Sandbox::User=root -o DPkg::Lock::Timeout=300 \
    -o Dpkg::Options::=--force-confdef -o Dpkg::Options::=--force-confold "$@"
}

# A run that was cut off may have left packages half installed. dpkg does not wait for another one, such as that of unattended upgrades
# after the first start of a host.
kk_configure() {
  kk_tries=60
  until kk_said=$(DEBIAN_FRONTEND=noninteractive dpkg --force-confdef --force-confold --configure -a 2>&1); do
    case $kk_said in
      *'locked by another process'*) kk_tries=$((kk_tries - 1)) ;;
      *) kk_tries=0 ;;
    esac
    [ "$kk_tries" -gt 0 ] || { printf '%s\n' "$kk_said" >&2; return 1; }
    sleep 5
  done
}

kk_install_packages() {
  mkdir -p "$kk_repository/kk.lists/partial" "$kk_repository/kk.cache/archives/partial"
  if command -v apt-get >/dev/null; then
    # kk has compared every byte with the bundle's inventory, so no signature is asked for.
    printf 'deb [trusted=yes] file:%s ./\n' "$kk_repository" >"$kk_repository/kk.list"
    kk_configure
    kk_apt update
    # A word for each package.
    # shellcheck disable=SC2086
    kk_apt install --no-install-recommends $kk_packages
  else
    printf '[kk]\nname=kk\nbaseurl=file://%s\nenabled=1\ngpgcheck=0\nrepo_gpgcheck=0\n' "$kk_repository" >"$kk_repository/kk.repo"
    if command -v dnf >/dev/null; then kk_tool=dnf; else kk_tool=yum; fi
    # shellcheck disable=SC2086
    $kk_tool -y --setopt=reposdir="$kk_repository" --setopt=cachedir="$kk_repository/kk.cache" install $kk_packages
  fi
}

# With the record that kk keeps of an archive: a host on which nothing else was done is still nobody's.
kk_packages_are_gone() { [ ! -e "$kk_repository" ] && [ ! -e /var/lib/kk/archives/packages ]; }
kk_remove_packages() {
  rm -rf --one-file-system -- "$kk_repository"
  rm -f /var/lib/kk/archives/packages /var/lib/kk/archives/packages.names
  rmdir /var/lib/kk/archives 2>/dev/null || :
}
