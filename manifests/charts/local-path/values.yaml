images:
  provisioner: docker.io/rancher/local-path-provisioner:v0.0.37
  # Makes and removes folders. Any image with a shell will do, so this one is among a cluster's own.
  helper: docker.io/library/haproxy:3.2.26
# Where volumes lie on nodes.
path: /var/lib/kk/volumes
# Whether claims that name no class get this one.
default: true
