{{- /* Control planes are taken where there are too few workers. */ -}}
{{- define "monitoring.placement" -}}
tolerations:
  - {key: node-role.kubernetes.io/control-plane, operator: Exists, effect: NoSchedule}
{{- /* These run once and keep no data. By default, they would stay on a node that is down for five minutes. */}}
{{- if has . (list "kube-state-metrics" "grafana") }}
  - {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 20}
  - {key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute, tolerationSeconds: 20}
{{- end }}
affinity:
  nodeAffinity:
    preferredDuringSchedulingIgnoredDuringExecution:
      - weight: 10
        preference: {matchExpressions: [{key: node-role.kubernetes.io/control-plane, operator: DoesNotExist}]}
  podAntiAffinity:
    requiredDuringSchedulingIgnoredDuringExecution:
      - topologyKey: kubernetes.io/hostname
        labelSelector: {matchLabels: {app.kubernetes.io/name: {{ . }}}}
{{- end -}}

{{- define "monitoring.unprivileged" -}}
{runAsNonRoot: true, runAsUser: 65534, runAsGroup: 65534, fsGroup: 65534, seccompProfile: {type: RuntimeDefault}}
{{- end -}}

{{- define "monitoring.confined" -}}
{allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
{{- end -}}

{{- /* What the pods that store metrics are called. */ -}}
{{- define "monitoring.engine" -}}
{{- $names := dict "prometheus" "prometheus" "victoriametrics" "victoria-metrics" -}}
{{- get $names .Values.engine | required "engine is prometheus or victoriametrics" -}}
{{- end -}}
