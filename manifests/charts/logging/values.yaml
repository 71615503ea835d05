images:
  server: docker.io/victoriametrics/victoria-logs:v1.53.0
  agent: docker.io/victoriametrics/vlagent:v1.53.0
retention: 15d
# At this size the oldest days go.
maxSize: 16GB
size: 20Gi
# Empty: the default class of the cluster.
storageClass: ""
