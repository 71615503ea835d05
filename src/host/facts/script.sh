# What a host is: one `key=value` a line. Changes nothing, asks for nothing, and answers what it can.
LC_ALL=C
export LC_ALL
# What a run that was cut off has left at work may change all that follows.
[ -e /run/kk/lock ] && command -v flock >/dev/null && ! flock -n -s /run/kk/lock true 2>/dev/null && echo busy=yes
kk_first() { [ -r "$1" ] && head -n 1 "$1" | tr -d '\0' | head -c 400; echo; }
printf 'time.start=%s\n' "$(date +%s.%N)"
printf 'system=%s\n' "$(uname -s)"
printf 'arch=%s\n' "$(uname -m)"
printf 'kernel=%s\n' "$(uname -r)"
printf 'hostname=%s\n' "$(kk_first /proc/sys/kernel/hostname)"
# As sudo asks: `getent hosts` would ask DNS for an IPv6 address beside the one in /etc/hosts. Without getent the question stays open.
if command -v getent >/dev/null; then
  timeout 3 getent ahosts "$(kk_first /proc/sys/kernel/hostname)" >/dev/null 2>&1 && echo resolves=yes || echo resolves=no
fi
printf 'machine-id=%s\n' "$(kk_first /etc/machine-id)"
printf 'product-uuid=%s\n' "$(kk_first /sys/class/dmi/id/product_uuid)"
{ cat /etc/os-release 2>/dev/null || cat /usr/lib/os-release 2>/dev/null; } | grep -E '^(ID|VERSION_ID|PRETTY_NAME)=' | head -n 3 | sed 's/^/os./'
printf 'cpus=%s\n' "$(nproc 2>/dev/null || grep -c '^processor' /proc/cpuinfo)"
sed -nE '/^flags/ { s/^[^:]*://p; q; }' /proc/cpuinfo | grep -owE 'fpu|cx16|lahf_lm|popcnt|sse4_1|sse4_2|ssse3' | sed 's/^/cpu-flag=/'
printf 'glibc=%s\n' "$(getconf GNU_LIBC_VERSION 2>/dev/null)"
sed -nE 's/^(MemTotal|MemAvailable): *([0-9]+) kB.*/memory.\1=\2/p' /proc/meminfo
sed 1d /proc/swaps 2>/dev/null | head -n 16 | awk '{ print "swap=" $3 " " $1 }'

# Of a file system that hangs (NFS), only local ones are left.
{ timeout 10 df -Pka 2>/dev/null || timeout 10 df -Pkl 2>/dev/null; } | sed 1d | awk '$2 > 0 && $6 ~ /^\// { kk = "disk=" $2 " " $4 " "; for (i = 1; i < 6; i++) sub(/^ *[^ ]+ +/, ""); print kk $0 }' | head -n 2000
for kk_folder in /var/lib/kk /var/lib/containerd /var/lib/kubelet /var/lib/etcd /var/lib/registry /mnt/registry /usr/local/bin /opt/cni/bin /var/log; do
  kk_real=$(readlink -f "$kk_folder" 2>/dev/null)
  [ -z "$kk_real" ] || [ "$kk_real" = "$kk_folder" ] || echo "link=$kk_folder $kk_real"
done

if command -v ss >/dev/null; then
  ss -Hltnp 2>/dev/null | head -n 2000 | sed 's/^/listen=/'
else
  for kk_table in /proc/net/tcp /proc/net/tcp6; do
    [ -r $kk_table ] && awk '$4 == "0A" { print "listen-hex=" $2 }' $kk_table
  done | head -n 2000
fi
ip -o addr show 2>/dev/null | awk '$3 == "inet" || $3 == "inet6" { print "address=" $2 " " $4 }' | head -n 2000
ip -4 route show default 2>/dev/null | head -n 1 | sed 's/^/route=/'
ip -6 route show default 2>/dev/null | grep -v '^unreachable' | head -n 1 | sed 's/^/route-ipv6=/'
kk_nameservers() { grep -E '^nameserver[[:space:]]' "$1" 2>/dev/null | head -n 8 | awk -v key="$2" '{ print key "=" $2 }'; }
kk_nameservers /etc/resolv.conf nameserver
kk_nameservers /run/systemd/resolve/resolv.conf resolved-nameserver

case $(stat -fc %T /sys/fs/cgroup 2>/dev/null) in
  cgroup2fs) echo cgroup=2; sed 's/^/controllers=/' /sys/fs/cgroup/cgroup.controllers ;;
  *) echo cgroup=1; awk '!/^#/ && $4 == 1 { print "controllers=" $1 }' /proc/cgroups ;;
esac

