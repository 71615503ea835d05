{{- /* The containers of engine `victoriametrics`: one asks the targets, stores and answers, the other evaluates the rules. */ -}}
{{- define "monitoring.victoriametrics" -}}
{{- if .Values.prometheus.remoteWrite }}{{ fail "engine victoriametrics has no remoteWrite: take engine prometheus" }}{{ end -}}
- name: victoria-metrics
  image: {{ .Values.images.victoriametrics }}
  args:
    - -httpListenAddr=:9090
    - -http.pathPrefix=/prometheus
    - -promscrape.config=/etc/prometheus/prometheus.yaml
    - -promscrape.configCheckInterval=30s
    - -storageDataPath=/storage
    - -retentionPeriod={{ .Values.prometheus.retention }}
    # It has no limit by size: it takes no more samples when so little is left of the disk.
    - -storage.minFreeDiskSpaceBytes={{ .Values.prometheus.minFreeSpace }}
    - -vmalert.proxyURL=http://127.0.0.1:8880
  ports: [{name: http, containerPort: 9090}]
  startupProbe: {httpGet: {path: /prometheus/-/ready, port: http}, periodSeconds: 3, failureThreshold: 300}
  readinessProbe: {httpGet: {path: /prometheus/-/ready, port: http}, periodSeconds: 5}
  livenessProbe: {httpGet: {path: /prometheus/-/healthy, port: http}, periodSeconds: 15, failureThreshold: 6, timeoutSeconds: 5}
  resources: {requests: {cpu: 100m, memory: {{ .Values.prometheus.memory }}}}
  securityContext: {{ include "monitoring.confined" . }}
  volumeMounts:
    - {name: config, mountPath: /etc/prometheus}
    - {name: data, mountPath: /storage}
- name: vmalert
  image: {{ .Values.images.vmalert }}
  args:
    - -httpListenAddr=127.0.0.1:8880
    - -rule=/etc/prometheus/rules-*.yaml
    - -rule=/etc/application-rules/*.yaml
    - -configCheckInterval=30s
    - -evaluationInterval=30s
    - -datasource.url=http://127.0.0.1:9090/prometheus
    # Where it keeps the state of alerts over a restart.
    - -remoteWrite.url=http://127.0.0.1:9090/prometheus
    - -remoteRead.url=http://127.0.0.1:9090/prometheus
{{- range until (int .Values.alertmanager.replicas) }}
    - -notifier.url=http://alertmanager-{{ . }}.alertmanager.{{ $.Release.Namespace }}.svc.{{ $.Values.clusterDomain }}:9093/alertmanager
{{- end }}
    - -external.label=cluster={{ .Values.cluster }}
    - -external.url={{ .Values.pages.address }}/prometheus
    - {{ `-external.alert.source=vmui/#/?g0.expr={{.Expr|queryEscape}}` | quote }}
  resources: {requests: {cpu: 10m, memory: 32Mi}, limits: {memory: 512Mi}}
  securityContext: {{ include "monitoring.confined" . }}
  volumeMounts: [{name: config, mountPath: /etc/prometheus}, {name: applications, mountPath: /etc/application-rules}]
{{- end -}}
