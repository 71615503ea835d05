{{- range $role, $rights := .Values.roles }}
{{- if $rights }}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: headlamp-{{ $role }}, namespace: {{ $.Release.Namespace }}}
{{- range $rights }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: "headlamp-{{ $role }}-{{ . }}"}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: {{ . | quote }}}
subjects: [{kind: ServiceAccount, name: headlamp-{{ $role }}, namespace: {{ $.Release.Namespace }}}]
{{- end }}
---
apiVersion: v1
kind: Service
metadata: {name: headlamp-{{ $role }}, namespace: {{ $.Release.Namespace }}}
spec:
  selector: {app.kubernetes.io/name: headlamp, app.kubernetes.io/component: {{ $role }}}
  ports: [{name: https, port: 8443}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: headlamp-{{ $role }}, namespace: {{ $.Release.Namespace }}}
spec:
  replicas: 1
  selector: {matchLabels: {app.kubernetes.io/name: headlamp, app.kubernetes.io/component: {{ $role }}}}
  template:
    metadata:
      labels: {app.kubernetes.io/name: headlamp, app.kubernetes.io/component: {{ $role }}}
      annotations: {kk.dev/config-sha256: {{ $.Files.Get "proxy.cfg" | sha256sum }}}
    spec:
      serviceAccountName: headlamp-{{ $role }}
      # Headlamp alone gets a token: see its volume.
      automountServiceAccountToken: false
      securityContext: {runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
      tolerations:
        - {key: node-role.kubernetes.io/control-plane, operator: Exists, effect: NoSchedule}
        # People look at the console when a node is down. By default, it would stay on that node for five minutes.
        - {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 20}
        - {key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute, tolerationSeconds: 20}
      containers:
        - name: headlamp
          image: {{ $.Values.images.headlamp }}
          args:
            - -in-cluster
            - -in-cluster-context-name={{ $.Values.cluster }}
            # Only the proxy beside it gets there, which is what makes the token safe to use for all who come from it.
            - -listen-addr=127.0.0.1
            - -unsafe-use-service-account-token
            # For the name that it shows.
            - -proxy-auth
            - -base-url=/headlamp
            - -node-shell-image={{ $.Values.images.terminal }}
            - -pod-debug-image={{ $.Values.images.terminal }}
          # No plugins: the one of the image is for a Prometheus without a login.
          env: [{name: HEADLAMP_STATIC_PLUGINS_DIR, value: ""}]
          resources: {requests: {cpu: 10m, memory: 64Mi}, limits: {memory: 512Mi}}
          # The user of the image, whose files they are: Headlamp writes its path into its pages when it starts.
          securityContext: {runAsUser: 100, runAsGroup: 101, allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
          volumeMounts: [{name: token, mountPath: /var/run/secrets/kubernetes.io/serviceaccount, readOnly: true}]
        - name: proxy
          image: {{ $.Values.images.haproxy }}
          command: [haproxy, -W, -db, -f, /etc/proxy/proxy.cfg]
          ports: [{name: https, containerPort: 8443}, {name: health, containerPort: 8404}]
          readinessProbe: {httpGet: {path: /readyz, port: health}, periodSeconds: 3}
          livenessProbe: {httpGet: {path: /healthz, port: health}, periodSeconds: 15, failureThreshold: 6}
          resources: {requests: {cpu: 5m, memory: 32Mi}}
          securityContext: {runAsUser: 65534, runAsGroup: 65534, allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
          volumeMounts: [{name: config, mountPath: /etc/proxy}, {name: console, mountPath: /etc/console}]
      volumes:
        - name: token
          projected:
            sources:
              - serviceAccountToken: {path: token}
              - configMap: {name: kube-root-ca.crt, items: [{key: ca.crt, path: ca.crt}]}
              - downwardAPI: {items: [{path: namespace, fieldRef: {fieldPath: metadata.namespace}}]}
        - {name: config, configMap: {name: headlamp}}
        # Of the release `monitoring`.
        - {name: console, secret: {secretName: console}}
{{- end }}
{{- end }}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: headlamp, namespace: {{ .Release.Namespace }}}
data:
  proxy.cfg: {{ .Files.Get "proxy.cfg" | toJson }}
---
# What belongs to no namespace, and what the role `view` leaves out for that. Secrets are not among it.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: headlamp-viewer}
rules:
  - apiGroups: [""]
    resources: [nodes, persistentvolumes]
    verbs: [get, list, watch]
  - apiGroups: [storage.k8s.io]
    resources: [storageclasses]
    verbs: [get, list, watch]
  - apiGroups: [networking.k8s.io]
    resources: [ingressclasses]
    verbs: [get, list, watch]
  - apiGroups: [scheduling.k8s.io]
    resources: [priorityclasses]
    verbs: [get, list, watch]
  - apiGroups: [apiextensions.k8s.io]
    resources: [customresourcedefinitions]
    verbs: [get, list, watch]
  # Also without the addon metrics-server: Headlamp then says that it is missing, and not that something is forbidden.
  - apiGroups: [metrics.k8s.io]
    resources: [nodes, pods]
    verbs: [get, list]
