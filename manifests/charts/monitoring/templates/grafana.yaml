{{- if .Values.images.grafana }}
# It keeps nothing of its own: data source and dashboards come from here, and who may see it has logged in before.
apiVersion: v1
kind: ConfigMap
metadata: {name: grafana, namespace: {{ .Release.Namespace }}}
data:
  datasources.yaml: |
    apiVersion: 1
    datasources:
      - {uid: prometheus, name: Prometheus, type: prometheus, access: proxy, isDefault: true, url: "http://prometheus.{{ .Release.Namespace }}.svc:9090/prometheus/"}
  providers.yaml: |
    apiVersion: 1
    providers:
      - {name: kk, type: file, options: {path: /etc/dashboards}}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: grafana-dashboards, namespace: {{ .Release.Namespace }}}
data:
{{- range $path, $_ := .Files.Glob "dashboards/*.yaml" }}
  {{ base $path | trimSuffix ".yaml" }}.json: {{ include "monitoring.grafana" ($.Files.Get $path | fromYaml) | toJson }}
{{- end }}
---
apiVersion: v1
kind: Service
metadata: {name: grafana, namespace: {{ .Release.Namespace }}}
spec:
  selector: {app.kubernetes.io/name: grafana}
  ports: [{name: http, port: 3000}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: grafana, namespace: {{ .Release.Namespace }}}
spec:
  replicas: 1
  selector: {matchLabels: {app.kubernetes.io/name: grafana}}
  template:
    metadata: {labels: {app.kubernetes.io/name: grafana}}
    spec:
      automountServiceAccountToken: false
      securityContext: {runAsNonRoot: true, runAsUser: 472, runAsGroup: 472, fsGroup: 472, seccompProfile: {type: RuntimeDefault}}
{{ include "monitoring.placement" "grafana" | indent 6 }}
      containers:
        - name: grafana
          image: {{ .Values.images.grafana }}
          env:
            - {name: GF_SERVER_ROOT_URL, value: "{{ .Values.pages.address }}/grafana/"}
            - {name: GF_SERVER_SERVE_FROM_SUB_PATH, value: "true"}
            - {name: GF_AUTH_ANONYMOUS_ENABLED, value: "true"}
            - {name: GF_AUTH_ANONYMOUS_ORG_ROLE, value: Viewer}
            - {name: GF_AUTH_DISABLE_LOGIN_FORM, value: "true"}
            # What would ask the Internet.
            - {name: GF_ANALYTICS_REPORTING_ENABLED, value: "false"}
            - {name: GF_ANALYTICS_CHECK_FOR_UPDATES, value: "false"}
            - {name: GF_ANALYTICS_CHECK_FOR_PLUGIN_UPDATES, value: "false"}
            - {name: GF_NEWS_NEWS_FEED_ENABLED, value: "false"}
            - {name: GF_PLUGINS_PREINSTALL_DISABLED, value: "true"}
            - {name: GF_PLUGINS_PUBLIC_KEY_RETRIEVAL_DISABLED, value: "true"}
          ports: [{name: http, containerPort: 3000}]
          readinessProbe: {httpGet: {path: /grafana/api/health, port: http}, periodSeconds: 3}
          livenessProbe: {httpGet: {path: /grafana/api/health, port: http}, periodSeconds: 15, failureThreshold: 6}
          resources: {requests: {cpu: 10m, memory: 128Mi}, limits: {memory: 512Mi}}
          volumeMounts:
            - {name: settings, mountPath: /etc/grafana/provisioning/datasources/datasources.yaml, subPath: datasources.yaml}
            - {name: settings, mountPath: /etc/grafana/provisioning/dashboards/providers.yaml, subPath: providers.yaml}
            - {name: dashboards, mountPath: /etc/dashboards}
            - {name: data, mountPath: /var/lib/grafana}
      volumes:
        - {name: settings, configMap: {name: grafana}}
        - name: dashboards
          projected: {sources: [{configMap: {name: grafana-dashboards}}, {configMap: {name: application-grafana, optional: true}}]}
        - {name: data, emptyDir: {}}
{{- end }}
