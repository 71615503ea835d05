about: Volumes in directories on nodes, as the default storage class
namespace: kube-system
chart: {name: local-path, version: 1.0.0}
images:
  - docker.io/rancher/local-path-provisioner:v0.0.37
  # The pods that make and remove the folders.
  - docker.io/library/haproxy:3.2.26
