# Where each component of a platform comes from, and which versions go together. Read on the connected side only.
# `kk artifact export --catalog FILE` reads another file of this form in its place.
#
# In addresses:
#   {version}  the version with its v: v1.35.4        {number}  the version without: 1.35.4
#   {arch}     what the project calls the architecture: see `arches`; where that is absent, as Go does: amd64
#   {goarch}   as Go does, always
#   {url}      (in `checksum`) the address of the file itself        {dir}  the same without its last part
#
# `arches` lists what is published. Of several `sources`, the first whose `before` is above the version is meant.
# Checksum files of all forms are understood: bare digits, sha256sum's lines, lists of many files, signed or not.
# Without a `checksum`, the first download decides, and the lock remembers it. `license` is an SPDX identifier, for the SBOM.
# `digests` are those of the published files, and no public mirror overrides them. docs/reference/pins.md has the source of each pin.
#
# `copies` are places that have images of others, as KubeKey's manifests name them: place → repository → what nodes ask for.
copies:
  docker.io/kubesphere: &kubesphere
    kube-apiserver: registry.k8s.io/kube-apiserver
    kube-controller-manager: registry.k8s.io/kube-controller-manager
    kube-scheduler: registry.k8s.io/kube-scheduler
    kube-proxy: registry.k8s.io/kube-proxy
    pause: registry.k8s.io/pause
    coredns: registry.k8s.io/coredns/coredns
    node: quay.io/calico/node
    cni: quay.io/calico/cni
    kube-controllers: quay.io/calico/kube-controllers
    typha: quay.io/calico/typha
    flannel: ghcr.io/flannel-io/flannel
    flannel-cni-plugin: ghcr.io/flannel-io/flannel-cni-plugin
    haproxy: docker.io/library/haproxy
    kube-vip: ghcr.io/kube-vip/kube-vip
  registry.cn-beijing.aliyuncs.com/kubesphereio: *kubesphere
  docker.io/calico:
    node: quay.io/calico/node
    cni: quay.io/calico/cni
    kube-controllers: quay.io/calico/kube-controllers
    typha: quay.io/calico/typha
  docker.io/coredns: {coredns: registry.k8s.io/coredns/coredns}
  docker.io/plndr: {kube-vip: ghcr.io/kube-vip/kube-vip}
  docker.io/flannel:
    flannel: ghcr.io/flannel-io/flannel
    flannel-cni-plugin: ghcr.io/flannel-io/flannel-cni-plugin
