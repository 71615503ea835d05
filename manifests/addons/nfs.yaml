about: Volumes in directories of an existing NFS server
note: >-
  Set nfs.server and nfs.path in the values of the addon, and install the NFS client on every node. The latest release is of
  March 2023.
namespace: nfs-provisioner
chart:
  name: nfs-subdir-external-provisioner
  version: 4.0.18
  repo: https://kubernetes-sigs.github.io/nfs-subdir-external-provisioner
images:
  - registry.k8s.io/sig-storage/nfs-subdir-external-provisioner:v4.0.2
