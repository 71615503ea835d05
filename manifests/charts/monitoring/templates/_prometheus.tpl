{{- /* The containers of engine `prometheus`. */ -}}
{{- define "monitoring.prometheus" -}}
- name: prometheus
  image: {{ .Values.images.prometheus }}
  args:
    - --config.file=/etc/prometheus/prometheus.yaml
    - --config.auto-reload
    - --storage.tsdb.path=/prometheus
    - --storage.tsdb.retention.time={{ .Values.prometheus.retention }}
    - --storage.tsdb.retention.size={{ .Values.prometheus.retentionSize }}
    - --web.external-url={{ .Values.pages.address }}/prometheus/
  env:
    - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
  ports: [{name: http, containerPort: 9090}]
  startupProbe: {httpGet: {path: /prometheus/-/ready, port: http}, periodSeconds: 3, failureThreshold: 300}
  readinessProbe: {httpGet: {path: /prometheus/-/ready, port: http}, periodSeconds: 5}
  livenessProbe: {httpGet: {path: /prometheus/-/healthy, port: http}, periodSeconds: 15, failureThreshold: 6, timeoutSeconds: 5}
  resources: {requests: {cpu: 100m, memory: {{ .Values.prometheus.memory }}}}
  securityContext: {{ include "monitoring.confined" . }}
  volumeMounts:
    - {name: config, mountPath: /etc/prometheus}
    - {name: applications, mountPath: /etc/application-rules}
    - {name: data, mountPath: /prometheus}
{{- end -}}
