# A highly available Kubernetes 1.35: what to carry across the gap.
# `kk artifact export -m manifest-v1.35.yaml` makes one file of it that holds all that the datacenter needs.
apiVersion: kubekey.kubesphere.io/v1alpha2
kind: Manifest
metadata:
  name: quickstart
spec:
  arches: [amd64]
  operatingSystems: []
  kubernetesDistributions:
    - type: kubernetes
      version: v1.35.4
  components:
    helm: {version: v4.2.4}
    cni: {version: v1.9.1}
    etcd: {version: v3.6.15}
    containerRuntimes:
      - type: containerd
        version: v2.3.6
    runc: {version: v1.4.3}
    crictl: {version: v1.36.0}
    docker-registry: {version: v3.1.2}
  images:
    - registry.k8s.io/kube-apiserver:v1.35.4
    - registry.k8s.io/kube-controller-manager:v1.35.4
    - registry.k8s.io/kube-scheduler:v1.35.4
    - registry.k8s.io/kube-proxy:v1.35.4
    - registry.k8s.io/pause:3.10.1
    - registry.k8s.io/coredns/coredns:v1.13.1
    - ghcr.io/flannel-io/flannel:v0.28.4
    - ghcr.io/flannel-io/flannel-cni-plugin:v1.9.1-flannel1
    - docker.io/library/haproxy:3.2.26
    - docker.io/library/nginx:1.22.1