components:
  kubeadm:
    license: Apache-2.0
    sources:
      - url: https://dl.k8s.io/release/{version}/bin/linux/{arch}/kubeadm
        checksum: "{url}.sha256"
    digests:
      "1.34.4":
        amd64: sha256:b967f1fa0e36621c402d38bb560eb4a943954d5cf5a00e5150842f6f5da73455
        arm64: sha256:d8028b7e8c8d6c9b3fc3da6bc88d4d0cfb33df1b4b026a7d6e8c35d1471c9f6e
      "1.35.4":
        amd64: sha256:0c0497da793f8897c14e45340da919534b615294a1aab69dc1998896c0f11145
        arm64: sha256:e8f6b5bee3e2c8b5965f4ae65c2ae04e3f9f426d2458a1e2f159e824d419d92c
  kubelet:
    license: Apache-2.0
    sources:
      - url: https://dl.k8s.io/release/{version}/bin/linux/{arch}/kubelet
        checksum: "{url}.sha256"
    digests:
      "1.34.4":
        amd64: sha256:03b8fea715a7ef82eeaf518dee34c72670c57cc7bc40dc1320c04fbf4f15172f
        arm64: sha256:c78845473c434ee85a2444eeab87f8b20f524e3ab6854a078f79468f44aad8f5
      "1.35.4":
        amd64: sha256:983a6ba5a49823dcdd745c674e5e2416377dd27d6ad1b42d2befa0fb961a19f6
        arm64: sha256:d710eef03bb4ad164bb77af9be5b11b44f874e2fc08153c7d383420d685f73e8
  kubectl:
    license: Apache-2.0
    sources:
      - url: https://dl.k8s.io/release/{version}/bin/linux/{arch}/kubectl
        checksum: "{url}.sha256"
    digests:
      "1.34.4":
        amd64: sha256:d50c359d95e0841eaad08ddc27c7be37cba8fdccfba5c8e2ded65e121ff112db
        arm64: sha256:5b982c0644ab1e27780246b9085a5886651b4a7ed86243acbb2bacc1bea01dda
      "1.35.4":
        amd64: sha256:b529430df69a688fd61b64ad2299edb5fd71cb58be2a4779dba624c7d3510efd
        arm64: sha256:6a5a4cc4e396d7626a7a693a3044b51c75520f81db30fe6816c2554e53be336f
  k3s:
    license: Apache-2.0
    arches: {amd64: "", arm64: "-arm64"}
    sources:
      - url: https://github.com/k3s-io/k3s/releases/download/{version}/k3s{arch}
        checksum: "{dir}/sha256sum-{goarch}.txt"
  etcd:
    license: Apache-2.0
    sources:
      - url: https://github.com/etcd-io/etcd/releases/download/{version}/etcd-{version}-linux-{arch}.tar.gz
        checksum: "{dir}/SHA256SUMS"
  containerd:
    license: Apache-2.0
    sources:
      # Linked with glibc 2.34 or later. Existing locks and mirrors have these names.
      - before: "2.3"
        url: https://github.com/containerd/containerd/releases/download/{version}/containerd-{number}-linux-{arch}.tar.gz
        checksum: "{url}.sha256sum"
      - url: https://github.com/containerd/containerd/releases/download/{version}/containerd-static-{number}-linux-{arch}.tar.gz
        checksum: "{url}.sha256sum"
  runc:
    license: Apache-2.0
    sources:
      - url: https://github.com/opencontainers/runc/releases/download/{version}/runc.{arch}
        checksum: "{dir}/runc.sha256sum"
    digests:
      "1.4.3":
        amd64: sha256:f6ae8efc0fa40079e1475e97cbe9d1bd3f106a28d6af78a11d9f1bd565515e60
        arm64: sha256:633301e2e32f8a5ad54031aab4901eb00308bec677dd15faa2751e8f9dab5ca4
  cni:
    license: Apache-2.0
    sources:
      - url: https://github.com/containernetworking/plugins/releases/download/{version}/cni-plugins-linux-{arch}-{version}.tgz
        checksum: "{url}.sha256"
    digests:
      "1.9.1":
        amd64: sha256:b98f74a0f8522f0a83867178729c1aa70f2158f90c45a2ca8fa791db1c76b303
        arm64: sha256:56171987d3947707c3563db2f4001bccaf50fd63468611b9f3cbecb1375ee7ec
  crictl:
    license: Apache-2.0
    sources:
      - url: https://github.com/kubernetes-sigs/cri-tools/releases/download/{version}/crictl-{version}-linux-{arch}.tar.gz
        checksum: "{url}.sha256"
    digests:
      "1.36.0":
        amd64: sha256:83855e114566a8a8c44c548d515670f51de3a5e1da8b2effb59870e2f10c25a3
        arm64: sha256:68328594ccf780a80ae2b092d9f6ce484eec7cf540c275242e8fd954bfd95332
  helm:
    license: Apache-2.0
    sources:
      - url: https://get.helm.sh/helm-{version}-linux-{arch}.tar.gz
        checksum: "{url}.sha256sum"
  calicoctl:
    license: Apache-2.0
    sources:
      - before: "3.21"
        url: https://github.com/projectcalico/calicoctl/releases/download/{version}/calicoctl-linux-{arch}
      - url: https://github.com/projectcalico/calico/releases/download/{version}/calicoctl-linux-{arch}
        checksum: "{dir}/SHA256SUMS"
  docker:
    license: Apache-2.0
    arches: {amd64: x86_64, arm64: aarch64}
    sources:
      - url: https://download.docker.com/linux/static/stable/{arch}/docker-{number}.tgz
  cri-dockerd:
    license: Apache-2.0
    sources:
      - url: https://github.com/Mirantis/cri-dockerd/releases/download/{version}/cri-dockerd-{number}.{arch}.tgz
  docker-registry:
    license: Apache-2.0
    # Existing manifests name the major alone.
    aliases: {"2": v2.8.3, "3": v3.1.2}
    sources:
      - url: https://github.com/distribution/distribution/releases/download/{version}/registry_{number}_linux_{arch}.tar.gz
        checksum: "{url}.sha256"
  harbor:
    license: Apache-2.0
    sources:
      # Installers for arm64 begin with 2.16.
      - before: "2.16"
        arches: [amd64]
        url: https://github.com/goharbor/harbor/releases/download/{version}/harbor-offline-installer-{version}.tgz
      - url: https://github.com/goharbor/harbor/releases/download/{version}/harbor-offline-installer-{version}-{arch}.tgz
  docker-compose:
    license: Apache-2.0
    arches: {amd64: x86_64, arm64: aarch64}
    sources:
      - before: "2"
        url: https://github.com/docker/compose/releases/download/{number}/docker-compose-Linux-{arch}
        checksum: "{url}.sha256"
      - url: https://github.com/docker/compose/releases/download/{version}/docker-compose-linux-{arch}
        checksum: "{url}.sha256"
  node-exporter:
    license: Apache-2.0
    sources:
      - url: https://github.com/prometheus/node_exporter/releases/download/{version}/node_exporter-{number}.linux-{arch}.tar.gz
        checksum: "{dir}/sha256sums.txt"

