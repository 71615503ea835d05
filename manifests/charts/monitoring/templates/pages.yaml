apiVersion: v1
kind: Secret
metadata: {name: pages, namespace: {{ .Release.Namespace }}}
stringData:
  haproxy.cfg: {{ tpl (.Files.Get "pages.cfg") . | toJson }}
  pages.pem: {{ printf "%s\n%s\n" (trim .Values.pages.certificate) (trim .Values.pages.key) | toJson }}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: dashboards, namespace: {{ .Release.Namespace }}}
data:
{{- range $path, $_ := .Files.Glob "dashboards/*.yaml" }}
  {{ base $path | trimSuffix ".yaml" }}.json: {{ include "monitoring.vmui" ($.Files.Get $path | fromYaml) | toJson }}
{{- end }}
---
apiVersion: v1
kind: Service
metadata: {name: pages, namespace: {{ .Release.Namespace }}, labels: {app.kubernetes.io/name: pages}}
spec:
  type: NodePort
  selector: {app.kubernetes.io/name: pages}
  ports: [{name: https, port: 443, targetPort: https, nodePort: {{ .Values.pages.nodePort }}}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: pages, namespace: {{ .Release.Namespace }}}
spec:
  replicas: {{ .Values.pages.replicas }}
  selector: {matchLabels: {app.kubernetes.io/name: pages}}
  strategy: {rollingUpdate: {maxSurge: 0, maxUnavailable: 1}}
  template:
    metadata:
      labels: {app.kubernetes.io/name: pages}
      annotations:
        kk.dev/config-sha256: {{ printf "%s%s" (tpl (.Files.Get "pages.cfg") .) .Values.pages.certificate | sha256sum }}
    spec:
      automountServiceAccountToken: false
      securityContext: {{ include "monitoring.unprivileged" . }}
{{ include "monitoring.placement" "pages" | indent 6 }}
      containers:
        - name: haproxy
          image: {{ .Values.images.haproxy }}
          command: [haproxy, -W, -db, -f, /etc/pages/haproxy.cfg]
          ports: [{name: https, containerPort: 8443}, {name: metrics, containerPort: 8404}]
          readinessProbe: {httpGet: {path: /healthz, port: metrics}, periodSeconds: 3}
          livenessProbe: {httpGet: {path: /healthz, port: metrics}, periodSeconds: 15, failureThreshold: 6}
          resources: {requests: {cpu: 10m, memory: 32Mi}}
          securityContext: {{ include "monitoring.confined" . }}
          volumeMounts: [{name: config, mountPath: /etc/pages}, {name: console, mountPath: /etc/console}]
        - name: dashboards
          image: {{ .Values.images.dashboards }}
          args:
            - -httpListenAddr=127.0.0.1:8428
            - -storageDataPath=/data
            - -memory.allowedBytes=32MB
            - -vmui.customDashboardsPath=/dashboards
          resources: {requests: {cpu: 5m, memory: 32Mi}, limits: {memory: 256Mi}}
          securityContext: {{ include "monitoring.confined" . }}
          volumeMounts: [{name: dashboards, mountPath: /dashboards}, {name: data, mountPath: /data}]
      volumes:
        - {name: config, secret: {secretName: pages}}
        - {name: console, secret: {secretName: console}}
        - name: dashboards
          projected: {sources: [{configMap: {name: dashboards}}, {configMap: {name: application-dashboards, optional: true}}]}
        - {name: data, emptyDir: {}}
