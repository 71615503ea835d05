# A gateway with two ports, a volume, a directory of the node, a Redis of the site, and an alert of its own.
apiVersion: kubekey.kubesphere.io/v1alpha2
kind: Application
metadata: {name: gatekeeper}
spec:
  version: 1.0.0
  release: 1
  https: true
  settings:
    - {name: domain, ask: Domain of the gateway, askZh: 网关的域名, example: example.com}
    - {name: redis, ask: Address of the site's Redis, askZh: 现场 Redis 的地址, example: 192.0.2.7}
    - {name: copies, ask: Number of pods, askZh: Pod 数量, default: 2, min: 1, max: 9}
    - {name: rejectedLimit, ask: Rejected requests a minute that raise an alert, askZh: 每分钟拒绝多少请求时告警, default: 10}
  external:
    redis: {address: "{{ redis }}", port: 6379}
  services:
    gatekeeper:
      image: registry.example.com/gatekeeper:1.0.0
      args: [--redis, "redis:6379"]
      copies: "{{ copies }}"
      spread: separateHosts
      stableNames: true
      ports:
        - {name: proxy, port: 8000, address: "api.{{ domain }}", nodePort: 30080}
        - {name: admin, port: 8001, address: "admin.{{ domain }}", nodePort: 30081}
      ready: {port: 8001, path: /ready}
      alive: {port: 8000}
      metrics: {port: 8001}
      resources: {cpu: 50m, memory: 64Mi, limits: {cpu: 1, memory: 512Mi}}
      data: {path: /var/lib/gatekeeper, size: 10Gi}
      hostPaths: {/data0: /data0}
  check: {service: gatekeeper, port: 8001, path: /ready}
  alerts:
    - name: GatekeeperRejectsRequests
      expr: sum(increase(gatekeeper_rejected_total{namespace="{{ application }}"}[1m])) > {{ rejectedLimit }}
      severity: critical
      summary: "The gateway rejects {{ $value | humanize }} requests a minute"
      summaryZh: "网关每分钟拒绝 {{ $value | humanize }} 个请求"
      action: kk app logs {{ application }} -f CLUSTER.yaml
  dashboards:
    - title: Traffic
      panels:
        - title: Rejected requests
          query: sum by (pod) (rate(gatekeeper_rejected_total{namespace="{{ application }}"}[2m]))
          legend: "{{pod}}"
