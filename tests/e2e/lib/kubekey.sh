# shellcheck shell=bash
# A cluster as KubeKey 3 makes it: a registry and a worker, etcd as a service, images from the registry. kk has no part in it. Sourced after
# base.sh.
# shellcheck disable=SC2154

# shellcheck source=scripts/lib/kubekey.sh
source "$checkout/scripts/lib/kubekey.sh"
# shellcheck source=tests/e2e/lib/docker.sh
source "$checkout/tests/e2e/lib/docker.sh"

kubekey_registry=dockerhub.kubekey.local

# kubekey_file NETWORK RUNTIME: the file is KubeKey's, and kk's afterwards. What only hosts made of containers need is below
# `kubeletConfiguration`; KubeKey passes over what it does not know.
kubekey_file() {
    local network=$1 calico=''
    # The lab's kernel has no IPIP.
    [[ $network == flannel ]] || calico=$'\n    calico: {ipipMode: Never, vxlanMode: Always}'
    (
        umask 077
        {
            printf 'apiVersion: kubekey.kubesphere.io/v1alpha2\nkind: Cluster\nmetadata: {name: quickstart}\nspec:\n  hosts:\n'
            sed 's/^/    /' "$state/hosts.yaml"
            cat <<YAML
  roleGroups:
    etcd: [node1]
    control-plane: [node1]
    worker: [node2]
    registry: [node3]
  controlPlaneEndpoint:
    internalLoadbalancer: haproxy
    domain: lb.kubesphere.local
    address: ""
    port: 6443
  kubernetes:
    version: $kubekey_kubernetes
    clusterName: cluster.local
    autoRenewCerts: true
    containerManager: $2
    proxyMode: iptables
    kubeletConfiguration:
      cgroupDriver: cgroupfs
      failCgroupV1: false
      evictionHard: {memory.available: 100Mi, nodefs.available: 1%, imagefs.available: 1%}
      imageGCHighThresholdPercent: 99
      imageGCLowThresholdPercent: 98
    kubeProxyConfiguration: {mode: iptables, conntrack: {maxPerCore: 0, min: 0}}
    ignorePreflightErrors: [SystemVerification]
    containerd:
      config:
        plugins:
          io.containerd.cri.v1.runtime:
            restrict_oom_score_adj: true
            disable_apparmor: true
            containerd: {runtimes: {runc: {options: {SystemdCgroup: false}}}}
  dns:
    dnsEtcHosts: 192.0.2.20 git.example.com
    coredns:
      externalZones: [{zones: [corp.example], nameservers: [192.0.2.53], cache: 60}]
  etcd:
    type: kubekey
  network:
    plugin: $network$calico
    kubePodsCIDR: 10.233.64.0/18
    kubeServiceCIDR: 10.233.0.0/18
  registry:
    privateRegistry: $kubekey_registry
    auths:
      "$kubekey_registry": {certsPath: /etc/docker/certs.d/$kubekey_registry}
  addons: []
YAML
        } >"$cluster_file"
    )
}

# Containers of the lab may not lower a score of the OOM killer, and have control groups of version 1. These files stay on the hosts.
kubekey_host() {
    on "$1" env runtime="$lab_runtime" sh -e <<'SH'
for unit in containerd docker etcd; do
    mkdir -p /etc/systemd/system/$unit.service.d
    printf '[Service]\nOOMScoreAdjust=0\nNice=0\n' >/etc/systemd/system/$unit.service.d/lab.conf
done
echo 'ExecStartPre=/opt/lab/containerd' >>/etc/systemd/system/containerd.service.d/lab.conf
mkdir -p /opt/lab
cat >/opt/lab/containerd <<'SCRIPT'
#!/bin/sh
# KubeKey's settings alone.
grep -q '^version = 2' /etc/containerd/config.toml && ! grep -q restrict_oom /etc/containerd/config.toml || exit 0
sed -i -e 's/SystemdCgroup = true/SystemdCgroup = false/' -e 's/^\( *\)sandbox_image = .*/&\n\1restrict_oom_score_adj = true\n\1disable_apparmor = true/' /etc/containerd/config.toml
SCRIPT
echo 'ExecStartPre=/opt/lab/docker' >>/etc/systemd/system/docker.service.d/lab.conf
cat >/opt/lab/docker <<SCRIPT
#!/bin/sh
grep -q default-runtime /etc/docker/daemon.json || sed -i -e 's/=systemd/=cgroupfs/' -e 's|^{\$|{$runtime|' /etc/docker/daemon.json
SCRIPT
chmod 755 /opt/lab/containerd /opt/lab/docker
SH
}

# The images that KubeKey asks for, as its artifact has them, in the registry that it has installed.
kubekey_images() {
    local name original
    while read -r name original; do
        skopeo copy --quiet --override-arch amd64 --dest-tls-verify=false "oci:$(built "image/${original%:*}" "${original##*:}"):image" \
            "docker://$(address node3)/$name"
    done < <(kubekey_copies; echo "library/nginx:$nginx_version docker.io/library/nginx:$nginx_version")
}

# kubekey NAME ARGUMENTS…: KubeKey runs on the first host, as it does at most sites.
kubekey() {
    local log=$work/log/$1.log
    shift
    ON_TIMEOUT=900 on node1 /opt/kubekey/kk "$@" >"$log" 2>&1 </dev/null || { tail -n 40 "$log" | sed 's/^/    /' >&2; fail "KubeKey's kk $1 $2 failed: $log"; }
}

kubekey_cluster() {
    local host
    for host in node1 node2 node3; do kubekey_host "$host"; done
    tar -C "$KK_E2E_KUBEKEY" -c . | on node1 sh -c 'mkdir -p /opt/kubekey && tar -x -C /opt/kubekey'
    # On the host it lies where the file names it.
    # shellcheck disable=SC2016,SC2094
    on node1 sh -c 'umask 077; mkdir -p "$(dirname "$1")"; cat >"$1"' sh "$state/id_ed25519" <"$state/id_ed25519"
    on node1 sh -c 'umask 077; cat >/opt/kubekey/config.yaml' <"$cluster_file"
    kubekey kubekey-registry init registry -f /opt/kubekey/config.yaml
    kubekey_images
    kubekey kubekey-create create cluster -f /opt/kubekey/config.yaml --yes
    on node1 rm -r /opt/kubekey
}