# What goes with a minor of Kubernetes. The images are the ones that its kubeadm asks for by name, besides those of the
# release itself: the constants PauseVersion and CoreDNSVersion, and what SupportedEtcdVersion has for the minor itself
# (cmd/kubeadm/app/constants), as of v1.31.14, v1.32.13, v1.33.13, v1.34.4, v1.35.12, v1.36.8 and
# v1.37.3, which has no entry for 1.37 and takes the nearest.
# `release` is that version: kk upgrade plan goes through it. The entry of the highest minor that is not above the asked one is meant.
defaults:
  - kubernetes: "1.21"
    versions: {etcd: v3.4.13, containerd: v1.6.2, runc: v1.1.1, cni: v0.9.1, crictl: v1.22.0, helm: v3.6.3}
    images:
      - registry.k8s.io/pause:3.4.1
      - registry.k8s.io/coredns/coredns:v1.8.0
  - kubernetes: "1.31"
    release: v1.31.14
    versions: {etcd: v3.5.33, containerd: v2.3.6, runc: v1.4.3, cni: v1.9.1, crictl: v1.36.0, helm: v4.2.4, cri-dockerd: v0.4.3}
    images:
      - registry.k8s.io/pause:3.10
      - registry.k8s.io/etcd:3.5.24-0
      - registry.k8s.io/coredns/coredns:v1.11.3
  - kubernetes: "1.32"
    release: v1.32.13
    versions: {etcd: v3.5.33, containerd: v2.3.6, runc: v1.4.3, cni: v1.9.1, crictl: v1.36.0, helm: v4.2.4, cri-dockerd: v0.4.3}
    images:
      - registry.k8s.io/pause:3.10
      - registry.k8s.io/etcd:3.5.24-0
      - registry.k8s.io/coredns/coredns:v1.11.3
  - kubernetes: "1.33"
    release: v1.33.13
    versions: {etcd: v3.5.33, containerd: v2.3.6, runc: v1.4.3, cni: v1.9.1, crictl: v1.36.0, helm: v4.2.4, cri-dockerd: v0.4.3}
    images:
      - registry.k8s.io/pause:3.10
      - registry.k8s.io/etcd:3.5.24-0
      - registry.k8s.io/coredns/coredns:v1.12.0
  - kubernetes: "1.34"
    release: v1.34.4
    versions: {etcd: v3.6.15, containerd: v2.3.6, runc: v1.4.3, cni: v1.9.1, crictl: v1.36.0, helm: v4.2.4, cri-dockerd: v0.4.3}
    images:
      - registry.k8s.io/pause:3.10.1
      - registry.k8s.io/etcd:3.6.5-0
      - registry.k8s.io/coredns/coredns:v1.12.1
  - kubernetes: "1.35"
    release: v1.35.12
    versions: {etcd: v3.6.15, containerd: v2.3.6, runc: v1.4.3, cni: v1.9.1, crictl: v1.36.0, helm: v4.2.4, cri-dockerd: v0.4.3}
    images:
      - registry.k8s.io/pause:3.10.1
      - registry.k8s.io/etcd:3.6.6-0
      - registry.k8s.io/coredns/coredns:v1.13.1
  - kubernetes: "1.36"
    release: v1.36.8
    versions: {etcd: v3.6.15, containerd: v2.3.6, runc: v1.4.3, cni: v1.9.1, crictl: v1.36.0, helm: v4.2.4, cri-dockerd: v0.4.3}
    images:
      - registry.k8s.io/pause:3.10.2
      - registry.k8s.io/etcd:3.6.8-0
      - registry.k8s.io/coredns/coredns:v1.14.2
  - kubernetes: "1.37"
    release: v1.37.3
    versions: {etcd: v3.7.1, containerd: v2.3.6, runc: v1.4.3, cni: v1.9.1, crictl: v1.36.0, helm: v4.2.4, cri-dockerd: v0.4.3}
    images:
      - registry.k8s.io/pause:3.10.2
      - registry.k8s.io/etcd:3.7.0-0
      - registry.k8s.io/coredns/coredns:v1.14.6

