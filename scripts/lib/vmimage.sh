# shellcheck shell=bash
# What VM hosts boot: a User-Mode Linux kernel, which needs no KVM, and a minimal Debian 13 for each profile.

vm_packages=(systemd systemd-sysv udev dbus openssh-server iproute2 procps sudo kmod)
vm_profiles=(minimal firewalld ufw hardened selinux)

# Keyed by what they are made from, so that a changed recipe is built again.
vm_kernel_key() { printf '%s-%s\n' "$vm_kernel_version" "$(sha256sum <"$scripts/images/vm/kernel.config" | cut -c1-12)"; }
vm_image_key() { cat "$scripts/lib/vmimage.sh" "$scripts"/images/vm/* | sha256sum | cut -c1-12; }

# Debian's own package user-mode-linux lacks nftables for IPv4 and the cpuset controller.
build_vm_kernel() {
    local dir=$2 source=$2/source
    need_packages build-essential flex bison bc xz-utils kmod
    mkdir "$source"
    unpack_debian trixie-backports "$dir/package" "linux-source-$vm_kernel_version"
    tar -xf "$dir/package/usr/src/linux-source-$vm_kernel_version.tar.xz" -C "$source" --strip-components=1
    {
        make -C "$source" ARCH=um x86_64_defconfig &&
            cat "$scripts/images/vm/kernel.config" >>"$source/.config" &&
            make -C "$source" ARCH=um olddefconfig &&
            make -C "$source" ARCH=um -j"$(nproc)" linux modules &&
            make -C "$source" ARCH=um INSTALL_MOD_PATH="$dir" INSTALL_MOD_STRIP=1 modules_install
    } >"$(log_file vm-kernel)" 2>&1 || die "the kernel does not build: see $(log_file vm-kernel)"
    cp "$source/linux" "$source/.config" "$dir"
    rm -rf "$source" "$dir/package" "$dir"/lib/modules/*/build
}

build_vm_root() {
    suite=trixie debian_root "$2" "${vm_packages[@]}"
    mkdir -p "$2/var/log/journal"
}

# build_vm_disk KEY DIR, for $profile.
build_vm_disk() {
    local root=$2/root kernel release
    kernel=$(built vm-kernel "$(vm_kernel_key)")
    release=$(basename "$kernel"/lib/modules/*)
    cp -a "$(built vm-root trixie)" "$root"
    mkdir -p "$root/usr/lib/modules" "$root/boot"
    cp -a "$kernel/lib/modules/$release" "$root/usr/lib/modules/"
    cp "$kernel/.config" "$root/boot/config-$release"
    chroot "$root" depmod "$release"
    install -m 755 "$scripts/images/vm/lab-boot" "$root/usr/local/sbin/"
    install -m 644 "$scripts/images/vm/lab-boot.service" "$root/etc/systemd/system/"
    chroot "$root" systemctl --quiet enable lab-boot.service ssh.service
    chroot "$root" systemctl --quiet mask getty@.service serial-getty@.service apt-daily.timer apt-daily-upgrade.timer dpkg-db-backup.timer
    : >"$root/etc/machine-id"
    : >"$root/etc/resolv.conf"
    echo server >"$root/etc/hostname"
    printf '127.0.0.1 localhost\n127.0.1.1 server\n' >"$root/etc/hosts"
    install -m 600 -D /dev/null "$root/root/.ssh/authorized_keys"
    dd if=/dev/zero of="$root/swapfile" bs=1M count=32 status=none
    chmod 600 "$root/swapfile"
    mkswap --quiet "$root/swapfile"
    echo '/swapfile none swap sw 0 0' >"$root/etc/fstab"
    "vm_profile_$profile" "$root"
    mke2fs -q -t ext4 -d "$root" "$2/disk.raw" 30G
    rm -rf "$root"
}

vm_profile_minimal() { :; }
vm_profile_firewalld() { suite=trixie add_packages "$1" firewalld; }
vm_profile_ufw() {
    suite=trixie add_packages "$1" ufw
    chroot "$1" ufw allow 22/tcp >/dev/null
    sed -i 's/^ENABLED=no/ENABLED=yes/' "$1/etc/ufw/ufw.conf"
}
# What the CIS benchmarks ask for, with bash as /bin/sh as in the RHEL family.
vm_profile_hardened() {
    ln -sf bash "$1/usr/bin/sh"
    echo 'TMOUT=5' >"$1/etc/environment"
    echo 'net.ipv4.ip_forward = 0' >"$1/etc/sysctl.d/99-sysctl.conf"
    echo 'vm.max_map_count = 2097152' >"$1/etc/sysctl.d/60-search.conf"
    echo 'tmpfs /tmp tmpfs noexec,nosuid,nodev 0 0' >>"$1/etc/fstab"
}
vm_profile_selinux() {
    suite=trixie add_packages "$1" selinux-policy-default selinux-utils policycoreutils
    sed -i 's/^SELINUX=.*/SELINUX=enforcing/' "$1/etc/selinux/config"
    chroot "$1" setfiles -F /etc/selinux/default/contexts/files/file_contexts /
}

# ensure_vm_image PROFILE…
ensure_vm_image() {
    local profile
    need_packages ca-certificates mmdebstrap e2fsprogs ethtool iproute2 openssh-client jq
    build_once vm-kernel "$(vm_kernel_key)" build_vm_kernel
    build_once vm-root trixie build_vm_root
    for profile; do
        [[ " ${vm_profiles[*]} " == *" $profile "* ]] || die "unknown profile $profile; the profiles are ${vm_profiles[*]}"
        build_once "vm-disk-$profile" "$(vm_image_key)" build_vm_disk
    done
}
