#!/bin/sh
# Runs scripts that are meant for hosts, in a root of their own: make.sh FOLDER SHELL NAMESPACES
#
# It begins in new namespaces (mounts, processes, network, names, IPC), whose numbers must not be NAMESPACES, those of the
# machine. The root has the machine's /usr, read-only; all else is made here and is gone when this ends. Commands that act
# on a machine are stubs that do nothing, and come first on the search path that scripts set for themselves.
#
# FOLDER/in: setup.sh and the scripts, in the order of their names. FOLDER/out: what was seen.
set -eu
folder=$1 shell=$2 outside=$3
namespaces() { for each in mnt pid net uts ipc; do readlink "/proc/$1/ns/$each"; done; }
for each in $outside; do
  if namespaces self | grep -qxF "$each"; then echo "this is still the machine itself: $each" >&2; exit 3; fi
done

root=$folder/root
mount --make-rprivate /
mount -t tmpfs -o mode=0755,size=512m tmpfs "$root"
cd "$root"
mkdir -p dev etc home/ann out proc root run srv sys tmp usr var/lib/others var/tmp mnt opt boot data media
chmod 1777 tmp var/tmp
mount --bind /usr usr
mount -o remount,bind,ro usr
for each in bin sbin lib lib32 lib64 libx32; do
  if [ -L "/$each" ]; then cp -P "/$each" "$each"
  elif [ -d "/$each" ]; then mkdir "$each" && mount --bind "/$each" "$each" && mount -o remount,bind,ro "$each"; fi
done
for each in usr/local/bin usr/local/sbin; do mount -t tmpfs -o mode=0755 tmpfs "$each"; done
cp -a /etc/alternatives etc/
cp /etc/passwd /etc/group /etc/ld.so.cache etc/
printf '127.0.0.1 localhost\n' >etc/hosts
printf 'host\n' >etc/hostname
: >etc/fstab
for each in null zero full random urandom; do : >"dev/$each"; mount --bind "/dev/$each" "dev/$each"; done
ln -s /proc/self/fd dev/fd
mount -t proc -o ro proc proc

# What nobody may touch: files of others, in the folders that a command gone wrong would find.
for each in . etc home/ann root srv opt mnt boot data media var/lib/others var/tmp tmp; do
  echo "of others" >"$each/kept"
  mkdir -p "$each/others and more"
  echo "of others" >"$each/others and more/kept"
done

cat >usr/local/sbin/canary <<'STUB'
#!/bin/sh
echo "$KK_SCRIPT: canary $*" >>/out/ran
STUB
cat >usr/local/sbin/stub <<'STUB'
#!/bin/sh
case "${0##*/} $*" in
  # What waits for long waits to end something else.
  "sleep "[0-9][0-9]*) exec /usr/bin/sleep "$1" ;;
  # Sleeping takes no time here, so a loop with a deadline would spin until then. Each look at the clock moves it on instead.
  "date +%s") read -r now </out/clock; now=$((now + 25)); echo "$now" >/out/clock; echo "$now" ;;
  "date "*) exec /usr/bin/date "$@" ;;
  "systemctl show "*--value*) echo inactive ;;
  "systemctl show "*) printf 'LoadState=loaded\nActiveState=active\nUnitFileState=enabled\n' ;;
esac
STUB
chmod 0755 usr/local/sbin/canary usr/local/sbin/stub
date +%s >out/clock
for each in date systemctl systemd-run journalctl timedatectl hostnamectl hostname sysctl modprobe lsmod dmesg swapoff swapon mount \
  umount reboot shutdown poweroff halt init telinit pkill killall sync sleep ip ss iptables iptables-save iptables-restore \
  ip6tables ip6tables-save ip6tables-restore nft firewall-cmd ufw setenforce restorecon mkfs wipefs crictl ctr containerd \
  kubectl kubeadm kubelet etcd etcdctl etcdutl registry helm; do
  ln -s stub "usr/local/sbin/$each"
done
ln -s "/usr/bin/$shell" usr/local/sbin/sh

# What was seen is kept where no script reaches it. A folder that a script makes may be called like a file of others.
say() { cat >>"$folder/out/$1"; }
kept() {
  find . \( -path ./usr -o -path ./proc -o -path ./dev -o -path ./out \) -prune -o \
    \( -name kept ! -type d -o -name 'others*' \) -printf '%p %y %m %U %T@ %s\n' | sort
}
search=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
env -i PATH="$search" KK_SCRIPT=setup chroot "$root" /usr/bin/sh -es <"$folder/in/setup.sh" >&2
kept | say before
# One shell runs many of them, each in a subshell: to start a root and a shell for each takes longer than the scripts do. What it
# writes to 7 is out of their reach. A script without end is the last that was named.
mkdir in
mount --bind "$folder/in" in
mount -o remount,bind,ro in
cat >"$folder/each.sh" <<'EACH'
for kk_each in "$@"; do
  echo "$kk_each" >&7
  [ -z "$KK_LOGS" ] || echo "== $kk_each"
  (
    exec 7>&-
    KK_SCRIPT=$kk_each
    export KK_SCRIPT
    unset kk_each kk_status
    . "/in/$KK_SCRIPT"
  ) </dev/null
  kk_status=$?
  [ "$kk_status" -lt 124 ] || echo "$kk_each: $kk_status" >&7
done
EACH
cd "$folder/in"
set -- [0-9]*.sh
cd "$root"
while [ $# -gt 0 ]; do
  some='' count=0
  while [ $# -gt 0 ] && [ $count -lt 100 ]; do some="$some $1" count=$((count + 1)); shift; done
  status=0
  # shellcheck disable=SC2086  # names without spaces
  timeout -k 1 600 env -i PATH="$search" KK_LOGS="${KK_LOGS-}" chroot "$root" "/usr/bin/$shell" -s $some \
    <"$folder/each.sh" 7>"$folder/begun" >"$folder/log" 2>&1 || status=$?
  grep : "$folder/begun" | say long || :
  if [ "$(grep -vc : "$folder/begun")" -lt "$count" ] || [ "$status" -ge 124 ]; then
    echo "$(tail -n 1 "$folder/begun"): $status" | say long
  fi
  [ -z "${KK_LOGS-}" ] || say logs <"$folder/log"
done
kept | say after
if [ -e out/ran ]; then say ran <out/ran; fi
echo | say ended
