global:
  scrape_interval: 30s
{{- if eq .Values.engine "prometheus" }}
  evaluation_interval: 30s
  external_labels: {cluster: {{ .Values.cluster | quote }}, replica: "${POD_NAME}"}
rule_files: [/etc/prometheus/rules-*.yaml, /etc/application-rules/*.yaml]
alerting:
  # Both replicas raise the same alert.
  alert_relabel_configs: [{regex: replica, action: labeldrop}]
  alertmanagers:
    - path_prefix: /alertmanager
      static_configs:
        - targets:
{{- range until (int .Values.alertmanager.replicas) }}
            - alertmanager-{{ . }}.alertmanager.{{ $.Release.Namespace }}.svc.{{ $.Values.clusterDomain }}:9093
{{- end }}
{{- with .Values.prometheus.remoteWrite }}
remote_write: {{ toJson . }}
{{- end }}
{{- end }}
scrape_configs:
  - job_name: node
    static_configs:
{{- range .Values.hosts }}
      - {targets: ["{{ .address }}:9100"], labels: {node: {{ .name }}}}
{{- else }} []
{{- end }}

  - job_name: etcd
    static_configs:
{{- range .Values.etcd }}
      - {targets: [{{ .address | quote }}], labels: {node: {{ .name }}}}
{{- else }} []
{{- end }}

  - job_name: kube-apiserver
    scheme: https
    authorization: {credentials_file: /var/run/secrets/kubernetes.io/serviceaccount/token}
    tls_config: {ca_file: /var/run/secrets/kubernetes.io/serviceaccount/ca.crt, server_name: kubernetes}
    kubernetes_sd_configs: [{role: endpointslice, namespaces: {names: [default]}}]
    relabel_configs:
      - {source_labels: [__meta_kubernetes_service_name, __meta_kubernetes_endpointslice_port_name], regex: kubernetes;https, action: keep}
    metric_relabel_configs:
      # Histograms of every kind of object by every verb are most of all series: what no rule and no dashboard reads is left out.
      - {source_labels: [__name__], regex: "(apiserver_request_sli|apiserver_request_body|apiserver_response|apiserver_watch|apiserver_watch_events|etcd_request|workqueue|rest_client|apiserver_flowcontrol|apiserver_storage_data_key|apiserver_admission).*_bucket", action: drop}
      - {source_labels: [__name__, le], regex: "apiserver_request_duration_seconds_bucket;(0\\.005|0\\.025|0\\.05|0\\.15|0\\.2|0\\.3|0\\.45|0\\.7|0\\.8|1\\.25|1\\.5|(3|4|6|8|10|15|20|30|45)(\\.0)?)", action: drop}

  - job_name: kubelet
    scheme: https
    authorization: {credentials_file: /var/run/secrets/kubernetes.io/serviceaccount/token}
    # Kubelets sign their certificates themselves.
    tls_config: {insecure_skip_verify: true}
    kubernetes_sd_configs: [{role: node}]
    relabel_configs: &node [{source_labels: [__meta_kubernetes_node_name], target_label: node}]
    metric_relabel_configs:
      - {source_labels: [__name__], regex: "(storage_operation|kubelet_runtime_operations|kubelet_http_requests|kubelet_pleg|csi_operations|rest_client|workqueue|kubelet_pod_start|kubelet_pod_worker|kubelet_cgroup|kubelet_image_pull).*_bucket", action: drop}

  - job_name: cadvisor
    scheme: https
    metrics_path: /metrics/cadvisor
    authorization: {credentials_file: /var/run/secrets/kubernetes.io/serviceaccount/token}
    tls_config: {insecure_skip_verify: true}
    kubernetes_sd_configs: [{role: node}]
    relabel_configs: *node
    metric_relabel_configs:
      - {source_labels: [__name__], regex: "container_(blkio|fs_(inodes|io|reads_merged|sector|writes_merged)|last_seen|memory_(cache|failcnt|failures|kernel|mapped|max|swap|total)|network_tcp|network_udp|pressure|spec|start|tasks|threads|ulimits).*", action: drop}
      # The sum of a pod's containers, and slices of systemd.
      - {source_labels: [container, __name__], regex: ";container_(cpu|memory|fs).*", action: drop}

{{- range .Values.components }}
{{- $port := get (dict "kube-controller-manager" 10257 "kube-scheduler" 10259 "kube-proxy" 10249) . }}
{{- if has . $.Values.loopback }}{{ $port = add $port 100 }}{{ end }}

  - job_name: {{ . }}
{{- if ne . "kube-proxy" }}
    scheme: https
    authorization: {credentials_file: /var/run/secrets/kubernetes.io/serviceaccount/token}
    # They sign their certificates themselves.
    tls_config: {insecure_skip_verify: true}
{{- end }}
    kubernetes_sd_configs: [{role: node}]
    relabel_configs:
{{- if ne . "kube-proxy" }}
      - {source_labels: [__meta_kubernetes_node_labelpresent_node_role_kubernetes_io_control_plane], regex: "true", action: keep}
{{- end }}
      - {source_labels: [__meta_kubernetes_node_name], target_label: node}
      - {source_labels: [__meta_kubernetes_node_address_InternalIP], replacement: "${1}:{{ $port }}", target_label: __address__}
    metric_relabel_configs: [{source_labels: [__name__], regex: "(rest_client|workqueue|scheduler_plugin|scheduler_framework|apiserver|authentication).*_bucket", action: drop}]
{{- end }}

  - job_name: coredns
    kubernetes_sd_configs: [{role: endpointslice, namespaces: {names: [kube-system]}}]
    relabel_configs:
      - {source_labels: [__meta_kubernetes_service_name, __meta_kubernetes_endpointslice_port_name], regex: kube-dns;metrics, action: keep}
      - {source_labels: [__meta_kubernetes_pod_name], target_label: pod}

  - job_name: kube-state-metrics
    honor_labels: true
    static_configs: [{targets: ["kube-state-metrics.{{ .Release.Namespace }}.svc:8080"]}]

  # Prometheus, Alertmanager, and the proxy that asks whether the registry and the API answer.
  - job_name: monitoring
    kubernetes_sd_configs: [{role: pod, namespaces: {names: [{{ .Release.Namespace }}]}}]
    relabel_configs:
      - {source_labels: [__meta_kubernetes_pod_label_app_kubernetes_io_name, __meta_kubernetes_pod_container_port_name], regex: "(prometheus|alertmanager);http|pages;metrics", action: keep}
      - {source_labels: [__meta_kubernetes_pod_label_app_kubernetes_io_name], regex: (prometheus|alertmanager), replacement: /$1/metrics, target_label: __metrics_path__}
      - {source_labels: [__meta_kubernetes_pod_name], target_label: pod}

  # Pods that ask for it by the annotations prometheus.io/scrape, port, path and scheme.
  - job_name: pods
    kubernetes_sd_configs: [{role: pod}]
    relabel_configs:
      - {source_labels: [__meta_kubernetes_pod_annotation_prometheus_io_scrape], regex: "true", action: keep}
      - {source_labels: [__meta_kubernetes_pod_phase], regex: Succeeded|Failed, action: drop}
      - {source_labels: [__meta_kubernetes_pod_annotation_prometheus_io_scheme], regex: "(https?)", target_label: __scheme__}
      - {source_labels: [__meta_kubernetes_pod_annotation_prometheus_io_path], regex: "(.+)", target_label: __metrics_path__}
      - {source_labels: [__meta_kubernetes_pod_ip, __meta_kubernetes_pod_annotation_prometheus_io_port], regex: "(.+);(\\d+)", replacement: "$1:$2", target_label: __address__}
      - {source_labels: [__meta_kubernetes_namespace], target_label: namespace}
      - {source_labels: [__meta_kubernetes_pod_name], target_label: pod}
