# shellcheck shell=bash
# What is on a host: for telling whether it was changed, and whether it is bare.

# Hosts as earlier installers were made for: they knew no sealed network, no proxy in the environment, and none of what servers do at boot.
make_kind() {
    on "$1" sh -c 'rm -f /etc/environment /var/lib/cloud/instance/cloud-config.txt
        mkdir -p /etc/cloud/cloud.cfg.d
        printf "preserve_hostname: true\nmanage_etc_hosts: false\n" >/etc/cloud/cloud.cfg.d/00-site.cfg
        systemctl --quiet disable data-extra.swap
        swapoff -a'
}

# Every file's path, size, mode and time, but for what a running system writes by itself.
everything_of() {
    on "$1" find / \( -path /proc -o -path /sys -o -path /dev -o -path /run -o -path /var/log -o -path /var/lib/systemd \
        -o -path /var/lib/sudo -o -name .sudo_as_admin_successful -o -path /var/lib/private -o -path '/home/*/.cache' -o -path /etc/resolv.conf \) -prune \
        -o -type d -printf '%p %m\n' -o -printf '%p %s %m %T@\n' | sort
}

# What kk and kubeadm set up, and since when services run; without what is written all the time.
settings_of() {
    # shellcheck disable=SC2016
    on "$1" sh -c 'find /etc /usr/local /opt /var/lib/kk \( -path /var/lib/kk/kubectl -o -path /var/lib/kk/metrics -o -path /var/lib/kk/volumes \) -prune \
            -o -type f -printf "%p %s %m %T@\n" | sort
        for unit in kubelet containerd etcd registry registry-pull registry-proxy node-docker cri-docker; do
            echo "$unit $(systemctl show -p ActiveEnterTimestampMonotonic --value $unit.service)"
        done' | sed "s/^/$1 /"
}

# All hosts can only be reached through node1, and the cluster file says so. What holds the kubeconfig does not go that way: the host
# of its address, node4, stays within reach.
hide_behind_node1() {
    local host operator=${KK_LAB_SUBNET%.*}.1
    sed -i -E "s/^( +)- name: node[2-5]\$/&\n\1  proxyJump: $(address node1)/" "$cluster_file"
    [[ $(grep -c proxyJump "$cluster_file") -eq $((${#hosts[@]} - 1)) ]] || fail "the cluster file does not name the jump host for every other host"
    for host in "${hosts[@]}"; do
        if [[ $host == node[14] ]]; then continue; fi
        on "$host" ip route add blackhole "$operator/32"
        if timeout 5 bash -c "</dev/tcp/$(address "$host")/22" 2>/dev/null; then fail "$host can be reached without a detour"; fi
        ok "$host cannot be reached from here"
    done
}

# Tables of nftables on a host, which has no program to list them: this machine's looks into its network.
tables_of() {
    need_packages nftables
    nsenter --target "$(docker inspect --format '{{.State.Pid}}' "$lab_name-$1")" --net nft list tables
}

# bare HOST: fails with a list of all that is left of a cluster.
bare() {
    local left tables
    # shellcheck disable=SC2016
    left=$(on "$1" sh -c '
        for name in kubelet containerd containerd-shim etcd registry haproxy kube-apiserver kube-proxy flanneld calico coredns dockerd cri-dockerd; do
            ps -eo comm= | grep -x "$name.*" | sed "s/^/process /"
        done
        cut -d" " -f2 /proc/mounts | grep -E "^/(var/lib/kubelet|run/containerd|run/netns|run/flannel|run/docker|var/lib/containerd|var/lib/docker)/" | sed "s/^/mount /"
        ip -o link | grep -oE "(cni0|kube-bridge|flannel\.1|vxlan\.calico|cali[0-9a-f]+|veth[0-9a-f]+|kube-ipvs0|nodelocaldns)" | sed "s/^/link /"
        ip route | grep -E "10\.233\." | sed "s/^/route /"
        for save in iptables-save iptables-legacy-save; do $save 2>/dev/null; done | grep -E "KUBE-|FLANNEL-|CNI-|cali|kube-|node port traffic" | sed "s/^/rule /"
        ipset list -n 2>/dev/null | sed "s/^/set /"
        ip netns list 2>/dev/null | grep cni | sed "s/^/namespace /"
        for unit in kubelet containerd etcd registry registry-pull registry-proxy node-docker cri-docker; do
            systemctl cat $unit.service >/dev/null 2>&1 && echo "unit $unit.service"
        done
        systemctl --failed --no-legend --plain | sed "s/^/failed /"
        for file in /etc/kubernetes /etc/kubekey /etc/cni /etc/containerd /etc/etcd /etc/ssl/etcd /etc/registry \
            /etc/crictl.yaml /etc/modules-load.d/kk.conf /etc/sysctl.d/??-kk.conf /opt/cni /var/lib/cni /var/lib/kk \
            /run/containerd /run/flannel /run/calico /var/lib/calico /var/log/calico /var/log/pods /var/log/containers ~root/.kube /etc/systemd/system/*kube* /etc/systemd/system/kk-* \
            /etc/systemd/system/*/kube* /etc/systemd/system/*etcd* /etc/systemd/system/*/etcd* /var/lib/etcd.before-restore-* \
            /etc/cri-docker /usr/local/libexec/cri-docker /var/lib/cri-dockerd /run/cri-dockerd.sock /run/docker.sock; do
            [ ! -e "$file" ] || echo "file $file"
        done
        find /usr/local/bin /usr/local/sbin ! -type d ! -name "lab-*" ! -name swapoff | sed "s/^/file /"
        for folder in /var/lib/kubelet /var/lib/docker /var/lib/containerd /var/lib/etcd /var/backups/kube_etcd /mnt/registry; do
            [ ! -d $folder ] || ls -A $folder | sed "s,^,file $folder/,"
        done
        hostname | grep -xE "node[0-9]+" | sed "s/^/name /"
        grep -E "kubesphere|kubekey|kk" /etc/hosts | sed "s/^/hosts /"
        find / -xdev \( -name "*.kk-part.*" -o -name "*.kk-new*" \) 2>/dev/null | sed "s/^/file /"
        find /tmp /var/tmp /root /home -iname "*kk*" ! -name "systemd-private-*" | sed "s/^/file /"') || fail "$1 does not answer"
    tables=$(tables_of "$1") || fail "cannot list the nftables tables of $1"
    left+=$(grep kube-proxy <<<"$tables" || true)
    [[ ! $left ]] || { say "$left"; fail "$1 is not bare"; }
}
