#!/usr/bin/env bash
# Hosts as the field has them: a cluster is installed on each kind, all its hosts lose their power at once, and a second run has nothing to do.
# With flannel and with Calico. Writes the table of docs/reliability.md. KK_CONDITIONS names some of them.
# shellcheck source=tests/e2e/lib/base.sh
source "$(dirname "${BASH_SOURCE[0]}")/../lib/base.sh"
# shellcheck source=tests/e2e/lib/calico.sh
source "$checkout/tests/e2e/lib/calico.sh"
# shellcheck source=scripts/lib/published.sh
source "$checkout/scripts/lib/published.sh"

few_hosts
table=$work/log/conditions.table
flannel_pods=(-n kube-flannel daemonset/kube-flannel-ds)
calico_pods=("${network_pods[@]}")

# What hosts have besides that which every host of the lab has (scripts/lab).
conditions="\
sealed|nothing
resolved|systemd-resolved without any name server
loop|a resolv.conf that names the host itself
services|the proxy in systemd's environment for all services
hardened|umask 077, shells that print, an old encoding, \`noexec\` on /tmp, /var/tmp and /home, a sudo with its own path"

make_sealed() { :; }
make_resolved() {
    on "$1" sh -c 'cat >/tmp/resolved.tar && tar -C / --keep-directory-symlink -xf /tmp/resolved.tar && rm /tmp/resolved.tar' <"$resolved"
    on "$1" sh -c 'mkdir -p /etc/systemd/resolved.conf.d
        printf "[Resolve]\nDNS=\nFallbackDNS=\n" >/etc/systemd/resolved.conf.d/none.conf
        getent passwd systemd-resolve >/dev/null || useradd --system --no-create-home --shell /usr/sbin/nologin systemd-resolve
        systemctl daemon-reload
        systemctl reload dbus
        systemctl --quiet enable --now systemd-resolved
        cat /run/systemd/resolve/stub-resolv.conf >/etc/resolv.conf'
}
make_loop() { on "$1" sh -c 'echo "nameserver 127.0.0.1" >/etc/resolv.conf'; }
make_services() {
    on "$1" sh -s <<'SERVICES'
mkdir -p /etc/systemd/system.conf.d
. /etc/environment
printf '[Manager]\nDefaultEnvironment="HTTP_PROXY=%s" "HTTPS_PROXY=%s"\n' "$http_proxy" "$http_proxy" >/etc/systemd/system.conf.d/proxy.conf
systemctl daemon-reexec
SERVICES
}
make_hardened() {
    on "$1" sh -c 'cat >/etc/systemd/system/hardened.service' <<'UNIT'
[Unit]
DefaultDependencies=no
After=lab-boot.service
Before=sysinit.target

[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=/bin/sh -c 'for folder in /tmp /var/tmp; do mount -t tmpfs -o noexec,nosuid,nodev,size=1g,mode=1777 tmpfs $folder; done; mount --bind /home /home; mount -o remount,bind,noexec,nosuid,nodev /home'

[Install]
WantedBy=sysinit.target
UNIT
    on "$1" sh -s <<'HARDEN'
sed -i 's/^UMASK.*/UMASK 077/' /etc/login.defs
echo 'session optional pam_umask.so umask=0077' >>/etc/pam.d/common-session
printf 'LANG=zh_CN.GBK\nLC_ALL=zh_CN.GBK\n' >>/etc/environment
for home in /root /home/*; do
    [ -d "$home" ] || continue
    printf 'umask 077\necho "Authorised users only"\necho "Backup is late" >&2\nalias rm="rm -i" cp="cp -i"\nset -o noclobber\n' >"$home/.bashrc"
done
printf 'Defaults lecture=always\nDefaults use_pty\nDefaults secure_path="/usr/sbin:/usr/bin:/sbin:/bin"\n' >/etc/sudoers.d/00-hardened
chmod 440 /etc/sudoers.d/00-hardened
systemctl daemon-reload
systemctl --quiet enable --now hardened.service
HARDEN
}

# Debian's package, as an archive that hosts unpack: they have no way to any repository.
resolved=$work/resolved.tar
fetch_resolved() {
    local root
    root=$(mktemp -d)
    unpack_debian bookworm "$root" systemd-resolved
    tar -C "$root" -cf "$resolved" .
    rm -rf "$root"
}

choose_network() {
    case $1 in
        calico)
            network_pods=("${calico_pods[@]}")
            sed -i 's|^    plugin: flannel|    plugin: calico\n    calico: {ipipMode: Never, vxlanMode: Always}|' "$cluster_file"
            ;;
        flannel) network_pods=("${flannel_pods[@]}") ;;
    esac
}

names_are_answered() { kubectl exec "$(web_on node1)" -- getent hosts web.default.svc.cluster.local >/dev/null; }

# in_condition NAME NETWORK WORDS
in_condition() {
    local name=$1 network=$2 words=$3 host created back
    say "  $name, with $network"
    fresh_lab
    for host in "${hosts[@]}"; do "make_$name" "$host"; done
    choose_network "$network"
    seconds_of create_cluster "condition-$name-$network"
    created=${seconds%.*}
    run_web 1
    eventually 120 "pods of all nodes reach each other and the Service" all_reach_all
    for host in "${hosts[@]}"; do lab kill "$host"; done
    for host in "${hosts[@]}"; do lab start "$host"; done
    back=$SECONDS
    healthy
    eventually 180 "after the loss of power, pods reach each other and the Service" all_reach_all
    eventually 60 "names are answered" names_are_answered
    back=$((SECONDS - back))
    create_cluster "condition-$name-$network-again"
    last_run 'create cluster' "${#hosts[@]}" nothing
    kk "condition-$name-$network-status" status -f "$cluster_file" --known-hosts "$state/known_hosts"
    echo "| $words | $network | $created s | $back s | 0 changed |" >>"$table"
}

prepare
fetch_resolved
export_calico "ghcr.io/flannel-io/flannel:$flannel_version" "ghcr.io/flannel-io/flannel-cni-plugin:$flannel_cni_tag"
bundle=$calico_bundle
create_arguments
printf '%s\n' '| besides | network | create | whole again after a loss of power | second run |' '|---|---|---|---|---|' >"$table"
while IFS='|' read -r name words; do
    [[ ! ${KK_CONDITIONS:-} || " $KK_CONDITIONS " == *" $name "* ]] || continue
    for network in ${KK_NETWORKS:-flannel calico}; do in_condition "$name" "$network" "$words" </dev/null; done
done <<<"$conditions"
cat "$table"
lab down >/dev/null
