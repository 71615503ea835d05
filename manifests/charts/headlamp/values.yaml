images:
  headlamp: ghcr.io/headlamp-k8s/headlamp:v0.45.0
  haproxy: docker.io/library/haproxy:3.2.26
  # What terminals on nodes and beside containers run in. Any image with a shell and the user root will do, so this one is of monitoring.
  terminal: docker.io/victoriametrics/victoria-metrics:v1.151.0

# What Headlamp calls the cluster.
cluster: main

# ClusterRoles of who logs in as `admin` and as `viewer` at the address of monitoring. With an empty list the account does not get in.
roles:
  admin: [cluster-admin]
  viewer: [view, headlamp-viewer]