# What `kk create manifest` adds for what a cluster file may name.
choices:
  # spec.controlPlaneEndpoint.internalLoadbalancer
  loadbalancers:
    haproxy: {images: ["docker.io/library/haproxy:3.2.26"]}
    keepalived: {images: ["docker.io/osixia/keepalived:2.3.4"]}
    kube-vip: {images: ["ghcr.io/kube-vip/kube-vip:v1.2.3"]}
    none: {}
  # spec.network.plugin: those that kk installs.
  networks:
    calico: {images: ["quay.io/calico/node:v3.31.7", "quay.io/calico/cni:v3.31.7", "quay.io/calico/kube-controllers:v3.31.7", "quay.io/calico/typha:v3.31.7"]}
    flannel: {images: ["ghcr.io/flannel-io/flannel:v0.28.4", "ghcr.io/flannel-io/flannel-cni-plugin:v1.9.1-flannel1"]}
    cilium: {addons: [cilium]}
    none: {}
  # spec.kubernetes.containerManager. containerd is carried for both.
  runtimes:
    containerd: {}
    docker: {versions: {docker: 26.1.4, cri-dockerd: v0.4.3}}
  # spec.registry.type
  registries:
    registry: {versions: {docker-registry: v3.1.2}}
    harbor: {versions: {harbor: v2.15.2, docker: 26.1.4, docker-compose: v2.26.1}}

# Mirror rules by the value of KKZONE. They cover only what kk itself pins, so a public mirror never sees the name of a private image.
zones:
  # DaoCloud/public-image-mirror (README.md, allows.txt) and DaoCloud/public-binary-files-mirror (README.md)
  cn:
    - registry.k8s.io=https://m.daocloud.io/registry.k8s.io
    - docker.io/istio=https://m.daocloud.io/docker.io/istio
    - docker.io/library/busybox=https://m.daocloud.io/docker.io/library/busybox
    - docker.io/library/haproxy=https://m.daocloud.io/docker.io/library/haproxy
    - docker.io/osixia=https://m.daocloud.io/docker.io/osixia
    - docker.io/rancher=https://m.daocloud.io/docker.io/rancher
    - docker.io/victoriametrics=https://m.daocloud.io/docker.io/victoriametrics
    - ghcr.io/flannel-io=https://m.daocloud.io/ghcr.io/flannel-io
    - ghcr.io/headlamp-k8s=https://m.daocloud.io/ghcr.io/headlamp-k8s
    - ghcr.io/kube-vip=https://m.daocloud.io/ghcr.io/kube-vip
    - quay.io/calico=https://m.daocloud.io/quay.io/calico
    - quay.io/prometheus=https://m.daocloud.io/quay.io/prometheus
    - dl.k8s.io=https://files.m.daocloud.io/dl.k8s.io
    - download.docker.com=https://files.m.daocloud.io/download.docker.com
    - get.helm.sh=https://files.m.daocloud.io/get.helm.sh
    - github.com/Mirantis=https://files.m.daocloud.io/github.com/Mirantis
    - github.com/containerd=https://files.m.daocloud.io/github.com/containerd
    - github.com/containernetworking=https://files.m.daocloud.io/github.com/containernetworking
    - github.com/distribution=https://files.m.daocloud.io/github.com/distribution
    - github.com/docker=https://files.m.daocloud.io/github.com/docker
    - github.com/etcd-io=https://files.m.daocloud.io/github.com/etcd-io
    - github.com/goharbor=https://files.m.daocloud.io/github.com/goharbor
    - github.com/k3s-io=https://files.m.daocloud.io/github.com/k3s-io
    - github.com/kubernetes-sigs=https://files.m.daocloud.io/github.com/kubernetes-sigs
    - github.com/opencontainers=https://files.m.daocloud.io/github.com/opencontainers
    - github.com/projectcalico=https://files.m.daocloud.io/github.com/projectcalico
    - github.com/prometheus=https://files.m.daocloud.io/github.com/prometheus
