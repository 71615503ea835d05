# shellcheck shell=bash
# A cluster as people make it by hand: containerd and kubeadm from packages, etcd as pods, flannel. kk has no part in it. Sourced after
# base.sh.
# shellcheck disable=SC2154

api_name=api.site.example

# What packages would bring, and the images, in one folder.
kubeadm_files() {
    local root=$1 image layout version
    rm -rf "$root"
    mkdir -p "$root"/{usr/bin,opt/cni/bin,etc/containerd,images,usr/lib/systemd/system/kubelet.service.d}
    cp "$(built kubernetes "$kubernetes")"/{kubeadm,kubelet,kubectl} "$(built crictl "$crictl_version")/crictl" \
        "$(built containerd "$containerd_version")"/* "$(built runc "$runc_version")/runc" "$root/usr/bin/"
    cp "$(built cni "$cni_version")"/* "$root/opt/cni/bin/"
    for image in registry.k8s.io/{kube-apiserver,kube-controller-manager,kube-scheduler,kube-proxy}:"$kubernetes" \
        "registry.k8s.io/pause:$(pause_version_for "$kubernetes")" "registry.k8s.io/coredns/coredns:$(coredns_version_for "$kubernetes")" \
        "registry.k8s.io/etcd:$(etcd_tag_for "$kubernetes")" "ghcr.io/flannel-io/flannel:$flannel_version" \
        "ghcr.io/flannel-io/flannel-cni-plugin:$flannel_cni_tag" "docker.io/library/nginx:$nginx_version"; do
        version=${image##*:}
        layout=$(built "image/${image%:*}" "$version")
        skopeo copy --quiet --override-arch amd64 "oci:$layout:image" "docker-archive:$root/images/${version}-$(basename "${image%:*}").tar:$image"
    done
    cat >"$root/etc/containerd/config.toml" <<TOML
version = 3
[plugins."io.containerd.cri.v1.images".pinned_images]
sandbox = "registry.k8s.io/pause:$(pause_version_for "$kubernetes")"
[plugins."io.containerd.cri.v1.runtime"]
restrict_oom_score_adj = true
disable_apparmor = true
TOML
    cat >"$root/usr/lib/systemd/system/containerd.service" <<'UNIT'
[Unit]
Description=containerd
After=network.target
[Service]
ExecStart=/usr/bin/containerd
Type=notify
Delegate=yes
KillMode=process
Restart=always
[Install]
WantedBy=multi-user.target
UNIT
    cat >"$root/usr/lib/systemd/system/kubelet.service" <<'UNIT'
[Unit]
Description=kubelet
After=network-online.target
[Service]
ExecStart=/usr/bin/kubelet
Restart=always
RestartSec=10
[Install]
WantedBy=multi-user.target
UNIT
    cat >"$root/usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf" <<'UNIT'
[Service]
Environment="KUBELET_KUBECONFIG_ARGS=--bootstrap-kubeconfig=/etc/kubernetes/bootstrap-kubelet.conf --kubeconfig=/etc/kubernetes/kubelet.conf"
Environment="KUBELET_CONFIG_ARGS=--config=/var/lib/kubelet/config.yaml"
EnvironmentFile=-/var/lib/kubelet/kubeadm-flags.env
ExecStart=
ExecStart=/usr/bin/kubelet $KUBELET_KUBECONFIG_ARGS $KUBELET_CONFIG_ARGS $KUBELET_KUBEADM_ARGS
UNIT
}

kubeadm_host() {
    tar -C "$2" -c . | on "$1" tar -x -C / --no-same-owner
    on "$1" hostname "$1"
    # shellcheck disable=SC2016
    ON_TIMEOUT=300 on "$1" sh -ec 'echo "$1" >/etc/hostname; echo "$2 $3" >>/etc/hosts
        for node in 1 2 3 4; do echo "${2%.*}.1$node node$node" >>/etc/hosts; done
        echo 1 >/proc/sys/net/ipv4/ip_forward; crictl config --set runtime-endpoint=unix:///run/containerd/containerd.sock >/dev/null 2>&1
        systemctl enable --quiet --now containerd.service; systemctl enable --quiet kubelet.service
        for image in /images/*.tar; do ctr -n k8s.io images import "$image" >/dev/null 2>&1; done; rm -r /images' sh "$1" "$(address node1)" "$api_name"
}

kubeadm_join() { on "$1" sh -c "$joins $2 --ignore-preflight-errors=SystemVerification" >"$work/log/kubeadm-$1.log" 2>&1; }

# kubeadm_cluster NODE…: control planes are node1 to node3.
kubeadm_cluster() {
    local host files=$work/kubeadm-files key prepared=()
    kubeadm_files "$files"
    for host; do
        kubeadm_host "$host" "$files" &
        prepared+=($!)
    done
    for host in "${prepared[@]}"; do wait "$host" || fail "a host cannot be prepared for kubeadm"; done
    rm -rf "$files"
    on node1 sh -c 'cat >/root/kubeadm.yaml' <<YAML
apiVersion: kubeadm.k8s.io/v1beta4
kind: InitConfiguration
nodeRegistration:
  ignorePreflightErrors: [SystemVerification]
---
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
kubernetesVersion: $kubernetes
controlPlaneEndpoint: $api_name:6443
networking: {podSubnet: 10.244.0.0/16, serviceSubnet: 10.96.0.0/12}
---
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
cgroupDriver: cgroupfs
failCgroupV1: false
evictionHard: {memory.available: 100Mi, nodefs.available: 1%, imagefs.available: 1%}
imageGCHighThresholdPercent: 99
imageGCLowThresholdPercent: 98
---
apiVersion: kubeproxy.config.k8s.io/v1alpha1
kind: KubeProxyConfiguration
mode: iptables
conntrack: {maxPerCore: 0, min: 0}
YAML
    on node1 kubeadm init --config /root/kubeadm.yaml --upload-certs >"$work/log/kubeadm-node1.log" 2>&1 ||
        { tail -n 20 "$work/log/kubeadm-node1.log" >&2; fail "kubeadm init failed"; }
    key=$(grep -oE -- '--certificate-key [0-9a-f]+' "$work/log/kubeadm-node1.log" | head -n 1)
    joins=$(on node1 kubeadm token create --print-join-command)
    for host in "${@:2}"; do
        case $host in node[123]) kubeadm_join "$host" "--control-plane $key" ;; *) kubeadm_join "$host" "" ;; esac ||
            { tail -n 20 "$work/log/kubeadm-$host.log" >&2; fail "kubeadm join failed on $host"; }
    done
    flannel_by_hand | on node1 kubectl --kubeconfig /etc/kubernetes/admin.conf apply -f - >/dev/null
}

# flannel's own manifest, as its project publishes it: kk's template is made of the same objects.
flannel_by_hand() {
    sed -e '/{% if pods_v6 %}/,/{% endif %}/d' -e "s|{{ pods . tojson }}|\"10.244.0.0/16\"|; s|{{ nftables . tojson }}|false|; s|{{ backend . tojson }}|{\"Type\": \"vxlan\"}|" \
        -e "s|{{ plugin_image }}|ghcr.io/flannel-io/flannel-cni-plugin:$flannel_cni_tag|; s|{{ image }}|ghcr.io/flannel-io/flannel:$flannel_version|" \
        -e 's|{{ health_port }}|8285|' "$checkout/templates/flannel.yaml"
}
