about: Logs of all pods in VictoriaLogs, with a page to search them
namespace: monitoring
chart: {name: logging, version: 1.0.0}
needs: [local-path]
images:
  - docker.io/victoriametrics/victoria-logs:v1.53.0
  - docker.io/victoriametrics/vlagent:v1.53.0
