# shellcheck shell=bash
# Lab hosts with their own kernel. Each is in a subnet of its own, behind a router that has no route out: a network namespace with the
# lab's name.

vm_address() { printf '%s.%s\n' "${subnet%.*}" $((8 * ${1#node} + 2)); }
vm_gateway() { printf '%s.%s\n' "${subnet%.*}" $((8 * ${1#node} + 1)); }
vm_hosts() { basename -s .raw "$state"/node*.raw; }
in_router() { ip netns exec "$lab" "$@"; }

vm_ssh() {
    # shellcheck disable=SC2029
    ssh -o "UserKnownHostsFile=$state/known_hosts" -o StrictHostKeyChecking=yes -o LogLevel=ERROR -o ConnectTimeout=10 -o BatchMode=yes \
        -o IdentitiesOnly=yes -i "$state/id_ed25519" "root@$(vm_address "$1")" "${@:2}"
}
vm_exec() { vm_ssh "$1" "$(printf '%q ' "${@:2}")"; }

create_router() {
    local base=${subnet%.*}
    [[ ! $(ip -4 route show root "$subnet/24") ]] || die "$subnet/24 is in use on this machine: choose another subnet with KK_LAB_SUBNET"
    ip netns add "$lab"
    ip link add "$bridge" type veth peer name operator netns "$lab"
    ip address add "$base.1/30" dev "$bridge"
    ip link set "$bridge" up
    in_router ip address add "$base.2/30" dev operator
    in_router ip link set operator up
    in_router sysctl -qw net.ipv4.ip_forward=1 net.ipv6.conf.default.disable_ipv6=1
    ip route add "$subnet/24" via "$base.2"
    ethtool -K "$bridge" tx off tso off gso off >/dev/null
}

# create_vm HOST PROFILE
create_vm() {
    local host=$1 disk=$state/$1.raw keys=$state/keys-$1 link
    cp --sparse=always "$(built "vm-disk-$2" "$(vm_image_key)")/disk.raw" "$disk"
    echo "$2" >"$state/$host.profile"
    mkdir -p "$keys/root"
    ssh-keygen -q -t ed25519 -N '' -C '' -f "$keys/host"
    echo "$(vm_address "$host") $(<"$keys/host.pub")" >>"$state/known_hosts"
    mount -o loop "$disk" "$keys/root"
    # Written in place, so that the files keep their SELinux labels.
    cat "$state/id_ed25519.pub" >"$keys/root/root/.ssh/authorized_keys"
    cat "$keys/host" >"$keys/root/etc/ssh/ssh_host_ed25519_key"
    cat "$keys/host.pub" >"$keys/root/etc/ssh/ssh_host_ed25519_key.pub"
    rm -f "$keys"/root/etc/ssh/ssh_host_{rsa,ecdsa}_key{,.pub}
    od -An -N16 -tx1 /dev/urandom | tr -d ' ' >"$keys/root/etc/machine-id"
    umount "$keys/root"
    rm -r "$keys"
    # The host reads and writes raw frames on one end of the pair, and the router has the other.
    in_router ip link add "$host" type veth peer name "$host-nic"
    in_router ip address add "$(vm_gateway "$host")/29" dev "$host"
    in_router ip link set "$host-nic" arp off
    for link in "$host" "$host-nic"; do
        in_router ethtool -K "$link" tx off rx off tso off gso off gro off >/dev/null
        in_router ip link set "$link" up
    done
}

# A system call is five times faster when the kernel and its processes share one CPU.
boot_vm() {
    local host=$1 selinux=0
    [[ $(<"$state/$host.profile") != selinux ]] || selinux=1
    TMPDIR=/dev/shm ip netns exec "$lab" setsid taskset --cpu-list $(((${host#node} - 1) % $(nproc))) \
        "$(built vm-kernel "$(vm_kernel_key)")/linux" "ubd0=$state/$host.raw" root=/dev/ubda rw mem=3G seccomp=on ncpus=1 \
        con=null con0=null,fd:1 "uml_dir=$state/uml" "selinux=$selinux" \
        "vec0:transport=raw,ifname=$host-nic,mac=02:00:00:00:00:$(printf %02x "${host#node}")" \
        "lab.address=$(vm_address "$host")/29" "lab.gateway=$(vm_gateway "$host")" >"$state/$host.console" 2>&1 </dev/null &
    echo $! >"$state/$host.pid"
}

await_vm() {
    local deadline=$((SECONDS + 300)) found=''
    until [[ $found == running || $found == degraded ]] || ((SECONDS > deadline)); do
        sleep 2
        found=$(vm_ssh "$1" systemctl is-system-running 2>/dev/null || true)
    done
    [[ $found == running || $found == degraded ]] || die "$1 is ${found:-not answering}: see $state/$1.console"
}

vm_runs() { is_ours "$state/$1.pid" "$state/$1.raw"; }

kill_vm() {
    vm_runs "$1" || return 0
    pkill -KILL --session "$(<"$state/$1.pid")"
    while vm_runs "$1"; do sleep 0.2; done
}

stop_vm() {
    local deadline=$((SECONDS + 120))
    vm_ssh "$1" systemctl poweroff || true
    while vm_runs "$1" && ((SECONDS < deadline)); do sleep 1; done
    kill_vm "$1"
}

start_vm() {
    vm_runs "$1" || boot_vm "$1"
    await_vm "$1"
}

# kk's defaults, except for what one CPU and the lab's bundle require.
render_vm_cluster() {
    local host
    {
        printf 'apiVersion: kubekey.kubesphere.io/v1alpha2\nkind: Cluster\nmetadata: {name: quickstart}\nspec:\n  hosts:\n'
        for host in $(vm_hosts); do
            printf '    - {name: %s, address: %s, user: root, privateKeyPath: %s}\n' "$host" "$(vm_address "$host")" "$(quoted "$state/id_ed25519")"
        done
        cat <<CLUSTER
  roleGroups:
    etcd: [node1]
    control-plane: [node1]
    worker: [$(vm_hosts | paste -sd,)]
    registry: [$(vm_hosts | tail -n 1)]
  kubernetes:
    version: $kubernetes_release
    ignorePreflightErrors: [NumCPU]
  network:
    plugin: flannel
  registry:
    privateRegistry: dockerhub.kubekey.local
CLUSTER
    } >"$state/cluster.yaml"
    chmod 600 "$state/cluster.yaml"
}

# vms_up PROFILE…: one host for each.
vms_up() {
    local n=0 profile host
    require_root
    [[ ! -e $state ]] || die "the lab $lab exists already: remove it with scripts/lab down"
    ensure_vm_image "$@"
    make_key
    echo vm >"$state/kind"
    create_router
    for profile; do create_vm "node$((++n))" "$profile"; done
    for host in $(vm_hosts); do boot_vm "$host"; done
    for host in $(vm_hosts); do await_vm "$host"; done
    render_vm_cluster
}

vms_down() {
    local host
    for host in $(vm_hosts); do kill_vm "$host"; done
    ip link delete "$bridge" 2>/dev/null || true
    ip netns delete "$lab" 2>/dev/null || true
    rm -rf --one-file-system "$state"
}

show_vms() {
    local host
    printf '%-8s %-14s %-10s %s\n' HOST ADDRESS PROFILE SYSTEM
    for host in $(vm_hosts); do
        printf '%-8s %-14s %-10s %s\n' "$host" "$(vm_address "$host")" "$(<"$state/$host.profile")" \
            "$(vm_ssh "$host" systemctl is-system-running 2>/dev/null || true)"
    done
}
