{{- /* Each engine has volumes of its own: neither reads the other's data. Its pods answer Prometheus' queries under Prometheus' name. */}}
{{- $name := include "monitoring.engine" . }}
apiVersion: v1
kind: ServiceAccount
metadata: {name: prometheus, namespace: {{ .Release.Namespace }}}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: prometheus}
rules:
  - apiGroups: [""]
    resources: [nodes, services, endpoints, pods]
    verbs: [get, list, watch]
  - apiGroups: [discovery.k8s.io]
    resources: [endpointslices]
    verbs: [get, list, watch]
  - apiGroups: [""]
    resources: [nodes/metrics]
    verbs: [get]
  - nonResourceURLs: [/metrics, /metrics/slis, /metrics/cadvisor, /metrics/probes]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: prometheus}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: prometheus}
subjects: [{kind: ServiceAccount, name: prometheus, namespace: {{ .Release.Namespace }}}]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: prometheus, namespace: {{ .Release.Namespace }}}
data:
  prometheus.yaml: |
{{ tpl (.Files.Get "prometheus.yaml") . | indent 4 }}
{{- range $path, $_ := .Files.Glob "rules/*.yaml" }}
  {{ base $path }}: |
{{ $.Files.Get $path | indent 4 }}
{{- end }}
---
apiVersion: v1
kind: Service
metadata: {name: prometheus, namespace: {{ .Release.Namespace }}, labels: {app.kubernetes.io/name: prometheus}}
spec:
  # Each replica has a name of its own.
  clusterIP: None
  selector: {app.kubernetes.io/name: prometheus}
  ports: [{name: http, port: 9090}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: {{ $name }}, namespace: {{ .Release.Namespace }}}
spec:
  serviceName: prometheus
  replicas: {{ .Values.prometheus.replicas }}
  podManagementPolicy: Parallel
  selector: {matchLabels: {app.kubernetes.io/name: prometheus}}
  template:
    metadata: {labels: {app.kubernetes.io/name: prometheus}}
    spec:
      serviceAccountName: prometheus
      terminationGracePeriodSeconds: 120
      securityContext: {{ include "monitoring.unprivileged" . }}
{{ include "monitoring.placement" "prometheus" | indent 6 }}
      containers:
{{ include (printf "monitoring.%s" .Values.engine) . | indent 8 }}
      volumes:
        - {name: config, configMap: {name: prometheus}}
        # kk app deploy writes it.
        - {name: applications, configMap: {name: application-rules, optional: true}}
{{- /* A StatefulSet keeps the volumes that it was made with. */}}
{{- $old := lookup "apps/v1" "StatefulSet" .Release.Namespace $name }}
{{- if $old }}
  volumeClaimTemplates: {{ $old.spec.volumeClaimTemplates | toJson }}
{{- else }}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
{{- with .Values.prometheus.storageClass }}
        storageClassName: {{ . }}
{{- end }}
        resources: {requests: {storage: {{ .Values.prometheus.size }}}}
{{- end }}