# Features of the kernel by a test of the feature; a module file proves nothing, and its absence neither.
kk_loadable() { modprobe --dry-run --quiet "$1" 2>/dev/null && echo "feature=$2 loadable" || echo "feature=$2 missing"; }
if grep -qw overlay /proc/filesystems; then echo feature=overlay present; else kk_loadable overlay overlay; fi
if [ -e /proc/sys/net/bridge/bridge-nf-call-iptables ]; then echo feature=bridge-netfilter present; else kk_loadable br_netfilter bridge-netfilter; fi
if [ -e /proc/sys/net/netfilter/nf_conntrack_max ]; then echo feature=conntrack present; else kk_loadable nf_conntrack conntrack; fi
if unshare --net ip link add kk-probe type vxlan id 1 dstport 4789 2>/dev/null; then echo feature=vxlan present; else kk_loadable vxlan vxlan; fi
if unshare --net ip link add kk-probe type ipip local 127.0.0.1 remote 127.0.0.1 2>/dev/null; then echo feature=ipip present; else kk_loadable ipip ipip; fi
if unshare --net iptables -w 5 -t nat -N KK-PROBE 2>/dev/null; then echo feature=iptables-nat present
elif modprobe --dry-run --quiet --all nft_compat nft_chain_nat 2>/dev/null; then echo feature=iptables-nat loadable
else kk_loadable iptable_nat iptables-nat; fi
# Containers bring their own nft; without one on the host, iptables in its name proves as much.
if unshare --net nft add table ip kk-probe 2>/dev/null; then echo feature=nftables present
elif iptables -V 2>/dev/null | grep -q nf_tables && unshare --net iptables -w 5 -t nat -N KK-PROBE 2>/dev/null; then echo feature=nftables present
else kk_loadable nf_tables nftables; fi
if [ -e /proc/net/ip_vs ]; then echo feature=ipvs present; else kk_loadable ip_vs ipvs; fi
# A dry run of modprobe succeeds for a module that these lines forbid.
grep -HE '^[[:space:]]*(blacklist|install)[[:space:]]' /etc/modprobe.d/*.conf /run/modprobe.d/*.conf /lib/modprobe.d/*.conf 2>/dev/null |
  head -n 2000 | sed 's/^/modprobe=/'
grep -HnE '^[[:space:]]*-?[a-z][^=]*=' /usr/lib/sysctl.d/*.conf /run/sysctl.d/*.conf /etc/sysctl.d/*.conf /etc/sysctl.conf 2>/dev/null |
  grep -vE '^/etc/sysctl.d/(99|zz)-kk.conf:' | head -n 2000 | sed 's/^/sysctl=/'
printf 'ip-forward=%s\n' "$(kk_first /proc/sys/net/ipv4/ip_forward)"

for kk_command in awk cat chmod chown chronyd conntrack cp cut df ebtables ethtool find flock getconf grep gzip hostname ip \
  iptables ipset keepalived kmod ln losetup mktemp modprobe mount mountpoint mv nft nsenter pgrep pkill ps readlink restorecon rm \
  sed sha256sum socat sort ss stat swapoff sysctl systemctl tail tar tc tee timeout touch tr umount wc xargs; do
  command -v "$kk_command" >/dev/null 2>&1 && printf 'command=%s\n' "$kk_command"
done

if [ -d /run/systemd/system ]; then
  printf 'systemd=%s\n' "$(timeout 5 systemctl is-system-running 2>/dev/null)"
  timeout 10 systemctl show --property Id --property LoadState --property ActiveState --property FragmentPath \
    containerd.service docker.service crio.service cri-docker.service etcd.service kubelet.service registry.service \
    docker-registry.service haproxy.service k3s.service k3s-agent.service rke2-server.service rke2-agent.service \
    k0scontroller.service k0sworker.service snap.microk8s.daemon-kubelite.service firewalld.service ufw.service \
    nftables.service fapolicyd.service systemd-resolved.service 2>/dev/null | sed 's/^/unit=/'
fi
grep -qiE '^ENABLED=yes' /etc/ufw/ufw.conf 2>/dev/null && echo ufw=enabled
nft list chains 2>/dev/null | grep -qE 'hook (input|forward) .*policy drop' && echo nftables-drops=yes
[ -e /var/lib/kk/firewall ] && echo firewall-managed=yes
grep -h --exclude=00-kk.xml '^  <source address=' /etc/firewalld/zones/*.xml 2>/dev/null | cut -d'"' -f2 | head -n 2000 | sed 's/^/firewall-source=/'
grep -qE '^SELINUX=enforcing' /etc/selinux/config 2>/dev/null && echo selinux-at-boot=enforcing
command -v getenforce >/dev/null && printf 'selinux=%s\n' "$(getenforce 2>/dev/null)"

# Where only the operating system was prepared, nothing that is there is kk's yet.
# These names are kk's own, and systemd's.
# shellcheck disable=SC2010
{ ls -A /var/lib/kk | grep -vxE 'blocks|firewall|hostname-before|site|units'; ls -A /var/lib/kk/units | grep -vxF kk-service-route.service; } 2>/dev/null | grep -q . && echo kk=yes
# shellcheck disable=SC2012
ls /var/lib/kk/units 2>/dev/null | head -n 100 | sed 's/^/kk-unit=/'
[ -s /var/lib/kk/clearing ] && printf 'clearing=%s\n' "$(head -c 20 /var/lib/kk/clearing)"
[ -s /var/lib/kk/kubernetes/joined ] && echo joined=yes
[ -s /var/lib/kk/kubernetes/joined ] && /usr/local/bin/kubelet --version 2>/dev/null | sed -n 's/^Kubernetes /kubelet=/p'
if [ -s /var/lib/kk/kubernetes/joined ]; then
  # What the kubelet runs with, to be held against the cluster file.
  printf 'kubelet-config=%s\n' "$(head -c 65536 /var/lib/kubelet/config.yaml 2>/dev/null | base64 | tr -d '\n')"
  printf 'kubelet-flags=%s\n' "$(head -c 65536 /var/lib/kubelet/kubeadm-flags.env 2>/dev/null | base64 | tr -d '\n')"
  [ -e /var/lib/kk/kubernetes/kubelet-before ] && echo kubelet-unsettled=yes
  [ -e /sys/class/net/kube-ipvs0 ] && echo ipvs-left=yes
fi
[ -s /etc/kubernetes/kubelet.conf ] && echo kubelet-conf=yes
[ -s /etc/kubernetes/admin.conf ] && echo admin-conf=yes
[ -d /var/lib/etcd/member ] && echo etcd-data=yes
[ -s /var/lib/kk/etcd/member ] && echo etcd-member=yes
if [ -s /var/lib/kk/etcd/member ] || [ -e /var/lib/kk/units/etcd.service ]; then
  # What runs may be older than what lies there: a run may have been cut off between the two.
  kk_pid=$(systemctl show -p MainPID --value etcd.service 2>/dev/null)
  for kk_etcd in "/proc/${kk_pid:-0}/exe" /usr/local/bin/etcd; do
    [ -x "$kk_etcd" ] || continue
    kk_version=$("$kk_etcd" --version 2>/dev/null | sed -n 's/^etcd Version: //p')
    [ -z "$kk_version" ] || { printf 'etcd-version=%s\n' "$kk_version"; break; }
  done
fi
# Settings that programs have had since they began, by the field of the cluster file that they come from.
kk_setting() { [ -s "$2" ] && sed -nE "s|$3|made-with=$1 \\1|p" "$2" | head -n 1; }
if [ -s /var/lib/kk/etcd/member ]; then
  kk_setting spec.etcd.dataDir /etc/etcd/etcd.yaml '^data-dir: (.*)'
  kk_setting spec.etcd.port /etc/etcd/etcd.yaml '^advertise-client-urls: .*:([0-9]+)"?$'
  kk_setting spec.etcd.peerPort /etc/etcd/etcd.yaml '^initial-advertise-peer-urls: .*:([0-9]+)"?$'
fi
if [ -s /var/lib/kk/kubernetes/joined ]; then
  kk_setting spec.registry.containerdDataDir /etc/containerd/config.toml '^root = (.*)'
  kk_runtime=containerd
  [ -e /var/lib/kk/units/cri-docker.service ] && kk_runtime=docker
  [ -e /etc/cri-docker/adopted ] && kk_runtime=docker && echo docker-adopted=yes
  printf 'made-with=spec.kubernetes.containerManager %s\n' "$kk_runtime"
  kk_setting spec.registry.dockerDataDir /etc/cri-docker/daemon.json '^ *"data-root": (.*),'
fi
[ -e /var/lib/kk/units/registry.service ] && kk_setting spec.registry.registryDataDir /etc/registry/config.yml '^ *rootdirectory: (.*)'
[ -e /var/lib/kk/units/registry.service ] && echo 'made-with=spec.registry.type registry'
if [ -e /var/lib/kk/units/harbor.service ]; then
  echo 'made-with=spec.registry.type harbor'
  kk_setting spec.registry.registryDataDir /opt/harbor/harbor.yml '^data_volume: (.*)'
  kk_setting spec.registry.dockerDataDir /usr/local/lib/kk/docker/daemon.json '^ *"data-root": (.*),'
fi
# Names are read line by line, and odd ones do no harm.
# shellcheck disable=SC2012
ls /etc/cni/net.d 2>/dev/null | head -n 20 | sed 's/^/cni=/'
[ -s /etc/kubernetes/kubelet.conf ] && sed -nE 's/^ *server: *(.*)/cluster=\1/p' /etc/kubernetes/kubelet.conf | head -n 1

# Whose it is: as kk has written it down, and by the authorities that are trusted there, each by the digest of its bytes.
[ -s /var/lib/kk/site ] && sed -nE 's/^(cluster|site) (.*)/belongs.\1=\2/p' /var/lib/kk/site | head -n 2
for kk_file in /etc/kubernetes/pki/ca.crt /etc/kubernetes/pki/etcd/ca.crt /etc/ssl/etcd/ssl/ca.pem; do
  [ -s "$kk_file" ] || continue
  tr -d '\r' <"$kk_file" | awk '/^-----BEGIN CERT/ { text = ""; next } /^-----END CERT/ { print text; next } { text = text $0 }' |
    head -n 8 | while read -r kk_text; do
      printf 'authority=%s\n' "$(printf %s "$kk_text" | base64 -d 2>/dev/null | sha256sum | cut -d' ' -f1)"
    done
done
printf 'time.end=%s\n' "$(date +%s.%N)"
exit 0
