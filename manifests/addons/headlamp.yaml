about: Headlamp, a web interface to see and change what runs in the cluster
note: >-
  It is a page of monitoring, with the same login: write monitoring: {enabled: true} into the cluster file too. The account admin may
  change everything in the cluster, viewer only reads. Graphs need the addon metrics-server.
namespace: monitoring
chart: {name: headlamp, version: 1.0.0}
needs: [monitoring]
images:
  - ghcr.io/headlamp-k8s/headlamp:v0.45.0
  - docker.io/library/haproxy:3.2.26
  # For terminals.
  - docker.io/victoriametrics/victoria-metrics:v1.151.0
