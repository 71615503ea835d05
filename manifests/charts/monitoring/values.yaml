# kk fills these in from the cluster file. Who installs the chart with plain Helm sets `hosts` and `pages` at least.

# Label of all alerts.
cluster: cluster
# Name of the cluster in its DNS.
clusterDomain: cluster.local

# What stores metrics and evaluates the rules: prometheus or victoriametrics.
engine: prometheus

images:
  prometheus: quay.io/prometheus/prometheus:v3.16.0
  alertmanager: quay.io/prometheus/alertmanager:v0.35.0
  kubeStateMetrics: registry.k8s.io/kube-state-metrics/kube-state-metrics:v2.20.0
  haproxy: docker.io/library/haproxy:3.2.26
  # Shows dashboards; it stores nothing.
  dashboards: docker.io/victoriametrics/victoria-metrics:v1.151.0
  # Of engine victoriametrics.
  victoriametrics: docker.io/victoriametrics/victoria-metrics:v1.151.0
  vmalert: docker.io/victoriametrics/vmalert:v1.151.0
  # Passes alerts on to robots of messengers: kk itself.
  relay: kk.local/kk:v0.1.0
  # Grafana runs where its image is named here.
  grafana: ""

# Of either engine.
prometheus:
  # Each has its own copy of the history, on a node of its own.
  replicas: 2
  retention: 15d
  size: 20Gi
  # At this size the oldest data goes. Less than `size`, in Prometheus' units.
  retentionSize: 16GB
  # VictoriaMetrics takes no more samples when less than this is free.
  minFreeSpace: 4GB
  # Empty: the default class of the cluster.
  storageClass: ""
  memory: 400Mi
  # As in Prometheus' configuration: another system that gets all samples. Not of VictoriaMetrics.
  remoteWrite: []

alertmanager:
  replicas: 2
  # Alertmanager's own configuration.
  config:
    route: {receiver: none}
    receivers: [{name: none}]

# Robots of DingTalk, WeCom and Feishu, to which Alertmanager posts at http://alert-relay:9095/NAME, and the template of their messages.
relay:
  template: ""
  # [{name: ops, type: dingtalk, url: https://..., secret: ..., language: en}]
  robots: []

# Machines with a node_exporter on port 9100: [{name: node1, address: 192.0.2.11}]
hosts: []
# Metrics of etcd's members, without TLS: [{name: node1, address: "192.0.2.11:2381"}]
etcd: []

# Components that every node, or every control plane, runs.
components: [kube-controller-manager, kube-scheduler, kube-proxy]
# Those of them that listen on 127.0.0.1 alone. A proxy on each node leads Prometheus to them, and nobody else, on ports that are
# higher by 100.
loopback: [kube-controller-manager, kube-scheduler, kube-proxy]
# Addresses that may ask these proxies. Empty: all.
clients: []

# What is asked every ten seconds whether it answers:
# [{name: registry, tls: true, path: /v2/, host: registry.example.org, expect: "200,401",
#   servers: [{name: node5, address: "192.0.2.15:443"}]}]
probes: []

# The pages of Prometheus, Alertmanager and the dashboards, behind one address.
pages:
  # Where browsers find them; alerts link to it.
  address: https://localhost:30900
  replicas: 2
  nodePort: 30900
  # PEM.
  certificate: ""
  key: ""
  # Passwords as crypt(3) has them: [{name: admin, password: "$2b$05$...", admin: true}]. Who is no admin changes nothing.
  users: []
