# What a node of a cluster that kk did not make runs, a line each. Changes nothing. Set before: kk_keys (yes: the authorities' keys too).
# shellcheck disable=SC2154
for kk_kubelet in "/proc/$(pgrep -x -o kubelet)/exe" /usr/local/bin/kubelet /usr/bin/kubelet; do
  [ -x "$kk_kubelet" ] || continue
  "$kk_kubelet" --version 2>/dev/null | sed -n 's/^Kubernetes /kubelet=/p'
  break
done
# The socket of the runtime: in the kubelet's flags, or in its settings from Kubernetes 1.34 on.
cat /var/lib/kubelet/kubeadm-flags.env /var/lib/kubelet/instance-config.yaml /var/lib/kubelet/config.yaml 2>/dev/null |
  sed -n -e 's/.*--container-runtime-endpoint=\([^ "]*\).*/runtime=\1/p' -e 's/^containerRuntimeEndpoint: *"*\([^"]*\)"*$/runtime=\1/p' | head -n 1

if pgrep -x cri-dockerd >/dev/null; then
  timeout 20 docker info --format '{{printf "docker-version=%s\ndocker-data=%s\ndocker-storage-driver=%s" .ServerVersion .DockerRootDir .Driver}}' 2>/dev/null
  [ ! -S /run/docker/containerd/containerd.sock ] || echo docker-own-containerd=yes
  printf 'docker-others=%s\n' "$(timeout 20 docker ps --format '{{.Names}}' 2>/dev/null | grep -v '^k8s_' | head -n 10 | tr '\n' ' ')"
fi

kk_etcd=$(pgrep -x -o etcd)
if [ -n "$kk_etcd" ]; then
  if [ -e /etc/kubernetes/manifests/etcd.yaml ]; then echo etcd=pod; else echo etcd=service; fi
  "/proc/$kk_etcd/exe" --version 2>/dev/null | sed -n 's/^etcd Version: /etcd-version=/p'
  # Of its flags, or of the environment that a service gets.
  { tr '\0' '\n' <"/proc/$kk_etcd/cmdline"; tr '\0' '\n' <"/proc/$kk_etcd/environ"; } |
    sed -n -e 's/^--data-dir=/etcd-data=/p' -e 's/^ETCD_DATA_DIR=/etcd-data=/p' | head -n 1
fi

if [ "$kk_keys" = yes ]; then
  kk_pki=/etc/kubernetes/pki
  kk_tell() { [ -s "$2" ] && printf '%s=%s\n' "$1" "$(base64 <"$2" | tr -d '\n')"; }
  for kk_name in ca front-proxy-ca; do
    kk_tell "$kk_name.crt" "$kk_pki/$kk_name.crt"
    kk_tell "$kk_name.key" "$kk_pki/$kk_name.key"
  done
  kk_tell sa.key "$kk_pki/sa.key"
  # KubeKey keeps etcd's authority with its members.
  kk_tell etcd.crt "$kk_pki/etcd/ca.crt" || kk_tell etcd.crt /etc/ssl/etcd/ssl/ca.pem
  kk_tell etcd.key "$kk_pki/etcd/ca.key" || kk_tell etcd.key /etc/ssl/etcd/ssl/ca-key.pem
fi
exit 0
