about: Prometheus, Alertmanager, rules and dashboards
namespace: monitoring
chart: {name: monitoring, version: 1.0.0}
needs: [local-path]
components: {node-exporter: v1.12.1, kk: v0.1.0}
images:
  - quay.io/prometheus/prometheus:v3.16.0
  - quay.io/prometheus/alertmanager:v0.35.0
  - registry.k8s.io/kube-state-metrics/kube-state-metrics:v2.20.0
  - docker.io/victoriametrics/victoria-metrics:v1.151.0
  # Evaluates the rules with the engine victoriametrics.
  - docker.io/victoriametrics/vmalert:v1.151.0
  - docker.io/library/haproxy:3.2.26
  # Made of kk itself.
  - kk.local/kk:v0.1.0
